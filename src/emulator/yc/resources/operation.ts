import type { JsonObject } from '../../json.ts';
import { ClientFailure, invalid, notFound, RpcFailure } from '../cli/failures.ts';
import { message } from '../cli/output.ts';
import { PERSON } from '../world/access.ts';
import { isWellFormed, newId, VPC_PREFIX } from '../world/ids.ts';
import { KINDS, nounOf } from '../world/kinds.ts';
import type { KindName, Operation } from '../world/state.ts';
import type { World } from '../world/world.ts';
import type { Call, Command, Outcome } from './command.ts';
import { targetOf } from './lookup.ts';

/** Older operations are forgotten, to keep the state file small. */
const RETAINED = 500;
const EMPTY = { '@type': 'type.googleapis.com/google.protobuf.Empty', value: {} };

interface Change {
  readonly kind: KindName;
  readonly verb: string;
  readonly id: string;
  /** Left out for a delete. */
  readonly response?: JsonObject;
}

/** Records the operation of a finished change. Returns the operation with `--async`, otherwise its result. */
export function answerChange({ world, flags }: Call, { kind, verb, id, response }: Change, seconds = 0): Outcome {
  const { knobs } = world.state;
  const { service, type } = KINDS[kind];
  const isAsync = flags.bool('async');
  const types = `type.googleapis.com/yandex.cloud.${service}.v1.`;
  const operation: Operation = {
    id: newId(service === 'vpc' ? VPC_PREFIX : id.slice(0, 3)),
    description: `${verb} ${nounOf(kind)}`,
    createdAt: new Date().toISOString(),
    metadata: { '@type': `${types}${verb}${type}Metadata`, [`${kind}_id`]: id },
    response: response === undefined ? EMPTY : { '@type': `${types}${type}`, ...response },
    pollsLeft: isAsync ? (knobs.operationPolls ?? 1) : 0,
    missingReads: isAsync && knobs.freshOperationMissing ? 1 : 0,
  };
  recordOperation(world, operation);
  return isAsync ? { output: operationJson(operation, true) } : { output: response, seconds };
}

export function recordOperation({ state: { operations }, caller }: World, operation: Operation): void {
  operations[operation.id] = caller === PERSON ? operation : { ...operation, createdBy: caller.id };
  for (const old of Object.keys(operations).slice(0, -RETAINED)) delete operations[old];
}

export function operationJson(operation: Operation, running = operation.pollsLeft > 0): JsonObject {
  return message({
    id: operation.id,
    description: operation.description,
    created_at: operation.createdAt,
    created_by: operation.createdBy ?? PERSON.id,
    modified_at: operation.createdAt,
    done: !running,
    metadata: operation.metadata,
    error: running ? undefined : operation.error,
    response: running || operation.error !== undefined ? undefined : operation.response,
  });
}

/** Records a failed operation for later lookup, and returns the error that names it. */
export function failedOperation(world: World): RpcFailure {
  const id = newId(VPC_PREFIX);
  world.state.operations[id] = {
    id,
    description: 'Create',
    createdAt: world.now(),
    metadata: {},
    response: {},
    error: { code: 13, message: 'Internal error' },
    pollsLeft: 0,
    missingReads: 0,
  };
  return new RpcFailure('Internal', 'Internal error', `operation (id=${id}) failed: `);
}

/** Newest first. A deleted resource's operations are found by its id. */
export function listOperations(call: Call, kind: KindName): Outcome {
  const all = Object.values(call.world.state.operations).reverse();
  const about = (id: string | undefined) =>
    all.filter(({ metadata }) => id !== undefined && metadata[`${kind}_id`] === id);
  const id = call.flags.text('id') ?? call.operands[0];
  const isDeleted = about(id)[0]?.description.startsWith('Delete') === true;
  return { output: about(isDeleted ? id : targetOf(call, kind).id).map((operation) => operationJson(operation)) };
}

function poll({ world, flags, operands }: Call, times: number): Outcome {
  const id = flags.text('id') ?? operands[0];
  if (id === undefined) throw new ClientFailure('operation id must be specified');
  if (!isWellFormed(id)) throw invalid(`invalid operation id '${id}'`);
  const operation = world.state.operations[id];
  if (operation === undefined || operation.missingReads > 0) {
    if (operation !== undefined) operation.missingReads -= 1;
    throw notFound(`Operation ${id} not found`);
  }
  operation.pollsLeft = Math.max(0, operation.pollsLeft - times);
  return { output: operationJson(operation) };
}

export const operationCommands: readonly Command[] = [
  { words: 'operation get', flags: { id: 'string' }, run: (call) => poll(call, 1) },
  { words: 'operation wait', flags: {}, run: (call) => poll(call, Infinity) },
];
