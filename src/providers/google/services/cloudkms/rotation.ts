// A key's rotation: by Google's schedule, and by a new `revision` of the key's step.

import { withDiff } from '../../../../core/changes/diff.ts';
import type { InputEdit } from '../../../../core/changes/edits-since-apply.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { FieldMemory } from '../../../../core/log/facts.ts';
import type { Observation, PresentObservation } from '../../../../core/steps/action-spec.ts';
import { valueAt } from '../../../../core/value-paths.ts';
import { display, isJsonObject, type JsonObject, objectOf, scalarText } from '../../../../core/values/value.ts';
import { withEvidence } from '../../../kit/amend-evidence.ts';
import { withRefusals } from '../../../kit/build-change.ts';
import type { Target } from '../../../read-records.ts';
import { withFields, withMask } from '../../generic/model/common-rules.ts';
import type { BuiltKind, Completion } from '../../generic/model/kind-rules.ts';
import { REVISION } from '../../generic/model/resource.ts';
import { CHOSEN } from '../../names.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { unreadable } from '../../read-kit/observations.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { kmsRequest, lastNumber, listVersions } from './versions.ts';

function afterOnePeriod({ rotationPeriod }: JsonObject) {
  const due = new Date(Date.now() + Number.parseFloat(String(rotationPeriod)) * 1000);
  return !Number.isNaN(due.getTime()) && { nextRotationTime: due.toISOString().replace(/\.\d+/, '') };
}

/** Google takes a period only with the time of the next rotation. */
export const withFirstRotation = withFields(afterOnePeriod);

/**
 * A new period starts now, and a cleared one ends the schedule, unless the step declares the time. If only the time
 * leaves the step, the period starts now too, since a key without a time never rotates.
 */
export const withNextRotation: Completion = (request, desired) => {
  const masked = String(request.query?.['updateMask']).split(',');
  if (masked.includes('nextRotationTime') && desired['nextRotationTime'] === undefined)
    return { ...request, body: { ...objectOf(request.body), ...afterOnePeriod(desired) } };
  if (!masked.includes('rotationPeriod') || desired['nextRotationTime'] != null) return request;
  return withMask(withFirstRotation(request, desired), (paths) => [...paths, 'nextRotationTime']);
};

/** The remaining requests of a rotation. `create` is null if an earlier run has created the version. */
export interface Rotation {
  readonly create: ApiRequest | null;
  /** Null for a key that has no primary version. */
  readonly promote: ((version: string) => ApiRequest) | null;
  /** The number of the key's newest version. */
  readonly newest: number;
}

type RotatingChange = PresentObservation['change'] & { readonly rotation?: Rotation };

export function rotationOf(observation: PresentObservation | null): Rotation | undefined {
  const change: RotatingChange | undefined = observation?.change;
  return change?.rotation;
}

export function withRevisions(built: BuiltKind): BuiltKind {
  return {
    ...built,
    observe: async (target, reads) => {
      const seen = await built.observe(target, reads);
      return seen.kind === 'present' && target.purpose !== 'delete' ? observeRevision(seen, target, reads) : seen;
    },
    requests: (context) => {
      const { create, promote } = rotationOf(context.observation) ?? {};
      const further = [create ?? [], promote?.(CHOSEN.version) ?? []].flat();
      return [...built.requests(context), ...further];
    },
  };
}

/** A revision is new if the log has the key, and has never had that revision for it. */
async function observeRevision(seen: PresentObservation, target: Target, reads: Reads): Promise<Observation> {
  const { desired, recorded, history, interrupted } = target;
  if (!isJsonObject(recorded)) return seen;
  const wanted = REVISION in desired ? scalarText(display(desired[REVISION] ?? null)) : null;
  const applied = recorded[REVISION] == null ? [] : [scalarText(recorded[REVISION])];
  const logged = [...new Set([...(history?.memory?.revisions ?? []), ...applied])];
  const revisions = logged.filter((revision) => revision !== wanted);
  const remembering = withMemory(seen, revisions.length === 0 ? {} : { revisions });
  if (wanted === null || target.purpose === 'adopt') return remembering;
  if (logged.includes(wanted))
    return { ...remembering, whyUnsent: (edit) => (isRevision(edit) ? LOGGED : (seen.whyUnsent?.(edit) ?? null)) };

  const versions = await listVersions(seen.id ?? '', reads);
  if (versions.kind === 'failed') return unreadable(versions, target);
  const newest = lastNumber(versions.value);
  const before = (interrupted?.fact?.memory ?? history?.memory)?.last_version ?? newest;
  const rotation = rotationFor(seen, newest, newest > before);
  if (rotation.create === null && rotation.promote === null)
    return withEvidence(remembering, { showsEffect: isRevision });
  const revised = withEvidence(remembering, { carries: isRevision });
  return rotating(withMemory(revised, { last_version: before }), rotation, target);
}

const LOGGED = {
  reason: 'The log has this revision already, so it makes no version.',
  remedy: 'To make a version, write a revision that the key has never had.',
};

const isRevision = ({ field }: InputEdit) => field === REVISION;

function withMemory(seen: PresentObservation, memory: FieldMemory): PresentObservation {
  const { change } = seen;
  return { ...seen, change: { ...change, memory: { ...change.memory, ...memory } } };
}

function rotationFor({ id, resource }: PresentObservation, newest: number, isMade: boolean): Rotation {
  const [name, key] = [id ?? '', objectOf(resource)];
  const isPromoted = isMade && String(valueAt(key, 'primary.name')).endsWith(`/${newest}`);
  const promote = (cryptoKeyVersionId: string) =>
    kmsRequest('POST', name, ':updatePrimaryVersion', { cryptoKeyVersionId });
  return {
    create: isMade ? null : kmsRequest('POST', `${name}/cryptoKeyVersions`, '', {}),
    promote: key['purpose'] === 'ENCRYPT_DECRYPT' && !isPromoted ? promote : null,
    newest,
  };
}

function rotating(seen: PresentObservation, rotation: Rotation, { desired, recorded }: Target): Observation {
  const applied = { [REVISION]: objectOf(recorded)[REVISION] ?? null };
  const before = { ...seen.change.before, ...applied };
  const revision = { [REVISION]: { desired: display(desired[REVISION] ?? null), actual: applied[REVISION] } };
  const change: RotatingChange = {
    ...seen.change,
    kind: 'update',
    before,
    after: withDiff(seen.change.after, revision),
    diff: { ...seen.change.diff, ...revision },
    normalized: { ...seen.change.normalized, ...applied },
    rotation,
  };
  const revised = { ...seen, actual: { ...seen.actual, ...applied }, change };
  return withRefusals(revised, ...whyGoogleMakesNone(objectOf(seen.resource)));
}

function whyGoogleMakesNone(key: JsonObject): Diagnostic[] {
  const isExternal = String(valueAt(key, 'versionTemplate.protectionLevel')).startsWith('EXTERNAL');
  if (key['importOnly'] !== true && !isExternal) return [];
  const detail = 'A new revision makes a version, but the material of this key does not come from Google.';
  return [
    diagnostic('UNSUPPORTED', detail, { hint: 'Put the last applied "revision" back, and add the version yourself.' }),
  ];
}
