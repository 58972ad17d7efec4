import type { JsonObject } from '../../../core/value.ts';

/** The reasons under which the playbook and `left_out` list things. */
export const WHY = {
  foreign: 'resources of other providers',
  data: 'data sources; their values are written where they are used',
  leaving: 'objects that Terraform is about to destroy or forget',
  noKind: 'resources that have no counterpart',
  incomplete: 'resources that lack a value that they need',
  refused: 'steps that infra plan would refuse',
  invalid: 'values that infra would refuse',
  noField: 'attributes that have no counterpart',
  sensitive: 'sensitive values',
  unknown: 'values that are known only after terraform apply',
  inferred: 'any literal values beside the references in these attributes, which a plan does not show',
  authoritative: 'the removal of other members: these authoritative grants are now additive',
  repeated: 'grants that another step already declares',
} as const;

/** Stands in for a value that can't be written. */
export class Withheld {
  readonly why: string;
  /** Completes a sentence that starts with the attribute's name. */
  readonly predicate: string;

  constructor(why: string, predicate: string) {
    this.why = why;
    this.predicate = predicate;
  }
}

export type Attribute = null | boolean | number | string | Withheld | readonly Attribute[] | Block;
export interface Block {
  readonly [key: string]: Attribute;
}

/** Thrown to leave a whole resource out. */
export class Untranslatable extends Error {
  readonly why: string;

  constructor(why: string, detail: string) {
    super(detail);
    this.why = why;
  }
}

export interface TranslatedStep {
  /** Tells the steps of one resource apart. The main step has none. */
  readonly suffix?: string;
  /** The action without its `google.` prefix. */
  readonly action: string;
  readonly input: JsonObject;
  readonly tool?: JsonObject;
}

/** Attributes that Terraform or Google computes. */
const COMPUTED =
  /^(id|etag|self_link.*|.*fingerprint|effective_.*|terraform_labels|(creat|updat)\w+_time(stamp)?|(generated|numeric|unique)_id|project_number)$/;

/** Defaults of attributes without a counterpart, where they are not empty. */
const DEFAULTS: Block = { auto_create_network: true, disable_on_destroy: true, unique_writer_identity: true };

/** A resource's attributes. Tracks which ones were used, so that the others can be listed. */
export class Attributes {
  readonly values: Block;
  readonly omissions: { readonly why: string; readonly detail: string }[] = [];
  readonly #used = new Set<string>();

  constructor(values: Block) {
    this.values = values;
  }

  has(key: string): boolean {
    return !isEmpty(this.values[key]);
  }

  take(key: string): Attribute {
    this.#used.add(key);
    return this.values[key] ?? null;
  }

  ignore(...keys: readonly string[]): void {
    for (const key of keys) this.#used.add(key);
  }

  /** The text of the first of these attributes that is set. Throws Untranslatable. */
  need(...keys: readonly string[]): string {
    const key = keys.find((one) => this.has(one)) ?? keys[0] ?? '';
    const value = whole(this.take(key), key);
    if (typeof value !== 'object' && value !== '') return String(value);
    throw new Untranslatable(WHY.incomplete, `${keys.join(' or ')} is not set`);
  }

  /** A text, or '' if it is not set or is withheld. */
  optional(value: Attribute, path: string): string {
    if (value instanceof Withheld) this.omit(value.why, path);
    return typeof value === 'object' ? '' : String(value);
  }

  /** Fills `folders/{folder}`. Terraform takes an id or a path for most attributes, and a path replaces all before it. */
  fill(template: string): string {
    const [, before = '', keys, after = ''] = /^(.*)\{([\w|]+)\}(.*)$/.exec(template) ?? [];
    if (keys === undefined) return template;
    const value = this.need(...keys.split('|'));
    const word = /\w+\/$/.exec(before)?.[0];
    const isLateName = value.startsWith(LATE) && value.includes(`.name${LATE}`);
    if (word === undefined || !(value.includes(word) || isLateName)) return this.fill(before) + value + after;
    this.ignore(...(before.match(/\w+(?=[|}])/g) ?? []));
    return value + after;
  }

  omit(why: string, detail = ''): void {
    this.omissions.push({ why, detail });
  }

  /** Lists an attribute that has no counterpart, unless it has its default value. */
  omitUnmatched(key: string, value: Attribute, path = key): void {
    const isUnset = Object.hasOwn(DEFAULTS, key) ? value === null || value === DEFAULTS[key] : isEmpty(value);
    if (!isUnset && !COMPUTED.test(key)) this.omit(value instanceof Withheld ? value.why : WHY.noField, path);
  }

  takeRest(): Block {
    const keys = Object.keys(this.values).filter((key) => !this.#used.has(key) && !COMPUTED.test(key));
    return Object.fromEntries(keys.map((key) => [key, this.take(key)]));
  }
}

export function mapValues<T, R>(values: Readonly<Record<string, T>>, map: (value: T, key: string) => R) {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, map(value, key)]));
}

/** Terraform stores these for attributes that are not set. */
export function isEmpty(value: Attribute | undefined): boolean {
  return !value || (typeof value === 'object' && Object.values(value).every((item) => item === null));
}

export function isBlock(value: Attribute | undefined): value is Block {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Withheld);
}

export function itemsOf(value: Attribute | undefined): readonly Attribute[] {
  if (Array.isArray(value)) return value;
  return value ? [value] : [];
}

export function blocksOf(value: Attribute | undefined): readonly Block[] {
  return itemsOf(value).filter(isBlock);
}

/** Throws Untranslatable if any part of the value is withheld. */
export function whole(value: Attribute, path: string): Attribute {
  if (value instanceof Withheld) throw new Untranslatable(WHY.incomplete, `${path} ${value.predicate}`);
  if (typeof value === 'object' && value !== null) for (const item of Object.values(value)) whole(item, path);
  return value;
}

/** Encloses a *late* value within a text: a field that Google gives to the resource at a position of the document. */
export const LATE = '\0';

export function late(position: number, field: string): string {
  return `${LATE}${position}.${field}${LATE}`;
}
