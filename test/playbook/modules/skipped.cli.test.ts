import { expect, it } from 'vitest';
import { errorsIn, evaluate } from '../../support/scenes/language.ts';
import { openCaller, planned, topic, use, writeCaller } from './support/modules.ts';

const OFF = use('one', undefined, { when: false });
const WITH_SKIPPED_STEP = { workflow: [{ ...topic('topic', 'one'), when: false }] };

it('keeps the resource of a skipped step that moved into a skipped module', async () => {
  const cloud = await openCaller([topic('old', 'one')], {}, WITH_SKIPPED_STEP);
  await cloud.applied();
  writeCaller(cloud, [OFF]);
  expect(await planned(cloud, 'change', '--prune')).toEqual({ one: 'skipped' });
});

it('takes the default for the output of a skipped module, and refuses it without one', async () => {
  const cloud = await openCaller([
    OFF,
    use('two', { id: 'two', note: '{{ steps.one.outputs.topic | default(omit) }}' }),
  ]);
  expect(await planned(cloud, 'input')).toMatchObject({ 'two/dead': { labels: { note: 'none' } } });
  expect(await evaluate(cloud, 'steps.one.outputs.topic is defined')).toBe(false);
  writeCaller(cloud, [OFF, use('two', { id: '{{ steps.one.outputs.topic }}' })]);
  expect(await errorsIn(cloud)).toContain('The step "one" has no result here');
});

it("takes an output's own default for a skipped step", async () => {
  const outputs = { topic: "{{ steps.topic.resource.name | default('off') }}" };
  const cloud = await openCaller([use('one')], {}, { ...WITH_SKIPPED_STEP, outputs });
  expect(await evaluate(cloud, 'steps.one.outputs.topic')).toBe('off');
});

it('takes such a default in a template that waits for another result', async () => {
  const both = "{{ steps.one.outputs.topic | default('off') }}-{{ steps.two.outputs.topic | split('/') | last }}";
  const cloud = await openCaller([OFF, use('two')], { outputs: { both } });
  await cloud.applied();
  expect((await cloud.run(['output', 'playbook.yaml', 'both'])).stdout).toBe('off-two\n');
});
