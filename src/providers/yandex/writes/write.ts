import { advice, infra } from '../../../core/advice.ts';
import { causeOf, DiagnosticError, diagnostic } from '../../../core/diagnostics.ts';
import type { CommandResult } from '../../command-runner.ts';
import { about } from '../../kit/linking.ts';
import type { WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import { kindOf } from '../actions.ts';
import type { KindDefinition, Live, Words } from '../kind.ts';
import { type Owner, ownerOf } from '../ownership.ts';
import { oneDocument, operationInAnswer } from '../yc/answers.ts';
import { lookupCommands } from '../yc/commands.ts';
import { failureOf, operationInError, YcError } from '../yc/errors.ts';
import { runYc, type Yc } from '../yc/reads.ts';

type Operation = Pick<WriteOperation, 'declaration' | 'change' | 'desired' | 'nonce' | 'timeoutMs'> & {
  /** Null for a create. */
  readonly id: string | null;
  readonly isRollback?: true;
};

const NEXT_STEP = {
  create: advice`Then run ${infra('recover')}, which keeps what was made, or ${infra('recover', '--rollback')}, which deletes what this run made.`,
  change: advice`Then run ${infra('recover')}.`,
  rollback: advice`${infra('recover', '--rollback')} continues the rollback. A plain ${infra('recover')} keeps the remaining resources, which ${infra('destroy')} can remove.`,
};

/** One change of one resource. No command is sent twice, and a failure after sending is uncertain. */
export class Write {
  readonly yc: Yc;
  readonly operation: Operation;
  readonly definition: KindDefinition;
  readonly owner: Owner;
  #elapsedMs = 0;

  constructor(yc: Yc, operation: Operation) {
    this.yc = yc;
    this.operation = operation;
    this.definition = kindOf(operation.declaration.action.resourceType);
    this.owner = ownerOf(operation.declaration);
  }

  /** Turns a diagnostic that `work` throws into the write's result. */
  async run(work: (write: Write) => Promise<WriteResult>): Promise<WriteResult> {
    try {
      return await work(this);
    } catch (error) {
      const why = { ...about(this.operation.declaration, causeOf(error)), retryable: false };
      if (why.code === 'STALE') return { kind: 'stale', why };
      return { kind: why.code === 'OUTCOME_UNKNOWN' ? 'uncertain' : 'failed', why };
    }
  }

  /** The shorter of the step's timeout and mutation_timeout applies. */
  async send(words: Words): Promise<CommandResult> {
    const seconds = Math.min(this.yc.settings.mutationTimeout, (this.operation.timeoutMs ?? Infinity) / 1000);
    await this.yc.fence?.();
    const result = await runYc(this.yc, words, seconds);
    this.#elapsedMs += result.elapsedMs;
    if (result.isSuccess) return result;
    const reason = failureOf(result, words);
    if (reason.isDefinite) throw new YcError('The command was not sent', reason);
    throw this.uncertain(`${reason.detail.replace(/\.$/, '')} (${reason.code}).`, operationInError(result));
  }

  /** Sends a command that answers with the resource. */
  async sendForResource(words: Words, what: 'a create' | 'an update'): Promise<Live> {
    const answer = oneDocument((await this.send(words)).stdout);
    const live = this.definition.parse(answer);
    if (live?.folderId === this.yc.settings.folderId) return live;
    const flaw = live === null ? `does not fit ${what} (INVALID_RESPONSE)` : 'is about another folder (SCOPE_MISMATCH)';
    throw this.uncertain(`the answer ${flaw}.`, operationInAnswer(answer));
  }

  /** Awaits the read that confirms the write. If it fails, the write is uncertain for this reason. */
  confirm<T>(read: Promise<T>, reason: string): Promise<T> {
    return read.catch((error: unknown) => Promise.reject(error instanceof YcError ? this.uncertain(reason) : error));
  }

  uncertain(reason: string, operation: string | null = null): DiagnosticError {
    const { definition, owner } = this;
    const { declaration, change, nonce, id, isRollback } = this.operation;
    const seconds = (this.#elapsedMs / 1000).toFixed(1);
    const detail = `It is not known whether the ${change} of the ${definition.kind} in the folder ${owner.folderId} happened; after ${seconds} s: ${reason} Nothing is sent again.`;
    const look = lookupCommands(declaration, { change, nonce, resourceId: id, operation });
    const next = change === 'create' ? NEXT_STEP.create : NEXT_STEP.change;
    const hint = advice`To look: ${look}. ${isRollback ? NEXT_STEP.rollback : next}`;
    return new DiagnosticError([diagnostic('OUTCOME_UNKNOWN', detail, { hint, operation })]);
  }
}
