import type { Json, JsonObject } from '../../json.ts';
import { keepOperation, operationJson, poll } from '../operations.ts';
import type { Operation } from '../world/state.ts';
import type { StoreRequest } from './request.ts';

const SCOPE = /^(?:projects\/[^/]+\/)?(?:(?:locations|regions|zones)\/[^/]+\/|global\/)?/;

/** Makes a change, and answers its result or an operation, as the collection does for this kind of write. */
export function answerWrite(request: StoreRequest, write: 'c' | 'u' | 'd', change: () => JsonObject): Json {
  const { world, lroError, service } = request;
  if (request.habits.operations?.includes(write) !== true) return change();
  const operation: Operation = {
    name: `${SCOPE.exec(request.name)?.[0] ?? ''}operations/operation-${world.nextOperationNumber()}`,
    service,
    pollsLeft: world.operationPolls,
    locks: [],
    ...(lroError === undefined ? { response: change() } : { error: lroError }),
    doneMetadata: { target: request.name },
  };
  keepOperation(world, operation);
  return show(operation, request);
}

export function pollOperation(request: StoreRequest): Json {
  return show(poll(request.world, request.name), request);
}

export function linkTo({ service, root }: StoreRequest, name: string): string {
  return `https://${service === 'compute' ? 'www' : service}.googleapis.com${root}${name}`;
}

function show(operation: Operation, request: StoreRequest): Json {
  if (request.habits.operationForm === undefined) return operationJson(operation);
  const { name, pollsLeft, error, doneMetadata } = operation;
  const hasFailed = pollsLeft === 0 && error !== undefined;
  return {
    kind: `${request.service}#operation`,
    name: name.split('/').at(-1),
    status: pollsLeft === 0 ? 'DONE' : 'RUNNING',
    selfLink: linkTo(request, name),
    targetLink: linkTo(request, String(doneMetadata?.['target'])),
    ...(hasFailed
      ? { httpErrorStatusCode: 400, error: { errors: [{ code: 'INVALID_USAGE', message: error.message }] } }
      : {}),
  };
}
