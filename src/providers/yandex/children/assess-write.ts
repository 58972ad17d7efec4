// What a write to a resource without labels would meet.

import { NEW_LOGICAL_ID, NEW_NAME, stepEdit } from '../../../core/advised-edits.ts';
import { advice, type Hint } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, failure, shortList } from '../../../core/diagnostics.ts';
import { unownedKeysWarning } from '../../../core/secrets/unowned-keys.ts';
import { outermostUse, withoutKeys } from '../../../core/steps/address.ts';
import {
  type Assessment,
  bySeverity,
  NO_OBJECTION,
  obstructed,
  type Write,
} from '../../../core/steps/write-assessment.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { displayObject, listAt, textAt } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { CHILD_KINDS } from '../actions.ts';
import { furtherUsers } from '../deletion/users-outside-run.ts';
import { isId } from '../inputs/formats.ts';
import type { KindDefinition } from '../kind-types.ts';
import type { Reads } from '../yc/reads.ts';
import type { ChildKind } from './child.ts';
import { entryClaims } from './entry-claims.ts';
import { childId, declaredParent, markerOf, shortDigest } from './identity.ts';
import { changedFields, findChild, removalOf, writesEntries } from './observe.ts';
import { listersOf, misfitInParent, missingListed, protectionOf } from './obstacles.ts';
import { type Child, itemsIn, readParent } from './parents.ts';

export async function assessChild(
  definition: ChildKind,
  write: Write,
  target: Target,
  reads: Reads,
): Promise<Assessment> {
  if (write.kind === 'create') {
    const given = textAt(target.declaration.options, 'resource_id');
    // The planner refuses a replacement with `resource_id` in its own words.
    if (given === '' || write.replaces !== null)
      return bySeverity(await problemsOfWrite(definition, target, reads, true));
    const detail = `resource_id names ${given}, but there is no such ${definition.noun}, or another step has made it.`;
    return obstructed(diagnostic('NOT_FOUND', detail));
  }
  const found = await findChild(definition, target, reads);
  if (found === null) throw failure('STALE', `The ${definition.noun} ${write.live.id} is gone.`, 'Plan again.');
  const notesOn = async (changed: readonly string[] | null) => {
    const itemsOf = (kind: KindDefinition, id: string) => itemsIn(kind, id, reads);
    const change = {
      item: found.item,
      desired: displayObject(target.desired),
      actual: write.live.actual,
      changed,
      successor: target.declaration.replacedBy?.desired,
      itemsOf,
    };
    // Only a plan shows the notes.
    return (target.plan && (await definition.child.changeNotes?.(change))) ?? [];
  };
  if (write.kind === 'delete') {
    const { obstacles, warnings } = await assessDelete(definition, found, target, reads);
    return { obstacles, warnings: [...warnings, ...(await notesOn(null))] };
  }
  const changed = changedFields(definition, target, write.live);
  const problems = await problemsOfWrite(definition, target, reads, writesEntries(target, changed));
  return bySeverity([...problems, ...(await notesOn(changed))]);
}

async function problemsOfWrite(definition: ChildKind, target: Target, reads: Reads, hasEntries: boolean) {
  const missing = (await misfitInParent(definition, target, reads)) ?? (await missingListed(definition, target, reads));
  const claims = hasEntries && target.plan ? await entryClaims(target, target.plan.logged, reads) : [];
  const keys = hasEntries ? await unownedKeys(definition, target, reads) : [];
  return [...(missing === null ? [] : [missing]), ...claims, ...keys];
}

/** The plan has read the account's keys already. A step knows its own by their marker, even without the log. */
async function unownedKeys(definition: ChildKind, { plan, desired, declaration, peers = [] }: Target, reads: Reads) {
  const parent = definition.child.keys && declaredParent(definition, desired);
  if (plan === null || !parent || !isId(parent.id) || (await readParent(parent, reads)) === null) return [];
  const steps = [declaration, ...peers].filter(({ action }) => action.resourceType === definition.kind);
  const markers = steps.map(({ urn }) => shortDigest(urn));
  const others = (await reads.items(definition, parent)).filter((one) => !markers.includes(markerOf(one)?.step ?? ''));
  return unownedKeysWarning(
    others.map(({ key }) => key),
    plan.logged,
  );
}

async function assessDelete(definition: ChildKind, found: Child, target: Target, reads: Reads): Promise<Assessment> {
  const protection = await protectionOf(definition, found, reads, target.peers);
  const lost =
    target.declaration.replacedBy === undefined
      ? obstructed(...(await listersOf(definition, found, reads, target.peers)))
      : await lostPermissions(definition, found, reads);
  const { blockers = [], warnings = [], leftovers = [] } = (await removalOf(definition, found, reads)) ?? {};
  const used = { kind: definition.kind, id: found.item.key, folderId: reads.yc.settings.folderId };
  const ending = [...[found.item, ...found.older].map(({ key }) => key), ...leftovers];
  const users = await furtherUsers(used, ending, target, reads);
  return {
    obstacles: [
      ...(await possessionsOf(definition, found, target, reads)),
      ...protection,
      ...lost.obstacles,
      ...blockers,
      ...users.obstacles,
    ],
    warnings: [...warnings, ...users.warnings],
    lostParts: lost.lostParts ?? [],
  };
}

/** A warning that names the users, other than its owner, whose permission goes with a replaced database. */
async function lostPermissions({ child, noun }: ChildKind, { parent, item }: Child, reads: Reads): Promise<Assessment> {
  const [users, { listedIn }] = [CHILD_KINDS.find(({ kind }) => kind === child.ownerKind), child];
  if (users === undefined || listedIn === undefined) return NO_OBJECTION;
  const names = (await reads.items(users, parent))
    .filter(({ key, fields }) => key !== item.fields['owner'] && listAt(fields, listedIn).includes(item.key))
    .map(({ key }) => key);
  if (names.length === 0) return NO_OBJECTION;
  const detail = `These users lose their permission on the ${noun} ${item.key}: ${shortList(names)}.`;
  const hint = `A step of this plan that has ${item.key} in its ${listedIn} gives it again. Apply the others afterwards.`;
  const lostParts = names.map((name) => `${item.key} for ${name}`);
  return { ...obstructed(diagnostic('GRANTS_LOST', detail, { hint })), lostParts };
}

/**
 * The sibling children that this one owns, such as a user's databases. The engine drops those that the plan deletes
 * first, or gives another owner.
 */
async function possessionsOf({ kind }: ChildKind, { parent, item }: Child, target: Target, reads: Reads) {
  const blockers: Diagnostic[] = [];
  for (const other of CHILD_KINDS.filter(({ child }) => child.ownerKind === kind))
    for (const { key } of (await reads.items(other, parent)).filter(({ fields }) => fields['owner'] === item.key)) {
      const hint = wayToNewOwner(other, item.key, target);
      blockers.push(
        diagnostic('CONFLICT', `It owns the ${other.noun} ${key}.`, {
          blocker: { resourceId: childId(parent, key), resourceType: other.kind },
          hint,
        }),
      );
    }
  return blockers;
}

/** A replacement deletes first, so only a user with another logical id can take over in the same plan. */
function wayToNewOwner({ noun }: ChildKind, owner: string, { declaration }: Target): Hint {
  const { replacedBy, address, urn } = declaration;
  if (replacedBy === undefined) {
    const order = address === urn ? '' : ` A delete step must also have the ${noun}'s step in its depends_on.`;
    return `Give the ${noun} another owner, or delete it.${order}`;
  }
  const naming = replacedBy.desired['name'] === owner ? [NEW_NAME] : [];
  // One fixed id can't serve all the elements of a loop, or all the uses of a module.
  const isSingle = urn !== null && outermostUse(address) === null && withoutKeys(address) === address;
  const id = isSingle ? { ...NEW_LOGICAL_ID, value: `${lastId(urn)}-2` } : NEW_LOGICAL_ID;
  return advice`To create the new user first, give this step ${stepEdit(...naming, id)}, and make that user the ${noun}'s owner. With pruning on, the same plan deletes the old user.`;
}
