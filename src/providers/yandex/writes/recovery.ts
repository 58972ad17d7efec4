import { diagnostic } from '../../../core/diagnostics.ts';
import { textAt, type ValueObject } from '../../../core/value.ts';
import type { Made, OperationFinding, Recovery, Target, WriteResult } from '../../lifecycle-provider.ts';
import type { Live } from '../kind.ts';
import { kindOf } from '../kinds.ts';
import { NONCE_LABEL, type Owner, ownerOf, standingOf } from '../ownership.ts';
import { resourceOf } from '../spec.ts';
import { listProblem, listWithName } from '../yc/client.ts';
import { removeById } from './remove.ts';
import type { Task, Writing } from './task.ts';

/** Every create leaves its nonce in a label, by which it can be found and undone. */
export function recoveryOf(writing: Writing): Recovery {
  return {
    findOperation: (target, nonce) => findOperation(target, nonce, writing),
    rollBack: (target, made, timeoutMs) => rollBack(target, made, timeoutMs, writing),
  };
}

async function findOperation(
  { declaration, desired }: Target,
  nonce: string,
  { client }: Writing,
): Promise<OperationFinding> {
  const definition = kindOf(declaration.action.resourceType);
  const listed = await listWithName(client, definition, textAt(desired, 'name'));
  if (listed.kind === 'failed') return { kind: 'unreadable', why: listProblem(definition, listed) };
  const owner = ownerOf(declaration);
  // All creates of a run share one nonce; the ownership labels tell them apart.
  const carrying = listed.value.found.filter((live) => live.labels[NONCE_LABEL] === nonce);
  const ours = carrying.filter((live) => standingOf(live.labels, owner) === 'ours');
  const [live] = ours;
  if (live !== undefined && ours.length === 1) return { kind: 'found', id: live.id, resource: resourceOf(live) };
  const strange = ours.length > 1 ? ours : carrying.filter((item) => isMislabelled(item, owner, desired));
  return strange.length === 0
    ? { kind: 'not_found' }
    : { kind: 'conflict', why: diagnostic('CONFLICT', conflictText(strange)) };
}

/** It has the nonce, but has lost ownership labels or has our name under another owner's. */
function isMislabelled(live: Live, owner: Owner, { name }: ValueObject): boolean {
  const standing = standingOf(live.labels, owner);
  return standing === 'partly' || standing === 'unlabelled' || live.name === name;
}

function conflictText(made: readonly Live[]): string {
  const ids = made.map(({ kind, id }) => `${kind} ${id}`).join(', ');
  return `These resources carry the run's nonce, but their labels don't identify exactly one as this step's: ${ids}.`;
}

/** Reads by id, because a list may not show a new resource yet. */
async function rollBack(
  target: Target,
  { id, nonce }: Made,
  timeoutMs: number | null,
  writing: Writing,
): Promise<WriteResult> {
  const { declaration } = target;
  const definition = kindOf(declaration.action.resourceType);
  const operation = { declaration, change: 'delete', observation: null, nonce, timeoutMs } as const;
  const task: Task = { operation, definition, owner: ownerOf(declaration), desired: {}, isUndo: true };
  return removeById(task, id, nonce, writing);
}
