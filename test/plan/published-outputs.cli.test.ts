import { expect, test } from 'vitest';
import { NEEDS, OUTPUTS, openNeeds, published, topicNamed, writeBase } from '../support/scenes/needs.ts';

const TOPIC = 'projects/acme-dev/topics/events';

test('a changed output alone is a change: it is shown, and the digest covers it', async () => {
  const stacks = await openNeeds('base');
  writeBase(stacks, { ...OUTPUTS, team: 'red' });
  const { code, output } = await stacks.runFlat('plan --stack base --detailed-exitcode');
  expect(code).toBe(2);
  expect(output).toContain('Published outputs of stack base, needed by app, pr-*');
  expect(output).toContain('change blue -> red');
  for (const format of ['markdown', 'html', 'ndjson', 'github', 'sarif', 'junit'])
    expect((await stacks.runFlat(`plan --stack base --format ${format}`)).output, format).toMatch(/blue.{1,30}red/);

  const { digest } = await stacks.cloud.json('plan --stack base');
  writeBase(stacks, { ...OUTPUTS, team: 'green' });
  expect((await stacks.cloud.json(`apply --stack base --confirm ${digest}`)).differences).toEqual([
    { address: 'base:outputs.team', field: 'output', then: '"blue" -> "red"', now: '"blue" -> "green"' },
  ]);
  writeBase(stacks, { ...OUTPUTS, team: 'red' });
  // The reviewed value can be confirmed twice.
  for (const _ of [1, 2]) expect((await stacks.runFlat(`apply --confirm ${digest}`)).code).toBe(0);
  expect(published(stacks)).toEqual({ team: 'red', topic: TOPIC });
});

test('a stack that no stack needs publishes nothing, and its outputs are not in its digest', async () => {
  const stacks = await openNeeds();
  stacks.cloud.writeText('infra.yaml', 'stacks: { base: { playbooks: [base.yaml] } }');
  const { digest, output_changes } = await stacks.cloud.json('plan --stack base');
  writeBase(stacks, { other: 1 });
  expect([(await stacks.cloud.json('plan --stack base')).digest, output_changes]).toEqual([digest, undefined]);
  await stacks.confirmFlat('apply --stack base');
  expect(published(stacks)).toBeUndefined();
});

test.each([
  ['--exclude', {}, ' --exclude events'],
  ['--target', {}, ' --target other'],
  ['a condition', { when: '{{ false }}' }, ''],
  ['dry_run', { dry_run: true }, ''],
])('an output keeps its value if its step is left out by %s', async (_, keys, flags) => {
  const stacks = await openNeeds('base');
  writeBase(stacks, OUTPUTS, [topicNamed('events', 'news', {}, keys), topicNamed('other', 'other')]);
  expect((await stacks.cloud.json(`plan --stack base${flags}`)).output_changes).toEqual([]);
});

test('a removed output is withdrawn, but not by a run of another playbook of the stack', async () => {
  const stacks = await openNeeds('base');
  stacks.cloud.writeText('infra.yaml', NEEDS.replace('[base.yaml]', '[base.yaml, more.yaml]'));
  stacks.writeWorkflow([topicNamed('more', 'more')], {}, 'more.yaml');
  expect((await stacks.cloud.json('plan more.yaml --stack base')).output_changes).toEqual([]);
  writeBase(stacks, { team: 'blue' });
  expect(await stacks.confirmFlat('apply --stack base')).toContain('1 output withdrawn');
  expect(published(stacks)).toEqual({ team: 'blue' });
});
