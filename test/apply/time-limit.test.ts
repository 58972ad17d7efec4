import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test, vi } from 'vitest';
import { pollLimits, withTimeLimit } from '../../src/apply/time-limit.ts';
import { DEFAULT_POLL } from '../../src/core/steps/step.ts';
import { ORG } from '../providers/google/support/cloud.ts';
import { declared, stepOf } from '../providers/google/support/steps.ts';
import { network, poll, UNSTATED } from '../providers/google/support/waiting.ts';
import { until } from '../support/time-limits.ts';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

test('the limit fires after garbage collection when the signal only has a listener', async () => {
  const onAbort = vi.fn();
  withTimeLimit(new AbortController().signal, 60).addEventListener('abort', onAbort);
  // A weak reference holds its target until the current task has ended.
  await setImmediate();
  collectGarbage();
  await until(() => onAbort.mock.calls.length > 0, 'the limit fires');
  expect(onAbort).toHaveBeenCalledOnce();
});

test('aborts with the signal that it was given, and says why', () => {
  const controller = new AbortController();
  const limited = withTimeLimit(controller.signal, 60_000);
  controller.abort('interrupted');
  expect([limited.aborted, limited.reason]).toEqual([true, 'interrupted']);
});

test('names a timeout as such', async () => {
  const limited = withTimeLimit(new AbortController().signal, 1);
  await until(() => limited.aborted, 'the limit fires');
  expect(limited.reason).toMatchObject({ name: 'TimeoutError' });
});

test('returns the given signal when there is no limit', () => {
  const { signal } = new AbortController();
  expect(withTimeLimit(signal, null)).toBe(signal);
  expect(withTimeLimit(AbortSignal.abort('x'), 5).reason).toBe('x');
});

test.each([
  [{ poll: { intervalMs: 5 } }, { intervalMs: 5, maxWaitSecs: 7200 }],
  [{ poll: { maxAttempts: 3, maxWaitSecs: 9 } }, { maxAttempts: 3, maxWaitSecs: 9 }],
  [{ timeoutMs: 10_800_000 }, { maxWaitSecs: 10_800 }],
])('takes stated limits over the default: %j', (stated, limits) => {
  expect(pollLimits({ ...UNSTATED, ...stated }, declared(network).action, 'plan')).toMatchObject(limits);
});

test("gives a folder the long wait too, but under exec NoETL's short one", () => {
  const { action } = declared(
    stepOf('it', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'shared' }),
  );
  expect(pollLimits(UNSTATED, action, 'plan')).toEqual(poll);
  expect(pollLimits(UNSTATED, action, 'exec')).toEqual(DEFAULT_POLL);
  expect(pollLimits(UNSTATED, declared(network).action, 'exec')).toEqual(poll);
});

test("polls promptly unless the step's own poll sets a pace or counts attempts", () => {
  const polls = [{}, { maxWaitSecs: 60 }, { intervalMs: 10_000 }, { maxAttempts: 30 }];
  const limits = polls.map((poll) => pollLimits({ ...UNSTATED, poll }, declared(network).action, 'plan'));
  expect(limits.map(({ isPrompt }) => isPrompt === true)).toEqual([true, true, false, false]);
});
