import { type Json, type JsonObject, memberOf, objectOf } from '../../../../src/core/values/value.ts';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';

/** A change past `infra`: another value at one place of an emulator's state. */
export interface Edit {
  readonly keys: readonly string[];
  readonly value: Json;
  /** The API's table has the field, and the step does not declare it. */
  readonly isUndeclared?: boolean;
  /** The field as a plan names it, without list positions. */
  readonly field?: string;
}

/** An entry of `log owned`. */
export interface Owned {
  readonly urn: string;
  readonly resource_type: string;
  readonly resource_id: string;
  readonly last_desired: JsonObject;
}

/** An emulator with one fixture's playbook. */
export interface FixtureCloud {
  readonly cloud: AnyCloud;
  state(): JsonObject;
  setState(state: Json): void;
  /** One edit for each settable field. */
  editsOf(owned: Owned, state: JsonObject): readonly Edit[];
}

/** A position past a list's end adds an element. */
export function edited(holder: Json | undefined, { keys: [key, ...rest], value }: Edit): Json {
  if (key === undefined) return value;
  if (Array.isArray(holder))
    return holder.toSpliced(Number(key), 1, edited(holder[Number(key)], { keys: rest, value }));
  return { ...objectOf(holder), [key]: edited(memberOf(holder, key), { keys: rest, value }) };
}

/** The edits of one record. Each key of `values` is a path with dots. */
export function editsAt(record: readonly string[], values: JsonObject): readonly Edit[] {
  return Object.entries(values).map(([path, value]) => ({ keys: [...record, ...path.split('.')], value }));
}

/** Alike resources have the same kinds of change. */
export function kindOf({ resource_type: type }: Owned, { keys }: Edit): string {
  const fields = keys.slice(2).filter((key) => !/^\d+$|^[a-z\d]{20}$|\//.test(key));
  return `${type} ${fields.join('.')}`;
}
