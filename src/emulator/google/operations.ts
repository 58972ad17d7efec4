import type { Json, JsonObject } from '../json.ts';
import type { RpcStatus } from './options.ts';
import { lasting, USUAL_SECONDS } from './realistic/delays.ts';
import { ApiError, invalidArgument } from './wire/errors.ts';
import { type ApiRoutes, type Call, route } from './wire/route.ts';
import type { Operation } from './world/state.ts';
import type { World } from './world/world.ts';

const RETAINED_OPERATIONS = 500;

interface OperationPlan extends Pick<Operation, 'name' | 'pendingMetadata' | 'doneMetadata'> {
  /** The first response leaves out `pendingMetadata`. */
  readonly quietStart?: boolean;
  readonly locks?: readonly string[];
  /** How long it runs in the realistic mode. */
  readonly seconds?: number;
  /** Makes the change and returns the response. If it returns an error, nothing has changed. */
  readonly apply: () => { readonly response: Json } | { readonly error: RpcStatus };
}

/** Makes the change at once and delays only the report. So the state is the same whether or not the client polls. */
export function startOperation({ world, api, lroError }: Call, plan: OperationPlan): Json {
  const { name, quietStart, locks = [], seconds = USUAL_SECONDS, apply, ...metadata } = plan;
  const result = lroError === undefined ? apply() : { error: lroError };
  const operation = { name, service: api.service, ...metadata, ...lasting(world, seconds), locks, ...result };
  keepOperation(world, operation);
  return quietStart && operation.pollsLeft > 0 ? { name } : operationJson(operation);
}

/** Google forgets operations after some hours. The emulator limits their number instead. */
export function keepOperation(world: World, operation: Operation): void {
  const { operations } = world.state;
  world.put('operations', operation.name, operation);
  for (const name of Object.keys(operations).slice(0, -RETAINED_OPERATIONS)) {
    if (operations[name]?.pollsLeft === 0) world.remove('operations', name);
  }
}

export function operationJson({ name, pollsLeft, pendingMetadata, doneMetadata, response, error }: Operation): Json {
  if (pollsLeft > 0) return { name, metadata: pendingMetadata };
  return { name, metadata: doneMetadata, done: true, response, error: error && statusJson(error) };
}

export function statusJson({ code, message, details }: RpcStatus): JsonObject {
  return { code, message, details };
}

function isRunning(world: World, { pollsLeft, doneAt = Number.POSITIVE_INFINITY }: Operation): boolean {
  return pollsLeft > 0 && world.clock.now() < doneAt;
}

/** How long the operation at this path still runs by the clock. Zero for any other path. */
export function msUntilDone(world: World, path: string): number {
  const ending = /\/operations\/[^/]+$/.exec(path)?.[0];
  if (ending === undefined) return 0;
  const polled = Object.values(world.state.operations).find(({ name }) => `/${name}`.endsWith(ending));
  return Math.max(0, (polled?.doneAt ?? 0) - world.clock.now());
}

/** The resources that running operations lock. Asking counts as a poll, so that an abandoned operation ends. */
export function lockedAmong(world: World, resources: readonly string[]): readonly string[] {
  const running = Object.values(world.state.operations).filter(
    (operation) => isRunning(world, operation) && operation.locks.some((lock) => resources.includes(lock)),
  );
  const locked = new Set(running.flatMap((operation) => operation.locks));
  for (const operation of running) poll(world, operation.name);
  return resources.filter((resource) => locked.has(resource));
}

/** Brings the operation one poll closer to its end. */
export function poll(world: World, name: string): Operation {
  const operation = world.state.operations[name];
  if (operation === undefined) throw new ApiError('NOT_FOUND', `Operation ${name} not found.`);
  if (operation.pollsLeft !== 0 && world.clock.now() >= (operation.doneAt ?? 0)) {
    operation.pollsLeft -= 1;
    world.touch('operations', name);
  }
  return operation;
}

function getOperation({ world, api, hasPrefix, name, id }: Call): Json {
  // Without a service prefix both services share /v1, so the operation's name identifies its service.
  const owner = /^(acf|acat|noop)\./.test(id) ? 'serviceusage' : 'cloudresourcemanager';
  if (api.service !== owner && (hasPrefix || api.version === 'v3'))
    throw invalidArgument(`unsupported operation name: ${name}`);
  return operationJson(poll(world, name));
}

const rpcService = 'google.longrunning.Operations';
const routes = [route('GetOperation', 'GET operations/{id}', getOperation)];

export const OPERATION_APIS: readonly ApiRoutes[] = [
  { api: { service: 'cloudresourcemanager', version: 'v1', rpcService }, routes },
  { api: { service: 'cloudresourcemanager', version: 'v3', rpcService }, routes },
  { api: { service: 'serviceusage', version: 'v1', rpcService }, routes },
];
