import { type Diagnostic, detailText, problemKey } from '../../../core/diagnostics.ts';
import {
  type AppliedStep,
  type ApplyReport,
  type ChangeKind,
  isPending,
  type RunHead,
  summarizeOutcomes,
  unprunedIn,
} from '../../../core/documents/plan.ts';
import { pendingWords } from '../../../core/steps/readiness.ts';
import { omit } from '../../../core/values/value.ts';
import { escapeText, nonZero } from '../../text.ts';
import { type DangerLine, dangerGroups } from '../danger-kinds.ts';
import { otherStacksSentence, stepDangerLines, withoutQuoted } from '../dangers.ts';
import { type EntryDetail, fieldDetail } from '../details.ts';
import { ending, type NextStep } from '../ending.ts';
import { foldsParts } from '../folds.ts';
import { countedOutputs, outputChangeSections, outputCounts, outputsSection, withReadableOutputs } from '../outputs.ts';
import { partOf } from '../parts.ts';
import { type PlaceNames, titled, titledDiagnostics, titledProse, titledWords, valuesOf } from '../place-names.ts';
import { type AdviceOptions, closingAdvice } from '../plan/closing-advice.ts';
import { withDangersInShort } from '../plan/danger-values.ts';
import { openEditCounts, openEditLines } from '../plan/open-edits.ts';
import {
  awaitsDestruction,
  doneWords,
  hasOnlyOpenEdit,
  hasScheduledDestruction,
  isAbsentAdoption,
  isNotStarted,
  type OutcomeClass,
  outcomeClass,
  wentWithContainer,
} from '../plan/outcome.ts';
import { preflightSummary } from '../plan/preflight.ts';
import {
  apiLeft,
  countDoubts,
  doubtAbout,
  holdSentence,
  isRoutineNote,
  keeping,
  staysForOthers,
  urnOf,
  WITH_OPEN_EDIT,
} from '../plan/step.ts';
import { forbiddenLines, heldLines, holdRemedies, stoppedLines } from '../plan/stopped-steps.ts';
import { formerAddresses, knownAs, pruneOffer, undeclaredResources, undeclaredSection } from '../plan/undeclared.ts';
import { hasFailedDeploy, isResumable, needsNewPlan, wayOnAfter } from '../plan/way-on.ts';
import { namedText } from '../resource-names.ts';
import { stepResource } from '../resources.ts';
import { deferredNames, deferredSection, deferredSentence, runTitle, stackLines } from '../stacks.ts';
import {
  type Detail,
  type Entry,
  type EntrySection,
  entry,
  type Ink,
  type Line,
  type Status,
  type View,
  view,
  wantsEverything,
} from '../view.ts';
import { briefSubjects, duration, MARKS, subjectOfChange, subjectSentence } from '../words.ts';
import type { PlanOptions } from './plan.ts';

const INKS: Readonly<Record<OutcomeClass, Ink>> = { done: 'add', idle: 'dim', undone: 'error', open: 'warning' };

const DONE = 'Done';

interface ApplyOptions extends PlanOptions {
  /** `infra recover` with the flags of this run. */
  readonly recoverCommand: string;
  /** `infra plan` with the flags of this run. */
  readonly planCommand: string;
}

export function applyView(report: ApplyReport, given: ApplyOptions): View {
  // An apply lists no warning of a step that went well, so its dangers keep their codes and hints.
  const options = { ...given, places: report.place_names, startsWithDangers: false };
  const run = wantsEverything(options) ? [escapeText(`run ${report.execution_id}`)] : [];
  const doubtOf = (step: AppliedStep) => (statusOf(step) === 'failed' ? doneWords(step) : null);
  const dangersOf = (all: readonly AppliedStep[]) =>
    stepDangerLines(withDangersInShort(all.filter(mayHaveHappened), options), doubtOf, options);
  const dangers = dangersOf(report.steps);
  const labels = formerAddresses(report);
  const labelOf = (address: string) => labels.get(address) ?? address;
  const { steps, hints, hinted } = withHoldAdviceMoved(withoutQuoted(report.steps, dangers), { ...options, labelOf });
  const listed = steps.filter((step) => outcomeClass(step) !== 'idle').length;
  const section = (heading: string, wanted: OutcomeClass): EntrySection => ({
    layout: 'outcomes',
    title: heading,
    entries: steps.filter((step) => outcomeClass(step) === wanted).map((step) => outcomeEntry(step, options)),
  });
  const named = knownAs(steps, report, options);
  const publishing = withReadableOutputs(report, given, true);
  const outputs = [outputsSection(publishing), ...outputChangeSections(publishing)];
  return view({
    title: [applyTitle(report.command, report, options), ...run].join(', '),
    dangers,
    plannedDangers: () => dangersOf(report.steps.map((step) => ({ ...step, ...step.asPlanned }))),
    sections: [
      section(DONE, 'done'),
      section('Not done', 'undone'),
      section('Uncertain or still running', 'open'),
      ...(options.verbose ? [section('Unchanged', 'idle')] : []),
      undeclaredSection({ ...report, undeclared: stillUndeclared(report) }, options),
      deferredSection(report),
      ...(report.deferred !== undefined && report.summary.failed > 0 ? countedOutputs(outputs, report) : outputs),
    ],
    resources: () => [...steps.map(stepResource), ...undeclaredResources(report)],
    labels,
    diagnostics: report.diagnostics.filter(({ code }) => options.verbose || code !== 'ROLLBACK_ON_FAILURE'),
    ...ending(
      {
        summary:
          `Result: ${outcomeCounts(report)}.` +
          pendingSentence(report.steps) +
          otherStacksSentence(report.steps.filter(mayHaveHappened), 'changed') +
          deferredSentence(report),
        // The plan has shown the limits.
        gaps: report.gaps?.filter(({ failed }) => failed || options.verbose),
        facts: [
          ...stackLines(report, options, (own) =>
            outcomeCounts({ ...report, ...own, summary: summarizeOutcomes(own.steps) }),
          ),
          ...(options.verbose
            ? []
            : [...unsentUpdates(report.steps, labelOf), ...unlistedWaits(report.steps, options)]),
          ...openEditLines(report, options.verbose),
          ...preflightSummary(report.steps),
          ...(report.head === null || !wantsEverything(options) ? [] : [`Last log row: ${escapeText(report.head)}`]),
          ...heldLines(named, listed, options, hinted),
          ...stoppedLines(named, listed, options),
          ...forbiddenLines(named, options),
        ],
        next: [...hints, ...holdRemedies(steps, labelOf), ...pruneOffer(options), ...continuation(report, options)],
      },
      options,
    ),
  });
}

/** As in a plan, the ending has the way on for a held step. A blocked one keeps its hint, beside its error. */
function withHoldAdviceMoved(steps: readonly AppliedStep[], options: ApplyOptions & AdviceOptions) {
  if (wantsEverything(options) || options.isAnnotated) return { steps, hints: [], hinted: undefined };
  const listed = steps.filter((step) => outcomeClass(step) !== 'idle' && step.change !== 'blocked');
  const advice = closingAdvice(listed, options);
  const advised = new Map(advice.steps.map((step) => [step.address, step]));
  return { ...advice, steps: steps.map((step): AppliedStep => ({ ...step, ...advised.get(step.address) })) };
}

/** The warnings of the steps that have ended well, and whose resources are not in effect. */
function waitsOf({ outcome, diagnostics }: AppliedStep): readonly Diagnostic[] {
  const isInPlace = outcome === 'changed' || outcome === 'noop' || outcome === 'adopted';
  return isInPlace ? diagnostics.filter((one) => pendingWords(one) ?? one.code === 'FAILED_STATE') : [];
}

function pendingSentence(steps: readonly AppliedStep[]): string {
  const named = steps.flatMap((step) =>
    waitsOf(step)
      .slice(0, 1)
      .map((one) => `${step.address} (${pendingWords(one) ?? 'in a failed state'})`),
  );
  return named.length === 0 ? '' : escapeText(` Needs attention: ${named.join(', ')}.`);
}

/** The plan showed these changes, and the report counts their steps as unchanged. */
function unsentUpdates(steps: readonly AppliedStep[], labelOf: (address: string) => string): readonly Line[] {
  return steps
    .filter(({ outcome, change }) => outcome === 'noop' && change !== 'create')
    .flatMap(({ address, diagnostics }) =>
      diagnostics
        .filter(({ code }) => code === 'NO_WRITE_NEEDED')
        .map((note) => escapeText(`${labelOf(address)}: ${detailText(note)}`)),
    );
}

/** The report does not list an unchanged step, so these lines say what it waits for. */
function unlistedWaits(steps: readonly AppliedStep[], { names }: Detail): readonly Line[] {
  return steps
    .filter(({ outcome }) => outcome === 'noop')
    .flatMap((step) =>
      waitsOf(step).map((wait) => ({ warning: escapeText(`${step.address}: ${namedText(wait.detail, names)}`) })),
    );
}

/** A step's line while the apply goes on. Its diagnostics wait for the report. */
export function finishedEntry(step: AppliedStep, isAlone: boolean): Entry {
  const item = outcomeEntry(step, { verbose: false, showReads: false });
  return { ...item, diagnostics: [], part: isAlone ? undefined : item.part };
}

/** The report without its title and the finished steps of these names, unless they have a warning or were rolled back. */
export function withoutSteps(report: View, names: ReadonlySet<string>): View {
  const isTold = ({ name, status, diagnostics }: Entry) =>
    names.has(name) && status === 'changes' && diagnostics.length === 0;
  const told = new Set(report.sections.flatMap(({ entries }) => entries.filter(isTold).map(({ name }) => name)));
  const sections = report.sections.map((section) => {
    if (section.layout !== 'outcomes' || section.title !== DONE) return section;
    const entries = section.entries.filter(({ name }) => !told.has(name));
    return { ...section, entries };
  });
  return view({ ...report, title: null, sections });
}

/** The report without the warnings and dangers of the plan above it. After a failure, it keeps the dangers. */
export function withoutWarningsOf(plan: View, report: View): View {
  const keyOf = (name: string, item: Diagnostic) => JSON.stringify([name, problemKey(item)]);
  const owners = [{ name: '', ...plan }, ...plan.sections.flatMap<Entry>(({ entries }) => entries)];
  const told = new Set(owners.flatMap(({ name, diagnostics }) => diagnostics.map((item) => keyOf(name, item))));
  const untold = (name: string, diagnostics: readonly Diagnostic[]) =>
    diagnostics.filter((item) => item.severity !== 'warning' || !told.has(keyOf(name, item)));
  const sections = report.sections.map((section) => {
    if (section.layout !== 'outcomes' || section.title !== DONE) return section;
    const entries = section.entries.map((one) => ({ ...one, diagnostics: untold(one.name, one.diagnostics) }));
    return { ...section, entries };
  });
  const dangers = hasFailed(report) ? report.dangers : unplannedDangers(plan.dangers, report);
  return { ...report, sections, dangers, diagnostics: untold('', report.diagnostics) };
}

/** The report with one line in place of the dangers that the confirmed plan has shown. After a failure, it keeps them. */
export function withPlannedDangersCounted(report: View): View {
  if (report.plannedDangers === undefined || report.dangers.length === 0 || hasFailed(report)) return report;
  const unplanned = new Set(unplannedDangers(report.plannedDangers(), report));
  const counts = dangerGroups(report.dangers.filter((danger) => !unplanned.has(danger))).map(
    ({ title, members }) => `${title.toLowerCase()} (${members.length})`,
  );
  if (counts.length === 0) return report;
  const dangers = report.dangers.filter((danger) => unplanned.has(danger));
  return { ...report, dangers, closing: [`As planned: ${counts.join(', ')}.`, ...report.closing] };
}

function hasFailed({ sections }: View): boolean {
  return sections.some(({ entries }) => entries.some(({ status }) => status === 'failed'));
}

/** The apply has filled in unknown values, so only the texts of quoted warnings can be compared with the plan's. */
function unplannedDangers(ofPlan: readonly DangerLine[], report: View): readonly DangerLine[] {
  const keyOf = ({ name, kind, quotes = [] }: DangerLine) => [name, kind, ...quotes.map(detailText)].join('\n');
  const planned = Map.groupBy(ofPlan, keyOf);
  return [...Map.groupBy(report.dangers, keyOf)].flatMap(([key, alike]) =>
    alike.length > (planned.get(key)?.length ?? 0) ? alike : [],
  );
}

/** A replacement that failed may have deleted the old resource. */
function mayHaveHappened(step: AppliedStep): boolean {
  const kind = outcomeClass(step);
  if (kind === 'idle' || hasOnlyOpenEdit(step)) return step.change === 'none';
  return kind !== 'undone' || hasScheduledDestruction(step) || (step.change === 'replace' && step.outcome === 'failed');
}

export function applyTitle(command: string, run: RunHead, detail: Pick<Detail, 'namesPlaybooks'>): string {
  return runTitle(command === 'destroy' || command === 'adopt' ? command : 'apply', run, detail);
}

/** A shorter time is shown only with `-v`. */
const NOTABLE_MS = 10_000;

function outcomeEntry(step: AppliedStep, detail: Detail): Entry {
  const { verbose, names, places } = detail;
  const kind = outcomeClass(step);
  const took = step.duration_ms >= (verbose ? 1 : NOTABLE_MS) ? duration(step.duration_ms) : '';
  const timed = (text: string) => [text, took].filter(Boolean).join(', ');
  const why =
    step.outcome === 'held' && step.held !== null ? titledProse(holdSentence(step), places, valuesOf(step)) : null;
  const outcome = why === null ? doneWords(step) : `held (${namedText(why, names)})`;
  const subject = titled(places, (titleOf) =>
    step.words?.rename ? subjectOfChange(step, titleOf).text : subjectSentence(step, titleOf),
  );
  const diagnostics = withoutWaysOn(step).filter(
    (item) => verbose || item.severity !== 'note' || (kind !== 'done' && !isRoutineNote(step, item)),
  );
  return entry(escapeText(step.address), {
    text: `${outcome}: ${timed(namedText(subject, names))}`,
    cells: {
      outcome,
      subjects: [namedText(subject, names), ...briefSubjects(step).slice(1), ''].map(timed),
      ms: step.duration_ms,
      took,
    },
    part: (kind === 'done' || isNotStarted(step)) && foldsParts(detail) ? partOf(step, places) : undefined,
    sign: signOf(step),
    ink: INKS[kind],
    status: statusOf(step),
    rule: hasOnlyOpenEdit(step) && !detail.isAnnotated ? 'open_edit' : step.outcome,
    details: [...urnOf(step, names), ...operationDetails(step, places)],
    diagnostics: titledDiagnostics(diagnostics, places, valuesOf(step)),
    source: step.source,
    resource: step.address,
    about: step,
    tally: step.outcome === 'deleted' ? 'deleted' : undefined,
    ...keeping(step),
  });
}

/** The report's ending has the one way on for a step that is partly done. */
function withoutWaysOn(step: AppliedStep): readonly Diagnostic[] {
  const retry = needsNewPlan(step) || hasFailedDeploy(step) ? { retryable: null } : {};
  return step.diagnostics.map((one) => ({ ...one, ...retry, hint: one.code === 'PARTLY_DONE' ? null : one.hint }));
}

const STATUSES: Readonly<Record<OutcomeClass, Status>> = {
  done: 'changes',
  idle: 'ok',
  undone: 'failed',
  open: 'failed',
};

function statusOf(step: AppliedStep): Status {
  const isLeftOut =
    step.outcome === 'held' || step.outcome === 'skipped' || isAbsentAdoption(step) || hasOnlyOpenEdit(step);
  return isLeftOut ? 'skipped' : STATUSES[outcomeClass(step)];
}

function signOf(step: AppliedStep): string {
  if (step.outcome === 'failed' || step.outcome === 'refused' || step.outcome === 'blocked') return '!';
  return step.outcome === 'uncertain' || step.outcome === 'pending' ? '?' : MARKS[step.change].sign;
}

function operationDetails(step: AppliedStep, places: PlaceNames): readonly EntryDetail[] {
  const isMentioned = step.diagnostics.some((item) => item.operation === step.operation);
  const running = outcomeClass(step) === 'open' && step.operation !== null && !isMentioned;
  return running ? [fieldDetail('operation', titledWords([step.operation ?? ''], escapeText, places))] : [];
}

/** Without the resources that are gone after the run. */
function stillUndeclared({ steps, undeclared }: ApplyReport): ApplyReport['undeclared'] {
  const gone = new Set(
    steps.filter(({ outcome }) => outcome === 'deleted' || outcome === 'absent').map(({ urn }) => urn),
  );
  return undeclared.filter(({ urn }) => !gone.has(urn));
}

function outcomeCounts(report: ApplyReport): string {
  const { steps, summary } = report;
  const absent = steps.filter(isAbsentAdoption).length;
  const notStarted = steps.filter(isNotStarted).length;
  const doubted = steps.filter((step) => step.outcome === 'noop' && doubtAbout(step) !== null);
  const left = steps.filter((step) => step.outcome === 'noop' && staysForOthers(step)).length;
  const scheduled = steps.filter(awaitsDestruction).length;
  const carried = steps.filter(wentWithContainer).length;
  const isRecorded = (step: AppliedStep) => isPending(step) && step.change === 'none' && doubtAbout(step) === null;
  const apis = steps.flatMap((step) => (step.outcome === 'noop' && apiLeft(step)) || []);
  const isLeft = (step: AppliedStep) => staysForOthers(step) || apiLeft(step) !== null;
  const recorded = steps.filter((step) => step.outcome === 'noop' && isRecorded(step) && !isLeft(step)).length;
  const counts = nonZero({
    ...changeCounts(steps),
    [`gone with ${carried === 1 ? 'its' : 'their'} container`]: carried,
    adopted: summary.adopted,
    'recorded with no cloud change': recorded,
    unchanged: summary.noop - recorded - doubted.length - left - apis.length,
    'left to another stack': left,
    'left enabled': apis.filter((words) => words === 'left enabled').length,
    'left alone': apis.filter((words) => words === 'left alone').length,
    ...omit(countDoubts(doubted), [WITH_OPEN_EDIT]),
    'already gone': summary.absent - absent - carried,
    read: summary.read,
    held: summary.held,
    'scheduled for destruction': scheduled,
    failed: summary.failed - scheduled,
    refused: summary.refused,
    blocked: summary.blocked,
    'rolled back': summary.rolled_back,
    'still running': summary.pending,
    uncertain: summary.uncertain,
    'not started': notStarted,
    skipped: summary.skipped - notStarted - steps.filter(({ isRoutineSkip }) => isRoutineSkip).length,
    'not there': absent,
    'no longer declared': unprunedIn({ steps, undeclared: stillUndeclared(report) }).length,
  });
  return [...counts, ...openEditCounts(report), ...outputCounts(report)].join(', ') || 'nothing to do';
}

const DONE_AS: Readonly<Partial<Record<ChangeKind, string>>> = {
  create: 'created',
  move: 'moved',
  undelete: 'undeleted',
  replace: 'replaced',
  delete: 'deleted',
};

/** By the plan's verbs, and in its order. */
function changeCounts(steps: readonly AppliedStep[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = { created: 0, changed: 0, moved: 0, undeleted: 0, replaced: 0, deleted: 0 };
  for (const { outcome, change } of steps) {
    const words = outcome === 'changed' ? (DONE_AS[change] ?? outcome) : outcome;
    if (outcome === 'changed' || outcome === 'deleted') counts[words] = (counts[words] ?? 0) + 1;
  }
  return counts;
}

/** Its own hint has a plain `infra recover`. */
function advisesRecovery({ diagnostics }: AppliedStep): boolean {
  return diagnostics
    .flatMap(({ hint }) => hint ?? [])
    .some((part) => {
      const command = typeof part === 'object' && 'command' in part ? part.command : undefined;
      return (
        command?.verb === 'recover' && !command.words.some((word) => word === '--abandon' || word === '--rollback')
      );
    });
}

const FIX_AND_PLAN = 'Fix the cause, then plan again:';
const FIX_DEPLOY = 'Fix the cause. If the playbook is unchanged, apply the same digest. Otherwise:';

function continuation(report: ApplyReport, options: ApplyOptions): readonly NextStep[] {
  const { steps, summary, digest } = report;
  // `destroy` and `adopt` print their own plan.
  const isOwnPlan = report.command === 'destroy' || report.command === 'adopt';
  const planAgain = (label: string) => ({
    label,
    lines: [{ command: isOwnPlan ? options.applyCommand : options.planCommand }],
  });
  const way = wayOnAfter(report);
  if (way === null) return [];
  if (steps.some(isResumable)) {
    const recovery = {
      label: 'To learn only how the uncertain requests ended:',
      lines: [{ command: options.recoverCommand }],
    };
    const uncertain = steps.some((step) => step.outcome === 'uncertain' && !advisesRecovery(step)) ? [recovery] : [];
    if (digest === null) return uncertain;
    if (way === 'new_plan') return [planAgain(FIX_AND_PLAN), ...uncertain];
    if (steps.some(hasFailedDeploy)) return [planAgain(FIX_DEPLOY), ...uncertain];
    if (report.isRest)
      return [{ label: 'To go on with the remaining steps, run the job again.', lines: [] }, ...uncertain];
    const command = `${options.applyCommand} --confirm ${digest}`;
    return [
      { label: 'To go on with the remaining steps, if nothing else has changed:', lines: [{ command }] },
      ...uncertain,
    ];
  }
  if (summary.blocked > 0 || summary.refused > 0) return [planAgain(FIX_AND_PLAN)];
  return [planAgain(`To apply ${deferredNames(report)}, review a new plan:`)];
}
