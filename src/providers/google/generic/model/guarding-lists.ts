import type { Baseline } from '../../../../core/log/facts.ts';
import { elementsOn } from '../../../../core/value-paths.ts';
import { display, isUnknown, type JsonObject, objectOf, type ValueObject } from '../../../../core/values/value.ts';
import { afterProject } from '../../tables/names.ts';

/** A shared list of security rules. `drift` reports each element that no step declares. */
export interface GuardingList {
  /**
   * The member that names an element. If the element has its own step, that step's resource name ends in this value.
   */
  readonly key: string;
  /** Whether Google itself has added the element. */
  readonly isBuiltIn: (element: JsonObject) => boolean;
  /** How the new element weakens the other ones, or null. The kind's dangers judge its values too. */
  readonly weakens: (element: JsonObject, all: readonly JsonObject[]) => string | null;
  /** The protection that is lost with the element, or null. Its free strings are fingerprints, as in a baseline. */
  readonly lossOf: (element: JsonObject) => string | null;
}

/** Whether one of these steps' desired values may declare the element of that name, `<holder>/<list>/<key>`. */
export function isEntryOfStep(name: string, entries: readonly ValueObject[]): boolean {
  const own = name.slice(name.lastIndexOf('/', name.lastIndexOf('/') - 1));
  return entries.some((entry) => {
    const other = String(display(entry['name'] ?? ''));
    if (isUnknown(entry['name'])) return other.endsWith(own);
    const hasNumber = [name, other].some((text) => /^projects\/\d+\//.test(text));
    return hasNumber ? afterProject(name) === afterProject(other) : name === other;
  });
}

/** The list's elements that a baseline remembers at paths such as `rules[100]`, each with its key. */
export function entriesInBaseline(baseline: Baseline, list: string): readonly (readonly [string, JsonObject])[] {
  return Object.entries(baseline).flatMap(([path, mark]) => {
    const [element] = elementsOn(path);
    return element?.list === list && element.rest === '' ? [[element.name, objectOf(mark)] as const] : [];
  });
}
