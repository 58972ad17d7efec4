import { expect, test } from 'vitest';
import { openStacks, topic } from '../../support/cloud/stacks.ts';

const URN = 'google:pubsub:topics:projects/acme-dev/topics/news';

/** The create has arrived, its run was killed, and somebody has edited the topic since. */
async function killedAndEdited() {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('news')]);
  const { digest } = await stacks.cloud.json('plan --stack dev');
  await stacks.runFlat(`apply --stack dev --confirm ${digest}`);
  stacks.cutAfterCreateIntent();
  const edit = { topic: { labels: { of: 'somebody' } }, updateMask: 'labels' };
  await stacks.cloud.outOfBand('PATCH', '/v1/projects/acme-dev/topics/news', edit, 'pubsub');
  return { stacks, digest };
}

test.each([
  ['recover', () => 'recover --stack dev'],
  [
    'an apply that is refused',
    (digest: string) =>
      `apply --stack dev --confirm ${digest.replace(/^./, (first) => (first === '0' ? '1' : '0'))} app.yaml`,
  ],
])('%s closes the intent of a create whose resource differs, and the stack owns that resource', async (_verb, line) => {
  const { stacks, digest } = await killedAndEdited();
  await stacks.runFlat(line(digest));
  expect((await stacks.cloud.json('log owned')).owned).toMatchObject([{ urn: URN, stack: 'dev' }]);
  expect((await stacks.cloud.json('plan --stack dev')).steps).toMatchObject([{ change: 'update', diagnostics: [] }]);
});

test('without an answer to its create, that resource only counts as found', async () => {
  const { stacks } = await killedAndEdited();
  await stacks.runFlat('recover --stack dev');
  stacks.cloud.resetRequests();
  expect(await stacks.confirmFlat('destroy --stack dev', 2)).toContain('held (it existed before this stack)');
  expect(stacks.cloud.writes).toEqual([]);
});

test('a kill before the last row of that recovery neither forgets the resource nor records it twice', async () => {
  const { stacks } = await killedAndEdited();
  await stacks.runFlat('recover --stack dev');
  const rows = stacks.cloud.readText('.infra/eventlog.jsonl').trimEnd().split('\n');
  stacks.cloud.writeText('.infra/eventlog.jsonl', `${rows.slice(0, -1).join('\n')}\n`);
  await stacks.runFlat('recover --stack dev');
  expect((await stacks.cloud.json('log owned')).owned).toMatchObject([{ urn: URN }]);
  expect(stacks.cloud.readText('.infra/eventlog.jsonl').match(/"provider\.fact"/g)).toHaveLength(1);
});

test('a label that leaves the step after its create was killed is removed', async () => {
  const stacks = await openStacks();
  const plain = topic('news');
  stacks.writeWorkflow([{ ...plain, input: { ...plain.input, labels: { ...plain.input.labels, tier: 'gold' } } }]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.cutAfterCreateIntent();
  stacks.writeWorkflow([plain]);
  await stacks.confirmFlat('apply --stack dev');
  expect(JSON.stringify(stacks.cloud.state.resources)).not.toContain('gold');
  expect((await stacks.runFlat('drift --strict --stack dev')).code).toBe(0);
});

test('destroy deletes the resource of a killed create whose step has been edited since', async () => {
  const stacks = await openStacks();
  const plain = topic('news');
  stacks.writeWorkflow([plain]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.cutAfterCreateIntent();
  stacks.writeWorkflow([{ ...plain, input: { name: plain.input.name } }]);
  await stacks.confirmFlat('destroy --stack dev');
  expect(stacks.cloud.state.resources).toEqual({});
});

test('a refused apply leaves a create open that no read shows yet, so the stack owns its resource later', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('news')]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.cutAfterCreateIntent();
  const path = '/v1/projects/acme-dev/topics/news';
  await stacks.cloud.outOfBand('DELETE', path, undefined, 'pubsub');
  expect((await stacks.runFlat(`apply --stack dev --confirm ${'0'.repeat(64)} app.yaml`)).code).toBe(5);
  await stacks.cloud.outOfBand('PUT', path, { labels: { of: 'dev' } }, 'pubsub');
  await stacks.confirmFlat('apply --stack dev');
  await stacks.confirmFlat('destroy --stack dev');
  expect(stacks.cloud.state.resources).toEqual({});
});
