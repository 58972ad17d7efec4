// Where resources of their own write a parent's list, the parent's copy of it is no intent. The live list is compared
// with the parts of all states.
import { countsIfUndeclared, type Judge } from '../../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../../core/changes/change.ts';
import { type Danger, dangersBetween, described, ranked } from '../../../core/changes/dangers.ts';
import type { DriftEntry } from '../../../core/documents/reports.ts';
import type { ParentList } from '../../../core/documents/terraform-records.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { elementAtEnd, isAtOrBelow, memberAt, valueAt, withValue } from '../../../core/value-paths.ts';
import { isJsonObject, type Json, type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import type { DriftIgnore } from '../../../playbook/config/project.ts';
import type { PlacedPart, StateClaim, StateClaims, WrittenList } from './claims.ts';

export const nameOf = ({ owned, name }: StateClaim) => name ?? textAt(objectOf(owned.lastDesired), 'name');

/** Gives each parent its parts. A parent that no state has is read for them alone. */
export function withListParts(
  states: readonly StateClaims[],
  whyIgnored: (address: string) => string | null,
): readonly StateClaims[] {
  const parts = states.flatMap(({ name, parts }) =>
    parts.map((part): PlacedPart => {
      const ignored = whyIgnored(part.address);
      // A list of texts differs only as a whole. So an ignored text is left to `lostPartsIn`, which gives it a path.
      return {
        ...part,
        state: name,
        ignored,
        elements: part.elements.filter((one) => ignored === null || isJsonObject(one)),
      };
    }),
  );
  const byParent = Map.groupBy(parts, ({ parent }) => parent);
  const claims = states.flatMap((state) => state.claims);
  const wanted = new Set(claims.filter(({ isOfParent }) => isOfParent).map(nameOf));
  const inStates = Map.groupBy(
    claims.filter((one) => one.isCompared && !one.isOfParent && wanted.has(nameOf(one))),
    nameOf,
  );
  const completed = (claim: StateClaim): StateClaim | [] => {
    const whole = claim.lists.reduce(
      (parent, list) => withParts(parent, list, byParent.get(nameOf(claim)) ?? []),
      claim,
    );
    if (!claim.isOfParent) return whole;
    const isReadAnyway = inStates.get(nameOf(claim))?.some(({ lists }) => lists.length >= claim.lists.length);
    const first = claim.lists.length === 0 ? claim.place : firstOf(whole.written.flatMap((list) => list.parts));
    return isReadAnyway || first === undefined ? [] : placedAt(first, whole);
  };
  return states.map((state) => ({ ...state, claims: state.claims.flatMap(completed) }));
}

/** The first part that is not ignored, or else the first of all. */
function firstOf(parts: readonly PlacedPart[]): PlacedPart | undefined {
  return parts.find(({ ignored }) => ignored === null) ?? parts[0];
}

function placedAt({ state, address }: StateClaim['place'], claim: StateClaim): StateClaim {
  return { ...claim, place: { state, address }, owned: { ...claim.owned, step: address } };
}

/** A finding in a parent that no state has is reported at the part that it is about. */
export function atChangedPart(claim: StateClaim, { actual, leaves = [], unmanaged_fields }: DriftEntry): StateClaim {
  const paths = [...leaves, ...unmanaged_fields].map(({ path }) => path);
  const isChanged = (part: PlacedPart, list: WrittenList) =>
    (part.elements.length > 0 && isLost(part, list, objectOf(actual))) ||
    [...part.keys, part.address].some((key) => paths.some((path) => isAtOrBelow(path, `${list.path}[${key}]`)));
  const changed = firstOf(claim.written.flatMap((list) => list.parts.filter((part) => isChanged(part, list))));
  return changed ? placedAt(changed, claim) : claim;
}

function isLost({ keys }: PlacedPart, { path, keyOf }: WrittenList, live: JsonObject): boolean {
  const liveKeys = listOf(valueAt(live, path)).map(keyOf);
  return keys.some((key) => !liveKeys.includes(key));
}

/** Of the parts whose values can't be compared, those that are gone. A key may be sensitive, so the path has the address. */
export function lostPartsIn(live: JsonObject, list: WrittenList): UnmanagedField[] {
  return list.parts
    .filter((part) => part.elements.length === 0 && isLost(part, list, live))
    .map(({ address }) => ({
      path: `${list.path}[${address}]`,
      before: null,
      actual: null,
      wasSet: true,
      danger: null,
      why: null,
      verdict: 'drift',
    }));
}

/** Turns the ignores of the list's parts into ignores of their elements in the parent. */
export function ignoresOfParts(list: WrittenList, read: PresentObservation, desired: Json): readonly DriftIgnore[] {
  if (list.parts.every(({ ignored }) => ignored === null)) return [];
  const now = read.undeclared?.(desired);
  const live = [...(now?.elements ?? [])].map(([path, keys]) => ({ path, value: memberAt(now?.live, keys) ?? null }));
  const lost = read.change.leaves.map(({ path, desired }) => ({ path, value: desired }));
  const elements = [...live, ...lost].filter(({ path }) => elementAtEnd(path)?.list === list.path);
  return list.parts.flatMap(({ ignored: reason, address, keys }) => {
    if (reason === null) return [];
    const paths = elements.filter(({ value }) => keys.includes(list.keyOf(value))).map(({ path }) => path);
    return [`${list.path}[${address}]`, ...paths].map((field) => ({ urn: '*', field, reason, until: null }));
  });
}

/**
 * The parent's claim with its parts in place of its own copy of the list. The list becomes shared, so that only
 * `strangersIn` judges other elements.
 */
function withParts(claim: StateClaim, list: ParentList, ofParent: readonly PlacedPart[]): StateClaim {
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
  const checked = parts.filter(({ isCheckedInParent }) => isCheckedInParent);
  const ofParts = new Map(checked.flatMap(({ elements }) => elements).map((element) => [keyOf(element), element]));
  const written: WrittenList = {
    path,
    parts: checked,
    hasIntent: ofParts.size > 0 || copy.some((element) => list.isOwn?.(element)),
    keyOf,
    isExpected: (element) => isOfPart(element) || needsNoPart(element),
    opens: (element) => list.opens?.(element) ?? null,
    mayBeInCopy: (live) =>
      isCopyPartial ||
      copy.some((stored) => keyOf(stored) === keyOf(live) && list.isUnchanged?.(live, stored) !== false),
  };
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
