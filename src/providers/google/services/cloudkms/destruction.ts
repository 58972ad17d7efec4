// Google deletes only a key without versions, and only a version that is destroyed. It destroys a version some time
// after the request, by default 30 days. So a delete schedules the destruction, and a later run finishes it.

import { diagnostic } from '../../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../../core/steps/resource.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import type { BuiltKind } from '../../generic/model/refine.ts';
import { unreadable } from '../../reads/observing.ts';
import { type ListAnswer, mapAnswer, type Reads } from '../../reads/reads.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { kmsRequest, listVersions, numberOf } from './versions.ts';

type DeletingChange = NonNullable<PresentObservation['change']> & { readonly versions?: readonly JsonObject[] };

const isVersion = (name: string) => name.includes('/cryptoKeyVersions/');

export const hasMaterial = ({ state }: JsonObject) => state === 'ENABLED' || state === 'DISABLED';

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
    observe: async (target, reads) => {
      const seen = await built.observe(target, reads);
      if (!target.forDelete || seen.kind !== 'present' || seen.change === undefined) return seen;
      const listed = await versionsIn(seen.id ?? '', reads);
      if (listed.kind === 'failed') return unreadable(listed, target);
      const change: DeletingChange = { ...seen.change, versions: listed.value };
      return { ...seen, change, warnings: [...seen.warnings, ...listed.value.filter(hasMaterial).map(destroyed)] };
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

/**
 * Gives one warning for each version, so that `apply` finds a new warning only if a version was added after the plan.
 */
function destroyed(version: JsonObject) {
  const detail = `Version ${numberOf(version)} is scheduled for destruction, and stops working at once.`;
  return diagnostic('CONTENTS_GO', detail, { severity: 'warning' });
}
