import { failure } from '../../../core/diagnostics.ts';
import { displayObject, jsonEquals, objectOf } from '../../../core/values/value.ts';
import type { WriteResult } from '../../lifecycle-provider.ts';
import type { Live } from '../live.ts';
import type { Words } from '../model.ts';
import { mayManage } from '../ownership.ts';
import { compare, resourceOf, specOf, undeclaredOf } from '../spec.ts';
import { completionWords, setAfterCreate, updateWords } from '../yc/commands.ts';
import { readWhole } from '../yc/reads.ts';
import type { Write } from './write.ts';

const UNREADABLE = 'yc reported success, but the resource cannot be read now.';

/** Sends the commands in order, checks each answer, and confirms the result by a read. */
export async function update(write: Write): Promise<WriteResult> {
  const { yc, definition } = write;
  const { id, declaration, desired, observation: planned } = write.operation;
  // The id of a machine's address is taken from the plan: no answer shows it, and no update changes it.
  const unshown = definition.isBasic ? planned?.actual : {};
  // If the plan has found the hidden inputs unchanged, they still are once the other fields have moved.
  const recorded = { ...displayObject(desired), labels: planned?.change.normalized['labels'] ?? {} };
  const isPlanned = specOf(planned?.change.after ?? {}) === specOf(desired);
  const changeOf = (live: Live) =>
    compare({ ...live, fields: { ...unshown, ...live.fields } }, { declaration, desired, recorded, isPlanned }).change;
  const restarts = planned?.restart !== undefined;
  const commandsFrom = (live: Live) =>
    updateWords(declaration, desired, { ...live, restarts, actual: changeOf(live).normalized });

  if (id === null) throw failure('BLOCKED', 'The id of the resource is not known.');
  const read = () => readWhole(yc, definition, id);
  const before = await (definition.isSlow ? write.whenIdle(read) : read());
  if (!mayManage(before, declaration))
    throw failure('NOT_OURS', `The ${definition.kind} ${id} has labels of another owner by now; nothing was changed.`);
  if (commandsFrom(before).length === 0 && !write.isResumed) return { kind: 'noop', id, resource: resourceOf(before) };

  const answered = await sendAll(write, before, commandsFrom);
  const after = definition.isBasic ? await write.confirm(read(), UNREADABLE) : answered;
  const unchanged = Object.keys(changeOf(after).diff);
  if (unchanged.length > 0) throw write.uncertain(`a read does not show the change of ${unchanged.join(', ')} yet.`);
  // No update changes the metadata.
  const metadata = definition.hasMetadata && objectOf(planned?.undeclared?.({}).live['metadata']);
  return {
    kind: 'done',
    id,
    resource: resourceOf(after),
    warnings: [],
    undeclared: undeclaredOf({ ...after, metadata }),
  };
}

/** Sets the fields of a new resource that `create` has no flags for, such as a container's revision. */
export async function complete(write: Write, created: Live): Promise<Live> {
  const { yc, definition, operation } = write;
  if (setAfterCreate(definition, operation.desired).length === 0) return created;
  const desired = displayObject(operation.desired);
  const before = await write.whenIdle(() => readWhole(yc, definition, created.id));
  return await sendAll(write, before, (live) => completionWords(operation.declaration, desired, live.id, live.fields));
}

/** An answer that does not confirm its command stops the update, before it writes `infra-spec`. */
async function sendAll(write: Write, before: Live, commandsFrom: (live: Live) => readonly Words[]): Promise<Live> {
  const commands = commandsFrom(before);
  let live = before;
  for (const [index, sent] of commands.entries()) {
    live = await sendOne(write, sent, before.id);
    const [remaining, later] = [commandsFrom(live), commands.slice(index + 1)];
    const isExpected = (words: Words) => later.some((one) => jsonEquals(one, words));
    if (remaining.length > later.length || remaining.some((words) => repeats(words, sent) && !isExpected(words)))
      throw write.uncertain('the answer does not show the requested change (INVALID_RESPONSE).');
  }
  return live;
}

/** Only for the basic kinds is it known that every command answers with the resource. */
async function sendOne(write: Write, words: Words, id: string): Promise<Live> {
  if (write.definition.isBasic) {
    const answer = await write.sendForResource(words, 'an update');
    if (answer.id !== id) throw write.uncertain('the answer is about another resource (SCOPE_MISMATCH).');
    return answer;
  }
  await write.send(words);
  return await write.confirm(readWhole(write.yc, write.definition, id), UNREADABLE);
}

/** Whether `words` repeats all or part of the sent command. Two commands for fields do so if they have one verb. */
function repeats(words: Words, sent: Words): boolean {
  const setsLabels = [...words, ...sent].some((word) => word === '--labels' || word === '--tags');
  const verbOf = (command: Words) =>
    command
      .slice(
        0,
        command.findIndex((word) => word.startsWith('--')),
      )
      .join(' ');
  return setsLabels ? words.join(' ') === sent.join(' ') : verbOf(words) === verbOf(sent);
}
