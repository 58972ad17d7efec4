// A user, a database or a grant has no place for a nonce. Its parent's operations say who wrote it, and when.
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

const NEVER_ACCEPTED: TracedOperation = { name: null, state: 'failed' };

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

type OperationRow = z.infer<typeof operationRows>[number];

export async function findLostOperation(yc: Yc, request: LostRequest): Promise<TracedOperation | null> {
  const definition = findKind(request.fact.resource_type);
  if (definition === null || !isChild(definition)) return null;
  const { apiName, isWrittenBy } = definition.child;
  const isNewGrant = definition.isGrant === true && request.change === 'create';
  const place = apiName !== undefined || isNewGrant ? placeOf(definition, request.fact) : null;
  const listed = place && (await readOperations(yc, place.parent));
  if (place === null || listed === null) return null;
  const onChild = listed.filter(({ metadata = {} }) => isWrittenBy?.(metadata, place.key));
  return await (apiName === undefined
    ? disproveGrant(yc, onChild, request)
    : traceNamed(yc, onChild, request, apiName));
}

/** An operation is the request's if the same account started it for the same change, just after the intent. */
async function traceNamed(
  yc: Yc,
  onChild: readonly OperationRow[],
  { change, sentAt }: LostRequest,
  apiName: string,
): Promise<TracedOperation | null> {
  const later = onChild.filter(({ created_at }) => latestMs(created_at) >= sentAt);
  const isSameChange = ({ metadata }: OperationRow) =>
    String(metadata?.['@type']).endsWith(`.${VERBS[change]}${apiName}Metadata`);
  // Whoever has deleted it, the request has nothing left to do.
  const deletions = change === 'delete' ? later.filter(isSameChange).map(operationOf) : [];
  const deletion = deletions.find((one) => one?.state === 'succeeded');
  if (deletion) return { name: deletion.id, state: deletion.state };

  const [first, ...more] = later;
  // If this machine's clock is ahead, the request's own operation seems older than its intent.
  if (first === undefined) return onChild.every((row) => row['done'] === true) ? NEVER_ACCEPTED : null;
  const operation = more.length === 0 && isSameChange(first) && isInTime(first, sentAt) ? operationOf(first) : null;
  if (operation === null) return null;
  const account = await ownAccount(yc);
  return account !== undefined && account === first.created_by ? { name: operation.id, state: operation.state } : null;
}

/** No operation names its grant. One is somebody else's if the grants have changed since, but not by the request. */
async function disproveGrant(
  yc: Yc,
  onGrants: readonly OperationRow[],
  { sentAt }: LostRequest,
): Promise<TracedOperation | null> {
  if (onGrants.every(({ created_at }) => latestMs(created_at) < sentAt)) return null;
  const account = await ownAccount(yc);
  const mayBeOurs = (row: OperationRow) =>
    isInTime(row, sentAt) && (account === undefined || (row.created_by ?? account) === account);
  return onGrants.some(mayBeOurs) ? null : NEVER_ACCEPTED;
}

function isInTime({ created_at }: OperationRow, sentAt: number): boolean {
  return Math.abs(Date.parse(created_at) - sentAt) <= LATEST_START_MS;
}

async function ownAccount(yc: Yc): Promise<string | undefined> {
  return caller.safeParse(await readOrNull(yc, ['iam', 'whoami'])).data;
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
async function readOperations(yc: Yc, parent: Parent): Promise<readonly OperationRow[] | null> {
  if (parent.kind.lacksOperations) return null;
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
