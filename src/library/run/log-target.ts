import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { forStack } from '../../core/log/fold.ts';
import type { EventLog, LogState } from '../../eventlog/event-log.ts';
import { count } from '../../views/text.ts';
import { type Authority, authorityOf, targetOf } from '../workspace/built-in-credentials.ts';
import type { LoadedPlaybook, Workspace } from '../workspace/workspace.ts';
import type { Call } from './call.ts';

/** A log may hold rows of several targets: the real cloud, the emulator, endpoints. A command works on one of them. */
interface TargetState {
  readonly target: string;
  readonly state: LogState;
}

export interface Logged extends TargetState {
  readonly workspace: Workspace;
  /** The playbooks of the command line. */
  readonly given: LoadedPlaybook | null;
}

/**
 * Chooses the target of a command without a playbook, and reads its log state. `--endpoint` or `--emulator` wins, then
 * the log's only target, then the real cloud. Log rows alone never start the emulator for a command that `readsCloud`.
 */
export async function readTargetState(
  call: Call,
  log: Pick<EventLog, 'read'>,
  { readsCloud = false } = {},
): Promise<TargetState> {
  const selected = targetOf(call);
  const state = await log.read(selected);
  const isExplicit = call.flags.emulator || call.flags.endpoint !== null;
  const [only = selected, ...more] = state.targets;
  if (isExplicit || more.length > 0 || (readsCloud && only === 'emulator')) {
    if (!isExplicit || !state.targets.includes(selected)) noteOtherTargets(call, state, selected);
    return { target: selected, state };
  }
  return { target: only, state: only === selected ? state : await log.read(only) };
}

/** The authority and log state at the playbook's target, or at the log's if there is no playbook. */
export async function authorityAt(
  call: Call,
  workspace: Workspace,
  loaded: LoadedPlaybook | null,
  log: EventLog,
): Promise<Authority & TargetState> {
  // Comes first even without a playbook: a mistyped --credential must fail before the log is read.
  const authority = authorityOf(call, workspace, loaded === null ? [] : [loaded]);
  if (loaded === null) {
    const { target, state } = await readTargetState(call, log, { readsCloud: true });
    return { ...authorityOf(call, workspace, [], target), state };
  }
  const state = await log.read(authority.target);
  if (!state.targets.includes(authority.target)) noteOtherTargets(call, state, authority.target);
  return { ...authority, state };
}

/** The owned resources, and those that an interrupted run may have created. */
export function loggedResources({ model, openIntents }: LogState): readonly { readonly provider: string }[] {
  return [...model.owned.values(), ...openIntents.map(({ intent }) => intent.provider_fact)];
}

/** Names the log's other targets, with the flag that selects each. */
function noteOtherTargets({ listener }: Call, { targets }: LogState, target: string): void {
  const others = targets.filter((other) => other !== target);
  if (others.length === 0) return;
  const shown = others.map((other) => `${other} (${flagOf(other)})`).join(', ');
  listener.note(
    targets.includes(target)
      ? `Showing only ${target}; the log also has rows for ${shown}.`
      : `The log has no rows for ${target}, only for ${shown}.`,
  );
}

/** Warns when a stack owns nothing at this target but does at another, where an empty report would read as "all is well". */
export async function ownedAtOtherTargets(
  log: EventLog,
  state: LogState,
  { stack, target }: { readonly stack: string; readonly target: string },
): Promise<readonly Diagnostic[]> {
  if (forStack(state.model, stack).owned.size > 0) return [];
  const warnings: Diagnostic[] = [];
  for (const other of state.targets.filter((name) => name !== target)) {
    const { size } = forStack((await log.read(other)).model, stack).owned;
    const detail = `Stack ${stack} owns nothing at ${target}, but ${count(size, 'resource')} at ${other}.`;
    const how = other === 'cloud' ? 'without an endpoint or --emulator' : `with ${flagOf(other)}`;
    if (size > 0) warnings.push(diagnostic('OTHER_TARGET', detail, { hint: `Run this again ${how}.` }));
  }
  return warnings;
}

function flagOf(target: string): string {
  if (target === 'cloud') return 'no flag';
  return target === 'emulator' ? '--emulator' : `--endpoint ${target}`;
}
