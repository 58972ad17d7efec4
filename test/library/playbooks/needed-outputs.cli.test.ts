import { expect, test } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { LOG, NEEDS, OUTPUTS, openNeeds, SUBSCRIPTION, topicNamed, writeBase } from '../../support/scenes/needs.ts';

const labelled = (team: string, keys: object = {}) => topicNamed('own', 'own', { labels: { team } }, keys);
const LOOP = topicNamed(
  'each',
  '{{ iter.zone }}',
  {},
  { loop: { in: '{{ needs.shared.outputs.zones }}', iterator: 'zone' } },
);
const SHARED = '--eventlog gs://acme-log/infra';

test('a stack alone reads the published values, in a name and a loop too, and asks for no resource of the other', async () => {
  const stacks = await openNeeds();
  writeBase(stacks, { ...OUTPUTS, zones: ['one', 'two'] });
  await stacks.confirmFlat('apply --stack base');
  stacks.writeWorkflow([SUBSCRIPTION, LOOP]);
  stacks.cloud.resetRequests();
  const { steps } = await stacks.cloud.json('plan --stack app');
  expect(steps.map(({ address }: { address: string }) => address)).toEqual(['each[one]', 'each[two]', 'inbox']);
  expect(steps[2].input).toEqual({
    name: 'projects/acme-dev/subscriptions/app-blue',
    topic: 'projects/acme-dev/topics/events',
  });
  expect(stacks.cloud.requests.join()).not.toContain('topics/events');
});

test('a stored plan is stale once a value that it used has changed', async () => {
  const stacks = await openNeeds('base');
  const { digest } = await stacks.cloud.json('plan --stack app');
  writeBase(stacks, { ...OUTPUTS, team: 'red' });
  await stacks.confirmFlat('apply --stack base');
  expect((await stacks.cloud.json(`apply --confirm ${digest}`)).diagnostics).toMatchObject([{ code: 'DIGEST_STALE' }]);
});

test.each([
  ['an input', labelled('{{ needs.shared.outputs.team }}')],
  ['a default', labelled("{{ needs.shared.outputs.team | default('none') }}")],
  ['a condition', labelled('x', { when: "{{ needs.shared.outputs.team == 'blue' }}" })],
])('%s that reads a value that was never published fails with the command that publishes it', async (_, step) => {
  const stacks = await openNeeds();
  stacks.writeWorkflow([step]);
  const { code, output } = await stacks.runFlat('plan --stack app --emulator');
  expect([code, output]).toEqual([3, expect.stringContaining('infra apply --stack base --emulator')]);
});

test('an offline plan checks a fresh checkout, where nothing is published', async () => {
  const { code, output } = await (await openNeeds()).runFlat('plan --stack app --offline');
  expect([code, output]).toEqual([0, expect.stringContaining('NEEDS_UNKNOWN')]);
});

test('a rehearsal publishes nothing for another destination', async () => {
  const stacks = await openNeeds('base');
  const { diagnostics } = await stacks.cloud.json(`plan --stack app --emulator --eventlog ${LOG}`);
  expect(diagnostics[0].code).toBe('OUTPUT_NOT_PUBLISHED');
});

test.each(['', ` --offline ${SHARED}`])(
  'an unknown output is an error at its place, even with a default%s',
  async (flags) => {
    const stacks = await openNeeds('base');
    stacks.writeWorkflow([labelled("{{ needs.shared.outputs.teem | default('x') }}")]);
    expect((await stacks.cloud.json(`plan --stack app${flags}`)).diagnostics).toMatchObject([
      { detail: 'Stack base has no output "teem".', hint: 'did you mean "team"?', source: { file: 'app.yaml' } },
    ]);
  },
);

test('a need that the stack lacks is undefined, in the workload too', async () => {
  const stacks = await openNeeds('base');
  stacks.cloud.writeText('infra.yaml', `${NEEDS}  solo: { playbooks: [app.yaml] }\n`);
  stacks.writeWorkflow([labelled('{{ workload.team }}')], {
    workload: { team: "{{ needs.shared.outputs.team | default('none') }}" },
  });
  const teamOf = async (stack: string) => (await stacks.cloud.json(`plan --stack ${stack}`)).steps[0].input.labels.team;
  expect([await teamOf('app'), await teamOf('solo')]).toEqual(['blue', 'none']);
  stacks.writeWorkflow([labelled('{{ workload.team }}')], { workload: { team: '{{ needs.shared.outputs.team }}' } });
  expect((await stacks.runFlat('plan --stack solo')).output).toContain('This stack has no need "shared"');
});

test('a step that is named needs is still read', async () => {
  const stacks = await openNeeds('base');
  stacks.writeWorkflow([topicNamed('needs', 'needs'), labelled('{{ needs.data.resource.name }}')]);
  expect((await stacks.cloud.json('plan --stack app')).steps[1].depends_on).toEqual(['needs']);
});

test.each(['--offline', '--untrusted'])('%s skips a shared log, so the values are unknown', async (flag) => {
  const stacks = await openNeeds();
  writeBase(stacks, { ...OUTPUTS, zones: ['one'] });
  const user = topicNamed('user', 'user', { labels: { of: '{{ steps.each.one.resource.name }}' } });
  const optional = topicNamed('optional', 'optional', {}, { when: "{{ needs.shared.outputs.team == 'red' }}" });
  stacks.writeWorkflow([SUBSCRIPTION, LOOP, user, optional, labelled('{{ needs.shared.outputs.team | upper }}')]);
  const { code, output } = await stacks.runFlat(`plan --stack app ${flag} ${SHARED}`);
  expect([code, output]).toEqual([0, expect.stringContaining('no values for the outputs of stack base')]);
  const { steps, digest } = await stacks.cloud.json(`plan --stack app ${flag} ${SHARED}`);
  expect([digest, steps]).toMatchObject([null, [{ address: 'inbox' }, { address: 'own', unknown: ['labels'] }]]);
});

test('a plan that has left a loop unchecked has no digest, and says so', async () => {
  const stacks = await openNeeds();
  writeBase(stacks, { zones: ['one'] });
  stacks.writeWorkflow([LOOP]);
  const plan = await stacks.cloud.json(`plan --stack app --offline ${SHARED}`);
  expect(plan).toMatchObject({ digest: null, steps: [], not_checked: [{ reason: 'unread', count: 1, failed: false }] });
  expect((await stacks.runFlat(`plan --stack app --offline ${SHARED}`)).output).toContain(
    'Not checked: 1 resource (offline).',
  );
});

test('a local log is read offline, from stdin, and in a replay', async () => {
  const stacks = await openNeeds('base');
  const { cloud } = stacks;
  await stacks.runFlat('plan --stack app --record plan.rec');
  const input = cloud.readText(LOG);
  const piped = await infraInside('plan --stack app --eventlog -'.split(' '), {
    cwd: cloud.folder,
    env: cloud.env(),
    input,
  });
  expect(piped.stdout).toContain('app-blue');
  expect((await stacks.runFlat('plan --stack app --offline')).output).toContain('app-blue');
  cloud.writeText(LOG, '');
  expect((await stacks.runFlat('plan --stack app --replay plan.rec')).output).toContain('app-blue');
});

test('a preview with a log of its own takes the values from its workload', async () => {
  const stacks = await openNeeds('base');
  stacks.writeWorkflow([labelled('{{ needs.shared.outputs.team | default(workload.team) }}')], {
    workload: { team: 'trial' },
  });
  const teamOf = async (flags: string) =>
    (await stacks.cloud.json(`plan --stack pr-1${flags}`)).steps[0].input.labels.team;
  expect([await teamOf(''), await teamOf(' --eventlog previews.jsonl')]).toEqual(['blue', 'trial']);
  stacks.writeWorkflow([SUBSCRIPTION]);
  const { code, output } = await stacks.runFlat('plan --stack pr-1 --eventlog previews.jsonl');
  expect([code, output]).toEqual([3, expect.stringContaining("take the value from the preview's variables")]);
});
