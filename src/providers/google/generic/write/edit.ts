import { distinctBy } from '../../../../core/distinct.ts';
import { type Keys, withValue } from '../../../../core/value-paths.ts';
import { isHidden } from '../../../../core/values/redaction-marks.ts';
import { isJsonObject, type Json, type JsonObject, mapMembers, objectOf, omit } from '../../../../core/values/value.ts';
import { mergePatch } from '../../tables/tables.ts';
import { type Changed, type Merged, type MergeInput, ofKind, sentBack } from '../merge/field-node.ts';
import { merge } from '../merge/merge.ts';
import type { Field } from '../model/field.ts';
import { filtered } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';
import type { Source } from '../read/copied-sources.ts';
import { repairFields } from '../read/readiness.ts';
import { isMaskedBySwitch } from '../secrets/stars.ts';

/** One update, as the merge decided it. update-requests.ts turns it into requests. */
export interface Edit {
  /** The paths of the changed fields, each down to a scalar or a list. */
  readonly paths: readonly Keys[];
  readonly changes: readonly Changed[];
  /** The live resource that was merged. */
  readonly before: JsonObject;
  /** The update deploys a source again, although no field may differ. */
  readonly redeploys?: boolean;
  /** The options that the mask has to name. */
  readonly newOptions?: readonly string[];
  /** The whole resource as it will be, given its newest read. `only` limits the edit to those top-level fields. */
  after(live: JsonObject, only?: readonly string[]): JsonObject;
  /** The changed top-level fields as a JSON merge patch. */
  patch(live: JsonObject): JsonObject;
}

/** A merge's result with its input. */
export interface Decided {
  readonly input: MergeInput;
  readonly merged: Merged;
  /** The step has a new `revision`. */
  readonly isRevised: boolean;
  /** The top-level fields whose write-only values a built-in part gets for the first time. */
  readonly unwritten: readonly string[];
  /** The sources that are sent although their fields don't differ. */
  readonly redeployed: readonly Source[];
  /** The fields that are deployed unchanged, so that new instances read a secret version again. */
  readonly restarted: readonly string[];
  /** The kind's `maskedOptions` that have a new value. */
  readonly newOptions: readonly string[];
}

/** The edit that `apply` sends: with secrets, and with the live values that it carries along. */
export function editToSend(resource: Resource, decided: Decided, secretAt: (keys: Keys) => Json | undefined): Edit {
  return editOf(resource, scopeOf(resource, decided), (live) => {
    const { managed, next } = merge({ ...decided.input, live, secretAt });
    return { managed, next, untouched: objectOf(sentBack(live, resource.schema)) };
  });
}

/** The edit that a plan shows: the managed values alone. */
export function editToShow(resource: Resource, decided: Decided): Edit {
  return editOfValues(resource, scopeOf(resource, decided), objectOf(decided.merged.managed));
}

/** The edit that enters the plan's digest: the declared values, and the dropped fields that are cleared. */
export function logicalEdit(resource: Resource, decided: Decided): Edit {
  // No digest covers the creation time of a secret version, or the restart that follows from it.
  const scope = { ...scopeOf(resource, decided), redeploys: decided.redeployed.length > 0 };
  const isPruned = ({ node }: Changed) =>
    node.list === null && ofKind(decided.merged.findings, 'dropped').some(({ path }) => path === node.path);
  const labels = resource.fields['labels'] === null ? [] : decided.input.droppedLabels.map((key) => ['labels', key]);
  const cleared = [...scope.changes.filter(isPruned).map(({ node }) => node.keys), ...labels];
  const values = cleared.reduce((object, keys) => withValue(object, keys, null), declaredValues(resource));
  return editOfValues(resource, scope, values);
}

/** Sets fields of a resource that has not been read, by their dotted paths. */
export function editOfFields(resource: Resource, paths: readonly string[]): Edit {
  const scope = { paths: paths.map((path) => path.split('.')), changes: [], before: {} };
  return editOfValues(resource, scope, declaredValues(resource));
}

/** Sets every declared field of a resource that gets no create request. An empty value counts, and `null` does not. */
export function editOfDeclared(resource: Resource): Edit {
  const { fields } = resource;
  const keys = Object.keys(fields).filter((key) => fields[key] !== null);
  return editOfFields(resource, keys);
}

/** The part of an edit that concerns some of its paths. Values are limited by their top-level field. */
export function narrowed(edit: Edit, paths: Edit['paths']): Edit {
  const keys = topLevelKeys({ paths });
  const others = topLevelKeys(edit).filter((key) => !keys.includes(key));
  return {
    ...edit,
    paths,
    changes: edit.changes.filter((change) => paths.some((path) => path.join() === pathOfChange(change).join())),
    after: (live) => edit.after(live, keys),
    patch: (live) => omit(edit.patch(live), others),
  };
}

/** The field that a request writes for this change. */
export function pathOfChange({ node }: Pick<Changed, 'node'>): Keys {
  return node.list ?? node.keys;
}

export function topLevelKeys({ paths }: Pick<Edit, 'paths'>): string[] {
  return [...new Set(paths.map(([key = '']) => key))];
}

/** The declared fields that Google does not return, at any depth. */
export function writeOnlyFields(value: Json, field: Field): Field[] {
  if (field.isWriteOnly || field.isIn('notReturned') || isHidden(value)) return [field];
  if (Array.isArray(value)) return value.flatMap((item) => writeOnlyFields(item, field.item));
  if (!isJsonObject(value)) return [];
  return Object.entries(value).flatMap(([key, member]) => {
    const inner = field.at(key);
    if (!isMaskedBySwitch(inner, value) || !isJsonObject(member)) return writeOnlyFields(member, inner);
    return Object.keys(member).flatMap((name) => (member[name] === null ? [] : inner.at(name)));
  });
}

/** The top-level fields that a new `revision` sends again. */
export function revisedFields({ fields, schema, createOnly, collection }: Resource): string[] {
  const canChange = (field: Field) => !field.isFixed && !createOnly.includes(field.path);
  if (collection.update === undefined) return [];
  return Object.keys(fields).filter(
    (key) => canChange(schema.at(key)) && writeOnlyFields(fields[key] ?? null, schema.at(key)).some(canChange),
  );
}

/** The top-level fields with a value that an update takes, and that the read has not shown. `create_only` is no bar. */
export function unreadFields({ fields, schema, collection }: Resource, compared: ReadonlySet<string>): string[] {
  const isUnread = (field: Field) => !field.isFixed && !compared.has(field.path);
  if (collection.update === undefined) return [];
  return Object.keys(fields).filter(
    (key) =>
      fields[key] !== null &&
      !schema.at(key).isFixed &&
      writeOnlyFields(fields[key] ?? null, schema.at(key)).some(isUnread),
  );
}

type Scope = Pick<Edit, 'paths' | 'changes' | 'before' | 'redeploys' | 'newOptions'>;
type Values = Pick<Merged, 'managed' | 'next'> & { readonly untouched: JsonObject };

function scopeOf(resource: Resource, decided: Decided): Scope {
  const { input, merged, isRevised, unwritten, redeployed, restarted, newOptions } = decided;
  const changes = ofKind(merged.findings, 'changed');
  const written = [...changes, ...ofKind(merged.findings, 'derived')];
  const paths = [...written.map(pathOfChange), ...(isRevised ? revisedFields(resource).map((key) => [key]) : [])];
  paths.push(
    ...repairFields(resource, input.live).flatMap((key) => (topLevelKeys({ paths }).includes(key) ? [] : [[key]])),
  );
  paths.push(...unwritten.map((key) => [key]));
  paths.push(...redeployed.map(({ sentAs }) => sentAs));
  paths.push(...restarted.flatMap((key) => (topLevelKeys({ paths }).includes(key) ? [] : [[key]])));
  const isAnsweredOtherwise = (key: string) => key in resource.fields && resource.fields[key] !== input.live[key];
  if (paths.length > 0)
    paths.push(...(resource.rules.update.sentAlong ?? []).filter(isAnsweredOtherwise).map((key) => [key]));
  const distinct = distinctBy(paths, (keys) => keys.join('.'));
  const redeploys = redeployed.length + restarted.length > 0;
  return { paths: distinct, changes, before: input.live, redeploys, newOptions };
}

function declaredValues({ fields, schema }: Resource): JsonObject {
  return filtered(fields, schema, () => true);
}

function editOfValues(resource: Resource, scope: Scope, managed: JsonObject): Edit {
  return editOf(resource, scope, () => ({ managed, next: withoutNulls(managed), untouched: {} }));
}

function editOf(resource: Resource, scope: Scope, valuesFor: (live: JsonObject) => Values): Edit {
  const keys = topLevelKeys(scope);
  return {
    ...scope,
    after: (live, only = keys) => {
      const { next, untouched } = valuesFor(live);
      // Google does not return write-only values, so a replacement without them would erase them.
      const written = [...revisedFields(resource), ...only].map((key) => [key, objectOf(next)[key] ?? null] as const);
      const members = Object.entries({ ...untouched, ...Object.fromEntries(written) });
      return Object.fromEntries(members.filter(([, value]) => value !== null));
    },
    patch: (live) => {
      const { managed, next } = valuesFor(live);
      return Object.fromEntries(keys.map((key) => [key, patchOf(objectOf(managed)[key], objectOf(next)[key])]));
    },
  };
}

/** A patch names the managed members of an object, and has a list whole. */
function patchOf(managed: Json | undefined, next: Json | undefined): Json {
  if (!isJsonObject(managed)) return next ?? null;
  return Object.fromEntries(Object.keys(managed).map((key) => [key, patchOf(managed[key], objectOf(next)[key])]));
}

function withoutNulls(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (!isJsonObject(value)) return value;
  return mapMembers(mergePatch({}, value), withoutNulls);
}
