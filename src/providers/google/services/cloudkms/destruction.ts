// Google deletes only a key without versions, and only a version that is destroyed. It destroys a version some time
// after the request, by default 30 days. So a delete schedules the destruction, and a later run finishes it.

import { advice, infra, SOME_URN, sentence } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../../../core/diagnostics.ts';
import { compareText } from '../../../../core/graph.ts';
import type { Observation, PresentObservation } from '../../../../core/steps/action-spec.ts';
import type { Assessment } from '../../../../core/steps/write-assessment.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Target } from '../../../read-records.ts';
import type { BuiltKind } from '../../generic/model/kind-rules.ts';
import { type ListAnswer, mapAnswer, type Reads } from '../../read-kit/cached-reads.ts';
import { unreadable } from '../../read-kit/observations.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { kmsRequest, listVersions, numberOf, versionCommand } from './versions.ts';

type DeletingChange = PresentObservation['change'] & { readonly versions?: readonly JsonObject[] };

const SECONDS_A_DAY = 86_400;

const isVersion = (name: string) => name.includes('/cryptoKeyVersions/');

export const hasMaterial = ({ state }: JsonObject) => state === 'ENABLED' || state === 'DISABLED';

export const isScheduled = ({ state }: JsonObject) => state === 'DESTROY_SCHEDULED';

/** Google does delete a version whose import has failed. */
const wasImported = ({ importTime, state }: JsonObject) => importTime !== undefined && state !== 'IMPORT_FAILED';

/** The versions that go with the delete of this key or version. */
export async function versionsIn(name: string, reads: Reads): Promise<ListAnswer> {
  if (!isVersion(name)) return listVersions(name, reads);
  return mapAnswer(await reads.get(kmsRequest('GET', name)), (version) => [version]);
}

export function plannedVersions(observation: PresentObservation | null): readonly JsonObject[] {
  const change: DeletingChange | undefined = observation?.change;
  return change?.versions ?? [];
}

/** The requests that end the key's schedule, which would add versions, and schedule the destruction of its versions. */
export function destructionOf({ id, resource }: PresentObservation, versions: readonly JsonObject[]): ApiRequest[] {
  const rotates = versions.length > 0 && 'nextRotationTime' in objectOf(resource);
  const stop = { ...kmsRequest('PATCH', id ?? '', '', {}), query: { updateMask: 'rotationPeriod,nextRotationTime' } };
  const destroys = versions.filter(hasMaterial).map((one) => kmsRequest('POST', textAt(one, 'name'), ':destroy', {}));
  return rotates ? [stop, ...destroys] : destroys;
}

export const deleteOf = (version: JsonObject) => kmsRequest('DELETE', textAt(version, 'name'));

export function withDestruction(built: BuiltKind): BuiltKind {
  return {
    ...built,
    traits: { ...built.traits, isDestroyedLater: true },
    observe: async (target, reads) => {
      const seen = await built.observe(target, reads);
      if (seen.kind !== 'present') return seen;
      if (target.purpose === 'delete') return observeDelete(seen, target, reads);
      return { ...seen, warnings: [...(await destructionWarnings(seen, reads)), ...seen.warnings] };
    },
    assess: async (write, target, reads) => {
      const usual = await built.assess(write, target, reads);
      return write.kind === 'delete' ? withLostVersions(usual, write.live, target) : usual;
    },
    requests: (context) => {
      const { change, observation } = context;
      if (change !== 'delete' || observation === null) return built.requests(context);
      const versions = plannedVersions(observation);
      const deletes = isVersion(observation.id ?? '') ? [] : versions.map(deleteOf);
      return [...destructionOf(observation, versions), ...deletes, ...built.requests(context)];
    },
  };
}

/** A key's own JSON shows only its primary version, and a signing key has none. So the versions are listed. */
async function destructionWarnings({ id, resource }: PresentObservation, reads: Reads): Promise<Diagnostic[]> {
  if (isVersion(id ?? '')) return scheduledDestruction([objectOf(resource)]);
  const listed = await listVersions(id ?? '', reads);
  if (listed.kind === 'ok') return scheduledDestruction(listed.value);
  if (listed.status === 404) return [];
  const detail = sentence`Its versions could not be listed, so a scheduled destruction may go unnoticed: ${listed.why.detail}`;
  const hint = 'Listing them needs the permission cloudkms.cryptoKeyVersions.list.';
  const ofPrimary = scheduledDestruction([objectOf(objectOf(resource)['primary'])]);
  return [...ofPrimary, diagnostic('STATE_UNKNOWN', detail, { hint, severity: 'warning' })];
}

/** One warning for all the versions that await their destruction, the most urgent first. */
export function scheduledDestruction(versions: readonly JsonObject[]): Diagnostic[] {
  const timeOf = (version: JsonObject) => textAt(version, 'destroyTime');
  const scheduled = versions.filter(isScheduled).sort((a, b) => compareText(timeOf(a), timeOf(b)));
  const [first] = scheduled;
  if (first === undefined) return [];
  const dates = shortList(scheduled.map((version) => `version ${numberOf(version)} at ${timeOf(version)}`));
  const hint = advice`To keep a version, restore it before then, and enable it. To restore the first: ${versionCommand('restore', first)}`;
  return [diagnostic('DESTRUCTION_SCHEDULED', `Google destroys ${dates}.`, { hint })];
}

/** The delete's requests are made from the versions. */
async function observeDelete(seen: PresentObservation, target: Target, reads: Reads): Promise<Observation> {
  const listed = await versionsIn(seen.id ?? '', reads);
  if (listed.kind === 'failed') return unreadable(listed, target);
  const change: DeletingChange = { ...seen.change, versions: listed.value };
  return { ...seen, change, warnings: [...scheduledDestruction(listed.value), ...seen.warnings] };
}

function withLostVersions(usual: Assessment, live: PresentObservation, target: Target): Assessment {
  const versions = plannedVersions(live);
  const imported = versions.find(wasImported);
  if (imported !== undefined) return { ...usual, obstacles: [neverDeleted(imported, target)] };
  const losses = versions.filter(hasMaterial).map(destroyed);
  const waits = losses.length > 0 || versions.some(isScheduled);
  return { ...usual, warnings: [...usual.warnings, ...losses, ...(waits ? [takesTwoRuns(live)] : [])] };
}

/** Such a delete could never end, so it must not begin by destroying the versions. */
function neverDeleted(version: JsonObject, { declaration }: Target): Diagnostic {
  const detail = `Version ${numberOf(version)} was imported. Google never deletes an imported version, or its key.`;
  const hint = advice`To destroy its material, run \`${versionCommand('destroy', version)}\`. Remove the delete step, if there is one. To stop managing the resource: ${infra('forget', declaration.urn ?? SOME_URN)}`;
  return diagnostic('UNSUPPORTED', detail, { hint });
}

function takesTwoRuns({ id, resource }: PresentObservation): Diagnostic {
  const days = Math.ceil(Number.parseFloat(textAt(objectOf(resource), 'destroyScheduledDuration')) / SECONDS_A_DAY);
  const delay = Number.isNaN(days) ? 'by default 30 days' : `${days} ${days === 1 ? 'day' : 'days'}`;
  const order = isVersion(id ?? '')
    ? 'Google deletes a version only after destroying it'
    : 'Google deletes the key only after its versions, which it destroys first';
  const detail = `${order}. That takes ${delay}, so a later run must finish the delete.`;
  return diagnostic('CONTENTS_GO', detail, { severity: 'warning' });
}

/**
 * Gives one warning for each version, so that `apply` finds a new warning only if a version was added after the plan.
 */
function destroyed(version: JsonObject) {
  const detail = `Version ${numberOf(version)} is scheduled for destruction, and stops working at once.`;
  return diagnostic('CONTENTS_GO', detail, { severity: 'warning' });
}
