import { relative } from 'node:path';
import { failure, nullIfExpected } from '../../core/diagnostics.ts';
import type {
  ComparedStack,
  SelectionReason,
  StackDifference,
  StackSelection,
} from '../../core/documents/stack-selection.ts';
import { isInside } from '../../core/file-paths.ts';
import { jsonEquals } from '../../core/values/value.ts';
import { realPathOf } from '../../playbook/files/allowed-paths.ts';
import { hasSeveralStacks } from '../flags.ts';
import { inStack } from '../playbooks/resolve-stack-flag.ts';
import type { Call } from '../run/call.ts';
import { openPolicies } from '../run/policies.ts';
import { type Configuration, readConfiguration } from '../workspace/configuration.ts';
import { selectedNames } from '../workspace/selected-stack-names.ts';
import {
  type Checkout,
  callIn,
  firstDifference,
  ONLY_LISTED,
  otherCheckout,
  readCheckout,
  type StackReading,
} from './ci/read-checkout.ts';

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
  const call = callIn(given, jobFolder);
  const config = await readConfiguration(call);
  const own = new Set(await stacksOfJob(call, config));
  const configPath = exclusiveConfig(jobFolder, config);
  const baseFolder = otherCheckout(jobFolder, configPath, '--changed-from', request.base);
  const tipFolder = request.tip === null ? null : otherCheckout(jobFolder, configPath, '--latest', request.tip);

  const shared = { jobFolder, pipelineFiles: request.pipelineFiles };
  const readOther = (cwd: string, earlier: readonly Checkout[]): Promise<Checkout | null> => {
    const there = callIn(call, cwd, configPath);
    return readConfiguration({ ...there, isBeforeChange: cwd === baseFolder })
      .then((found) => readCheckout({ ...shared, call: there, config: found }, earlier))
      .catch(nullIfExpected);
  };
  const change = await readCheckout({ ...shared, call, config });
  const base = await readOther(baseFolder, [change]);
  const tip = tipFolder === null ? change : await readOther(tipFolder, base ? [change, base] : [change]);
  const stacks = compareStacks({ base, change, tip, configPath }, own);
  // No plan reads the policies of an unselected stack. A broken one would fail its next pull request instead of this one.
  const unselected = stacks.flatMap(({ name, isOfJob, reason }) => (isOfJob && reason === null ? name : []));
  await openPolicies(call, { ...config, rules: config.project }, unselected);
  const filesIn = (checkout: Checkout) => [...checkout.stacks].map(([name, one]) => filesOf(name, one, checkout));
  const atTip = tip && tipFolder !== null ? { configPath, stacks: filesIn(tip) } : null;
  return { stacks, removed: removedStacks(base, stacks), tip: atTip };
}

interface Checkouts {
  /** Null, like `tip`, if it has no valid infra.yaml. */
  readonly base: Checkout | null;
  readonly change: Checkout;
  readonly tip: Checkout | null;
  readonly configPath: string;
}

/**
 * Says of each stack whether the change selects it, and how it differs at the tip. A checkout has its stacks in the
 * order of their needs, so a stack's needs are compared before it.
 */
function compareStacks(checkouts: Checkouts, own: ReadonlySet<string>): readonly ComparedStack[] {
  const { base, change, tip, configPath } = checkouts;
  const editsPipeline = base === null || pipelineDifference(base, change) !== null;
  const laterPipeline = tip && pipelineDifference(change, tip);
  const stacks = new Map<string, ComparedStack>();
  /** The stacks whose files the change edits, and those that need one of them. */
  const touched = new Set<string>();
  for (const [name, reading] of change.stacks) {
    const { environment, needs, doubt } = reading;
    const needed = needs.flatMap((need) => stacks.get(need) ?? []);
    const reason = whySelected(checkouts, name, reading, needed);
    const laterEdit = tip && differenceOf(name, change, tip, configPath);
    const changedLater = laterEdit ?? laterPipeline ?? needed.find((need) => need.changedLater)?.changedLater ?? null;
    const outdated = laterEdit ?? (editsPipeline ? laterPipeline : null);
    if ((reason !== null && 'path' in reason) || needs.some((need) => touched.has(need))) touched.add(name);
    stacks.set(name, {
      ...filesOf(name, reading, change),
      isMoving: reading.settings['environment'] !== environment,
      hasUnknownFiles: doubt === 'files_unknown',
      isOfJob: own.has(name),
      reason,
      atTip: outdated ?? (failsOnlyIn(tip, name, reading) ? { kind: 'tip_fails' } : null),
      behindTip: touched.has(name) && tip !== change ? mergedSince(name, checkouts) : null,
      changedLater,
      isCoveredLater: (isOwnReason(reason) ? (laterEdit ?? laterPipeline) : changedLater) !== null,
    });
  }
  return [...stacks.values()];
}

/**
 * A stack's own change is not left to the job of a stack that it needs, which another team reviews. An edit of the
 * pipeline counts as such a change, since it covers the refused edits before it.
 */
function isOwnReason(reason: SelectionReason | null): boolean {
  return reason !== null && ('path' in reason || reason.kind === 'first_reader' || reason.kind === 'base_fails');
}

/** Ordinarily a stack is selected because one of its files differs from the base. Null if nothing selects it. */
function whySelected(
  { base, change, configPath }: Checkouts,
  name: string,
  reading: StackReading,
  needed: readonly ComparedStack[],
): SelectionReason | null {
  const edit = base && (differenceOf(name, base, change, configPath) ?? pipelineDifference(base, change));
  if (edit !== null) return edit;
  if (failsOnlyIn(base, name, reading)) return { kind: 'base_fails' };
  const [reader] = reading.readers;
  const hadNoReader = base?.stacks.get(name)?.readers.length === 0;
  if (reader !== undefined && hadNoReader) return { kind: 'first_reader', stack: reader };
  const selectedNeed = needed.find(({ reason }) => reason !== null);
  if (selectedNeed !== undefined) return { kind: 'needs', stack: selectedNeed.name };
  return reading.doubt && { kind: reading.doubt };
}

/** Whether the `other` checkout can't load a stack that the change can, or has no valid infra.yaml at all. */
function failsOnlyIn(other: Checkout | null, name: string, inChange: StackReading): boolean {
  return other === null || (other.stacks.get(name)?.doubt === 'fails' && inChange.doubt !== 'fails');
}

/** Another merge's edit of the stack. One of the pipeline's files does not count, nor does a tip that can't load it. */
function mergedSince(stack: string, { base, tip, configPath }: Checkouts): StackDifference | null {
  if (base === null || tip === null || tip.stacks.get(stack)?.doubt === 'fails') return null;
  if (!base.stacks.has(stack) && !tip.stacks.has(stack)) return null;
  return differenceOf(stack, base, tip, configPath);
}

function filesOf(name: string, { environment, files, sources, readers }: StackReading, { stacks }: Checkout) {
  const opened = [...files].flatMap(([path, state]) => (state === ONLY_LISTED ? [] : path));
  return { name, environment, files: opened, sources, neededBy: readers.filter((reader) => stacks.has(reader)) };
}

/** A stack whose environment is gone, or that had none, may have no job left. So every job names it. */
function removedStacks(base: Checkout | null, stacks: readonly ComparedStack[]): readonly string[] {
  const kept = new Set(stacks.map(({ name }) => name));
  const ofEnvironment = Map.groupBy(stacks, ({ environment }) => environment);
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
  if (project?.exclusive !== false) return relative(jobFolder, file);
  const detail =
    "--changed-from can't be used with exclusive: false in infra.yaml. A changed stack could overwrite the resources of one that is not planned.";
  throw failure('CONFIG_INVALID', detail, 'remove the line exclusive: false');
}

function differenceOf(stack: string, from: Checkout, to: Checkout, path: string): StackDifference | null {
  const [before, after] = [from.stacks.get(stack), to.stacks.get(stack)];
  if (before === undefined || after === undefined) return { kind: before ? 'removed_stack' : 'new_stack', path };
  if (!jsonEquals(before.settings, after.settings)) return { kind: 'settings', path };
  const isWhole = before.doubt !== 'fails' && after.doubt !== 'fails';
  return firstDifference(before.files, after.files, isWhole);
}

function pipelineDifference(from: Checkout, to: Checkout): StackDifference | null {
  return firstDifference(from.pipeline, to.pipeline, true);
}
