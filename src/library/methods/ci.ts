// The library's part of `infra ci --changed-from`: it compares what each stack reads in two checkouts, offline.
import { statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import type {
  ComparedStack,
  SelectionReason,
  StackDifference,
  StackSelection,
} from '../../core/documents/stack-selection.ts';
import { compareText, groupBy } from '../../core/graph.ts';
import { jsonEquals } from '../../core/values/value.ts';
import { realPathOf } from '../../playbook/files/allowed-paths.ts';
import { isInside } from '../../playbook/files/globs.ts';
import { hasSeveralStacks } from '../flags.ts';
import { inStack } from '../playbooks/resolve-stack-flag.ts';
import type { Call } from '../run/call.ts';
import { openPolicies } from '../run/policies.ts';
import { type Configuration, readConfiguration } from '../workspace/configuration.ts';
import { selectedNames } from '../workspace/selected-stack-names.ts';
import { type Checkout, type FileStates, nullIfExpected, ONLY_LISTED, readCheckout } from './ci/read-checkout.ts';

interface SelectionRequest {
  /** The folder of `--changed-from`. */
  readonly base: string;
  /** The folder of `--latest`. */
  readonly tip: string | null;
  /** The pipeline's files and infra's tarball, from the job's folder. They need not exist. */
  readonly pipelineFiles: readonly string[];
}

/** Throws DiagnosticError for a wrong folder, or for a problem of the job's own infra.yaml. */
export async function selectChanged(given: Call, request: SelectionRequest): Promise<StackSelection> {
  const jobFolder = realPathOf(given.host.cwd);
  const { rulesFrom } = given.flags;
  const flags = { ...given.flags, rulesFrom: rulesFrom && resolve(jobFolder, rulesFrom) };
  const call = { ...given, flags, host: { ...given.host, cwd: jobFolder } };
  const config = await readConfiguration(call);
  const own = new Set(await stacksOfJob(call, config));
  const configPath = exclusiveConfig(jobFolder, config);
  const baseFolder = otherCheckout(jobFolder, configPath, '--changed-from', request.base);
  const tipFolder = request.tip === null ? null : otherCheckout(jobFolder, configPath, '--latest', request.tip);

  const shared = { jobFolder, pipelineFiles: request.pipelineFiles };
  const readOther = (cwd: string): Promise<Checkout | null> => {
    const there = { ...call, host: { ...call.host, cwd }, flags: { ...flags, config: configPath } };
    return readConfiguration(there)
      .then((found) => readCheckout({ ...shared, call: there, config: found }))
      .catch(nullIfExpected);
  };
  const change = await readCheckout({ ...shared, call, config });
  const base = await readOther(baseFolder);
  const tip = tipFolder === null ? change : await readOther(tipFolder);
  const stacks = compareStacks({ base, change, tip, configPath }, own);
  // No plan reads the policies of an unselected stack. A broken one would fail its next pull request instead of this one.
  const unselected = stacks.flatMap(({ name, isOfJob, reason }) => (isOfJob && reason === null ? name : []));
  await openPolicies(call, { ...config, rules: config.project }, unselected);
  return { stacks, removed: removedStacks(base, stacks) };
}

interface Checkouts {
  /** Null, like `tip`, if it has no valid infra.yaml. */
  readonly base: Checkout | null;
  readonly change: Checkout;
  readonly tip: Checkout | null;
  readonly configPath: string;
}

function compareStacks(
  { base, change, tip, configPath }: Checkouts,
  own: ReadonlySet<string>,
): readonly ComparedStack[] {
  const edges = [...change.stacks].flatMap(([stack, { needs }]) => needs.map((need) => ({ stack, need })));
  const users = groupBy(edges, ({ need }) => need);
  const stacks = new Map<string, ComparedStack>();
  const touched = new Set<string>();
  for (const [name, { environment, needs, files, sources, doubt }] of change.stacks) {
    const needed = needs.flatMap((need) => stacks.get(need) ?? []);
    const changedNeed = needed.find(({ reason }) => reason !== null);
    const failsOnlyIn = (other: Checkout | null) =>
      other === null || (other.stacks.get(name)?.doubt === 'fails' && doubt !== 'fails');
    const reason: SelectionReason | null =
      (base && differenceOf(name, base, change, configPath)) ??
      (failsOnlyIn(base) ? { kind: 'base_fails' } : null) ??
      (changedNeed ? { kind: 'needs', stack: changedNeed.name } : doubt && { kind: doubt });
    const later = tip && differenceOf(name, change, tip, configPath);
    if ((reason !== null && 'path' in reason) || needs.some((need) => touched.has(need))) touched.add(name);
    stacks.set(name, {
      name,
      environment,
      isOfJob: own.has(name),
      reason,
      files: [...files].flatMap(([path, state]) => (state === ONLY_LISTED ? [] : path)),
      sources,
      neededBy: users.get(name)?.map(({ stack }) => stack) ?? [],
      atTip: later ?? (failsOnlyIn(tip) ? { kind: 'tip_fails' } : null),
      behindTip: touched.has(name) && tip !== change ? mergedSince(name, { base, tip, configPath }) : null,
      isCoveredLater: later !== null || needed.some(({ isCoveredLater }) => isCoveredLater),
    });
  }
  return [...stacks.values()];
}

/** Another merge's edit of the stack. One of the pipeline's files does not count, nor does a tip that can't load it. */
function mergedSince(stack: string, { base, tip, configPath }: Omit<Checkouts, 'change'>): StackDifference | null {
  if (base === null || tip === null || tip.stacks.get(stack)?.doubt === 'fails') return null;
  if (!base.stacks.has(stack) && !tip.stacks.has(stack)) return null;
  return differenceOf(stack, base, { ...tip, pipeline: base.pipeline }, configPath);
}

/** A stack whose environment is gone, or that had none, may have no job left. So every job names it. */
function removedStacks(base: Checkout | null, stacks: readonly ComparedStack[]): readonly string[] {
  const kept = new Set(stacks.map(({ name }) => name));
  const ofEnvironment = groupBy(stacks, ({ environment }) => environment);
  const isOfOtherJob = (environment: string | null) =>
    environment !== null && ofEnvironment.get(environment)?.every(({ isOfJob }) => !isOfJob);
  return [...(base?.stacks ?? [])].flatMap(([name, { environment }]) =>
    kept.has(name) || isOfOtherJob(environment) ? [] : name,
  );
}

/** Throws DiagnosticError. */
async function stacksOfJob(call: Call, config: Configuration): Promise<readonly string[]> {
  const { flags } = call;
  if (hasSeveralStacks(flags)) return selectedNames((await inStack(call)).flags, config);
  const stack = flags.stack ?? config.stack;
  if (stack !== null) return selectedNames({ ...flags, stacks: [stack] }, config);
  throw failure('USAGE', '--changed-from chooses among the stacks of infra.yaml.', 'add --env, --stacks or --all');
}

/** The path of infra.yaml in each checkout. Throws DiagnosticError. */
function exclusiveConfig(jobFolder: string, { file, project }: Configuration): string {
  if (file === null || !isInside(file, jobFolder))
    throw failure(
      'USAGE',
      "--changed-from needs infra.yaml inside the job's folder.",
      "run the job at the repository's root",
    );
  if (project?.isExclusive) return relative(jobFolder, file);
  const detail =
    '--changed-from needs exclusive: true in infra.yaml. Without it, a changed stack could overwrite the resources of one that is not planned.';
  throw failure('CONFIG_INVALID', detail, 'add the line exclusive: true');
}

/** A comparison with the job's own files would select nothing, for ever. Throws DiagnosticError. */
function otherCheckout(jobFolder: string, configPath: string, flag: string, given: string): string {
  const folder = realPathOf(resolve(jobFolder, given));
  const hint = `check the ${flag === '--latest' ? "branch's newest commit" : "change's base"} out into a folder of its own`;
  if (!isFolder(folder)) throw failure('USAGE', `${flag} ${given} is not a folder.`, hint);
  if (realPathOf(join(folder, configPath)) === realPathOf(join(jobFolder, configPath)))
    throw failure('USAGE', `${flag} ${given} is the job's own folder.`, hint);
  return folder;
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

function differenceOf(stack: string, from: Checkout, to: Checkout, path: string): StackDifference | null {
  const [before, after] = [from.stacks.get(stack), to.stacks.get(stack)];
  if (before === undefined || after === undefined) return { kind: before ? 'removed_stack' : 'new_stack', path };
  if (!jsonEquals(before.settings, after.settings)) return { kind: 'settings', path };
  const isWhole = before.doubt !== 'fails' && after.doubt !== 'fails';
  return firstDifference(before.files, after.files, isWhole) ?? firstDifference(from.pipeline, to.pipeline, true);
}

/** An edited file comes first, because it may be why another is read. A failed load has not come to all its files. */
function firstDifference(before: FileStates, after: FileStates, isWhole: boolean): StackDifference | null {
  const first = (kind: StackDifference['kind'], files: FileStates, holds: (path: string) => boolean) => {
    const [path] = [...files.keys()].filter(holds).sort(compareText);
    return path === undefined ? null : { kind, path };
  };
  const isOpened = (path: string) => ![before, after].some((files) => (files.get(path) ?? ONLY_LISTED) === ONLY_LISTED);
  const changed = first('changed', after, (path) => isOpened(path) && before.get(path) !== after.get(path));
  if (changed !== null || !isWhole) return changed;
  return (
    first('added', after, (path) => !before.has(path)) ??
    first('removed', before, (path) => !after.has(path)) ??
    first('changed', after, (path) => before.get(path) !== after.get(path))
  );
}
