// The values of a condition, and a resource's JSON as such values.

import type { CelValue } from '@bufbuild/cel';
import { textsIn } from '../../core/paths.ts';
import type { FieldDefaults, FieldShape } from '../../core/policies/catalogue.ts';
import { isHidden } from '../../core/values/hidden.ts';
import type { UnknownTest } from '../../core/values/placeholders.ts';
import { isJsonObject, type Json, type JsonObject, memberOf } from '../../core/values/value.ts';

/** A value that the library's functions take as it is. */
export type Scalar = CelValue;
export type Value = Scalar | readonly Value[] | Fields | Failure;

/** CEL's error value. `&&` and `||` drop it if their other side decides. */
export class Failure {
  readonly why: string;

  constructor(why: string) {
    this.why = why;
  }
}

/** Stands for an unknown value. */
export const UNKNOWN = new Failure('a value is not known yet.');

/** A condition can compute a key of 1 MiB, and each finding would quote it. */
const LONGEST_SHOWN = 200;

export interface Reading {
  readonly defaults: FieldDefaults;
  /** Null if all strings are known. */
  readonly isUnknown: UnknownTest | null;
  /** Top-level fields that are not set are unknown. */
  readonly isPartial: boolean;
  convert(type: 'duration' | 'timestamp', text: string): Value;
}

/** An object or a map. Its members are converted when they are first read. */
export class Fields {
  readonly json: JsonObject;
  readonly #shape: FieldShape;
  readonly #reading: Reading;
  readonly #members = new Map<string, Value>();
  #serialized: string | undefined;
  #isKnown: boolean | undefined;
  #keys: readonly string[] | undefined;

  constructor(json: JsonObject, shape: FieldShape, reading: Reading) {
    this.json = json;
    this.#shape = shape;
    this.#reading = reading;
  }

  /** Of its JSON. */
  get length(): number {
    return this.#text.length;
  }

  get isKnown(): boolean {
    const { isUnknown } = this.#reading;
    this.#isKnown ??= !this.#isPartial && !(isUnknown !== null && textsIn(this.json).some(isUnknown));
    return this.#isKnown;
  }

  get #text(): string {
    this.#serialized ??= JSON.stringify(this.json);
    return this.#serialized;
  }

  get #isPartial(): boolean {
    return this.#reading.isPartial && this.#shape.path === '';
  }

  keys(): readonly string[] {
    this.#keys ??= Object.keys(this.json).filter((key) => this.#own(key) !== undefined);
    return this.#keys;
  }

  has(key: string): boolean | Failure {
    if (this.#own(key) === undefined) return this.#isPartial && this.#shape.has(key) ? UNKNOWN : false;
    // A field may turn out to be empty. A map has its key either way.
    return this.#shape.type === 'object' && this.get(key) === UNKNOWN ? UNKNOWN : true;
  }

  get(key: string): Value {
    const known = this.#members.get(key);
    if (known !== undefined) return known;
    const value = this.#read(key);
    this.#members.set(key, value);
    return value;
  }

  /** Equal for two resources of one shape if no condition can tell their members apart. The order of keys counts. */
  fingerprintOf(key: string): string {
    const own = this.#own(key);
    if (own === undefined) return `default ${JSON.stringify(this.#defaultOf(this.#shape.at(key)))}`;
    return typeof own === 'object' ? JSON.stringify(own) : `${typeof own} ${own}`;
  }

  /** As in Google's APIs, an empty text or list is no value. */
  #own(key: string): Json | undefined {
    const value = memberOf(this.json, key) ?? undefined;
    const isEmpty = value === '' || (Array.isArray(value) && value.length === 0);
    return isEmpty && this.#shape.type === 'object' ? undefined : value;
  }

  #read(key: string): Value {
    const shape = this.#shape;
    const reading = this.#reading;
    if (!shape.has(key))
      return new Failure(`${shape.path || 'the kind'} has no field "${key.slice(0, LONGEST_SHOWN)}".`);
    const own = this.#own(key);
    const member = shape.at(key);
    if (own !== undefined) return fromJson(own, member, reading);
    if (shape.type !== 'object')
      return new Failure(`${shape.path} has no key "${key.slice(0, LONGEST_SHOWN)}". Test for it with has() or "in".`);
    if (this.#isPartial) return UNKNOWN;
    return fromJson(this.#defaultOf(member) ?? zeroOf(member), member, reading);
  }

  #defaultOf({ path }: FieldShape): Json | undefined {
    const { defaults } = this.#reading;
    const rule = Object.hasOwn(defaults, path) ? defaults[path] : undefined;
    return typeof rule === 'function' ? rule(this.json) : rule;
  }
}

const ZEROS: Readonly<Record<FieldShape['type'], Json>> = {
  text: '',
  bytes: '',
  enum: '',
  integer: 0,
  int64: 0,
  number: 0,
  boolean: false,
  duration: '0s',
  time: '1970-01-01T00:00:00Z',
  object: {},
  map: {},
  list: [],
  any: null,
};

function zeroOf({ zero, type }: FieldShape): Json {
  return zero ?? ZEROS[type];
}

function fromJson(json: Json, shape: FieldShape, reading: Reading): Value {
  if (isHidden(json)) return shape.type === 'any' ? '' : fromJson(zeroOf(shape), shape, reading);
  if (Array.isArray(json)) {
    const { item } = shape;
    return json.map((element) => fromJson(element, item, reading));
  }
  if (isJsonObject(json)) return new Fields(json, shape, reading);
  if (typeof json === 'string' && reading.isUnknown?.(json)) return UNKNOWN;
  return json === null ? null : scalarOf(json as string | number | boolean, shape, reading);
}

/** JSON has large integers, durations and times as strings. */
function scalarOf(json: string | number | boolean, shape: FieldShape, reading: Reading): Value {
  const { type, path } = shape;
  const text = String(json);
  switch (type) {
    case 'integer':
    case 'int64':
      return /^-?\d{1,20}$/.test(text) ? BigInt(text) : new Failure(`${path} is no whole number.`);
    case 'number':
      return Number(json);
    case 'boolean':
      return text === 'true' || (text !== 'false' && new Failure(`${path} is neither true nor false.`));
    case 'duration':
      return reading.convert('duration', text);
    case 'time':
      return reading.convert('timestamp', text);
    case 'text':
      return text;
    case 'enum':
      // Versions of one API may differ in case, and a kind has one default for all.
      return spelledAs(shape.values, text);
    default:
      return Number.isSafeInteger(json) ? BigInt(json) : json;
  }
}

function spelledAs(values: readonly string[], text: string): string {
  return values.includes(text) ? text : (values.find((value) => value.toLowerCase() === text.toLowerCase()) ?? text);
}
