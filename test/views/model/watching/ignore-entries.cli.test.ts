import { expect, test } from 'vitest';
import { openNightsOf, readable } from '../../../support/ci/nights.ts';
import { openProjectWith, PROJECT } from '../../../support/cloud/resources.ts';
import { disk } from '../../../support/scenes/prices.ts';

test('the nightly issue has the entry that accepts an unmanaged resource, unless that is public', async () => {
  const cloud = await openProjectWith([disk()]);
  const { forge, night } = await openNightsOf('github', cloud);
  for (const name of ['hand', 'open']) await cloud.outOfBand('PUT', `/v1/${PROJECT}/topics/${name}`, {}, 'pubsub');
  const policy = { bindings: [{ role: 'roles/pubsub.publisher', members: ['allUsers'] }] };
  await cloud.outOfBand('POST', `/v1/${PROJECT}/topics/open:setIamPolicy`, { policy }, 'pubsub');
  await night('orphans');
  const [block = ''] = /(?<=<pre>)ignore:[^<]+/.exec(readable(forge.issues[0]?.body)) ?? [];
  expect(block.match(/topics\/\w+/g)).toEqual(['topics/hand']);

  cloud.writeText('infra.yaml', block);
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--unmanaged']);
  expect(stdout).toContain('topics/open');
  expect(stdout).not.toMatch(/topics\/hand|To ignore/);
});
