// Every command takes its playbooks from its operands, else from infra.yaml (`inStack`). A command that only reads has
// a third source: the playbooks that the stack last applied.
import { DiagnosticError, diagnosticsOf, throwErrors } from '../../core/diagnostics.ts';
import { entryOfStack } from '../../playbook/config/stacks.ts';
import { isOfUnusedSet } from '../../playbook/render/workload.ts';
import { hasSeveralStacks } from '../flags.ts';
import type { Call } from '../run/call.ts';
import { targetOf } from '../workspace/built-in-credentials.ts';
import { type Configuration, listsPlaybooks, readConfiguration, stackNames } from '../workspace/configuration.ts';
import { hasLogOnStdin, type LoadedPlaybook, type Workspace } from '../workspace/workspace.ts';
import { stackLoaderOf } from './load-one-stack.ts';
import { openPlaybook } from './open.ts';
import { inStack } from './resolve-stack-flag.ts';

/** A call with the playbooks that were found for it, if any. */
interface Opened {
  readonly call: Call;
  readonly loaded: LoadedPlaybook | null;
}

/** For a command that fails without playbooks. Throws DiagnosticError. */
export async function withPlaybooksToRead(call: Call): Promise<Call> {
  if (call.playbooks.length > 0 || hasSeveralStacks(call.flags)) return inStack(call);
  const config = await readConfiguration(call);
  const stack = call.flags.stack ?? config.stack;
  const lacksStack = stack === null && stackNames(config).length > 0;
  if (config.playbooks.length > 0 && !lacksStack) return inStack(call);
  // Where infra.yaml has stacks, `inStack` refuses an unknown one.
  const refusesUnknownStack = stackNames(config).length === 0;
  return (await lastApplied(withStack(call, stack), config, { refusesUnknownStack })) ?? inStack(call);
}

/** For `drift`, which the log alone can serve. So a playbook only warns if it does not load, unless it was asked for. */
export async function openIfFound(given: Call): Promise<Opened> {
  const config = given.playbooks.length > 0 ? null : await readConfiguration(given);
  const isAskedFor = config === null || (given.flags.stack !== null && stackNames(config).length > 0);
  const call = isAskedFor ? await inStack(given) : given;
  if (config === null || call.playbooks.length > 0) return { call, loaded: await openPlaybook(call) };
  const isListed = listsPlaybooks(config);
  const opening = isListed ? openFound(inStack(call)) : openForAuth(call, config);
  if (call.flags.sets.length > 0)
    await opening.catch((error) => throwErrors(diagnosticsOf(error).filter(isOfUnusedSet)));
  const opened = await orWarn(call, opening);
  // Without --stack, the call still covers every stack of the log.
  return { call: isListed ? call : (opened?.call ?? call), loaded: opened?.loaded ?? null };
}

/**
 * The playbooks that lend their auth to reads of a stack's owned resources. Throws DiagnosticError if only the last
 * applied ones could, and they can't be opened.
 */
export async function lendersOf(call: Call, config: Configuration, stack: string): Promise<readonly LoadedPlaybook[]> {
  const listed = await stackLoaderOf(call, config)(stack);
  if (listed.length > 0) return listed;
  const opened = await openForAuth(withStack(call, stack), config);
  return opened?.loaded ? [opened.loaded] : [];
}

/** For `doctor`, `import` and `inventory`. Null if they have another way to sign in, or if nothing was applied. */
export async function lastAppliedLender(call: Call, workspace: Workspace): Promise<LoadedPlaybook | null> {
  const { config } = workspace;
  if (config.playbooks.length > 0 || hasLogOnStdin(workspace)) return null;
  // Like `drift`, these need none of the stack's secrets. An import's --set is for the playbook that it writes.
  const reader = withStack({ ...call, command: 'drift', typedSets: [] }, call.flags.stack ?? config.stack);
  return (await orWarn(call, openForAuth(reader, config)))?.loaded ?? null;
}

/** A renamed step writes no fact, so only its playbook has the new name. Null if no playbook is found or loads. */
export async function openForStepNames(call: Call, workspace: Workspace): Promise<LoadedPlaybook | null> {
  if (hasLogOnStdin(workspace)) return null;
  try {
    return await openPlaybook(await withPlaybooksToRead(call));
  } catch (error) {
    if (error instanceof DiagnosticError) return null;
    throw error;
  }
}

/** For a command that still has something to report without its playbooks. */
export function orWarn<Found>({ listener }: Call, opening: Promise<Found>): Promise<Found | null> {
  return opening.catch((error: unknown) => {
    for (const found of diagnosticsOf(error).slice(0, 1)) listener.warnNow({ ...found, severity: 'warning' });
    return null;
  });
}

/** Opens the last applied playbooks only if nothing could be read without their auth. */
async function openForAuth(call: Call, config: Configuration): Promise<Opened | null> {
  const { emulator, offline, credential, stack } = call.flags;
  const configured = stack === null ? [...config.stacks.values()] : [entryOfStack(config.stacks, stack)];
  const hasCredential = credential !== null || configured.some((entry) => entry?.credential != null);
  if (emulator || offline || hasCredential) return null;
  return await openFound(lastApplied(call, config, { refusesUnknownStack: false }));
}

async function openFound(finding: Promise<Call | null>): Promise<Opened | null> {
  const call = await finding;
  if (call === null || call.playbooks.length === 0) return null;
  const loaded = await openPlaybook(call);
  // Unlike those of a listed stack, these playbooks may never have been planned together. This throws if they can't.
  if (loaded.config.selected === null) targetOf(call, [loaded]);
  return { call, loaded };
}

function withStack(call: Call, stack: string | null): Call {
  return { ...call, flags: { ...call.flags, stack } };
}

async function lastApplied(
  call: Call,
  config: Configuration,
  options: { readonly refusesUnknownStack: boolean },
): Promise<Call | null> {
  return (await import('./last-applied.ts')).withLastApplied(call, config, options);
}
