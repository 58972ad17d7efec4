import { expect, test } from 'vitest';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { openEmptyShop } from '../../support/scenes/policies.ts';
import { ofStack, openTwoStacks, topic } from '../../support/scenes/topics-and-grants.ts';

test.each(['plan', 'destroy', 'drift', 'graph'])(
  '%s without --stack has one error, which asks for it',
  async (verb) => {
    const cloud = await openTwoStacks([
      ofStack('one'),
      ofStack('two', 'two', { labels: { a: '{{ workload.team }}' } }),
    ]);
    const { code, stdout } = await cloud.run([verb, 'playbook.yaml', '--format', 'json']);
    const asking = { code: 'TEMPLATE_UNDEFINED', hint: 'add --stack with one of dev, prod' };
    expect([code, JSON.parse(stdout).diagnostics]).toMatchObject([3, [asking]]);
  },
);

test('Yandex steps without a stack are one error', async () => {
  const cloud = await openEmptyShop();
  const workflow = ['one', 'two'].map((step) => ({ step, action: 'yandex.vpc.network.ensure', input: { name: step } }));
  const defaults = { settings: { folder_id: 'b1gexamplefolder0000' } };
  cloud.writeText('nets.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'nets' }, defaults, workflow }));
  const { diagnostics } = await cloud.json('plan', 'nets.yaml', '--offline');
  expect(diagnostics.filter(({ hint }: { hint: string | null }) => hint?.includes('--stack'))).toHaveLength(1);
});

test('a value that no stack has is not blamed on --stack', async () => {
  const cloud = await openTwoStacks([topic('one', { name: '{{ nowhere }}' })]);
  const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, stderr.includes('--stack')]).toEqual([3, false]);
});
