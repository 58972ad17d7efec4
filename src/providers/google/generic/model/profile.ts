// A field's profile: its rows in the tables of fields, and behind them the generated tables.

import { fingerprint, isEmptyMark } from '../../../../core/changes/baseline.ts';
import { lastKey } from '../../../../core/text/last-part.ts';
import { mapLeaves, memberAt } from '../../../../core/value-paths.ts';
import { type Json, jsonEquals, onceWeakly } from '../../../../core/values/value.ts';
import {
  type Around,
  DEFAULT_ACCOUNT,
  type FieldFacts,
  type FieldTable,
  FOLLOWED,
  NEVER,
  type NewerForm,
  PICKED,
  ZERO,
} from '../../definition/field-facts.ts';
import { isGeneratedLabel } from '../../definition/generated-labels.ts';
import { type DefaultRow, type DefaultSource, generatedDefaultsOf, type ZeroHabit } from '../../tables/defaults.ts';
import type { Limits } from '../../tables/limits.ts';
import { majorVersion } from '../../tables/provider-facts.ts';
import type { Field } from './field.ts';
import type { Rules } from './kind-rules.ts';
import { type Reference, referenceAt } from './references.ts';
import { valueLimitsOf } from './value-limits.ts';

export interface Default {
  /** It depends on other fields, so only `valueIn` has the value. */
  readonly isComputed?: true;
  readonly value?: Json | undefined;
  /** Unset if no generated row has the value. */
  readonly source?: DefaultSource;
  /** Null for the empty value of the field's type. Undefined if the value can't be told. */
  valueIn(around: Around): Json | undefined;
  /** The value may be as a baseline has it, with a fingerprint for a string. */
  accepts(value: Json, around: Around): boolean;
}

/** Everything that infra knows of a field beyond its type. `FieldFacts` describes the other members. */
export interface Profile extends Omit<FieldFacts, 'absent' | 'created' | 'needsHolder' | 'outputOnly'> {
  /** The meaning of the field's absence from a response. Undefined if that is not known. */
  readonly absent: Default | undefined;
  /** The value that a create without the field sets, if it has the object around it. Undefined if that is not known. */
  readonly created: Default | undefined;
  /**
   * The value that a create without the object around the field sets. A node pool without `management` is repaired, but
   * one whose `management` lacks `autoRepair` is not.
   */
  readonly withoutHolder: Default | undefined;
  /** Google is known to leave the default out of its responses. */
  readonly isDefaultOmitted: boolean;
  /** Undefined if no source tells. */
  readonly zero: ZeroHabit | undefined;
  /**
   * The defaults hold only while the object around the field exists, as a description assumes. A probe that has nothing
   * but defaults is still a probe.
   */
  readonly needsHolder: boolean;
  /** No value equals the field's absence, not even an empty one. */
  readonly isNeverImplied: boolean;
  /** Google picks a value unless the create has one. */
  readonly isPicked: boolean;
  /** A plan would enforce that value, so a step that has it needs `create_only`. */
  readonly isPickedOnce: boolean;
  /** Google alone sets the field, although the API table does not say so. */
  readonly outputOnly: boolean;
  readonly refersTo: Reference | undefined;
  /** From all sources. The first use reads the service's generated table. */
  readonly limits: Limits;
}

export const profileOf = onceWeakly((field: Field): Profile => {
  const { rules, path } = field;
  const facts = factsOf(field);
  const row = generatedRowOf(field);
  const listed = facts.created ?? facts.absent;
  const isPicked = listed === PICKED || listed === FOLLOWED;
  const generated = row && { ...constantOf(row.value), source: row.from };
  const written = defaultFrom(listed);
  // A written default has the last word. A recording of another value, or of one that varies, is then only a case.
  const isConfirmed = row !== undefined && (listed === undefined || isSameValue(written?.value, row.value));
  const isImplied = row?.implied !== false && (isConfirmed || row?.from === 'document');
  const ofTable = isConfirmed ? row : undefined;
  return {
    ...(SHOWN_NAME.test(path) && { alwaysWritten: true }),
    ...facts,
    absent: defaultFrom(facts.absent ?? (field.zero || undefined)) ?? (isImplied ? generated : undefined),
    created: written
      ? { ...written, ...(ofTable && { source: ofTable.from }) }
      : row?.when === 'unsent'
        ? undefined
        : generated,
    get withoutHolder() {
      return ofTable?.when === undefined ? inWrittenObject(field) : generated;
    },
    isDefaultOmitted: facts.omitsDefault === true || ofTable?.omitted === true,
    zero: facts.zeroIsDefault ? 'default' : row?.zero,
    needsHolder: facts.needsHolder ?? ((listed === undefined || isPicked) && !holdsWithoutHolder(row, path)),
    isNeverImplied: facts.absent === NEVER,
    isPicked,
    isPickedOnce: facts.created === PICKED,
    outputOnly: isOutputOnly(field, facts),
    get limits() {
      return limitsOf(field);
    },
    get refersTo() {
      return referenceAt(rules.references, path);
    },
  };
});

const limitsOf = onceWeakly((field: Field) => valueLimitsOf(field, factsOf(field).limits));

/** The members of an object that Google refuses beside `key`: those of its `oneof`, and those that its limits exclude. */
export function rivalsOf(object: Field, key: string): readonly string[] {
  const field = object.at(key);
  const { excludes = [] } = limitsOf(field);
  if (!field.isAlternative) return excludes;
  const inOneof = object.alternativesTo(key).filter((other) => object.at(other).isAlternative);
  return [...new Set([...excludes, ...inOneof])];
}

function rowsIn(table: FieldTable) {
  return Object.entries(table).flatMap(([paths, facts]) => paths.split(' ').map((path) => ({ path, facts })));
}

/** The kind's rows, and then its service's. */
export const rowsOf = onceWeakly(({ fields = {}, service }: Rules) => [fields, service.fields ?? {}].flatMap(rowsIn));

/** The fields that a kind has in two spellings. */
export const spellingsOf = onceWeakly((rules: Rules): readonly { older: string; newer: NewerForm }[] =>
  rowsOf(rules).flatMap(({ path, facts: { newer } }) => (newer === undefined ? [] : { older: path, newer })),
);

const rowsByLastKey = onceWeakly((rules: Rules) => Map.groupBy(rowsOf(rules), ({ path }) => lastKey(path)));

/** For each fact, the first row that has it. */
function factsOf({ rules, path }: Pick<Field, 'rules' | 'path'>): FieldFacts {
  const isAt = (listed: string) => (listed.startsWith('**.') ? `.${path}`.endsWith(listed.slice(2)) : listed === path);
  const rows =
    rowsByLastKey(rules)
      .get(lastKey(path))
      ?.filter((row) => isAt(row.path)) ?? [];
  return Object.assign({}, ...rows.map(({ facts }) => facts).reverse());
}

function generatedRowOf({ collection, names }: Field): DefaultRow | undefined {
  const rows = generatedDefaultsOf(collection.service);
  const version = majorVersion(collection.version);
  const ofKind = rows[`${version} ${collection.kind} ${names.shape}`];
  return (ofKind === undefined ? rows[`${version} ${names.member}`] : ofKind) ?? undefined;
}

/** A feature that is off by default is also off without its object. */
function holdsWithoutHolder(row: DefaultRow | undefined, path: string): boolean {
  if (row === undefined) return false;
  const isOff = /^(false|0s?)$|(^|_)(DISABLED|NONE|OFF|DEFAULT)$/.test(String(row.value));
  return isOff || row.when === 'always' || !path.includes('.');
}

/** The field's value in the written default of the innermost object around it that has one. */
function writtenAround({ rules, path }: Field): Reset | undefined {
  const keys = path.split('.');
  const resets = keys.slice(0, -1).flatMap((_, at) => {
    const block = keys.slice(0, at + 1).join('.');
    const { created, absent } = factsOf({ rules, path: block });
    const value = memberAt(defaultFrom(created ?? absent)?.value ?? null, keys.slice(at + 1));
    return value == null ? [] : { value, block };
  });
  return resets.at(-1);
}

function inWrittenObject(field: Field): Default | undefined {
  return defaultFrom(writtenAround(field)?.value);
}

interface Reset {
  readonly value: Json;
  /** The path of the field itself, or of an object around it. */
  readonly block: string;
}

/** The value that Google goes back to when `block` is cleared. Undefined if that is empty, or not known. */
export function resetOf(field: Field): Reset | undefined {
  const { created, absent, withoutHolder } = profileOf(field);
  const own = created?.value ?? absent?.value;
  if (own != null && !isEmptyMark(own)) return { value: own, block: field.path };
  const value = withoutHolder?.value;
  return writtenAround(field) ?? (value == null ? undefined : { value, block: field.path.replace(/\.[^.]*$/, '') });
}

/** Whether Google uses the project's default service account if this field names none. */
export function hasDefaultAccount(field: Pick<Field, 'rules' | 'path'>): boolean {
  const { absent, created = absent } = factsOf(field);
  return created === DEFAULT_ACCOUNT;
}

function defaultFrom(rule: FieldFacts['absent' | 'created']): Default | undefined {
  if (rule === undefined) return undefined;
  if (typeof rule === 'function')
    return { isComputed: true, valueIn: rule, accepts: (value, around) => isSameValue(rule(around), value) };
  if (rule === ZERO) return constant(null, (value) => isEmptyMark(value) || jsonEquals(value, {}));
  if (typeof rule === 'symbol') return constant(rule === NEVER ? null : undefined, () => false);
  if (rule instanceof RegExp) return constant(undefined, (value) => rule.test(String(value)));
  return rule instanceof Set ? constantOf(...rule) : constantOf(rule);
}

function constantOf(...spellings: readonly Json[]): Default {
  return constant(spellings[0], (value) => spellings.some((usual) => isSameValue(usual, value)));
}

function constant(value: Json | undefined, accepts: Default['accepts']): Default {
  return { value, valueIn: () => value, accepts };
}

/** A 64-bit number may be a string. */
function isSameValue(usual: Json | undefined, value: Json): boolean {
  if (usual === undefined) return false;
  if (typeof usual === 'string' && fingerprint(usual) === value) return true;
  return jsonEquals(mapLeaves(usual, String), mapLeaves(value, String));
}

/** In any kind, a reader wants to see the place of a resource, and the dialect of a query. */
const SHOWN_NAME = /(^|\.)(location|(\w+R|r)egion|useLegacySql)$/;

/** Counters, health and history, under these names in any kind. */
const REPORTED_NAME =
  /^((observedG|metag)eneration|(resource|settings)Version|health(State|Status|Description)?|reconciling|stat(e|us)Message|satisfiesP[zZ][siSI]|(creation|mutation)Records?|upgradeHistory|last(Migrate|Renewal|Sync)Time)$/;

/** Inside another object, these may describe something that the user refers to. */
const REPORTED_AT_TOP = /^(metadata\.)?(creat(e|ion)Time(stamp)?|updateTime|(created|lastModified)At|generation|uid)$/;

/** Members that Google fills in at any depth. */
export const BOOKKEEPING = /^(?:etag|selfLink|(?:\w+F|f)ingerprint|effectiveTime)$/;

export function isBookkeeping(key: string, value: unknown): boolean {
  return BOOKKEEPING.test(key) || (key === 'kind' && String(value).includes('#'));
}

/** The ids and times that Google gives to the resource itself. */
export const TOP_IDS = ['id', 'kind', 'uid', 'generation', 'metageneration', 'projectNumber'];
export const TOP_TIMES = ['createTime', 'updateTime', 'creationTime', 'timeCreated', 'updated'];

function isOutputOnly(field: Field, { outputOnly }: FieldFacts): boolean {
  const [, label] = /(?:[lL]abels|annotations)\.(.+)$/.exec(field.path) ?? [];
  if (label !== undefined) return isGeneratedLabel(label);
  if (outputOnly) return true;
  // The keys of a map or of a free-form object are the user's.
  if (field.isEntry || field.type === 'any' || field.isRequired) return false;
  return REPORTED_NAME.test(lastKey(field.path)) || REPORTED_AT_TOP.test(field.path);
}
