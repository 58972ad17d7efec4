// The whole resource before and after an update, as Google holds it. Policies and dangers judge these two sides.

import { hideAt, undeclaredPayloads } from '../../../../core/secrets/env-and-header-values.ts';
import { type Keys, mapLeaves, memberAt, withValue } from '../../../../core/value-paths.ts';
import { isHidden } from '../../../../core/values/redaction-marks.ts';
import {
  isJsonObject,
  isKnown,
  type Json,
  type JsonObject,
  jsonEquals,
  memberOf,
  objectOf,
  setMember,
} from '../../../../core/values/value.ts';
import { mergePatch } from '../../tables/tables.ts';
import type { Field } from '../model/field.ts';
import type { Resource } from '../model/resource.ts';
import { type Decided, editToShow, topLevelKeys } from '../write/edit.ts';
import { type Changed, isSentBack, type Merged, type MergeInput, ofKind } from './field-node.ts';
import { fitsIn, merge } from './merge.ts';
import { type Fits, pairRest, pairSurely } from './pair-list-elements.ts';
import { isUnanswered } from './unsent-edits.ts';

export interface WrittenFields {
  /** The top-level fields that an update sends, with the live members that it keeps. A cleared member is `null`. */
  readonly written: JsonObject;
  /** The declared values among them, in the same places. */
  readonly sent: JsonObject;
}

/** The `live` resource, with those of a step's `values` that Google never returns. */
export function withUnreturned(live: JsonObject, values: JsonObject, input: MergeInput): JsonObject {
  return objectOf(
    completed(live, values, input.schema, { fits: fitsIn(input), takes: isUnanswered, addsObjects: true }),
  );
}

/** `live` is the live resource without its secrets. Values of the step may have become known since `decided`. */
export function writeOf(resource: Resource, decided: Decided, live: JsonObject): WrittenFields {
  const { schema, fields, desired } = resource;
  const input = { ...decided.input, declared: fields, keepsLiveSpelling: true };
  const merged = merge(input);
  const fits = fitsIn(input);
  const unknown = Object.keys(fields).filter((key) => !isKnown(desired[key] ?? null));
  const keys = [...topLevelKeys(editToShow(resource, { ...decided, input, merged })), ...unknown];
  const sent = withoutYielded(merged);
  const next = completed(concealed(input, merged, sent), live, schema, { fits, takes: (field) => !isSentBack(field) });
  // The merge may take a placeholder for the live value.
  const withUnknowns = mergePatch(objectOf(next), pick(fields, unknown));
  const cleared = ofKind(merged.findings, 'changed').filter(clearsMember);
  const written = cleared.reduce((rest, { node }) => withValue(rest, node.keys, null), pick(withUnknowns, keys));
  return { written, sent: pick(sent, keys) };
}

function pick(fields: JsonObject, keys: Keys): JsonObject {
  return Object.fromEntries(keys.map((key) => [key, memberOf(fields, key) ?? null]));
}

/** An empty string or list clears a field too. In a map it is a value. */
function clearsMember({ node: { field, isElement }, after }: Changed): boolean {
  if (isElement || field.isEntry || field.type === 'any') return false;
  return after === null || after === '' || jsonEquals(after, []);
}

function withoutYielded({ managed, findings }: Merged): JsonObject {
  return ofKind(findings, 'yielded').reduce((rest, { node }) => withValue(rest, node.keys, null), objectOf(managed));
}

/** The merged resource without its secrets. A plain value that the step has `sent` stays, even in a write-only field. */
function concealed(input: MergeInput, { next = {} }: Merged, sent: JsonObject): Json {
  const payloads = undeclaredPayloads(next, input.declared, input.applied ?? null);
  const hidden = hideAt(input.conceal(next, input.schema), payloads);
  return mapLeaves(hidden, (leaf, keys) => (isHidden(leaf) ? (memberAt(sent, keys) ?? leaf) : leaf)) as Json;
}

interface Completion {
  readonly fits: Fits;
  takes(field: Field): boolean;
  /** A member that it takes also brings the objects around it. */
  readonly addsObjects?: true;
}

/** Adds the members of `other`, at any depth, that the completion `takes` and that `value` lacks or hides. */
function completed(value: Json | undefined, other: Json, field: Field, how: Completion): Json | undefined {
  if ((value === undefined || isHidden(value)) && how.takes(field)) return other;
  if (Array.isArray(value) && Array.isArray(other)) return completedList(value, other, field, how);
  if (!isJsonObject(other) || !(isJsonObject(value) || (value === undefined && how.addsObjects))) return value;
  const members = { ...value };
  for (const [key, item] of Object.entries(other)) {
    const member = item === null ? undefined : completed(memberOf(value, key), item, field.at(key), how);
    if (member !== undefined) setMember(members, key, member);
  }
  return value === undefined && Object.keys(members).length === 0 ? undefined : members;
}

function completedList(list: readonly Json[], other: readonly Json[], field: Field, how: Completion): Json {
  if (!list.some(isJsonObject)) return list;
  const pairs = pairRest(field, other, list, pairSurely(field, other, list, how.fits), how.fits);
  const partners = new Map([...pairs].map(([theirs, ours]) => [ours, other[theirs] ?? null]));
  return list.map((item, at) => completed(item, partners.get(at) ?? null, field.item, how) ?? null);
}
