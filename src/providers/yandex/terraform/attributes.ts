// The shape of a file in kinds/, and the functions with which it reads a state's attributes.

import { secondsIn } from '../../../core/text/durations.ts';
import { isJsonObject, type Json, type JsonObject, objectOf, textAt } from '../../../core/values/value.ts';
import type { Instance } from '../../kit/terraform/document.ts';
import type { Counterpart } from '../../kit/terraform/explain-types.ts';
import { objectsIn } from '../../kit/terraform/json.ts';
import { GIB } from '../yc/response-schemas.ts';

type ByName<T> = Readonly<Record<string, T>>;
type KeysOf = Counterpart['keysOf'];

/** `values` are a resource's attributes, in the shapes that Terraform's provider stores. */
export interface TerraformKind {
  /** The type that an `import` block takes. */
  readonly type: string;
  /** Its further types, each with the keys in which it differs. */
  readonly otherTypes?: ByName<Partial<TerraformKind>>;
  /** Terraform's provider has no importer for it. */
  readonly lacksImport?: true;
  /** `infra import` leaves it out, because a step would make a new secret. */
  readonly isLeftOut?: true;
  /** Gives the members of `yc`'s JSON that Terraform has under other names or in another form. */
  readonly row?: (values: JsonObject) => JsonObject;
  /** The rows of the kind's further list. */
  readonly details?: (values: JsonObject) => Json;
  /** Adds what separate resources write into it, such as a group's rules. */
  readonly withParts?: (values: JsonObject, all: readonly Instance[]) => JsonObject;
  /** For a child: its field and Terraform's attribute that have the parent's id. */
  readonly parent?: readonly [field: string, attribute: string];
  /** For a child: its rows in the parent's list. `parent` is empty unless the state has it. */
  readonly rows?: (values: JsonObject, parent: JsonObject) => readonly JsonObject[];
  /** For a child: the sign between its parent's id and its key, in an `import` block. */
  readonly idSeparator?: string;
  /** Fields that no read shows for a resource that Terraform made, so that they always come from the state. */
  readonly fromState?: readonly string[];
  /** Settings that no input declares, and the values that Terraform stores for them where nobody chose one. */
  readonly undeclarable?: readonly string[];
  readonly usual?: JsonObject;
  /**
   * For `drift`: the fields and settings that `row` carries, with their attributes. If an older provider lacks one,
   * its state does not say that the field is empty. A path that ends with a dot gets the member's key.
   */
  readonly converted?: ByName<string>;
  /** The settings that it does not carry. They are compared only while their attribute is empty. */
  readonly unconverted?: ByName<string>;
  /** The live values that the state stores as no value. A change is from the first of them. */
  readonly unset?: ByName<readonly string[]>;
  /** The attribute that has its `codeId`, and the field under which a report shows that. */
  readonly code?: { readonly attribute: string; readonly field: string };
  /** The fields that only `drift` takes from the state. */
  readonly fields?: (values: JsonObject) => JsonObject;
  /** The paths of the live fields that these attributes can't be compared with. */
  readonly unsure?: (values: JsonObject, fields: JsonObject) => readonly (string | false)[];
  /** For `explain`: the arguments that an import reads into no live field, and the fields that a person writes. */
  readonly unread?: ByName<readonly string[]>;
  /** The settings that no input declares, each with the keys by which people ask for it. */
  readonly unsupported?: ByName<RegExp>;
  readonly notes?: readonly string[];
  /** The types that `withParts` reads. By default, their arguments lead to the same keys as the kind's own. */
  readonly parts?: ByName<{ note: string; keysOf?: (path: readonly string[], own: KeysOf) => readonly string[] }>;
  /** The advice for related types that have no counterpart. */
  readonly instead?: ByName<string>;
}

/** For fields that have their attributes' names. */
export const named = (...keys: readonly string[]) => Object.fromEntries(keys.map((key) => [key, key]));
export const blockOf = (blocks: Json | undefined) => objectOf([blocks].flat()[0]);
export const inBytes = (gib: Json | undefined) => Number(gib) * GIB;
export const inZone = (place: JsonObject) => ({ ...place, zone_id: textAt(place, 'zone') });

/** Null for a block that the state lacks. The provider's newer types store a single block without a list. */
export function optionalBlock(blocks: Json | undefined): JsonObject | null {
  return objectsIn([blocks ?? null].flat())[0] ?? null;
}

/** Converts `8760h0m0s`, `90s` or `90` to seconds. */
export function inSeconds(duration: Json | undefined): string | null {
  const total = secondsIn(String(duration ?? ''));
  return total === 0 ? null : `${total}s`;
}

/** In these maps and documents, an empty string is a value. */
const FREE_FORM = ['labels', 'node_labels', 'environment', 'policy'];

const isUnset = (value: Json) => value === null || (typeof value === 'string' && /^(\w+_UNSPECIFIED)?$/.test(value));

export function withoutUnset(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutUnset);
  if (typeof value !== 'object' || value === null) return value;
  const members = Object.entries(value).filter(([, member]) => !isUnset(member));
  return Object.fromEntries(
    members.map(([key, member]) => [key, FREE_FORM.includes(key) ? member : withoutUnset(member)]),
  );
}

/** Whether the state's provider did not know the attribute. Below an empty block, every attribute is known and empty. */
export const lacks = (values: JsonObject, path: string) => attributeAt(values, path) === undefined;

/** The provider's newer types store a single block without a list. */
export function attributeAt(values: JsonObject, path: string): Json | undefined {
  return path.split('.').reduce<Json | undefined>((holder, key) => {
    if (Array.isArray(holder)) return holder[Number(key)] ?? null;
    return isJsonObject(holder) && key !== '0' ? holder[key] : holder;
  }, values);
}

export function hasValue(values: JsonObject, path: string, usual: JsonObject = {}): boolean {
  const value = attributeAt(values, path) ?? null;
  return value !== usual[path] && isSet(value);
}

export function isSet(value: Json): boolean {
  return typeof value === 'object' ? Object.values(value ?? {}).some(isSet) : Boolean(value);
}
