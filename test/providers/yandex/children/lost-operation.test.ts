import { expect, test } from 'vitest';
import { CommandResult } from '../../../../src/providers/command-runner.ts';
import { kindOf } from '../../../../src/providers/yandex/actions.ts';
import { findRunning } from '../../../../src/providers/yandex/children/lost-operation.ts';
import { API_LIMIT } from '../../../../src/providers/yandex/yc/settings.ts';
import { FOLDER } from '../support/steps.ts';

/** A cluster whose list of operations has this many, all of them ended. */
function runningAmong(count: number) {
  const ended = { id: 'c9qoperation00000001', created_at: '2026-01-01T00:00:00Z', done: true };
  const stdout = JSON.stringify(Array(count).fill(ended));
  const run = async () => new CommandResult({ end: 'exited', exitCode: 0, stdout, stderr: '', elapsedMs: 0 });
  const settings = { folderId: FOLDER, commandTimeout: 20, mutationTimeout: 20, inventoryLimit: 1000 };
  return findRunning(
    { runner: { run }, settings, profile: 'default' },
    kindOf('postgresql_cluster'),
    'c9qcluster0000000001',
  );
}

test('a whole list of ended operations proves that a lost write is not under way', async () => {
  expect(await runningAmong(API_LIMIT - 1)).toEqual({ name: null, state: 'failed' });
});

test('a full page of operations proves nothing, because the lost one may be on the next', async () => {
  expect(await runningAmong(API_LIMIT)).toBeNull();
});
