import { withTimeLimit } from '../../apply/time-limit.ts';
import type { Coverage } from '../../core/documents/events.ts';
import type { PlanVerb } from '../../core/documents/plan.ts';
import type { LazyCatalogues } from '../../core/steps/catalogue.ts';
import type { EndpointSpec } from '../../core/steps/step.ts';
import type { InspectableLog } from '../../eventlog/history.ts';
import type { RunSettings } from '../../plan/engine-ports.ts';
import type { ParseCache } from '../../playbook/parse-cache.ts';
import type { Tape } from '../../providers/record-replay.ts';
import { type Caller, FailureAfterResult, type Interrupts, type Listener } from '../caller.ts';
import type { Flags } from '../flags.ts';
import { VERSION } from '../version.ts';
import type { EarlyLogs } from '../wiring/logs-read-while-loading.ts';
import type { SignIns } from '../wiring/shared-log.ts';
import type { Workspace } from '../workspace/workspace.ts';

type LogVerb = 'log show' | 'log verify' | 'log owned' | 'log copy' | 'history' | 'why' | 'forget' | 'unlock';
type CloudVerb = 'show' | 'drift' | 'orphans' | 'recover' | 'doctor' | 'inventory' | 'import';
export type VerbName =
  PlanVerb | 'validate' | 'exec' | 'console' | 'graph' | 'init' | 'ci' | 'output' | LogVerb | CloudVerb;

/** One run of a command, before any playbook or log is opened. It shares nothing with other calls. */
export interface Call extends Caller {
  readonly command: VerbName;
  readonly flags: Flags;
  /** The paths of the playbooks. */
  readonly playbooks: readonly string[];
  /** The files of playbooks that were given as objects, by the paths that stand for them. */
  readonly playbookTexts?: ReadonlyMap<string, string> | undefined;
  /** Each `--set` of the plan that is confirmed, if the same instance made it. A stored plan may lack their values. */
  readonly plannedSets?: readonly string[] | undefined;
  /** Those of `flags.sets` that the playbooks must take, if not all: the others may come from a stored plan. */
  readonly typedSets?: readonly string[];
  readonly catalogues: LazyCatalogues;
  readonly parseCache: ParseCache;
  readonly earlyLogs: EarlyLogs;
  readonly signIns?: SignIns;
  /** The custom endpoints that the call has connected to so far. */
  readonly usedEndpoints?: Set<EndpointSpec>;
  /** The files that providers have opened for steps so far, such as a machine's user data. */
  readonly providersFiles?: Set<string>;
  /** Aborts when --timeout expires. */
  readonly deadline: AbortSignal;
  /** The playbooks are those of the stack in infra.yaml; nobody typed them. */
  readonly hasStackPlaybooks?: boolean;
  /** `flags.stack` is the default stack of infra.yaml; nobody typed it. */
  readonly hasDefaultStack?: boolean;
  /** The plan is only read, and never applied. So, like `drift`, it needs no secret's variable. */
  readonly mayLackSecrets?: boolean;
  /** Under `--record` and `--replay`. */
  readonly tape?: Tape;
  /** Under `--replay` and `validate`, it stands in for every event log. */
  readonly standInLog?: InspectableLog;
}

/**
 * Runs `work`, which passes its result through `keep` before it closes logs and clouds. If closing then fails, the
 * caller still gets the result, in a FailureAfterResult: the report of an apply must not be lost.
 */
export function keepingResult<Result>(work: (keep: (result: Result) => Result) => Promise<Result>): Promise<Result> {
  let kept: Result | undefined;
  const keep = (result: Result): Result => {
    kept = result;
    return result;
  };
  return work(keep).catch((error: unknown) => {
    throw kept === undefined ? error : new FailureAfterResult(kept, error);
  });
}

/** Streams a summary that has the length of each list. */
export function streamCounts(
  listener: Listener,
  lists: Readonly<Record<string, readonly unknown[]>>,
  coverage: Coverage = {},
): void {
  const counts = Object.entries(lists).map(([key, { length }]) => [key, length]);
  listener.stream({ type: 'summary', summary: Object.fromEntries(counts), ...coverage });
}

export function runSettings({ host, flags }: Call, { config }: Workspace, interrupts: Interrupts): RunSettings {
  return {
    parallelism: flags.parallelism ?? config.parallelism,
    timeoutMs: flags.timeoutMs,
    failFast: flags.failFast,
    preflight: flags.preflight,
    lockTimeoutMs: flags.lockTimeoutMs ?? 0,
    actor: { user: flags.actor ?? host.user, host: host.hostname },
    version: VERSION,
    stop: interrupts.stop,
    abort: withTimeLimit(interrupts.abort, flags.timeoutMs),
  };
}
