import type { Owned } from '../../core/log/fold.ts';
import type { Declaration, PresentObservation } from '../../core/steps/action-spec.ts';
import { type Assessment, NO_OBJECTION } from '../../core/steps/write-assessment.ts';
import { type Json, objectOf } from '../../core/values/value.ts';
import type { Target } from '../../providers/read-records.ts';
import { declaredTarget, type OpenedReader, readTarget, resolveTarget, type Sessions } from '../cloud-readers.ts';
import type { Ownership, ResourceKey } from '../identity/resource-index.ts';
import { Containment } from '../uses/containment.ts';

/** The cloud's current JSON of each resource that may have the cloud's own deletion protection turned on. */
export type LiveResources = ReadonlyMap<ResourceKey, Json>;

/** An owned resource that the run would delete. `open` reaches its cloud with the credential that would delete it. */
export interface Deleted {
  readonly owned: Owned;
  open(declaration: Declaration): Promise<OpenedReader>;
}

/**
 * Reads the owned resources whose kind has a deletion protection in the cloud, because somebody may have turned it on
 * by hand. It covers the resources of `deletions`, their direct containers and their contents, and returns each
 * resource's JSON whether the protection is on or off. A resource that is absent or can't be read is left out, so its
 * last applied values decide. It also reads each deleted resource that may take others along.
 */
export async function readLiveGuards(
  ownership: Ownership,
  deletions: readonly Deleted[],
  sessionOf: Sessions,
): Promise<LiveResources> {
  const cascading = new Set(
    deletions.flatMap(({ owned }) => (ownership.hasTrait(owned, 'takesOthersAlong') ? owned : [])),
  );
  const guardable = [...ownership.model.owned.values()].filter(
    (owned) => cascading.has(owned) || ownership.hasTrait(owned, 'canBeGuarded'),
  );
  const live = new Map<ResourceKey, Json>();
  if (guardable.length === 0) return live;
  const containment = new Containment(ownership);
  const byKey = new Map(deletions.map((one) => [ownership.keyOf(one.owned.urn), one]));
  const byContainer = new Map(
    [...byKey].flatMap(([key, one]) => containment.parentsOf(key).map((outer) => [outer, one] as const)),
  );
  const reads = guardable.map(async (owned) => {
    const key = ownership.keyOf(owned.urn);
    const [nearest] = [key, ...containment.ancestorsOf(key)].flatMap((one) => byKey.get(one) ?? []);
    const deletion = nearest ?? byContainer.get(key);
    const seen = deletion && (await readOwned(ownership, { ...deletion, owned }, sessionOf));
    if (seen?.kind === 'present') live.set(key, liveFields(seen));
  });
  await Promise.all(reads);
  return live;
}

/** All fields of a read. A provider's `resource` alone may be a summary that lacks the deletion protection. */
export function liveFields({ actual, resource }: PresentObservation): Json {
  return { ...actual, ...objectOf(resource) };
}

/** Reads an owned resource from the cloud, as its last fact describes it. Null for a kind that this version does not know. */
export async function readOwned(ownership: Ownership, { owned, open }: Deleted, sessionOf: Sessions) {
  const declaration = ownership.declarationOf(owned);
  if (declaration === null) return null;
  return await readTarget(await open(declaration), declaredTarget(declaration, owned.resourceId), sessionOf);
}

/** The obstacles to an owned resource's delete. Empty if the resource is gone or can't be read. */
export async function assessDeleteOf(
  ownership: Ownership,
  { owned, open }: Deleted,
  sessionOf: Sessions,
): Promise<Assessment> {
  const declaration = ownership.declarationOf(owned);
  if (declaration === null) return NO_OBJECTION;
  const asked: Target = { ...declaredTarget(declaration, owned.resourceId), purpose: 'delete' };
  const resolved = await resolveTarget(await open(declaration), asked, sessionOf);
  if (resolved.kind !== 'ready') return NO_OBJECTION;
  const { session, target } = resolved;
  const live = await session.observe(target);
  if (live.kind !== 'present' || live.softDeleted) return NO_OBJECTION;
  const assessment = await session.assess({ kind: 'delete', live }, target);
  return 'why' in assessment ? NO_OBJECTION : assessment;
}
