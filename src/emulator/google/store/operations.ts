import type { Json, JsonObject } from '../../json.ts';
import { keepOperation, lockedAmong, operationJson, poll } from '../operations.ts';
import type { Operation } from '../world/state.ts';
import { playsGoogle, type StoreRequest, storeKey } from './request.ts';

const SCOPE = /^(?:projects\/[^/]+\/)?(?:(?:locations|regions|zones)\/[^/]+\/|global\/)?/;

/** Makes a change, and answers its result or an operation, as the collection does for this kind of write. */
export function answerWrite(request: StoreRequest, write: 'c' | 'u' | 'd', change: () => JsonObject): Json {
  const { world, lroError, service } = request;
  if (request.habits.operations?.includes(write) !== true) return change();
  const operation: Operation = {
    name: `${SCOPE.exec(request.name)?.[0] ?? ''}operations/operation-${world.nextOperationNumber()}`,
    service,
    pollsLeft: world.operationPolls,
    locks: takeLock(request),
    ...(lroError === undefined ? { response: change() } : { error: lroError }),
    doneMetadata: { target: request.name },
  };
  keepOperation(world, operation);
  return show(operation, request);
}

/** Refuses a write under a busy parent. Otherwise gives the locks of the write's operation. */
function takeLock(request: StoreRequest): readonly string[] {
  const { world, name } = request;
  const { oneAtATime } = request.habits;
  const parent = oneAtATime?.parent.exec(name)?.[0];
  if (oneAtATime === undefined || parent === undefined || playsGoogle(request)) return [];
  const locks = [storeKey(request, parent)];
  if (lockedAmong(world, locks).length > 0) throw oneAtATime.busy();
  // Scripts that prepare an instance rarely poll, so its own operations lock it only where they were made slower.
  return name === parent && world.operationPolls <= 1 ? [] : locks;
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
    ...placeOf(name, request),
    targetLink: linkTo(request, String(doneMetadata?.['target'])),
    ...(hasFailed
      ? { httpErrorStatusCode: 400, error: { errors: [{ code: 'INVALID_USAGE', message: error.message }] } }
      : {}),
  };
}

/** Clients poll a Compute operation in its `region` or `zone`. */
function placeOf(name: string, request: StoreRequest): JsonObject {
  const [place, field] = /^projects\/[^/]+\/(region|zone)s\/[^/]+/.exec(name) ?? [];
  return place && field && request.service === 'compute' ? { [field]: linkTo(request, place) } : {};
}
