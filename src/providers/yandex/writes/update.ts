import { failure } from '../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../core/steps/resource.ts';
import type { WriteResult } from '../../lifecycle-provider.ts';
import type { Live, Words } from '../kind.ts';
import { mayManage } from '../ownership.ts';
import { compare, resourceOf } from '../spec.ts';
import { updateWords } from '../yc/commands.ts';
import { readOne } from '../yc/reads.ts';
import type { Write } from './write.ts';

/** Sends the commands in order, checks each answer, and confirms the result by a read. */
export async function update(write: Write, planned: PresentObservation | null): Promise<WriteResult> {
  const { yc, definition } = write;
  const { id, declaration, desired } = write.operation;
  // The id of a machine's address is taken from the plan: no answer shows it, and no update changes it.
  const changeOf = (live: Live) =>
    compare({ ...live, fields: { ...planned?.actual, ...live.fields } }, declaration, desired).change;
  const commandsFrom = (live: Live) =>
    updateWords(declaration, desired, { ...live, actual: changeOf(live).normalized });

  if (id === null) throw failure('BLOCKED', 'The id of the resource is not known.');
  const before = await readOne(yc, definition, id);
  if (!mayManage(before, declaration))
    throw failure('NOT_OURS', `The ${definition.kind} ${id} has labels of another owner by now; nothing was changed.`);
  const commands = commandsFrom(before);
  if (commands.length === 0) return { kind: 'noop', id, resource: resourceOf(before) };

  for (const [index, sent] of commands.entries()) {
    const answer = await write.sendForResource(sent, 'an update');
    if (answer.id !== id) throw write.uncertain('the answer is about another resource (SCOPE_MISMATCH).');
    // An answer that does not confirm its command stops the update, before it writes `infra-spec`.
    const remaining = commandsFrom(answer);
    if (remaining.length >= commands.length - index || remaining.some((words) => repeats(words, sent)))
      throw write.uncertain('the answer does not show the requested change (INVALID_RESPONSE).');
  }

  const unreadable = 'yc reported success, but the resource cannot be read now.';
  const after = await write.confirm(readOne(yc, definition, id), unreadable);
  const unchanged = Object.keys(changeOf(after).diff);
  if (unchanged.length > 0) throw write.uncertain(`a read does not show the change of ${unchanged.join(', ')} yet.`);
  return { kind: 'done', id, resource: resourceOf(after), warnings: [] };
}

/** Whether `words` repeats all or part of the sent command. Two commands for fields do so if they have one verb. */
function repeats(words: Words, sent: Words): boolean {
  const setsLabels = words.includes('--labels') || sent.includes('--labels');
  return setsLabels ? words.join(' ') === sent.join(' ') : words[2] === sent[2];
}
