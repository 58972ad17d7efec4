import type { ElementChanges, FieldHistory, KeptField } from '../../../../core/changes/change.ts';
import type { EmptyValue, FieldMemory, SettledNull, Spelling, UnsentEdit } from '../../../../core/log/facts.ts';
import { hideAt, undeclaredPayloads } from '../../../../core/secrets/env-and-header-values.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  memberOf,
  setMember,
} from '../../../../core/values/value.ts';
import type { FieldInResource } from '../model/defaults.ts';
import type { Field } from '../model/field.ts';
import { isNamed, type NamedPaths } from '../model/named-paths.ts';

// The types of the three-way merge: its input, one field of a resource, and the result for that field.

export interface MergeInput {
  readonly schema: Field;
  /** The resource's full name, on which some defaults depend. */
  readonly name: string;
  /** The fields of the newest fact; undefined without one. */
  readonly applied: JsonObject | undefined;
  readonly declared: JsonObject;
  readonly live: JsonObject;
  /** The values that the update sets or clears, once a first pass has found them. */
  readonly patch?: JsonObject;
  readonly createOnly: readonly string[];
  readonly namedCreateOnly: NamedPaths;
  /** Null if the fact is another stack's, so that nothing counts as dropped. */
  readonly history: FieldHistory | null;
  /** The newest fact's memory, whichever stack wrote it. */
  readonly memory?: FieldMemory | undefined;
  /** The paths that the step has stopped managing. They count as never applied. */
  readonly letGo: readonly string[];
  /** The top-level fields that have steps of their own. This step neither prunes nor watches them. */
  readonly ofParts: readonly string[];
  /** Keys of `labels` that left the playbook. They are removed without `--prune`. */
  readonly droppedLabels: readonly string[];
  /** The paths of other people's elements in shared lists that `--revert` removes. */
  readonly droppedElements: readonly string[];
  /** The live elements that stay for other steps, even if this step has applied them. */
  readonly sparedElements?: readonly Json[] | undefined;
  readonly spellings: readonly Spelling[];
  /** Google's answers to the step's nulls, from the log and from the current write. */
  readonly nulls: readonly SettledNull[];
  /** The clears that Google has ignored, and that are not sent again. */
  readonly ignoredClears: readonly UnsentEdit[];
  /** The step's `revision` differs from the last applied one. */
  readonly hasNewRevision: boolean;
  /** The live resource is the outcome of this run's create. */
  readonly isCreated: boolean;
  /** `next` gets the live spelling of each unchanged value. Such a result is for judging, and is never sent. */
  readonly keepsLiveSpelling?: boolean;
  /** The declared values have just been sent, so they count as applied where Google does not return them. */
  readonly isWritten: boolean;
  /** The declared values are those of an apply that has succeeded. */
  readonly isApplied?: boolean | undefined;
  /** The declared fields that the create had to leave out, and that no update has sent since. */
  readonly leftOut?: readonly string[] | undefined;
  /** Null if empty values are only compared with the last applied ones, as under `exec`. */
  readonly emptyValues: EmptyValues | null;
  /** Whether a separate step declares this element of a guarding list (see model/guarding-lists.ts). */
  hasOwnStep(list: string, key: string): boolean;
  /** The baseline's elements of a guarding list, with their keys, less those that a step has deleted since. */
  rememberedEntries(list: string): readonly (readonly [string, JsonObject])[];
  numberOf(projectId: string): string | undefined;
  /** Whether a declared reference stands for the live value, as a named address does for its number. */
  resolvesTo(declared: string, live: string, field: Field): boolean;
  /**
   * Whether an update can clear this field. A required field can be cleared only together with its object
   * (`withObject`).
   */
  canClear(node: FieldNode, withObject?: boolean): boolean;
  /** A live value without its secrets. */
  conceal(live: Json, field: Field): Json;
  /** Compares the secret that is declared at `keys`. Undefined: it can't be compared. */
  sameSecret?(keys: readonly string[], live: Json): boolean | undefined;
  /** The value that a request has for the secret that is declared at `keys`. */
  secretAt?(keys: readonly string[]): Json | undefined;
}

/** The history of a step's empty values, which Google's responses may omit. */
interface EmptyValues {
  readonly remembered: readonly EmptyValue[];
  /** No create request has sent the step's values. */
  readonly mayBeUnsent: boolean;
  /** After a create: the top-level fields that its request had. An update has yet to send the others. */
  readonly createdWith?: readonly string[] | undefined;
  /** The paths of the empty values that no update can set. */
  readonly unsendable: readonly string[];
}

/** One field or list element, with its last applied and its live value. */
export interface FieldNode extends FieldInResource {
  readonly outer?: FieldNode | undefined;
  /** The path that reports and facts show: `template.containers[app].image`. */
  readonly path: string;
  /** See `Leaf`. */
  readonly appliedPath: string;
  /** The keys that lead to the field in the declaration, with list positions. */
  readonly keys: readonly string[];
  /** The keys of the outermost list around the field. A request writes that list whole. */
  readonly list: readonly string[] | null;
  /** Null if the fact has no value here; undefined if there is no fact to tell. */
  readonly applied: Json | undefined;
  /** The entries of `create_only` whose names fit the elements around the field. */
  readonly named: NamedPaths;
  readonly isElement?: boolean;
  /** The node is inside a field that Google need not return. */
  readonly isInputOnly?: boolean;
  /** `live` holds the last applied value, because Google does not return this field. */
  readonly isAssumed?: boolean;
  /** The node is inside a list element that the update adds. */
  readonly isNew?: boolean;
  /** The node is inside a list element that replaces an applied one. */
  readonly isRewritten?: boolean;
  /** The node is inside a dropped object that may be cleared whole, so a default in it counts like any value. */
  readonly goesWithObject?: boolean;
}

/** A difference that the update removes. */
export interface Changed {
  readonly kind: 'changed';
  readonly node: FieldNode;
  readonly before: Json;
  readonly after: Json;
  /** The path of the immutable field that forbids the change: this field, or one around it. */
  readonly fixedAt: string | null;
  /** The step does not name the field; the merge clears it. */
  readonly isImplied: boolean;
  /** The step asks for the default: by `null`, or by a zero that Google takes for it. */
  readonly isNull?: boolean;
  /** The change sets an empty value where the resource has none. */
  readonly isEmpty?: boolean;
  /** See `Leaf`. */
  readonly unsetPath?: string;
  readonly elements?: ElementChanges;
}

/** Why a dropped field stays live. */
export type Stay = 'not pruning' | 'old fact' | 'safeguard' | 'risky default' | 'kept zero' | 'fixed';

/** An undeclared value that Google derived from the field `source`, and that the update moves along with it. */
interface Derived extends Pick<Changed, 'node' | 'before' | 'after'> {
  readonly kind: 'derived';
  readonly path: string;
  readonly source: string;
}

export type MergeNote =
  | Changed
  | Derived
  /** A person's value in a field that Google would derive. */
  | { readonly kind: 'chosen'; readonly path: string }
  /** A person's value that matches the old value of the changed field `source`. It stays. */
  | { readonly kind: 'left behind'; readonly path: string; readonly source: string }
  /** A field that left the playbook. `stays` is null if the update clears it. */
  | (Omit<KeptField, 'way'> & { readonly kind: 'dropped'; readonly stays: Stay | null })
  | ({ readonly kind: 'remembered' } & NonNullable<FieldMemory['dropped']>[number])
  /** The live value is kept in place of the declared one. `cause` is null under `create_only`. */
  | { readonly kind: 'yielded'; readonly node: FieldNode; readonly actual: Json; readonly cause: string | null }
  | { readonly kind: 'empty'; readonly value: EmptyValue }
  /** The resource lacks a declared value of a newer member, and that is no change. Google may have ignored it. */
  | { readonly kind: 'unreturned'; readonly path: string }
  /** The resource lacks a declared empty value, and no update can set it. */
  | { readonly kind: 'unsendable'; readonly path: string; readonly declared: Json }
  /** A fact has `declared`, but no request had it. The field has `actual`, and `usual` is its default. */
  | {
      readonly kind: 'only recorded';
      readonly path: string;
      readonly declared: Json;
      readonly actual: Json;
      readonly usual: Json;
    }
  | { readonly kind: 'null'; readonly value: SettledNull }
  /** A live value that no step has declared stays. `isDefault` is set only inside a dropped object. */
  | { readonly kind: 'carried'; readonly path: string; readonly isDefault?: boolean }
  | { readonly kind: 'doubtful'; readonly path: string; readonly carried: readonly string[] }
  /**
   * `spelled`: the live string is a known normalised value of the declared one. `respelled`: it differs, and may be
   * one.
   */
  | { readonly kind: 'spelled'; readonly spelling: Spelling }
  | { readonly kind: 'respelled'; readonly spelling: Spelling };

/** The merge's result for one field. Undefined stands for no value. */
export interface Merged {
  /** The value after the update. It holds undeclared live values, so it is sent but never shown or logged. */
  readonly next: Json | undefined;
  /** The managed part of `next`, with `null` for each member that is cleared. */
  readonly managed: Json | undefined;
  /** The managed part of the live value, as Google returned it. */
  readonly seen: Json | undefined;
  /** Like `seen`, but as declared where the live value satisfies the step. A changed list element stays as seen. */
  readonly normalized: Json | undefined;
  readonly findings: readonly MergeNote[];
}

export function ofKind<Kind extends MergeNote['kind']>(findings: readonly MergeNote[], kind: Kind) {
  return findings.filter((finding): finding is Extract<MergeNote, { kind: Kind }> => finding.kind === kind);
}

export function isChanged({ findings }: Pick<Merged, 'findings'>): boolean {
  return findings.some(({ kind }) => kind === 'changed');
}

export function isCreateOnly({ createOnly }: MergeInput, { field, named, isElement }: FieldNode): boolean {
  return createOnly.includes(field.path) || isNamed(named, field, isElement);
}

export function changed(node: FieldNode, before: Json | undefined, after: Json | undefined): Changed {
  const fixedAt = node.field.isFixed ? node.field.path : null;
  return { kind: 'changed', node, before: before ?? null, after: after ?? null, fixedAt, isImplied: false };
}

export function childNode(object: FieldNode, key: string): FieldNode {
  const field = object.field.at(key);
  const live = memberOf(object.live, key) ?? undefined;
  // An API that fills in every switch returns `false` for a write-only one, whatever was sent.
  const isFiller =
    live === false && field.isWriteOnly && field.hasPresence && field.rules.service.hidesPresence && !object.isAssumed;
  return {
    field,
    outer: object,
    list: object.list,
    named: object.named,
    path: object.path === '' ? key : `${object.path}.${key}`,
    appliedPath: object.appliedPath === '' ? key : `${object.appliedPath}.${key}`,
    keys: [...object.keys, key],
    applied: object.applied === undefined ? undefined : (memberOf(object.applied, key) ?? null),
    live: isFiller ? undefined : live,
    declared: undefined,
    isElement: false,
    isInputOnly: object.isInputOnly || field.isWriteOnly || field.isIn('notReturned'),
    isAssumed: object.isAssumed === true,
    isNew: object.isNew === true,
    isRewritten: object.isRewritten === true,
    goesWithObject: object.goesWithObject === true,
  };
}

/** The result for a field that keeps its live value, which no step manages. */
export function kept({ live, field }: FieldNode, findings: readonly MergeNote[]): Merged {
  const next = live !== undefined && isSentBack(field) ? sentBack(live, field) : undefined;
  return { next, managed: undefined, seen: undefined, normalized: undefined, findings };
}

/** Whether the last applied values have this same value here. `drift` declares those values themselves. */
export function isAsApplied({ history, applied }: MergeInput, node: FieldNode, declared: Json): boolean {
  if (history !== null && applied === undefined) return true;
  return declared === null ? hasAppliedNull(node) : jsonEquals(node.applied, declared);
}

/** `applied` is also null for a field that the fact lacks. */
function hasAppliedNull({ outer, keys, applied }: FieldNode): boolean {
  if (applied !== null || outer === undefined) return false;
  return memberOf(outer.applied, keys.at(-1) ?? '') === null || hasAppliedNull(outer);
}

/** Builds an object's result from the results of its members. */
export function joinMembers(members: readonly (readonly [string, Merged])[]): Merged {
  const [next, managed, seen, normalized] = [{}, {}, {}, {}];
  const findings: MergeNote[] = [];
  for (const [key, member] of members) {
    if (member.next !== undefined) setMember(next, key, member.next);
    if (member.managed !== undefined) setMember(managed, key, member.managed);
    if (member.seen !== undefined) setMember(seen, key, member.seen);
    if (member.normalized !== undefined) setMember(normalized, key, member.normalized);
    for (const finding of member.findings) findings.push(finding);
  }
  return { next, managed, seen, normalized, findings };
}

/** The live value as a plan may show it. */
export function shownLive(input: MergeInput, { live, field }: FieldNode): Json | undefined {
  if (live === undefined) return undefined;
  const shown = input.conceal(field.writablePart(live), field);
  return withoutPayloads(shown, field.path, input.declared, input.applied ?? null);
}

/** The part of a resource at `path`, without the payloads in fields that none of `declared` has. */
export function withoutPayloads(part: Json, path: string, ...declared: readonly Json[]): Json {
  const inPlace = {};
  setMember(inPlace, path, part);
  return memberOf(hideAt(inPlace, undeclaredPayloads(inPlace, ...declared)), path) ?? null;
}

/** The part of a live value that an update sends back. */
export function sentBack(live: Json, field: Field): Json {
  if (Array.isArray(live)) return live.map((item) => sentBack(item, field.item));
  if (!isJsonObject(live)) return live;
  const members = Object.entries(live).filter(([key]) => isSentBack(field.at(key)));
  return Object.fromEntries(members.map(([key, value]) => [key, sentBack(value, field.at(key))]));
}

export function isSentBack(field: Field): boolean {
  return !field.isOutputOnly && !field.isIn('notSentBack');
}
