// `ci apply --latest` without `--changed-from`: the tip must declare the same for all that the live plan would write,
// and for all that those writes use. A later edit of anything else voids nothing. Nothing here sends a request.
import { dirname, resolve } from 'node:path';
import { type Hint, sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, shortList } from '../../../core/diagnostics.ts';
import { isPending } from '../../../core/documents/plan.ts';
import type { TipConflict } from '../../../core/documents/stack-selection.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { claimsOn, stackName } from '../../../core/log/fold.ts';
import { isUnreadAddress } from '../../../core/steps/needed-outputs.ts';
import { flattened, NO_SOURCES, type Sources } from '../../../core/steps/result-sources.ts';
import { addressInStack, localAddress, playbooksIn } from '../../../core/steps/step.ts';
import { jsonEquals, mapAt, objectOf, orNull, referencesIn } from '../../../core/values/value.ts';
import { askGit, repositoryOf } from '../../../eventlog/file/git.ts';
import type { Planning } from '../../../plan/context.ts';
import { stacksOfPlaybooks } from '../../../plan/declared/in-playbook.ts';
import { prunesWithoutFlag } from '../../../plan/declared/leftovers.ts';
import { playbookOf } from '../../../plan/declared/undeclared-resources.ts';
import type { PreparedStep } from '../../../plan/prepare/link-steps.ts';
import { stepsOfOutput } from '../../../plan/published-outputs.ts';
import type { StepRun } from '../../../plan/step-run.ts';
import { stacksNeeding } from '../../../playbook/config/stacks.ts';
import { realPathOf } from '../../../playbook/files/allowed-paths.ts';
import { readTextFile } from '../../../playbook/files/playbook-files.ts';
import type { CheckedApply } from '../../../verbs/apply.ts';
import type { PlaybookRun } from '../../run/playbook-run.ts';
import { readConfiguration, settingsOfStack } from '../../workspace/configuration.ts';
import { pipelineFileOf } from '../../workspace/pipeline-file.ts';
import type { LoadedPlaybook } from '../../workspace/workspace.ts';
import { type ComparedJob, declaredLater, usedLater } from './declared-later.ts';
import { lateRefusal, withComingOutputs } from './late-plan.ts';
import { formOfOutput, OfflineCheckout, type StepAt } from './offline-steps.ts';
import { nullIfExpected, otherCheckout } from './read-checkout.ts';

const NEWEST_JOB =
  "The newest merge's job applies the whole environment. If there is no such job, or it fails, open a new pull request.";
const GIT_LIMIT_MS = 10_000;

/** Throws DiagnosticError for a wrong folder. */
export async function objectionsOfLatest(run: PlaybookRun, latest: string): Promise<CheckedApply['objections']> {
  const jobFolder = realPathOf(run.host.cwd);
  const tipFolder = otherCheckout(jobFolder, '.', '--latest', latest);
  if (await areAtOneCommit(jobFolder, tipFolder)) return undefined;
  return async (planning, planned) => {
    const live = { run, stackRows: withComingOutputs(planning, planned), outputs: planned.outputs };
    const own = new OfflineCheckout(live, jobFolder, null);
    const tip = new OfflineCheckout(live, tipFolder, own);
    const pending = planned.plan.steps.flatMap((step) => (isPending(step) && planned.steps.get(step.address)) || []);
    const stacks = [
      ...pending.map((one) => stackOfRun(own, one)),
      ...(planned.outputs ?? []).map(({ stack }) => stack),
    ];
    const written = [...new Set(stacks.map((stack) => own.soleStack ?? stack))];
    const job = { run, planning, planned, own, tip, pending, written };
    for (const check of [
      changedPipeline,
      unloadedStacks,
      leftEnvironments,
      changedPackages,
      changedSteps,
      gainedReaders,
      changedRemovals,
    ]) {
      const found = await check(job);
      if (found.length > 0) return found;
    }
    const declared = await declaredLater(job);
    return (declared.length > 0 ? declared : await usedLater(job)).map(({ conflict, why }) => refusal(conflict, why));
  };
}

function refusal(conflict: TipConflict, why: Hint, lead = ''): Diagnostic {
  return lateRefusal(conflict, why, lead + NEWEST_JOB);
}

function ofStack(stack: string): string {
  return stack === UNSCOPED ? 'the playbook' : `the stack ${stack}`;
}

/** A folder without a repository of its own would get the commit of the one around it. */
async function areAtOneCommit(jobFolder: string, tipFolder: string): Promise<boolean> {
  const [ownRoot, tipRoot] = [repositoryOf(jobFolder), repositoryOf(tipFolder)];
  if (ownRoot === null || tipRoot === null) return false;
  if (tipRoot === ownRoot || tipRoot === repositoryOf(dirname(ownRoot))) return false;
  const headOf = (root: string) => askGit(root, ['rev-parse', '--verify', 'HEAD'], AbortSignal.timeout(GIT_LIMIT_MS));
  const [own, tip] = await Promise.all([headOf(ownRoot), headOf(tipRoot)]);
  return own.isWhole && tip.isWhole && own.output === tip.output;
}

function stackOfRun({ soleStack }: OfflineCheckout, { item, stack }: StepRun): string {
  return soleStack ?? item.step.selectedStack ?? stack;
}

/** The file's text in the job's checkout, and at the tip. Null where it is missing. */
function textsOf({ own, tip }: ComparedJob, path: string) {
  const textIn = ({ folder }: OfflineCheckout) =>
    readTextFile(resolve(folder, path)).then(({ text }) => text, nullIfExpected);
  return Promise.all([textIn(own), textIn(tip)]);
}

/** The tip is loaded with this job's words, and a later merge may have changed just those. */
async function changedPipeline(job: ComparedJob): Promise<readonly Diagnostic[]> {
  const { playbooks, hasStackPlaybooks, flags, host } = job.run;
  const hasWords = (playbooks.length > 0 && !hasStackPlaybooks) || flags.sets.length + flags.workloads.length > 0;
  const path = hasWords ? pipelineFileOf(host) : null;
  if (path === null) return [];
  const [own, tip] = await textsOf(job, path);
  const stack = job.own.soleStack ?? UNSCOPED;
  if (own === null || resolve(job.own.folder, path) === resolve(job.tip.folder, path)) {
    const why = `This job can't compare ${path}, which has its playbooks or variables, with the branch's newest commit.`;
    const lead = "Set INFRA_PIPELINE to the path of the pipeline's file, from the job's folder in each checkout. ";
    return [refusal({ kind: 'no_pipeline', stack, path }, why, lead)];
  }
  if (own === tip) return [];
  const why = `A later merge has changed ${path}, which has this job's playbooks or variables.`;
  return [refusal({ kind: 'pipeline', stack, path }, why)];
}

/** The same command line at the tip lacks all steps of such a stack. */
async function leftEnvironments({ run: { flags }, own, tip, written }: ComparedJob): Promise<readonly Diagnostic[]> {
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
    return refusal({ kind: 'left_environment', stack, environment }, why);
  });
}

async function unloadedStacks(job: ComparedJob): Promise<readonly Diagnostic[]> {
  const found: Diagnostic[] = [];
  for (const stack of job.written) {
    const { error } = await job.tip.load(stack);
    if (error !== undefined) found.push(unloaded(stack, error));
  }
  return found;
}

function unloaded(stack: string, error: Diagnostic): Diagnostic {
  const why = sentence`At the branch's newest commit, ${ofStack(stack)} does not load, so a later merge may have reverted this one. The first error: ${error.detail}`;
  return refusal({ kind: 'unloaded', stack }, why, "The checkout of --latest needs the job's builds and submodules. ");
}

/** The tip's steps have come from the job's packages, so they show no edit of a package. */
async function changedPackages(job: ComparedJob): Promise<readonly Diagnostic[]> {
  for (const stack of job.written) {
    const { borrowed = new Set<string>(), lockFiles = [] } = (await job.tip.load(stack)).stack ?? {};
    for (const path of borrowed.size === 0 ? [] : lockFiles) {
      const [own, tip] = (await textsOf(job, path)).map((text) => lockedVersions(text ?? '', borrowed));
      if (jsonEquals(own, tip)) continue;
      const why = `A later merge has changed a module's package in ${path}, for ${ofStack(stack)}.`;
      return [refusal({ kind: 'file', stack, path }, why)];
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

/** Compares the steps and outputs that the plan writes, and then the steps that those use. */
async function changedSteps(job: ComparedJob): Promise<readonly Diagnostic[]> {
  const { own, tip, planned } = job;
  const changed: { readonly stack: string; readonly name: string }[] = [];
  const queue = new Map<string, StepAt>();
  const compareToo = (steps: readonly StepAt[]) => {
    for (const step of steps) queue.set(`${step.stack} ${step.address}`, step);
  };
  for (const { stack: publisher, name } of planned.outputs ?? []) {
    const stack = own.soleStack ?? publisher;
    const [output, later] = [await own.load(stack), await tip.load(stack)].map((one) => one.stack?.outputs.get(name));
    if (formOfOutput(output) !== formOfOutput(later)) changed.push({ stack, name: `outputs.${name}` });
    else if (output !== undefined) compareToo(stepsIn(own, stack, stepsOfOutput(output), output.sources));
  }
  compareToo(job.pending.flatMap((run) => authorsOf(job, run)).map((run) => placeOf(job, run)));
  const runs = new Map([...planned.steps.values()].map((run) => [Object.values(placeOf(job, run)).join(' '), run]));
  for (const [key, { stack, address }] of queue) {
    const [step, later] = [(await own.load(stack)).stack?.steps.get(address), await tip.load(stack)];
    if (later.error !== undefined) return [unloaded(stack, later.error)];
    if (step === undefined || !later.stack?.forms.has(step.form)) changed.push({ stack, name: address });
    else compareToo(await stepsUsedBy(job, stack, step.item, runs.get(key)));
  }
  return [...Map.groupBy(changed, ({ stack }) => stack)].map(([stack, all]) =>
    edited(
      stack,
      all.map(({ name }) => name),
    ),
  );
}

function edited(stack: string, names: readonly string[]): Diagnostic {
  const why = `A later merge has changed or removed ${shortList(names)} in ${ofStack(stack)}, so this job is out of date.`;
  return refusal({ kind: 'edited', stack, names }, why);
}

function placeOf({ own }: ComparedJob, run: StepRun): StepAt {
  return { stack: stackOfRun(own, run), address: addressInStack(run.item.step) };
}

/** The declared steps that ask for a write. A prune has none, unless an authoritative step removes the grant. */
function authorsOf({ planned }: ComparedJob, run: StepRun): readonly StepRun[] {
  const { isPruned, declaration, step } = run.item;
  if (!isPruned) return [run];
  const isAuthor = ({ item }: StepRun) => !item.isPruned && item.declaration.authority && item.step.name === step.name;
  return declaration.isByAuthority ? [...planned.steps.values()].filter(isAuthor) : [];
}

function stepsIn(own: OfflineCheckout, stack: string, addresses: readonly string[], sources: Sources = NO_SOURCES) {
  const { steps, urns } = flattened(sources);
  // An output that only the apply will know has no step's address. It is compared as one that the plan publishes.
  const inStack = [...addresses, ...steps].filter((address) => !isUnreadAddress(address));
  return [...inStack.map((address) => ({ stack, address })), ...urns.flatMap((key) => own.stepsBehind.get(key) ?? [])];
}

/** `run` is missing for a step of another job's stack. */
async function stepsUsedBy(job: ComparedJob, stack: string, item: PreparedStep, run: StepRun | undefined) {
  const { input, modifiers = {}, secrets = [], sources } = item.step;
  // An id that a `_dependency` gives is in no input.
  const values = [input, modifiers, item.declaration.desired];
  const references = [...referencesIn(values), ...[...secrets].flatMap(([, { refs }]) => refs)];
  const { dependsOn = [], softDependsOn = [] } = run?.item.declaration ?? {};
  // A function deploys the content of the object that it names.
  const uploads = (run?.dependencies ?? []).filter(
    ({ address, item: other }) => other.spec.fileInputs && [...dependsOn, ...softDependsOn].includes(address),
  );
  return [
    ...stepsIn(
      job.own,
      stack,
      references.map(({ address }) => address),
      sources,
    ),
    ...uploads.map((upload) => placeOf(job, upload)),
    ...(item.spec.kind === 'read' ? await stepsReadBy(job, item, run) : []),
  ];
}

/** The steps of any listed stack whose resources a read may return. One that the log lacks is written by this plan. */
async function stepsReadBy(job: ComparedJob, item: PreparedStep, run: StepRun | undefined): Promise<readonly StepAt[]> {
  const { own, planning } = job;
  const { ownership, prepared } = planning;
  const { declaration, catalogue, spec } = run?.item ?? item;
  const read = { declaration, desired: run?.desired ?? declaration.desired };
  const ofJob = stacksOfPlaybooks([prepared.playbook], prepared.options);
  const found: StepAt[] = [];
  for (const claim of [...ownership.model.owned.values()].flatMap(claimsOn)) {
    const written = claim.provider === spec.provider ? ownership.declarationOf(claim) : null;
    if (written === null) continue;
    const update = {
      declaration: written,
      desired: written.desired,
      id: claim.resourceId,
      isMove: false,
      isStated: false,
    };
    const overlap = catalogue.results.overlapOf(read, update);
    const isFound = claim.resourceId !== null && claim.resourceId === run?.resultSource?.id;
    if (!isFound && (overlap === 'none' || (overlap === 'some' && written.action.service !== spec.service))) continue;
    if (!ofJob.has(claim.stack) && settingsOfStack(job.run.loaded.config, claim.stack) === null) continue;
    const stack = (ofJob.has(claim.stack) ? own.soleStack : null) ?? claim.stack;
    for (const [address, { item: other }] of (await own.load(stack)).stack?.steps ?? [])
      if (localAddress(other.step) === claim.step && other.playbook === claim.playbook) found.push({ stack, address });
  }
  return found;
}

/** The new reader's plan has the published values, and this job would not bring it the new ones. */
async function gainedReaders({ run, planned, tip }: ComparedJob): Promise<readonly Diagnostic[]> {
  const publishers = new Set(planned.outputs?.map(({ stack }) => stack));
  if (publishers.size === 0) return [];
  const configs = [run.loaded.config, (await tip.open()).config];
  return [...publishers].flatMap((stack) => {
    const [before, after = []] = configs.map(({ project }) => stacksNeeding(project?.stacks ?? new Map(), stack));
    const gained = after.filter((reader) => !before?.includes(reader));
    if (gained.length === 0) return [];
    const why = `This job would change the outputs of the stack ${stack}, which a later merge has added to the needs of ${shortList(gained)}.`;
    return refusal({ kind: 'gained_reader', stack, gained }, why);
  });
}

/** A prune has no step, but it may rest on two keys of the playbook. */
async function changedRemovals({ own, tip, pending, planning }: ComparedJob): Promise<readonly Diagnostic[]> {
  const prunes = pending.filter(({ item }) => item.isPruned && !item.declaration.isByAuthority);
  const keyOf = (urn: string) => planning.ownership.keyOf(urn);
  const found: Diagnostic[] = [];
  for (const [stack, runs] of Map.groupBy(prunes, (run) => stackOfRun(own, run))) {
    const pruned = new Set(runs.map(({ urn, address }) => keyOf(urn ?? address)));
    const [before, after] = [(await own.load(stack)).stack?.loaded, (await tip.load(stack)).stack?.loaded];
    if (before === undefined || after === undefined) continue;
    const listedIn = ({ playbook }: LoadedPlaybook) =>
      new Set(playbooksIn(playbook).flatMap(({ unprotect = [] }) => unprotect.map(({ urn }) => keyOf(urn))));
    const unlisted = listedIn(before).difference(listedIn(after));
    const lost = [
      ...(runs.some((run) => stopsPruning(planning, run, before, after)) ? ['defaults.prune'] : []),
      ...(pruned.isDisjointFrom(unlisted) ? [] : ['unprotect']),
    ];
    if (lost.length > 0) found.push(edited(stack, lost));
  }
  return found;
}

/** The resource's own playbook has opted out, or has gone back to the default, which holds that resource. */
function stopsPruning(planning: Planning, run: StepRun, before: LoadedPlaybook, after: LoadedPlaybook): boolean {
  const { ports, ownership, stackRows, prepared } = planning;
  const owned = ownership.entryOf(run.address, stackName(run.stack));
  if (owned == null || prepared.options.prune != null) return false;
  if (playbookOf(before, owned).prune && !playbookOf(after, owned).prune) return true;
  const prunes = ({ playbook, options }: LoadedPlaybook) =>
    prunesWithoutFlag({ ports, model: ownership.model, stackRows, playbooks: [playbook], options }, [owned]);
  return prunes(before) && !prunes(after);
}
