import { failure, throwErrors } from '../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { displayObject, listAt } from '../../../core/values/value.ts';
import type { WriteOperation, WriteResult } from '../../write-records.ts';
import { checkNoFurtherUsers } from '../deletion/users-outside-run.ts';
import { without } from '../inputs/fields.ts';
import type { ChildCommands, KindDefinition } from '../kind-types.ts';
import type { Removal } from '../live-resource.ts';
import { getUsed } from '../read/related-folders.ts';
import { checkDependencies } from '../writes/create.ts';
import { revealSecrets } from '../writes/secrets.ts';
import type { YcWrite } from '../writes/write.ts';
import type { Reads } from '../yc/reads.ts';
import { argvOfCommand, type ChildKind } from './child.ts';
import { childCommands } from './commands.ts';
import { checkRollback } from './entry-claims.ts';
import { declaredParent, markerOf, parseChildId } from './identity.ts';
import { type ChildTarget, describeChild, findChild, removalOf } from './observe.ts';
import { protectionOf } from './obstacles.ts';
import { type Child, itemsIn } from './parents.ts';

type Seen = { readonly child: Child; readonly observation: PresentObservation; readonly removal: Removal | undefined };

/** Waits for the parent to be idle, reads, sends the commands, and confirms the result by another read. */
export async function writeChild(write: YcWrite, definition: ChildKind): Promise<WriteResult> {
  const { change, id, desired, observation: planned, afterIssue } = write.operation;
  if (change === 'create') await checkDependencies(write);
  const parent = parseChildId(definition, id)?.parent ?? declaredParent(definition, desired);
  if (parent === null) return { kind: 'noop', id, resource: null };
  if (parent.kind.requests.isSlow) await write.whenIdle(() => getUsed(parent.kind, parent.id, write.openReads()));

  if (afterIssue !== undefined) return await deleteOldKeys(write, definition, afterIssue);

  const reads = write.openReads();
  // The plan has compared the values that no read shows.
  const before = await read(write, definition, { applied: planned?.actual }, reads);
  // A slow child has one command, which the resumed operation has carried out.
  if (write.isResumed) return await confirm(write, definition, before);

  const needless = withoutWrite(write, definition, before);
  if (needless !== null) return needless;
  const commands = await checkedCommands(write, definition, before, reads);
  if (commands.length === 0) return { kind: 'noop', id, resource: before?.observation.resource ?? null };
  await send(write, definition, commands, reads);
  return await confirm(write, definition, before);
}

/** Ends a rotation that has left its old keys, if the new key `id` is still the step's and is stored. */
async function deleteOldKeys(
  write: YcWrite,
  definition: ChildKind,
  { id, deletes }: NonNullable<WriteOperation['afterIssue']>,
): Promise<WriteResult> {
  const known = { applied: { ...displayObject(write.operation.desired), older: deletes } };
  const remaining = (seen: Seen | null) =>
    listAt(seen?.observation.actual ?? {}, 'older')
      .map(String)
      .filter((key) => deletes.includes(key));
  const before = await read(write, definition, known);
  if (before?.observation.id !== id || before.observation.actual['is_stored'] !== true)
    throw failure(
      'STALE',
      `The new ${definition.noun} is gone, or is no longer stored. No key was deleted.`,
      'Plan again.',
    );
  for (const words of remaining(before).map((key) => definition.child.keys?.deleting(key) ?? []))
    await write.send(words);
  const after = await write.confirm(
    read(write, definition, known),
    'yc reported success, but the keys cannot be read now.',
  );
  if (remaining(after).length > 0) throw write.uncertain('an old key can still be read.');
  return { kind: 'done', id, resource: before.observation.resource, warnings: [] };
}

/** Throws if the fresh read departs from the plan, or shows an obstacle to a delete. */
async function checkedCommands(
  write: YcWrite,
  definition: ChildKind,
  before: Seen | null,
  reads: Reads,
): Promise<ChildCommands> {
  const { declaration, desired, change, nonce, keepsOldKeys } = write.operation;
  const observation = before?.observation ?? null;
  write.checkPlan(observation);
  if (change === 'delete' && before !== null) {
    if (write.operation.isRollback) {
      await checkRollback(write.operation, reads);
      const used = { kind: definition.kind, id: before.child.item.key, folderId: reads.yc.settings.folderId };
      await checkNoFurtherUsers(used, write.operation, reads);
    }
    throwErrors(before.removal?.blockers ?? []);
    throwErrors(await protectionOf(definition, before.child, reads));
  }
  return childCommands(definition, { declaration, desired, change, observation, keepsOldKeys }, nonce, before?.removal);
}

/** The write is uncertain unless a new read shows it. */
async function confirm(write: YcWrite, definition: ChildKind, before: Seen | null): Promise<WriteResult> {
  const { change, id, desired, observation: planned } = write.operation;
  const unreadable = 'yc reported success, but the result cannot be read now.';
  const after = await write.confirm(read(write, definition, { recorded: displayObject(desired) }), unreadable);
  if (change === 'delete') {
    if (after !== null) throw write.uncertain('it can still be read.');
    return { kind: 'done', id, resource: null, warnings: before?.removal?.warnings ?? [] };
  }
  if (after === null) throw write.uncertain('a read does not show it yet.');
  const older = write.operation.keepsOldKeys ? (planned?.rotation?.oldKeys ?? []) : [];
  const wasSent = (field: string) =>
    (planned == null || field in planned.change.diff) && !(field === 'older' && older.length > 0);
  const unchanged = Object.keys(after.observation.change.diff).filter(wasSent);
  if (unchanged.length > 0) throw write.uncertain(`a read does not show the declared ${unchanged.join(', ')}.`);
  const { resource, undeclared } = after.observation;
  const memory = older.length === 0 ? undefined : { keys: { is_stored: true, older } };
  return { kind: 'done', id: after.observation.id, resource, warnings: [], memory, undeclared };
}

async function read(
  write: YcWrite,
  definition: ChildKind,
  known: Pick<ChildTarget, 'applied' | 'recorded'>,
  reads = write.openReads(),
): Promise<Seen | null> {
  const { declaration, desired, change, id } = write.operation;
  const target = { declaration, desired, resourceId: id, interrupted: null, ...known };
  // A delete must not go on to a child that only the declared values lead to.
  const child = await findChild(definition, change === 'delete' ? { ...target, desired: {} } : target, reads);
  if (child === null) return null;
  const removal = change === 'delete' ? await removalOf(definition, child, reads) : undefined;
  return { child, observation: await describeChild(definition, target, reads, child), removal };
}

/** The result if the fresh read leaves nothing to send. Throws for a child that somebody else has made. */
function withoutWrite({ operation }: YcWrite, { noun, child }: ChildKind, before: Seen | null): WriteResult | null {
  const { change, id, nonce, isRollback } = operation;
  if (before === null) return change === 'delete' ? { kind: 'noop', id, resource: null } : null;
  if (isRollback && child.isMarked && markerOf(before.child.item)?.nonce !== nonce)
    throw failure(
      'NOT_OURS',
      `The ${noun} ${before.child.item.key} was not made by that operation; nothing was deleted.`,
    );
  if (change !== 'create') return null;
  if (child.isIdempotent) return { kind: 'noop', id: before.observation.id, resource: before.observation.resource };
  const detail = `The ${noun} ${before.child.item.key} appeared after the plan was made; nothing was created.`;
  throw failure('STALE', detail, 'Plan again, or adopt it.');
}

async function send(write: YcWrite, definition: ChildKind, commands: ChildCommands, reads: Reads): Promise<void> {
  const needsSecret = write.operation.change !== 'delete' && commands.some((command) => 'stdin' in command);
  const secrets = needsSecret ? await revealSecrets(write) : new Map<string, string>();
  const itemsOf = (kind: KindDefinition, id: string) => itemsIn(kind, id, reads);
  let answer: unknown;
  for (const [index, command] of commands.entries()) {
    if (index > 0) await checkAdded(write, definition);
    const secret = 'stdin' in command ? await command.stdin({ secrets, answer, itemsOf }) : undefined;
    if (secret === null) throw write.uncertain('the response lacks the new secret (INVALID_RESPONSE).');
    answer = await write.send(argvOfCommand(command), secret);
  }
}

/** If the cloud has normalised an added element, the delete that follows could remove that very element. */
async function checkAdded(write: YcWrite, definition: ChildKind): Promise<void> {
  const { addsFirst: field } = definition.child;
  if (field === undefined) return;
  const desired = displayObject(write.operation.desired);
  const now = await write.confirm(
    read(write, definition, { recorded: desired }),
    'the added values cannot be read now.',
  );
  if (without(listAt(desired, field), listAt(now?.observation.actual ?? {}, field)).length > 0)
    throw write.uncertain(
      `a read does not show the declared ${field}, so no value was deleted. Use the cloud's normalised value.`,
    );
}
