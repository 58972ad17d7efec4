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
  return [
    withOpenDefaults(had, resource.schema, 'absent'),
    withOpenDefaults(has, resource.schema, 'created', isCleared),
  ];
}

/** The dangers of a create that come from the fields that it omits, such as a public address. */
export function dangersOfDefaults({ fields, schema, rules }: Resource): readonly FieldDanger[] {
  const filled = withOpenDefaults(fields, schema, 'created');
  if (filled === fields) return [];
  return fieldDangers(rules.dangers ?? {}, fields, filled).map(({ kind, path, text }) => ({
    kind,
    path,
    text: `${text}, by Google's default`,
  }));
}

/** The fields whose default may let the public in. */
const openingFields = onceWeakly((schema: Field) =>
  Object.entries(schema.rules.dangers ?? {}).flatMap(([path, own]) => {
    const rules = [own].flat().filter(({ kind }) => kind === 'public-access');
    if (rules.length === 0) return [];
    const keys = path.split('.');
    const profileAt = (at: readonly string[]) => profileOf(schema.atPath(at.join('.')));
    if (rules.some(opensByValue)) return { keys, profile: profileAt(keys) };
    // A default range is part of the default of a whole object around it.
    const isOpen = (block: readonly string[]) =>
      fieldDangers({ [path]: rules }, {}, withValue({}, block, profileAt(block).created?.value ?? null)).length > 0;
    const block = keys
      .slice(1)
      .map((_, at) => keys.slice(0, at + 1))
      .findLast(isOpen);
    return block === undefined ? [] : { keys: block, profile: profileAt(block) };
  }),
);

/** A field gets its default if it is omitted, unless `getsDefault` says otherwise. */
function withOpenDefaults(
  fields: JsonObject,
  schema: Field,
  sort: 'absent' | 'created',
  getsDefault = (keys: readonly string[]) => memberAt(fields, keys) == null,
) {
  return openingFields(schema).reduce((all, { keys, profile }) => {
    // A secret or an unknown value may stand for the whole object around the field.
    const outer = keys.map((_, at) => memberAt(fields, keys.slice(0, at)) ?? {});
    if (!getsDefault(keys) || !outer.every(isJsonObject)) return all;
    const value = profile[sort]?.valueIn({ holder: objectOf(outer.at(-1)), resource: fields });
    return value == null ? all : withValue(all, keys, value);
  }, fields);
}
