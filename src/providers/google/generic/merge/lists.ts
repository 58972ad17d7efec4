import { distinctBy } from '../../../../core/distinct.ts';
import { elementAtStart } from '../../../../core/value-paths.ts';
import { holdsHidden } from '../../../../core/values/redaction-marks.ts';
import {
  canonicalJson,
  isJsonObject,
  type Json,
  jsonEquals,
  listOf,
  memberOf,
  objectOf,
  omit,
  scalarText,
} from '../../../../core/values/value.ts';
import { inElement, isNamed, isNamedElement } from '../model/named-paths.ts';
import { AppliedElements } from './applied-elements.ts';
import {
  changed,
  type FieldNode,
  isChanged,
  type Merged,
  type MergeInput,
  type MergeNote,
  ofKind,
  sentBack,
  shownLive,
} from './field-node.ts';
import {
  type Fits,
  idOf,
  isAnonymous,
  isKnownByMembers,
  keyOf,
  mayBeOne,
  type Pairs,
  pairRest,
  pairSurely,
  unpaired,
} from './pair-list-elements.ts';
import { respelling } from './scalars.ts';

/** The callbacks into the merge that lists and undeclared fields need. */
export interface Merger {
  readonly input: MergeInput;
  readonly fits: Fits;
  value(node: FieldNode, declared: Json): Merged;
}

/** Whether a write of the list may have to keep elements that the step does not declare. */
export function keepsElements({ field, named }: FieldNode): boolean {
  return field.rules.lists.shared?.[field.path] !== undefined || isNamed(named, field, true);
}

/** The live elements of a list, split into those that the step manages and those that others have added. */
export function splitShared(merger: Merger, node: FieldNode, declared: readonly Json[]) {
  const { field, named } = node;
  const live = field.isIn('sets') ? distinctBy(listOf(node.live), canonicalJson) : listOf(node.live);
  const former = formerOfIgnored(merger.input, node, declared);
  if (!isNamed(named, field, true) && former.length === 0) return splitByRules(merger, node, declared, live);
  const paired = [
    ...pairRest(field, declared, live, pairSurely(field, declared, live, merger.fits), merger.fits).values(),
  ];
  const isLeft = (element: Json) => former.some((one) => merger.fits(one, element, field.item));
  const stays = (element: Json) => isNamedElement(named, field, element) || isLeft(element);
  const kept = live.filter((element, their) => !paired.includes(their) && stays(element));
  const others = live.filter((element) => !kept.includes(element));
  const { ours, foreign } = splitByRules(merger, node, declared, others);
  return { ours, foreign: [...foreign, ...kept.flatMap((element) => copiesOf(element, node))] };
}

/** The list as it was before a removal that Google has ignored. Empty once the step edits the list again. */
function formerOfIgnored({ ignoredClears, isWritten }: MergeInput, node: FieldNode, declared: readonly Json[]) {
  const ignored = ignoredClears.find(({ keys }) => jsonEquals(keys, node.keys));
  return ignored !== undefined && (isWritten || jsonEquals(listOf(node.applied), declared))
    ? listOf(ignored.former)
    : [];
}

function splitByRules({ input, fits }: Merger, node: FieldNode, declared: readonly Json[], live: readonly Json[]) {
  const { field } = node;
  const mayBeTheirs = field.rules.lists.shared?.[field.path];
  if (mayBeTheirs === undefined) return { ours: live, foreign: [] };
  const { handsOver } = field.rules.lists;
  const applied = handsOver ? [] : listOf(node.applied);
  const positionsOf = (list: readonly Json[]) => [...pairSurely(field, list, live, fits).values()];
  const [ofDeclared, ofApplied] = [positionsOf(declared), positionsOf(applied)];
  const remembered = handsOver ? [] : (input.history?.memory?.dropped?.map(({ path }) => path) ?? []);
  const taken = [...remembered, ...input.droppedElements];
  const isOthers = (element: Json, index: number) =>
    !ofApplied.includes(index) &&
    !taken.includes(sharedPath(node, element)) &&
    (mayBeTheirs === true || mayBeTheirs(element, input.declared, input.numberOf));
  // The etag of an ACL's entry changes with its bucket.
  const contentOf = (element: Json) => omit(objectOf(element), ['etag']);
  const isSpared = (element: Json) =>
    input.sparedElements?.some((one) => jsonEquals(contentOf(one), contentOf(element)));
  const isForeign = (element: Json, index: number) =>
    !ofDeclared.includes(index) && (isSpared(element) || isOthers(element, index));
  const foreign = live.filter(isForeign).flatMap((element) => copiesOf(element, node));
  return { ours: live.filter((element, index) => !isForeign(element, index)), foreign };
}

/** The path by which a fact remembers one element of a shared list. */
export function sharedPath({ path, field }: FieldNode, element: Json): string {
  return `${path}[${idOf(element, keyOf(field, [], [element])) ?? scalarText(element)}]`;
}

/** Merges a declared list. An update writes a list whole, so each element carries its undeclared live members. */
export class ListMerge {
  readonly #merger: Merger;
  readonly #node: FieldNode;
  readonly #declared: readonly Json[];
  readonly #live: readonly Json[];
  readonly #foreign: readonly Json[];
  readonly #key: string;
  readonly #sure: Pairs;
  readonly #pairs: Pairs;
  readonly #applied: AppliedElements;
  #pairedTexts: ReadonlySet<string> | undefined;

  constructor(merger: Merger, node: FieldNode, declared: readonly Json[]) {
    const { field } = node;
    const { ours: live, foreign } = splitShared(merger, node, declared);
    this.#merger = merger;
    this.#node = node;
    this.#declared = declared;
    this.#live = live;
    this.#foreign = foreign;
    this.#key = keyOf(field, declared, live);
    this.#sure = pairSurely(field, declared, live, merger.fits);
    this.#pairs = pairRest(field, declared, live, this.#sure, merger.fits);
    this.#applied = new AppliedElements(node, { declared, live, sure: this.#sure }, merger.fits);
  }

  result(): Merged {
    const elements = this.#declared.map((_, our) => this.#element(our, this.#pairs.get(our)));
    const byLive = new Map([...this.#pairs].map(([our, their]) => [their, elements[our]]));
    const seen = this.#live.map(
      (_, their) => byLive.get(their)?.seen ?? shownLive(this.#merger.input, this.#placeOf(their, their)) ?? null,
    );
    const normalized = seen.map((value, index) => {
      const element = this.#pairs.get(index) === index ? elements[index] : undefined;
      return element === undefined || isChanged(element) ? value : (element.normalized ?? null);
    });
    const managed = elements.map((element) => element.managed ?? null);
    const written = elements.filter((_, our) => this.#isWritten(our));
    const repeats = this.#liveRepeats(byLive);
    const inner = elements.flatMap(({ findings }, our) => (this.#pairs.has(our) ? findings : []));
    const findings = [...this.#membership(seen, managed, repeats.going), ...inner, ...this.#respellings()];
    const foreign = this.#foreign.map((element) => sentBack(element, this.#node.field.item));
    const isLive = this.#node.live !== undefined || this.#node.field.rules.lists.shared?.[this.#node.field.path];
    return {
      next: [...written.map(({ next }) => next ?? null), ...repeats.staying, ...foreign],
      managed: written.map((element) => element.managed ?? null),
      seen: isLive ? seen : undefined,
      normalized: isLive ? normalized : undefined,
      findings: isChanged({ findings }) ? [...findings, ...this.#doubts()] : findings,
    };
  }

  #element(our: number, their: number | undefined): Merged {
    const node = this.#placeOf(our, their, our);
    // An element without a key is identified by its values, so changing them makes it a new element.
    const isRewritten = !this.#sure.has(our) && isAnonymous(this.#node.field);
    return this.#merger.value({ ...node, isRewritten }, this.#declared[our] ?? null);
  }

  #placeOf(position: number, their: number | undefined, our?: number): FieldNode {
    const list = this.#node;
    const element = our === undefined ? this.#live[position] : this.#declared[our];
    return {
      ...list,
      field: list.field.item,
      outer: list,
      path: `${list.path}[${idOf(element, this.#key) ?? position}]`,
      appliedPath: isJsonObject(element)
        ? `${list.appliedPath}[${this.#applied.nameOf(our, their)}]`
        : list.appliedPath,
      keys: [...list.keys, String(position)],
      list: list.list ?? list.keys,
      named: inElement(list.named, list.field, element, this.#live[their ?? -1]),
      isElement: true,
      isNew: their === undefined,
      applied: their === undefined ? undefined : this.#applied.objectAt(their),
      live: their === undefined ? undefined : this.#live[their],
    };
  }

  /** Finds the elements that are added, removed or moved. A list of scalars counts as one changed value. */
  #membership(seen: readonly Json[], managed: readonly Json[], goingRepeats: readonly number[]): MergeNote[] {
    const { ours, theirs } = unpaired(this.#pairs, this.#declared, this.#live);
    const added = ours.filter((our) => this.#isWritten(our));
    const positions = this.#declared.flatMap((_, our) => this.#pairs.get(our) ?? []);
    const isReordered = this.#node.field.isOrdered && positions.some((their, at) => their < (positions[at - 1] ?? 0));
    if (added.length + theirs.length + goingRepeats.length === 0 && !isReordered) return [];
    const names = (list: readonly Json[]) => list.map((element) => idOf(element, this.#key) ?? element);
    const live = this.#node.field.isOrdered ? seen : inDeclaredOrder(seen, positions);
    const wanted = names(managed.filter((_, our) => this.#isWritten(our)));
    const whole = changed(this.#node, this.#node.live && names(live), wanted);
    if (![...seen, ...managed].some(isJsonObject)) {
      const removed = theirs.map((their) => this.#applied.nameOf(undefined, their));
      return [
        {
          ...whole,
          elements: { removed, added: added.map((our) => this.#applied.nameOf(our, undefined)), isReordered },
        },
      ];
    }
    return [
      ...theirs.map((their) => changed(this.#placeOf(their, their), seen[their], null)),
      ...goingRepeats.map((their, at) => changed(this.#placeOf(seen.length + at, their), seen[their], null)),
      ...added.map((our) => changed(this.#placeOf(our, undefined, our), null, managed[our])),
      ...(isReordered ? [{ ...whole, elements: { removed: [], added: [], isReordered } }] : []),
    ];
  }

  /** An update adds no element that is under `create_only`, unless it also adds the element around the list. */
  #isWritten(our: number): boolean {
    if (this.#pairs.has(our)) return true;
    const { named, field, isNew } = this.#node;
    return !this.#isRepeated(our) && (isNew === true || !isNamedElement(named, field, this.#declared[our]));
  }

  /**
   * Whether a declared element repeats an earlier one of a set, and so is neither shown nor sent. Two redacted secrets
   * only look equal.
   */
  #isRepeated(our: number): boolean {
    if (!this.#node.field.isIn('sets')) return false;
    this.#pairedTexts ??= new Set([...this.#pairs.keys()].map((one) => canonicalJson(this.#declared[one] ?? null)));
    const text = canonicalJson(this.#declared[our] ?? null);
    return this.#pairedTexts.has(text) && !holdsHidden(this.#declared[our]);
  }

  /**
   * Duplicates in a live set are kept while their element is unchanged. For every other duplicate, `going` has its
   * element's position.
   */
  #liveRepeats(byLive: ReadonlyMap<number, Merged | undefined>) {
    const [staying, going]: [Json[], number[]] = [[], []];
    if (listOf(this.#node.live).length === this.#live.length + this.#foreign.length) return { staying, going };
    for (const [their, element] of this.#live.entries()) {
      const merged = byLive.get(their);
      const copies = copiesOf(element, this.#node).slice(1);
      if (merged === undefined || isChanged(merged)) going.push(...copies.map(() => their));
      else staying.push(...copies.map(() => merged.next ?? null));
    }
    return { staying, going };
  }

  /** Pairs of declared and live strings, or element keys, in which the live one may be a normalised value. */
  #respellings(): MergeNote[] {
    const { ours, theirs } = unpaired(this.#pairs, this.#declared, this.#live);
    if (ours.length !== theirs.length) return [];
    const { item } = this.#node.field;
    const textOf = (element: Json | undefined) => (this.#key === '' ? element : memberOf(element, this.#key));
    const field = this.#key === '' ? item : item.at(this.#key);
    return ours.flatMap((our, at) =>
      respelling(field, textOf(this.#declared[our]), textOf(this.#live[theirs[at] ?? 0]), this.#merger.input.numberOf),
    );
  }

  /** The pairs that were matched by position although the declared element is more like another pair's live element. */
  #swapped(): (readonly [number, number])[] {
    const guessed = [...this.#pairs].filter(([our]) => !this.#sure.has(our));
    const likeness = (our: number, their: number) => {
      const former = this.#applied.objectAt(their) ?? this.#live[their];
      const members = Object.entries(objectOf(this.#declared[our]));
      return members.filter(([key, value]) => jsonEquals(value, memberOf(former, key))).length;
    };
    return guessed.filter(([our, their]) => guessed.some(([, other]) => likeness(our, other) > likeness(our, their)));
  }

  /**
   * Finds live values that would be lost, or move to the wrong element, if elements were paired otherwise than the
   * author meant.
   */
  #doubts(): MergeNote[] {
    if (isKnownByMembers(this.#node.field) || this.#node.field.isOfMembers) return [];
    const { ours, theirs } = unpaired(this.#pairs, this.#declared, this.#live);
    const mayPair = ([our, their]: readonly [number, number]) =>
      mayBeOne(this.#declared[our], this.#live[their], this.#key);
    const fits = ([our, their]: readonly [number, number]) =>
      this.#merger.fits(this.#declared[our] ?? null, this.#live[their], this.#node.field.item);
    const shifted = [...this.#pairs].filter(([our, their]) => !this.#sure.has(our) && our !== their);
    const open = combinations(ours, theirs).filter(mayPair);
    const rivals = [...combinations(ours, [...this.#sure.values()]), ...combinations([...this.#sure.keys()], theirs)];
    const carried = [...shifted, ...this.#swapped(), ...open, ...rivals.filter(mayPair).filter(fits)].flatMap(
      ([our, their]) => {
        const { findings } = this.#element(our, their);
        return [...ofKind(findings, 'carried'), ...ofKind(findings, 'yielded').map(({ node }) => node)];
      },
    );
    const members = carried
      .map(({ path }) => path.slice(this.#node.path.length))
      .map((inList) => elementAtStart(inList)?.rest || inList);
    return members.length === 0 ? [] : [{ kind: 'doubtful', path: this.#node.path, carried: [...new Set(members)] }];
  }
}

/** Sorts the elements at `positions` into the declared order, so that `adopt --write` moves no line of a set. */
function inDeclaredOrder(live: readonly Json[], positions: readonly number[]): readonly Json[] {
  const slots = positions.toSorted((a, b) => a - b);
  const moved = new Map(slots.map((slot, at) => [slot, positions[at] ?? slot]));
  return live.map((_, their) => live[moved.get(their) ?? their] ?? null);
}

function combinations(ours: readonly number[], theirs: readonly number[]): (readonly [number, number])[] {
  return ours.flatMap((our) => theirs.map((their) => [our, their] as const));
}

/** All copies of an element in a live set. */
function copiesOf(element: Json, { field, live }: FieldNode): readonly Json[] {
  return field.isIn('sets') ? listOf(live).filter((other) => jsonEquals(other, element)) : [element];
}
