// The tools with which a formula is written.

import type { UnknownTest } from '../values/placeholders.ts';
import { holdsHidden, isKeptSecret } from '../values/redaction-marks.ts';
import { type Json, mapMembers, memberOf } from '../values/value.ts';

/** Quantities, by the names of units in the table. */
export type Units = Readonly<Record<string, number>>;

/** Reports print `name`, `remark` and `assumes` unfiltered. So those have fixed words and counts, and no field's text. */
export interface Part {
  /** The same on both sides of a change. */
  readonly name: string;
  readonly units: Units;
  readonly assumes: readonly string[];
  /** The names of the groups around it. The other side of a change may have one unpriced part for such a group. */
  readonly groups: readonly string[];
  /** Why the part has no price. */
  readonly remark?: string;
  /** Default: the resource's own place. */
  readonly place?: string;
}

/** Notes an assumption, and returns the assumed value. */
export type Assume = <Value>(value: Value, words: string) => Value;

/** A formula has read a value that is missing, secret, or unknown until the apply. */
class UntoldValue extends Error {}

/** A resource's fields. Reading a secret or unknown value throws, so that no formula can take it for a default. */
export class Fields {
  readonly #value: Json;
  readonly #isUnknown: UnknownTest;

  constructor(value: Json, isUnknown: UnknownTest) {
    this.#value = value;
    this.#isUnknown = isUnknown;
  }

  /** All members of an unknown object are unknown too. */
  at(path: string): Fields {
    return new Fields(this.#valueAt(path), this.#isUnknown);
  }

  has(path: string): boolean {
    return (this.#valueAt(path) ?? '') !== '';
  }

  /** Empty if the field has no value. */
  text(path = ''): string {
    return String(this.#told(path) ?? '');
  }

  /** The last segment of a link, such as a machine's type. The segments before it may be unknown. */
  id(path: string): string {
    return new Fields(this.link(path).replace(/.*\/(?=[\w-]+$)/, ''), this.#isUnknown).text();
  }

  /** The text of a link. It may be a placeholder, which still leads to its step. */
  link(path = ''): string {
    return String(this.#valueAt(path) ?? '');
  }

  /** Without a value and a `fallback`, the number is unknown. */
  number(path: string, fallback = Number.NaN): number {
    const value = this.has(path) ? Number(this.#told(path)) : fallback;
    if (!(value >= 0)) throw new UntoldValue(path);
    return value;
  }

  isOn(path: string): boolean {
    return this.text(path) === 'true';
  }

  /** The elements of a list, or the values of a map. */
  list(path: string): readonly Fields[] {
    const value = this.#told(path);
    const items = typeof value === 'object' && value !== null ? Object.values(value) : [];
    return items.map((item) => new Fields(item, this.#isUnknown));
  }

  keys(): readonly string[] {
    return Object.keys(this.#told('') ?? {});
  }

  #valueAt(path: string): Json {
    let value = this.#value;
    if (path !== '')
      for (const key of path.split('.')) if (!this.#isUntold(value)) value = memberOf(value, key) ?? null;
    return value;
  }

  #told(path: string): Json {
    const value = this.#valueAt(path);
    if (this.#isUntold(value)) throw new UntoldValue(path);
    return value;
  }

  #isUntold(value: Json): boolean {
    return typeof value === 'string' && (holdsHidden(value) || isKeptSecret(value) || this.#isUnknown(value));
  }
}

/** Returns `fallback` if `read` meets a value that is not known. */
export function orIfUntold<Result>(read: () => Result, fallback: Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof UntoldValue) return fallback;
    throw error;
  }
}

/** Units that no table has. They differ if the `sizes` do, so that a report can tell of a resize. */
export function unlisted(...sizes: readonly Json[]): Units {
  return { [JSON.stringify(sizes)]: 1 };
}

export function isUnlisted(unit: string): boolean {
  return unit.startsWith('[');
}

export function unpricedPart(name: string): Part {
  return { name, units: unlisted(), assumes: [], groups: [] };
}

/** Several parts that share their assumptions. If they can't be told, they are one unpriced part of this name. */
export function parts(name: string, count: (assume: Assume) => readonly Part[]): readonly Part[] {
  const assumes: string[] = [];
  const assume: Assume = (value, words) => {
    assumes.push(words);
    return value;
  };
  const counted = orIfUntold(() => count(assume), null) ?? [unpricedPart(name)];
  return counted.map((one) => ({
    ...one,
    groups: [name, ...one.groups],
    assumes: [...assumes, ...one.assumes],
  }));
}

/** One part, or none if `count` returns false. */
export function part(name: string, count: (assume: Assume) => Units | false): readonly Part[] {
  return parts(name, (assume) => {
    const units = count(assume);
    return units === false ? [] : [{ name, units, assumes: [], groups: [] }];
  });
}

export function times(factor: number, each: readonly Part[]): readonly Part[] {
  return each.map((one) => ({ ...one, units: mapMembers(one.units, (quantity) => quantity * factor) }));
}

/** Tells apart the parts of several members, such as a cluster's pools. */
export function partsOfMember(member: string, all: readonly Part[]): readonly Part[] {
  const named = (name: string) => `${name} of ${member}`;
  return all.map((one) => ({ ...one, name: named(one.name), groups: one.groups.map(named) }));
}

export function inPlace(place: string, all: readonly Part[]): readonly Part[] {
  return all.map((one) => ({ ...one, place }));
}

/** The parts of a pool's or a group's members. Without a `count` they have no price, but a report can tell of a resize. */
export function members(name: string, count: number | null, each: readonly Part[]): readonly Part[] {
  if (count !== null) return times(count, each);
  return [{ ...unpricedPart(name), units: unlisted(...each.map(({ units }) => units)), remark: 'their number varies' }];
}

interface Scaling {
  /** The group's, as `BilledResource` has it. */
  readonly change: string | null;
  readonly noun: string;
  readonly least: number;
  /** 0 if the cloud has not told it. */
  readonly live: number;
}

/** A live group that is an orphan, or is deleted, counts its live size. Null for any other that may scale to 0. */
export function autoscaledSize({ change, noun, least, live }: Scaling, assume: Assume): number | null {
  if ((change === 'none' || change === 'delete') && live > least) return assume(live, `its present size of ${live}`);
  return least === 0 ? null : minimumOf(least, noun, assume);
}

/** An autoscaled group counts its minimum. */
export function minimumOf(count: number, noun: string, assume: Assume): number {
  return assume(count, `the minimum of ${count} ${noun}${count === 1 ? '' : 's'}`);
}
