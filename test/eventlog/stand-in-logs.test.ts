import { expect, test } from 'vitest';
import { skippedLog } from '../../src/eventlog/stand-in-logs.ts';
import { context, factRow } from './support/facts.ts';

const log = skippedLog('gs://logs/team', '--offline');

test('a skipped log owns nothing, and says that it was not read', async () => {
  for (const { model, diagnostics } of [await log.read('cloud'), await log.readAt('cloud', new Date(0))]) {
    expect(model.owned.size).toBe(0);
    expect(diagnostics).toMatchObject([{ code: 'LOG_SKIPPED', detail: expect.stringContaining('gs://logs/team') }]);
  }
  expect(await log.head()).toBeNull();
});

test('it refuses a write, and names the flag', async () => {
  expect(log.writable).toBe(false);
  await expect(async () => log.append(context(), [factRow('a')])).rejects.toThrow(/^LOG_READ_ONLY: With --offline/);
});
