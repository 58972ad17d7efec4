import { expect, test } from 'vitest';
import { overtakenClaims } from '../../src/ownership/claims.ts';
import { context, factRow } from '../eventlog/support/facts.ts';
import { memoryBucket } from '../eventlog/support/memory-bucket.ts';

const claim = (stack: string, shared = false) =>
  factRow('a', { stack, desired: { of: stack }, ...(shared && { shared }) });
const forget = factRow('a', { stack: 'dev', verb: 'delete', outcome: 'absent', forgotten: true });

test.each([
  ['a shared claim', [claim('dev', true)], false],
  ['a claim of 0.3.0', [claim('dev')], false],
  ['a forget of 0.3.0, which only the history survives', [claim('dev'), forget, claim('test')], true],
])('an overtaken stack has its own values after %s', async (_, rows, needsHistory) => {
  const log = memoryBucket().open();
  await log.append(context(), [claim('prod'), ...rows]);
  const logs = [needsHistory ? log : { history: () => expect.unreachable() }];
  const claims = await overtakenClaims(logs, { state: await log.read('cloud'), target: 'cloud', stack: 'prod' });
  expect(claims).toMatchObject([{ stack: 'prod', lastDesired: { of: 'prod' } }]);
});
