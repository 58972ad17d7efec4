// A user or a database has no place for a nonce. Its cluster's operations say who wrote it, and when.
import * as z from 'zod/mini';
import type { WriteChange } from '../../../core/steps/resource.ts';
import { objectOf } from '../../../core/values/value.ts';
import type { LostRequest, TracedOperation } from '../../lifecycle-provider.ts';
import { findKind } from '../actions.ts';
import { isId } from '../inputs/formats.ts';
import type { Parent } from '../model.ts';
import { id, timestamp } from '../yc/answers.ts';
import { operationsWords } from '../yc/commands.ts';
import { YcError } from '../yc/errors.ts';
import { operationOf } from '../yc/operations.ts';
import { readDocument, type Yc } from '../yc/reads.ts';
import { API_LIMIT } from '../yc/settings.ts';
import { type ChildKind, isChild } from './child.ts';
import { declaredKey, declaredParent, parseChildId } from './identity.ts';

/** `yc` sends a request within seconds of its intent. A later operation is another run's, or was started by hand. */
const LATEST_START_MS = 60_000;

const VERBS: Partial<Record<WriteChange, string>> = { create: 'Create', update: 'Update', delete: 'Delete' };

const operationRows = z.array(
  z.looseObject({ created_by: z.optional(z.string()), created_at: timestamp, metadata: z.optional(z.looseObject({})) }),
);
const caller = z.union([
  id,
  z.pipe(
    z.object({ id }),
    z.transform((account) => account.id),
  ),
]);

/** An operation is the request's if the same account started it for the same change, just after the intent. */
export async function findLostOperation(
  yc: Yc,
  { change, fact, sentAt }: LostRequest,
): Promise<TracedOperation | null> {
  const definition = findKind(fact.resource_type);
  if (definition === null || !isChild(definition) || definition.child.apiName === undefined) return null;
  const place = placeOf(definition, fact);
  const listed = place && (await readOperations(yc, place.parent));
  if (place === null || listed === null) return null;

  const { apiName, isWrittenBy } = definition.child;
  const onChild = listed.filter(({ metadata = {} }) => isWrittenBy?.(metadata, place.key));
  const [first, ...more] = onChild.filter(({ created_at }) => latestMs(created_at) >= sentAt);
  if (first === undefined) {
    // If this machine's clock is ahead, the request's own operation seems older than its intent.
    const hasEnded = onChild.every((row) => row['done'] === true);
    return hasEnded ? { name: null, state: 'failed' } : null;
  }
  const isSameChange = String(first.metadata?.['@type']).endsWith(`.${VERBS[change]}${apiName}Metadata`);
  const isInTime = Date.parse(first.created_at) <= sentAt + LATEST_START_MS;
  const operation = more.length === 0 && isSameChange && isInTime ? operationOf(first) : null;
  if (operation === null) return null;
  const account = caller.safeParse(await readOrNull(yc, ['iam', 'whoami'])).data;
  return account !== undefined && account === first.created_by ? { name: operation.id, state: operation.state } : null;
}

/** A time without a fraction may stand for any moment of its second. */
function latestMs(time: string): number {
  return Date.parse(time) + (time.includes('.') ? 0 : 999);
}

function placeOf(definition: ChildKind, fact: LostRequest['fact']): { parent: Parent; key: string } | null {
  const desired = objectOf(fact.desired);
  const [parent, key] = [declaredParent(definition, desired), declaredKey(definition, desired)];
  if (parent !== null && isId(parent.id) && key !== null) return { parent, key };
  return parseChildId(definition, fact.resource_id ?? null);
}

/** Null unless the list is whole. An empty one is not, because it lacks the parent's own create. */
async function readOperations(yc: Yc, parent: Parent): Promise<z.infer<typeof operationRows> | null> {
  const words = [...operationsWords(parent.kind, parent.id), '--limit', String(API_LIMIT)];
  const { data = [] } = operationRows.safeParse(await readOrNull(yc, words));
  return data.length > 0 && data.length < API_LIMIT ? data : null;
}

/** The profile may lack the right to it, and an old `yc` the command. */
function readOrNull(yc: Yc, words: readonly string[]): Promise<unknown> {
  return readDocument(yc, words, `The answer of "yc ${words.join(' ')}"`).catch((error: unknown) => {
    if (error instanceof YcError) return null;
    throw error;
  });
}
