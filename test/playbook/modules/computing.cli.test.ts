import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../support/cloud/google.ts';
import { errorsIn, evaluate } from '../../support/scenes/language.ts';
import { openCaller, planned, TEXT, topic, use, writeModule } from './support/modules.ts';

const NAMING = {
  inputs: { id: TEXT },
  workflow: undefined,
  outputs: { label: "of-{{ workload.id | split('/') | last }}" },
};

it.each([undefined, null, []])('a module with outputs may have the workflow %j', async (workflow) => {
  const steps = [use('names'), topic('topic', '{{ steps.names.outputs.label }}')];
  const cloud = await openCaller(steps, {}, { ...NAMING, workflow });
  expect(await planned(cloud, 'urn')).toEqual({ topic: expect.stringMatching(/topics\/of-names$/) });
  expectExit(await cloud.run(['validate', 'queue.yaml', '--set', 'id=a']), 0);
  expect((await cloud.run(['explain', './queue.yaml'])).stdout).toContain('label');
});

it('a module without outputs still needs a step', async () => {
  const cloud = await openCaller([use('names')], {}, { ...NAMING, outputs: {} });
  expect(await errorsIn(cloud)).toContain('lacks the key "workflow"');
});

it("passes another step's result on, in a loop and through a module that only uses it", async () => {
  const loop = { in: ['one', 'two'], iterator: 'id' };
  const cloud = await openCaller(
    [
      topic('last', 'last', "{{ steps.names | map_values(attribute='outputs.label') }}"),
      { ...use('names', { id: '{{ steps.first[iter.id].resource.name }}' }, { loop }), use: './outer.yaml' },
      { ...topic('first', '{{ iter.id }}-topic'), loop },
    ],
    {},
    NAMING,
  );
  const outputs = { label: '{{ steps.inner.outputs.label }}' };
  const inner = use('inner', { id: '{{ workload.id }}' });
  writeModule(cloud, { inputs: NAMING.inputs, workflow: [inner], outputs }, 'outer.yaml');
  expect(await planned(cloud, 'depends_on')).toMatchObject({ last: ['first[one]', 'first[two]'] });
  const ended = await cloud.converge();
  expectExit(ended, 0);
  expect(stepAt(ended.report, 'last').desired).toMatchObject({ labels: { one: 'of-one-topic', two: 'of-two-topic' } });
  expect(Object.values(await planned(cloud, 'change'))).toEqual(['none', 'none', 'none']);
});

it('a playbook that only computes has a plan and outputs', async () => {
  const cloud = await openCaller([use('names')], { outputs: { label: '{{ steps.names.outputs.label }}' } }, NAMING);
  expect(await planned(cloud, 'change')).toEqual({});
  expect((await cloud.run(['output', 'playbook.yaml', 'label'])).stdout).toBe('of-names\n');
});

it.each([
  ["{'a': {'id': 'x'}, 'b': {}} | map_values(attribute='id', default='y') | map_values('upper')", { a: 'X', b: 'Y' }],
  ["{'a': {'id': 'x', 'key': 'k' | secret}} | map_values(attribute='id')", { a: 'x' }],
  ["{'a': 'x'} | map_values('secret')", '***redacted***'],
])('%s gives %j', async (expression, expected) => {
  expect(await evaluate(await openCaller([use('one')]), expression)).toEqual(expected);
});
