// The obstacles and losses that a write would meet. children/assess-write.ts does the same for a resource without labels.

import type { Change } from '../../../core/changes/change.ts';
import { type Diagnostic, diagnosticsOf, failure } from '../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { failureOf, readinessErrors } from '../../../core/steps/readiness.ts';
import {
  type Assessment,
  bySeverity,
  joinAssessments,
  obstructed,
  type Write,
} from '../../../core/steps/write-assessment.ts';
import { mapMembers, objectOf, textAt } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { kindOf } from '../actions.ts';
import { REMOVAL } from '../children/lockbox-entries.ts';
import { endingChildren } from '../children/observe.ts';
import { deletionBlockers, heldWarnings, logWriterWarnings } from '../deletion/delete-obstacles.ts';
import { furtherUsers } from '../deletion/users-outside-run.ts';
import { hooksOf } from '../hooks.ts';
import type { KindDefinition } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { readNewAddress, whyAddressIsHeld } from '../machine/address-reads.ts';
import { writeErrors } from '../machine/machine-files.ts';
import { lostAddress, lostAddressParts } from '../machine/public-address.ts';
import type { CopyPlace } from '../private-copy.ts';
import { Search } from '../read/find-resource.ts';
import { readinessOf } from '../read/readiness.ts';
import { listInStack } from '../read/related-folders.ts';
import type { Reads } from '../yc/reads.ts';
import { checkLiveNeighbours } from './check-live-references.ts';
import { effectsOfUpdate } from './edit-effects.ts';
import { readClaims } from './exclusive-uses.ts';
import { lostGrants } from './lost-grants.ts';
import { triggersLeftBehind } from './tagged-versions.ts';

/** One step's reads. `live` finds its resource, and reads it once. It is not for a child. */
export interface Lookup {
  readonly reads: Reads;
  live(): Promise<Live | null>;
}

export async function assessWrite(
  write: Write,
  target: Target,
  { reads, live: find }: Lookup,
  files: CopyPlace,
): Promise<Assessment> {
  const { noun } = kindOf(target.declaration.action.resourceType);
  // A result may spoil a file, and a replacement must learn that before it deletes the machine.
  const obstacles = write.kind === 'delete' ? [] : await writeErrors(target, files, write.kind === 'create');
  if (obstacles.length > 0) return { obstacles, warnings: [] };
  if (write.kind === 'create') return await assessCreate(write.replaces, target, reads);
  const live = await find();
  if (live === null) throw failure('STALE', `The ${noun} ${write.live.id} is gone.`, 'Plan again.');
  if (write.kind === 'update') return await assessUpdate(live, write.live.change, target, reads);
  return await assessDelete(live, target, reads);
}

/** The resource that the create `replaces` is deleted first, so it is no obstacle. */
async function assessCreate(replaces: PresentObservation | null, target: Target, reads: Reads): Promise<Assessment> {
  const { create } = kindOf(target.declaration.action.resourceType);
  const search = new Search(reads, target);
  const resource = objectOf(replaces?.resource);
  const labels = mapMembers(objectOf(resource['labels']), String);
  const old = replaces && { id: replaces.id ?? '', name: textAt(resource, 'name'), labels };
  // For any other create, the search has shown that the name is free.
  const namesakes = old === null ? [] : await search.renameBlockers(old);
  const { blocker, exclusiveUses } = (await readClaims(target, null, reads, old?.id)) ?? {};
  const found =
    (await search.createBlocker(old?.id ?? null)) ??
    blocker ??
    (await whyAddressIsHeld(target, old?.id, reads)) ??
    (await misfit(null, target, reads));
  const { obstacles, warnings } = bySeverity(found === null ? [] : [found]);
  return {
    obstacles: [...namesakes, ...obstacles],
    warnings: [...(create.notes?.(target, replaces) ?? []), ...warnings],
    exclusiveUses,
  };
}

async function assessUpdate(live: Live, change: Change, target: Target, reads: Reads): Promise<Assessment> {
  const { blocker, exclusiveUses } = (await readClaims(target, live, reads)) ?? {};
  const namesakes = await new Search(reads, target).renameBlockers(live).catch(diagnosticsOf);
  const early = await hooksOf(live.kind).tooEarly?.(target, live, reads);
  if (early != null && target.plan === null) return obstructed({ ...early.warning, severity: 'error' });
  const found = blocker ?? (early == null ? await misfit(live, target, reads) : null);
  const ofAddress = await addressFindings(live, change, target, reads);
  const { obstacles, warnings } = bySeverity([...(found === null ? [] : [found]), ...ofAddress]);
  const ofStatus = readinessErrors(failureOf({ readiness: readinessOf(live) }));
  const effects = [...effectsOfUpdate(live, change), ...(await triggersLeftBehind(live, change, target, reads))];
  const lostParts =
    kindOf(live.kind).acl?.droppedRoles(live, change, target) ??
    lostAddressParts(live, target.desired, Object.keys(change.diff), target.interrupted?.loggedAt);
  return {
    obstacles: [...namesakes, ...obstacles, ...ofStatus],
    warnings: [...(early == null ? effects : []), ...warnings],
    ...(early && { tooEarly: early }),
    exclusiveUses,
    ...(lostParts.length > 0 && { lostParts }),
  };
}

/** Why a machine can't have its new address, or else what it loses with the old one. */
async function addressFindings(live: Live, { diff, refusals }: Change, target: Target, reads: Reads) {
  const next = 'address_id' in diff ? await readNewAddress(live, target, reads) : null;
  if (next !== null && 'why' in next) return [next.why];
  return refusals.length > 0 ? [] : lostAddress(live, target.desired, Object.keys(diff));
}

async function assessDelete(live: Live, target: Target, reads: Reads): Promise<Assessment> {
  const definition = kindOf(live.kind);
  const blockers = await deletionBlockers(live, target, reads).catch(diagnosticsOf);
  const held = await heldWarnings(live, target, reads);
  // Among the obstacles, so that the planner drops the writers that it deletes first.
  const writers = await logWriterWarnings(live, target, reads);
  const further = await furtherUsers(live, [live.id], target, reads);
  const grants = await lostGrants(live, target, reads);
  const notes = definition.deletion.notes?.(live, target.declaration.replacedBy?.desired) ?? [];
  // If they can't be read, `blockers` says so.
  const ending = await endingChildren(live, reads).catch(() => []);
  // The same run may add such a version before it deletes the secret, and that version has no new value.
  const children = ending.filter(({ fields }) => fields['description'] !== REMOVAL);
  const own = {
    obstacles: [...blockers, ...further.obstacles, ...writers],
    warnings: [...further.warnings, ...held, ...notes],
    lostParts: [
      ...(definition.deletion.lostParts?.(live) ?? []),
      ...children.map(({ definition, key }) => `${definition.noun} ${key}`),
    ],
  };
  return joinAssessments(own, grants);
}

/** Why the step's values don't fit other live resources. If those can't be read, the cloud itself still refuses. */
async function misfit(live: Live | null, target: Target, reads: Reads): Promise<Diagnostic | null> {
  const { obstacle } = kindOf(target.declaration.action.resourceType).links;
  const listOf = (kind: KindDefinition) => listInStack(kind, reads, target);
  return (
    (await obstacle?.(target, live, listOf).catch(() => null)) ??
    (await checkLiveNeighbours(target, live, listOf).catch(() => null))
  );
}
