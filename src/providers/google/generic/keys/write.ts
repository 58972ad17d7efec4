import { staleBecause } from '../../../../core/changes/changed-since-plan.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { pollUntil } from '../../../../core/poll-until.ts';
import { Secret } from '../../../../core/secrets/secret.ts';
import { valueAt } from '../../../../core/value-paths.ts';
import { isJsonObject, jsonEquals, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import { isTimeUp } from '../../../../http/client.ts';
import { whileIdle } from '../../../kit/release-slot.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import type { Writer, Writing } from '../../definition/define-resource.ts';
import { LOOKS_MS } from '../../read-kit/observations.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { answeredAtOnce } from '../../transport/operations.ts';
import { sendPastCollisions } from '../../write-kit/busy-retries.ts';
import { operationReader } from '../../write-kit/operation-reader.ts';
import { done, failed, uncertain, unfinished } from '../../write-kit/results.ts';
import { awaitAnswered, freshReads, looks } from '../../write-kit/send.ts';
import { compareLive } from '../merge/comparison.ts';
import type { IssuedSecret } from '../model/issued-secret.ts';
import { createWrite, deleteWrite, type Live } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';
import { nameOfKey, readKey } from './read.ts';
import { deactivation, olderKeys } from './requests.ts';

interface KeyWrite {
  readonly operation: WriteOperation;
  readonly writing: Writing;
  /** The generic kind's writer, which handles everything that is not special to keys. */
  readonly usualWrite: Writer;
}

export async function writeKey(resource: Resource, issued: IssuedSecret, write: KeyWrite): Promise<WriteResult> {
  const { operation, writing, usualWrite } = write;
  const { change, observation, afterIssue } = operation;
  if (afterIssue !== undefined) return deleteBeside(resource, afterIssue, write);
  if (change === 'create' || observation?.issuing !== undefined) return issue(resource, issued, write);
  const [id, older] = [observation?.id ?? '', olderKeys(operation)];
  if (change !== 'delete')
    return older.length > 0 ? deleteBeside(resource, { id, deletes: older }, write) : usualWrite(operation, writing);
  const stopped = await awaitSuccessor(resource, write);
  if (stopped !== null) return stopped;
  if (older.length === 0 && issued.beforeDelete === undefined) return usualWrite(operation, writing);
  return (await deleteKeys(resource, [...older, id], write)) ?? done({ id });
}

/**
 * Never retried after a lost response, because Google would create a second key. The next plan finds the key by the
 * intent.
 */
async function issue(resource: Resource, issued: IssuedSecret, { operation, writing }: KeyWrite): Promise<WriteResult> {
  const request = createWrite(resource).build({ name: resource.name, body: {} });
  const sent = await sendPastCollisions(writing, operation, request, { repeatability: 'once', read: answeredAtOnce });
  if (sent.kind !== 'ok') return unfinished(operation, sent);
  const answer = sent.body ?? {};
  const running = answer[issued.operationIn ?? ''];
  const ended = isJsonObject(running)
    ? await awaitAnswered(writing, [operation], request.service, running, operationReader(resource))
    : null;
  // An operation that can't be followed may still succeed, and nobody could ask for the secret again.
  if (ended?.kind === 'refused' && ended.failure.isOfOperation === true) return unfinished(operation, ended);
  const partAt = (path: string | undefined) => (path === undefined ? answer : objectOf(valueAt(answer, path)));
  const body = omit(partAt(issued.resourceIn), [issued.field]);
  const id = resource.name || nameOfKey(resource, body);
  if (id === '')
    return uncertain(operation, diagnostic('OUTCOME_UNKNOWN', "Google's response does not name the new key."));
  const secret = textAt(partAt(issued.secretIn), issued.field);
  return {
    kind: 'done',
    id,
    resource: { ...body, name: id },
    warnings: [],
    memory: { keys: { is_stored: false, older: operation.observation?.issuing?.older ?? [] } },
    ...(secret !== '' && { issued: { id, secret: Secret.of(secret) } }),
  };
}

/**
 * Deletes old keys only once a read shows the new key `id`. Until then the new key may not work, and deleting it may
 * miss.
 */
async function deleteBeside(
  resource: Resource,
  { id, deletes }: NonNullable<WriteOperation['afterIssue']>,
  write: KeyWrite,
): Promise<WriteResult> {
  const { operation, writing } = write;
  const live = await awaitKey(resource, id, write);
  if ('kind' in live) return live;
  const replacesOld = deletes.some((other) => other !== id);
  const stopped =
    (replacesOld ? await awaitSuccessor(resource, write) : null) ?? (await deleteKeys(resource, deletes, write));
  if (stopped !== null) return stopped;
  const { resource: body, undeclared } = await compareLive(resource, live, { isWritten: true }, freshReads(writing));
  const { keys: _keys, ...memory } = operation.observation?.change.memory ?? {};
  return { kind: 'done', id, resource: { ...objectOf(body), name: id }, warnings: [], memory, undeclared };
}

/** Waits until the key that takes an old key's place works everywhere. Null unless the run is stopped meanwhile. */
async function awaitSuccessor({ rules }: Resource, { operation, writing }: KeyWrite): Promise<WriteResult | null> {
  const { client, hooks, timing } = writing;
  const leftMs = (rules.secrets.issued?.worksAfterMs ?? 0) - (operation.newKeyAgeMs ?? Number.POSITIVE_INFINITY);
  if (leftMs <= 0 || client.isInstant?.() === true) return null;
  const { stop = hooks.signal } = hooks;
  hooks.onProgress?.(operation.declaration.address, `waiting ${Math.ceil(leftMs / 1000)} s for the new key to work`);
  await whileIdle(hooks, () => timing.sleep(leftMs, stop));
  if (!stop.aborted) return null;
  const detail = 'The run was stopped before the new key surely worked, so the old key stays.';
  return failed(operation, diagnostic(isTimeUp(stop) ? 'TIMEOUT' : 'INTERRUPTED', detail));
}

async function awaitKey(resource: Resource, id: string, { operation, writing }: KeyWrite): Promise<Live | WriteResult> {
  let why = diagnostic('OUTCOME_UNKNOWN', `Google has made the key ${id}, but no read shows it yet.`);
  const look = async (): Promise<Live | null> => {
    const read = await readKey(resource, id, freshReads(writing));
    if (read.kind !== 'failed') return read.value;
    why = read.why;
    return null;
  };
  const waiting = { ...looks(writing, LOOKS_MS, operation.poll), signal: writing.hooks.signal };
  return (await pollUntil(waiting, look, (key) => key !== null)) ?? uncertain(operation, why);
}

/** Returns null once all the keys are deleted. */
async function deleteKeys(resource: Resource, ids: readonly string[], write: KeyWrite): Promise<WriteResult | null> {
  const { operation, writing } = write;
  const readDelete = resource.collection.delete?.operation === true ? operationReader(resource) : answeredAtOnce;
  for (const id of ids) {
    const read = await readKey(resource, id, freshReads(writing));
    if (read.kind === 'failed') return failed(operation, read.why);
    if (read.value === null) continue;
    const key = read.value;
    const requests: ApiRequest[] = [deactivation(resource, key) ?? [], deleteWrite(resource).build(key)].flat();
    for (const request of requests) {
      const renew = async () => (await whyNotDeleted(resource, key, writing)) ?? request;
      const sent = await sendPastCollisions(writing, operation, request, { read: readDelete, renew });
      if (sent.kind === 'ok') continue;
      const now = await readKey(resource, id, freshReads(writing));
      if (now.kind === 'failed' || now.value !== null) return unfinished(operation, sent);
      break;
    }
  }
  return null;
}

/**
 * Checks the key again after a wait. Our own deactivation does not count as an edit, and Google refuses to delete a
 * reactivated key.
 */
async function whyNotDeleted(resource: Resource, before: Live, writing: Writing): Promise<Diagnostic | null> {
  const now = await readKey(resource, before.name, freshReads(writing));
  if (now.kind === 'failed') return now.why;
  const moved = ['etag', 'updated', ...Object.keys(resource.rules.secrets.issued?.beforeDelete ?? {})];
  const isEdited = now.value !== null && !jsonEquals(omit(before.body, moved), omit(now.value.body, moved));
  return isEdited ? staleBecause({ words: `the key ${before.name} changed` }) : null;
}
