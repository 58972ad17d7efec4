import type { Json } from '../../../core/value.ts';
import {
  type Attribute,
  Attributes,
  type Block,
  isBlock,
  isEmpty,
  itemsOf,
  LATE,
  WHY,
  Withheld,
} from './attributes.ts';
import type { Configuration, Target } from './configuration.ts';
import { type Instance, memberAt, type Secrets } from './document.ts';

export interface ValueSources {
  readonly configuration: Configuration;
  readonly secrets: Secrets;
  /** The value of the attribute `key` if it refers to the target. Null if unknown. */
  referenceTo(target: Target, key: string): Attribute;
}

const SENSITIVE = new Withheld(WHY.sensitive, 'is sensitive');
const UNKNOWN = new Withheld(WHY.unknown, 'is known only after terraform apply');
const UNSET = new Withheld(WHY.unknown, 'is not in the plan; set it in the provider block');
const PROVIDER_SETTINGS = ['project', 'region', 'zone'];

/** A resource's attributes, with sensitive values withheld and a plan's unknown values resolved where possible. */
export function attributesOf(instance: Instance, sources: ValueSources): Attributes {
  const reader = new ValueReader(instance, sources);
  const values = reader.read([]);
  const attributes = new Attributes(isBlock(values) ? withDefaultLabels(values) : {});
  for (const path of reader.inferred) attributes.omit(WHY.inferred, path);
  return attributes;
}

/** `terraform_labels` adds the provider's default labels, and a label that credits Terraform. */
function withDefaultLabels(values: Block): Block {
  const { labels, terraform_labels: all } = values;
  if (!isBlock(all) || labels === undefined || labels instanceof Withheld) return values;
  const { 'goog-terraform-provisioned': _, ...defaults } = all;
  return { ...values, labels: { ...defaults, ...(isBlock(labels) ? labels : {}) } };
}

class ValueReader {
  readonly inferred: string[] = [];
  readonly #instance: Instance;
  readonly #sources: ValueSources;

  constructor(instance: Instance, sources: ValueSources) {
    this.#instance = instance;
    this.#sources = sources;
  }

  read(path: readonly string[]): Attribute {
    const value = memberAt(this.#instance.values, ...path);
    const unknown = memberAt(this.#instance.unknown, ...path);
    if (this.#instance.sensitive.some((mask) => memberAt(mask, ...path) === true))
      return isEmpty(value) && unknown !== true && value !== false && value !== 0 ? null : SENSITIVE;
    if (unknown === true) return this.#resolve(path);
    if (typeof value === 'string') return this.#text(value);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((_, index) => this.read([...path, String(index)]));
    const keys = Object.keys({ ...value, ...Object(unknown) });
    if (keys.some((key) => this.#sources.secrets.redact(key) !== key) && path.length > 0) return SENSITIVE;
    return Object.fromEntries(keys.map((key) => [key, this.read([...path, key])]));
  }

  #text(value: string): Attribute {
    if (value !== '' && this.#sources.secrets.areIn(value, this.#instance)) return SENSITIVE;
    return value.includes(LATE) ? new Withheld(WHY.invalid, 'has a NUL character') : value;
  }

  #resolve(path: readonly string[]): Attribute {
    const { configuration } = this.#sources;
    const isElement = /^\d+$/.test(path.at(-1) ?? '');
    const attribute = isElement ? path.slice(0, -1) : path;
    const key = attribute.at(-1) ?? '';
    const block = this.#expressionsAt(attribute.slice(0, -1));
    const expression = memberAt(block, key);
    if (expression === null && path.length === 1 && PROVIDER_SETTINGS.includes(key)) {
      const setting = configuration.providerSetting(this.#instance, key);
      return typeof setting === 'string' ? this.#text(setting) : UNSET;
    }
    // The provider computes what the configuration leaves out. A plan has no expressions of `dynamic` blocks.
    if (expression === null) return (path.length > 1 && block === null) || key === 'condition' ? UNKNOWN : null;
    // Only a reference to an unknown value makes a value unknown.
    const targets = configuration
      .targetsOf(expression, this.#instance)
      .filter((one) => one === null || memberAt(one.instance.values, one.attribute) === null);
    // A resource's own name is never just another resource's.
    const use = path.join() === 'name' ? '' : key;
    const values = targets.map((target) => (target && this.#sources.referenceTo(target, use)) ?? UNKNOWN);
    const mask = itemsOf(memberAt(this.#instance.unknown, ...attribute));
    const positions = isElement ? mask.flatMap((one, index) => (one === true ? String(index) : [])) : [key];
    const own = values.length === positions.length ? values[positions.indexOf(path.at(-1) ?? '')] : undefined;
    const value = own ?? (key === 'members' && !isElement && values.length > 0 ? values : UNKNOWN);
    // A list that is unknown as a whole may have had literal elements too.
    if (value !== UNKNOWN && !isElement && /[^s]s$/.test(key)) this.inferred.push(attribute.join('.'));
    return value;
  }

  /** Terraform reorders a set of blocks, so a block's expressions are found by its literal values. */
  #expressionsAt(path: readonly string[]): Json {
    let found = this.#sources.configuration.expressionsOf(this.#instance);
    for (const [depth, key] of path.entries()) {
      const value = memberAt(this.#instance.values, ...path.slice(0, depth + 1));
      if (!Array.isArray(found)) found = memberAt(found, key);
      else {
        const fitting: Json[] = found.filter((block) => hasLiteralsOf(block, value));
        found = new Set(fitting.map((block) => JSON.stringify(block))).size === 1 ? (fitting[0] ?? null) : null;
      }
    }
    return memberAt(found, 'references') === null ? found : null;
  }
}

function hasLiteralsOf(expressions: Json, value: Json): boolean {
  if (typeof expressions !== 'object' || expressions === null || 'references' in expressions) return true;
  const literal = memberAt(expressions, 'constant_value');
  if ('constant_value' in expressions) return typeof literal === 'object' || String(literal) === String(value);
  if (Array.isArray(expressions) && expressions.length > 1) return true;
  return Object.entries(expressions).every(([key, inner]) => hasLiteralsOf(inner, memberAt(value, key)));
}
