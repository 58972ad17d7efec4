// The values by which a write's dangers are judged: those that Google will hold, its defaults included.
import type { Change, Diff } from '../../../../core/changes/change.ts';
import type { Sides } from '../../../../core/changes/dangers.ts';
import { withDiff } from '../../../../core/changes/diff.ts';
import type { FieldDanger } from '../../../../core/changes/field-dangers.ts';
import { memberAt, withValue } from '../../../../core/value-paths.ts';
import { isJsonObject, type JsonObject, objectOf, omit, onceWeakly } from '../../../../core/values/value.ts';
import { fieldDangers, opensByValue } from '../../../kit/dangers.ts';
import type { Field } from '../model/field.ts';
import { profileOf } from '../model/profile.ts';
import type { Resource } from '../model/resource.ts';
import type { Decided } from '../write/edit.ts';
import { withUnreturned, writeOf } from './before-and-after.ts';

/** The whole live resource, and the same after the write of the fields in `diff`. */
export function dangerSides(resource: Resource, decided: Decided, change: Change, diff: Diff): Sides {
  const before = withUnreturned(change.before, decided.input.applied ?? resource.fields, decided.input);
  const { written } = writeOf(resource, decided, change.before);
  const modifiers = omit(change.normalized, Object.keys(resource.fields));
  // A size may have the value of its request, while the diff has the one that runs.
  const sizes = Object.entries(diff).flatMap(([key, { actual }]) =>
    typeof actual === 'number' ? [[key, actual]] : [],
  );
  const had = { ...modifiers, ...before, ...Object.fromEntries(sizes) };
  const sent = Object.fromEntries(Object.entries(written).filter(([key]) => key in diff));
  const has = { ...withDiff(had, omit(diff, Object.keys(sent))), ...sent };
  const isCleared = (keys: readonly string[]) => keys.some((_, at) => memberAt(sent, keys.slice(0, at + 1)) === null);
  return [had, withOpenDefaults(has, resource.schema, isCleared)];
}

/** The dangers of a create that come from the fields that it omits, such as a public address. */
export function dangersOfDefaults({ fields, schema, rules }: Resource): readonly FieldDanger[] {
  const isOmitted = (keys: readonly string[]) => memberAt(fields, keys) == null;
  const filled = withOpenDefaults(fields, schema, isOmitted);
  if (filled === fields) return [];
  return fieldDangers(rules.dangers ?? {}, fields, filled).map(({ kind, path, text }) => ({
    kind,
    path,
    text: `${text}, by Google's default`,
  }));
}

/** The fields that let the public in with some value, and have a default. */
const openingFields = onceWeakly((schema: Field) =>
  Object.entries(schema.rules.dangers ?? {}).flatMap(([path, rules]) => {
    const created = [rules].flat().some(opensByValue) ? profileOf(schema.atPath(path)).created : undefined;
    return created === undefined ? [] : { keys: path.split('.'), created };
  }),
);

function withOpenDefaults(fields: JsonObject, schema: Field, getsDefault: (keys: readonly string[]) => boolean) {
  return openingFields(schema).reduce((all, { keys, created }) => {
    // A secret or an unknown value may stand for the whole object around the field.
    const outer = keys.map((_, at) => memberAt(fields, keys.slice(0, at)) ?? {});
    if (!getsDefault(keys) || !outer.every(isJsonObject)) return all;
    const value = created.valueIn({ holder: objectOf(outer.at(-1)), resource: fields });
    return value == null ? all : withValue(all, keys, value);
  }, fields);
}
