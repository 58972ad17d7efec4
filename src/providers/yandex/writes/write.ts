import { departureFrom, type OwnEffects, staleBecause } from '../../../core/changes/changed-since-plan.ts';
import {
  advice,
  type Hint,
  harmless,
  infra,
  onRealCloud,
  quoteArgument,
  SOME_URN,
  type Word,
} from '../../../core/command-hints.ts';
import {
  causeOf,
  type Diagnostic,
  DiagnosticError,
  detailText,
  diagnostic,
  failure,
} from '../../../core/diagnostics.ts';
import { pollUntil } from '../../../core/poll-until.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import type { PollSpec } from '../../../core/steps/step.ts';
import { interruptedWait } from '../../kit/interrupted-wait.ts';
import { about } from '../../kit/linking.ts';
import type { Target } from '../../read-records.ts';
import type { WriteHooks, WriteOperation, WriteResult } from '../../write-records.ts';
import { kindOf } from '../actions.ts';
import type { KindDefinition, Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { withFiles } from '../local-files.ts';
import { type Owner, ownerOf } from '../ownership-labels.ts';
import type { YcWithFiles } from '../private-copy.ts';
import { readsOfStep } from '../read/related-folders.ts';
import { asSent, lookupCommands } from '../yc/commands.ts';
import {
  answerOf,
  failureOf,
  operationFailure,
  operationInError,
  SEE_LOG,
  YcError,
  type YcFailure,
} from '../yc/errors.ts';
import { operationOf, readOperation } from '../yc/operations.ts';
import { openReads, type Reads, runYc, withCloud } from '../yc/reads.ts';
import { refusalOf, type YcRefusal } from '../yc/refusals.ts';
import { oneDocument, operationInAnswer } from '../yc/response-schemas.ts';
import { mayBlock } from './lost-writes.ts';
import { type PrivateFile, runWithPrivateFile } from './private-files.ts';
import { Pauses, type Sleep } from './waiting.ts';

type Operation = Pick<WriteOperation, 'declaration' | 'change' | 'desired' | 'nonce' | 'timeoutMs'> & {
  /** The resource's id; null for a create. */
  readonly id: string | null;
  readonly isRollback?: true;
} & Partial<
    Pick<
      WriteOperation,
      'observation' | 'assessment' | 'poll' | 'pendingOperation' | 'afterIssue' | 'keepsOldKeys' | 'repeat'
    >
  > &
  Pick<Target, 'stackUrns'>;

/** The means to wait. A rollback has only `onRequest`. */
export interface Waiting {
  readonly hooks: Partial<WriteHooks>;
  readonly sleep: Sleep;
}

const ROLLBACK_POLL: PollSpec = { maxAttempts: Number.POSITIVE_INFINITY, intervalMs: 10_000, maxWaitSecs: 3600 };
/** An operation that can't be read this often in a row is left to the next run. */
const MOST_UNREAD_POLLS = 10;
/** The statuses in which a resource takes no further operation. */
const BUSY: readonly string[] = ['CREATING', 'UPDATING', 'PROVISIONING', 'RECONCILING', 'STARTING', 'STOPPING'];

const PARTLY_UPDATED = diagnostic('PARTLY_DONE', 'The first commands of the update succeeded.', {
  hint: 'Plan again: the plan shows what is left.',
});

const PARTLY_CREATED = diagnostic('PARTLY_DONE', 'The resource was created, but may lack some of its settings.', {
  hint: 'Plan again: the plan shows what is left.',
  cause: 'between_requests',
});

/** Thrown if the wait ends while the operation is still running. */
class StillRunning extends Error {
  readonly operation: string;

  constructor(operation: string) {
    super(operation);
    this.operation = operation;
  }
}

const NEXT_STEP = {
  create: advice`Then run \`${infra('recover')}\`, which keeps what was made, or \`${infra('recover', '--rollback')}\`, which deletes what this run made.`,
  change: advice`Then run \`${infra('recover')}\`.`,
  // `recover` would close the intent, and the rest of the swap would then count as new public access.
  swap: 'Then apply again, which finishes the change.',
  abandon: (urn: Word) =>
    advice`If it had an effect, apply again. If not, this lets the step be planned again: ${infra('recover', '--abandon', urn)}`,
  replan: (urn: Word) =>
    advice`Apply again: the plan reads that operation, and goes on if it has failed. If the step stays blocked and the write had no effect: ${infra('recover', '--abandon', urn)}`,
  rollback: advice`${infra('recover', '--rollback')} continues the rollback. A plain ${infra('recover')} keeps the remaining resources, which ${infra('destroy')} can remove.`,
};

/** One change of one resource. No command is sent twice, and a failure after sending is uncertain. */
export class YcWrite {
  readonly yc: YcWithFiles;
  readonly operation: Operation;
  readonly definition: KindDefinition;
  readonly owner: Owner;
  /** An earlier run has started this write, so its first command must not be sent. */
  readonly isResumed: boolean;
  /** Set once a create's resource exists. Further commands may have to complete it. */
  hasCreated = false;
  readonly #hooks: Waiting['hooks'];
  readonly #pauses: Pauses;
  readonly #warnings: Diagnostic[] = [];
  #elapsedMs = 0;
  #hasSent = false;

  constructor(yc: YcWithFiles, operation: Operation, { hooks, sleep }: Waiting) {
    this.isResumed = operation.pendingOperation != null;
    this.#hooks = hooks;
    this.#pauses = new Pauses(operation.poll ?? ROLLBACK_POLL, hooks, sleep);
    this.yc = yc;
    this.operation = operation;
    this.definition = kindOf(operation.declaration.action.resourceType);
    this.owner = ownerOf(operation.declaration);
  }

  /** Reads that are newer than all commands so far. */
  openReads(): Reads {
    return readsOfStep(openReads(this.yc), this.operation);
  }

  /** Turns a diagnostic that `work` throws into the write's result. */
  async run(work: (write: YcWrite) => Promise<WriteResult>): Promise<WriteResult> {
    try {
      const { pendingOperation } = this.operation;
      if (pendingOperation != null) await this.#await(pendingOperation);
      const result = await work(this);
      return result.kind === 'done' ? { ...result, warnings: [...result.warnings, ...this.#warnings] } : result;
    } catch (error) {
      if (error instanceof StillRunning) return this.#pending(error.operation);
      const cause = causeOf(error);
      if (cause.code === 'STALE' && this.operation.change === 'update') return this.#stale(cause);
      const isHalfDone = cause.code !== 'OUTCOME_UNKNOWN' && this.#mustStayOpen();
      const why = {
        ...about(this.operation.declaration, isHalfDone ? causeOf(this.uncertain(detailText(cause))) : cause),
        retryable: false,
      };
      if (why.code === 'STALE') return { kind: 'stale', why };
      return {
        kind: why.code === 'OUTCOME_UNKNOWN' ? 'uncertain' : 'failed',
        why,
        ...(this.hasCreated && { partly: PARTLY_CREATED }),
      };
    }
  }

  /**
   * A failure closes the intent. The next run would then not know of a new resource, of one that it must start,
   * or of a field that this run has emptied.
   */
  #mustStayOpen(): boolean {
    const { change, observation } = this.operation;
    if (this.isResumed || this.#mayBeMidSwap()) return true;
    return this.#hasSent && (change === 'create' || observation?.restart !== undefined);
  }

  #mayBeMidSwap(): boolean {
    const { change, observation, repeat } = this.operation;
    const swaps = this.definition.traits.emptiedOnTheWay?.some((field) => observation?.change.diff[field]) === true;
    return swaps && change === 'update' && (this.#hasSent || repeat === true);
  }

  #stale(cause: Diagnostic): WriteResult {
    const why = { ...about(this.operation.declaration, cause), retryable: false };
    if (this.#hasSent || this.isResumed) return { kind: 'failed', why, partly: PARTLY_UPDATED };
    return { kind: 'stale', why };
  }

  #pending(operation: string): WriteResult {
    const detail = `The operation ${operation} has not been seen to end, and may still be running.`;
    const why = diagnostic('OPERATION_PENDING', detail, {
      operation,
      hint: 'Apply again: infra resumes the wait, and sends nothing twice.',
    });
    return { kind: 'pending', operation, why: about(this.operation.declaration, why) };
  }

  /** Returns the response; for a slow kind, that of the finished operation. `secret` goes to stdin. */
  async send(command: Words, secret?: string, file?: PrivateFile): Promise<unknown> {
    const text = await runWithPrivateFile(asSent(this.definition, command), {
      definition: this.definition,
      desired: this.operation.desired,
      archive: this.operation.declaration.file,
      file,
      place: this.yc.files,
      run: (words) => this.#dispatch(words, secret),
      warn: (warning) => this.#warnings.push(warning),
    });
    const answer = oneDocument(text);
    if (!this.definition.requests.isSlow) return answer;
    const started = operationOf(answer);
    if (started === null) throw this.uncertain('the response is no operation (INVALID_RESPONSE).');
    await this.#hooks.logOperation?.(this.operation.declaration.address, started.id);
    return await this.#await(started.id);
  }

  /** The shorter of the step's timeout and mutation_timeout applies. */
  async #dispatch(command: Words, secret: string | undefined): Promise<string> {
    const { declaration, desired } = this.operation;
    const seconds = Math.min(this.yc.settings.mutationTimeout, (this.operation.timeoutMs ?? Infinity) / 1000);
    const words = await withFiles(await withCloud(this.yc, command), { ...declaration, desired }, this.yc.files);
    await this.#hooks.beforeSend?.();
    await this.yc.fence?.();
    const result = await runYc(this.yc, words, seconds, secret);
    this.#elapsedMs += result.elapsedMs;
    this.#hasSent ||= result.isSuccess;
    const reason = result.isSuccess ? null : failureOf(result, words);
    if (reason?.isDefinite) throw new YcError('The command was not sent', reason);
    this.#hooks.onRequest?.(declaration.address);
    if (reason === null) return result.stdout;
    const remedy = result.end === 'exited' ? this.#createByHand(command) : '';
    const refusal = refusalOf(reason, result.end === 'exited' ? result.stderr : '', this.operation);
    throw this.#failed(refusal, operationInError(result), remedy);
  }

  /** Reports an error from `yc` as a failure, although it does not prove that the command had no effect. */
  #failed(reason: YcRefusal, operation: string | null, remedy: Hint = ''): DiagnosticError {
    const answer = answerOf(reason);
    if (answer === null) {
      const hint = advice`${remedy}${reason.hint === SEE_LOG ? ` ${SEE_LOG}` : ''}`;
      return this.uncertain(`${reason.detail.replace(/\.$/, '')} (${reason.code}).`, operation, hint);
    }
    const { declaration, change, isRollback } = this.operation;
    // Abandoning a write that has had an effect would make the log forget it.
    const isUntouched = !(this.#hasSent || this.isResumed || isRollback);
    const next =
      isUntouched && mayBlock(this.definition, change)
        ? NEXT_STEP[operation === null ? 'abandon' : 'replan'](declaration.urn ?? SOME_URN)
        : this.#nextStep();
    const detail = `yc returned ${answer} for the ${this.#subject()}. It may still have had an effect, so nothing is sent again.`;
    const cause = this.#whyHeld(reason) ?? reason.hint ?? (reason.isExplained || operation !== null ? '' : SEE_LOG);
    const hint = advice`${cause && `${cause.replace(/\.?$/, '.')} `}${this.#details(reason, operation)}To look: ${this.#lookup(null)}.${remedy} ${next}`;
    const unknown = diagnostic('OUTCOME_UNKNOWN', detail, { hint, operation, response: { answer } });
    return new DiagnosticError([reason.code === 'PERMISSION_DENIED' ? { ...unknown, reason: 'denied' } : unknown]);
  }

  /** The commands that show the cloud's own words for a refusal, or its cause. They only read. */
  #details({ look, isExplained }: YcRefusal, operation: string | null): Hint {
    const { profile, settings } = this.yc;
    const flags = ['--folder-id', settings.folderId, ...(profile === 'default' ? [] : ['--profile', profile])];
    const show = (words: Words) =>
      harmless(['yc', ...words, ...flags, '--format', 'json'].map(quoteArgument).join(' '));
    const ofCause = look !== null && isExplained ? advice`For the cause: ${show(look)}. ` : '';
    if (operation !== null) return advice`${ofCause}For Yandex's own words: ${show(['operation', 'get', operation])}. `;
    return look === null || isExplained ? ofCause : advice`If an operation began, this has its error: ${show(look)}. `;
  }

  #whyHeld({ status }: YcFailure): string | null {
    const { heldAfter } = this.definition.deletion;
    if (heldAfter === undefined || this.operation.change !== 'delete' || status !== 'FAILED_PRECONDITION') return null;
    return `${heldAfter.text} If it had one, run the same command again later.`;
  }

  /** The command carries this write's labels, so the next plan finds its result by the nonce. */
  #createByHand(command: Words): Hint {
    const { ifRefused } = this.definition.create;
    if (ifRefused === undefined || this.operation.change !== 'create' || this.#hasSent) return '';
    const words = [
      ...ifRefused.words(command.filter((word) => word !== '--async')),
      '--folder-id',
      this.owner.folderId,
    ];
    const byHand = onRealCloud(`yc ${words.map(quoteArgument).join(' ')}`);
    return advice` If the error in yc's log ${ifRefused.complaint}, run \`${byHand}\`, and apply again.`;
  }

  async #await(id: string): Promise<unknown> {
    let unread = 0;
    const look = async () => {
      this.#hooks.onOperation?.(this.operation.declaration.address, id, this.#pauses.attempts + 1);
      const found = await readOperation(this.yc, id);
      if (found?.state === 'failed') {
        const { code, errorText } = found;
        throw this.#failed(refusalOf(operationFailure(code, errorText), errorText, this.operation), id);
      }
      unread = found === null ? unread + 1 : 0;
      return found;
    };
    const last = await pollUntil(
      this.#pauses.waiting(() => unread > 0),
      look,
      (found) => found?.state === 'succeeded' || unread >= MOST_UNREAD_POLLS,
    );
    if (last?.state !== 'succeeded') throw new StillRunning(id);
    return last.response;
  }

  /** Reads a resource until no other operation occupies it. */
  async whenIdle<T extends Live | null>(read: () => Promise<T>): Promise<T> {
    const look = async () => {
      const live = await read();
      if (live === null || !BUSY.includes(live.status)) return { live, busy: null };
      const busy = `The ${kindOf(live.kind).noun} ${live.id} is ${live.status}`;
      this.#hooks.onProgress?.(this.operation.declaration.address, `${busy}; waiting`);
      return { live, busy };
    };
    const { live, busy } = await pollUntil(this.#pauses.waiting(), look, (seen) => seen.busy === null);
    if (busy === null) return live;
    const detail = `${busy}, and takes one operation at a time.`;
    // An update that has begun ends as partly done.
    const interruption = this.#hasSent || this.isResumed ? null : interruptedWait(this.#hooks, { detail });
    throw interruption
      ? new DiagnosticError([interruption])
      : failure('STALE', detail, 'Apply again when that has ended.');
  }

  /** Whether the resource was busy, or an operation was awaited. */
  get hasWaited(): boolean {
    return this.#pauses.attempts > 0;
  }

  /** Throws STALE unless a new read is still within the planned change. A rollback has no plan. */
  checkPlan(now: PresentObservation | null, own?: OwnEffects): void {
    const { change, observation = null, isRollback } = this.operation;
    const departure = isRollback ? null : departureFrom({ change, observation }, now, own);
    if (departure !== null) throw new DiagnosticError([staleBecause(departure)]);
  }

  /** Sends a command that returns the resource. */
  async sendForResource(words: Words, what: 'a create' | 'an update'): Promise<Live> {
    const answer = await this.send(words);
    const live = this.definition.parse(answer);
    if (live?.folderId === this.yc.settings.folderId) return live;
    const flaw = live === null ? `does not fit ${what} (INVALID_RESPONSE)` : 'is about another folder (SCOPE_MISMATCH)';
    throw this.uncertain(`the response ${flaw}.`, operationInAnswer(answer));
  }

  /** Awaits the read that confirms the write. If it fails, the write is uncertain for this reason and the read's. */
  confirm<T>(read: Promise<T>, reason: string): Promise<T> {
    return read.catch((error: unknown) => {
      if (!(error instanceof YcError)) throw error;
      const { code, detail } = error.failure;
      const remedy =
        code === 'PERMISSION_DENIED'
          ? ` Before that, grant the profile's account a role that may read the ${this.definition.noun}, such as viewer.`
          : '';
      throw this.uncertain(`${reason} The read failed with ${code}: ${detail}`, null, remedy);
    });
  }

  uncertain(reason: string, operation: string | null = null, remedy: Hint = ''): DiagnosticError {
    const seconds = (this.#elapsedMs / 1000).toFixed(1);
    const detail = `It is not known whether the ${this.#subject()} happened; after ${seconds} s: ${reason} Nothing is sent again.`;
    const hint = advice`To look: ${this.#lookup(operation)}. ${this.#nextStep()}${remedy}`;
    return new DiagnosticError([diagnostic('OUTCOME_UNKNOWN', detail, { hint, operation })]);
  }

  #subject(): string {
    return `${this.operation.change} of the ${this.definition.kind} in the folder ${this.owner.folderId}`;
  }

  #lookup(operation: string | null): Hint {
    const { declaration, change, nonce, id } = this.operation;
    return lookupCommands(declaration, { change, nonce, resourceId: id, operation });
  }

  #nextStep(): Hint {
    if (this.operation.isRollback) return NEXT_STEP.rollback;
    if (this.#mayBeMidSwap()) return NEXT_STEP.swap;
    return this.operation.change === 'create' ? NEXT_STEP.create : NEXT_STEP.change;
  }
}
