// Rule 4: the cloud has each edit, or the plan and the run name it. An open edit that the cloud has is a false alarm.
import type { Diagnostic, PlannedStep } from '@stateless-infra/infra';
import { liveForm, type MutableField } from '../kinds/kind.ts';
import type { Declared } from '../playbooks.ts';
import { isSame, valueAt } from '../values.ts';
import { type Exchange, labelOf, type Thing } from '../world/things.ts';
import type { Applied, Ledger } from './ledger.ts';
import { GATE } from './readiness.ts';
import {
  appliedFrom,
  Breach,
  type Command,
  type Confirmed,
  changesBetween,
  declaredLabel,
  isCreateOnly,
  liveValueOf,
  namesField,
  openEditsIn,
  partsOf,
  shownFields,
  stepsOf,
  thingsLabelled,
} from './seen.ts';

/** The log has the edit after these warnings, and no later run repeats them. */
const SAID_ONCE = ['EDIT_NOT_SENT', 'VALUE_NOT_KEPT'];

/** A step of a plan or of a report, with its resource. */
export interface Ensured {
  readonly stack: Command['stack'];
  readonly declared: Declared;
  readonly step: PlannedStep;
  readonly thing: Thing;
}

function fieldsOf({ kind }: Pick<Declared, 'kind'>): MutableField[] {
  return [...kind.mutableFields, ...(kind.unreturned ? [kind.unreturned] : [])];
}

function wantedBy({ step }: Declared, field: MutableField): unknown {
  return liveForm(field, valueAt(step, `input.${field.input}`));
}

/** The paths that a detail starts with. One of Yandex ends with them. */
function pathsIn({ detail }: Diagnostic): string[] {
  const fromPaths = detail.replace(/^yc accepted .* another value for (.*)\.$/, '$1').replace(/\[[^\]]*\]/g, '');
  const [list = ''] = /^[^\s,:]+((, | and )[^\s,:]+)*/.exec(fromPaths) ?? [];
  return list.split(/, | and /);
}

/** A value that the cloud never returns is sent for its `revision`. */
function isAbout(diagnostic: Diagnostic, field: MutableField, { kind }: Pick<Declared, 'kind'>): boolean {
  const paths = pathsIn(diagnostic);
  return namesField(paths, field.input) || (field === kind.unreturned && paths.includes('revision'));
}

export function fieldsNamedBy(diagnostic: Diagnostic, declared: Declared): MutableField[] {
  return fieldsOf(declared).filter((field) => isAbout(diagnostic, field, declared));
}

function warnsOf(step: PlannedStep, field: MutableField, declared: Declared, codes: readonly string[]): boolean {
  return step.diagnostics.some((one) => codes.includes(one.code) && isAbout(one, field, declared));
}

export function isOpen(step: PlannedStep, field: MutableField, declared: Declared): boolean {
  return warnsOf(step, field, declared, ['EDIT_OPEN']);
}

/**
 * Notes whose step each value of the cloud came from, so a later step can be held against it. `sender` is undefined
 * unless an apply sent the request, and its stack has recorded nothing since.
 */
export function followValues(ledger: Ledger, exchange: Exchange, sender: Confirmed | undefined): void {
  for (const { before, after } of changesBetween(exchange.before, exchange.after)) {
    const kind = after && ledger.kindOf(after);
    if (after === undefined || kind === undefined) continue;
    const run = sender && ledger.partFor(sender, after, exchange.before);
    const declared = run && appliedFrom(run).declared.find((one) => declaredLabel(one) === labelOf(after));
    const biography = ledger.biographyOf(after);
    const { givers } = biography;
    biography.wasClosedByRun ||= exchange.by !== 'console' && hasGate(before) && !hasGate(after);
    for (const field of fieldsOf({ kind })) {
      if (before !== undefined && isSame(liveValueOf(before, field), liveValueOf(after, field))) continue;
      const wasGiven = givers.delete(field.input);
      // An interrupted create is known by its values.
      if (wasGiven && exchange.by === 'console' && biography.claims.size === 0 && givers.size > 0) {
        ledger.tally.excuse('edits that the cloud lacks', 'a resource that differs from its step');
        givers.clear();
      }
      if (run !== undefined && declared !== undefined) noteGiven(ledger, run.stack, declared, after, field);
    }
  }
}

function hasGate(thing: Thing | undefined): boolean {
  return valueAt(thing?.fields, GATE) !== undefined;
}

function noteGiven(ledger: Ledger, stack: Command['stack'], declared: Declared, thing: Thing, field: MutableField) {
  const wanted = wantedBy(declared, field);
  if (wanted === undefined || isCreateOnly(declared.step, field.input)) return;
  if (isSame(wanted, liveValueOf(thing, field))) ledger.biographyOf(thing).givers.set(field.input, stack);
}

/** A confirmed run may record an edit that it warns of, or accept a value, whether or not it lives to report that. */
export function expectRecords(ledger: Ledger, confirmed: Confirmed): void {
  for (const run of partsOf(confirmed))
    for (const step of [...stepsOf(run.shown.document), ...stepsOf(run.document)]) {
      const declared = run.shown.declared.find(({ address }) => address === step.address);
      if (declared === undefined) continue;
      const isAdopted = (field: MutableField) =>
        run.argv[0] === 'adopt' && (run.argv.includes('--target') || !isOpen(step, field, declared));
      const ended = fieldsOf(declared).filter(
        (field) =>
          isAdopted(field) || isCreateOnly(declared.step, field.input) || warnsOf(step, field, declared, SAID_ONCE),
      );
      // A resource that the run renames has its former label until then.
      const renamed = run.things.get(step.resource_id ?? '') ?? [];
      for (const thing of thingsLabelled(run.things, declaredLabel(declared)).concat(renamed)) {
        const { givers } = ledger.biographyOf(thing);
        for (const { input } of ended) if (givers.get(input) === run.stack) givers.delete(input);
        if (step.change !== 'blocked') endOthersValues(ledger, { stack: run.stack, declared, thing });
      }
    }
}

/** A stack that finds another stack's value in place may record it as its own. */
function endOthersValues(ledger: Ledger, { stack, declared, thing }: Omit<Ensured, 'step'>): void {
  const { givers } = ledger.biographyOf(thing);
  for (const field of fieldsOf(declared)) {
    const isInPlace = wantedBy(declared, field) !== undefined && hasArrived({ declared, thing }, field);
    if (isInPlace && givers.get(field.input) !== stack) givers.delete(field.input);
  }
}

/** Whether the cloud has what the step declares. Without a line, that is what a new resource gets. */
function hasArrived({ declared, thing }: Pick<Ensured, 'declared' | 'thing'>, field: MutableField): boolean {
  const wanted = wantedBy(declared, field) ?? field.usual ?? liveForm(field, field.unlessSet);
  const live = liveValueOf(thing, field);
  return field.keepsZero && wanted === undefined ? live === undefined : isSame(wanted, live);
}

/** The fields in which the cloud still has the value of an earlier version of the step. */
function leftovers(ledger: Ledger, ensured: Omit<Ensured, 'step'>): MutableField[] {
  const { declared, thing, stack } = ensured;
  const { givers } = ledger.biographyOf(thing);
  return fieldsOf(declared).filter(
    (field) =>
      givers.get(field.input) === stack &&
      !isCreateOnly(declared.step, field.input) &&
      !declared.reads?.includes(field.input) &&
      !hasArrived(ensured, field),
  );
}

function judgeNamed(ledger: Ledger, ensured: Ensured, isSent: (field: MutableField) => boolean, summary: string): void {
  const { step, declared, thing } = ensured;
  const dropped = (step.dropped ?? []).map(({ path }) => path);
  for (const field of leftovers(ledger, ensured).filter((one) => !isSent(one))) {
    ledger.tally.count('edits that the cloud lacks');
    if (namesField(dropped, field.input) || warnsOf(step, field, declared, ['EDIT_OPEN', ...SAID_ONCE])) continue;
    const stays = JSON.stringify(liveValueOf(thing, field));
    throw new Breach(4, summary, `${step.address} ${field.input} stays ${stays}`);
  }
}

/** An option is no field. One that names an account shows in some field once it has arrived. */
function lacksOption({ declared, thing }: Pick<Ensured, 'declared' | 'thing'>, path: string): boolean {
  const value = path.startsWith('options.') ? valueAt(declared.step, path) : undefined;
  return typeof value === 'string' && !JSON.stringify(thing.fields).includes(value);
}

/** No read shows such an input, as a machine's SSH key, so nothing can tell whether the cloud has it. */
function isUnseen({ kind }: Declared, input: string): boolean {
  return kind.unseen?.[0] === `input.${input}`;
}

/** Whether the step is back at the option or unseen input that the cloud has kept, after an edit that stayed open. */
export function undoesOpenEdit(applied: Applied, ensured: Omit<Ensured, 'step' | 'stack'>, path: string): boolean {
  const wasOpen = applied.openEdits.some((one) => pathsIn(one).includes(path.replace(/^input\./, '')));
  const value = String(valueAt(ensured.declared.step, path));
  const wasCreatedWith = [value, encodeURIComponent(value)].some((form) => applied.biography.request.includes(form));
  return wasOpen && (wasCreatedWith || (path.startsWith('options.') && !lacksOption(ensured, path)));
}

function judgeAlarms(ledger: Ledger, ensured: Omit<Ensured, 'step'>, diagnostics: readonly Diagnostic[]): void {
  const { declared, thing } = ensured;
  const isReopened = ledger.biographyOf(thing).wasClosedByRun && hasGate(thing);
  for (const alarm of openEditsIn(diagnostics)) {
    ledger.tally.count('open edits');
    if (isReopened && pathsIn(alarm).includes(GATE)) continue;
    if (fieldsNamedBy(alarm, declared).some((field) => !hasArrived(ensured, field))) continue;
    if (pathsIn(alarm).some((path) => lacksOption(ensured, path) || isUnseen(declared, path))) continue;
    throw new Breach(4, 'an edit is called open, and the cloud has it', `${declared.address} ${alarm.detail}`);
  }
}

/** For a step of a plan that updates its resource, or leaves it as it is. */
export function judgePlannedEdits(ledger: Ledger, ensured: Ensured): void {
  const { step, declared } = ensured;
  if (step.held !== null) return;
  const isSent = (field: MutableField) =>
    step.change === 'update' && (field === declared.kind.unreturned || namesField(shownFields(step), field.input));
  judgeNamed(ledger, ensured, isSent, 'a plan neither sends nor names an edit');
  judgeAlarms(ledger, ensured, step.diagnostics);
}

/** For a step that an undisturbed apply calls changed, or as declared. */
export function judgeAppliedEdits(ledger: Ledger, ensured: Ensured, run: Confirmed): void {
  const { stack, step, declared, thing } = ensured;
  const { exitCode } = run;
  judgeNamed(ledger, ensured, () => false, 'the cloud lacks an edit, and the run does not name it');
  judgeAlarms(ledger, ensured, step.diagnostics);
  if (exitCode === 0 && openEditsIn(step.diagnostics).length > 0)
    throw new Breach(4, 'a run with an open edit exits with 0', step.address);
  // A step that only reports records nothing.
  if (declared.step['reconcile'] === 'report') return;
  if (exitCode === 0 && !run.isOptedOut && declared.step['dropped_fields'] !== 'keep') judgeCleared(ledger, ensured);
  // A step that finds an unreturned value in place has not sent it.
  for (const field of declared.kind.mutableFields) noteGiven(ledger, stack, declared, thing, field);
}

/** After exit 0, a removed line has left the cloud, unless no update can change its field. */
function judgeCleared(ledger: Ledger, ensured: Ensured): void {
  const { step, declared, thing } = ensured;
  const isRemoved = (field: MutableField) => !field.isFixed && wantedBy(declared, field) === undefined;
  const before = ledger.biographyOf(thing).lastSettled;
  const hadLine = (field: MutableField) => before !== undefined && wantedBy(before, field) !== undefined;
  ledger.tally.count('fields that left a step', fieldsOf(declared).filter(isRemoved).filter(hadLine).length);
  const field = leftovers(ledger, ensured).find(isRemoved);
  if (field !== undefined)
    throw new Breach(4, 'an apply exits with 0, and a removed field is live', `${step.address} ${field.input}`);
}

/** `drift` names the edits that the last apply left open, for as long as the cloud lacks them. */
export function judgeRecordedEdits(ledger: Ledger, applied: Applied, thing: Thing, said: readonly Diagnostic[]): void {
  const ensured = { stack: applied.stack, declared: applied, thing };
  if (applied.isAdoption) return;
  judgeAlarms(ledger, ensured, said);
  const namedIn = (warnings: readonly Diagnostic[]) => warnings.flatMap((one) => fieldsNamedBy(one, applied));
  for (const field of leftovers(ledger, ensured).filter((one) => namedIn(applied.openEdits).includes(one))) {
    ledger.tally.count('open edits that drift must name');
    if (!namedIn(said).includes(field))
      throw new Breach(5, 'drift does not name an open edit', `${labelOf(thing)} ${field.input}`);
  }
}
