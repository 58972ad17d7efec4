import { expect, test } from 'vitest';
import {
  NEEDS,
  OUTPUTS,
  openNeeds,
  published,
  SUBSCRIPTION,
  topicNamed,
  writeBase,
} from '../../support/scenes/needs.ts';

test.each(['app', 'pr-7'])(
  'destroy is blocked while %s owns resources, and then withdraws the outputs',
  async (user) => {
    const stacks = await openNeeds('base', user);
    const plan = await stacks.cloud.json('destroy --stack base');
    expect(plan).toMatchObject({
      output_changes: [],
      steps: [{ change: 'blocked', diagnostics: [{ code: 'STACK_NEEDED' }] }],
    });
    expect(plan.steps[0].diagnostics[0].hint).toBe(`Destroy ${user} first: infra destroy --stack ${user}`);
    stacks.cloud.resetRequests();
    expect((await stacks.runFlat(`destroy --stack base --confirm ${plan.digest}`)).code).toBe(5);
    expect(stacks.cloud.writes).toEqual([]);

    await stacks.confirmFlat(`destroy --stack ${user}`);
    expect(await stacks.confirmFlat('destroy --stack base')).toContain('2 outputs withdrawn');
    expect(published(stacks)).toEqual({});
    expect((await stacks.cloud.json('plan --stack app')).diagnostics[0].code).toBe('OUTPUT_NOT_PUBLISHED');
  },
);

test('a stack that only passes outputs on does not lift the block', async () => {
  const stacks = await openNeeds('base');
  const middle = '  middle: { playbooks: [middle.yaml], needs: [base] }\n';
  stacks.cloud.writeText('infra.yaml', NEEDS.replaceAll('shared: base', 'shared: middle') + middle);
  const outputs = { topic: '{{ needs.base.outputs.topic }}', team: '{{ needs.base.outputs.team }}' };
  stacks.writeWorkflow([{ step: 'end' }], { outputs }, 'middle.yaml');
  for (const stack of ['middle', 'app']) await stacks.confirmFlat(`apply --stack ${stack}`);
  for (const stack of ['middle', 'base'])
    expect((await stacks.runFlat(`destroy --stack ${stack}`)).output).toContain(
      `Stack ${stack} is needed by stack app`,
    );
});

test.each([
  ['changed', { ...OUTPUTS, team: 'red' }],
  ['withdrawn', {}],
])('drift and destroy use the values of the last apply after they were %s', async (_, outputs) => {
  const stacks = await openNeeds('base', 'app');
  writeBase(stacks, outputs);
  await stacks.confirmFlat('apply --stack base');
  expect((await stacks.cloud.json('drift --stack app')).summary).toMatchObject({ in_sync: 1, undeclared: 0 });
  await stacks.confirmFlat('destroy --stack app');
  expect(stacks.cloud.writes).toContain('DELETE /v1/projects/acme-dev/subscriptions/app-blue');
});

test('drift and destroy work where nothing was ever published, and the outputs are gone', async () => {
  const stacks = await openNeeds();
  writeBase(stacks, {});
  stacks.writeWorkflow([topicNamed('own', 'own')]);
  await stacks.confirmFlat('apply --stack app');
  stacks.writeWorkflow([topicNamed('own', '{{ needs.shared.outputs.team }}'), SUBSCRIPTION]);
  expect((await stacks.runFlat('drift --stack app')).output).toContain('NEEDS_UNKNOWN');
  await stacks.confirmFlat('destroy --stack app');
  expect(stacks.cloud.writes).toContain('DELETE /v1/projects/acme-dev/topics/own');
});

test('destroy withdraws the outputs of a stack that is no longer needed', async () => {
  const stacks = await openNeeds('base');
  stacks.cloud.writeText('infra.yaml', 'stacks: { base: { playbooks: [base.yaml] } }');
  await stacks.confirmFlat('destroy --stack base');
  expect(published(stacks)).toEqual({});
});

const BY_TEXT = {
  step: 'settings',
  action: 'google.secretmanager.secrets.ensure',
  protect: false,
  input: {
    name: 'projects/acme-dev/secrets/settings',
    replication: { automatic: {} },
    annotations: { source: 'pubsub://{{ needs.shared.outputs.topic }}' },
  },
};

test.each([
  ['a field that names it', SUBSCRIPTION, 'app'],
  ['a value that came from it', BY_TEXT, 'app'],
  ["a preview's value that came from it", BY_TEXT, 'pr-7'],
])('--prune keeps a resource that another stack uses by %s', async (_, step, user) => {
  const stacks = await openNeeds('base');
  stacks.writeWorkflow([step]);
  await stacks.confirmFlat(`apply --stack ${user}`);
  writeBase(stacks, { team: 'blue' }, [topicNamed('other', 'other')]);
  await stacks.confirmFlat('apply --stack base --prune', 2);
  expect(stacks.cloud.writes.join()).not.toContain('DELETE');

  await stacks.confirmFlat(`destroy --stack ${user}`);
  await stacks.confirmFlat('apply --stack base --prune');
  expect(stacks.cloud.writes).toContain('DELETE /v1/projects/acme-dev/topics/events');
});
