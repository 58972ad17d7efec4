// A signal reaches its handler only when the event loop turns.
import { expect, it, onTestFinished, vi } from 'vitest';
import { Budget } from '../../src/policy/condition/budget.ts';
import { applySteps } from '../support/cloud/resources.ts';
import { bucket, openEmptyShop, policy, setPolicies } from '../support/scenes/policies.ts';

/** Uses up the budget of a condition, for each step anew. */
const COSTLY = `[[step.address]]${'.map(x, x + x)'.repeat(30)}.size() == 0`;

it.each([
  ['plan', '--offline'],
  ['drift', '--quiet'],
])('%s lets the event loop turn between costly conditions, of one resource or of several', async (verb, flag) => {
  const cloud = await openEmptyShop();
  await applySteps(cloud, [bucket('one'), bucket('two')]);
  setPolicies(cloud, [policy('first', 'google.storage.buckets', COSTLY), policy('second', 'google.*', COSTLY)]);
  const events: string[] = [];
  const { startCondition } = Budget.prototype;
  const spy = vi.spyOn(Budget.prototype, 'startCondition').mockImplementation(function (this: Budget) {
    events.push('judged');
    setImmediate(() => events.push('turn'));
    startCondition.call(this);
  });
  onTestFinished(() => spy.mockRestore());
  await cloud.run([verb, 'playbook.yaml', flag]);
  expect(events.slice(0, 7)).toEqual(['judged', 'turn', 'judged', 'turn', 'judged', 'turn', 'judged']);
});
