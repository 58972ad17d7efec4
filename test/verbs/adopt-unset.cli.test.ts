import { expect, test } from 'vitest';
import { openStacks, topic } from '../support/cloud/stacks.ts';

test('an adoption does not record a declared value that the resource lacks, so drift stays quiet', async () => {
  const stacks = await openStacks();
  const plain = topic('news');
  stacks.write([plain]);
  await stacks.confirm('apply --stack dev');
  stacks.write([{ ...plain, input: { ...plain.input, messageRetentionDuration: '86400s' } }]);
  await stacks.confirm('adopt --stack dev');
  expect(await stacks.run('drift --stack dev --strict')).toMatchObject({ code: 0 });
  expect((await stacks.json('plan --stack dev')).steps).toMatchObject([{ change: 'update' }]);
});
