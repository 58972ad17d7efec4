import { isJsonObject, type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import { encodeName, ownerOf, placeOf } from '../tables/names.ts';
import type { ApiFailure } from '../transport/client.ts';
import { failureOf, failureOfOperationError } from '../transport/failures.ts';
import { NAMELESS, type OperationReader } from '../transport/operations.ts';

/** The resource that an operation changes. */
interface Changed {
  readonly collection: { readonly api: { readonly prefix: string }; readonly base: string };
  readonly name: string;
  readonly collectionName: string;
}

export function isOperationPath(path: string): boolean {
  return /^\w[\w.~:@%/=-]*$/.test(path) && path.includes('/operations/');
}

/**
 * Reads the operations of both families: long-running ones (`done`) and those with a `status` and a self-link.
 * A running operation is named by its path on the resource's own host; the host in a link is never used.
 */
export function operationReader(resource: Changed): OperationReader {
  return (service, body) => {
    const { done, error, response } = body;
    const status = textAt(body, 'status').toUpperCase();
    const isUnderWay = ['PENDING', 'RUNNING', 'ABORTING'].includes(status);
    if (!isUnderWay && Object.keys(objectOf(error)).length > 0)
      return { kind: 'refused', failure: errorOf(service, body) };
    if (done === true) return { kind: 'ok', body: isJsonObject(response) ? response : null };
    if (status === 'DONE') return { kind: 'ok', body: targetOf(body) };
    const path = pollPath(resource, body, isUnderWay);
    if (isOperationPath(path)) return { kind: 'running', name: path };
    if (isUnderWay || done !== undefined) return NAMELESS;
    return { kind: 'ok', body: Object.keys(body).length === 0 ? null : body };
  };
}

/** Compute's `targetId` is the number of the very resource that was written. Cloud SQL repeats the name there. */
function targetOf(operation: JsonObject): JsonObject {
  const id = textAt(operation, 'targetId');
  return { selfLink: textAt(operation, 'targetLink'), ...(/^\d+$/.test(id) && { id }) };
}

function pollPath({ collection, name, collectionName }: Changed, operation: JsonObject, hasStatus: boolean): string {
  const { prefix } = collection.api;
  const link = /^https?:\/\/[^/]+\/([^?]+)/.exec(textAt(operation, 'selfLink'))?.[1];
  if (link !== undefined) return link;
  const id = textAt(operation, 'name');
  if (!hasStatus) return prefix + collection.base + encodeName(id);
  // Without a link, look for the operation in the resource's location. Cloud DNS gives only an id, within the zone.
  const location = [ownerOf(collectionName), placeOf(collectionName)].filter(Boolean).join('/');
  return (
    prefix + encodeName(id === '' ? `${name}/operations/${textAt(operation, 'id')}` : `${location}/operations/${id}`)
  );
}

function errorOf(service: string, operation: JsonObject): ApiFailure {
  const error = objectOf(operation['error']);
  const errors = listOf(error['errors']).map(objectOf);
  if (errors.length === 0) return failureOfOperationError(service, error);
  const message = errors.map((one) => `${textAt(one, 'code')}: ${textAt(one, 'message')}`).join(' | ');
  const context = { service, call: null, quotaProject: null, secrets: [] };
  return failureOf(Number(operation['httpErrorStatusCode'] ?? 400), { message }, context);
}
