import { expect, it } from 'vitest';
import { openStacks } from '../../support/cloud/stacks.ts';

it("warns of an unread key in a module's loop", async () => {
  const stacks = await openStacks();
  const loop = { in: [{ name: 'one', labels: { team: 'shop' } }], iterator: 'x' };
  const input = { name: 'projects/acme-dev/topics/{{ iter.x.name }}' };
  const workflow = [{ step: 'topic', loop, action: 'google.pubsub.topics.ensure', input }];
  stacks.cloud.writeText('part.yaml', JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'part' }, workflow }));
  stacks.writeWorkflow([{ step: 'part', use: './part.yaml' }]);
  expect((await stacks.cloud.json('plan --stack dev')).diagnostics).toContainEqual(
    expect.objectContaining({ code: 'UNUSED_KEY', source: expect.objectContaining({ file: 'part.yaml' }) }),
  );
});
