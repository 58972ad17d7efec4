// Says what has stopped an apply job, for its comment. It names files, stacks and steps, and no value of the cloud.
import { type Diagnostic, detailText } from '../../../core/diagnostics.ts';
import type { ApplyReport } from '../../../core/documents/plan.ts';
import {
  type ComparedStack,
  type Mismatch,
  type StackDifference,
  type StackSelection,
  selectedForJob,
  type TipConflict,
} from '../../../core/documents/stack-selection.ts';
import {
  otherReleaseText,
  progressText,
  uncoveredText,
  variableListsText,
} from '../../../core/documents/stale-digest.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { isUrn } from '../../../core/steps/address.ts';
import { reviewedAt } from '../../../forge/plan-comment.ts';
import { VERSION } from '../../../library/version.ts';
import { code, plain } from '../../../views/markdown/escape.ts';
import type { Job } from './job-flags.ts';

/** A comment has a size limit, and nobody reads more names. */
const MOST_NAMES = 100;
const MOST_DETAILS = 5;

export function codeList(names: readonly string[], most = MOST_NAMES): string {
  const all = [...new Set(names)];
  const more = all.length > most ? ` and ${all.length - most} more` : '';
  return all.slice(0, most).map(code).join(', ') + more;
}

/** The paragraphs for a job that `DIGEST_STALE` has refused. `covered` has the stacks that it leaves to a later merge. */
export async function whyStale(
  job: Job,
  diagnostics: readonly Diagnostic[],
  covered: readonly ComparedStack[],
): Promise<readonly string[]> {
  const stale = diagnostics.filter((one) => one.code === 'DIGEST_STALE');
  const conflicts = stale.flatMap(({ tipConflict }) => tipConflict ?? []);
  const mismatch = stale.find((one) => one.mismatch)?.mismatch;
  const selected = job.selection ? selectedForJob(job.selection) : [];
  const unloaded = selected.flatMap(({ name, atTip }) => (atTip?.kind === 'tip_fails' ? name : []));
  const edited = selected.filter(({ atTip }) => atTip !== null && atTip.kind !== 'tip_fails');
  const later = laterEdits([...(mismatch ? selected : edited), ...covered]);
  if (mismatch !== undefined) return mismatchText(mismatch, await reviewedAt(job.forge, job.name), later, diagnostics);
  // The remaining refusals have fixed texts, with names of stacks at most.
  if (edited.length + conflicts.length + unloaded.length === 0)
    return [[...stale.slice(0, MOST_DETAILS).map((one) => plain(detailText(one))), ...later].join(' ')];
  const causes = [
    ...later,
    ...conflicts.slice(0, MOST_DETAILS).map((conflict) => conflictText(conflict, job.selection)),
    ...(unloaded.length === 0 ? [] : [unloadedText(unloaded)]),
  ];
  return [`${causes.join(' ')} So this job is out of date, and wrote nothing.`];
}

/** A sentence for each file that a later merge has changed. */
function laterEdits(stacks: readonly ComparedStack[]): readonly string[] {
  const edits = stacks.flatMap(({ name, changedLater }) => (changedLater ? { name, edit: changedLater } : []));
  const byEdit = Map.groupBy(edits, ({ edit }) => editWords(edit));
  return [...byEdit]
    .slice(0, MOST_DETAILS)
    .map(([words, all]) => `A later merge has ${words} ${codeList(all.map(({ name }) => name))}.`);
}

function editWords({ kind, path }: StackDifference): string {
  switch (kind) {
    case 'changed':
    case 'added':
      return `${kind} ${code(path)}, which affects`;
    case 'removed':
      return `dropped ${code(path)}, which affects`;
    case 'settings':
    case 'new_stack':
      return `changed settings in ${code(path)}, which affects`;
    case 'removed_stack':
      return `changed ${code(path)}, and removed`;
  }
}

function conflictText(conflict: TipConflict, selection: StackSelection | undefined): string {
  const stack = conflict.stack === UNSCOPED ? 'the playbook' : code(conflict.stack);
  switch (conflict.kind) {
    case 'file':
      return `A later merge has changed ${code(conflict.path)}, which affects ${stack}.`;
    case 'pipeline':
      return `A later merge has changed ${code(conflict.path)}, which has this job's playbooks or variables.`;
    case 'no_pipeline':
      return `The job can't compare ${code(conflict.path)}, which has its playbooks or variables, so a later merge may have changed those. Set ${code('INFRA_PIPELINE')} to the path of the pipeline's file.`;
    case 'left_environment':
      return `A later merge has taken ${stack} out of the environment ${code(conflict.environment)}.`;
    case 'used':
      return `The plan of ${stack} deletes a resource that the step ${code(conflict.step)}${conflict.by === conflict.stack ? '' : ` of ${code(conflict.by)}`} now uses, after a later merge.`;
    case 'edited':
      return `In ${stack}, a later merge has changed or removed ${codeList(conflict.names, MOST_DETAILS)}, which this plan writes or uses.`;
    case 'unloaded':
      return `At the branch's newest commit, ${stack} fails to load. A later merge has broken or removed it, or that checkout lacks the job's builds or submodules.`;
    case 'declared':
      if (conflict.by === conflict.stack)
        return `The plan of ${stack} removes a resource or a grant that a later merge has declared again.`;
      return `The plan of ${stack} removes a resource or a grant that a later merge${editOf(selection, conflict.by)} may have moved to ${code(conflict.by)}.`;
    case 'gained_reader':
      return `The plan changes the outputs of ${stack}, and a later merge${editOf(selection)} has added to its readers: ${codeList(conflict.gained)}. This job would leave those with the old values.`;
  }
}

/** Names the later merge's file. Only infra.yaml gives the tip a new stack, or a new reader. */
function editOf(selection: StackSelection | undefined, stack?: string): string {
  const compared = selection?.stacks.find(({ name }) => name === stack);
  const path = compared ? compared.changedLater?.path : selection?.tip?.configPath;
  return path === undefined ? '' : ` of ${code(path)}`;
}

function unloadedText(stacks: readonly string[]): string {
  return `At the branch's newest commit, ${codeList(stacks)} fails to load. A later merge has broken it, or that checkout lacks files that a build makes.`;
}

const NO_SIGN =
  "The event log shows no cause. Usually another merge has changed these stacks between this pull request's last plan and its merge.";

function mismatchText(
  { plannedBy, progress, variables, steps, applies, published }: Mismatch,
  reviewTime: number | null,
  later: readonly string[],
  diagnostics: readonly Diagnostic[],
): readonly string[] {
  const since = applies.filter(({ at }) => reviewTime !== null && at > reviewTime);
  const applied = (isNeeded: boolean) => since.flatMap((one) => (one.isNeeded === isNeeded ? one.stack : []));
  // Another run's replacement takes grants and contents along, and the log does not record that.
  const mayBeLost = (work: string) => work === 'create' && since.length > 0;
  const outside = steps.flatMap(({ address, work, isChangedOutside }) =>
    isChangedOutside && !mayBeLost(work) ? address : [],
  );
  const isBlocked = diagnostics.some((one) => one.code === 'NOT_EMPTY' || one.code === 'IN_USE');
  const about = (names: readonly string[], text: (list: string) => string) =>
    names.length === 0 ? [] : text(codeList(names, MOST_DETAILS));
  const ofRelease = otherReleaseText(plannedBy, VERSION);
  const { uncovered } = diagnostics.find((one) => one.uncovered) ?? {};
  // Another release may hash each write differently.
  const ofMarks =
    uncovered && ofRelease === '' ? uncoveredText(uncovered, (names) => codeList(names, MOST_DETAILS)) : '';
  const causes = [
    later,
    about(applied(false), (list) => `Another run has applied ${list} since the review.`),
    about(applied(true), (list) => `Since the review, another run has applied ${list}, whose outputs this job reads.`),
    about(
      outside,
      (list) =>
        `Somebody has changed ${list} in the cloud, outside infra. A new plan undoes that, unless you declare it.`,
    ),
    isBlocked ? "A resource to be deleted is not empty, or is in use. First do what the job's log says about it." : [],
  ].flat();
  // The log's rows of outputs have no time, so this sign may be older than the review.
  const likely = about(
    published,
    (list) => `Another run has published outputs of ${list} that are new to this job's stacks.`,
  );
  const noSign = `${NO_SIGN} ${plain(variableListsText(variables))}`.trim();
  const cause = [causes.length > 0 ? causes : likely].flat().join(' ') || (ofRelease === '' ? noSign : '');
  const refusal = 'This job wrote nothing, because its plan is no longer the reviewed one.';
  const replaced = about(
    progress?.replaced ?? [],
    (list) => `Leave out ${code('--replace')} for ${list}: that is done.`,
  );
  const work = [...Map.groupBy(steps, (step) => step.work)].map(([word, all]) => {
    const addresses = all.map(({ address }) => address);
    return `${word} ${codeList(addresses, MOST_DETAILS)}`;
  });
  return [
    [plain(ofRelease), refusal, ofMarks, cause, progressText(progress), replaced].flat().filter(Boolean).join(' '),
    ...(work.length === 0 ? [] : [`These steps of its plan are not applied: ${work.join('; ')}.`]),
  ];
}

/** The paragraphs for a job that has run its plan without an error, and has left some of it undone. */
export function whyUnfinished({ deferred = [], steps }: ApplyReport): readonly string[] {
  const stacks = deferred.map(({ stack }) => stack);
  const held = steps.filter(
    ({ outcome, change, address }) => outcome === 'held' && change !== 'read' && !isUrn(address),
  );
  const reasons = held.slice(0, MOST_DETAILS).map(({ address, held: why, diagnostics }) => {
    const former = diagnostics.find(({ formerStack }) => formerStack)?.formerStack;
    if (former === undefined) return `${code(address)} is held, and not applied${why ? `: ${plain(why)}` : ''}.`;
    return `${code(address)} has moved from ${code(former)}, and is held until that stack is applied too.`;
  });
  const unplanned = `The reviewed plan left out ${codeList(stacks)}, for want of outputs that only this apply could give.`;
  return [[...(stacks.length === 0 ? [] : [unplanned]), ...reasons, 'The rest of the plan is applied.'].join(' ')];
}
