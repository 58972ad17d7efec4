import { keepRisenValues } from '../../../../core/advised-edits.ts';
import type { Leaf } from '../../../../core/changes/change.ts';
import { advice } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../../../core/diagnostics.ts';
import { sourcedPlaces } from '../../../../core/secrets/secret-sources.ts';
import { topField, valueAt, withoutPositions } from '../../../../core/value-paths.ts';
import {
  isJsonObject,
  isKnown,
  isUnknown,
  type Json,
  objectOf,
  omit,
  textAt,
  type Value,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { type Changed, type FieldNode, isChanged, type Merged, type MergeInput, ofKind } from '../merge/field-node.ts';
import type { Field } from '../model/field.ts';
import { REVISION, type Resource } from '../model/resource.ts';
import { fieldsAlong } from '../secrets/live-secrets.ts';
import { type Decided, editToShow, pathOfChange, revisedFields, writeOnlyFields } from './edit.ts';
import { methodOf, routedParts } from './method-for-field.ts';
import { updateWrites } from './update-requests.ts';

// Says which of a merge's changes Google can make in place.

/** `all` are the changes of the same update. */
export function changeability(resource: Resource, change: Changed, all: readonly Changed[]): Leaf['changeable'] {
  const method = methodOf(resource, change);
  if (method === null || fixedPath(resource, change) !== null || isUnconfirmable(change)) return 'no';
  const { field, keys } = change.node;
  if (field.isUncertain || doubtedFields(change, all).length > 0) return 'unknown';
  if (method === 'own') return field.isNewer ? 'unknown' : 'yes';
  return keys[0] === 'labels' || field.isKnownChangeable ? 'yes' : 'unknown';
}

/** The paths of the empty values that no update can set. None if another change needs a replacement, which sets them. */
export function unsendableEmpties(resource: Resource, { findings }: Merged): string[] {
  const changes = ofKind(findings, 'changed');
  if (!changes.some(({ isEmpty }) => isEmpty)) return [];
  const stuck = changes.filter((change) => changeability(resource, change, changes) === 'no');
  return stuck.every(({ isEmpty }) => isEmpty) ? stuck.map(({ node }) => node.path) : [];
}

/** The paths of the dropped fields whose own method has no request for a clear, as for an enum without a default. */
export function unclearableFields(resource: Resource, input: MergeInput, merged: Merged): string[] {
  const dropped = ofKind(merged.findings, 'dropped').flatMap(({ path, stays }) => (stays === null ? path : []));
  if (dropped.length === 0) return [];
  const decided = { input, merged, isRevised: false, unwritten: [], redeployed: [], restarted: [], newOptions: [] };
  const edit = editToShow(resource, decided);
  const hasNoCall = (change: Changed) =>
    routedParts(resource, { ...edit, paths: [pathOfChange(change)], changes: [change] }).some(({ calls }) => !calls);
  return edit.changes
    .filter((change) => dropped.includes(change.node.path) && hasNoCall(change))
    .map(({ node }) => node.path);
}

/** The changed fields that Terraform's provider calls immutable. */
function doubtedFields({ node, before, after }: Changed, all: readonly Changed[]): Field[] {
  const within = (field: Field, value: Json): Field[] =>
    field.mayBeFixed ? [field] : Object.entries(objectOf(value)).flatMap(([key, item]) => within(field.at(key), item));
  // Clearing an object changes each of its members.
  if (node.isElement !== true) return within(node.field, after === null ? before : null);
  // Replacing a list element changes each of its members too. That happens when its key is edited.
  const isExchanged = all.some((other) => other.node.field.path === node.field.path && other.after === null);
  return within(node.field, isExchanged ? after : null);
}

/** Google may accept such a change and ignore it, and no read would show that. */
function isUnconfirmable({ node: { field, isAssumed, isInputOnly, live } }: Changed): boolean {
  return field.mayBeFixed && (isAssumed === true || (isInputOnly === true && live === undefined));
}

/** The fields that the update sends although Terraform's provider calls them immutable. */
export function sentDespiteProvider(resource: Resource, decided: Decided): Field[] {
  const changes = ofKind(decided.merged.findings, 'changed');
  const sent = changes.filter((change) => changeability(resource, change, changes) !== 'no');
  const revised = resentFields(resource, decided);
  const resent = revised.every((field) => field.mayBeFixed) ? [] : revised.filter((field) => field.mayBeFixed);
  return [...sent.flatMap((change) => doubtedFields(change, changes)), ...resent];
}

/** The immutable fields whose declared value is unknown until apply. */
export function fixedButUnknown(resource: Resource, { merged }: Decided): string[] {
  const changes = ofKind(merged.findings, 'changed');
  return changes
    .filter((change) => !isKnownAt(resource.desired, keysToKnow(change)))
    .filter((change) => changeability(resource, change, changes) === 'no')
    .map((change) => fixedPath(resource, change) ?? change.node.field.path);
}

/** The fields that Google never returns, and that a new `revision` sends again. */
function resentFields(resource: Resource, { isRevised }: Decided): Field[] {
  const keys = isRevised ? revisedFields(resource) : [];
  const { fields, schema } = resource;
  // An object that Google never returns may hold a member with a rule of its own in Terraform's provider.
  const singledOut = (field: Field): Field[] => {
    const members = field.mayBeFixed ? [] : Object.keys(objectOf(valueAt(fields, field.path)));
    return members.length === 0 ? [field] : members.flatMap((key) => singledOut(field.at(key)));
  };
  return keys.flatMap((key) => writeOnlyFields(fields[key] ?? null, schema.at(key))).flatMap(singledOut);
}

export function canClear(resource: Resource, node: FieldNode, withObject = false): boolean {
  const { field, keys } = node;
  if ((field.isRequired && !withObject) || field.rules.changes.canUpdateTo?.[field.path] !== undefined) return false;
  if (keys.length > 1 && resource.schema.at(keys[0] ?? '').isOfMembers) return false;
  const method = methodOf(resource, { node });
  const forbids = (one: Field) => (method === 'own' ? one.isIn('fixed') : one.isFixed);
  return method !== null && !fieldsAlong(resource.schema, keys).slice(1).some(forbids);
}

/** The reasons why no update can be sent. `fixed` lists the changed fields that only a replacement changes. */
export function findObstacles(resource: Resource, decided: Decided) {
  const { merged } = decided;
  const { desired } = resource;
  // An unknown value may turn out to equal the live one. The write checks again.
  const changes = ofKind(merged.findings, 'changed').filter((change) => isKnownAt(desired, keysToKnow(change)));
  const unrevised = unrevisable(resource, decided);
  const stuck = changes.filter((change) => changeability(resource, change, changes) === 'no');
  const [tags, ...further] = new Set(stuck.map((change) => resourceTagsPath(resource, change)));
  // A replacement that another field needs sets the tags too.
  if (tags !== undefined && further.length + unrevised.length === 0)
    return { fixed: [], refusals: [needsTagBinding(tags)] };
  const fixed = new Set([...changes.flatMap((change) => fixedPath(resource, change) ?? []), ...unrevised]);
  const unrouted = changes
    .filter((change) => fixedPath(resource, change) === null && methodOf(resource, change) === null)
    .map(pathOfChange);
  const parts = fixed.size === 0 && isChanged(merged) ? routedParts(resource, editToShow(resource, decided)) : [];
  const beyondMethods = parts.flatMap(({ paths, calls }) => (calls === null ? paths : []));
  const unwritable = [...unrouted, ...beyondMethods].map((keys) => keys.join('.'));
  const resent = resentFields(resource, decided);
  const unconfirmable = [
    ...changes
      .filter((change) => isUnconfirmable(change) && fixedPath(resource, change) === null)
      .filter((change) => methodOf(resource, change) !== null)
      .map(({ node }) => node.field),
    ...(resent.every((field) => field.mayBeFixed) ? resent : []),
  ];
  const elsewhere = resource.rules.changes.changedElsewhere ?? {};
  const refusals = [
    ...[...fixed].map((path) =>
      path in elsewhere ? needsOtherTool(resource, path, decided) : isFixed(resource, path, decided),
    ),
    ...[...new Set(unwritable)].map((path) => hasNoMethod(resource, path, decided)),
    ...[...new Set(unconfirmable.map(({ path }) => path))].map(cannotBeConfirmed),
    ...ofKind(merged.findings, 'doubtful').map(isDoubtful),
    ...(changes.length > 0 ? refusedUpdate(resource, decided) : []),
  ];
  return { fixed: [...fixed].filter((path) => !(path in elsewhere)), refusals };
}

/** Where a create takes Resource Manager's tags. Other fields of these names are lists, or are returned. */
const RESOURCE_TAGS = ['tags', 'params.resourceManagerTags'];

/** Undefined unless the change is one of Resource Manager's tags. */
function resourceTagsPath({ schema }: Resource, { node }: Changed): string | undefined {
  const along = fieldsAlong(schema, node.keys);
  const tags = along.find(({ path, type }) => type === 'map' && RESOURCE_TAGS.includes(path));
  return along.some(({ isWriteOnly }) => isWriteOnly) ? tags?.path : undefined;
}

function needsTagBinding(path: string): Diagnostic {
  const detail = `Google takes ${path} only at creation. After that, each tag is a tag binding.`;
  const hint = `Undo the edit of ${path}. To add a tag, add a step google.cloudresourcemanager.tagBindings.ensure. To remove one, delete its binding.`;
  return diagnostic('UNSUPPORTED', detail, { hint });
}

function refusedUpdate({ rules, name, fields }: Resource, { input: { live }, merged }: Decided): Diagnostic[] {
  const kept = omit(live, Object.keys(objectOf(merged.managed)));
  const refusal = rules.update.refusal?.({ ...kept, ...objectOf(merged.next) }, live, name, fields);
  return refusal == null ? [] : [diagnostic(refusal.code ?? 'UNSUPPORTED', refusal.detail, { hint: refusal.hint })];
}

export function hasDelete({ collection, rules, name }: Resource): boolean {
  return collection.delete !== undefined && rules.naming.singleton?.(name) !== true;
}

/**
 * The write-only fields that a new `revision` should send again but no request can; without such fields, the revision
 * itself.
 */
function unrevisable(resource: Resource, decided: Decided): readonly string[] {
  if (!decided.isRevised) return [];
  const sendsNothing = !isChanged(decided.merged) && updateWrites(resource, editToShow(resource, decided)).length === 0;
  if (!sendsNothing && revisedFields(resource).length > 0) return [];
  const unanswered = writeOnlyFields(resource.fields, resource.schema).map(({ path }) => path);
  // Without a new `revision`, a secret is sent again only if its source has changed.
  const sourced = sourcedPlaces(resource.desired).map(withoutPositions);
  const secrets = REVISION in resource.desired ? [] : unanswered.filter((path) => sourced.includes(path));
  const paths = secrets.length > 0 ? secrets : unanswered;
  return paths.length === 0 && sendsNothing && REVISION in resource.desired ? [REVISION] : paths;
}

/** The path of the immutable field that forbids the change; null if no source calls one immutable. */
function fixedPath(resource: Resource, change: Changed): string | null {
  const { collection, rules } = resource;
  const { fixedAt, node } = change;
  const method = methodOf(resource, change);
  const hasUpdate = (collection.update ?? collection.customUpdate) !== undefined;
  if (fixedAt === null) return method === null && !hasUpdate ? node.field.path : null;
  // The API table's immutable flag is about the main update. A method for that field alone may still change it.
  const isRefined =
    rules.changes.fixed?.includes(fixedAt) === true || rules.changes.canUpdateTo?.[fixedAt] !== undefined;
  return method === 'own' && !isRefined ? null : fixedAt;
}

/** A removed element may turn out to be one whose key is still unknown, so the whole list has to be known. */
function keysToKnow({ node }: Changed): readonly string[] {
  return node.isElement ? node.keys.slice(0, -1) : node.keys;
}

function isKnownAt(value: Value | undefined, [key, ...rest]: readonly string[]): boolean {
  if (key === undefined || typeof value !== 'object' || value === null || isUnknown(value))
    return isKnown(value ?? null);
  return isKnownAt((value as ValueObject)[key], rest);
}

/** The live size or version, if an update could lead there from the declared one. */
function risenValue({ rules }: Resource, path: string, { merged, input }: Decided): string | number | undefined {
  const { before, after } = ofKind(merged.findings, 'changed').find(({ node }) => node.field.path === path) ?? {};
  if (!after || (typeof before !== 'string' && typeof before !== 'number') || !/\d/.test(String(before)))
    return undefined;
  if (!rules.changes.canUpdateTo?.[path]?.(before, after, input.live)) return undefined;
  return /^\d+$/.test(String(before)) ? Number(before) : before;
}

/**
 * The advice to declare the named parts of a data store, such as columns, that the change of `path` would remove. It
 * comes before any other, because a job may have added and filled them. Null if there are none.
 */
function keepLiveParts({ rules, schema }: Resource, path: string, { merged }: Decided): string | null {
  if (rules.deletion.holdsData !== true) return null;
  const names = ofKind(merged.findings, 'changed').flatMap(({ node, before, after }) => {
    const holder = fieldsAlong(schema, node.keys.slice(0, -1)).at(-1);
    if (after !== null || !isJsonObject(before) || holder?.path !== path) return [];
    return (holder.type === 'map' ? node.keys.at(-1) : node.isElement && textAt(before, 'name')) || [];
  });
  if (names.length === 0) return null;
  return `To keep ${shortList(names)}, declare ${names.length === 1 ? 'it' : 'them'} in ${path}.`;
}

function isFixed(resource: Resource, path: string, decided: Decided): Diagnostic {
  if (path === REVISION)
    return diagnostic('UNSUPPORTED', 'A new revision has nothing to send, because Google has no update for this kind.');
  const detail = `${path} can't be changed in place.`;
  const risen = risenValue(resource, path, decided);
  if (risen !== undefined) return diagnostic('UNSUPPORTED', detail, keepRisenValues([[path, risen]]));
  const hint = keepLiveParts(resource, path, decided);
  return diagnostic('UNSUPPORTED', detail, hint === null ? {} : { hint, replacement: { lead: 'Or' } });
}

/** Only one source doubts the update. That is no reason to delete a resource, so `replace: true` ignores this path. */
function cannotBeConfirmed(path: string): Diagnostic {
  const detail = `Terraform's provider sets ${path} only at creation. Google does not return the field, so no read could confirm an update.`;
  const hint = "Put the last applied value back, or list the field under create_only and use Google's own tools.";
  return diagnostic('UNSUPPORTED', detail, { hint });
}

function needsOtherTool(resource: Resource, path: string, decided: Decided): Diagnostic {
  return diagnostic('UNSUPPORTED', `infra can't make this change to ${path}.`, otherWays(resource, path, decided));
}

function hasNoMethod(resource: Resource, path: string, decided: Decided): Diagnostic {
  const detail = `infra can't change ${path}. Google's own tools may be able to.`;
  return diagnostic('UNSUPPORTED', detail, otherWays(resource, topField(path), decided));
}

function otherWays(resource: Resource, path: string, decided: Decided) {
  const { changes } = resource.rules;
  const { merged, input } = decided;
  const usual = "Change it with Google's own tools, keep the live value, or list the field under create_only.";
  const way = changes.changedElsewhere?.[path] ?? usual;
  const hint =
    typeof way === 'function' ? way({ changes: ofKind(merged.findings, 'changed'), before: input.live }) : way;
  const keeping = keepLiveParts(resource, path, decided);
  return {
    hint: keeping === null ? hint : advice`${keeping} ${hint}`,
    replacement: { lead: changes.replaceLeads?.[path] },
  };
}

function isDoubtful({ path, carried }: { readonly path: string; readonly carried: readonly string[] }): Diagnostic {
  const detail = `The elements of ${path} have no keys, so infra can't tell which of them keeps the live ${shortList(carried)}.`;
  const hint =
    'Add or remove elements in one apply, and edit the others in another. Or first apply those fields in each element, or names if they can have any.';
  return diagnostic('DOUBTFUL_MATCH', detail, { hint });
}
