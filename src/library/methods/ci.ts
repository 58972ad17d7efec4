// The library's part of `infra ci --changed-from`: it compares what each stack reads in two checkouts, offline.
import { statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { diagnosticsOf, failure } from '../../core/diagnostics.ts';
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
import type { Call } from '../run/call.ts';
import { type Configuration, readConfiguration } from '../workspace/configuration.ts';
import { selectedNames } from '../workspace/selected-stack-names.ts';
import { type Checkout, type FileStates, ONLY_LISTED, readCheckout } from './ci/read-checkout.ts';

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
  const own = new Set(stacksOfJob(call, config));
  const configPath = exclusiveConfig(jobFolder, config);
  const baseFolder = otherCheckout(jobFolder, configPath, '--changed-from', request.base);
  const tipFolder = request.tip === null ? null : otherCheckout(jobFolder, configPath, '--latest', request.tip);

  const shared = { jobFolder, pipelineFiles: request.pipelineFiles };
  const readOther = async (cwd: string): Promise<Checkout | null> => {
    const there = { ...call, host: { ...call.host, cwd }, flags: { ...flags, config: configPath } };
    try {
      return await readCheckout({ ...shared, call: there, config: await readConfiguration(there) });
    } catch (error) {
      diagnosticsOf(error);
      return null;
    }
  };
  const change = await readCheckout({ ...shared, call, config });
  const base = await readOther(baseFolder);
  const tip = tipFolder === null ? change : await readOther(tipFolder);

  const needs = [...change.stacks.keys()].flatMap((stack) =>
    [...new Set(config.project?.stacks.get(stack)?.needs.values())].map((need) => ({ stack, need })),
  );
  const [needsOf, usersOf] = [groupBy(needs, ({ stack }) => stack), groupBy(needs, ({ need }) => need)];
  const neededBy = (name: string) => usersOf.get(name)?.map(({ stack }) => stack) ?? [];
  const stacks = new Map<string, ComparedStack>();
  for (const [name, { environment, files, sources, doubt }] of change.stacks) {
    const needed = needsOf.get(name)?.flatMap(({ need }) => stacks.get(need) ?? []) ?? [];
    const changedNeed = needed.find(({ reason }) => reason !== null);
    const reason: SelectionReason | null =
      compare(name, { from: base, to: change, configPath }, 'base_fails') ??
      (changedNeed ? { kind: 'needs', stack: changedNeed.name } : doubt && { kind: doubt });
    const atTip = compare(name, { from: change, to: tip, configPath }, 'tip_fails');
    stacks.set(name, {
      name,
      environment,
      isOfJob: own.has(name),
      reason,
      files: [...files].flatMap(([path, state]) => (state === ONLY_LISTED ? [] : path)),
      sources,
      neededBy: neededBy(name),
      atTip,
      isCoveredLater: (atTip !== null && atTip.kind !== 'tip_fails') || needed.some((one) => one.isCoveredLater),
    });
  }
  const all = [...stacks.values()];
  const elsewhere = new Set(all.map(({ environment }) => environment).filter((name) => name !== null));
  for (const { environment, isOfJob } of all) if (isOfJob && environment !== null) elsewhere.delete(environment);
  const removed = [...(base?.stacks ?? [])].flatMap(([name, { environment }]) =>
    stacks.has(name) || elsewhere.has(environment ?? '') ? [] : name,
  );
  return { stacks: all, removed };
}

function stacksOfJob({ flags }: Call, config: Configuration): readonly string[] {
  if (hasSeveralStacks(flags)) return selectedNames(flags, config);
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

interface Comparison {
  /** Null if the checkout has no valid infra.yaml. */
  readonly from: Checkout | null;
  readonly to: Checkout | null;
  readonly configPath: string;
}

/** The first difference of a stack. `failed` is the answer if only the other checkout than the job's can't load it. */
function compare<Failed extends 'base_fails' | 'tip_fails'>(
  stack: string,
  { from, to, configPath: path }: Comparison,
  failed: Failed,
): StackDifference | { readonly kind: Failed } | null {
  if (from === null || to === null) return { kind: failed };
  const [before, after] = [from.stacks.get(stack), to.stacks.get(stack)];
  if (before === undefined || after === undefined) return { kind: before ? 'removed_stack' : 'new_stack', path };
  if (!jsonEquals(before.settings, after.settings)) return { kind: 'settings', path };
  const [own, other] = failed === 'base_fails' ? [after, before] : [before, after];
  const isWhole = before.doubt !== 'fails' && after.doubt !== 'fails';
  const difference =
    firstDifference(before.files, after.files, isWhole) ?? firstDifference(from.pipeline, to.pipeline, true);
  return difference ?? (other.doubt === 'fails' && own.doubt !== 'fails' ? { kind: failed } : null);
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
