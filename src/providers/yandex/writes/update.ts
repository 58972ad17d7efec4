import { diffFields } from '../../../core/diff.ts';
import type { JsonObject } from '../../../core/value.ts';
import type { WriteResult } from '../../lifecycle-provider.ts';
import type { Live, Words } from '../kind.ts';
import { mayManage, ownershipLabels, SPEC_LABEL } from '../ownership.ts';
import { compare, resourceOf, specOf } from '../spec.ts';
import type { Sent } from '../yc/client.ts';
import { updateWords } from '../yc/commands.ts';
import { failureDiagnostic } from '../yc/errors.ts';
import { afterFailure, dispatch, failed, lost, refuse, type Task, unusableAnswer, type Writing } from './task.ts';

/** Sends the commands in order, checks each answer, and confirms the result by a read. */
export async function update(task: Task, writing: Writing): Promise<WriteResult> {
  const { operation, definition } = task;
  const id = operation.observation?.id ?? null;
  if (id === null) return refuse(task, 'BLOCKED', 'The id of the resource is not known.');
  const before = await writing.client.get(definition, id);
  if (before.kind === 'failed') return failed(task, failureDiagnostic(before.failure, `The ${definition.kind} ${id}`));
  const live = before.value;
  if (!mayManage(live, operation.declaration))
    return refuse(
      task,
      'NOT_OURS',
      `The ${definition.kind} ${id} has labels of another owner by now; nothing was changed.`,
    );
  const commands = commandsFrom(task, live);
  if (commands.length === 0) return { kind: 'noop', id, resource: resourceOf(live) };
  let elapsedMs = 0;
  for (const [index, words] of commands.entries()) {
    const sent = await dispatch(writing, task, words);
    elapsedMs += sent.elapsedMs;
    if (sent.kind === 'failed') return afterFailure(task, sent, id);
    const problem = answerProblem(task, sent, commands.slice(index));
    if (problem !== null) return lost(task, problem, elapsedMs, id, sent.operationId);
  }
  return await confirm(task, id, elapsedMs, writing);
}

function commandsFrom(task: Task, live: Live): readonly Words[] {
  const { definition, desired, owner } = task;
  const actual = actualOf(task, live);
  const ours = typeof actual['labels'] === 'object' ? (actual['labels'] as Live['labels']) : {};
  const base = { id: live.id, labels: { ...live.labels, ...ours }, actual, rules: live.rules };
  return updateWords(definition, desired, ownershipLabels(owner), { [SPEC_LABEL]: specOf(desired) }, base);
}

/** Says why an answer does not confirm its command. The update stops then, before it writes `infra-spec`. */
function answerProblem(
  task: Task,
  { live, problem }: Extract<Sent, { kind: 'answered' }>,
  [sent = [], ...left]: readonly Words[],
): string | null {
  if (live === null) return unusableAnswer(problem, 'an update');
  if (live.id !== task.operation.observation?.id) return 'the answer is about another resource (SCOPE_MISMATCH).';
  const still = commandsFrom(task, live);
  const isDone = still.length <= left.length && !still.some((words) => isRestOf(words, sent));
  return isDone ? null : 'the answer does not show the requested change (INVALID_RESPONSE).';
}

/** Whether `words` repeats all or part of the sent command. */
function isRestOf(words: Words, sent: Words): boolean {
  const [labels, sentLabels] = [words, sent].map((all) => all.includes('--labels'));
  if (labels !== sentLabels || words[2] !== sent[2]) return false;
  return labels !== true || words.join(' ') === sent.join(' ');
}

/** The id of a machine's address is taken from the plan: no answer shows it, and no update changes it. */
function actualOf({ desired, operation }: Task, live: Live): JsonObject {
  const fields = { ...operation.observation?.actual, ...live.fields };
  return compare({ ...live, fields }, operation.declaration, desired).actual;
}

/** The update is done only when a read shows no difference. */
async function confirm(task: Task, id: string, elapsedMs: number, writing: Writing): Promise<WriteResult> {
  const { definition, desired, operation } = task;
  const after = await writing.client.get(definition, id);
  if (after.kind === 'failed')
    return lost(task, 'yc reported success, but the resource cannot be read now.', elapsedMs, id);
  const actual = actualOf(task, after.value);
  const left = Object.keys(diffFields(desired, actual, operation.declaration.fields));
  if (left.length > 0) return lost(task, `a read does not show the change of ${left.join(', ')} yet.`, elapsedMs, id);
  return { kind: 'done', id, resource: resourceOf(after.value), warnings: [] };
}
