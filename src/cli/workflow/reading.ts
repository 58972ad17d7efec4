import { firstOf } from '../../apply/time-limit.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { forStack } from '../../core/fold.ts';
import type { EventLog, LogState } from '../../eventlog/event-log.ts';
import { count } from '../../views/text.ts';
import { composeReaders, type Readers } from '../compose/composition.ts';
import { type OpenedLogs, openLogs } from '../compose/logs.ts';
import { listenForInterrupts } from '../host/signals.ts';
import { type Authority, authorityOf } from '../project/authority.ts';
import type { Place } from '../project/place.ts';
import type { Project, WorkflowCall } from './types.ts';

export async function withLogs<T>(
  call: WorkflowCall,
  place: Place,
  body: (logs: OpenedLogs) => Promise<T>,
): Promise<T> {
  const logs = await openLogs(call, place);
  try {
    return await body(logs);
  } finally {
    await logs.close();
  }
}

/** The first interrupt ends the verb, because reads leave nothing to settle. */
export async function withReaders<T>(
  call: WorkflowCall,
  place: Place,
  projects: readonly Project[],
  body: (readers: Readers) => Promise<T>,
): Promise<T> {
  const interrupts = listenForInterrupts(call.host, false, () => []);
  const signal = firstOf(interrupts.abort, call.deadline);
  const readers = composeReaders(call, place, projects, signal);
  try {
    return await body(readers);
  } finally {
    interrupts.dispose();
    await readers.close();
  }
}

export interface TargetRequest {
  /** The target that flags and playbooks select; by default the real cloud. */
  readonly selected: string;
  /** Whether the verb reads the cloud. Log rows alone never start the emulator. */
  readonly readsCloud: boolean;
  read(target: string): Promise<LogState>;
}

interface TargetState {
  readonly target: string;
  readonly state: LogState;
}

/**
 * Chooses the target of a verb without a playbook, and reads its log state. `--endpoint` or `--emulator` wins, then
 * the log's only target, then the real cloud.
 */
export async function readTargetState(
  call: WorkflowCall,
  { selected, readsCloud, read }: TargetRequest,
): Promise<TargetState> {
  const state = await read(selected);
  const { emulator, endpoint } = call.flags;
  const isExplicit = emulator || endpoint !== null;
  const [only = selected, ...more] = state.targets;
  if (isExplicit || more.length > 0 || (readsCloud && only === 'emulator')) {
    if (!isExplicit || !state.targets.includes(selected)) noteOtherTargets(call, state, selected);
    return { target: selected, state };
  }
  return { target: only, state: only === selected ? state : await read(only) };
}

/** The authority and log state at the playbook's target, or at the log's if there is no playbook. */
export async function authorityAt(
  call: WorkflowCall,
  place: Place,
  project: Project | null,
  read: (target: string) => Promise<LogState>,
): Promise<{ readonly authority: Authority; readonly state: LogState }> {
  if (project === null) {
    const { target: selected } = authorityOf(call.flags, place, []);
    const { target, state } = await readTargetState(call, { selected, readsCloud: true, read });
    return { authority: authorityOf(call.flags, place, [], target), state };
  }
  const authority = authorityOf(call.flags, place, [project]);
  const state = await read(authority.target);
  if (!state.targets.includes(authority.target)) noteOtherTargets(call, state, authority.target);
  return { authority, state };
}

/** Names the log's other targets, with the flag that selects each. */
function noteOtherTargets({ output }: WorkflowCall, { targets }: LogState, target: string): void {
  const others = targets.filter((other) => other !== target);
  if (others.length === 0) return;
  const shown = others.map((other) => `${other} (${flagOf(other)})`).join(', ');
  output.log.note(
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
