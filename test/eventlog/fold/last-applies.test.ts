import { expect, test } from 'vitest';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { freshCase } from '../support/checkpoints.ts';
import { context, factRow } from '../support/facts.ts';

const DELETED = { verb: 'delete', outcome: 'deleted' } as const;
const under = (digit: number, fields: Partial<ProviderFact> = {}) =>
  factRow('a', { digest: String(digit).repeat(64), playbook: 'shop', origin: 'created', ...fields });

test.each([
  ['an apply replaces the one before', [under(1), under(2)], '2'],
  ['each playbook has its own', [under(1), under(2, { playbook: 'blog' }), under(3)], '23'],
  ['each stack has its own', [under(1), under(2, { stack: 'dev' })], '12'],
  ['a run that only deletes may be a destroy', [under(1), under(2, DELETED), under(2, DELETED)], '12'],
  ['a replacement is none', [under(1), under(2, DELETED), under(2)], '2'],
  ['a forget is no apply', [under(1), under(2, { ...DELETED, forgotten: true })], '1'],
  ['a digest is no path', [under(1), under(2, { digest: '../plan' })], '1'],
])('%s', async (_, rows, digits) => {
  const { log, cold } = await freshCase();
  for (const row of rows) {
    await log.append(context(), [row]);
    await log.read('cloud');
  }
  for (const { lastApplies } of [await log.read('cloud'), await cold()])
    expect(lastApplies?.map(({ digest }) => digest[0]).join('')).toBe(digits);
});
