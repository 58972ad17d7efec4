// Judges whether later merges have outdated an apply job's live plan, with and without `--changed-from`. The tip must
// declare the same for all that the plan would write, and for all that those writes use. Nothing here sends a request.
import { dirname, resolve } from 'node:path';
import { sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, nullIfExpected, shortList } from '../../../core/diagnostics.ts';
import { hasWork, isPending } from '../../../core/documents/plan.ts';
import { filesSelecting, selectedForJob, stacksInConflict } from '../../../core/documents/stack-selection.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { jsonEquals, mapAt, objectOf, orNull } from '../../../core/values/value.ts';
import { askGit, GIT_TIMEOUT_MS, repositoryOf } from '../../../eventlog/file/git.ts';
import { stacksNeeding } from '../../../playbook/config/stacks.ts';
import { realPathOf } from '../../../playbook/files/allowed-paths.ts';
import { readTextFile } from '../../../playbook/files/playbook-files.ts';
import type { CheckedApply } from '../../../verbs/apply.ts';
import type { PlaybookRun } from '../../run/playbook-run.ts';
import { readConfiguration, settingsOfStack } from '../../workspace/configuration.ts';
import { pipelineFileOf } from '../../workspace/pipeline-file.ts';
import { declaredLater, usedLater } from './declared-later.ts';
import { type LateJob, type Objection, ofStack, stackOfRun, unloaded, withComingOutputs } from './late-plan.ts';
import { OfflineCheckout } from './offline-steps.ts';
import { changedRemovals, changedSteps } from './outdated-steps.ts';
import { firstDifference, otherCheckout, readStack } from './read-checkout.ts';

/** The first check that objects decides. */
const CHECKS: readonly ((job: LateJob) => Promise<readonly Objection[]>)[] = [
  changedSelection,
  changedPipeline,
  unloadedStacks,
  leftEnvironments,
  changedPackages,
  changedSteps,
  gainedReaders,
  changedRemovals,
  declaredLater,
  usedLater,
];

const NEWEST_JOB =
  "The newest merge's job applies the whole environment. If there is no such job, or it fails, open a new pull request.";

/** Throws DiagnosticError for a wrong folder. */
export async function objectionsOfLatest(run: PlaybookRun, latest: string): Promise<CheckedApply['objections']> {
  const jobFolder = realPathOf(run.host.cwd);
  const tipFolder = otherCheckout(jobFolder, '.', '--latest', latest);
  if (await areAtOneCommit(jobFolder, tipFolder)) return undefined;
  return async (planning, planned) => {
    const { plan, outputs } = planned;
    if (!hasWork(plan) && plan.summary.blocked === 0) return [];
    const live = { run, stackRows: withComingOutputs(planning, planned), outputs };
    const own = new OfflineCheckout(live, jobFolder, null);
    const tip = new OfflineCheckout(live, tipFolder, own);
    const pending = plan.steps.flatMap((step) => (isPending(step) && planned.steps.get(step.address)) || []);
    const stacks = [...pending.map((one) => stackOfRun(own, one)), ...(outputs ?? []).map(({ stack }) => stack)];
    const written = [...new Set(stacks.map((stack) => own.soleStack ?? stack))];
    const job = { run, planning, planned, own, tip, pending, written };
    for (const check of CHECKS) {
      const found = await check(job);
      if (found.length > 0) return found.map((objection) => refusal(run, objection));
    }
    return [];
  };
}

/** Under `--changed-from`, no later job applies a stack that its merge has left alone. */
function refusal({ selection }: PlaybookRun, { conflict, why, lead = '', remedy }: Objection): Diagnostic {
  const files = selection && conflict && filesSelecting(selection, stacksInConflict(conflict));
  const hint = lead + (remedy ?? (files ? `Open a new pull request that touches ${files.join(', ')}.` : NEWEST_JOB));
  return diagnostic('DIGEST_STALE', sentence`${why} Nothing was applied.`, {
    hint,
    ...(conflict && { tipConflict: conflict }),
  });
}

/** A folder without a repository of its own would get the commit of the one around it. */
async function areAtOneCommit(jobFolder: string, tipFolder: string): Promise<boolean> {
  const [ownRoot, tipRoot] = [repositoryOf(jobFolder), repositoryOf(tipFolder)];
  if (ownRoot === null || tipRoot === null) return false;
  if (tipRoot === ownRoot || tipRoot === repositoryOf(dirname(ownRoot))) return false;
  const headOf = (root: string) => askGit(root, ['rev-parse', '--verify', 'HEAD'], AbortSignal.timeout(GIT_TIMEOUT_MS));
  const [own, tip] = await Promise.all([headOf(ownRoot), headOf(tipRoot)]);
  return own.isWhole && tip.isWhole && own.output === tip.output;
}

/** Under `--changed-from`, any later edit of a selected stack counts: the job of that merge applies the stack. */
async function changedSelection(job: LateJob): Promise<readonly Objection[]> {
  const selected = job.run.selection ? selectedForJob(job.run.selection) : [];
  const changed = (stack: string, path: string) =>
    `A later merge has changed ${path} for the stack ${stack}, so this job is out of date.`;
  for (const { name, atTip } of selected) {
    if (atTip === null) continue;
    if (atTip.kind === 'tip_fails') {
      const why = `The stack ${name} does not load in the checkout of --latest, so a later merge may have reverted this one.`;
      return [{ why, remedy: 'build its files in that checkout too, or fix the stack in a new pull request' }];
    }
    const left = selected.flatMap((one) => (one.isCoveredLater ? [] : one.name));
    const forLeft = left.length === 0 ? '' : `, and open a new pull request for ${left.join(', ')}`;
    return [{ why: changed(name, atTip.path), remedy: `leave ${name} to the job of that merge${forLeft}` }];
  }
  // With the outputs that the live plan has, a stack reads the files that the selection could not know.
  const stackRows = withComingOutputs(job.planning, job.planned);
  const found: Objection[] = [];
  for (const { name: stack } of selected.filter(({ hasUnknownFiles }) => hasUnknownFiles)) {
    const filesIn = async ({ open }: OfflineCheckout) =>
      (await readStack({ ...(await open()), stackRows }, stack)).files;
    const { path } = firstDifference(await filesIn(job.own), await filesIn(job.tip), true) ?? {};
    if (path === undefined) continue;
    const remedy = `leave ${stack} to the job of the merge that changed ${path}`;
    found.push({ conflict: { kind: 'file', stack, path }, why: changed(stack, path), remedy });
  }
  return found;
}

/** The file's text in the job's checkout, and at the tip. Null where it is missing. */
function textsOf({ own, tip }: LateJob, path: string) {
  const textIn = ({ folder }: OfflineCheckout) =>
    readTextFile(resolve(folder, path)).then(({ text }) => text, nullIfExpected);
  return Promise.all([textIn(own), textIn(tip)]);
}

/** The tip is loaded with this job's words, and a later merge may have changed just those. */
async function changedPipeline(job: LateJob): Promise<readonly Objection[]> {
  const { playbooks, hasStackPlaybooks, flags, host } = job.run;
  const hasWords = (playbooks.length > 0 && !hasStackPlaybooks) || flags.sets.length + flags.workloads.length > 0;
  const path = hasWords ? pipelineFileOf(host) : null;
  if (path === null) return [];
  const [own, tip] = await textsOf(job, path);
  const stack = job.own.soleStack ?? UNSCOPED;
  if (own === null || resolve(job.own.folder, path) === resolve(job.tip.folder, path)) {
    const why = `This job can't compare ${path}, which has its playbooks or variables, with the branch's newest commit.`;
    const lead = "Set INFRA_PIPELINE to the path of the pipeline's file, from the job's folder in each checkout. ";
    return [{ conflict: { kind: 'no_pipeline', stack, path }, why, lead }];
  }
  if (own === tip) return [];
  const why = `A later merge has changed ${path}, which has this job's playbooks or variables.`;
  return [{ conflict: { kind: 'pipeline', stack, path }, why }];
}

/** The same command line at the tip lacks all steps of such a stack. */
async function leftEnvironments({ run: { flags }, own, tip, written }: LateJob): Promise<readonly Objection[]> {
  if (flags.environments.length === 0) return [];
  // `--rules-from` would give both checkouts the environments of the job's base.
  const configOf = async (checkout: OfflineCheckout) => {
    const { call } = await checkout.open();
    return readConfiguration({ ...call, flags: { ...call.flags, rulesFrom: null } });
  };
  const configs = [await configOf(own), await configOf(tip)];
  return written.flatMap((stack) => {
    const [environment, later] = configs.map((config) => settingsOfStack(config, stack)?.environment ?? '');
    const isSelected = (name = '') => flags.stacks.includes(stack) || flags.environments.includes(name);
    if (!environment || !isSelected(environment) || isSelected(later)) return [];
    const why = `A later merge has taken the stack ${stack} out of the environment ${environment}, so this job is out of date.`;
    return { conflict: { kind: 'left_environment', stack, environment }, why };
  });
}

async function unloadedStacks(job: LateJob): Promise<readonly Objection[]> {
  const found: Objection[] = [];
  for (const stack of job.written) {
    const { error } = await job.tip.load(stack);
    if (error !== undefined) found.push(unloaded(stack, error));
  }
  return found;
}

/** The tip's steps have come from the job's packages, so they show no edit of a package. */
async function changedPackages(job: LateJob): Promise<readonly Objection[]> {
  for (const stack of job.written) {
    const { borrowed = new Set<string>(), lockFiles = [] } = (await job.tip.load(stack)).stack ?? {};
    for (const path of borrowed.size === 0 ? [] : lockFiles) {
      const [own, tip] = (await textsOf(job, path)).map((text) => lockedVersions(text ?? '', borrowed));
      if (jsonEquals(own, tip)) continue;
      const why = `A later merge has changed a module's package in ${path}, for ${ofStack(stack)}.`;
      return [{ conflict: { kind: 'file', stack, path }, why }];
    }
  }
  return [];
}

/** Of npm's lock file, only the entries of these packages. Any other lock file counts whole. */
function lockedVersions(text: string, packages: ReadonlySet<string>): unknown {
  const entries = Object.entries(mapAt(objectOf(orNull(() => JSON.parse(text))), 'packages'));
  if (entries.length === 0) return text;
  return entries.filter(([path]) => packages.has(path.split('node_modules/').at(-1) ?? ''));
}

/** The new reader's plan has the published values, and this job would not bring it the new ones. */
async function gainedReaders({ run, planned, tip }: LateJob): Promise<readonly Objection[]> {
  const publishers = new Set(planned.outputs?.map(({ stack }) => stack));
  if (publishers.size === 0) return [];
  const configs = [run.loaded.config, (await tip.open()).config];
  return [...publishers].flatMap((stack) => {
    const [before, after = []] = configs.map(({ project }) => stacksNeeding(project?.stacks ?? new Map(), stack));
    const gained = after.filter((reader) => !before?.includes(reader));
    if (gained.length === 0) return [];
    const why = `This job would change the outputs of the stack ${stack}, which a later merge has added to the needs of ${shortList(gained)}.`;
    return { conflict: { kind: 'gained_reader', stack, gained }, why };
  });
}
