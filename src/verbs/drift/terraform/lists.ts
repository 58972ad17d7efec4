// Where resources of their own write a parent's list, the parent's copy of it is no intent. The live list is compared
// with the parts of all states.
import { countsIfUndeclared, type Judge } from '../../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../../core/changes/change.ts';
import { type Danger, dangersBetween, described, ranked } from '../../../core/changes/dangers.ts';
import type { TerraformPlace } from '../../../core/documents/reports.ts';
import type { ListPart, ParentList } from '../../../core/documents/terraform-records.ts';
import { groupBy } from '../../../core/graph.ts';
import { valueAt, withValue } from '../../../core/paths.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import type { Claim, StateClaims, WrittenList } from './claims.ts';

type PlacedPart = ListPart & TerraformPlace;

const nameOf = ({ owned }: Claim) => textAt(objectOf(owned.lastDesired), 'name');

/** Gives each parent its parts. A part whose parent no state has can't be compared. */
export function withListParts(states: readonly StateClaims[]): readonly StateClaims[] {
  const parts = states.flatMap(({ name, parts }) => parts.map((part) => ({ ...part, state: name })));
  if (parts.length === 0) return states;
  const byParent = groupBy(parts, ({ parent }) => parent);
  const parents = new Set(states.flatMap(({ claims }) => claims.filter(({ lists }) => lists.length > 0).map(nameOf)));
  return states.map((state) => {
    const alone = state.parts.filter(({ parent, elements }) => elements.length > 0 && !parents.has(parent));
    return {
      ...state,
      claims: state.claims.map((claim) =>
        claim.lists.reduce((parent, list) => withParts(parent, list, byParent.get(nameOf(claim)) ?? []), claim),
      ),
      unconverted: [...state.unconverted, ...new Map(alone.map(({ address, type }) => [address, type])).values()],
    };
  });
}

/** The parts take the place of the copy. The list becomes shared, so that only `strangersIn` judges other elements. */
function withParts(claim: Claim, list: ParentList, ofParent: readonly PlacedPart[]): Claim {
  const { path } = list;
  const parts = ofParent.filter((part) => part.path === path);
  if (parts.length === 0) return claim;
  const [desired, parent] = [objectOf(claim.owned.lastDesired), nameOf(claim)];
  const keyOf = (element: Json) => list.keyOf(element, parent);
  const keys = new Set(parts.flatMap((part) => part.keys));
  const isOfPart = (element: Json) =>
    [keyOf(element), ...(list.groupsOf?.(element, parent) ?? [])].some((key) => keys.has(key));
  const copy = listOf(valueAt(desired, path)).filter((element) => !isOfPart(element));
  const needsNoPart = (element: Json) => list.isOwn?.(element) === true || list.isDefault?.(element, copy) === true;
  const isCopyPartial = listOf(desired['@create_only']).includes(path);
  const written: WrittenList = {
    path,
    parts: parts.filter(({ elements }) => elements.length > 0).map(({ state, address }) => ({ state, address })),
    keyOf,
    isExpected: (element) => isOfPart(element) || needsNoPart(element),
    opens: (element) => list.opens?.(element) ?? null,
    mayBeInCopy: (live) =>
      isCopyPartial ||
      copy.some((stored) => keyOf(stored) === keyOf(live) && list.isUnchanged?.(live, stored) !== false),
  };
  const ofParts = new Map(parts.flatMap(({ elements }) => elements).map((element) => [keyOf(element), element]));
  const lastDesired = {
    ...withValue(desired, path.split('.'), [...copy.filter(needsNoPart), ...ofParts.values()]),
    '@shared_lists': [...new Set([...listOf(desired['@shared_lists']), path])],
  };
  return { ...claim, owned: { ...claim.owned, lastDesired }, written: [...claim.written, written] };
}

/** The live elements that no part has. One that the copy has may be in the parent's own configuration. */
export function strangersIn(live: JsonObject, list: WrittenList, { catalogue, resourceType }: Judge): UnmanagedField[] {
  const elements = listOf(valueAt(live, list.path));
  const expected = elements.filter(list.isExpected);
  const withList = (items: readonly Json[]) => withValue(live, list.path.split('.'), items);
  return elements
    .filter((element) => !list.isExpected(element))
    .map((element) => {
      const dangers = dangersBetween(catalogue, resourceType, [withList(expected), withList([...expected, element])]);
      const text = list.opens(element);
      const opening: readonly Danger[] = text === null ? [] : [{ kind: 'public-access', path: list.path, text }];
      const [gravest] = ranked([...dangers.filter(countsIfUndeclared), ...opening]);
      const mayBeInCopy = list.mayBeInCopy(element);
      return {
        path: `${list.path}[${list.keyOf(element)}]`,
        before: null,
        actual: element,
        wasSet: false,
        danger: gravest?.kind ?? null,
        why: gravest === undefined ? null : described(gravest).text,
        verdict: gravest === undefined && mayBeInCopy ? 'unsure' : 'drift',
        mayBeInCopy,
      };
    });
}
