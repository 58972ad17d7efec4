// Google shows some of Terraform's resources as parts of another one, such as the rules of a security policy. If such a
// part gets no step, its holder's step leaves it out, so that Terraform may go on managing it.

import { lastId } from '../../../../core/text/last-part.ts';
import { eachLeaf } from '../../../../core/value-paths.ts';
import { isJsonObject, type Json, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import type { TranslatedStep } from '../../definition/terraform-attributes.ts';
import { iamRole } from '../../services/bigquery/dataset-access.ts';
import { singular } from '../../tables/names.ts';
import { folded } from '../find-kind-and-name.ts';
import { PARTS } from '../service-rules.ts';
import type { Translated } from './references.ts';

/** `parts` are all the resources that get no step. */
export function withoutParts(all: readonly Translated[], parts: readonly Instance[]): readonly Translated[] {
  const byType = Map.groupBy(parts, ({ type }) => type);
  return all.map((holder) => {
    const [main, ...others] = holder.steps;
    if (main === undefined) return holder;
    const step = [...byType].reduce((outer, [type, ofType]) => {
      const isOwnField = fieldTest(type, holder.instance.type);
      if (isOwnField === null) return outer;
      const own = ofType.filter((part) => liesIn(part, holder.instance, main));
      return own.reduce((one, part) => withoutPart(one, part, isOwnField), outer);
    }, main);
    return { ...holder, steps: [step, ...others] };
  });
}

type FieldTest = (path: readonly string[], value: Json, part: Instance) => boolean;

/**
 * A part's type is mostly its holder's, followed by a list's name: `compute_security_policy_rule`. Null if the type is
 * not a part of this holder.
 */
function fieldTest(type: string, holder: string): FieldTest | null {
  const known = PARTS.get(type.replace(/^google_/, ''));
  if (known !== undefined && holder === `google_${known.holder}`)
    return (path, _, { values }) =>
      known.fields.some((field) => field.replace(/\{(\w+)\}/, (_all, key) => String(values[key])) === path.join('.'));
  if (!type.startsWith(`${holder}_`)) return null;
  const noun = folded(type.slice(holder.length).replace(/_attachment$/, ''));
  const isNoun = (key = '') => [key, singular(key)].map(folded).includes(noun);
  return (path, value) => Array.isArray(value) && path.length <= 2 && isNoun(path.at(-1));
}

function liesIn({ values }: Instance, holder: Instance, { input }: TranslatedStep): boolean {
  // A step has no name if Google assigns it.
  const name = textAt(input, 'name') || textAt(holder.values, 'id');
  const isElsewhere = ['project', 'region', 'zone', 'location', 'router', 'instance_name'].some(
    (key) => values[key] && holder.values[key] && lastId(String(values[key])) !== lastId(String(holder.values[key])),
  );
  const namesHolder = (value: Json) =>
    typeof value === 'string' && (value.includes('/') ? `${value}/`.includes(`${name}/`) : value === lastId(name));
  return name !== '' && !isElsewhere && Object.values(values).some(namesHolder);
}

function withoutPart(step: TranslatedStep, part: Instance, isOwnField: FieldTest): TranslatedStep {
  const shared = new Set<string>();
  const strip = (fields: Json, path: readonly string[]): Json => {
    if (Array.isArray(fields)) return fields.map((element) => strip(element, path));
    if (!isJsonObject(fields)) return fields;
    const members = Object.entries(fields).flatMap(([key, value]): [string, Json][] => {
      const inner = [...path, key];
      if (!isOwnField(inner, value, part)) return [[key, strip(value, inner)]];
      const rest = Array.isArray(value) ? value.filter((element) => !isElementOf(part, element)) : [];
      shared.add(inner.join('.'));
      return rest.length === 0 ? [] : [[key, rest]];
    });
    return Object.fromEntries(members);
  };
  const input = objectOf(strip(step.input, []));
  if (shared.size === 0) return step;
  const note = `Not in this step: ${part.address}, in ${[...shared].join(', ')}.`;
  return { ...step, input, shared: [...(step.shared ?? []), ...shared], notes: [...(step.notes ?? []), note] };
}

/** The members that tell the elements of a list apart, each with the attribute that has its value. */
const KEYS = { priority: 'priority', name: 'name', source: 'disk' };

/** An element without a key matches the part if the part has all of the element's strings. */
function isElementOf({ values }: Instance, element: Json): boolean {
  const own = isJsonObject(element) ? element : {};
  for (const [key, attribute] of Object.entries(KEYS))
    if (key in own && attribute in values) return lastId(String(own[key])) === lastId(String(values[attribute]));
  const known = stringsIn(values);
  return stringsIn(element).every((text) => known.includes(text));
}

/** BigQuery gives some roles two names. */
function stringsIn(value: Json): string[] {
  const texts: string[] = [];
  eachLeaf(value, (leaf, keys) => {
    if (typeof leaf === 'string') texts.push(keys.at(-1) === 'role' ? iamRole(leaf) : leaf.replace(/.*\//, ''));
  });
  return texts;
}
