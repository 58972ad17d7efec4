import { isRelated, withoutPositions } from '../value-paths.ts';
import {
  display,
  isJsonObject,
  isMap,
  isUnknown,
  type Json,
  jsonEquals,
  memberOf,
  objectOf,
  type Value,
} from '../values/value.ts';

/**
 * One value of a step that differs from its last applied value. `before` or `after` is null where there is no value.
 */
export interface InputEdit {
  /** The keys that lead to the value in the step, including the positions of list elements. */
  readonly keys: readonly string[];
  /** The value's dotted path without list positions, so it stands for every element: `template.containers.image`. */
  readonly field: string;
  readonly before: Json;
  readonly after: Json;
}

/** Why a plan sends nothing to the cloud for an edit of the playbook. The strings never quote the edited value. */
export interface Unsent {
  /** The reason as a sentence. It must read right for one edited path and for several. */
  readonly reason: string;
  /** How the user can get the edit into the cloud. If left out, the remedy is to replace the resource. */
  readonly remedy?: string;
  /** The remedy edits the step itself, which the user of a shipped module can't do. */
  readonly editsStep?: true;
}

export const USED_AT_CREATION: Unsent = { reason: 'The new value is used only when the resource is created.' };

export const LEFT_AS_IT_IS: Unsent = {
  reason: 'The line left the playbook, and the resource keeps the value that it has.',
  remedy: 'To change that value, declare the new one.',
};

/**
 * The values that differ between the last applied `before` and the step's `after`. It descends into maps, and into the
 * elements that both lists have. A list that gained or lost elements is also an edit as a whole, but a mere reordering
 * is no edit. Nor is an unknown value. The third parameter is the path so far, for the recursion.
 */
export function editsBetween(
  before: Json,
  after: Value,
  { keys, field }: Pick<InputEdit, 'keys' | 'field'> = { keys: [], field: '' },
): readonly InputEdit[] {
  if (isUnknown(after)) return [];
  const members = Object.keys({ ...(isMap(after) ? after : {}), ...objectOf(before) });
  if (members.length > 0 && (isMap(after) || after === null) && (isJsonObject(before) || before === null))
    return members.flatMap((key) =>
      editsBetween(
        memberOf(before, key) ?? null,
        isMap(after) && Object.hasOwn(after, key) ? (after[key] ?? null) : null,
        {
          keys: [...keys, key],
          field: field === '' ? key : `${field}.${key}`,
        },
      ),
    );
  const shown = display(after);
  if (jsonEquals(before, shown)) return [];
  const whole = { keys, field, before, after: shown };
  if (!Array.isArray(before) || !Array.isArray(after)) return [whole];
  const elements: readonly Value[] = after;
  const formers = formerElements(before, elements.map(display));
  const inside = elements.flatMap((element, index) => {
    const former = formers[index];
    return former === undefined ? [] : editsBetween(former, element, { keys: [...keys, String(index)], field });
  });
  const hasSameElements = before.length === elements.length && !formers.includes(undefined);
  return hasSameElements ? inside : [whole, ...inside];
}

/**
 * For each element of `after`, its former self in `before`: the element with the same `name` or `key` member, or the
 * equal element if it has neither. Failing that, it is the next element of `before` that has no name and is no longer
 * in `after`. Undefined if no such element is left, so that the element is new.
 */
function formerElements(before: readonly Json[], after: readonly Json[]): readonly (Json | undefined)[] {
  const nameOf = (element: Json) => memberOf(element, 'name') ?? memberOf(element, 'key');
  const identityOf = (element: Json) => JSON.stringify(nameOf(element) ?? element);
  const known = new Map(before.map((element) => [identityOf(element), element]));
  const staying = new Set(after.map(identityOf));
  const left = before.filter((element) => nameOf(element) === undefined && !staying.has(identityOf(element)));
  return after.map((element) => known.get(identityOf(element)) ?? left.shift());
}

/** Whether any of `paths` is the edited field, contains it, or is inside it. List keys in the paths are ignored. */
export function touches({ field }: InputEdit, paths: readonly { readonly path: string }[]): boolean {
  return paths.map(({ path }) => withoutPositions(path)).some((path) => isRelated(field, path));
}
