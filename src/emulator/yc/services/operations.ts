import type { JsonObject } from '../../json.ts';
import { message } from '../cli/output.ts';
import { type Call, type Command, type Outcome, TARGET } from '../resources/command.ts';
import { operationJson, recordOperation } from '../resources/operation.ts';
import { newId, VPC_PREFIX } from '../world/ids.ts';
import type { Operation, Stored } from '../world/state.ts';
import type { World } from '../world/world.ts';

const PART_COMMAND = /^managed-postgresql (user|database) (\w+)$/;
const capitalized = (word: string) => word.charAt(0).toUpperCase() + word.slice(1);

interface Change {
  /** The resource that the operation occupies. */
  readonly stored?: Stored;
  /** For a resource that is not stored as a service's. */
  readonly id?: string;
  readonly response?: JsonObject | undefined;
}

/** Makes a change. With `--async` it takes effect at once, but its operation runs for some more reads. */
export function answer(call: Call, words: string, change: () => Change): Outcome {
  const { world, flags } = call;
  const isAsync = flags.bool('async');
  const { operationPolls = 1, freshOperationMissing, services } = world.knobs;
  const fails = isAsync && services?.failingOperation === words;
  const { stored, id = stored?.id, response }: Change = fails ? {} : change();
  const operation: Operation = {
    id: newId(VPC_PREFIX),
    description: words,
    createdAt: new Date().toISOString(),
    resourceId: id ?? flags.text('cluster-id'),
    metadata: metadataOf(call, words, response),
    response: isAsync ? (response ?? {}) : {},
    ...(fails ? { error: { code: 13, message: 'Internal error' } } : {}),
    pollsLeft: isAsync ? operationPolls : 0,
    missingReads: isAsync && freshOperationMissing ? 1 : 0,
  };
  recordOperation(world, operation);
  if (!isAsync) return { output: response, seconds: 1 };
  if (stored !== undefined) stored.operation = operation.id;
  return { output: operationJson(operation, true) };
}

/** Only an operation on a part of a resource has more than a type. */
function metadataOf({ flags, operands: [name] }: Call, words: string, response: JsonObject = {}): JsonObject {
  const typed = (type: string, members = {}) =>
    message({ '@type': `type.googleapis.com/yandex.cloud.${type}Metadata`, ...members });
  const [, part, verb = ''] = PART_COMMAND.exec(words) ?? [];
  if (part !== undefined)
    return typed(`mdb.postgresql.v1.${capitalized(verb)}${capitalized(part)}`, { [`${part}_name`]: name });
  if (words.endsWith('-records')) return typed('dns.v1.UpsertRecordSets');
  if (words.endsWith('-access-binding')) return typed('access.UpdateAccessBindings');
  if (words.endsWith('add-version')) return typed('lockbox.v1.AddVersion', { version_id: response['id'] });
  if (!words.endsWith('version-destruction')) return typed('operation.');
  return typed('lockbox.v1.ScheduleVersionDestruction', { version_id: flags.text('version-id') });
}

/** Lists the operations of the resource that `idOf` finds, newest first. A deleted one's are found by its id. */
export function operationsCommand(words: string, idOf: (call: Call) => string): Command {
  return {
    words: `${words} list-operations`,
    flags: { ...TARGET, limit: 'int' },
    columns: ['id', 'description'],
    run(call) {
      const all = Object.values(call.world.state.operations).reverse();
      const given = call.flags.text('id') ?? call.operands[0];
      const id = given !== undefined && all.some(({ resourceId }) => resourceId === given) ? given : idOf(call);
      const omitsParts = call.world.knobs.services?.omitsPartOperations === true;
      const listed = all.filter((one) => one.resourceId === id && !(omitsParts && PART_COMMAND.test(one.description)));
      return { output: listed.map((one) => operationJson(one)) };
    },
  };
}

export function isBusy({ state }: World, { operation = '' }: Stored): boolean {
  return (state.operations[operation]?.pollsLeft ?? 0) > 0;
}

/** An operation that nobody polls ends too. */
export function passTime(world: World, stored: Stored): void {
  const operation = world.state.operations[stored.operation ?? ''];
  if (operation !== undefined && operation.pollsLeft > 0) operation.pollsLeft -= 1;
}

/** Later for each call, so that the parts of a resource have an order. */
export function timeAfter(earlier: readonly JsonObject[]): string {
  const times = earlier.map((row) => Date.parse(String(row['created_at'])) + 1);
  return new Date(Math.max(Date.now(), ...times)).toISOString();
}
