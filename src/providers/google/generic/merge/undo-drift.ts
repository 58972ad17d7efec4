// Says what a step would have to declare to put a changed undeclared field back.

import { type FoundFields, isEmptyMark } from '../../../../core/changes/baseline.ts';
import {
  type FormerValue,
  type Irreversible,
  labelRemoval,
  type OtherFields,
  type Reversal,
  type Undo,
} from '../../../../core/changes/reverts.ts';
import { distinctBy } from '../../../../core/distinct.ts';
import { isInArguments } from '../../../../core/secrets/env-and-header-values.ts';
import {
  eachLeaf,
  elementAtEnd,
  innermostAround,
  isAtOrBelow,
  type Keys,
  memberAt,
  withoutPositions,
} from '../../../../core/value-paths.ts';
import { isJsonObject, type Json, listOf, memberOf, objectOf } from '../../../../core/values/value.ts';
import {
  comesUnasked,
  defaultAt,
  displacedDefault,
  type FieldInResource,
  fieldAt,
  isDefault,
} from '../model/defaults.ts';
import type { Field } from '../model/field.ts';
import { profileOf } from '../model/profile.ts';
import type { MergeInput } from './field-node.ts';
import { isAbsent } from './scalars.ts';

/** The result of the search for undeclared fields. */
interface Walked extends FoundFields {
  /** For each path of `elements`: the keys that lead to that element in the declaration. */
  readonly declaredKeys: ReadonlyMap<string, Keys>;
}

/** A field, with the keys that lead to it in the live resource and in the declaration. */
interface FieldPlace {
  readonly path: string;
  readonly field: Field;
  readonly live: Keys;
  readonly declared: Keys;
}

export function undoOf(input: MergeInput, desired: Json, walked: Walked): Undo {
  const isColumns = ({ path }: FormerValue) => input.schema.rules.lists.columns?.includes(withoutPositions(path));
  return (all, { staying, remembered }) => {
    const [columns, fields] = [pathsOf(all.filter(isColumns)), all.filter((one) => !isColumns(one))];
    const others = { staying: [...staying, ...columns], remembered };
    const kept = columns.map((path) => ({ paths: [path], why: 'A revert removes no column, which may hold data.' }));
    return [...new Undoing(input, desired, walked, fields, others).result(), ...kept];
  };
}

const isElement = ({ path }: FormerValue) => elementAtEnd(path) !== undefined;
const listPathOf = ({ path }: FormerValue) => elementAtEnd(path)?.list ?? '';
const nameOf = ({ path }: FormerValue) => elementAtEnd(path)?.name ?? '';
const pathsOf = (fields: readonly FormerValue[]) => fields.map(({ path }) => path);
const covers = (outer: Reversal, inner: Reversal) => inner.paths.every((path) => outer.paths.includes(path));

class Undoing {
  readonly #input: MergeInput;
  readonly #desired: Json;
  readonly #walked: Walked;
  readonly #fields: readonly FormerValue[];
  readonly #others: OtherFields;

  constructor(input: MergeInput, desired: Json, walked: Walked, fields: readonly FormerValue[], others: OtherFields) {
    this.#input = input;
    this.#desired = desired;
    this.#walked = walked;
    this.#fields = fields;
    this.#others = others;
  }

  result(): readonly (Reversal | Irreversible)[] {
    const byList = Map.groupBy(this.#fields.filter(isElement), listPathOf);
    const values = this.#fields
      .filter((one) => !isElement(one) && !this.#isFirstDefault(one))
      .map((one) => this.#value(one));
    // The members of an added object are cleared together.
    const once = distinctBy(values, (one) => one.paths.join());
    // A switch inside a cleared object would bring that object back.
    const outermost = once.filter((one) => !once.some((other) => other !== one && covers(other, one)));
    return [...outermost, ...[...byList].map(([list, elements]) => this.#elements(list, elements))];
  }

  /** Whether Google has only begun to return the value that the field's absence meant. */
  #isFirstDefault({ path, keys, value }: FormerValue): boolean {
    const own = this.#placesAlong(path, keys).at(-1);
    if (value !== null || own?.path !== path || own.live.length > 1) return false;
    const live = memberAt(this.#input.live, own.live) ?? null;
    // A default that depends on other fields may not be this resource's.
    return !isEmptyMark(live) && !profileOf(own.field).absent?.isComputed && isDefault(live, own.field);
  }

  #value(former: FormerValue): Reversal | Irreversible {
    const { path, keys, value } = former;
    const removal = this.#input.schema.at('labels').type === 'map' ? labelRemoval(former) : null;
    if (removal !== null) return removal;
    const places = this.#placesAlong(path, keys);
    const own = places.at(-1);
    if (own?.path !== path) return { paths: [path], why: "infra can't change this field." };
    if (hasArguments(own.field, value))
      return { paths: [path], why: 'The baseline has only the names of its options, and not their values.' };
    const objects = places.slice(0, -1).filter(({ declared }) => memberAt(this.#desired, declared) === undefined);
    const partial = objects.find((object) => this.#wouldBePartial(object));
    if (partial !== undefined)
      return { paths: [path], why: `${partial.path} is gone, and only some of its fields can be put back.` };
    return value === null ? this.#unset(own, objects) : { paths: [path], sets: { keys: own.declared, value } };
  }

  /** For a field that had no value. `objects` are the undeclared ones around it. */
  #unset(own: FieldPlace, objects: readonly FieldPlace[]): Reversal | Irreversible {
    const setTo = (value: Json) => ({ paths: [own.path], sets: { keys: own.declared, value } });
    const liveAt = ({ live }: FieldPlace) => memberAt(this.#input.live, live) ?? null;
    // Several APIs take an object with `enabled: false`, but leave the feature on if the object is cleared.
    if (this.#isOnlySwitch(own) && liveAt(own) !== false) return setTo(false);
    if (this.#staysIfOmitted(own)) return { paths: [own.path], why: 'No update unsets this field.' };
    const allAdded = objects.filter((object) => this.#isAddedWhole(object));
    const added = allAdded.find((object) => this.#canBeCleared(object));
    const stuck = allAdded.find((object) => !this.#canBeCleared(object) && turnsOnWhenEmpty(object.field));
    if (stuck !== undefined)
      return { paths: [own.path], why: `No update unsets ${stuck.path}. Declare it with disabled: true.` };
    // No update clears a `false` or `0`, or an object of them, so the default is written out.
    const usual = displacedDefault(liveAt(own), own.field);
    const cleared = added ?? own;
    if (added === undefined && liveAt(own) === true && this.#givenByNull(own) === true) return setTo(false);
    if (isReturnedAmount(liveAt(own), own.field) && this.#givenByNull(own) !== undefined) return setTo(0);
    if (usual === null && isLikeNull(liveAt(cleared), cleared.field))
      return { paths: [own.path], why: 'infra sends no update that only clears an empty object.' };
    if (added === undefined || (usual !== null && isAbsent(liveAt(added), added.field))) return setTo(usual);
    const paths = pathsOf(this.#fields).filter((one) => isAtOrBelow(one, added.path));
    return { paths, within: added.path, sets: { keys: added.declared, value: null } };
  }

  /** Whether the field turns its object's feature on or off, and is the object's only changed member. */
  #isOnlySwitch({ path, field, live }: FieldPlace): boolean {
    const [, object, name] = /^(.+)\.(enabled?|disabled)$/.exec(path) ?? [];
    if (object === undefined || field.type !== 'boolean' || field.hasPresence) return false;
    // `disabled: false` would turn on a feature that is off while its object is unset.
    if (name === 'disabled' && turnsOnWhenEmpty(this.#input.schema.atKeys(live.slice(0, -1)))) return false;
    return this.#fields.filter((one) => isAtOrBelow(one.path, object)).length === 1;
  }

  /** The value of a new resource that `null` gives the field, unless the baseline's lack of the field means the same. */
  #givenByNull({ live, field }: FieldPlace): Json | undefined {
    const usual = defaultAt(this.#inResource(live))?.sent;
    return usual === undefined || isDefault(usual, field) ? undefined : usual;
  }

  /** The field at these live keys, as if the step declared each object around it. */
  #inResource(keys: Keys): FieldInResource {
    const { schema, name, live } = this.#input;
    const declaredAt = (at: Keys) => (at.length < keys.length ? objectOf(memberAt(this.#desired, at)) : undefined);
    return fieldAt({ schema, name, liveAt: (at) => memberAt(live, at), declaredAt }, keys);
  }

  #canBeCleared(object: FieldPlace): boolean {
    const place = this.#inResource(object.live);
    // `null` would give it the values of a new resource, which the baseline lacks.
    if (comesUnasked(place) && !isDefault(defaultAt(place)?.value ?? null, object.field)) return false;
    return !(isWrittenByMember(object.field) || profileOf(object.field).keepsOmitted || this.#staysIfOmitted(object));
  }

  #staysIfOmitted({ field, live }: FieldPlace): boolean {
    const holder = this.#input.schema.atKeys(live.slice(0, -1));
    return profileOf(holder).keepsOmitted === true && !hasOwnSetter(field);
  }

  #wouldBePartial({ path, live }: FieldPlace): boolean {
    return memberAt(this.#input.live, live) === undefined && this.#others.staying.some((one) => isAtOrBelow(one, path));
  }

  /** Google refuses many objects without their members, and an empty one may still turn a feature on. */
  #isAddedWhole({ path, field }: FieldPlace): boolean {
    const { settings, omitted } = this.#walked;
    const inside = <T extends { readonly path: string }>(all: readonly T[]) =>
      all.filter((one) => isAtOrBelow(one.path, path));
    const fields = inside(this.#fields);
    const goes = (setting: (typeof settings)[number]) =>
      isEmptyMark(setting.mark) || pathsOf(fields).includes(setting.path);
    return (
      field.type === 'object' &&
      fields.every((one) => one.value === null && !isElement(one)) &&
      inside(settings).every(goes) &&
      inside(omitted).length === 0 &&
      ![...this.#others.remembered, ...this.#others.staying].some((one) => isAtOrBelow(one, path))
    );
  }

  /** Restores variables, metadata items and rules, which a baseline records one by one. */
  #elements(list: string, elements: readonly FormerValue[]): Reversal | Irreversible {
    const paths = pathsOf(elements);
    const place = this.#placesAlong(list).at(-1);
    if (place?.path !== list) return { paths, why: "infra can't change this list." };
    if (this.#walked.omitted.some(({ path, reason }) => reason === 'login_keys' && paths.includes(path)))
      return { paths, why: "The item also has the keys of Google's own logins." };
    const { field, declared: keys } = place;
    const [added, changed] = [elements.filter(({ value }) => !value), elements.filter(({ value }) => value)];
    if (field.rules.lists.shared?.[field.path] !== undefined) {
      const restored = changed.map((one) =>
        isJsonObject(one.value) ? one.value : { key: nameOf(one), value: one.value },
      );
      return {
        paths,
        sets: { keys, value: [...listOf(memberAt(this.#desired, keys)), ...restored] },
        removes: pathsOf(added),
      };
    }
    // An element that is declared by its name alone keeps its live value.
    const live = listOf(memberAt(this.#input.live, place.live));
    const key = ['name', 'key'].find((one) => live.every((element) => typeof memberOf(element, one) === 'string'));
    if (key === undefined || changed.length > 0)
      return { paths, why: 'The list can only be written whole, and its other elements may hold secrets.' };
    const names = live.map((element) => String(memberOf(element, key)));
    const value = names.filter((name) => !added.map(nameOf).includes(name)).map((name) => ({ [key]: name }));
    return { paths, sets: { keys, value } };
  }

  /** The fields from the innermost declared list element down to `path`. It ends early at a field that the API lacks. */
  #placesAlong(path: string, liveKeys?: Keys): readonly FieldPlace[] {
    const { elements, declaredKeys } = this.#walked;
    const element = innermostAround(path, declaredKeys.keys());
    const [live = [], declared = []] = [elements.get(element), declaredKeys.get(element)];
    const field = this.#input.schema.atKeys(live);
    const places: FieldPlace[] = [];
    let outer: FieldPlace = { path: element, field, live, declared };
    for (const key of liveKeys?.slice(live.length) ?? path.slice(element.length).split('.').filter(Boolean)) {
      if (!outer.field.has(key)) break;
      outer = {
        path: outer.path === '' ? key : `${outer.path}.${key}`,
        field: outer.field.at(key),
        live: [...outer.live, key],
        declared: [...outer.declared, key],
      };
      places.push(outer);
    }
    return places;
  }
}

const setterPaths = ({ rules }: Field) => (rules.update.setters ?? []).flatMap(({ slots }) => Object.keys(slots));
const hasOwnSetter = (field: Field) => setterPaths(field).includes(field.path);

/** Whether members of the object have requests of their own, which a clear of the object would not send. */
function isWrittenByMember(object: Field): boolean {
  const members = setterPaths(object).filter((path) => path !== object.path);
  const holders = Object.keys(object.rules.update.slotPrefixes ?? {});
  return [...members, ...holders].some((path) => isAtOrBelow(path, object.path));
}

/** Whether it is a number above zero, of a field that Google returns even at `0`. A baseline leaves that `0` out. */
function isReturnedAmount(live: Json, field: Field): boolean {
  return profileOf(field).zero === 'returned' && ['integer', 'int64'].includes(field.type) && Number(live) > 0;
}

function turnsOnWhenEmpty(object: Field): boolean {
  return object.has('disabled') && !isDefault({}, object);
}

/** Whether a declared `null` matches this live object. One with a state, such as `ttlConfig`, is cleared. */
function isLikeNull(live: Json, field: Field): boolean {
  return isJsonObject(live) && isAbsent(live, field) && !Object.keys(live).some((key) => field.at(key).isOutputOnly);
}

function hasArguments({ path }: Field, value: Json): boolean {
  let found = false;
  eachLeaf(value, (leaf, keys) => {
    found ||= typeof leaf === 'string' && isInArguments([...path.split('.'), ...keys]);
  });
  return found;
}
