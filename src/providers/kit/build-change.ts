import { keepRisenValues } from '../../core/advised-edits.ts';
import {
  asSet,
  type ChangedField,
  type FindUndeclared,
  markOfText,
  type Setting,
} from '../../core/changes/baseline.ts';
import type { Change, Diff, FieldDiff } from '../../core/changes/change.ts';
import { type DangerCatalogue, dangersBetween } from '../../core/changes/dangers.ts';
import { comparableSides, diffFields, withDiff } from '../../core/changes/diff.ts';
import type { ValueChange } from '../../core/changes/drift-verdict.ts';
import { labelRemoval, type Undo } from '../../core/changes/reverts.ts';
import { joinHints, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type {
  ChangeContext,
  Declaration,
  FieldRule,
  Observation,
  PresentObservation,
} from '../../core/steps/action-spec.ts';
import type { Keys } from '../../core/value-paths.ts';
import {
  display,
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  mapMembers,
  memberOf,
} from '../../core/values/value.ts';
import type { Target } from '../read-records.ts';

export type Declared = Pick<Target, 'declaration' | 'desired'>;

/** Completes a kind's read as a session returns it: with the dangers of its change. */
export function withDangers(seen: Observation, step: Declared, catalogue: DangerCatalogue): Observation {
  if (seen.kind !== 'present' || seen.change.kind === 'none') return seen;
  const dangers = dangersBetween(catalogue, step.declaration.action.resourceType, comparableSides(seen.change));
  return { ...seen, change: { ...seen.change, dangers } };
}

/** Adds reasons why no update can make the change. */
export function withRefusals(seen: PresentObservation, ...refusals: readonly Diagnostic[]): PresentObservation {
  return { ...seen, change: { ...seen.change, refusals: [...seen.change.refusals, ...refusals] } };
}

/** Computes the change of a kind whose declaration has a rule for each top-level field. */
export function changeOfFields({ declaration, desired }: Declared, actual: JsonObject, normalized = actual): Change {
  const { fields, changedByHand = [] } = declaration;
  const diff = diffFields(desired, normalized, fields);
  const unreachable = Object.entries(diff).flatMap(([field, sides]) => (isFixed(fields[field], sides) ? field : []));
  return {
    kind: kindOfChange(diff, fields),
    before: actual,
    after: withDiff(actual, diff),
    diff,
    leaves: [],
    dropped: [],
    fixed: unreachable.filter((field) => !changedByHand.includes(field)),
    refusals: unreachable.length === 0 ? [] : [immutableFields(unreachable, declaration, diff)],
    dangers: [],
    normalized,
    memory: {},
    since: (applied) => ({ diff: diffFields(applied, normalized, fields) }),
  };
}

/**
 * The diff that a write carries out, for a kind with a rule for each field: the diff of its read. The fields are
 * compared anew only if a value was unknown at that read, because it may turn out to be the live one.
 */
export function diffToWrite({ declaration, desired, observation }: ChangeContext): Diff {
  if (observation === null) return diffFields(desired, {}, declaration.fields);
  const { diff, normalized } = observation.change;
  const wasUnknown = ([field, sides]: [string, FieldDiff]) =>
    !jsonEquals(display(desired[field] ?? null), sides.desired);
  return Object.entries(diff).some(wasUnknown) ? diffFields(desired, normalized, declaration.fields) : diff;
}

/** Not `node_labels`, by which Kubernetes selects nodes. */
const DESCRIBING = /^((machine_)?labels|labels_of_routes|(\w+_)?description|display_name)$/;

/**
 * Finds the undeclared fields of a kind with a rule for each field. `live` has its settable fields without secrets, and
 * `choices` are the keys of its enums. The maps `labels` and `keyed` are watched key by key, and any other declared
 * field is compared whole. `defaultAt` gives what a field means while it has no value in `live`, if that is known.
 */
export function undeclaredAmong(
  live: JsonObject,
  choices: readonly string[] = [],
  keyed: readonly string[] = [],
  defaultAt: (keys: Keys) => Json | undefined = () => undefined,
): FindUndeclared {
  const valueChangesOf = ({ keys, before, after }: ChangedField): readonly ValueChange[] => [
    {
      isDefault: (before === null || after === null) && jsonEquals(before ?? after, defaultAt(keys)),
      onlyDescribes: DESCRIBING.test(keys[0] ?? ''),
      isFirstEnumOrNumber: before === null && (typeof after === 'number' || choices.includes(keys.join('.'))),
      hasKnownDefault: defaultAt(keys) !== undefined,
    },
  ];
  const markOf = (value: Json, key: string): Json => {
    if (Array.isArray(value)) return asSet(value.map((item: Json) => markOf(item, key)));
    if (isJsonObject(value)) return mapMembers(value, markOf);
    return typeof value === 'string' ? markOfText(value, choices.includes(key)) : value;
  };
  return (desired) => {
    const pathsOf = (key: string) =>
      key === 'labels' || keyed.includes(key)
        ? Object.keys(Object(memberOf(desired, key))).map((one) => `${key}.${one}`)
        : key;
    const skipped = new Set(Object.keys(Object(desired)).flatMap(pathsOf));
    const settingsAt = (value: Json, keys: readonly string[]): readonly Setting[] => {
      const path = keys.join('.');
      if (skipped.has(path) || value === null || value === '' || (Array.isArray(value) && value.length === 0))
        return [];
      if (isJsonObject(value)) return Object.entries(value).flatMap(([key, item]) => settingsAt(item, [...keys, key]));
      return [{ path, keys, value, mark: markOf(value, path) }];
    };
    return { live, settings: settingsAt(live, []), skipped, elements: new Map(), omitted: [], undo, valueChangesOf };
  };
}

const undo: Undo = (fields) =>
  fields.map((field) => labelRemoval(field) ?? { paths: [field.path], sets: { keys: field.keys, value: field.value } });

function kindOfChange(diff: Diff, fields: Declaration['fields']): Change['kind'] {
  const differing = Object.keys(diff);
  if (differing.some((field) => fields[field] === 'movable')) return 'move';
  return differing.length === 0 ? 'none' : 'update';
}

/** Whether no update can reach the desired value. An unknown `growOnly` value is assumed to be higher. */
function isFixed(rule: FieldRule | undefined, { desired, actual }: FieldDiff): boolean {
  if (rule === 'growOnly') return typeof desired === 'number' && typeof actual === 'number' && desired < actual;
  return rule === undefined || rule === 'fixed';
}

const IMMUTABLE = "can't be changed in place";

function immutableFields(
  keys: readonly string[],
  { fields, hindrances }: Pick<Declaration, 'fields' | 'hindrances'>,
  diff: Diff,
): Diagnostic {
  const byReason = [...Map.groupBy(keys, (key) => hindrances?.[key] ?? IMMUTABLE)];
  const detail = joinHints(
    byReason.map(([reason, names]) => sentence`${names.join(', ')} ${reason}.`),
    ' ',
  );
  const risen = keys
    .filter((key) => fields[key] === 'growOnly')
    .map((key) => [key, Number(diff[key]?.actual)] as const);
  return diagnostic('UNSUPPORTED', detail, risen.length === 0 ? {} : keepRisenValues(risen));
}
