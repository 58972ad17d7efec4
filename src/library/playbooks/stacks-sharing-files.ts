// The other stacks of infra.yaml, as far as they read the files that `adopt --write` may edit.

import { basename, dirname, join, relative, resolve } from 'node:path';
import { DiagnosticError } from '../../core/diagnostics.ts';
import type { Step } from '../../core/steps/step.ts';
import type { StackSettings } from '../../playbook/config/stacks.ts';
import type { OtherStacks, UnloadedStack } from '../../playbook/edit/accept-live-values.ts';
import type { OtherStack } from '../../playbook/edit/verify-edits.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { type PlanSource, readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import { realPath } from '../../playbook/files/unrecorded-path.ts';
import type { TokenOf } from '../../playbook/secrets/tokens.ts';
import type { Call } from '../run/call.ts';
import { type Configuration, configuredPaths, settingsOfStack } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { loadPlaybook } from './load-playbook.ts';
import { readText } from './open.ts';

type Run = Call & { readonly loaded: LoadedPlaybook };

/** An entry of `stacks`, or the top level, whose playbooks may name their own stacks. */
interface StackEntry {
  /** A name or a pattern. */
  readonly name: string | null;
  readonly settings: StackSettings | null;
}

/** `editable` has paths from the current folder. A pattern is another stack even if the run's stack matches it. */
export async function otherStacksReading(
  run: Run,
  editable: readonly string[],
  tokenOf: TokenOf,
): Promise<OtherStacks> {
  const { playbook, options, config } = run.loaded;
  const own = new Set(playbook.steps.map(({ stack }) => stack ?? options.stack));
  const entries: StackEntry[] = [...(config.project?.stacks ?? [])].map(([name, settings]) => ({ name, settings }));
  const hasTopLevel = config.stack === null ? entries.length === 0 : settingsOfStack(config, config.stack) === null;
  if (hasTopLevel) entries.push({ name: config.stack, settings: null });
  const real = (path: string) => realPath(resolve(run.host.cwd, path));
  const [loaded, unloaded]: [OtherStack[], UnloadedStack[]] = [[], []];
  for (const entry of entries.filter(({ name, settings }) => settings === null || !own.has(name))) {
    const paths = await pathsOf(run.host.cwd, config, entry);
    const stack = await loadStack(run, entry, paths, tokenOf);
    const read = new Set([...paths.playbooks, ...paths.workloads, ...includedBy(stack?.source)].map(real));
    const shared = editable.filter((path) => read.has(real(path)));
    if (stack !== null && shared.length > 0) {
      const stackOf = ({ stack: named }: Pick<Step, 'stack'>) => {
        const name = named === null || named === sampleOf(entry) ? entry.name : named;
        return own.has(name) ? null : name;
      };
      loaded.push({ ...stack, files: shared, stackOf });
    } else if (stack === null && entry.name !== null && !own.has(entry.name))
      unloaded.push({ name: entry.name, files: [...shared, ...(await mayInclude(run, paths.playbooks, editable))] });
  }
  return { loaded, unloaded };
}

/** A stack that stands for a pattern. */
function sampleOf({ name }: StackEntry): string | null {
  return name?.replaceAll('*', 'other') ?? null;
}

async function pathsOf(cwd: string, config: Configuration, { settings }: StackEntry) {
  const folder = dirname(config.file ?? cwd);
  const playbooks = settings?.playbooks ?? config.project?.playbooks ?? [];
  const workloads: string[] = [];
  for (const pattern of settings?.workloads ?? [])
    workloads.push(...(await expandGlobs(folder, [pattern])).map((path) => relative(cwd, join(folder, path))));
  return { playbooks: await configuredPaths(cwd, { ...config, playbooks }), workloads };
}

/** Null if it has no playbook, or can't be loaded here: it may need a `--set` that only its pipeline gives. */
async function loadStack(run: Run, entry: StackEntry, paths: Awaited<ReturnType<typeof pathsOf>>, tokenOf: TokenOf) {
  const { host, loaded } = run;
  const stack = sampleOf(entry);
  const selected = entry.settings && stack !== null ? { ...entry.settings, name: stack } : null;
  const inputs = { config: { ...loaded.config, selected }, options: { ...loaded.options, stack }, isBystander: true };
  // Like `drift`, this needs none of the stack's secrets.
  const open = (source: PlanSource) =>
    unlessInvalid(loadPlaybook({ ...run, command: 'drift' }, { ...inputs, source }, tokenOf));
  const files = await unlessInvalid(readPlaybookFiles(host.cwd, paths.playbooks));
  const workloads = await unlessInvalid(
    Promise.all(paths.workloads.map(async (path) => ({ path, text: await readText(host, path) }))),
  );
  if (files === null || workloads === null) return null;
  const { sets } = loaded.fullSource;
  const opened =
    (await open({ files, workloads, sets: [] })) ?? (sets.length > 0 ? await open({ files, workloads, sets }) : null);
  const load = async (source: PlanSource) => (await open(source))?.playbook ?? null;
  return opened && { playbook: opened.playbook, source: opened.source, load };
}

/** The modules and data files of loaded playbooks. */
function includedBy(source: PlanSource | undefined): readonly string[] {
  return (source?.files ?? []).flatMap((playbook) => {
    const modules = Object.values(playbook.modules ?? {});
    const data = [playbook, ...modules].flatMap((file) => Object.values(file.data ?? {}).flat());
    return [...modules.map(({ path }) => join(dirname(playbook.path), path)), ...data.map(({ path }) => path)];
  });
}

/** Playbooks that can't be loaded may use any module of the run, and any file that they name. */
async function mayInclude({ host, loaded }: Run, playbooks: readonly string[], editable: readonly string[]) {
  const files = (await unlessInvalid(readPlaybookFiles(host.cwd, playbooks))) ?? [];
  const modules = new Set(files.length === 0 ? [] : includedBy(loaded.fullSource));
  return editable.filter((path) => modules.has(path) || files.some(({ text }) => text.includes(basename(path))));
}

function unlessInvalid<T>(reading: Promise<T>): Promise<T | null> {
  return reading.catch((error: unknown) => (error instanceof DiagnosticError ? null : Promise.reject(error)));
}
