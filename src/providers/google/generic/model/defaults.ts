// Looks a field up in the table of defaults: services/defaults.ts, and behind it the generated documented-defaults.json.
import { fingerprint, isEmptyMark } from '../../../../core/changes/baseline.ts';
import { mapLeaves } from '../../../../core/paths.ts';
import { type Json, type JsonObject, jsonEquals, onceWeakly } from '../../../../core/values/value.ts';
import { type Around, type DefaultValue, NEVER } from '../../definition/default-values.ts';
import DOCUMENTED from '../../tables/documented-defaults.json' with { type: 'json' };
import type { Field } from './field.ts';
import type { Rules } from './refine.ts';
import { isAt } from './reported.ts';

type Rows = readonly (readonly [path: string, DefaultValue])[];

const isZero: DefaultValue = (value) => isEmptyMark(value) || jsonEquals(value, {});

const rowsOf = onceWeakly(
  ({ defaults }: Rules): Readonly<Record<'absent' | 'ofCreate', Rows>> => ({
    absent: [
      ...defaults.flatMap(({ values = {} }) => Object.entries(values)),
      ...defaults.flatMap(({ zeros }) => zeros?.split(/\s+/).map((path) => [path, isZero] as const) ?? []),
    ],
    ofCreate: defaults.flatMap(({ ofCreate = {} }) => Object.entries(ofCreate)),
  }),
);

const entryOf = onceWeakly((field: Field) => {
  const { collection, names, rules } = field;
  const byApi: Readonly<Record<string, JsonObject>> = DOCUMENTED;
  const find = (rows: Rows) => rows.find(([path]) => isAt(field, path))?.[1];
  return {
    listed: field.isIn('onUnlessSet') || find(rowsOf(rules).absent),
    ofCreate: find(rowsOf(rules).ofCreate),
    documented: byApi[`${collection.service}.${collection.version}`]?.[names.member],
  };
});

/** The value that the field's absence from a response means. Undefined if that is not known. */
function defaultOf(field: Field): DefaultValue | undefined {
  const { listed, documented } = entryOf(field);
  return listed ?? (field.zero || documented);
}

export function hasDefault(field: Field): boolean {
  return defaultOf(field) !== undefined;
}

/** The value may be as a baseline has it, with a fingerprint for a string. */
function matches(usual: DefaultValue | undefined, value: Json, field: Field, around: Around): boolean {
  if (field.type === 'enum' && /_UNSPECIFIED$/.test(String(value))) return true;
  if (usual === undefined) return false;
  if (typeof usual === 'function') return usual(value, around);
  if (usual instanceof RegExp) return usual.test(String(value));
  if (typeof usual === 'string' && fingerprint(usual) === value) return true;
  // A 64-bit number may be a string.
  return jsonEquals(mapLeaves(usual, String), mapLeaves(value, String));
}

const ALONE: Around = { holder: {}, resource: {} };

/** Whether a response without the field means this value. */
export function isDefault(value: Json, field: Field, around = ALONE): boolean {
  return matches(defaultOf(field), value, field, around);
}

/**
 * Whether the default holds only while the object around the field exists, as a description assumes. A probe that has
 * nothing but defaults is still a probe.
 */
export function needsHolder(field: Field): boolean {
  const { listed, ofCreate, documented } = entryOf(field);
  return (listed ?? ofCreate) === undefined && !/(^|_)(DISABLED|NONE|OFF|DEFAULT)$/.test(String(documented));
}

function omitsZero(field: Field): boolean {
  return !field.hasPresence && !field.rules.service.hidesPresence && !field.isIn('onUnlessSet');
}

/** Whether the absence of this `true` or number may stand for a `false` or `0` that Google omits. */
export function mayHaveBecomeZero(value: Json, field: Field): boolean {
  return omitsZero(field) && (value === true || typeof value === 'number' || field.type === 'int64');
}

/** Whether a response without the field means something else than this `false`, `0` or empty string. */
export function differsFromUnset(empty: Json, field: Field): boolean {
  if (empty === false) return isDefault(true, field);
  // Google returns each label, but may omit another map's empty entry.
  if (empty === '') return field.path.startsWith('labels.');
  return !omitsZero(field) && hasDefault(field) && !isDefault(empty, field);
}

/** The `true` or number that this `false` or `0` stands in place of. Null for any other value. */
export function displacedDefault(value: Json, field: Field): Json {
  if (value === null || !isEmptyMark(value) || !differsFromUnset(value, field)) return null;
  const usual = defaultOf(field);
  return typeof usual === 'function' || typeof usual === 'object' ? null : (usual ?? null);
}

/**
 * Whether somebody chooses something with an empty object here: it is one of several alternatives, a map's entry, or a
 * switch that has no members. Google adds and omits other empty objects freely.
 */
export function isMeantWhenEmpty(field: Field): boolean {
  if (field.type !== 'object' || field.isFixed) return false;
  const isSwitch = field.keys.length === 0 || field.isIn('keepFalse') || defaultOf(field) === NEVER;
  return (field.isAlternative || field.isEntry || isSwitch) && !isDefault({}, field);
}

/** Whether a resource gets this value if its create request has none. */
export function isUnasked(value: Json, field: Field, around = ALONE): boolean {
  const { ofCreate, listed, documented } = entryOf(field);
  return matches(ofCreate ?? listed ?? documented, value, field, around);
}
