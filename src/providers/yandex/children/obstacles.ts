// The reasons why a cluster, or the plan's other steps, forbid a change of a user or a database.

import { editOfStep, editWords, inputEdit } from '../../../core/advised-edits.ts';
import { sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { listAt, objectOf, textAt } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { CHILD_KINDS } from '../actions.ts';
import { isId } from '../inputs/formats.ts';
import { INITIAL, userNameRule } from '../inputs/postgresql.ts';
import type { KindDefinition } from '../kind-types.ts';
import type { Reads } from '../yc/reads.ts';
import type { ChildKind } from './child.ts';
import { declaredParent } from './identity.ts';
import { type Child, itemsIn, readParent } from './parents.ts';

type Peers = Target['peers'];

function ensuresOf({ kind }: KindDefinition, peers: Peers = []): readonly Declaration[] {
  return peers.filter(({ action }) => action.kind === 'ensure' && action.resourceType === kind);
}

/** A plan may turn the parent's protection off first. A write passes no peers, so it goes by the live value. */
export async function protectionOf(
  { child, noun }: ChildKind,
  { parent, item }: Child,
  reads: Reads,
  peers?: Peers,
): Promise<readonly Diagnostic[]> {
  if (!child.inheritsProtection || item.isProtected === false) return [];
  if (item.isProtected) {
    const hint = "Turn it off in the console: yc can't.";
    return [diagnostic('CONFLICT', `The ${noun} ${item.key} has its own deletion protection on.`, { hint })];
  }
  const { fields = {} } = (await readParent(parent, reads)) ?? {};
  const turnsOff = ({ desired }: Declaration) =>
    desired['name'] === fields['name'] && desired['deletion_protection'] === false;
  if (fields['deletion_protection'] !== true || ensuresOf(parent.kind, peers).some(turnsOff)) return [];
  const detail = `The ${noun} ${item.key} inherits the deletion protection of the ${parent.kind.noun} ${fields['name']}.`;
  const step = ensuresOf(parent.kind, peers).find(({ desired }) => desired['name'] === fields['name']);
  const edit = { ...inputEdit('deletion_protection', false), liftsProtection: true };
  const words = step === undefined ? editWords(edit) : editOfStep(step.address, editWords(edit), edit);
  const hint = sentence`Set ${words} on the ${parent.kind.noun} and apply that first.`;
  return [diagnostic('CONFLICT', detail, { hint })];
}

/** The steps that keep a permission on a database that is to be deleted. They could never be applied again. */
export async function listersOf(
  { child, noun }: ChildKind,
  { parent, item }: Child,
  reads: Reads,
  peers: Peers,
): Promise<readonly Diagnostic[]> {
  const [users, { listedIn }] = [CHILD_KINDS.find(({ kind }) => kind === child.ownerKind), child];
  if (users === undefined || listedIn === undefined) return [];
  const steps = ensuresOf(users, peers).filter(({ desired }) => listAt(desired, listedIn).includes(item.key));
  if (steps.length === 0) return [];
  // A step may not know its cluster's id yet, so the live permission tells that it means this database.
  const holders = (await reads.items(users, parent)).filter(({ fields }) =>
    listAt(fields, listedIn).includes(item.key),
  );
  const listers = steps.filter(
    ({ desired }) =>
      [parent.id, ''].includes(textAt(desired, parent.field)) && holders.some(({ key }) => key === desired['name']),
  );
  const detail = `These steps still have the ${noun} ${item.key} in their ${listedIn}: ${shortList(listers.map(({ address }) => address))}.`;
  return listers.length === 0 ? [] : [diagnostic('CONFLICT', detail, { hint: 'Take it out of those steps.' })];
}

/** The children of the same cluster that a step names: a user's databases, or a database's owner. */
function siblingsNamed({ kind, child }: ChildKind, { desired, recorded }: Target) {
  const listed = CHILD_KINDS.find((other) => other.child.ownerKind === kind);
  const field = listed?.child.listedIn;
  if (listed !== undefined && field !== undefined) return { kind: listed, field, names: listAt(desired, field) };
  const users = CHILD_KINDS.find((other) => other.kind === child.ownerKind);
  const owner = textAt(desired, 'owner');
  // The cluster's list of users omits those with reserved names.
  const isNewOwner = owner !== textAt(objectOf(recorded), 'owner') && userNameRule(owner) === null;
  return users && isNewOwner ? { kind: users, field: 'owner', names: [owner] } : null;
}

/** Why the cloud would refuse a user's permissions or a database's owner, or null: neither the cluster nor a step has it. */
export async function missingListed(definition: ChildKind, target: Target, reads: Reads): Promise<Diagnostic | null> {
  const { desired, peers, pending } = target;
  const [named, parent] = [siblingsNamed(definition, target), declaredParent(definition, desired)];
  if (named === null || parent === null || peers === undefined) return null;
  const isParentNew = ensuresOf(parent.kind, peers).some(({ address }) => pending.has(address));
  // The contents of a cluster are not known while its id waits for a read.
  if (parent.id === '' && !isParentNew) return null;
  const { kind, field, names } = named;
  const declared = [...(isParentNew ? [INITIAL] : []), ...ensuresOf(kind, peers).map((peer) => peer.desired['name'])];
  const undeclared = names.filter((name) => typeof name === 'string' && !declared.includes(name));
  if (undeclared.length === 0) return null;
  const live = await itemsIn(kind, parent.id, reads);
  const missing = undeclared.map(String).filter((name) => !live.some(({ key }) => key === name));
  const detail = `"${field}" names ${shortList(missing)}, but the cluster has no such ${kind.noun}.`;
  const hint = `Declare the ${kind.noun}, or take it out of "${field}".`;
  return missing.length === 0 ? null : diagnostic('CONFLICT', detail, { hint });
}

/** Why the live parent can't have the declared child, or null. A replacement must know that before its delete. */
export async function misfitInParent(
  definition: ChildKind,
  { desired }: Target,
  reads: Reads,
): Promise<Diagnostic | null> {
  const [parent, { misfit }] = [declaredParent(definition, desired), definition.child];
  const live = misfit && parent && isId(parent.id) ? await readParent(parent, reads) : null;
  const detail = live && misfit?.(live.fields, desired);
  return detail ? diagnostic('INVALID_VALUE', detail) : null;
}
