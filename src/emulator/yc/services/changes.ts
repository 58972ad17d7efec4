import type { JsonObject } from '../../json.ts';
import type { Call, Outcome } from '../resources/command.ts';
import { operationJson } from '../resources/operation.ts';
import { newId, VPC_PREFIX } from '../world/ids.ts';
import type { Operation, Stored } from '../world/state.ts';
import type { World } from '../world/world.ts';

interface Change {
  /** The resource that the operation occupies. */
  readonly stored?: Stored;
  readonly response?: JsonObject | undefined;
}

/** Makes a change. With `--async` it takes effect at once, but its operation runs for some more reads. */
export function answer({ world, flags }: Call, words: string, change: () => Change): Outcome {
  if (!flags.bool('async')) return { output: change().response, seconds: 1 };
  const { operationPolls = 1, freshOperationMissing, services } = world.knobs;
  const fails = services?.failingOperation === words;
  const { stored, response = {} }: Change = fails ? {} : change();
  const operation: Operation = {
    id: newId(VPC_PREFIX),
    description: words,
    createdAt: world.now(),
    metadata: { '@type': 'type.googleapis.com/yandex.cloud.operation.Metadata' },
    response,
    ...(fails ? { error: { code: 13, message: 'Internal error' } } : {}),
    pollsLeft: operationPolls,
    missingReads: freshOperationMissing ? 1 : 0,
  };
  world.state.operations[operation.id] = operation;
  if (stored !== undefined) stored.operation = operation.id;
  return { output: operationJson(operation, true) };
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
