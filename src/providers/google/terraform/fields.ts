import { isJsonObject, type Json, type JsonObject } from '../../../core/value.ts';
import { Field } from '../generic/field.ts';
import { relativeName, singular } from '../generic/names.ts';
import { mergePatch } from '../generic/tables.ts';
import { Validator } from '../generic/validate.ts';
import { leaveOutSecrets } from '../inventory/without-secrets.ts';
import {
  type Attribute,
  type Attributes,
  type Block,
  blocksOf,
  isBlock,
  isEmpty,
  itemsOf,
  mapValues,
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
  const tool = rule.options ? { options: mapValues(rule.options, (template) => attributes.fill(template)) } : {};
  attributes.ignore('name', 'project', ...(rule.computed ?? []));
  const { fields, places } = leaveOutSecrets(fieldsOf(rule, attributes, new Field(collection)));
  for (const place of places) attributes.omit(WHY.sensitive, place);
  for (const { why, detail } of attributes.omissions) {
    const [key = ''] = detail.split(/[.:]/);
    const isLostBlock = why === WHY.noField && blocksOf(attributes.values[detail]).length > 0 && key !== 'timeouts';
    if (isLostBlock && api.rules.example === undefined)
      throw new Untranslatable(WHY.noKind, `google.${api.name} has no field for its ${key}`);
    const isKey =
      api.rules.key?.some((field) => folded(field) === folded(key)) ?? (!('name' in input) && key === 'display_name');
    if (why !== WHY.inferred && (isKey || RESTRICTING.test(key)))
      throw new Untranslatable(WHY.incomplete, `${detail} (${why})`);
  }
  return { action: `${api.name}.ensure`, input: { ...input, ...fields }, tool };
}

/** Turns snake_case attributes and blocks into the API's fields. Null stands for a value that is left out. */
function fieldsOf(rule: TypeRule, attributes: Attributes, schema: Field): JsonObject {
  return ofBlock(attributes.takeRest(), schema, []);

  function ofBlock(block: Block, parent: Field, path: readonly string[]): JsonObject {
    let fields: JsonObject = {};
    for (const [key, value] of Object.entries(ruleAt(rule.reshape, path.at(-1) ?? '')?.(block) ?? block)) {
      const keys = ruleAt(rule.rename, key)?.split('.') ?? fieldNamed(key, parent);
      if (keys === null) {
        attributes.omitUnmatched(key, value, [...path, key].join('.'));
        continue;
      }
      const field = keys.reduce((outer, one) => outer.at(one), parent);
      if (field.isOutputOnly || key === 'etag' || (isEmpty(value) && !isMeant(value, field))) continue;
      const converted = convert(value, field, [...path, key]);
      const nested = keys.reduceRight<Json>((inner, one) => ({ [one]: inner }), converted);
      if (converted !== null && isJsonObject(nested)) fields = mergePatch(fields, nested);
    }
    return fields;
  }

  function convert(value: Attribute, field: Field, path: readonly string[]): Json {
    if (value instanceof Withheld) return omit(value.why, path);
    if (field.isSecret) return omit(WHY.sensitive, path);
    if (field.type === 'list') return ofList(value, field, path);
    if (field.type !== 'object' && field.type !== 'map') return ofScalar(value, field, path);
    const [block = null, ...more] = itemsOf(typeof value === 'string' ? parsed(value) : value);
    if (block instanceof Withheld) return omit(block.why, path);
    if (field.type === 'map' && Array.isArray(value)) return ofKeyedBlocks(value, field, path);
    if (!isBlock(block) || more.length > 0) return omit(WHY.noField, path);
    const before = attributes.omissions.length;
    const members = field.type === 'map' ? ofMap(block, field, path) : ofBlock(block, field, path);
    return isEmpty(members) && attributes.omissions.length > before ? null : members;
  }

  function ofMap(block: Block, field: Field, path: readonly string[]): JsonObject {
    const entries = Object.entries(block).map(([key, item]) => [key, convert(item, field.at(key), [...path, key])]);
    return Object.fromEntries(entries.filter(([, item]) => item !== null));
  }

  /** Terraform writes a map of objects as blocks that carry their key. */
  function ofKeyedBlocks(blocks: readonly Attribute[], field: Field, path: readonly string[]): Json {
    const entries = blocksOf(blocks).map((block) => [block['id'], block]);
    const hasKeys = entries.length === blocks.length && entries.every(([id]) => typeof id === 'string');
    return hasKeys ? ofMap(Object.fromEntries(entries), field, path) : omit(WHY.noField, path);
  }

  /** A step manages a list whole, so a partial list would remove the rest from the live resource. */
  function ofList(value: Attribute, field: Field, path: readonly string[]): Json {
    const before = attributes.omissions.length;
    const items = itemsOf(value).map((item) => convert(item, field.item, path));
    // A container is still the same one without its secret variables.
    const lost = attributes.omissions
      .slice(before)
      .find(({ why, detail }) => why !== WHY.sensitive || !/\.env(\.value)?$/.test(detail));
    return lost === undefined ? items.filter((item) => item !== null) : omit(lost.why, path);
  }

  function ofScalar(value: Attribute, field: Field, path: readonly string[]): Json {
    if (field.type === 'any' && Array.isArray(value)) return ofList(value, field, path);
    if (field.type === 'any' && isBlock(value)) return ofMap(value, field, path);
    if (typeof value === 'object') return value === null ? null : omit(WHY.noField, path);
    const validator = new Validator('');
    const checked = validator.value(typeof value === 'string' ? respelled(value, field) : value, field, path);
    if (typeof checked !== 'object') return checked;
    return omit(WHY.invalid, [`${path.join('.')}: ${validator.problems[0]?.detail}`]);
  }

  function omit(why: string, path: readonly string[]): null {
    attributes.omit(why, path.join('.'));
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
