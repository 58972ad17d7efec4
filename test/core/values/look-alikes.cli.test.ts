// A string that only looks like the display text of an unknown or a hidden value is an ordinary string.
import { expect, test } from 'vitest';
import { bucket, openStacks } from '../../support/cloud/stacks.ts';

const UNKNOWN = '(known after apply: other.resource.name)';
const SERVICE = 'projects/acme-dev/locations/europe-west1/services/web';

const service = (description: string, value = 'x') => ({
  step: 'web',
  action: 'google.run.services.ensure',
  input: { name: SERVICE, description, template: { containers: [{ image: 'web:1', env: [{ name: 'NOTE', value }] }] } },
});

test.each([UNKNOWN, 'logs say ***redacted*** here', '***redacted***'])(
  '%s is sent, compared and repaired',
  async (text) => {
    const stacks = await openStacks();
    const live = () => stacks.cloud.outOfBand('GET', `/v2/${SERVICE}`, undefined, 'run');
    stacks.writeWorkflow([service(text)]);
    expect(await stacks.confirmFlat('apply --stack dev')).not.toContain('secret');
    expect(await live()).toMatchObject({ description: text });
    expect((await stacks.cloud.json('plan --stack dev')).summary).toMatchObject({ none: 1, update: 0 });
    await stacks.cloud.outOfBand('PATCH', `/v2/${SERVICE}?updateMask=description`, { description: 'by hand' }, 'run');
    expect((await stacks.runFlat('drift --stack dev')).code).toBe(2);
    await stacks.confirmFlat('apply --stack dev');
    expect(await live()).toMatchObject({ description: text });
  },
);

test("the mark is never sent in a secret's place", async () => {
  const stacks = await openStacks();
  const env = [{ name: 'DB_PASSWORD', value: '***redacted***' }];
  stacks.writeWorkflow([
    { ...service(''), input: { name: SERVICE, template: { containers: [{ image: 'web:1', env }] } } },
  ]);
  const { digest } = await stacks.cloud.json('plan --stack dev');
  expect((await stacks.runFlat(`apply --stack dev --confirm ${digest}`)).output).toContain('in place of a secret');
  expect(stacks.cloud.writes).toEqual([]);
});

test('a name must fit its kind, and is encoded in its request', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([
    { step: 'topic', action: 'google.pubsub.topics.ensure', input: { name: `${UNKNOWN}/topics/t` } },
  ]);
  expect((await stacks.cloud.json('plan --stack dev --offline')).diagnostics).toMatchObject([
    { code: 'INVALID_VALUE' },
  ]);
  stacks.writeWorkflow([
    {
      step: 'topic',
      action: 'google.pubsub.topics.describe',
      input: { name: `projects/acme-dev/topics/${UNKNOWN}%2e` },
    },
  ]);
  await stacks.runFlat('plan --stack dev');
  expect(stacks.cloud.reads.join()).toContain('%252e');
});

test('a policy judges it at once, beside a value that is unknown', async () => {
  const stacks = await openStacks();
  const policy = {
    name: 'custom.plainWords',
    resourceTypes: ['run.googleapis.com/Service'],
    methodTypes: ['CREATE'],
    condition: "resource.description.contains('known')",
    actionType: 'DENY',
  };
  stacks.cloud.writeText('words.yaml', JSON.stringify(policy));
  stacks.writeWorkflow([bucket(), service(UNKNOWN, '{{ steps.bucket.resource.selfLink }}')]);
  const { output } = await stacks.runFlat('plan --stack dev --policy words.yaml');
  expect(output).toContain('POLICY_VIOLATED');
});
