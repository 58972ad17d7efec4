import { holdsNamedValues } from '../../../../core/secrets/env-and-header-values.ts';
import { PAIR_VALUE } from '../../../../core/secrets/secret-words.ts';
import { lastKey } from '../../../../core/text/last-part.ts';
import { REDACTED } from '../../../../core/values/redaction-marks.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  mapMembers,
  objectOf,
  onceWeakly,
} from '../../../../core/values/value.ts';
import { argumentAt } from '../../../kit/terraform/arguments.ts';
import {
  type Attribute,
  type Attributes,
  type Block,
  blocksOf,
  isBlock,
  isBookkeeping,
  isEmpty,
  isSensitive,
  isZero,
  itemsOf,
  type Omitted,
  parsed,
  type TranslatedStep,
  Untranslatable,
  WHY,
  Withheld,
} from '../../definition/terraform-attributes.ts';
import { Validator } from '../../generic/input/validate.ts';
import type { Collection } from '../../generic/model/collections.ts';
import { Field } from '../../generic/model/field.ts';
import { relativeName, singular } from '../../tables/names.ts';
import { mergePatch } from '../../tables/tables.ts';
import { argumentsOf, isGenerated } from '../argument-table.ts';
import { hasTrait, isPreset, traitAt } from '../attribute-traits.ts';
import { folded, type Located, locate, repeatsName } from '../find-kind-and-name.ts';
import { RESTRICTING, TYPES, terraformRulesOf } from '../service-rules.ts';
import { identified } from './generated-names.ts';
import { normalised } from './normalise-strings.ts';
import { declaredOfState, isGooglesAlone } from './server-chosen-values.ts';

/** Without one of these attributes, a resource would allow or match more than it does. */
export function isRestricting(attribute: string): boolean {
  return attribute === 'filter' || RESTRICTING.some((pattern) => pattern.test(attribute));
}

/** The API's fields for the restricting ones of these attributes. */
export function restrictingFields(type: string, root: Field, attributes: readonly string[]): readonly string[] {
  return attributes.filter(isRestricting).flatMap((key) => fieldOf(type, root, [key])?.join('.') ?? []);
}

/** Like a service's `meantWhenZero`, for the fields that several APIs have. */
const MEANT_WHEN_ZERO = /^enabled?$|(^|\.)(priority|ttl|flowSampling|maxRetries|retryCount)$/;

/** Terraform's provider turns these on unless they are set, so a stored `false` is somebody's choice. */
const ON_IN_PROVIDER =
  /(^|\.)(autoCreateSubnetworks|exportSubnetRoutesWithPublicIp|automaticRestart|autoDelete|enableVtpm|enableIntegrityMonitoring|ipv4Enabled|storageAutoResize)$/;

/** Zeros that are informative for a reader. They are written even where Google treats them as unset. */
const TELLING_ZERO = /\.(enabled?|min(Node|Instance)Count)$/;

/** A block that is present but not enabled switches its feature off. */
const SWITCH_OF_BLOCK = /\.enabled?$/;

/** Like a service's `sameAsNoValue`, for an option of machines that several APIs have. */
const SAME_AS_NO_VALUE = /\.enableNestedVirtualization=false$/;

/** Translates a resource of any kind of the API tables. Throws Untranslatable. */
export function genericStep(type: string, attributes: Attributes): TranslatedStep {
  if (TYPES.get(type)?.needsLive) throw new Untranslatable(WHY.needsLive, '');
  const located = locate(type, attributes);
  const step = stepAt(located, type, attributes);
  for (const { why, path, detail } of attributes.omissions) {
    const [key = ''] = path.split('.');
    const isKey =
      located.api.rules.naming.foundBy?.some((field) => folded(field) === folded(key)) ??
      (!('name' in located.input) && key === 'display_name');
    if (why !== WHY.inferred && (isKey || (isRestricting(key) && !attributes.isForComparison)))
      throw new Untranslatable(WHY.incomplete, `${detail} (${why})`);
  }
  const { name, ...fields } = step.input;
  const isChosen = argumentsOf(type).some((one) => String(name).endsWith(`/${attributes.values[one.name]}`));
  const isGiven = typeof name === 'string' && !isChosen && attributes.has('id') && TYPES.get(type)?.input === undefined;
  return isGiven ? { ...step, ...identified(located, { name, fields }, attributes) } : step;
}

/** The step with as many of the attributes as can be converted. Throws Untranslatable. */
export function stepAt(located: Located, type: string, attributes: Attributes): TranslatedStep {
  const rule = TYPES.get(type) ?? {};
  const { api, collection, input } = located;
  const sources = attributes.isStored ? (rule.filledFrom ?? []).filter((key) => attributes.has(key)) : [];
  attributes.ignore('name', 'project', ...(rule.computed ?? []), ...sources);
  const options = optionsOf(type, attributes, collection);
  const own = (rule.ownInputs ?? [])
    .filter((key) => attributes.has(key))
    .map((key) => [key, attributes.secretText(key)]);
  const all = fieldsOf(type, attributes, located);
  const { fields, createOnly } = attributes.isStored
    ? declaredOfState(all, collection)
    : { fields: all, createOnly: [] };
  const unwritten = [...attributes.reported].flatMap(([path, mayBeChosen]) => (mayBeChosen ? path : []));
  const chosen = unwritten.filter((path) => !attributes.hasConfiguration || attributes.isConfigured(path.split('.')));
  return {
    action: `${api.name}.ensure`,
    input: { ...input, ...fields, ...Object.fromEntries(own) },
    tool: { ...(!isEmpty(options) && { options }), ...(rule.version && { version: rule.version }) },
    createOnly,
    lacks: [
      ...chosen.map((path) => `Left out: ${path}, which Google maintains by itself.`),
      ...sources.map((key) => `Left out: ${key}, which gave the resource its first contents. A new one starts empty.`),
    ],
  };
}

/** Some attributes are query parameters, and not fields of the resource. */
function optionsOf(type: string, attributes: Attributes, collection: Collection): JsonObject {
  const filled = mapMembers(TYPES.get(type)?.options ?? {}, (template) => attributes.fill(template));
  const given = attributes.unused.flatMap((key) => {
    const option = optionOf(type, collection, key);
    const value = attributes.values[key];
    if (option === undefined || !value || typeof value === 'object' || isComputed(type, [key])) return [];
    attributes.ignore(key);
    return [[option, typeof value === 'string' ? linkAsName(value) : value]];
  });
  return { ...filled, ...Object.fromEntries(given) };
}

/** A template's `self_link_unique` ends in an id that only the first environment has. */
function linkAsName(text: string): string {
  return text.startsWith('https://www.googleapis.com/') ? relativeName(text).replace(/\?uniqueId=\d+$/, '') : text;
}

/** The query parameters of a collection's writes, by their folded names. */
const offeredBy = onceWeakly(({ create, update, delete: remove }: Collection): ReadonlyMap<string, string> => {
  const offered = [create, update, remove].flatMap((method) => Object.keys(method?.options ?? {}));
  return new Map(offered.reverse().map((option) => [folded(option), option]));
});

export function optionOf(type: string, collection: Collection, key: string): string | undefined {
  const option = offeredBy(collection).get(folded(ruleAt(TYPES.get(type)?.optionFor, key) ?? key));
  return option !== undefined && fieldOf(type, Field.of(collection), [key]) === null ? option : undefined;
}

type Path = readonly string[];

/** Turns snake_case attributes and blocks into the API's fields. Null stands for a value that is left out. */
function fieldsOf(type: string, attributes: Attributes, located: Located): JsonObject {
  const rule = TYPES.get(type) ?? {};
  const root = Field.of(located.collection);
  const body = rule.body === undefined ? {} : ofBody(rule.body);
  return { ...body, ...ofBlock(attributes.takeRest(), root, []) };

  /** The JSON is in the API's own form, so each of its zeros and empty objects is intended. */
  function ofBody(key: string): JsonObject {
    const text = attributes.need(key);
    const given = parsed(text);
    if (!isJsonObject(given)) throw new Untranslatable(WHY.incomplete, `${key} is no JSON object`);
    const { name: _name, etag: _etag, ...fields } = objectOf(root.writablePart(given));
    return fields;
  }

  function ofBlock(stored: Block, parent: Field, path: Path): JsonObject {
    const settable = Object.entries(stored).filter(
      ([key]) => !isBookkeeping(key, stored[key]) && !isComputed(type, [...path, key]),
    );
    const given = Object.fromEntries(settable);
    const block = ruleAt(rule.reshape, path.at(-1) ?? '')?.(given, attributes.values) ?? given;
    return Object.keys(block).reduce<JsonObject>(
      (fields, key) => mergePatch(fields, ofAttribute(block, parent, [...path, key])),
      {},
    );
  }

  function ofAttribute(block: Block, parent: Field, path: Path): JsonObject {
    const value = block[path.at(-1) ?? ''] ?? null;
    const keys = fieldOf(type, parent, path);
    if (keys === null) {
      omitUnmatched(value, path);
      return {};
    }
    const field = keys.reduce((outer, one) => outer.at(one), parent);
    if (!isDeclared(block, value, field, parent, path)) {
      if (isEmpty(value)) attributes.note(field.path, isZero(value) ? 'zero' : 'empty');
      return {};
    }
    const converted = ofDeclared(value, field, path);
    return converted === null ? {} : objectOf(keys.reduceRight<Json>((inner, one) => ({ [one]: inner }), converted));
  }

  /** An attribute without a field is no loss if it repeats the name, or has the provider's default. */
  function omitUnmatched(value: Attribute, path: Path): void {
    const key = path.at(-1) ?? '';
    if (path.length === 1 && (repeatsName(key, value, located.input) || isPreset(type, path, value))) return;
    const isMeantZero = isZero(value) && hasTrait('meantWhenZero', type, path);
    attributes.omitUnmatched(key, isMeantZero ? String(value) : value, path.join('.'));
  }

  /** Converts the value, and notes for `drift` how much of the field it can compare. */
  function ofDeclared(value: Attribute, field: Field, path: Path): Json {
    const before = attributes.omissions.length;
    const converted = jsonIn(value, field) ?? convert(value, field, path);
    const isLost = (one: Omitted) => one.why !== WHY.short && one.path === path.join('.');
    if (attributes.omissions.slice(before).some(isLost)) attributes.note(field.path, 'unsure');
    else if (field.type === 'map' || field.type === 'list') attributes.note(field.path, 'entries');
    const isComparedValue = attributes.isForComparison && converted !== null && field.innermost.type !== 'object';
    if (isComparedValue && isUnreturned(root, field.path)) attributes.unreturned.add(field.path);
    return converted;
  }

  function isDeclared(block: Block, value: Attribute, field: Field, parent: Field, path: Path): boolean {
    if (!field.isDeclarable || (attributes.isStored && isGooglesAlone(field))) {
      const isSetting = !isEmpty(value) && !repeatsName(path.join('.'), value, located.input);
      const mayBeChosen = !field.isOutputOnly && isSetting && hasTrait('mayBeComputed', type, path);
      attributes.reported.set(path.join('.'), mayBeChosen);
      if (field.isOutputOnly && isLostSetting(value, path)) omit(WHY.noField, path);
      return false;
    }
    // Drift looks for no undeclared field inside a variable, so it would miss the first value of an empty one.
    if (value === '') return attributes.isForComparison && isValueOfPair(field, block);
    if (!isZero(value)) return !isEmpty(value);
    if (isMeant(block, field, path)) return true;
    // The provider's generated code sends no zero value, unless the attribute's definition says so.
    const mayBeSent = !isGenerated(type) || hasTrait('mayKeepZero', type, path);
    if (mayBeSent && mayBeMeant(block, value, field, parent)) omit(WHY.zero, path);
    return false;
  }

  /** Terraform sets some output-only fields through methods of their own. Others only repeat the name. */
  function isLostSetting(value: Attribute, path: Path): boolean {
    const isConfigured = attributes.isConfigured(path) || /^(description$|desired_)/.test(path.at(-1) ?? '');
    return !isEmpty(value) && isConfigured && !located.input['name']?.includes(String(value));
  }

  /** Whether a zero value is intended. Terraform also stores `0` and `false` for attributes that nobody set. */
  function isMeant(block: Block, field: Field, path: Path): boolean {
    if (field.type === 'object') return false;
    if (attributes.isConfigured(path) || hasTrait('meantWhenZero', type, path)) return true;
    if (isSentByProvider(block, field, path)) return true;
    if (field.hasPresence ? SWITCH_OF_BLOCK.test(field.path) : TELLING_ZERO.test(field.path)) return true;
    if (terraformRulesOf(located.collection.service).meantWhenZero?.(field.path, block)) return true;
    const isReasonOfBlock = path.length > 1 && Object.keys(block).length === 1;
    const isRateOfLog = field.path.endsWith('sampleRate') && block['enable'] === true;
    const isListed = field.isIn('keepFalse') || MEANT_WHEN_ZERO.test(field.path) || ON_IN_PROVIDER.test(field.path);
    return isReasonOfBlock || isRateOfLog || isListed;
  }

  /**
   * Whether Google tells this zero from an unset field, while the state does not say which of the two was configured.
   */
  function mayBeMeant(block: Block, value: Attribute, field: Field, parent: Field): boolean {
    if (attributes.hasConfiguration || !field.hasPresence || field.type === 'object') return false;
    const rivals = parent.alternativesTo(lastKey(field.path)).map(folded);
    if (Object.keys(block).some((key) => rivals.includes(folded(key)) && !isEmpty(block[key]))) return false;
    const { sameAsNoValue } = terraformRulesOf(located.collection.service);
    const setting = `${field.path}=${value}`;
    return !(sameAsNoValue === 'all' || sameAsNoValue?.test(setting) || SAME_AS_NO_VALUE.test(setting));
  }

  /** Whether the provider sends this zero, and Google can tell it from no value. */
  function isSentByProvider(block: Block, field: Field, path: Path): boolean {
    if ((path.length === 1 ? attributes.values : block)[`send_${path.at(-1)}_if_zero`] === true) return true;
    const mayDiffer = field.hasPresence || (path.length > 1 && field.rules.service.hidesPresence === true);
    return mayDiffer && hasTrait('sentWhenZero', type, path);
  }

  function convert(value: Attribute, field: Field, path: Path): Json {
    const takesVariable = ['text', 'bytes', 'any'].includes(field.type) && !isRestricting(path[0] ?? '');
    const isSecret = field.isSecret && !(attributes.isInClear && takesVariable && !field.refusesLiteral);
    if (isSensitive(value) || isSecret) return takesVariable ? REDACTED : omit(WHY.sensitive, path);
    if (value instanceof Withheld) return omit(value.why, path);
    if (field.type === 'list') return ofList(value, field, path);
    return field.type === 'object' || field.type === 'map'
      ? ofObject(value, field, path)
      : ofScalar(value, field, path);
  }

  function ofObject(value: Attribute, field: Field, path: Path): Json {
    if (field.type === 'map' && Array.isArray(value)) return ofKeyedBlocks(value, field, path);
    // A block without attributes may be stored as null.
    const [block, ...more] = itemsOf(typeof value === 'string' ? parsed(value) : value).map((item) => item ?? {});
    if (block instanceof Withheld) return omit(block.why, path);
    if (!isBlock(block) || more.length > 0) return omit(WHY.noField, path);
    const before = attributes.omissions.length;
    const members = field.type === 'map' ? ofMap(block, field, path) : ofBlock(block, field, path);
    return isEmpty(members) && attributes.omissions.length > before ? null : members;
  }

  function ofMap(block: Block, field: Field, path: Path): JsonObject {
    const entries = Object.entries(block).map(([key, item]) => [key, convert(item, field.at(key), [...path, key])]);
    return Object.fromEntries(entries.filter(([, item]) => item !== null));
  }

  /** Terraform writes a map of objects as blocks that carry their key. */
  function ofKeyedBlocks(items: readonly Attribute[], field: Field, path: Path): Json {
    const blocks = blocksOf(items);
    const key = [traitAt('mapKey', type, path) ?? 'id', 'name', `${singular(path.at(-1) ?? '')}_name`].find((one) =>
      blocks.every((block) => typeof block[one] === 'string'),
    );
    if (key === undefined || blocks.length < items.length) return omit(WHY.noField, path);
    const entries = blocks.map(({ [key]: own, ...block }) => [own, ofBlock(block, field.at(String(own)), path)]);
    return Object.fromEntries(entries);
  }

  function ofList(value: Attribute, field: Field, path: Path): Json {
    const items = itemsOf(value)
      .map((item) => convert(item, field.item, path))
      .filter((item) => item !== null);
    return items.length === 0 ? null : items;
  }

  function ofScalar(value: Attribute, field: Field, path: Path): Json {
    // No table says how a free-form field names a block's members, or whether the block is a list.
    if (field.type === 'any' && Array.isArray(value))
      return value.some((item) => item === null || isBlock(item))
        ? omit(WHY.noField, path)
        : ofList(value, field, path);
    if (field.type === 'any' && isBlock(value)) return ofMap(value, field, path);
    if (typeof value === 'object') return value === null ? null : omit(WHY.noField, path);
    const spelled = typeof value === 'string' ? normalised(value, field, located) : value;
    if (spelled === null) omit(WHY.short, path);
    const validator = new Validator('');
    const checked = validator.value(spelled ?? value, field, path);
    if (typeof checked !== 'object') return checked;
    return omit(WHY.invalid, path, `${path.join('.')}: ${validator.problems[0]?.detail}`);
  }

  function omit(why: string, path: Path, detail?: string): null {
    attributes.omit(why, path.join('.'), detail);
    return null;
  }
}

/** Whether the field is the value of a variable, header or metadata item whose `block` names no other source. */
function isValueOfPair({ path, type }: Field, block: Block): boolean {
  const keys = path.split('.');
  const isValue = type === 'text' && PAIR_VALUE.test(keys.at(-1) ?? '') && holdsNamedValues(keys.slice(0, -1));
  return isValue && Object.values(block).every((member) => typeof member !== 'object' || isEmpty(member));
}

/** Whether no read has the field, or a block around it. Secrets are counted as such. */
function isUnreturned(root: Field, path: string): boolean {
  let field = root;
  const along = path.split('.').map((key) => {
    field = (field.type === 'list' ? field.item : field).at(key);
    return field;
  });
  return !field.isSecret && along.some((one) => one.isWriteOnly || one.isIn('notReturned'));
}

/** A trait names only an attribute's own block, and the same block may be settable in another place. */
function isComputed(type: string, path: Path): boolean {
  return hasTrait('computed', type, path) && argumentAt(argumentsOf(type), path) === undefined;
}

/** Terraform holds the value of a free-form field, or a recursive list, as JSON text. Null for any other value or field. */
function jsonIn(value: Attribute, field: Field): Json {
  const isFreeForm = field.type === 'any' || (field.type === 'map' && field.at('*').type === 'any');
  const isObjects = field.type === 'list' && field.item.type === 'object';
  const given = (isFreeForm || isObjects) && !field.isSecret && typeof value === 'string' ? parsed(value) : null;
  const fits = field.type === 'any' || (isFreeForm ? typeof given === 'object' : Array.isArray(given));
  return fits ? given : null;
}

/** The keys from `parent` to the API's field for the attribute at the end of `path`. Null if there is none. */
export function fieldOf(type: string, parent: Field, path: Path): string[] | null {
  const key = path.at(-1) ?? '';
  const { rename } = TYPES.get(type) ?? {};
  const renamed = ruleAt(rename, path.slice(-2).join('.')) ?? ruleAt(rename, key);
  const known = traitAt('field', type, path)?.split('.');
  // The provider may use another version of the API than the table does.
  return renamed?.split('.') ?? fieldNamed(key, parent) ?? (known && hasPath(parent, known) ? known : null);
}

export function ruleAt<T>(rules: Readonly<Record<string, T>> | undefined, key: string): T | undefined {
  return rules !== undefined && Object.hasOwn(rules, key) ? rules[key] : undefined;
}

export function hasPath(parent: Field, [key, ...rest]: Path): boolean {
  return key === undefined || (parent.keys.includes(key) && hasPath(parent.at(key), rest));
}

/** A field's members by their folded names. Terraform names a repeated block in the singular. */
const membersOf = onceWeakly((parent: Field): ReadonlyMap<string, string> => {
  const lists = parent.keys.filter((key) => parent.at(key).type === 'list');
  const names = [
    ...parent.keys.map((key) => [folded(key), key] as const),
    ...lists.map((key) => [folded(singular(key)), key] as const),
  ];
  // The first entry of a name wins.
  return new Map(names.reverse());
});

function fieldNamed(key: string, parent: Field): string[] | null {
  const found = membersOf(parent).get(folded(key));
  return found === undefined ? null : [found];
}
