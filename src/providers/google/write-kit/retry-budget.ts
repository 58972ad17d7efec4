import { type BackoffCurve, steadyBackoff } from '../../../core/backoff.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import { displayObject, textAt } from '../../../core/values/value.ts';
import { interruptedWait } from '../../kit/interrupted-wait.ts';
import { whileIdle } from '../../kit/release-slot.ts';
import type { RecentChange, WaitingStep } from '../../write-records.ts';
import type { RetryBudget, Writing } from '../definition/define-resource.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import type { ApiFailure, ApiRequest, GoogleClient } from '../transport/client.ts';
import { field, type Refused } from './match-refusal-to-change.ts';
import { isAwaitedByExec, type LateChange, lateChange, passingCause } from './propagation-delays.ts';

/** Google's bound for a grant to propagate ("Access change propagation"). APIs, accounts and agents are faster. */
const BUDGET_MS = 7 * 60_000;
/** For a refusal that may pass by itself, and that no recent change explains. */
const SHORT_BUDGET_MS = 30_000;
const PAUSES: BackoffCurve = { firstMs: 1_000, longestMs: 30_000 };
/** The interval at which the same reason for waiting is shown again. */
const REMINDER_MS = 60_000;

type AskedRequest = Pick<ApiRequest, 'service' | 'path'> & { isRead?: boolean };
type Surroundings = Pick<Writing, 'client' | 'timing' | 'hooks' | 'quotaProject'> & Pick<Refused, 'agentOf'>;

/** The time budget that all requests, operations and reads of a write share while they wait for recent changes. */
export class StepRetryBudget implements RetryBudget {
  readonly #steps: readonly WaitingStep[];
  readonly #project: string;
  readonly #surroundings: Surroundings;
  /** The time of the first pause. */
  #since: number | null = null;
  #pauses = 0;
  #reads: Reads | undefined;
  #told = { reason: '', at: 0 };
  /** The refusals that were expected to pass. */
  readonly #awaited = new WeakSet<ApiFailure>();

  /** `steps` share a request, and are in `project`. */
  constructor(steps: readonly WaitingStep[], project: string, surroundings: Surroundings) {
    this.#steps = steps;
    this.#project = project;
    this.#surroundings = surroundings;
  }

  async outlasts(failure: ApiFailure, request: AskedRequest) {
    const [first] = this.#steps;
    const { code } = failure.diagnostic;
    if (code === 'IN_USE' && first?.goesWithContainer === true) return false;
    const late = await this.#lateChange(failure, request);
    const cause = first?.reportsAtOnce === true ? null : passingCause(failure);
    if (late !== null || cause !== null) this.#awaited.add(failure);
    if (late !== null) return await this.#pause(`${late.words} to take effect (${code})`, late.takesMs);
    return cause !== null && (await this.pause(`${cause} (${code})`, SHORT_BUDGET_MS));
  }

  interruptionOf(failure: ApiFailure): Diagnostic | null {
    return this.#awaited.has(failure) ? interruptedWait(this.#surroundings.hooks, failure.diagnostic) : null;
  }

  async #lateChange(failure: ApiFailure, request: AskedRequest): Promise<LateChange | null> {
    const [first] = this.#steps;
    const recent = first?.recentChanges?.() ?? [];
    const changes = first?.reportsAtOnce === true ? recent.filter(isAwaitedByExec) : recent;
    if (changes.length === 0) return null;
    const { service, path, isRead = false } = request;
    const declared = JSON.stringify(this.#steps.map(({ desired }) => displayObject(desired)));
    const { quotaProject, agentOf } = this.#surroundings;
    const refused = { failure, service, path, isRead, project: this.#project, declared, quotaProject, agentOf };
    return (
      lateChange(refused, changes) ??
      lateChange({ ...refused, consumer: await this.#consumer(failure, changes) }, changes)
    );
  }

  /**
   * Without a quota project, Google counts a call against the identity's own project, and names it by its number. A
   * project that can't be read may be that one.
   */
  async #consumer({ metadata }: ApiFailure, changes: readonly RecentChange[]): Promise<string | undefined> {
    const { consumer, service } = metadata;
    if (consumer === undefined) return undefined;
    const { client, hooks } = this.#surroundings;
    this.#reads ??= new Reads(client, { signal: hooks.signal });
    for (const change of changes.filter((one) => field(one, 'service') === service)) {
      const id = field(change, 'project_id');
      const project = await this.#reads.project(id);
      if (project.kind === 'failed' || [textAt(project.value, 'name'), `projects/${id}`].includes(consumer)) return id;
    }
    return undefined;
  }

  pause(reason: string, limitMs = BUDGET_MS): Promise<boolean> {
    return this.#pause(reason, Math.min(BUDGET_MS, limitMs));
  }

  async #pause(reason: string, limitMs = BUDGET_MS): Promise<boolean> {
    const { timing, hooks } = this.#surroundings;
    const { stop = hooks.signal } = hooks;
    this.#since ??= timing.now();
    const timeouts = this.#steps.flatMap(({ timeoutMs }) => timeoutMs ?? []);
    const leftMs = this.#since + Math.min(limitMs, ...timeouts) - timing.now();
    if (leftMs <= 0 || stop.aborted) return false;
    this.#tell(reason, leftMs);
    const ms = Math.min(leftMs, steadyBackoff(this.#pauses, PAUSES));
    this.#pauses += 1;
    await whileIdle(hooks, () => timing.sleep(ms, stop));
    return !stop.aborted;
  }

  #tell(reason: string, leftMs: number): void {
    const { timing, hooks } = this.#surroundings;
    if (reason === this.#told.reason && timing.now() - this.#told.at < REMINDER_MS) return;
    this.#told = { reason, at: timing.now() };
    const left = leftMs < 60_000 ? `${Math.ceil(leftMs / 1000)} s` : `${Math.round(leftMs / 60_000)} min`;
    hooks.onProgress?.(this.#steps[0]?.declaration.address ?? '', `waiting up to ${left} for ${reason}`);
  }
}

/** Repeats a read while a recent change explains its refusal. */
export function retryingReader(client: GoogleClient, retryBudget: RetryBudget): GoogleClient {
  return {
    call: async (call) => {
      for (;;) {
        const answer = await client.call(call);
        if (answer.kind !== 'refused') return answer;
        if (await retryBudget.outlasts(answer.failure, { ...call, isRead: true })) continue;
        const interruption = retryBudget.interruptionOf(answer.failure);
        return interruption === null ? answer : { kind: 'unsent', diagnostic: interruption };
      }
    },
    close: () => client.close(),
  };
}
