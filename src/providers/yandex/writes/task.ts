import { type Code, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { WriteChange } from '../../../core/resource.ts';
import { displayObject, isKnown, type JsonObject } from '../../../core/value.ts';
import { about } from '../../kit/linking.ts';
import type { WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import type { KindDefinition, Words } from '../kind.ts';
import { kindOf } from '../kinds.ts';
import { type Owner, ownerOf } from '../ownership.ts';
import type { UserDataPlace } from '../user-data/file.ts';
import type { Sent, YcClient } from '../yc/client.ts';
import { lookupCommands } from '../yc/commands.ts';
import { failureDiagnostic } from '../yc/errors.ts';

export interface Writing {
  readonly client: YcClient;
  readonly place: UserDataPlace;
}

export interface Task {
  readonly operation: Pick<WriteOperation, 'declaration' | 'change' | 'observation' | 'nonce' | 'timeoutMs'>;
  readonly definition: KindDefinition;
  readonly owner: Owner;
  readonly desired: JsonObject;
  /** The deletion is part of a rollback. */
  readonly isUndo?: true;
}

/** Null while a desired value is unknown. */
export function taskOf(operation: WriteOperation): Task | null {
  const { declaration, desired } = operation;
  if (!isKnown(desired)) return null;
  const definition = kindOf(declaration.action.resourceType);
  return { operation, definition, owner: ownerOf(declaration), desired: displayObject(desired) };
}

export function failed({ operation }: Pick<Task, 'operation'>, why: Diagnostic): WriteResult {
  return { kind: 'failed', why: { ...about(operation.declaration, why), retryable: false } };
}

export function refuse(task: Task, code: Code, detail: string, hint: string | null = null): WriteResult {
  return failed(task, diagnostic(code, detail, { hint }));
}

/** A failed write is uncertain, unless nothing can have been sent. */
export function afterFailure(task: Task, sent: Extract<Sent, { kind: 'failed' }>, id: string | null): WriteResult {
  const { failure, elapsedMs } = sent;
  if (failure.isDefinite) return failed(task, failureDiagnostic(failure, 'The command was not sent'));
  return lost(task, `${failure.detail.replace(/\.$/, '')} (${failure.code}).`, elapsedMs, id, failure.operationId);
}

export function unusableAnswer(problem: Code, to: string): string {
  return problem === 'SCOPE_MISMATCH'
    ? 'the answer is about another folder (SCOPE_MISMATCH).'
    : `the answer does not fit ${to} (INVALID_RESPONSE).`;
}

/** The result of a command that was sent and whose outcome is unknown. */
export function lost(
  { operation, definition, owner, isUndo }: Task,
  reason: string,
  elapsedMs: number,
  id: string | null,
  operationId: string | null = null,
): WriteResult {
  const { declaration, change, nonce } = operation;
  const seconds = (elapsedMs / 1000).toFixed(1);
  const detail = `It is not known whether the ${change} of the ${definition.kind} in the folder ${owner.folderId} happened; after ${seconds} s: ${reason} Nothing is sent again.`;
  const look = lookupCommands(definition, owner, { change, nonce, resourceId: id, operation: operationId });
  const hint = `To look: ${look}. ${nextOf(change, isUndo === true)}`;
  const why = diagnostic('OUTCOME_UNKNOWN', detail, { hint, operation: operationId, retryable: false });
  return { kind: 'uncertain', why: about(declaration, why) };
}

function nextOf(change: WriteChange, isUndo: boolean): string {
  if (isUndo)
    return 'infra recover --rollback continues the rollback. A plain infra recover keeps the remaining resources, which infra destroy can remove.';
  if (change !== 'create') return 'Then run infra recover.';
  return 'Then run infra recover, which keeps what was made, or infra recover --rollback, which deletes what this run made.';
}

/** Sends a command once. The shorter of the step's timeout and mutation_timeout applies. */
export function dispatch({ client }: Writing, { operation, definition }: Task, words: Words): Promise<Sent> {
  const { mutationTimeout } = client.settings;
  const own = operation.timeoutMs === null ? mutationTimeout : operation.timeoutMs / 1000;
  return client.send(definition, words, Math.min(mutationTimeout, own));
}
