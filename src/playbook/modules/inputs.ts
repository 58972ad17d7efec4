// The root key `inputs`: its declarations, and the check of a value against one.

import * as z from 'zod/mini';
import type { Code } from '../../core/diagnostics.ts';
import { isCollection, type Rendered, Secret } from '../../core/secrets/secret.ts';
import { isNamedLikeSecret } from '../../core/secrets/secret-words.ts';
import { didYouMean, nearest } from '../../core/text/did-you-mean.ts';
import { type Keys, mapLeaves, memberAt } from '../../core/value-paths.ts';
import {
  isJsonObject,
  isKnown,
  isUnknown,
  type Json,
  jsonEquals,
  lazily,
  scalarText,
  type Unknown,
  type Value,
} from '../../core/values/value.ts';
import { outlineOf } from '../render/deferred-templates.ts';
import { asNumber, asWritten, withoutDecimals } from '../template/known-values.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { checkShape, literalValue, parseShape } from '../yaml/parse-with-schema.ts';
import { describeValue, type Entry, entryOf, type MapNode, nodeAt, type TreeNode } from '../yaml/tree.ts';
import { meantDeclaration } from './input-habits.ts';
import { type InputType, TYPE_NAMES } from './input-keys.ts';

const TYPES: Readonly<Record<InputType, { readonly noun: string; accepts(value: Json): boolean }>> = {
  string: { noun: 'a string', accepts: (value) => typeof value === 'string' },
  number: { noun: 'a number', accepts: (value) => typeof value === 'number' },
  integer: { noun: 'an integer', accepts: Number.isInteger },
  boolean: { noun: 'a boolean', accepts: (value) => typeof value === 'boolean' },
  array: { noun: 'an array', accepts: Array.isArray },
  object: { noun: 'an object', accepts: isJsonObject },
};

export const inputSchema = lazily(() => {
  const bound = z.optional(z.union([z.number(), z.string().check(z.regex(DECIMAL, 'expected a number'))]));
  const schema = z.strictObject({
    type: z.enum(TYPE_NAMES),
    description: z.optional(z.string()),
    default: z.optional(z.unknown()),
    enum: z.optional(z.array(z.unknown()).check(z.minLength(1))),
    minimum: bound,
    maximum: bound,
    get items() {
      return z.optional(schema);
    },
    get properties() {
      return z.optional(z.record(z.string(), schema));
    },
    secret: z.optional(z.boolean()),
    requires: z.optional(z.array(z.string())),
  });
  return schema;
});

/** A declaration has such a number as text, because parsing would drop its last zero. */
const DECIMAL = /^-?\d+\.\d*0$/;

export type InputSpec = z.infer<ReturnType<typeof inputSchema>>;

export interface DeclaredInput {
  readonly spec: InputSpec;
  readonly entry: Entry;
}

/** Reports invalid declarations and returns the others. */
export function readInputs(inputs: MapNode, findings: Findings): ReadonlyMap<string, DeclaredInput> {
  const declared = new Map<string, DeclaredInput>();
  for (const [name, entry] of inputs.entries) {
    const spec = readDeclaration(entry, findings);
    if (spec === null) continue;
    refuseIdleKeys(spec, entry.value, findings);
    for (const other of spec.requires?.filter((one) => !inputs.entries.has(one)) ?? []) {
      const hint = didYouMean(other, inputs.entries.keys());
      findings.invalid(`There is no input "${other}" to require.`, nodeAt(entry.value, ['requires']), hint);
    }
    declared.set(name, { spec: withDecimalDefaults(spec, entry.value), entry });
  }
  return declared;
}

/** The errors of a declaration whose meaning is clear are not counted, so the rest of its module is still checked. */
function readDeclaration({ key: name, value: node }: Entry, findings: Findings): InputSpec | null {
  const parsed = parseShape(inputSchema(), literalValue(node));
  if (parsed.success) return parsed.data;
  const key = `inputs.${name}`;
  const value = findings.uncounted(() => meantDeclaration(node, key, findings));
  return value && checkShape(inputSchema(), { key, value, node, findings });
}

/** Stands for a missing value in a hint. */
export function placeholderFor(spec: InputSpec): string {
  const choices = spec.secret ? undefined : (spec.enum as Json[] | undefined);
  return `<${choices?.map(scalarText).join(' or ') ?? spec.type}>`;
}

/** `literalValue` has made strings of the decimals in the defaults of properties. */
function withDecimalDefaults(spec: InputSpec, node: TreeNode): InputSpec {
  const below = (inner: InputSpec, ...keys: Keys) => withDecimalDefaults(inner, nodeAt(node, keys));
  const properties = Object.entries(spec.properties ?? {}).map(([name, inner]) => [
    name,
    below(inner, 'properties', name),
  ]);
  const withDecimals = (leaf: Rendered, keys: Keys) => {
    const written = nodeAt(node, ['default', ...keys]);
    return (written.kind === 'scalar' && written.decimal) || leaf;
  };
  return {
    ...spec,
    ...(isCollection(spec.default as Json) && { default: mapLeaves(spec.default as Json, withDecimals) }),
    ...(spec.items && { items: below(spec.items, 'items') }),
    ...(spec.properties && { properties: Object.fromEntries(properties) }),
  };
}

/** The keys of a declaration that apply to some types only. */
const TYPES_OF_KEY: Readonly<Record<string, readonly InputType[]>> = {
  minimum: ['number', 'integer'],
  maximum: ['number', 'integer'],
  items: ['array'],
  properties: ['object'],
};

/** Such a key would check nothing, while its author relies on it. */
function refuseIdleKeys({ type, items, properties = {} }: InputSpec, node: TreeNode, findings: Findings): void {
  for (const [key, types] of Object.entries(TYPES_OF_KEY)) {
    const entry = entryOf(node, key);
    if (!entry || types.includes(type)) continue;
    const hint = `remove it, or write type: ${types.join(' or ')}`;
    findings.invalid(`\`${key}\` does not apply to ${TYPES[type].noun}.`, entry, hint);
  }
  const checkPart = (spec: InputSpec, ...keys: Keys) => {
    const entry = entryOf(nodeAt(node, keys), 'requires');
    if (entry) findings.invalid('`requires` applies only to a whole input.', entry, 'remove it');
    refuseIdleKeys(spec, nodeAt(node, keys), findings);
  };
  if (items) checkPart(items, 'items');
  for (const [name, spec] of Object.entries(properties)) checkPart(spec, 'properties', name);
}

export function hasSecret({ secret, items, properties = {} }: InputSpec): boolean {
  return secret === true || [...Object.values(properties), ...(items ? [items] : [])].some(hasSecret);
}

/** `keys` start with the input's name. */
export interface InputCheck {
  report(keys: Keys, code: Code, problem: string, hint: string | null): void;
  /** Makes secrets of a value that is declared `secret`. */
  seal(value: Rendered, keys: Keys): Rendered;
  /** Leaves the check of an unknown value until it is known. */
  later(value: Unknown, spec: InputSpec, keys: Keys): Unknown;
  secretLater(value: Secret, spec: InputSpec, keys: Keys): Secret;
  /** A command line has no types, so `--set id=123` may mean a string. */
  isUntyped(keys: Keys): boolean;
}

/** The value with its properties' defaults and its secrets. */
export function conform(given: Rendered, spec: InputSpec, keys: Keys, check: InputCheck): Rendered {
  if (given === null && spec.default === null) return null;
  // A loop can open a waiting list or map, so its secret members must be sealed here.
  const value = converted(hasSecret(spec) ? outlineOf(given) : given, spec, () => check.isUntyped(keys));
  const isHidden = hasSecret(spec) || value instanceof Secret || keys.some(isNamedLikeSecret);
  const plain = value instanceof Secret ? value.reveal() : (withoutDecimals(value) as Value);
  const expected = plain === undefined || isUnknown(plain) ? null : unmet(plain as Json, spec);
  if (expected !== null) {
    const found = isHidden ? '' : `, not ${describeValue(plain as Json)}`;
    check.report(keys, 'INVALID_VALUE', `must be ${expected}${found}`, isHidden ? null : hintFor(plain, spec));
    return value;
  }
  // The check follows the seal, because only a secret's check may use a secret's default.
  const sealed = spec.secret ? check.seal(value, keys) : value;
  if (isUnknown(sealed as Value)) return check.later(sealed as Unknown, spec, keys);
  const isWaiting = sealed instanceof Secret && sealed.refs.length > 0;
  return conformMembers(isWaiting ? check.secretLater(sealed, spec, keys) : sealed, spec, keys, check);
}

function converted(given: Rendered, { type }: InputSpec, isUntyped: () => boolean): Rendered {
  const value = type === 'number' || type === 'integer' ? asNumber(given) : asWritten(given);
  if (type === 'number' && typeof value === 'string' && DECIMAL.test(value)) return Number(value);
  const isBare = typeof value === 'number' || typeof value === 'boolean';
  return type === 'string' && isBare && isUntyped() ? String(value) : value;
}

/** The first expectation that a value does not meet. */
export function unmet(value: Json, spec: InputSpec): string | null {
  const { type, minimum = -Infinity, maximum = Infinity } = spec;
  if (!TYPES[type].accepts(value)) return TYPES[type].noun;
  const choices = spec.enum?.map((choice) => converted(choice as Json, spec, () => true) as Json);
  if (choices && isKnown(value) && !choices.some((choice) => jsonEquals(choice, value)))
    return `one of ${choices.map(scalarText).join(', ')}`;
  if (typeof value !== 'number') return null;
  if (value < Number(minimum)) return `at least ${minimum}`;
  return value > Number(maximum) ? `at most ${maximum}` : null;
}

function hintFor(value: Value | undefined, spec: InputSpec): string | null {
  if (spec.properties) return `keys: ${Object.keys(spec.properties).join(', ')}`;
  if (spec.type !== 'string' || typeof value === 'object') return null;
  if (typeof value === 'string') return didYouMean(value, spec.enum?.map(String) ?? []);
  return 'put it in quotes, or end its template with `| string`';
}

function conformMembers(value: Rendered, { items, properties }: InputSpec, keys: Keys, check: InputCheck): Rendered {
  if (Array.isArray(value))
    return items ? value.map((item, index) => conform(item, items, [...keys, String(index)], check)) : value;
  if (!isCollection(value) || properties === undefined) return value;
  const names = Object.keys(properties);
  const unknown = Object.keys(value).filter((one) => !names.includes(one));
  for (const key of unknown)
    check.report(
      [...keys, key],
      'UNKNOWN_KEY',
      'is not declared',
      didYouMean(key, names) ?? `keys: ${names.join(', ')}`,
    );
  const members = Object.entries(properties).map(([key, spec]) => {
    const member = memberAt(value, [key]) ?? (spec.default as Json | undefined);
    if (member !== undefined) return [key, conform(member, spec, [...keys, key], check)];
    const isMisspelt = unknown.some((one) => nearest(one, names) === key);
    if (!isMisspelt) check.report([...keys, key], 'MISSING_KEY', 'is required', `${key}: ${placeholderFor(spec)}`);
    return [key, null];
  });
  return Object.fromEntries(members);
}
