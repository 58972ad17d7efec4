// Describes Terraform's Google types for `infra explain`, by the same rules that the import follows.
import { holdsHidden } from '../../../../core/values/redaction-marks.ts';
import { omit } from '../../../../core/values/value.ts';
import { type Argument, asTemplate, markOf, sampleOf } from '../../../kit/terraform/arguments.ts';
import type { Counterpart, Dictionary } from '../../../kit/terraform/explain-types.ts';
import {
  Attributes,
  type Block,
  switchRole,
  type TranslatedStep,
  unlessUntranslatable,
} from '../../definition/terraform-attributes.ts';
import type { WrittenType } from '../../definition/terraform-rules.ts';
import { Field } from '../../generic/model/field.ts';
import { withoutCreateNote } from '../../generic/write/kinds-without-create.ts';
import { takesGrantsOfAnyKind, takesGrantTypes } from '../../services/iam/terraform-grants.ts';
import { serviceNames } from '../../tables/tables.ts';
import { ARGUMENTS, argumentsOf, definitionOf } from '../argument-table.ts';
import { hasTrait } from '../attribute-traits.ts';
import { fieldOf, optionOf, ruleAt } from '../convert/attributes-to-fields.ts';
import { isGeneric } from '../convert/resource-to-steps.ts';
import { keysOfSwitch } from '../convert/switches-to-keys.ts';
import { folded, nameTemplate } from '../find-kind-and-name.ts';
import { INSTEAD, TYPES, WRITTEN_TYPES } from '../service-rules.ts';
import { collectionsOf, fieldOfBlock } from './api-counterparts.ts';
import { counterpartOfGrants, grantTypesMeantBy } from './iam-types.ts';

const PREFIX = 'google_';

export const googleDictionary: Dictionary = {
  types: [...ARGUMENTS.keys()].map((type) => PREFIX + type),
  listingOf: (name) => {
    const { service } = definitionOf(name.slice(PREFIX.length));
    return serviceNames().includes(service) ? `google.${service}` : 'google';
  },
  counterpartOf: (name) => {
    const type = name.slice(PREFIX.length);
    if (isGeneric(type)) return ofGeneric(type);
    const written = WRITTEN_TYPES.get(type);
    return written === undefined ? counterpartOfGrants(type) : ofWritten(type, written);
  },
  insteadOf: (name) => INSTEAD.get(name.slice(PREFIX.length)),
  typesWith: (argument, action) => {
    const types = [...ARGUMENTS].flatMap(([type, row]) =>
      mayBecome(type, action) && row.split(/\W+/).includes(argument) ? type : [],
    );
    return (takesGrantsOfAnyKind(action) ? grantTypesMeantBy(argument, types) : types).map((type) => PREFIX + type);
  },
};

/** Spares `typesWith` from reading the tables of every other service. */
function mayBecome(type: string, action: string): boolean {
  if (!isGeneric(type)) return WRITTEN_TYPES.has(type) || takesGrantTypes(action);
  const service = TYPES.get(type)?.kind?.split('.')[0] ?? definitionOf(type).service;
  return action.startsWith(`google.${service}.`);
}

/** These say where a resource is, also where its name does not show how. */
const PLACES = ['name', 'parent', 'project', 'location', 'region', 'zone', 'folder', 'org_id', 'organization'];

function ofGeneric(type: string): Counterpart | null {
  const rule = TYPES.get(type) ?? {};
  const all = argumentsOf(type);
  const found = nameTemplate(collectionsOf(type), new Attributes(sampleOf(all)));
  if (found === null) return null;
  const input = rule.input ?? found.input;
  const root = Field.of(found.collection);
  const keysOfTop = (name: string): readonly string[] => {
    const filled = [...keysFilledBy(name, 'input', input), ...keysFilledBy(name, 'options', rule.options)];
    if (filled.length > 0) return filled;
    if (switchRole(name) !== null)
      return [...new Set([...keysOfSwitch(type, name, found.api.name), ...fieldKeys(type, root, all, [name])])];
    const option = optionOf(type, found.collection, name);
    if (option !== undefined) return [`options.${option}`];
    if (name === rule.body) return ['input'];
    if (rule.ownInputs?.includes(name)) return [`input.${name}`];
    const fields = rule.computed?.includes(name) ? [] : fieldKeys(type, root, all, [name]);
    const isPlace = (PLACES.includes(name) || hasPlaceFor(name, input)) && all.some((one) => one.name === name);
    return fields.length === 0 && isPlace ? Object.keys(input).map((key) => `input.${key}`) : fields;
  };
  return {
    actions: [`google.${found.api.name}.ensure`],
    input,
    arguments: all,
    notes: [
      ...(rule.needsLive ? ["Its blocks differ from Google's fields, so an import of it needs --live."] : []),
      ...(rule.explained?.notes ?? []),
      ...[withoutCreateNote(found.collection) ?? []].flat(),
      ...(rule.holdsSecret ? ['An import leaves it out, because Google shows its secret only once.'] : []),
    ],
    keysOf: (path) =>
      explainedKeys(type, root, path) ??
      (path.length === 1 ? keysOfTop(path[0] ?? '') : fieldKeys(type, root, all, path)),
  };
}

/** Starts at the innermost argument on the path whose key the type's rule states. Null if there is none. */
function explainedKeys(type: string, root: Field, path: readonly string[]): string[] | null {
  const keys = new Map(Object.entries(TYPES.get(type)?.explained?.keys ?? {}));
  for (let depth = path.length; depth > 0; depth--) {
    const key = keys.get(path.slice(0, depth).join('.'));
    if (key === undefined) continue;
    if (depth === path.length) return [key];
    const [, ...names] = key.split('.');
    const field = names.reduce((outer, name) => outer.innermost.at(name), root);
    return fieldKeys(type, field, [], path.slice(depth));
  }
  return null;
}

/** Whether a pattern of names has an id for the argument: `{keyRing}` for `key_ring`. */
function hasPlaceFor(argument: string, input: Readonly<Record<string, string>>): boolean {
  return folded(Object.values(input).join()).includes(`{${folded(argument.replace(/_(id|name)$/, ''))}}`);
}

/** The keys below `holder` whose template has the argument. */
function keysFilledBy(argument: string, holder: string, templates: Readonly<Record<string, string>> = {}): string[] {
  return Object.entries(templates)
    .filter(([, template]) => template.match(/\w+(?=[|}])/g)?.includes(argument))
    .map(([key]) => `${holder}.${key}`);
}

/** Follows the path through the API's fields, as `fieldsOf` does with a value. */
function fieldKeys(type: string, root: Field, all: readonly Argument[], path: readonly string[]): string[] {
  let [fields, siblings] = [[root], all];
  for (const [depth, name] of path.entries()) {
    const blocks = path.slice(0, depth);
    const fieldsNamed = (key: string) =>
      fields.flatMap(({ innermost: parent }) => {
        const keys = fieldOf(type, parent, [...blocks, key]) ?? (depth === 0 ? fieldOfBlock(type, parent, key) : null);
        const field = keys?.reduce((outer, one) => outer.at(one), parent);
        return field?.isDeclarable ? field : [];
      });
    const own = fieldsNamed(name);
    fields = own.length > 0 ? own : reshapedInto(type, blocks, siblings, name).flatMap(fieldsNamed);
    siblings = siblings.find((one) => one.name === name)?.members ?? [];
  }
  return fields.map((field) => `input.${field.path}`);
}

/** The attributes that the type's `reshape` makes of an argument. */
function reshapedInto(type: string, blocks: readonly string[], siblings: readonly Argument[], name: string): string[] {
  const reshape = ruleAt(TYPES.get(type)?.reshape, blocks.at(-1) ?? '');
  if (reshape === undefined) return [];
  const [before, after] = [{}, sampleOf(siblings.filter((one) => one.name === name))].map((one) => reshape(one, {}));
  const textAt = (block: Block | undefined, key: string) => JSON.stringify(block?.[key] ?? null);
  return Object.keys(after ?? {}).filter((key) => textAt(before, key) !== textAt(after, key));
}

/** Translates a sample resource, and looks for each argument's marker string in the steps. */
function ofWritten(type: string, { steps, keys: stated = {}, notes = [] }: WrittenType): Counterpart | null {
  const all = argumentsOf(type);
  // A state has the provider's project also for a type without that argument.
  const sample = { project: markOf('project'), ...sampleOf(all) };
  const stepsWithout = (...names: string[]): TranslatedStep[] =>
    unlessUntranslatable(() => steps(new Attributes(omit(sample, names)))) ?? [];
  const [main, ...others] = stepsWithout();
  if (main === undefined) return null;
  // One argument may hide another, as a project's folder hides its organisation.
  const inputs = ['', ...Object.keys(sample)].flatMap((name) => stepsWithout(name)).map(({ input }) => input);
  const keysOf = (path: readonly string[]) => {
    const [name = ''] = path;
    const key = ruleAt(stated, name);
    if (key !== undefined) return [key];
    if (path.length > 1) return [];
    if (switchRole(name) !== null) return keysOfSwitch(type, name);
    const holdsIt = (value: unknown) =>
      JSON.stringify(value).includes(markOf(name)) || (holdsHidden(value) && hasTrait('sensitive', type, path));
    const keys = inputs.flatMap((input) => Object.keys(input).filter((key) => holdsIt(input[key])));
    return [...new Set(keys)].map((key) => `input.${key}`);
  };
  const composed = Object.entries(main.input).filter(([, value]) => typeof value === 'string' && /\/__/.test(value));
  return {
    actions: [`google.${main.action}`, ...others.map(({ action }) => `google.${action}`)],
    input: Object.fromEntries(composed.map(([key, value]) => [key, asTemplate(String(value))])),
    arguments: all,
    notes: [
      ...others.map(
        ({ action, input }) => `A further step, google.${action}, takes ${Object.keys(input).join(' and ')}.`,
      ),
      ...notes,
    ],
    keysOf,
  };
}
