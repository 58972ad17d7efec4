// Words the end of an apply job for the merged pull request. The cloud's answers stay in the job's log.

import { type Diagnostic, DiagnosticError, detailText, diagnosticsOf, isError } from '../../../core/diagnostics.ts';
import { type ApplyReport, hasDeferred } from '../../../core/documents/plan.ts';
import {
  type ComparedStack,
  filesSelecting,
  isYamlFile,
  selectedForJob,
  stacksInConflict,
  type TipConflict,
} from '../../../core/documents/stack-selection.ts';
import { closureOf } from '../../../core/graph.ts';
import { publishOutcome } from '../../../forge/apply-comment.ts';
import { EXIT, type ExitCode, exitName, exitOfDiagnostics } from '../../../library/exit-codes.ts';
import { hasSeveralStacks } from '../../../library/flags.ts';
import { readConfiguration } from '../../../library/workspace/configuration.ts';
import { selectedNames } from '../../../library/workspace/selected-stack-names.ts';
import { orderOfStacks } from '../../../playbook/config/stacks.ts';
import { code, plain } from '../../../views/markdown/escape.ts';
import { openEditNames } from '../../../views/model/plan/open-edits.ts';
import { wayOnAfter } from '../../../views/model/plan/way-on.ts';
import { escapeText } from '../../../views/text.ts';
import { type JobGroup, jobGroups } from '../init/job-groups.ts';
import { hasSucceededBefore } from './earlier-runs.ts';
import type { Job } from './job-flags.ts';
import { codeList, whyStale, whyUnfinished } from './refusal-causes.ts';
import { appliedIn, diagnosticsIn, type VerbResult } from './run-verb.ts';

export interface JobEnd {
  readonly exit: ExitCode;
  /** The codes of its errors. */
  readonly codes: readonly string[];
  /** Null if the job ended before its apply could write. */
  readonly report: ApplyReport | null;
  /** With the warnings. */
  readonly diagnostics: readonly Diagnostic[];
}

export function endOfReport(exit: ExitCode, result: VerbResult): JobEnd {
  return endOf(exit, diagnosticsIn(result), appliedIn(result));
}

export function endOfError(error: unknown): JobEnd {
  if (!(error instanceof DiagnosticError)) return { exit: EXIT.bug, codes: ['BUG'], report: null, diagnostics: [] };
  return endOf(exitOfDiagnostics(error.diagnostics), error.diagnostics, null);
}

function endOf(exit: ExitCode, diagnostics: readonly Diagnostic[], report: ApplyReport | null): JobEnd {
  return { exit, codes: diagnostics.filter(isError).map((one) => one.code), report, diagnostics };
}

/** A failure to post changes no exit code: the apply has ended, and the job's token may be read-only. */
export async function tellOutcome(job: Job, end: JobEnd): Promise<void> {
  if (end.codes.includes('DIGEST_STALE') && (await hasSucceededBefore(job))) {
    await sayRepeated(job);
    return;
  }
  const hasFailed = end.exit !== EXIT.done;
  const around = hasFailed ? await surroundingsOf(job) : null;
  const edits = openEditNames(end.report?.steps ?? []);
  const hasOpenEdit = edits.length > 0;
  const head = around ? await failureText(job, end, around) : successText(job, hasOpenEdit);
  const markdown = [head, ...openEditParagraphs(edits)].join('\n\n');
  const number = await publishOutcome(job.forge, job.name, { hasFailed, hasOpenEdit, markdown }).catch(
    (error: unknown) => {
      const codes = diagnosticsOf(error).map((one) => one.code);
      const news = hasFailed ? 'this failure' : 'the open edits';
      if (hasFailed || hasOpenEdit)
        job.runner.say(`The pull request was not told of ${news} (${escapeText(codes.join(', '))}).`);
      return null;
    },
  );
  if (number !== null) job.runner.say(`The outcome is in a comment on pull request ${number}.`);
  // Without a comment, as after a direct push, nothing else says that just any pull request would apply nothing.
  const files =
    number === null && around && job.selection
      ? filesSelecting(job.selection, namesOf(unappliedStacks(job, around)))
      : [];
  if (files.length > 0) job.runner.say(`A new pull request must touch ${escapeText(files.join(', '))}.`);
}

/** The forge starts no later job after a refused repeat either, and only it knows whether those have run. */
async function sayRepeated(job: Job): Promise<void> {
  const { runner, selection } = job;
  runner.say('An earlier run of this job has applied the reviewed plan, so the pull request is told of no failure.');
  const around = await surroundingsOf(job);
  const later = namesOf(unappliedStacks(job, around).filter(({ isOfJob }) => !isOfJob));
  const waiting = around.waiting.filter(({ stacks }) => !selection || stacks.some((name) => later.includes(name)));
  if (waiting.length === 0) return;
  const touching = selection ? ` that touches ${filesSelecting(selection, later).join(', ')}` : '';
  const names = waiting.map(({ name }) => name).join(', ');
  runner.say(escapeText(`If this merge is not applied to ${names} yet, open a new pull request${touching}.`));
}

interface Surroundings {
  /** The stacks of the job, selected or not. */
  readonly stacks: readonly string[];
  /** The jobs that don't start unless this one succeeds. */
  readonly waiting: readonly JobGroup[];
  /** A playbook of that stack if the job has it, or else of the job's first stack. */
  playbookOf(stack?: string): string | undefined;
}

/** The stacks whose jobs don't start unless this one succeeds. */
export async function waitingStacks(job: Job): Promise<readonly string[]> {
  return (await surroundingsOf(job)).waiting.flatMap(({ stacks }) => stacks);
}

/** Only the job's own flags are known if infra.yaml is what has failed. */
async function surroundingsOf(job: Job): Promise<Surroundings> {
  const { flags, operands } = job.command;
  const named = operands.find(isYamlFile);
  try {
    const config = await readConfiguration({ host: job.host, flags });
    const stacks =
      job.selection?.stacks.flatMap(({ name, isOfJob }) => (isOfJob ? name : [])) ??
      (hasSeveralStacks(flags) ? selectedNames(flags, config) : [flags.stack ?? config.stack ?? []].flat());
    if (config.project === null) return { stacks, waiting: [], playbookOf: () => named };
    const { stacks: settings, playbooks } = config.project;
    const groups = jobGroups(orderOfStacks(settings), settings);
    const own = groups.filter((group) => group.stacks.some((one) => stacks.includes(one))).map(({ name }) => name);
    const later = closureOf(own, {
      get: (name) => groups.flatMap((one) => (one.after.includes(name) ? one.name : [])),
    });
    const waiting = groups.filter(({ name }) => later.has(name) && !own.includes(name));
    return {
      stacks,
      waiting,
      playbookOf: (stack = '') =>
        named ??
        (settings.get(stacks.includes(stack) ? stack : (stacks[0] ?? ''))?.playbooks ?? playbooks).find(isYamlFile),
    };
  } catch (error) {
    diagnosticsOf(error);
    return { stacks: flags.stack === null ? flags.stacks : [flags.stack], waiting: [], playbookOf: () => named };
  }
}

function successText({ name, forge }: Job, hasOpenEdit: boolean): string {
  const end = hasOpenEdit ? 'has passed, but not every edit has reached the cloud' : 'has now succeeded';
  return `**The apply of ${code(name)} ${end}.**${logLink(forge.jobUrl)}`;
}

const MOST_STEPS = 50;

/** Names steps and fields only. The job's log has the live values. */
function openEditParagraphs(edits: readonly string[]): readonly string[] {
  if (edits.length === 0) return [];
  const items = edits.slice(0, MOST_STEPS).map((name) => `- ${code(escapeText(name))}`);
  const more = edits.length > MOST_STEPS ? [`- and ${edits.length - MOST_STEPS} more`] : [];
  return [
    'Open edits, which apply does not send:',
    [...items, ...more].join('\n'),
    "An open edit blocks nothing. The job's log and each later plan say how to end it.",
  ];
}

async function failureText(job: Job, end: JobEnd, around: Surroundings): Promise<string> {
  const stacks = job.selection ? selectedForJob(job.selection).map(({ name }) => name) : around.stacks;
  const waiting = around.waiting.map(({ name }) => name);
  const heading = `**The apply of ${code(job.name)} has not succeeded${causeOf(end)}.**${logLink(job.forge.jobUrl)}`;
  // Such as a fork's edit of the README.
  const isIdle = job.selection && end.codes.includes('CONFIRM_REQUIRED') && unappliedStacks(job, around).length === 0;
  if (isIdle)
    return `${heading}\n\nThis merge changes no stack of this job or a later one, so there is nothing to apply.`;
  const isStale = end.codes.includes('DIGEST_STALE');
  const skipped = isStale
    ? `This merge is not applied to ${codeList(waiting)} either, which comes after this job.`
    : `This merge is not applied to ${codeList(waiting)} before this job succeeds.`;
  return [
    heading,
    ...(stacks.length === 0 ? [] : [`${stacks.length === 1 ? 'Stack' : 'Stacks'}: ${codeList(stacks)}`]),
    ...(waiting.length === 0 ? [] : [skipped]),
    ...(isStale ? await afterStale(job, end, around) : afterFailure(job, end, around)),
  ].join('\n\n');
}

function logLink(url: string | null): string {
  return url !== null && /^https?:\/\/[\w.:/~%-]+$/.test(url) ? ` See [the job's log](${url}).` : '';
}

/** These only follow from another error. */
const SEQUELS: readonly string[] = ['BLOCKED', 'PARTLY_DONE'];

function causeOf({ codes, report, exit }: JobEnd): string {
  const causes = codes.filter((one) => !SEQUELS.includes(one));
  const shown = [...new Set(causes.length > 0 ? causes : codes)].filter((one) => /^[A-Z_]+$/.test(one));
  if (shown.length > 0) return `: \`${shown.join('`, `')}\``;
  if (report !== null && hasDeferred(report)) return ': a stack is deferred';
  return exit === EXIT.pending ? ': a step is held' : '';
}

/** The cause of a stale digest, and the next step. The job can't know whether a later merge's job has run. */
async function afterStale(job: Job, { diagnostics }: JobEnd, around: Surroundings): Promise<readonly string[]> {
  const unapplied = unappliedStacks(job, around);
  const conflicts = diagnostics.flatMap(({ tipConflict }) => tipConflict ?? []);
  if (job.selection === undefined && conflicts.length > 0) {
    const refused = conflicts.map(({ stack }) => stack);
    const advice = `The newest merge's job applies the whole environment. If there is no such job, or it fails, ${newPullRequest(job, refused, around)}`;
    return [...(await whyStale(job, diagnostics, [])), advice];
  }
  const names = coveredLater(job, unapplied, conflicts);
  const covered = unapplied.filter(({ name }) => names.has(name));
  const left = namesOf(unapplied).filter((name) => !names.has(name));
  const involved = conflicts.filter(({ kind }) => kind !== 'file').flatMap(stacksInConflict);
  if (involved.length > 0 || !covered.some(({ isOfJob }) => isOfJob)) {
    const stacks = involved.length > 0 ? [...involved, ...left] : namesOf(unapplied);
    const isBroken = unapplied.some(({ atTip }) => atTip?.kind === 'tip_fails');
    const lead = isBroken ? 'Repair that. Then, to review and apply a new plan,' : 'To review and apply a new plan,';
    return [...(await whyStale(job, diagnostics, [])), `${lead} ${newPullRequest(job, stacks, around)}`];
  }
  const taken = namesOf(covered.filter(({ changedLater }) => changedLater?.kind !== 'removed_stack'));
  const advice = [
    taken.length < covered.length ? 'No job applies a removed stack, and its resources stay.' : [],
    taken.length === 0 ? [] : `The later merge's own job applies ${codeList(taken)}, with what is left of this change.`,
    left.length === 0
      ? 'Once the later job has passed, nothing is left to do: this pull request needs no new run.'
      : `No later merge covers ${codeList(left)}: ${newPullRequest(job, left, around)}`,
  ];
  return [...(await whyStale(job, diagnostics, covered)), advice.flat().join(' ')];
}

function afterFailure(job: Job, end: JobEnd, around: Surroundings): readonly string[] {
  const { report, codes, diagnostics } = end;
  // A moved step stays held until its former stack is applied too.
  const former = diagnostics.flatMap(({ formerStack }) => formerStack ?? []);
  const request = newPullRequest(job, [...namesOf(unappliedStacks(job, around)), ...former], around);
  if (wayOnAfter(report, { exit: exitName(end.exit), codes }) === 'same_digest')
    return [`Fix the cause, and run the job again. If the fix changes the plan, ${request}`];
  const unreviewed = diagnostics.find((one) => one.code === 'CONFIRM_REQUIRED');
  if (unreviewed !== undefined) {
    const { retry } = unreviewed;
    const lead = retry === undefined ? 'To review and apply a new plan,' : `To go on: ${plain(retry)}. Otherwise`;
    return [`A job applies only a reviewed plan. ${plain(detailText(unreviewed))}`, `${lead} ${request}`];
  }
  if (report !== null && end.exit === EXIT.pending) return [...whyUnfinished(report), `To go on, ${request}`];
  return [codes.length === 0 ? `To go on, ${request}` : `To go on, fix the error in the job's log, and ${request}`];
}

/**
 * The stacks that the job may leave to a later merge. That merge's job may have run already, so it does not cover a
 * reader of a stack that an earlier job of this merge has applied.
 */
function coveredLater({ selection }: Job, unapplied: readonly ComparedStack[], conflicts: readonly TipConflict[]) {
  const applied = selection?.stacks.filter((one) => one.reason !== null && !unapplied.includes(one)) ?? [];
  const readers = applied.flatMap((one) => (one.isCoveredLater || one.hasUnknownFiles ? [] : one.neededBy));
  return new Set([
    ...unapplied.flatMap(({ name, isCoveredLater }) => (isCoveredLater && !readers.includes(name) ? name : [])),
    ...conflicts.flatMap(({ kind, stack }) => (kind === 'file' ? stack : [])),
  ]);
}

function namesOf(stacks: readonly ComparedStack[]): readonly string[] {
  return stacks.map(({ name }) => name);
}

/** The selected stacks of this job, and of the jobs that are skipped after it. */
function unappliedStacks({ selection }: Job, { waiting }: Surroundings): readonly ComparedStack[] {
  const skipped = new Set(waiting.flatMap(({ stacks }) => stacks));
  return (
    selection?.stacks.filter(({ name, isOfJob, reason }) => reason !== null && (isOfJob || skipped.has(name))) ?? []
  );
}

function newPullRequest(job: Job, stacks: readonly string[], { playbookOf }: Surroundings): string {
  const lead = 'open a new pull request';
  const files =
    job.selection === undefined ? [playbookOf(stacks[0]) ?? []].flat() : filesSelecting(job.selection, stacks);
  // The selection has failed, or has found nothing.
  if (job.command.flags.changedFrom !== null && (job.selection === undefined || files.length === 0))
    return `${lead} that touches the same files as this one. In place of infra.yaml, touch a playbook of each stack that its plans have selected.`;
  if (files.length === 0) return `${lead}.`;
  const line = files.every(isYamlFile) ? 'comment' : 'blank';
  const list = files.map((file) => `- ${code(file)}`).join('\n');
  return `${lead} that touches ${files.length === 1 ? 'this file' : 'each of these files'}. A new ${line} line is enough.\n\n${list}`;
}
