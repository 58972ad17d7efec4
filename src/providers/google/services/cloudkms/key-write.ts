import { advice } from '../../../../core/command-hints.ts';
import { heldByCloud } from '../../../../core/steps/blocking-contents.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import type { Writing } from '../../definition/define-resource.ts';
import type { BuiltKind } from '../../generic/model/kind-rules.ts';
import { REVISION } from '../../generic/model/resource.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { answeredAtOnce, isNotFound } from '../../transport/operations.ts';
import { sendWhenFree } from '../../write-kit/busy-retries.ts';
import { operationReader } from '../../write-kit/operation-reader.ts';
import { done, failed, partlyDone, stale, unfinished } from '../../write-kit/results.ts';
import { freshReads, retryingReads } from '../../write-kit/send.ts';
import {
  deleteOf,
  destructionOf,
  hasMaterial,
  isScheduled,
  plannedVersions,
  scheduledDestruction,
  versionsIn,
} from './destruction.ts';
import { rotationOf } from './rotation.ts';
import { lastNumber, listVersions, namedVersion, notNext, numberOf } from './versions.ts';

export async function writeKey(built: BuiltKind, operation: WriteOperation, writing: Writing): Promise<WriteResult> {
  if (operation.change === 'update') return updateKey(built, operation, writing);
  const emptied = operation.change === 'delete' ? await deleteVersions(operation, writing) : null;
  return emptied === null || emptied.kind === 'done' ? built.write(operation, writing) : emptied;
}

export async function writeVersion(
  built: BuiltKind,
  operation: WriteOperation,
  writing: Writing,
): Promise<WriteResult> {
  if (operation.change === 'delete') return deleteVersions(operation, writing);
  const named = operation.change === 'create' ? namedVersion(operation.desired) : null;
  if (named === null) return built.write(operation, writing);
  const versions = await listVersions(named.key, retryingReads(writing));
  if (versions.kind === 'failed') return failed(operation, versions.why);
  // The first version usually comes with its key.
  if (versions.value.some((version) => numberOf(version) === named.number))
    return built.write({ ...operation, isBuiltInPart: true }, writing);
  const last = lastNumber(versions.value);
  return named.number === last + 1 ? built.write(operation, writing) : failed(operation, notNext(named.number, last));
}

/** Updates the fields first, so that a new version follows a new `versionTemplate`. */
async function updateKey(built: BuiltKind, operation: WriteOperation, writing: Writing): Promise<WriteResult> {
  const { observation } = operation;
  const updated = await built.write(operation, writing);
  if (observation === null) return updated;
  const { revisions } = observation.change.memory;
  const memory = {
    ...(('memory' in updated && updated.memory) || observation.change.memory),
    ...(revisions && { revisions }),
  };
  const rotation = rotationOf(observation);
  if (rotation === undefined) return 'memory' in updated ? { ...updated, memory } : updated;
  const applied = { [REVISION]: observation.change.normalized[REVISION] ?? null };
  if (updated.kind !== 'done' && updated.kind !== 'noop')
    return 'reached' in updated ? { ...updated, memory, reached: { ...updated.reached, ...applied } } : updated;

  // Google would create a second version, so the create is never retried. The next plan finds the version by
  // `last_version`.
  const send = (request: ApiRequest, repeatability: 'once' | 'idempotent') =>
    sendWhenFree(writing, operation, request, { repeatability, read: answeredAtOnce });
  const created = rotation.create && (await send(rotation.create, 'once'));
  if (created !== null && created.kind !== 'ok') return unfinished(operation, created);
  const version = created === null ? rotation.newest : numberOf(created.body ?? {});
  const promoted = rotation.promote && (await send(rotation.promote(String(version)), 'idempotent'));
  if (promoted !== null && promoted.kind !== 'ok') {
    const stopped = unfinished(operation, promoted);
    if (!('why' in stopped) || rotation.create === null) return stopped;
    const unfinishedMemory = { ...memory, last_version: rotation.newest };
    return { ...partlyDone(stopped, [rotation.create], observation.change.normalized), memory: unfinishedMemory };
  }
  const { last_version: _before, ...kept } = memory;
  const resource = { ...objectOf(updated.resource), ...promoted?.body };
  return { kind: 'done', id: updated.id, resource, warnings: [], undeclared: updated.undeclared, memory: kept };
}

/** Destroys and deletes the versions of a key, or one version. */
async function deleteVersions(operation: WriteOperation, writing: Writing): Promise<WriteResult> {
  const { observation } = operation;
  const id = observation?.id ?? '';
  const listed = await versionsIn(id, freshReads(writing));
  if (listed.kind === 'failed') return listed.status === 404 ? done({ id }) : failed(operation, listed.why);
  const planned = plannedVersions(observation);
  const isPlanned = (version: JsonObject) =>
    planned.some((one) => one['name'] === version['name'] && (hasMaterial(one) || !hasMaterial(version)));
  const further = listed.value.find((version) => !isPlanned(version));
  if (further !== undefined) return stale(operation, `version ${numberOf(further)} was made or restored`);

  const succeeded: ApiRequest[] = [];
  const answers: JsonObject[] = [];
  const stop = (result: WriteResult): WriteResult =>
    'why' in result && succeeded.length > 0
      ? { ...partlyDone(result, succeeded, null), warnings: scheduledDestruction(answers) }
      : result;
  for (const request of observation === null ? [] : destructionOf(observation, listed.value)) {
    const sent = await sendWhenFree(writing, operation, request, { read: answeredAtOnce });
    if (sent.kind !== 'ok') return stop(unfinished(operation, sent));
    succeeded.push(request);
    answers.push(sent.body ?? {});
  }
  const scheduled = [...listed.value, ...answers].filter(isScheduled);
  const read = operationReader({ collection: { api: { prefix: 'v1/' }, base: '' }, name: id, collectionName: id });
  for (const version of listed.value) {
    const sent = await sendWhenFree(writing, operation, deleteOf(version), { read });
    if (sent.kind === 'ok' || isNotFound(sent)) continue;
    const awaitsDestruction = scheduled.some(({ name }) => name === version['name']);
    const isHeld = awaitsDestruction && sent.kind === 'refused' && sent.failure.status === 400;
    return stop(isHeld ? failed(operation, heldUntilDestroyed(scheduled)) : unfinished(operation, sent));
  }
  return done({ id });
}

function heldUntilDestroyed(scheduled: readonly JsonObject[]) {
  const last = scheduled
    .map((version) => textAt(version, 'destroyTime'))
    .sort()
    .at(-1);
  return heldByCloud(
    `Google deletes only versions that it has destroyed. It destroys the last one at ${last}.`,
    advice`Run the same command again after that time. Until then, Google's console can restore the versions.`,
  );
}
