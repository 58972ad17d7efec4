// Each edit of a step is in a request, shows in the raw read, or has a row in accounts.ts. Any other is open: the step's
// facts record it, and each plan names it until it ends.

import type { KeptField } from '../../core/changes/change.ts';
import { isModifier } from '../../core/changes/differences.ts';
import type { InputEdit } from '../../core/changes/edits-since-apply.ts';
import type { OpenEdit } from '../../core/changes/open-edits.ts';
import { type Diagnostic, problemKey } from '../../core/diagnostics.ts';
import type { ChangeKind, PlanStep } from '../../core/documents/plan.ts';
import { claimsOn, type Owned } from '../../core/log/fold.ts';
import { SOURCES, sourcedPlaces } from '../../core/secrets/secret-sources.ts';
import type { PresentObservation } from '../../core/steps/action-spec.ts';
import { placeText } from '../../core/value-paths.ts';
import { type Json, jsonEquals, objectOf } from '../../core/values/value.ts';
import type { WriteResult } from '../../providers/write-records.ts';
import { newestEntry } from '../facts/log-entries.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { isNamed } from '../prepare/selection.ts';
import type { DecidedStep, PlannedStep, StepRun } from '../step-run.ts';
import { type Account, accountFor } from './accounts.ts';
import { editsIn, editsOf, isUnknownAt, overlap } from './find-edits.ts';
import { ReadEvidence, type ReadOfStep } from './read-evidence.ts';
import { acceptanceWarning, isToldAsOpen, placedWarning, unsentWarnings } from './warnings.ts';

/**
 * The changes that send only the differing fields, and so may leave an edit out. Any other change sends the whole step,
 * or has its own diagnostic that says why it sends nothing.
 */
const COMPARING: readonly ChangeKind[] = ['none', 'update', 'move', 'undelete'];

/** The changes after which the step has a new resource, or none. */
const ENDING: readonly ChangeKind[] = ['create', 'replace', 'delete'];

/**
 * Sets the step's open edits, and adds the warnings of the edits that are not sent. It needs the step's requests. The
 * apply calls it again once the step's values are known.
 */
export function accountForEdits(prepared: Prepared, run: StepRun, inDoubt = valuesInDoubt(run)): void {
  const claim = claimOf(run);
  if (claim === undefined || ENDING.includes(run.change)) return;
  const kept = openKeptFields(run, claim);
  const isUnedited = inDoubt === undefined && jsonEquals(claim.lastDesired, run.declared);
  if (isUnedited && kept.length === 0 && !claim.memory?.unsent) return;
  const accepts = acceptsOpenEdits(prepared, run);
  const accepted = [...(accepts ? stillOpen(run, claim) : []), ...dangersOfAdoption(run, claim)];
  noteOnce(run, accepted.map(acceptanceWarning));
  if (accepts) return;
  const accounts = accountsOf(prepared, run, claim, inDoubt);
  // A step that records nothing opens no edit, and ends none.
  const records = accounts !== null && (run.held ?? run.item.held) === null;
  const isToldOnce = ({ verdict, edit }: Account) =>
    verdict === 'explained' || (verdict === 'open' && !records && !edit.isRecorded);
  const told = accounts?.filter(isToldOnce).flatMap(({ edit, why }) => (why === null ? [] : { edit, why }));
  noteOnce(run, unsentWarnings(run, told ?? []));
  const open = records ? accounts.filter(({ verdict }) => verdict === 'open') : [];
  const unchecked = stillOpen(run, claim).filter((edit) => !records || isUnknownAt(run.desired, edit));
  const edits = [...open.map(({ read, edit }) => openEdit(read, run.declared, edit)), ...unchecked];
  setOpenEdits(run, records && run.live ? withKept({ ...run.item, live: run.live }, run.declared, edits, kept) : edits);
}

/** A run that does not enforce the step, such as an adoption, opens no kept field, and leaves the log's open. */
function openKeptFields({ live, history }: StepRun, claim: Owned): readonly KeptField[] {
  if (history?.removals !== undefined) return live?.change.kept ?? [];
  return live === null || history?.converges ? [] : recordedKeptFields(live, claim);
}

function recordedKeptFields({ change }: PresentObservation, { memory }: Owned): readonly KeptField[] {
  return change.kept?.filter(({ path }) => memory?.unsent?.some((edit) => edit.path === path)) ?? [];
}

/** Each kept field is one open edit, in the place of any other account of it. */
function withKept(step: ReadOfStep, declared: Json, edits: readonly OpenEdit[], kept: readonly KeptField[]) {
  if (kept.length === 0) return edits;
  const read = new ReadEvidence(step, objectOf(declared));
  const ofKept = kept.flatMap(({ path, keys, actual, way }) =>
    editsIn([{ path, keys, former: actual }], declared).map(
      (edit): OpenEdit => ({ ...openEdit(read, declared, edit), path, sort: 'removed', way }),
    ),
  );
  return [...edits.filter(({ keys }) => !kept.some((field) => jsonEquals(field.keys, keys))), ...ofKept];
}

/** Null if the step can't be compared with its resource, or with its last applied values. */
function accountsOf(prepared: Prepared, run: StepRun, claim: Owned, inDoubt?: Json): readonly Account[] | null {
  const { live, item, declared, desired } = run;
  if (live === null || !isComparable(run, live, claim)) return null;
  const step = { prepared, run, live, claim, read: new ReadEvidence({ ...item, live }, declared) };
  const edits = editsOf(claim, item.revert ? declared : desired, inDoubt, step.read);
  return edits.filter((edit) => !isUnknownAt(desired, edit)).map((edit) => accountFor(step, edit));
}

/** An adoption records an unapplied edit without sending it. No later plan could tell of a danger that stays then. */
function dangersOfAdoption({ change, live, item, declared, desired }: StepRun, claim: Owned): readonly OpenEdit[] {
  if (change !== 'adopt' || live === null) return [];
  const read = new ReadEvidence({ ...item, live }, declared);
  return editsOf(claim, desired)
    .filter(({ isRecorded, after, keys }) => !isRecorded && (after === null || !read.isReturned(keys)))
    .filter((edit) => !read.shows(edit) && read.dangerOf(edit) !== null)
    .map((edit) => openEdit(read, declared, edit));
}

/** Gives the step the open edits and the warnings of `now`, its copy with the values that the apply knows. */
export function takeOverAccounts(run: StepRun, now: StepRun): void {
  const notSent = now.diagnostics.filter(({ code }) => code === 'EDIT_NOT_SENT');
  noteOnce(run, notSent);
  setOpenEdits(run, now.openEdits);
}

/** The planned step for the apply's report, with the warnings of edits as they are after the step has run. */
export function withAccountedEdits(shown: PlanStep, { diagnostics }: StepRun): PlanStep {
  const isOfEdit = ({ code }: Diagnostic) => code === 'EDIT_OPEN' || code === 'EDIT_NOT_SENT';
  const [planned, now] = [shown.diagnostics.filter(isOfEdit), diagnostics.filter(isOfEdit)];
  if (planned.length + now.length === 0) return shown;
  const isAmong = (all: readonly Diagnostic[], one: Diagnostic) =>
    all.some((other) => problemKey(other) === problemKey(one));
  const staying = shown.diagnostics.filter((one) => !isOfEdit(one) || isAmong(now, one));
  return { ...shown, diagnostics: [...staying, ...now.filter((one) => !isAmong(planned, one))] };
}

/** The log's open edits of a resource that the run does not read. */
export function unreadOpenEdits({ lastDesired, memory }: Owned, declared = lastDesired): readonly OpenEdit[] {
  return editsIn(memory?.unsent, lastDesired, declared).map((edit) => openEdit(null, lastDesired, edit));
}

/** For a step that turns out to be blocked, and so records nothing: only the log's open edits are left. */
export function keepRecordedEdits(run: StepRun): void {
  const claim = claimOf(run);
  if (claim !== undefined) setOpenEdits(run, stillOpen(run, claim));
}

/** A write that has not finished ends no open edit. One that has tells of the clears that the cloud has ignored. */
export function accountForWrite(run: StepRun, result: WriteResult): void {
  const [{ item, live, declared }, claim] = [run, claimOf(run)];
  if (live === null || !COMPARING.includes(run.change)) return;
  const ignored = result.kind === 'done' ? editsIn(result.memory?.unsent, declared) : [];
  const left = [
    ...ignored.map((edit) => openEdit(new ReadEvidence({ ...item, live }, declared), declared, edit)),
    ...(result.kind === 'done' || claim === undefined ? [] : stillOpen(run, claim)),
  ];
  const further = left.filter(({ keys }) => !run.openEdits.some((open) => overlap(open.keys, keys)));
  if (further.length > 0) setOpenEdits(run, [...run.openEdits, ...further]);
}

/** The open edits of the log that this read does not show as ended. */
export function recordedOpenEdits({ owned, ...step }: ReadOfStep & { readonly owned: Owned }): readonly OpenEdit[] {
  if (owned.memory?.unsent === undefined) return [];
  const read = new ReadEvidence(step, objectOf(owned.lastDesired));
  const open = editsIn(owned.memory.unsent, owned.lastDesired, step.live.change.normalized).filter(
    (edit) => !read.shows(edit),
  );
  const edits = open.map((edit) => openEdit(read, owned.lastDesired, edit));
  return withKept(step, owned.lastDesired, edits, recordedKeptFields(step.live, owned));
}

/** Whether the run is an `adopt` whose `--target` names this very step, and the log has an open edit of it. */
export function acceptsOpenEdits({ verb, options, steps }: Prepared, run: DecidedStep): boolean {
  const isAdopting = verb === 'adopt' && options.baseline !== true && run.change !== 'blocked' && run.held === null;
  if (!isAdopting || run.live === null || claimOf(run)?.memory?.unsent === undefined) return false;
  const isOfOther = (word: string) =>
    [...steps.values()].some((one) => one.step.address !== run.address && isNamed(one, word));
  return options.targets.some((word) => isNamed(run.item, word) && !isOfOther(word));
}

/** The stack's claim on the step's resource. A step that has moved here brings its former stack's along. */
function claimOf(run: DecidedStep): Owned | undefined {
  if (run.kind !== 'ensure' || run.urn === null) return undefined;
  return claimsOn(newestEntry(run) ?? undefined).find(({ stack }) => stack === run.stack) ?? run.takenClaims[0];
}

/**
 * A fact that names no step was written by another tool, and has other keys. An adoption that names no playbook has
 * other people's labels.
 */
function isComparable(run: PlannedStep, live: PresentObservation, { step, playbook, origin }: Owned): boolean {
  if (step === null || (playbook === null && origin === 'adopted')) return false;
  return run.item.reconcile !== 'adopt' && COMPARING.includes(run.change) && live.asRecorded === undefined;
}

/** The values of an earlier run's update, if no read can tell that it has arrived. */
export function valuesInDoubt({ settlement }: DecidedStep): Json | undefined {
  const isInDoubt = settlement?.open.intent.operation === 'update' && settlement.verdict !== 'done';
  return isInDoubt ? settlement.open.intent.provider_fact.desired : undefined;
}

function stillOpen({ item, live, declared }: PlannedStep, owned: Owned): readonly OpenEdit[] {
  return live === null ? unreadOpenEdits(owned, declared) : recordedOpenEdits({ ...item, live, owned });
}

function openEdit(read: ReadEvidence | null, declared: Json, edit: InputEdit): OpenEdit {
  const { keys, before } = edit;
  const [live, danger] = [read?.shownValue(edit), read?.dangerOf(edit) ?? null];
  const sort = sortOf(edit, read);
  const remedy = sort === 'removed' ? read?.remedyFor(edit) : undefined;
  return { path: pathOf(declared, edit), keys, former: before, sort, live, danger, ...(remedy && { remedy }) };
}

function sortOf(edit: InputEdit, read: ReadEvidence | null): OpenEdit['sort'] {
  const { keys, after } = edit;
  if (read?.raw.roleOf?.(edit) === 'kept key') return 'removed key';
  if (keys[0] === '@options') return after === null ? 'removed option' : 'option';
  if (after === null) return 'removed';
  return read?.isReturned(keys) === false ? 'unreturned' : 'changed';
}

/** The path as the playbook has it. A secret stands for its sources. */
function pathOf(declared: Json, { keys }: InputEdit): string {
  const path = placeText(declared, keys);
  if (keys[0] !== SOURCES) return isModifier(path) ? path.slice(1) : path;
  return sourcedPlaces(objectOf(declared), keys[1]).join(', ');
}

function setOpenEdits(run: StepRun, edits: readonly OpenEdit[]): void {
  // The plan's step shares this list.
  const { diagnostics } = run;
  const others = diagnostics.filter((one) => one.code !== 'EDIT_OPEN' && !isToldAsOpen(one, edits));
  diagnostics.splice(0, diagnostics.length, ...others);
  run.openEdits = edits;
  for (const edit of edits) run.note(placedWarning(run, edit));
}

function noteOnce(run: StepRun, warnings: readonly Diagnostic[]): void {
  const told = new Set(run.diagnostics.map(problemKey));
  for (const warning of warnings) if (!told.has(problemKey(run.locate(warning)))) run.note(warning);
}
