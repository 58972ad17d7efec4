import { diffFields } from '../../../core/changes/diff.ts';
import { type Diagnostic, diagnostic, failure, isError } from '../../../core/diagnostics.ts';
import { compareText } from '../../../core/graph.ts';
import { SOURCES } from '../../../core/secrets/secret-sources.ts';
import { phrase } from '../../../core/steps/phrases.ts';
import type { Observation, PresentObservation } from '../../../core/steps/resource.ts';
import {
  displayObject,
  isKnown,
  type JsonObject,
  listAt,
  mapAt,
  objectOf,
  textAt,
} from '../../../core/values/value.ts';
import { grantsLost } from '../../kit/lost-grants.ts';
import type { OperationFinding, Target } from '../../lifecycle-provider.ts';
import { CHILD_KINDS } from '../actions.ts';
import { undeclaredOf } from '../compare.ts';
import { folderOfField } from '../folders.ts';
import { isId } from '../inputs/formats.ts';
import { fieldKey } from '../kind.ts';
import type { Item, Live, Removal } from '../live.ts';
import type { Inspected, KindDefinition, Parent, PlannedChildChange } from '../model.ts';
import { RESOURCE_LABEL } from '../ownership.ts';
import type { Reads } from '../yc/reads.ts';
import { type ChildKind, isIssued } from './child.ts';
import { entryClaims } from './entry-claims.ts';
import { childId, declaredKey, declaredParent, markerOf, parentsOf, parseChildId, shortDigest } from './identity.ts';
import { listersOf, misfitInParent, missingListed, protectionOf } from './obstacles.ts';
import { type Child, itemsIn, type LiveParent, readParent } from './parents.ts';

export type ChildTarget = Pick<
  Target,
  'declaration' | 'desired' | 'resourceId' | 'recorded' | 'interrupted' | 'operationState' | 'peers'
> &
  Partial<Pick<Target, 'pending' | 'history'>> & {
    /** The values that were last sent, if the plan has computed them already. */
    readonly applied?: JsonObject | undefined;
  };

/** Finds the child by the id in the log, else in the declared parent. Null if it is absent. */
export async function findChild(definition: ChildKind, target: ChildTarget, reads: Reads): Promise<Child | null> {
  const logged = parseChildId(definition, target.resourceId);
  const former = logged && (await readParent(logged.parent, reads));
  if (logged !== null && former !== null && !isBeingReplaced(former, logged.parent, target)) {
    const found = await inParent(definition, target, reads, logged);
    if (found !== null) return found;
  }
  const [parent, key] = [declaredParent(definition, target.desired), declaredKey(definition, target.desired)];
  const live = parent !== null && isId(parent.id) ? await readParent(parent, reads) : null;
  if (parent === null || live === null || key === null) return null;
  return await inParent(definition, target, reads, { parent, key });
}

/** The step still names the parent's step, whose id this plan does not know yet. */
function isBeingReplaced(
  { labels, folderId }: LiveParent,
  { kind, field }: Parent,
  { declaration, desired }: ChildTarget,
): boolean {
  const logicalId = textAt(mapAt(declaration.options, 'dependencies'), field);
  // A step that has moved to another folder makes a further resource, and its former one stays.
  const isOfStep =
    labels[RESOURCE_LABEL] === logicalId && (kind.scope === 'cloud' || folderId === folderOfField(declaration, field));
  return !isKnown(desired[field] ?? null) && isOfStep;
}

async function inParent(
  definition: ChildKind,
  { declaration, history, applied = {} }: ChildTarget,
  reads: Reads,
  { parent, key }: { readonly parent: Parent; readonly key: string },
): Promise<Child | null> {
  const items = await reads.items(definition, parent);
  const step = shortDigest(declaration.urn);
  // An adopted key has no marker, so after a rotation only the log knows that it is the step's.
  const rotatedAway = [...(history?.memory?.keys?.older ?? []), ...listAt(applied, 'older')];
  const adopted = definition.child.isAdoptable ? [key, textAt(declaration.options, 'resource_id'), ...rotatedAway] : [];
  const isIssuedToStep = (one: Item) => (markerOf(one) ? markerOf(one)?.step === step : adopted.includes(one.key));
  const [item, ...older] = items
    .filter((one) => (isIssued(definition) ? isIssuedToStep(one) : one.key === key))
    .sort((a, b) => Date.parse(b.createdAt ?? '') - Date.parse(a.createdAt ?? '') || compareText(a.key, b.key));
  return item === undefined ? null : { parent, item, older };
}

export async function observeChild(definition: ChildKind, target: Target, reads: Reads): Promise<Observation> {
  const found = await findChild(definition, target, reads);
  if (found === null) return target.forDelete ? { kind: 'absent' } : await observeAbsent(definition, target, reads);
  const seen = await describeChild(definition, target, reads, found);
  return await (target.forDelete ? withDeletion : withUpdate)(definition, target, reads, { ...found, seen });
}

type Described = Child & { readonly seen: PresentObservation };

/** Adds the obstacles and the further effects of the update. */
async function withUpdate(definition: ChildKind, target: Target, reads: Reads, found: Described) {
  const { seen } = found;
  const changed = Object.keys(diffFields(target.desired, seen.actual, definition.fieldRules));
  if (target.adopts && changed.some((field) => definition.child.derived?.includes(field))) {
    const detail = `The ${definition.noun} is not in its declared entries, or an earlier one is still to be deleted. An adoption can't accept that.`;
    throw failure('CONFLICT', detail, 'Plan and apply this step first.');
  }
  const writesEntries = mayWrite(target) && changed.some((field) => field !== 'older');
  const said = [
    ...(await problemsOfWrite(definition, target, reads, writesEntries)),
    ...(await changeNotes(definition, target, reads, { ...found, changed })),
  ];
  const warnings = [
    ...(writesEntries ? seen.warnings.map(asMended) : seen.warnings),
    ...said.filter((one) => !isError(one)),
  ];
  const makesKey = definition.child.keys?.needsNew(changed);
  const oldKeys = [...found.older, ...(makesKey ? [found.item] : [])].map(({ key }) => key);
  const rotation = makesKey === undefined || oldKeys.length === 0 ? undefined : { makesKey, oldKeys };
  return { ...seen, rotation, warnings, blockers: said.filter(isError) };
}

/** Adds the obstacles and the further effects of the delete. */
async function withDeletion(definition: ChildKind, target: Target, reads: Reads, found: Described) {
  const { seen } = found;
  const protection = await protectionOf(definition, found, reads, target.peers);
  const lost = await (target.declaration.replacedBy === undefined
    ? listersOf(definition, found, reads, target.peers)
    : lostPermissions(definition, found, reads));
  const { entries = [], blockers = [], warnings = [] } = (await removalOf(definition, found, reads)) ?? {};
  return {
    ...seen,
    resource: entries.length === 0 ? seen.resource : { ...objectOf(seen.resource), [ENTRIES_TO_REMOVE]: entries },
    warnings: [...warnings, ...(await changeNotes(definition, target, reads, { ...found, changed: null }))],
    blockers: [...(await possessionsOf(definition, found, reads)), ...protection, ...lost, ...blockers],
  };
}

/** Whether this read may lead to a write. False for drift and for an adoption. */
function mayWrite({ logged, adopts }: Target): boolean {
  return logged !== undefined && !adopts;
}

async function changeNotes(
  { child }: ChildKind,
  target: Target,
  reads: Reads,
  { item, seen, changed }: Described & Pick<PlannedChildChange, 'changed'>,
) {
  if (child.changeNotes === undefined || !mayWrite(target)) return [];
  const itemsOf = (kind: KindDefinition, id: string) => itemsIn(kind, id, reads);
  return await child.changeNotes({
    item,
    desired: displayObject(target.desired),
    actual: seen.actual,
    changed,
    itemsOf,
  });
}

async function observeAbsent(definition: ChildKind, target: Target, reads: Reads): Promise<Observation> {
  const given = textAt(target.declaration.options, 'resource_id');
  const detail = `resource_id names ${given}, but there is no such ${definition.noun}, or another step has made it.`;
  const problems =
    given === '' ? await problemsOfWrite(definition, target, reads, true) : [diagnostic('NOT_FOUND', detail)];
  const [uncreatable, warnings] = [problems.find(isError), problems.filter((one) => !isError(one))];
  return { kind: 'absent', ...(uncreatable && { uncreatable }), ...(warnings.length > 0 && { warnings }) };
}

async function problemsOfWrite(definition: ChildKind, target: Target, reads: Reads, writesEntries: boolean) {
  const missing = (await misfitInParent(definition, target, reads)) ?? (await missingListed(definition, target, reads));
  const claims = writesEntries && target.logged ? await entryClaims(target, target.logged, reads) : [];
  return [...(missing === null ? [] : [missing]), ...claims];
}

function asMended(warning: Diagnostic): Diagnostic {
  const hint = 'This update writes each entry that the step declares. A lost generated value is made anew.';
  return warning.code === 'ENTRY_LOST' ? { ...warning, hint } : warning;
}

/** The result key that marks a resource whose delete begins by adding a version without its entries. */
export const ENTRIES_TO_REMOVE = 'entries_to_remove';

export async function removalOf(definition: ChildKind, found: Child, reads: Reads): Promise<Removal | undefined> {
  return definition.child.removalOf?.(found.item, await reads.items(definition, found.parent), found.parent);
}

/** A warning that names the users, other than its owner, whose permission goes with a replaced database. */
async function lostPermissions({ child, noun }: ChildKind, { parent, item }: Child, reads: Reads) {
  const [users, { listedIn }] = [CHILD_KINDS.find(({ kind }) => kind === child.ownerKind), child];
  if (users === undefined || listedIn === undefined) return [];
  const names = (await reads.items(users, parent))
    .filter(({ key, fields }) => key !== item.fields['owner'] && listAt(fields, listedIn).includes(item.key))
    .map(({ key }) => key);
  const hint = `A step of this plan that has ${item.key} in its ${listedIn} gives it again. Apply the others afterwards.`;
  return names.length === 0 ? [] : [grantsLost(phrase('permissions_lost', noun, item.key, names), hint)];
}

/**
 * The sibling children that this one owns, such as a user's databases. The engine drops those that the plan deletes
 * first.
 */
async function possessionsOf({ kind }: ChildKind, { parent, item }: Child, reads: Reads): Promise<Diagnostic[]> {
  const blockers: Diagnostic[] = [];
  for (const other of CHILD_KINDS.filter(({ child }) => child.ownerKind === kind))
    for (const { key } of (await reads.items(other, parent)).filter(({ fields }) => fields['owner'] === item.key)) {
      const hint = `Give the ${other.noun} another owner and apply that, or delete it first.`;
      blockers.push(
        diagnostic('CONFLICT', `It owns the ${other.noun} ${key}.`, { resourceId: childId(parent, key), hint }),
      );
    }
  return blockers;
}

export async function describeChild(
  definition: ChildKind,
  target: ChildTarget,
  reads: Reads,
  found: Child,
): Promise<PresentObservation> {
  const { parent, item, older } = found;
  const { keyOf, inspect } = definition.child;
  const applied = target.applied ?? appliedValues(definition, target, item);
  const itemsOf = (kind: KindDefinition, id: string) => itemsIn(kind, id, reads);
  const pendingOf = ({ kind }: KindDefinition) =>
    (target.pending?.size ? (target.peers ?? []) : [])
      .filter(({ address, action }) => action.resourceType === kind && target.pending?.has(address))
      .map(({ desired }) => desired);
  const inspection = { item, desired: displayObject(target.desired), applied, itemsOf, pendingOf };
  const own: Inspected = (await inspect?.(inspection)) ?? item;
  const unreadable = unreadFieldsOf(definition);
  const actual = {
    ...Object.fromEntries(Object.entries(applied).filter(([key]) => unreadable.includes(key))),
    ...own.fields,
    [parent.field]: parent.id,
    ...(keyOf === undefined ? { older: older.map(({ key }) => key) } : {}),
  };
  const id = childId(parent, item.key);
  // An update gets a new id from the server, so other steps must not see the present one.
  const changed = keyOf === undefined ? Object.keys(diffFields(target.desired, actual, definition.fieldRules)) : [];
  const isSuperseded = definition.child.keys?.needsNew(changed) ?? changed.length > 0;
  const resource = isSuperseded ? {} : { id, kind: definition.kind, ...own.outputs };
  // A grant, and an item that the server issues, have no fields that anybody can edit.
  const isSettable = keyOf !== undefined && definition.isGrant !== true;
  return {
    kind: 'present',
    id,
    actual,
    etag: null,
    state: null,
    purgeTime: null,
    // The child's id includes its parent's, so the same key in a later parent means that it was recreated out of band.
    byName: keyOf !== undefined,
    ...(keyOf === undefined && markerOf(item) !== null && { isMadeByStep: true }),
    resource,
    undeclared: isSettable
      ? undeclaredOf({ kind: definition.kind, fields: own.fields, labels: {} }, own.watched)
      : undefined,
    omitted: own.omitted,
    warnings: own.warnings ?? [],
    blockers: [],
  };
}

function unreadFieldsOf({ fields }: ChildKind): readonly string[] {
  return [SOURCES, ...fields.filter(({ change }) => change === 'unreadable').map(fieldKey)];
}

/** The values that were last sent, for the fields that no read shows. A marker's digest says which; else the log does. */
function appliedValues({ child }: ChildKind, target: ChildTarget, item: Item): JsonObject {
  const { declaration, desired, recorded, interrupted, operationState } = target;
  if (child.keyOf === undefined) {
    if (markerOf(item) === null) return objectOf(recorded ?? displayObject(desired));
    const candidates = [displayObject(desired), objectOf(interrupted?.desired), objectOf(recorded)];
    return candidates.find((values) => shortDigest(values) === markerOf(item)?.spec) ?? {};
  }
  if (interrupted !== undefined) return objectOf(operationState === 'succeeded' ? interrupted.desired : recorded);
  const isFromFact = !('dependencies' in declaration.options);
  return isFromFact ? displayObject(desired) : objectOf(recorded);
}

/** Without a marker, only its operation proves that this run made a user, a database or a grant. */
export async function findCreatedChild(
  definition: ChildKind,
  target: ChildTarget,
  reads: Reads,
  nonce: string,
): Promise<OperationFinding> {
  const desired = objectOf(target.interrupted?.desired ?? displayObject(target.desired));
  const found = await findChild(definition, { ...target, desired, resourceId: null }, reads);
  const { isMarked, isRepeatable = false } = definition.child;
  if (found === null) return { kind: 'not_found', isRepeatable };
  if (isMarked && markerOf(found.item)?.nonce !== nonce) return { kind: 'not_found' };
  const { resource } = await describeChild(definition, target, reads, found);
  const finding = { kind: 'found', id: childId(found.parent, found.item.key), resource } as const;
  const isOurOperation = target.operationState === 'succeeded' || target.operationState === 'running';
  if (isMarked || isOurOperation) return finding;
  return { ...finding, unproven: { unreadFields: unreadFieldsOf(definition) } };
}

/** The children that would go with a deleted parent. The engine drops those that the plan deletes first. */
export async function childrenOfDeleted(live: Live, reads: Reads, kinds = CHILD_KINDS): Promise<readonly Diagnostic[]> {
  const found: Diagnostic[] = [];
  for (const definition of kinds) {
    const severity = definition.child.inDeletedParent;
    const place = parentsOf(definition).find(({ kind }) => kind.kind === live.kind);
    if (severity === undefined || place === undefined) continue;
    const parent = { ...place, id: live.id };
    for (const { key } of (await reads.items(definition, parent)).filter(({ isBuiltIn }) => !isBuiltIn)) {
      const fields = { severity, resourceId: childId(parent, key) };
      found.push(
        severity === 'error'
          ? diagnostic('CONFLICT', `It contains the ${definition.noun} ${key}.`, {
              ...fields,
              hint: 'Delete that first.',
            })
          : diagnostic('CONTENTS_GO', `Deleting it also deletes the ${definition.noun} ${key}.`, fields),
      );
    }
  }
  return found;
}
