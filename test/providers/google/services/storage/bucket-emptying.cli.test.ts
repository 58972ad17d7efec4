import { expect, test } from 'vitest';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { bucket, openStacks } from '../../../../support/cloud/stacks.ts';

const OBJECTS = '/storage/v1/b/acme-pr-1/o';
const DESTROY = 'destroy --stack pr-1';

const filled = rewinding(async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([bucket()]);
  await stacks.confirmFlat('apply --stack pr-1');
  await stacks.upload('acme-pr-1', 'a/b.csv', 'a/b.csv', 'c.csv');
  stacks.cloud.resetRequests();
  return stacks;
});

test("an ephemeral stack's bucket loses every version of each object, and then goes", async () => {
  const stacks = await filled();
  expect(await stacks.confirmFlat(DESTROY)).toContain('the bucket is emptied first');
  const { writes, emulator } = stacks.cloud;
  expect(writes.at(-1)).toBe('DELETE /storage/v1/b/acme-pr-1');
  const deletes = emulator.requests.filter(({ method, path }) => method === 'DELETE' && path.startsWith(OBJECTS));
  expect(deletes).toMatchObject(Array(3).fill({ query: { generation: [expect.any(String)] } }));
});

test.each([
  ['a later pass gets an object that the list still has', 1, 0, '1 deleted'],
  ['the bucket stays if objects keep coming', 100, 6, 'objects keep coming'],
])('after a 404 for its delete, %s', async (_, times, code, words) => {
  const stacks = await filled();
  const action = { kind: 'respond', status: 404, body: { error: { code: 404, message: 'No such object.' } } } as const;
  stacks.cloud.emulator.addFault({ method: 'DELETE', path: `${OBJECTS}/c.csv`, times, action });
  expect(await stacks.confirmFlat(DESTROY, code)).toContain(words);
});
