// Finds the values of `needs` for a stack's playbooks, and tells the engine how the stack is joined to others.
import { realpath } from 'node:fs/promises';
import { resolve } from 'node:path';
import { DiagnosticError } from '../../core/diagnostics.ts';
import { allClaims } from '../../core/log/fold.ts';
import { appliedWith, publishedBy } from '../../core/log/stack-rows.ts';
import {
  type NeededOutput,
  type NeededStack,
  type NeededStacks,
  publishedSources,
} from '../../core/steps/needed-outputs.ts';
import { combinedOutputs, type Dependant, type Output, type Playbook, type Publisher } from '../../core/steps/step.ts';
import { isKnown, type JsonObject } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { storeLocation } from '../../eventlog/stores/location.ts';
import { targetOfPlaybook } from '../../plan/prepare/prepare.ts';
import { allNeedsOf, stacksNeeding } from '../../playbook/config/stacks.ts';
import { readPlaybookFiles } from '../../playbook/files/playbook-files.ts';
import { outputNamesIn } from '../../playbook/files/playbook-name.ts';
import type { Call, VerbName } from '../run/call.ts';
import { readLogEarly } from '../wiring/logs.ts';
import { type Configuration, configuredPaths, selectStack, settingsOfStack } from '../workspace/configuration.ts';
import { type LoadedPlaybook, type Workspace, workspaceOf } from '../workspace/workspace.ts';

type StackInputs = Pick<LoadedPlaybook, 'config' | 'source' | 'options'> & { readonly needed?: NeededStacks };

/** These commands are about what the stack has. They take the values of its last apply, and go on without any other. */
const LOOKS_BACK: ReadonlySet<VerbName> = new Set<VerbName>(['destroy', 'drift', 'recover', 'forget', 'why', 'show']);
/** To these commands, as to an offline plan, a value that was never published is only unknown. */
const ONLY_SHOWS: ReadonlySet<VerbName> = new Set<VerbName>(['graph', 'console']);

const UNREAD: NeededOutput = { kind: 'unread' };

interface ReadNeeds {
  readonly needed: NeededStacks;
  /** Null for a stack without needs. */
  readonly dependant: Dependant | null;
}

/**
 * Reads from the log the outputs of the needed stacks that `inputs` does not bring. `tryLoad` loads the playbooks with
 * some values, and gives null if they have errors. Throws DiagnosticError.
 */
export async function readNeeds(
  call: Call,
  { config, options, needed: given = new Map() }: StackInputs,
  tryLoad: (needed: NeededStacks) => Promise<Playbook | null>,
): Promise<ReadNeeds> {
  const { stack } = options;
  const settings = stack === null ? null : settingsOfStack(config, stack);
  if (stack === null || settings === null || settings.needs.size === 0) return { needed: given, dependant: null };
  const needs = [...allNeedsOf(config.project?.stacks ?? new Map(), stack)];
  const wanted = [...new Set(settings.needs.values())].filter((name) => !given.has(name));
  if (wanted.length === 0) return { needed: given, dependant: { stack, needs, target: null, read: new Map() } };

  const declared = new Map<string, readonly string[] | null>();
  for (const name of LOOKS_BACK.has(call.command) ? [] : wanted)
    declared.set(name, await declaredOutputs(call, selectStack(config, name)));
  const withValues = (valuesOf: (name: string) => NeededStack): NeededStacks =>
    new Map([...given, ...wanted.map((name) => [name, valuesOf(name)] as const)]);
  const unread = withValues((name) => withLacking(new Map(), declared.get(name), UNREAD));
  const workspace = workspaceOf(call.host, { ...call.flags, emulator: options.emulator }, config, false);
  const log = await readAtTarget(call, workspace, options.emulator, () => tryLoad(unread));
  if (log === null) return { needed: unread, dependant: { stack, needs, target: null, read: new Map() } };

  const { state, target } = log;
  // A stack that owns nothing has no orphans, whatever its playbooks declare.
  const hasNoOrphans = call.command === 'orphans' && !ownsResources(state, stack);
  const canGoOn = options.offline || ONLY_SHOWS.has(call.command) || hasNoOrphans;
  const needed = withValues((name) => {
    if (settings.isEphemeral && isInOtherLog(workspace, state, name))
      return { outputs: new Map(), unlisted: { kind: 'elsewhere' } };
    if (LOOKS_BACK.has(call.command)) return { outputs: appliedValues(state, stack, name), unlisted: UNREAD };
    const lacking: NeededOutput = canGoOn ? UNREAD : { kind: 'unpublished' };
    return withLacking(publishedValues(state, name), declared.get(name), lacking);
  });
  const read = new Map(wanted.map((name) => [name, publishedBy(state.stackRows, name)?.outputs ?? {}]));
  return { needed, dependant: { stack, needs, target, read } };
}

function asValues(outputs: JsonObject): NeededStack['outputs'] {
  return new Map(Object.entries(outputs).map(([name, value]) => [name, { kind: 'value', value }]));
}

/** The needs of a stack that is loaded only for its declarations. An output that was never published is unknown. */
export function publishedNeeds({ selected }: Configuration, log: Pick<LogState, 'stackRows'>): NeededStacks {
  const names = [...(selected?.needs.values() ?? [])];
  return new Map(names.map((name) => [name, { outputs: publishedValues(log, name), unlisted: UNREAD }]));
}

/** The same, but a stack that has published nothing yet gives those outputs of its playbooks that need no step's result. */
export async function foreseenNeeds(
  config: Configuration,
  log: Pick<LogState, 'stackRows'>,
  outputsOf: (stack: string) => Promise<readonly Output[]>,
): Promise<NeededStacks> {
  const needed = new Map(publishedNeeds(config, log));
  for (const name of needed.keys())
    if (publishedBy(log.stackRows, name) === undefined)
      needed.set(name, { outputs: foreseenValues(await outputsOf(name)), unlisted: UNREAD });
  return needed;
}

function foreseenValues(outputs: readonly Output[]): NeededStack['outputs'] {
  const foreseen = ({ value, isSecret, needsSkipped }: Output): NeededOutput =>
    isKnown(value) && !isSecret && !needsSkipped ? { kind: 'value', value } : UNREAD;
  return new Map(outputs.map((output) => [output.name, foreseen(output)]));
}

function publishedValues({ stackRows }: Pick<LogState, 'stackRows'>, needed: string): NeededStack['outputs'] {
  const row = publishedBy(stackRows, needed);
  if (row === undefined) return new Map();
  const values = new Map<string, NeededOutput>(row.secrets.map((name) => [name, { kind: 'secret' }]));
  for (const [name, value] of Object.entries(row.outputs))
    values.set(name, { kind: 'value', value, sources: publishedSources(row, name) });
  return values;
}

/** The playbook may have been edited since, so the published values fill in. */
function appliedValues({ stackRows }: LogState, stack: string, needed: string): NeededStack['outputs'] {
  return asValues({ ...publishedBy(stackRows, needed)?.outputs, ...appliedWith(stackRows, stack, needed)?.outputs });
}

/** `lacking` stands for each declared output without a value. If the declared ones are not known, for any name. */
function withLacking(
  values: NeededStack['outputs'],
  declared: readonly string[] | null | undefined,
  lacking: NeededOutput,
): NeededStack {
  const outputs = new Map([...(declared ?? []).map((name) => [name, lacking] as const), ...values]);
  return declared == null ? { outputs, unlisted: lacking } : { outputs };
}

/** The names under `outputs` in the playbooks of the selected stack. Null if they can't be told. */
async function declaredOutputs({ host }: Call, config: Configuration): Promise<readonly string[] | null> {
  try {
    const files = await readPlaybookFiles(host.cwd, await configuredPaths(host.cwd, config));
    const parts = files.flatMap(({ text }) => outputNamesIn(text) ?? []);
    return files.length === 0 || parts.length < files.length ? null : combinedOutputs(parts).map(({ name }) => name);
  } catch (error) {
    if (error instanceof DiagnosticError) return null;
    throw error;
  }
}

/** Whether the run has another log than the repository's, and the needed stack was never applied with it. */
function isInOtherLog({ eventlog, folder, config }: Workspace, state: LogState, needed: string): boolean {
  const configured = config.project?.eventlog ?? folder.eventlog;
  const usual = [folder.eventlog, storeLocation(configured)?.url ?? configured];
  if (eventlog.kind === 'file' && usual.includes(eventlog.path)) return false;
  if (eventlog.kind === 'shared' && usual.includes(eventlog.url)) return false;
  return !ownsResources(state, needed) && publishedBy(state.stackRows, needed) === undefined;
}

function ownsResources({ model }: LogState, stack: string): boolean {
  return allClaims(model).some((claim) => claim.stack === stack);
}

/**
 * The log's state for the run's destination, so that values from a rehearsal never reach the real cloud. Only the steps
 * tell an endpoint, so a log with such rows costs a first load. Null if the run skips the log.
 */
async function readAtTarget(call: Call, workspace: Workspace, emulator: boolean, load: () => Promise<Playbook | null>) {
  // `graph` uses no network.
  if (call.command === 'graph' && workspace.eventlog.kind !== 'file') return null;
  const usual = emulator ? 'emulator' : 'cloud';
  const state = await readLogEarly(call, workspace, usual);
  if (state.diagnostics.some(({ code }) => code === 'LOG_SKIPPED')) return null;
  const [endpoint] = emulator ? [] : state.targets.filter((one) => one !== 'cloud' && one !== 'emulator');
  if (endpoint === undefined) return { state, target: usual };
  const playbook = await load();
  const target = playbook === null ? endpoint : targetOfPlaybook(playbook) || 'cloud';
  return { state: await readLogEarly(call, workspace, target), target };
}

/** Null unless another stack needs the run's. */
export async function publisherOf(
  { host }: Call,
  { config, options: { stack }, source }: StackInputs,
  { outputs = [] }: Playbook,
): Promise<Publisher | null> {
  const stacks = config.project?.stacks;
  if (stack === null || stacks === undefined) return null;
  const neededBy = stacksNeeding(stacks, stack);
  if (neededBy.length === 0) return null;
  const real = (path: string) => realpath(resolve(host.cwd, path)).catch(() => resolve(host.cwd, path));
  const own = await Promise.all(source.files.map(({ path }) => real(path)));
  const listed = await Promise.all((await configuredPaths(host.cwd, selectStack(config, stack))).map(real));
  const isWhole = listed.every((path) => own.includes(path));
  return { stack, neededBy, isNeededBy: (other) => allNeedsOf(stacks, other).has(stack), outputs, isWhole };
}
