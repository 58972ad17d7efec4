import { furtherLosses, staleBecause, whyNamesake } from '../../../core/changes/changed-since-plan.ts';
import { causeOf, DiagnosticError, failure, throwErrors } from '../../../core/diagnostics.ts';
import { type Assessment, NO_OBJECTION } from '../../../core/steps/write-assessment.ts';
import type { Target } from '../../read-records.ts';
import type { WriteResult } from '../../write-records.ts';
import { CHILD_KINDS } from '../actions.ts';
import { childrenOfDeleted } from '../children/observe.ts';
import { folderContents, usersOf } from '../deletion/delete-obstacles.ts';
import { emptyingWords } from '../deletion/empty-before-delete.ts';
import type { Live } from '../live-resource.ts';
import { NONCE_LABEL, standingOf } from '../ownership-labels.ts';
import { kindsAndIds } from '../read/find-resource.ts';
import { readsOfStack } from '../read/related-folders.ts';
import { openSession } from '../session.ts';
import { deleteWords } from '../yc/commands.ts';
import { nullIfGone, openReads, readOne } from '../yc/reads.ts';
import type { YcWrite } from './write.ts';

/** Deletes the reviewed id. The deletion is done only when a read then says "not found". */
export async function remove(write: YcWrite): Promise<WriteResult> {
  const { yc, definition, owner } = write;
  const { id, nonce, isRollback } = write.operation;
  if (id === null) return { kind: 'noop', id, resource: null };
  // By id, because during a rollback a list may not show the new resource yet.
  const read = async () => {
    const found = await readOne(yc, definition, id).catch(nullIfGone);
    return found?.isDeleted ? null : found;
  };
  const live = await (definition.requests.isSlow ? write.whenIdle(read) : read());
  if (live === null)
    return write.isResumed ? { kind: 'done', id, resource: null, warnings: [] } : { kind: 'noop', id, resource: null };

  const stale = whyNamesake(write.operation, live.creationMark);
  if (stale !== null) throw new DiagnosticError([stale]);
  checkLosses(write, { ...NO_OBJECTION, lostParts: definition.deletion.lostParts?.(live) ?? [] });
  const subject = `The ${live.kind} ${live.id}`;
  if (standingOf(live.labels, owner) !== 'ours')
    throw failure('NOT_OURS', `${subject} lacks the ownership labels of this step; nothing was deleted.`);
  if (isRollback && live.labels[NONCE_LABEL] !== nonce)
    throw failure('NOT_OURS', `${subject} was not made by that operation; nothing was deleted.`);
  if (live.deletionObstacle !== null) throw failure('CONFLICT', `${subject}: ${live.deletionObstacle.detail}`);
  if (isRollback) await checkUnused(write, live);
  else if (write.hasWaited && !write.isResumed) await checkAfterWait(write);
  if (definition.scope === 'cloud') throwErrors(await folderContents(yc, live.id));
  if (!write.isResumed) await checkEmpty(write, live);

  // An empty bucket can go even if this fails, as it does with an older yc. The cloud refuses to delete any other.
  for (const words of emptyingWords(write.operation.declaration, live.id)) await write.send(words).catch(causeOf);
  if (!write.isResumed) await write.send(deleteWords(definition, live.id));
  const after = await write.confirm(read(), 'the read that should confirm the deletion failed.');
  if (after !== null) throw write.uncertain('it can still be read.');
  return { kind: 'done', id, resource: null, warnings: [] };
}

/** The cloud deletes a zone with its record sets, and a read of the zone shows none of them. */
async function checkEmpty({ yc }: YcWrite, live: Live): Promise<void> {
  const blocking = CHILD_KINDS.filter(({ child }) => child.inDeletedParent === 'error');
  throwErrors(await childrenOfDeleted(live, openReads(yc), blocking));
}

/** The operation that kept the resource busy may have changed it, or added to its contents. */
async function checkAfterWait(write: YcWrite): Promise<void> {
  const { declaration, desired, id, observation } = write.operation;
  const known = { declaration, desired, resourceId: id, recorded: observation?.actual };
  const target: Target = { ...known, pending: new Set(), purpose: 'delete', plan: null, interrupted: null };
  const session = openSession(write.yc);
  const now = await session.observe(target);
  if ('why' in now) throw new DiagnosticError([now.why]);
  write.checkPlan(now.kind === 'present' ? now : null);
  if (now.kind === 'absent') return;
  const assessment = await session.assess({ kind: 'delete', live: now }, target);
  if ('why' in assessment) throw new DiagnosticError([assessment.why]);
  checkLosses(write, assessment);
}

/** Throws STALE if the delete would affect more than the plan said. A rollback has no plan. */
function checkLosses({ operation }: YcWrite, now: Assessment): void {
  const departure = operation.assessment && furtherLosses(operation.assessment, now);
  if (departure) throw new DiagnosticError([staleBecause(departure)]);
}

async function checkUnused({ yc, owner, operation }: YcWrite, live: Live): Promise<void> {
  const { users, problems } = await usersOf(live, readsOfStack(openReads(yc), operation));
  // A list that is cut off does not stop a rollback: the cloud itself refuses to delete a resource in use.
  const failed = problems.filter(({ code }) => code !== 'INCOMPLETE_INVENTORY');
  if (failed.length > 0) throw new DiagnosticError(failed);
  const own = users.filter(
    ({ labels }) => labels[NONCE_LABEL] === operation.nonce && ['ours', 'sibling'].includes(standingOf(labels, owner)),
  );
  const others = users.filter((user) => !own.includes(user));
  const groups: string[] = [];
  if (others.length > 0) groups.push(`resources that this run did not create: ${kindsAndIds(others)}`);
  if (own.length > 0) groups.push(`resources of this run that still exist: ${kindsAndIds(own)}`);
  if (groups.length > 0)
    throw failure('CONFLICT', `The ${live.kind} ${live.id} is used by ${groups.join('; and by ')}.`);
}
