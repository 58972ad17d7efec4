// The playbooks that infra.yaml lists and that a run was not given: those of its own stacks, and of the other stacks.

import { realpath } from 'node:fs/promises';
import { resolve } from 'node:path';
import { type Diagnostic, DiagnosticError, isError, throwErrors } from '../../core/diagnostics.ts';
import type { NeededStacks } from '../../core/steps/needed-outputs.ts';
import { combinedOutputs, type Output, playbooksIn } from '../../core/steps/step.ts';
import { once } from '../../core/values/value.ts';
import {
  DEFAULT_OPTIONS,
  type ListedStack,
  type ListedStacksQuery,
  type OtherPlaybook,
  type OtherPlaybooks,
} from '../../plan/engine-ports.ts';
import { linkSteps } from '../../plan/prepare/link-steps.ts';
import { isPattern } from '../../playbook/config/stacks.ts';
import { NO_SOURCE, type PlaybookFile, readPlaybookFiles, readTextFile } from '../../playbook/files/playbook-files.ts';
import { playbookNameIn } from '../../playbook/files/playbook-name.ts';
import type { Call } from '../run/call.ts';
import {
  type Configuration,
  configuredPaths,
  refuseMissedPlaybooks,
  selectStack,
  settingsOfStack,
  stackNames,
} from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { knownTokens } from './credential-names.ts';
import { loadPlaybook } from './load-playbook.ts';
import { foreseenNeeds } from './needed-outputs.ts';
import { readWorkloads } from './open.ts';

type Loaded = Awaited<ReturnType<OtherPlaybooks['load']>>;
type Given = Pick<LoadedPlaybook, 'config' | 'options' | 'fullSource'>;

/** Reads only the name of each other playbook, so that the size of its workflow and data costs nothing. */
export async function listOtherPlaybooks(
  { host }: Call,
  run: LoadedPlaybook,
  configs: readonly Configuration[],
): ReturnType<OtherPlaybooks['list']> {
  const paths = new Set((await Promise.all(configs.map((config) => otherPaths(host.cwd, run, config)))).flat());
  const nameAt = (path: string) =>
    readTextFile(resolve(host.cwd, path)).then(
      ({ text }) => playbookNameIn(text),
      (error: unknown) => (error instanceof DiagnosticError ? null : Promise.reject(error)),
    );
  return Promise.all([...paths].map(async (path) => ({ path, name: await nameAt(path) })));
}

/** Loads the other playbooks of each configuration. One that does not load gives errors, and does not stop the rest. */
export async function loadOtherPlaybooks(
  call: Call,
  run: LoadedPlaybook,
  configs: readonly Configuration[],
): Promise<Loaded> {
  const loaded = await Promise.all(configs.map((config) => orErrors(() => loadListed(call, run, config))));
  return joined(loaded);
}

/** Loads each other stack with its own values: the run's `--set`, `--workload` and guard are not meant for it. */
export function loadListedStacks(
  call: Call,
  run: Pick<LoadedPlaybook, 'config' | 'options'>,
  query: ListedStacksQuery,
): Promise<readonly ListedStack[]> {
  const named = stackNames(run.config).filter((name) => !isPattern(name));
  const lasting = [...query.logged].filter((name) => settingsOfStack(run.config, name)?.isEphemeral === false);
  const names = [...new Set([named, lasting, run.config.stack ?? []].flat())].filter((name) => !query.except.has(name));
  // Like `drift`, this needs none of a stack's secrets.
  const bystander: Call = { ...call, command: 'drift', flags: { ...call.flags, workloads: [] } };
  const outputsOf = async (name: string): Promise<readonly Output[]> => {
    const stack = names.includes(name) ? await load(name) : null;
    return stack?.errors.length === 0 ? combinedOutputs(stack.playbooks.flatMap(({ others }) => others)) : [];
  };
  const load = once(async (name: string): Promise<ListedStack> => {
    const config = selectStack(run.config, name);
    const options = { ...DEFAULT_OPTIONS, emulator: run.options.emulator, stack: name };
    const loaded = await orErrors(async () => {
      const fullSource = { ...NO_SOURCE, workloads: await readWorkloads(bystander, config) };
      const needed = await foreseenNeeds(config, query, outputsOf);
      return loadListed(bystander, { config, options, fullSource }, config, needed);
    });
    return { name, ...loaded };
  });
  return Promise.all(names.sort().map(load));
}

async function loadListed(
  call: Call,
  run: Given,
  config: Configuration,
  needed: NeededStacks = new Map(),
): Promise<Loaded> {
  const { cwd } = call.host;
  const isOfRun = config === run.config;
  const options = isOfRun ? run.options : { ...run.options, stack: config.selected?.name ?? null };
  // `--set` and `--workload` go to every playbook.
  const source = isOfRun ? run.fullSource : { ...run.fullSource, workloads: await readWorkloads(call, config) };
  const tokenOf = await knownTokens(call, config.credentials);
  const load = async (own: readonly PlaybookFile[], paths: readonly string[]): Promise<Loaded> => {
    const files = [...own, ...(await readPlaybookFiles(cwd, paths))];
    const { playbook } = await loadPlaybook(
      call,
      { config, source: { ...source, files }, options, needed, isBystander: true },
      tokenOf,
    );
    if (own.length === 0) requireComplete(call, { playbook, options });
    const other: OtherPlaybook = { playbook, others: playbooksIn(playbook).slice(own.length), stack: options.stack };
    return { playbooks: [other], errors: [] };
  };
  const missed = await orErrors(() => refuseMissedPlaybooks(config).then(() => joined([])));
  const paths = await otherPaths(cwd, run, config);
  const each = await Promise.all(paths.map((path) => orErrors(() => load([], [path]))));
  const needsOthers = (one: Loaded | undefined) => one?.errors.some(mayNeedOtherPlaybook) === true;
  if (!each.some(needsOthers)) return joined([missed, ...each]);
  const isBroken = (one: Loaded | undefined) => one?.playbooks.length === 0 && !needsOthers(one);
  const together = await orErrors(() =>
    load(
      source.files,
      paths.filter((_, index) => !isBroken(each[index])),
    ),
  );
  const rest = each.filter((one) => isBroken(one) || (together.errors.length > 0 && !needsOthers(one)));
  return joined([missed, ...rest, together]);
}

/** The listed files that are not the run's, under whatever path it has them. */
async function otherPaths(cwd: string, { fullSource }: Given, config: Configuration): Promise<readonly string[]> {
  const real = (path: string) => realpath(resolve(cwd, path)).catch(() => resolve(cwd, path));
  const own = new Set(await Promise.all(fullSource.files.map(({ fullPath }) => real(fullPath))));
  const paths = await configuredPaths(cwd, config);
  const reals = await Promise.all(paths.map(real));
  return paths.filter((_, index) => !own.has(reals[index] ?? ''));
}

function joined(all: readonly Loaded[]): Loaded {
  return { playbooks: all.flatMap(({ playbooks }) => playbooks), errors: all.flatMap(({ errors }) => errors) };
}

function orErrors(load: () => Promise<Loaded>): Promise<Loaded> {
  return load().catch((error: unknown) => {
    if (!(error instanceof DiagnosticError)) throw error;
    return { playbooks: [], errors: error.diagnostics.filter(isError) };
  });
}

/** Throws DiagnosticError if an input names a step that the playbook does not have. */
export function requireComplete(
  { catalogues }: Call,
  { playbook, options }: Pick<LoadedPlaybook, 'playbook' | 'options'>,
): void {
  const steps = playbook.steps.filter(({ skip }) => skip === null);
  throwErrors(linkSteps({ catalogues, options, verb: 'plan' }, steps).diagnostics.filter(mayNeedOtherPlaybook));
}

/** Playbooks that are only compared with the log may share a name, so they are loaded together only after such an error. */
export function mayNeedOtherPlaybook({ code }: Diagnostic): boolean {
  return code === 'UNKNOWN_STEP' || code === 'TEMPLATE_UNDEFINED';
}
