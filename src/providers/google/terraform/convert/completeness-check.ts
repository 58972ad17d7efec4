// Checks that an import is complete. It compares the provider's arguments with a translation's result, and knows none
// of the translation's rules.

import { eachLeaf, isAtOrBelow, lastField } from '../../../../core/value-paths.ts';
import type { Argument } from '../../../kit/terraform/arguments.ts';
import { isGeneratedLabel } from '../../definition/generated-labels.ts';
import {
  type Attribute,
  type Attributes,
  type Block,
  isBlock,
  isBookkeeping,
  isEmpty,
  isZero,
  itemsOf,
  switchRole,
  type TranslatedStep,
  unlessUntranslatable,
  WHY,
} from '../../definition/terraform-attributes.ts';
import { argumentsOf } from '../argument-table.ts';
import { hasTrait, isPreset, traitsOf } from '../attribute-traits.ts';
import { folded, repeatsName } from '../find-kind-and-name.ts';
import { TYPES, WRITTEN_TYPES } from '../service-rules.ts';

/** A value of an attribute that a configuration can set. */
export interface Setting {
  /** The names of its blocks and of its attribute. */
  readonly path: readonly string[];
  /** The same path with list positions, and with the key of a map's entry. */
  readonly keys: readonly string[];
  readonly value: Attribute;
}

/** Stands for a block without settings, whose presence is its value. */
const BLOCK = '\0';
const isOneBlock = (value: Attribute) => Array.isArray(value) && value.length === 1 && isBlock(value[0]);

type Translate = (attributes: Attributes) => readonly TranslatedStep[];

/**
 * Translates the attributes, and reports each setting that the steps lack as an omission. A setting counts as
 * translated if the steps have it under its own name, or if another value would give other steps. Throws
 * Untranslatable.
 */
export function accounted(type: string, attributes: Attributes, translate: Translate): readonly TranslatedStep[] {
  const before = attributes.omissions.length;
  const steps = translate(attributes);
  const outcome = JSON.stringify([steps, attributes.omissions.slice(before)]);
  const pairs = pairsIn(steps);
  const shapesSteps = ({ keys, value }: Setting) =>
    probeValuesFor(value).some((changed) => {
      const other = attributes.with(blockWith(attributes.values, keys, changed));
      return JSON.stringify([unlessUntranslatable(() => translate(other)), other.omissions]) !== outcome;
    });
  const isInSteps = (one: Setting) =>
    pairs.has(pairOf(one.keys, isOneBlock(one.value) ? BLOCK : one.value)) || isInName(one, steps) || shapesSteps(one);
  // A value that Google reports is not a setting, unless it can only have come from the configuration.
  const isGoogles = ({ path }: Setting) =>
    outerPaths(path).some((outer) => attributes.reported.has(outer.join('.')) && mayBeComputed(type, outer));
  for (const one of settingsOf(type, attributes.values)) {
    const isNamed = attributes.omissions.some(({ path }) => isAtOrBelow(one.path.join('.'), path));
    if (!isNamed && !isGoogles(one) && !isInSteps(one)) attributes.omit(WHY.noField, one.path.join('.'));
  }
  return steps;
}

/**
 * The values that differ from what the provider stores for an unset attribute. `switches-to-keys.ts` accounts for Terraform's
 * own switches.
 */
export function settingsOf(type: string, values: Block): Setting[] {
  const rule = TYPES.get(type) ?? {};
  const implied = [rule.computed, rule.implied, rule.filledFrom, WRITTEN_TYPES.get(type)?.implied].flatMap(
    (paths) => paths ?? [],
  );
  const own = argumentsOf(type).filter(({ name }) => switchRole(name) === null);
  return inBlock(values, own, { path: [], keys: [], value: values }).filter(
    (one) => !implied.some((path) => isAtOrBelow(one.path.join('.'), path)),
  );

  function inBlock(block: Block, members: readonly Argument[], outer: Setting): Setting[] {
    return members.flatMap((argument) => {
      const { name } = argument;
      return inAttribute(argument, {
        path: [...outer.path, name],
        keys: [...outer.keys, name],
        value: block[name] ?? null,
      });
    });
  }

  function inAttribute({ type: form, members }: Argument, attribute: Setting): Setting[] {
    const { path, keys, value } = attribute;
    const at = (key: string | number, item: Attribute) => ({ path, keys: [...keys, String(key)], value: item });
    if (isBookkeeping(path.at(-1) ?? '', value)) return [];
    if (isZero(value)) return hasTrait('meantWhenZero', type, path) ? [attribute] : [];
    if (isEmpty(value) || isPreset(type, path, value)) return [];
    if (isBlock(value) && form === 'map')
      return Object.entries(value).flatMap(([key, item]) => (isGeneratedLabel(key) ? [] : at(key, item)));
    if (isBlock(value) && form === 'block') return inBlock(value, members, attribute);
    if (!Array.isArray(value)) return [attribute];
    return itemsOf(value).flatMap((item, index) => {
      if (form !== 'block') return at(index, item);
      const inner = isBlock(item) ? inBlock(item, members, at(index, item)) : [];
      // An empty block may have a meaning of its own.
      return inner.length > 0 || hasTrait('mayBeComputed', type, path) ? inner : attribute;
    });
  }
}

/** The traits come from the schema of the released provider, which lacks the types of the beta. */
function mayBeComputed(type: string, path: readonly string[]): boolean {
  const hasSchema = traitsOf('computed', type).size > 0 || traitsOf('mayBeComputed', type).size > 0;
  return !hasSchema || hasTrait('mayBeComputed', type, path);
}

function outerPaths(path: readonly string[]): (readonly string[])[] {
  return path.map((_, depth) => path.slice(0, depth + 1));
}

/** A scalar with the name of its attribute, field or entry, normalised so that Terraform's form equals the API's. */
export function pairOf(keys: readonly string[], value: unknown): string {
  return `${folded(lastField(keys))}=${String(value)}`;
}

function pairsIn(steps: readonly TranslatedStep[]): ReadonlySet<string> {
  const pairs = new Set<string>();
  for (const { input } of steps)
    eachLeaf(input, (leaf, keys) => {
      if (typeof leaf === 'object') return;
      pairs.add(pairOf(keys, leaf));
      // Terraform has a plain switch for many a block of the API whose only member is `enabled`.
      if (keys.at(-1) === 'enabled') pairs.add(pairOf(keys.slice(0, -1), leaf));
      pairs.add(pairOf(keys.slice(0, -1), BLOCK));
    });
  return pairs;
}

/** Each resource has the provider's `project`, even one that is in no project. */
function isInName({ keys: [key = '', ...inner], value }: Setting, steps: readonly TranslatedStep[]): boolean {
  return inner.length === 0 && (key === 'project' || steps.some(({ input }) => repeatsName(key, value, input)));
}

/**
 * Values to try in place of a setting's own, to see whether the setting affects the steps. A string is also tried as
 * null, because a step shows only whether a secret is set.
 */
function probeValuesFor(value: Attribute): readonly Attribute[] {
  if (typeof value === 'boolean') return [!value];
  if (typeof value === 'number') return [value + 1];
  return typeof value === 'string' ? [`${value}0`, null] : [null];
}

function blockWith(block: Block, [key = '', ...rest]: readonly string[], value: Attribute): Block {
  return { ...block, [key]: valueWith(block[key] ?? null, rest, value) };
}

function valueWith(holder: Attribute, keys: readonly string[], value: Attribute): Attribute {
  const [key, ...rest] = keys;
  if (key === undefined) return value;
  if (isBlock(holder)) return blockWith(holder, keys, value);
  return itemsOf(holder).map((item, index) => (String(index) === key ? valueWith(item, rest, value) : item));
}
