// The table that says what accounts for an edit. An edit that no row accounts for is open.

import { isModifier } from '../../core/changes/differences.ts';
import type { FieldRole } from '../../core/changes/edit-evidence.ts';
import { touches, type Unsent } from '../../core/changes/edits-since-apply.ts';
import type { Owned } from '../../core/log/fold.ts';
import { memberAt } from '../../core/value-paths.ts';
import { NameIndex } from '../../ownership/uses/names-in-text.ts';
import { otherClaims } from '../facts/log-entries.ts';
import type { Prepared } from '../prepare/prepare.ts';
import type { FoundEdit } from './find-edits.ts';
import type { ReadEvidence } from './read-evidence.ts';
import { isSent } from './request-evidence.ts';
import { type ClaimedStep, whyUnsent } from './stated-reasons.ts';

export interface EditedStep extends ClaimedStep {
  readonly prepared: Prepared;
  readonly read: ReadEvidence;
}

interface Case extends EditedStep {
  readonly edit: FoundEdit;
  readonly role: FieldRole | null;
  /** The words of the one warning, if the kind knows why such an edit is not sent. */
  readonly why: Unsent | null;
}

/**
 * - `sent`: it has arrived once the write succeeds.
 * - `settled`: there is nothing to send, and nothing to say.
 * - `explained`: it is not sent. The plan warns once, if there are words for that.
 */
type Verdict = 'sent' | 'settled' | 'explained' | 'open';

/** The first row that holds decides. A row is for all kinds, and asks no merge whether a value is unchanged. */
const ACCOUNTS: readonly (readonly [Verdict, (one: Case) => boolean])[] = [
  ['sent', ({ run, read, edit }) => isSent(run, read.raw, edit)],
  ['settled', ({ read, edit }) => read.shows(edit)],
  ['explained', ({ role }) => role === 'create_only' || role === 'displaced'],

  ['open', ({ edit }) => edit.isRecorded],
  ['open', ({ role }) => role === 'kept' || role === 'kept key'],
  ['open', ({ why, role, read, edit }) => (why !== null || role === 'access') && read.dangerOf(edit) !== null],
  ['open', ({ role, edit }) => role === 'access' && edit.after !== null],
  ['open', (one) => isRemovedOption(one) && namesPrunedResource(one)],

  ['explained', ({ why }) => why !== null],
  ['explained', ({ role }) => role !== null],
  ['explained', isShownAsDropped],
  ['explained', isKeptByOtherStack],
];

export interface Account extends Pick<Case, 'edit' | 'why' | 'read'> {
  readonly verdict: Verdict;
}

export function accountFor(step: EditedStep, edit: FoundEdit): Account {
  const role = roleOf(step, edit);
  const one = { ...step, edit, role, why: role === 'displaced' ? null : whyUnsent(step, edit) };
  const [verdict = 'open'] = ACCOUNTS.find(([, holds]) => holds(one)) ?? [];
  return { ...one, verdict };
}

function roleOf({ run, read }: EditedStep, edit: FoundEdit): FieldRole | null {
  const { declaration, catalogue, spec } = run.item;
  const [top = '', inner] = edit.keys;
  const isDisplaced = () => catalogue.updates.alternativesTo(spec.resourceType, top).some((key) => key in run.desired);
  const isOwnLabel = inner !== undefined && catalogue.labels?.marks[top]?.(inner) === true;
  const own = read.raw.roleOf?.(edit);
  if (own !== undefined) return own;
  if (declaration.fields[top] === 'identity') return 'identity';
  if (isOwnLabel || (isModifier(top) && edit.after === null)) return 'steering';
  return !(top in run.desired) && isDisplaced() ? 'displaced' : null;
}

function isRemovedOption({ edit: { keys, after } }: Case): boolean {
  return keys[0] === '@options' && after === null;
}

/** Whether the former value names a resource of the stack that no step declares any more. */
function namesPrunedResource({ prepared, run: { ownership, stack }, edit }: Case): boolean {
  const urns = [...prepared.declared.values()].flatMap(({ declaration }) => declaration.urn ?? []);
  const declared = new Set(urns.map((urn) => ownership.keyOf(urn)));
  const idOf = (urn: string) => ownership.model.owned.get(urn)?.resourceId ?? null;
  const names = new NameIndex<Owned>();
  for (const owned of ownership.model.owned.values()) {
    if (owned.stack !== stack || declared.has(ownership.keyOf(owned.urn))) continue;
    for (const name of ownership.catalogues.get(owned.provider)?.uses.namesOf(owned, idOf) ?? [])
      names.add(name, owned);
  }
  return names.mentionedIn(edit.before).length > 0;
}

/** Whether the plan lists the field as dropped, and keeps it. `Change.kept` tells whether it is open all the same. */
function isShownAsDropped({ live: { change, warnings }, run, edit }: Case): boolean {
  const kept = change.dropped.filter(({ path }) => !change.leaves.some((leaf) => leaf.path === path));
  if (touches(edit, kept)) return edit.after === null || Array.isArray(edit.after);
  // A resource that is found by all its fields has one warning for the top-level ones that have left its step.
  const isOfAll = warnings.some(({ code, inReport }) => code === 'FIELD_DROPPED' && inReport?.field === undefined);
  return isOfAll && !((edit.keys[0] ?? '') in run.desired);
}

/** A removed field stays while another stack that shares the resource declares it. */
function isKeptByOtherStack({ run, edit: { keys, after } }: Case): boolean {
  return after === null && otherClaims(run).some(({ lastDesired }) => memberAt(lastDesired, keys) != null);
}
