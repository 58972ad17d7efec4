import {
  EMPTY_OBJECT,
  isEmptyMark,
  PRESENT,
  type Setting,
  type UndeclaredFields,
} from '../../../../core/changes/baseline.ts';
import type { Omission } from '../../../../core/changes/ignored-by-drift.ts';
import { holdsNamedValues, pairName } from '../../../../core/secrets/env-and-header-values.ts';
import { isAtOrBelow, type Keys, memberAt, withoutPositions } from '../../../../core/value-paths.ts';
import { REDACTED } from '../../../../core/values/redaction-marks.ts';
import {
  isJsonObject,
  type Json,
  keysOfBoth,
  listOf,
  memberOf,
  objectOf,
  onceWeakly,
} from '../../../../core/values/value.ts';
import { differsFromUnset, hasDefault, isDefault, isMeantWhenEmpty } from '../model/defaults.ts';
import type { Field } from '../model/field.ts';
import type { GuardingList } from '../model/guarding-lists.ts';
import { inElement, isNamed, isNamedElement, type NamedPaths, namedPathsIn, nameIn } from '../model/named-paths.ts';
import { profileOf, rowsOf } from '../model/profile.ts';
import { isSentBack, type MergeInput, withoutPayloads } from './field-node.ts';
import { markOf, namesOnly } from './marks.ts';
import { fitsIn } from './merge.ts';
import { withSwitches } from './metadata-switches.ts';
import { idOf, keyOf, pairRest, pairSurely } from './pair-list-elements.ts';
import { isAbsent, isGuard } from './scalars.ts';
import { undoOf } from './undo-drift.ts';
import { valueChangesOf } from './value-changes.ts';

/** The fields that identify the resource. `kind` only names its type. */
const IDENTITY = /^(name|parent|id|selfLink(WithId)?)$|(^|\.)kind$/;
/** Many documents don't mark their timestamps as output only. A user chooses only when something starts or ends. */
const CHOSEN_TIME = /(^|\.)(start|end|expir)\w*$/;

/** The console and gcloud write these metadata items whenever somebody logs in. */
export const LOGIN_ITEMS: readonly string[] = ['ssh-keys', 'sshKeys', 'windows-keys'];

interface Node {
  readonly field: Field;
  readonly path: string;
  readonly keys: Keys;
  /** The entries of `create_only` whose names fit the elements around the field. */
  readonly named: NamedPaths;
}

/** The settable fields of a live resource that `desired` does not declare. `concealed` is it without its secrets. */
export function undeclaredFields(
  input: MergeInput,
  concealed: Json,
  desired: Json,
  inherited: readonly Setting[],
): UndeclaredFields {
  const createOnly = listOf(memberOf(desired, '@create_only')).map(String);
  const walk = new SettingsWalk(input, namesOnly(input.live, concealed), createOnly);
  const named = namedPathsIn(createOnly, input.schema);
  walk.visit({ field: input.schema, path: '', keys: [], named }, objectOf(desired));
  const { live, settings, skipped, elements, declaredKeys, omitted } = walk;
  // The fingerprint is kept, so drift reports that a payload has changed without showing it.
  const shown = settings.map((one) => ({ ...one, value: withoutPayloads(one.value, one.keys.join('.')) }));
  const walked = withSwitches({ live, settings: shown, skipped, elements, omitted }, input);
  const found = input.schema.rules.hooks.baseline?.amend(walked, input.live) ?? walked;
  const isWatched = (field: Field) => isSetting(field) && !isMoved(field) && !createOnly.includes(field.path);
  return {
    undo: undoOf(input, desired, { declaredKeys, ...found }),
    ...found,
    settings: [...found.settings, ...inherited],
    moved: movedFields(input),
    differsFromUnset: (keys, empty) => differsFromUnset(empty, input.schema.atKeys(keys)),
    hasDefaultAt: (keys) => hasDefaultAt(keys, live, input.schema),
    valueChangesOf: (field) => valueChangesOf(field, input, { createOnly, named, isWatched }),
    sourceOf: ({ keys, isKeyRing }) => (!isKeyRing && comesWithCreate(keys, input) ? 'create' : null),
  };
}

/** Whether the live value, or a whole object around it, is a default or one that Google picks. */
function comesWithCreate(keys: Keys, { schema, live }: MergeInput): boolean {
  return keys.some((_, at) => {
    const own = keys.slice(0, at + 1);
    const [field, value] = [schema.atKeys(own), memberAt(live, own)];
    if (value === undefined) return false;
    const around = { holder: objectOf(memberAt(live, keys.slice(0, at))), resource: live };
    const { isPicked, created } = profileOf(field);
    // A declared element that lacks its key, such as a boot disk's `source`, gets one.
    const isKey = schema.rules.lists.keyed?.[field.path.replace(/\.?[^.]*$/, '')] === keys[at];
    return isPicked || isKey || (created ? created.accepts(value, around) : isDefault(value, field, around));
  });
}

/** Never for a number or a switch, whose zero may mean something else than its default. */
function hasDefaultAt(keys: Keys, resource: UndeclaredFields['live'], schema: Field): boolean {
  const field = schema.atKeys(keys);
  const around = { holder: objectOf(memberAt(resource, keys.slice(0, -1))), resource };
  return ['list', 'enum', 'text'].includes(field.type) && isDefault(memberAt(resource, keys) ?? null, field, around);
}

function movedFields({ schema, live }: MergeInput): readonly Omission[] {
  return rowsOf(schema.rules).flatMap(({ path, facts }) =>
    facts.moved?.onlyIn?.(objectOf(live)) ? { reason: 'moved_fields', path } : [],
  );
}

class SettingsWalk {
  readonly live: UndeclaredFields['live'];
  readonly settings: Setting[] = [];
  readonly skipped = new Set<string>();
  readonly elements = new Map<string, Keys>();
  readonly declaredKeys = new Map<string, Keys>();
  readonly omitted: Omission[] = [];
  readonly #input: MergeInput;
  readonly #createOnly: readonly string[];

  constructor(input: MergeInput, live: Json, createOnly: readonly string[]) {
    this.#input = input;
    this.#createOnly = createOnly;
    this.live = objectOf(live);
  }

  visit(node: Node, declared: Json | undefined): void {
    const live = memberAt(this.live, node.keys);
    if (declared !== undefined && isCopyOfCode(node.field)) this.#deployedCode(node, live);
    if (node.path !== '' && !this.#watches(node, live, declared)) this.skipped.add(node.path);
    else if (Array.isArray(declared)) this.#declaredList(node, declared);
    else if (isJsonObject(declared)) this.#members(node, declared, objectOf(live));
    else if (declared !== undefined) this.skipped.add(node.path);
    else if (isJsonObject(live)) this.#undeclaredObject(node, live);
    else if (this.#guarding(node) !== undefined) this.#entries(node, [...listOf(live).keys()]);
    else if (Array.isArray(live) && this.#holdsNames(node)) this.#names(node, [...live.keys()]);
    else if (live != null) this.#value(node, live);
  }

  /**
   * Whether the baseline watches the field. It also counts a settable live value that is left out. A declared value is
   * the merge's job.
   */
  #watches({ field, path, named }: Omit<Node, 'keys'>, live: Json | undefined, declared?: Json): boolean {
    if (!isSetting(field) || this.#input.ofParts.includes(path)) return false;
    // Most reads lack undeclared members, so a baseline can't have them.
    if (field.isOfMembers && declared === undefined) return false;
    const reason = this.#reasonToOmit(field, named);
    const isCompared = declared !== undefined && reason !== 'create_only';
    if (reason !== null && !isCompared && !isAbsent(live, field)) this.omitted.push({ reason, path });
    return reason === null;
  }

  /** Google's copy can't be compared with the declared source, so only the baseline shows somebody else's deployment. */
  #deployedCode({ field, path, keys, named }: Node, live: Json | undefined): void {
    if (live == null || this.#reasonToOmit(field, named) === 'create_only') return;
    this.settings.push({ path, keys, value: live, mark: markOf(live, field), isDeployedCode: true });
  }

  #reasonToOmit(field: Field, named: NamedPaths): Omission['reason'] | null {
    if (this.#createOnly.includes(field.path) || isNamed(named, field)) return 'create_only';
    return isMoved(field) ? 'moved_fields' : null;
  }

  /** Whether this live element of the list is under `create_only`. It is then counted as left out. */
  #leavesOut({ field, path, named }: Omit<Node, 'keys'>, element: Json | undefined): boolean {
    if (!isNamedElement(named, field, element)) return false;
    const own = `${path}[${nameIn(field, element)}]`;
    if (!this.skipped.has(own)) this.omitted.push({ reason: 'create_only', path: own });
    this.skipped.add(own);
    return true;
  }

  /** A member that the API table does not know may be output only. */
  #knownMembers(node: Omit<Node, 'keys'>, live: Record<string, Json>, declared: Record<string, Json> = {}) {
    const known: (Omit<Node, 'keys'> & { key: string })[] = [];
    for (const key of keysOfBoth(live, declared)) {
      const [path, field] = [node.path === '' ? key : `${node.path}.${key}`, node.field.at(key)];
      if (node.field.has(key)) known.push({ key, path, field, named: node.named });
      else if (!Object.hasOwn(declared, key) && !IDENTITY.test(path) && !isGuard(field))
        this.omitted.push({ reason: 'unknown_fields', path });
    }
    return known;
  }

  #members(node: Node, declared: Record<string, Json>, live: Record<string, Json>): void {
    // Google leaves out a list that has lost its last element.
    const guarding = node.path === '' ? emptyGuardingLists(node.field) : {};
    for (const { key, field, path } of this.#knownMembers(node, { ...guarding, ...live }, declared))
      this.visit({ field, path, keys: [...node.keys, key], named: node.named }, memberOf(declared, key));
  }

  /** An object gets a setting of its own only while no member shows that it is there. */
  #undeclaredObject(node: Node, live: Record<string, Json>): void {
    const { field, path, keys } = node;
    const first = this.settings.length;
    this.#members(node, {}, live);
    if (!this.settings.slice(first).every(({ mark }) => isEmptyMark(mark))) return;
    if (this.#createOnly.some((inner) => isAtOrBelow(withoutPositions(inner), field.path))) return;
    if (isMeantWhenEmpty(field)) this.settings.push({ path, keys, value: {}, mark: EMPTY_OBJECT });
  }

  /** The comparison of the declared fields reports the elements that come or go, unless the list is shared. */
  #declaredList(node: Node, declared: readonly Json[]): void {
    const { field, path, keys } = node;
    const live = listOf(memberAt(this.#input.live, keys));
    const leftOut = [...live.keys()].filter((their) => this.#leavesOut(node, live[their]));
    const isSharedHolder = this.#holdsNames(node) && field.rules.lists.shared?.[field.path] !== undefined;
    if (!isSharedHolder) this.skipped.add(path);
    if (!isSharedHolder && field.rules.lists.shared?.[field.path] !== undefined) {
      const ours = [...pairSurely(field, declared, live, fitsIn(this.#input)).values()];
      const others = [...live.keys()].filter((their) => !ours.includes(their));
      if (this.#guarding(node) !== undefined) this.#entries(node, others);
      else
        this.#ownElements(
          node,
          others.map((their) => live[their] ?? null),
        );
    }
    if (!isSharedHolder && this.#holdsNames(node)) this.#omitNewerMembers(node, live, declared);
    if (!isSharedHolder && (this.#holdsNames(node) || !declared.some(isJsonObject))) return;
    const fits = fitsIn(this.#input);
    const pairs = pairRest(field, declared, live, pairSurely(field, declared, live, fits), fits);
    const key = keyOf(field, declared, declared);
    const pathOf = (our: number) => `${path}[${idOf(declared[our], key) ?? our}]`;
    if (isSharedHolder) {
      for (const our of declared.keys()) this.skipped.add(pathOf(our));
      this.#names(
        node,
        [...live.keys()].filter((their) => ![...pairs.values()].includes(their)),
      );
      return;
    }
    const ourKeys = this.#keysInDeclaration(node);
    for (const [our, their] of pairs) {
      if (leftOut.includes(their)) continue;
      const named = inElement(node.named, field, declared[our], live[their]);
      const element = { field: field.item, path: pathOf(our), keys: [...keys, String(their)], named };
      if (this.#guarding(node) !== undefined) this.skipped.add(element.path);
      this.elements.set(element.path, element.keys);
      this.declaredKeys.set(element.path, [...ourKeys, String(our)]);
      this.visit(element, declared[our]);
    }
  }

  /** The walk does not enter the elements of a list of variables. */
  #omitNewerMembers({ field, path, named }: Node, live: readonly Json[], declared: readonly Json[]): void {
    const declaredMembers = Object.fromEntries(declared.flatMap((element) => Object.entries(objectOf(element))));
    for (const [position, element] of live.entries())
      this.#knownMembers(
        { field: field.item, path: `${path}[${position}]`, named },
        objectOf(element),
        declaredMembers,
      );
  }

  /** The declaration may have the elements around the node in another order than the live resource. */
  #keysInDeclaration({ path, keys }: Node): Keys {
    const outer = [...this.declaredKeys].findLast(([element]) => isAtOrBelow(path, element))?.[1] ?? [];
    return [...outer, ...keys.slice(outer.length)];
  }

  #guarding({ field }: Node): GuardingList | undefined {
    return field.rules.lists.guarding?.[field.path];
  }

  /** Remembers each element of a guarding list that no step declares, and misses each remembered one that is gone. */
  #entries(node: Node, positions: readonly number[]): void {
    const { field, path, keys } = node;
    const { key = '', isBuiltIn, weakens, lossOf } = this.#guarding(node) ?? {};
    const all = listOf(memberAt(this.live, keys)).map(objectOf);
    this.skipped.add(path);
    const liveNames = all.map((element) => String(element[key] ?? 0));
    for (const [name, gone] of this.#input.rememberedEntries(path)) {
      if (liveNames.includes(name) || this.#input.hasOwnStep(path, name) || this.#leavesOut(node, gone)) continue;
      const place = { path: `${path}[${name}]`, keys: [...keys, String(all.length)] };
      this.settings.push({ ...place, value: null, mark: null, weakens: lossOf?.(gone) });
    }
    for (const position of positions) {
      const element = all[position] ?? {};
      const name = String(element[key] ?? 0);
      if (this.#input.hasOwnStep(path, name) || this.#leavesOut(node, element)) continue;
      if (isBuiltIn?.(element)) this.omitted.push({ reason: 'shared_elements', path });
      else {
        const value = this.#watchedElement(element, node);
        const place = { path: `${path}[${name}]`, keys: [...keys, String(position)] };
        this.settings.push({ ...place, value, mark: markOf(value, field.item), weakens: weakens?.(element, all) });
      }
    }
  }

  #holdsNames({ field }: Node): boolean {
    return holdsNamedValues(field.path.split('.'));
  }

  /** Variables, headers and metadata items: each is remembered by its name alone. */
  #names(node: Node, positions: readonly number[]): void {
    const { path, keys } = node;
    for (const position of positions) {
      const at = [...keys, String(position)];
      const element = memberAt(this.#input.live, at) as Json;
      if (this.#leavesOut(node, element)) continue;
      const name = pairName(element) ?? String(position);
      if (LOGIN_ITEMS.includes(name)) this.omitted.push({ reason: 'undeclared_values', path: `${path}[${name}]` });
      else this.settings.push({ path: `${path}[${name}]`, keys: at, value: REDACTED, mark: PRESENT });
    }
  }

  #value(node: Node, live: Json): void {
    const { field, path, keys } = node;
    const value = this.#watchedPart(live, node);
    // `false` and `0` are kept, so that a change can say what was there before. So is a `0s` in place of a default.
    const displacesDefault = field.type === 'duration' && hasDefault(field) && !isDefault(value, field);
    const isBlank = isAbsent(value, field) && !['boolean', 'number'].includes(typeof value) && !displacesDefault;
    const others = field.rules.lists.shared?.[field.path] === true ? [] : listOf(live);
    const ofOthers = others
      .filter((item) => this.#isTheirs(item, field) || isNamedElement(node.named, field, item))
      .map((item) => markOf(this.#watchedElement(item, node), field.item));
    if (!isBlank) this.settings.push({ path, keys, value, mark: markOf(value, field), ofOthers });
    else if (ofOthers.length > 0) this.settings.push({ path, keys, value: null, mark: null, ofOthers });
  }

  #isTheirs(element: Json, field: Field): boolean {
    const isTheirs = field.rules.lists.shared?.[field.path];
    return isTheirs === true || isTheirs?.(element, this.#input.declared, this.#input.numberOf) === true;
  }

  /** The list's elements that belong to this step. The others are counted as left out. */
  #ownElements(node: Omit<Node, 'keys'>, all: readonly Json[]): readonly Json[] {
    const { field, path } = node;
    const elements = all.filter((item) => !this.#leavesOut(node, item));
    const own = elements.filter((item) => !this.#isTheirs(item, field));
    for (let left = elements.length; left > own.length; left--) this.omitted.push({ reason: 'shared_elements', path });
    return own;
  }

  #watchedElement(element: Json, { field, path, named }: Omit<Node, 'keys'>): Json {
    return this.#watchedPart(element, { field: field.item, path, named: inElement(named, field, element) });
  }

  #watchedPart(value: Json, node: Omit<Node, 'keys'>): Json {
    if (Array.isArray(value)) return this.#ownElements(node, value).map((item) => this.#watchedElement(item, node));
    if (!isJsonObject(value)) return value;
    const members = this.#knownMembers(node, value).filter((member) => this.#watches(member, value[member.key]));
    const parts = members.map((member) => [member.key, this.#watchedPart(value[member.key] ?? null, member)] as const);
    return Object.fromEntries(parts.filter(([key, item]) => !isAbsent(item, node.field.at(key))));
  }
}

function isCopyOfCode(field: Field): boolean {
  return field.rules.copies.from?.includes(field.path) === true && field.isIn('serverRewritten');
}

function emptyGuardingLists(schema: Field): Record<string, Json> {
  const lists = Object.keys(schema.rules.lists.guarding ?? {}).filter((list) => schema.has(list));
  return Object.fromEntries(lists.map((list) => [list, []]));
}

/** Whether people set the field: it is not output only, not part of the resource's identity, and not an etag. */
const isSetting = onceWeakly((field: Field) => {
  const { outputOnly, moved } = profileOf(field);
  const isTimestamp = field.type === 'time' && !CHOSEN_TIME.test(field.path);
  const isIdentity = !field.isEntry && IDENTITY.test(field.path);
  const isLeftToVerdict = moved?.onlyIn !== undefined;
  return isSentBack(field) && !isGuard(field) && (!outputOnly || isLeftToVerdict) && !isTimestamp && !isIdentity;
});

function isMoved(field: Field): boolean {
  const { moved } = profileOf(field);
  return (moved !== undefined && moved.onlyIn === undefined) || field.isIn('serverRewritten');
}
