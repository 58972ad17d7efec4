// Checks the entries of a step's `create_only`, and finds the names in them that lead nowhere.

import { type Diagnostic, diagnostic, shortList } from '../../../../core/diagnostics.ts';
import { didYouMean } from '../../../../core/text/did-you-mean.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { isAtOrBelow, isPosition, itemsAt } from '../../../../core/value-paths.ts';
import { type Json, objectOf } from '../../../../core/values/value.ts';
import type { Field } from '../model/field.ts';
import { alongKeys, fieldAtDotted, isNamedElement, type NamedPath, nameIn, nameKeysOf } from '../model/named-paths.ts';
import type { Resource } from '../model/resource.ts';
import { isNewerPath } from './newer-names.ts';
import type { Validator } from './validate.ts';

interface Refusal {
  /** Follows `create_only names "PATH"`. */
  readonly problem: string;
  readonly hint: string | null;
}

/** `newer` has the declared fields that the table lacks, and that `unchecked` lets pass. */
export function checkCreateOnly(resource: Resource, newer: readonly string[], validator: Validator): void {
  const { createOnly, namedCreateOnly, schema, unchecked } = resource;
  const allowed = [...newer, ...unchecked.filter((entry) => isNewerPath(schema, entry))];
  for (const [index, written] of createOnly.entries()) {
    const named = namedCreateOnly.find((one) => one.written === written);
    const path = named?.field ?? written;
    const isUnchecked = unchecked.includes(path) || allowed.some((one) => isAtOrBelow(path, one));
    const refusal = (isUnchecked ? null : unknownField(path, schema)) ?? (named && refusedName(named, resource));
    if (!refusal) continue;
    const detail = `create_only names "${written}"${refusal.problem}.`;
    validator.report('UNKNOWN_KEY', ['..', 'create_only', String(index)], detail, refusal.hint);
  }
}

function unknownField(path: string, schema: Field): Refusal | null {
  let field = schema;
  for (const key of path.split('.')) {
    if (field.type === 'list') field = field.item;
    if (!field.has(key)) return { problem: ', which is not a field', hint: didYouMean(key, field.writableKeys) };
    field = field.at(key);
  }
  return null;
}

function refusedName(path: NamedPath, resource: Resource): Refusal | null {
  const forAll = `write ${path.field}, which stands for ${path.isElement ? 'the whole list' : 'the field of every element'}`;
  for (const [at, name] of path.names) {
    const list = fieldAtDotted(at, resource.schema);
    const [key] = list.type === 'list' ? nameKeysOf(list) : [];
    if (list.type === 'map')
      return { problem: `, but ${at} is a map`, hint: `write ${path.written.replace(`[${name}]`, () => `.${name}`)}` };
    if (list.type !== 'list') return { problem: `, but ${at} is not a list`, hint: `write ${path.field}` };
    if (key === undefined) return { problem: `, but the elements of ${at} have no names`, hint: forAll };
    if (/^(\*?|['"].*)$/s.test(name) || (isPosition(name) && key !== 'priority'))
      return { problem: `, but brackets take an element's ${key}`, hint: `put its bare ${key} there, or ${forAll}` };
  }
  if (!path.isElement || !fieldAtDotted(path.field, resource.schema).isOrdered || isDeclared(path, resource))
    return null;
  // An update puts the elements that it only keeps last.
  return {
    problem: `, but the order of ${path.field} matters`,
    hint: `declare that element in its place, or ${forAll}`,
  };
}

function isDeclared(path: NamedPath, { fields, schema }: Resource): boolean {
  const list = fieldAtDotted(path.field, schema);
  return elementsOf(path, path.field, schema, fields).some((element) => isNamedElement([path], list, element));
}

/** The elements of one of the path's lists, as far as the path's outer names lead to them. */
function elementsOf(path: NamedPath, list: string, schema: Field, resource: Json): readonly Json[] {
  return itemsAt(resource, list.split('.'))
    .filter(({ keys }) => alongKeys([path], schema, resource, keys.slice(0, -1)).length > 0)
    .map(({ value }) => value);
}

/**
 * Warns of each name on the way to a field or element that neither the step nor the `live` resource has. The name at a
 * path's end may come with a later deploy, so it gets a warning only if it seems to mean an element with another name.
 */
export function unmatchedNames({ namedCreateOnly, schema, fields }: Resource, live: Json): Diagnostic[] {
  return namedCreateOnly.flatMap((path) => {
    for (const [at, name] of path.names) {
      const list = fieldAtDotted(at, schema);
      const elements = [fields, live].flatMap((resource) => elementsOf(path, at, schema, resource));
      const names = [...new Set(elements.flatMap((element) => nameIn(list, element) ?? []))];
      if (names.includes(name)) continue;
      const meant = elements.filter((element) => isAlsoCalled(element, name)).flatMap((one) => nameIn(list, one) ?? []);
      if (meant.length > 0) {
        const detail = `create_only names "${path.written}", but brackets take an element's ${nameKeysOf(list)[0]}. So that entry has no effect.`;
        const hint = `write [${meant[0]}] in place of [${name}]`;
        return diagnostic('UNKNOWN_KEY', detail, { severity: 'warning', hint });
      }
      if (path.isElement && at === path.field) break;
      const detail = `create_only names "${path.written}", but ${at} has no element "${name}". So that entry has no effect.`;
      const hint =
        names.length === 0 ? `leave out [${name}]` : (didYouMean(name, names) ?? `use one of ${shortList(names)}`);
      return diagnostic('UNKNOWN_KEY', detail, { severity: 'warning', hint });
    }
    return [];
  });
}

/** Whether a member of the element is `name`, or a link that ends in it. A variable's value names nothing. */
function isAlsoCalled(element: Json, name: string): boolean {
  return Object.entries(objectOf(element)).some(
    ([key, value]) => key !== 'value' && typeof value === 'string' && (value === name || lastId(value) === name),
  );
}
