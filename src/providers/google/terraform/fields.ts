import { isJsonObject, type Json, type JsonObject } from '../../../core/value.ts';
import { Field } from '../generic/field.ts';
import { relativeName, singular } from '../generic/names.ts';
import { mergePatch } from '../generic/tables.ts';
import { Validator } from '../generic/validate.ts';
import {
  type Attribute,
  type Attributes,
  type Block,
  blocksOf,
  isBlock,
  isDefault,
  isEmpty,
  itemsOf,
  type TranslatedStep,
  Untranslatable,
  WHY,
  Withheld,
} from './attributes.ts';
import { folded, locate } from './locate.ts';
import { TYPES, type TypeRule } from './types.ts';

/** Without one of these attributes, a resource would allow or match more than it does. */
const RESTRICTING =
  /^((source|target|destination)_(ranges|tags|secure_tags|service_accounts|resources)|allow|deny|match|attribute_condition|filter|spec|status|basic)$/;

/** Fields whose `false` or `0` differs from Google's default. */
const MEANT_WHEN_ZERO =
  /(^|\.)(priority|enabled?|autoCreateSubnetworks|exportSubnetRoutesWithPublicIp|retentionDurationSeconds|flowSampling|ttl)$/;

/** Translates a resource of any kind of the API tables. Throws Untranslatable. */
export function genericStep(type: string, attributes: Attributes): TranslatedStep {
  const rule = TYPES.get(type) ?? {};
  const { api, collection, input } = locate(type, attributes);
  const options = Object.entries(rule.options ?? {}).map(([key, template]) => [key, attributes.fill(template)]);
  attributes.ignore('name', 'project', ...(rule.computed ?? []));
  const schema = new Field(collection);
  const fields = new Fields(rule, attributes).ofBlock(attributes.takeRest(), schema, []);
  for (const { why, detail } of attributes.omissions) {
    const [key = ''] = detail.split(/[.:]/);
    const isUncertain =
      api.rules.example === undefined &&
      why === WHY.noField &&
      blocksOf(attributes.values[detail]).length > 0 &&
      key !== 'timeouts';
    if (isUncertain) throw new Untranslatable(WHY.noKind, `google.${api.name} has no field for its ${key}`);
    const isKey =
      api.rules.key?.some((field) => folded(field) === folded(key)) ?? (!('name' in input) && key === 'display_name');
    if (why !== WHY.inferred && (isKey || RESTRICTING.test(key)))
      throw new Untranslatable(WHY.incomplete, `${detail} (${why})`);
  }
  const tool = options.length === 0 ? {} : { options: Object.fromEntries(options) };
  return { action: `${api.name}.ensure`, input: { ...input, ...fields }, tool };
}

/** Turns snake_case attributes and blocks into the API's fields. Null stands for a value that is left out. */
class Fields {
  readonly #rule: TypeRule;
  readonly #attributes: Attributes;

  constructor(rule: TypeRule, attributes: Attributes) {
    this.#rule = rule;
    this.#attributes = attributes;
  }

  ofBlock(block: Block, parent: Field, path: readonly string[]): JsonObject {
    let fields: JsonObject = {};
    for (const [key, value] of Object.entries(ruleAt(this.#rule.reshape, path.at(-1) ?? '')?.(block) ?? block)) {
      const keys = ruleAt(this.#rule.rename, key)?.split('.') ?? fieldNamed(key, parent);
      if (keys === null) {
        if (!isDefault(key, value)) this.#omit(value instanceof Withheld ? value.why : WHY.noField, [...path, key]);
        continue;
      }
      const field = keys.reduce((outer, one) => outer.at(one), parent);
      if (field.isOutputOnly || key === 'etag' || (isEmpty(value) && !isMeant(value, field))) continue;
      const converted = this.#convert(value, field, [...path, key]);
      const nested = keys.reduceRight<Json>((inner, one) => ({ [one]: inner }), converted);
      if (converted !== null && isJsonObject(nested)) fields = mergePatch(fields, nested);
    }
    return fields;
  }

  #convert(value: Attribute, field: Field, path: readonly string[]): Json {
    if (value instanceof Withheld) return this.#omit(value.why, path);
    if (field.isSecret) return this.#omit(WHY.sensitive, path);
    if (field.type === 'list') return this.#list(value, field, path);
    if (field.type !== 'object' && field.type !== 'map') return this.#scalar(value, field, path);
    const [block = null, ...more] = itemsOf(typeof value === 'string' ? parsed(value) : value);
    if (block instanceof Withheld) return this.#omit(block.why, path);
    if (field.type === 'map' && Array.isArray(value)) return this.#keyedBlocks(value, field, path);
    if (!isBlock(block) || more.length > 0) return this.#omit(WHY.noField, path);
    const before = this.#attributes.omissions.length;
    const members = field.type === 'map' ? this.#map(block, field, path) : this.ofBlock(block, field, path);
    return isEmpty(members) && this.#attributes.omissions.length > before ? null : members;
  }

  #map(block: Block, field: Field, path: readonly string[]): JsonObject {
    const entries = Object.entries(block).map(([key, item]) => [
      key,
      this.#convert(item, field.at(key), [...path, key]),
    ]);
    return Object.fromEntries(entries.filter(([, item]) => item !== null));
  }

  /** Terraform writes a map of objects as blocks that carry their key. */
  #keyedBlocks(blocks: readonly Attribute[], field: Field, path: readonly string[]): Json {
    const entries = blocksOf(blocks).flatMap((block) =>
      typeof block['id'] === 'string' ? [[block['id'], block]] : [],
    );
    return entries.length < blocks.length
      ? this.#omit(WHY.noField, path)
      : this.#map(Object.fromEntries(entries), field, path);
  }

  /** A step manages a list whole, so a partial list would remove the rest from the live resource. */
  #list(value: Attribute, field: Field, path: readonly string[]): Json {
    const before = this.#attributes.omissions.length;
    const items = itemsOf(value).map((item) => this.#convert(item, field.item, path));
    const lost = this.#attributes.omissions[before];
    return lost === undefined ? items.filter((item) => item !== null) : this.#omit(lost.why, path);
  }

  #scalar(value: Attribute, field: Field, path: readonly string[]): Json {
    if (field.type === 'any' && Array.isArray(value)) return this.#list(value, field, path);
    if (field.type === 'any' && isBlock(value)) return this.#map(value, field, path);
    if (typeof value === 'object') return value === null ? null : this.#omit(WHY.noField, path);
    const validator = new Validator('');
    const checked = validator.value(typeof value === 'string' ? respelled(value, field) : value, field, path);
    return typeof checked === 'object'
      ? this.#omit(WHY.invalid, [`${path.join('.')}: ${validator.problems[0]?.detail}`])
      : checked;
  }

  #omit(why: string, path: readonly string[]): null {
    this.#attributes.omit(why, path.join('.'));
    return null;
  }
}

function ruleAt<T>(rules: Readonly<Record<string, T>> | undefined, key: string): T | undefined {
  return rules !== undefined && Object.hasOwn(rules, key) ? rules[key] : undefined;
}

/** Terraform names a repeated block in the singular. */
function fieldNamed(key: string, parent: Field): string[] | null {
  const wanted = folded(key);
  const found =
    parent.keys.find((one) => folded(one) === wanted) ??
    parent.keys.find((one) => folded(singular(one)) === wanted && parent.at(one).type === 'list');
  return found === undefined ? null : [found];
}

function isMeant(value: Attribute, field: Field): boolean {
  if ((value !== false && value !== 0) || field.type === 'object') return false;
  // Google's defaults are known for curated kinds only.
  const mayDefaultToTrue = value === false && field.type === 'boolean' && field.rules.example === undefined;
  return mayDefaultToTrue || field.isIn('keepFalse') || MEANT_WHEN_ZERO.test(field.path);
}

function respelled(value: string, field: Field): string {
  if (field.type === 'enum') return field.values.find((one) => folded(one) === folded(value)) ?? value;
  const compute = 'https://www.googleapis.com/compute/v1/';
  // Cloud DNS takes only the URL of a network.
  if (field.path.endsWith('networkUrl')) return compute + relativeName(value);
  return value.startsWith(compute) ? relativeName(value) : value;
}

/** Terraform holds some objects as `jsonencode` text. Null if the text is not JSON. */
export function parsed(text: string): Json {
  try {
    return text.includes('\\u0000') ? null : JSON.parse(text);
  } catch {
    return null;
  }
}
