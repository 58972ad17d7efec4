// How a child is named in the log, and how its description says who wrote it.
import {
  canonicalJson,
  displayObject,
  isKnown,
  sha256Hex,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { CLOUD_KIND } from '../cloud-kind.ts';
import { isId } from '../inputs/formats.ts';
import type { Parent } from '../kind-types.ts';
import type { Item } from '../live-resource.ts';
import type { ChildKind } from './child.ts';

/** A child's id in the log. A delete step has no input, so the id must lead to the parent. */
export function childId({ kind, id }: Parent, key: string): string {
  return `${kind.kind}/${id}/${key}`;
}

/** Null unless the id is one of this kind. It comes from a log, so it is checked before it enters a command. */
export function parseChildId(definition: ChildKind, text: string | null): { parent: Parent; key: string } | null {
  const [kind, id = '', ...key] = text?.split('/') ?? [];
  const parent = parentsOf(definition).find((one) => one.kind.kind === kind);
  return parent === undefined || !isId(id) ? null : { parent: { ...parent, id }, key: key.join('/') };
}

export function parentsOf({ dependencies, child }: ChildKind): readonly Omit<Parent, 'id'>[] {
  const declarable = dependencies.filter(({ field }) => child.parents.includes(field));
  const cloud = child.cloudField === undefined ? [] : [{ kind: CLOUD_KIND, field: child.cloudField }];
  return [...declarable.map(({ kind, field }) => ({ kind, field })), ...cloud];
}

/** Null for a delete step. The id is empty while it is unknown. */
export function declaredParent(definition: ChildKind, desired: ValueObject): Parent | null {
  const parent = parentsOf(definition).find(({ field }) => field in desired);
  return parent === undefined ? null : { ...parent, id: textAt(desired, parent.field) };
}

/** Null while a field of the key is unknown. */
export function declaredKey({ child, fieldRules }: ChildKind, desired: ValueObject): string | null {
  const isOpen = Object.entries(desired).some(([key, value]) => fieldRules[key] === 'fixed' && !isKnown(value));
  return isOpen ? null : (child.keyOf?.(displayObject(desired)) ?? '');
}

export interface Marker {
  /** A digest of the step's URN. */
  readonly step: string;
  /** A digest of the desired values, in which every secret is redacted. */
  readonly spec: string;
  readonly nonce: string;
  /** The digests of the entries that a secret's version has written. */
  readonly entries?: readonly string[];
  /** For a secret's version: a key's step has added it. */
  readonly storesKey?: boolean;
}

const DIGITS = 20;
const MARKER =
  /^infra step=([0-9a-f]{20}) spec=([0-9a-f]{20}) operation=([0-9a-f]{32})(?: (entry|key)=([0-9a-f,]{20,}))?$/;

export function shortDigest(value: ValueObject | string | null): string {
  return sha256Hex(canonicalJson(value)).slice(0, DIGITS);
}

export function markerText({ step, spec, nonce }: Marker): string {
  return `infra step=${step} spec=${spec} operation=${nonce}`;
}

/** The usual entries of a static key. A marker in the cloud that lists no entries stands for these. */
export const STATIC_KEY_ENTRIES = { id_entry: 'access_key_id', value_entry: 'secret_access_key' };
const STATIC_KEY_DIGESTS = Object.values(STATIC_KEY_ENTRIES).map(shortDigest);

/** The description of a version with these entries, which a version's step (`entry`) or a key's step adds. */
export function withEntries(marker: string, sort: 'entry' | 'key', entries: readonly string[]): string {
  const digests = entries.map(shortDigest).join(',');
  return sort === 'key' && digests === STATIC_KEY_DIGESTS.join(',') ? marker : `${marker} ${sort}=${digests}`;
}

export function markerOf({ description = '' }: Pick<Item, 'description'>): Marker | null {
  const [, step, spec, nonce, sort, entries] = MARKER.exec(description) ?? [];
  if (step === undefined || spec === undefined || nonce === undefined) return null;
  return { step, spec, nonce, entries: entries?.split(',') ?? STATIC_KEY_DIGESTS, storesKey: sort !== 'entry' };
}
