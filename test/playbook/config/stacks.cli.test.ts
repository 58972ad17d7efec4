import { expect, test } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import { ended } from '../../support/ci/pull.ts';
import { bucket, openStacks, STACKS, topic } from '../../support/cloud/stacks.ts';
import { fakeHost } from '../../support/program/cli-host.ts';

const names = ({ steps }: { steps: { urn: string }[] }) => steps.map(({ urn }) => urn?.replace(/.*\//, ''));

test('an exact name wins over a pattern, a longer pattern over a shorter, and flags come on top', async () => {
  const stacks = await openStacks();
  const entry = (name: string) => `{ workload: [envs/${name}.yaml] }`;
  for (const name of ['any', 'pattern', 'exact', 'flag'])
    stacks.cloud.writeText(`envs/${name}.yaml`, `name: ${name}\n`);
  const all = `{ "*": ${entry('any')}, "pr-*": ${entry('pattern')}, pr-1: ${entry('exact')} }`;
  stacks.cloud.writeText('infra.yaml', `playbooks: [app.yaml]\nstacks: ${all}\n`);
  stacks.writeWorkflow([topic('{{ workload.name }}')]);
  const lines = ['qa', 'pr-2', 'pr-1', 'pr-1 --workload envs/flag.yaml', 'pr-1 --set name=set'];
  const plans = [];
  for (const line of lines) plans.push(names(await stacks.cloud.json(`plan --stack ${line}`))[0]);
  expect(plans).toEqual(['any', 'pattern', 'exact', 'flag', 'set']);
});

test.each(['plan', 'apply --confirm DIGEST', 'adopt', 'destroy', 'drift', 'orphans', 'output', 'plan app.yaml'])(
  '%s refuses a stack that neither infra.yaml nor the log knows, and a step in another stack',
  async (words) => {
    const verb = words.replace('DIGEST', 'a'.repeat(64));
    const stacks = await openStacks();
    stacks.writeWorkflow([topic('events', { stack: 'prod' })]);
    expect(await stacks.runFlat(`${verb} --stack prdo`)).toMatchObject(ended(3, 'STACK_NOT_NAMED'));
    expect(await stacks.runFlat(`${verb} --stack dev`)).toMatchObject(
      ended(3, verb === 'destroy' ? 'those of prod' : 'STEP_IN_OTHER_STACK'),
    );
    expect(stacks.cloud.requests).toEqual([]);
  },
);

test('a stack that has left infra.yaml can still be checked and destroyed', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('events')]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.cloud.writeText('infra.yaml', STACKS.replace(/ {2}dev.*\n/, ''));
  stacks.writeWorkflow([topic('events'), bucket('acme-of-others')], { workload: { project: 'acme-dev' } });
  expect((await stacks.cloud.json('drift --stack dev')).summary).toMatchObject({ in_sync: 1, not_managed: 1 });
  expect(await stacks.confirmFlat('destroy --stack dev')).toContain('1 deleted');
});

test("a playbook that names its own stack gets that stack's workload and guard", async () => {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', `stack: dev\n${STACKS}`);
  stacks.writeWorkflow([topic('{{ workload.project }}-{{ infra.stack }}', { stack: 'prod' })]);
  expect(names(await stacks.cloud.json('plan app.yaml'))).toEqual(['acme-prod-prod']);
  const guarded = STACKS.replace('prod: {', 'prod: { guard: { require_org: "1" },');
  stacks.cloud.writeText('infra.yaml', `guard: { require_org: "2" }\n${guarded}`);
  expect(await stacks.runFlat('plan app.yaml')).toMatchObject(ended(3, 'GUARD_CONTRADICTION'));
});

test('a stored plan needs only its digest, and a plan that is not stored only its stack', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([bucket()]);
  expect((await stacks.runFlat('plan --stack dev --no-save')).output).toContain('infra apply --stack dev --confirm');
  const { digest } = await stacks.cloud.json('plan --stack dev');
  expect(await stacks.runFlat(`apply --confirm ${digest}`)).toMatchObject(ended(0, '1 created'));
});

test.each([
  ['dev: { workloads: [a.yaml] }', 'did you mean "workload"'],
  ['dev: { ephemeral: "no" }', 'stacks.dev.ephemeral'],
  ['"dev stack": {}', 'is not a name'],
  ['dev: { workload: [envs/missing.yaml] }', 'matches no file'],
  ['dev: { workload: [../secret.yaml] }', 'inside the folder'],
  ['dev: { playbooks: [missing.yaml] }', 'matches no file'],
])('%s is refused', async (entry, said) => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('events')]);
  stacks.cloud.writeText('infra.yaml', `playbooks: [app.yaml]\nstacks:\n  ${entry}\n`);
  expect(await stacks.runFlat('plan --stack dev')).toMatchObject(ended(3, said));
});

test('`enabled: false` prunes what `when: false` keeps, and a reference to it needs a default', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('events-{{ infra.stack }}'), bucket()]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.writeWorkflow([topic('events-{{ infra.stack }}', { when: false }), bucket()]);
  expect(await stacks.runFlat('plan --stack dev --prune --detailed-exitcode')).toMatchObject({ code: 0 });
  const steps = [
    topic('events-{{ infra.stack }}', { enabled: "{{ infra.stack == 'prod' }}" }),
    bucket(undefined, { depends_on: 'topic' }),
  ];
  stacks.writeWorkflow(steps, { outputs: { topic: '{{ steps.topic.resource.name }}' } });
  expect(await stacks.runFlat('plan --stack dev')).toMatchObject(ended(3, 'its `enabled` is false'));
  stacks.writeWorkflow(steps, { outputs: { topic: "{{ steps.topic.resource.name | default('none') }}" } });
  expect(await stacks.confirmFlat('apply --stack dev --prune')).toContain('1 deleted');
});

test.each([null, '{{ workload.missing }}', '{{ none }}', "{{ 'maybe' }}", {}, '{{ steps.bucket.resource.name }}'])(
  'enabled: %j is an error, and never a prune',
  async (enabled) => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topic('events', { enabled }), bucket()]);
    expect(await stacks.runFlat('plan --stack dev --offline')).toMatchObject({ code: 3 });
  },
);

test('a workload and a module read `infra`, and a step of that name wins', async () => {
  const stacks = await openStacks();
  const module = {
    apiVersion: 'infra/v1',
    metadata: { name: 'm' },
    workflow: [topic('{{ infra.stack }}-{{ infra.ephemeral | lower }}')],
  };
  stacks.cloud.writeText('m.yaml', JSON.stringify(module).replace('| lower', '| string | lower'));
  stacks.writeWorkflow([{ step: 'm', use: './m.yaml' }, bucket('{{ workload.name }}')], {
    workload: { name: 'of-{{ infra.stack }}' },
  });
  expect(names(await stacks.cloud.json('plan --stack pr-7')).sort()).toEqual(['of-pr-7', 'pr-7-true']);
  stacks.writeWorkflow([{ ...bucket('acme-own'), step: 'infra' }], { outputs: { urn: '{{ infra.data.urn }}' } });
  expect((await stacks.cloud.json('plan --stack dev')).outputs.urn).toBe('(known after apply: infra.urn)');
});

test("a pattern in the caller's config.yaml gives its stacks their credential", async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('events')]);
  await stacks.confirmFlat('apply --stack pr-1');
  stacks.cloud.writeText('infra.yaml', '');
  stacks.cloud.writeText('own/infra/config.yaml', 'stacks: { "pr-*": { credential: previewer } }\n');
  const { stderr } = await stacks.cloud.run(['drift'], { XDG_CONFIG_HOME: `${stacks.cloud.folder}/own` });
  expect(stderr).toContain('previewer');
});

test('the library needs only the stack', async () => {
  const { cloud } = await openStacks();
  cloud.writeText('infra.yaml', '');
  await cloud.run(['init']);
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { "pr-*": { ephemeral: true } }\n');
  const infra = await openInstance(fakeHost({ cwd: cloud.folder }), { emulator: true });
  const stack = 'pr-1';
  const applied = await infra.apply({ stack, confirm: (await infra.plan({ stack })).digest ?? '' });
  expect(applied.summary).toMatchObject({ changed: 3 });
  expect((await infra.output({ stack })).outputs).toEqual({});
  await infra.destroy({ stack, confirm: (await infra.destroy({ stack })).digest ?? '' });
  // The API stays enabled.
  expect((await infra.drift({ stack })).resources).toMatchObject([
    { drift: 'not_managed' },
    { drift: 'not_managed' },
    { drift: 'untracked', urn: expect.stringContaining(':serviceusage:') },
  ]);
  await infra.close();
});

test.each(['--stack prod', 'app.yaml --stack prod --set a=hunter2'])(
  'apply %s without a terminal names the plan of the same stack',
  async (words) => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topic('events')]);
    const { diagnostics } = await stacks.cloud.json(`apply ${words}`);
    const hint = expect.stringContaining(`plan ${words.replace('hunter2', '<value>')}`);
    expect(diagnostics).toMatchObject([{ code: 'CONFIRM_REQUIRED', hint }]);
  },
);

test.each([
  ['UNUSED_VARIABLE', {}],
  ['UNKNOWN_KEY', { inputs: { name: { type: 'string' } } }],
])('a key of a shared workload file is %s only if no stack of that file takes it', async (code, declared) => {
  const stacks = await openStacks();
  const entry = (name: string, file: string) => `${name}: { playbooks: [${name}.yaml], workload: [${file}] }`;
  const entries = [entry('app', 'shared.yaml'), entry('net', 'shared.yaml'), entry('far', 'envs/dev.yaml')];
  stacks.cloud.writeText('infra.yaml', `stacks: { ${entries.join(', ')}, ${entry('empty', 'shared.yaml')} }\n`);
  stacks.cloud.writeText('shared.yaml', 'name: a\nzone: b\nsize: c\nproject: d\n');
  stacks.writeWorkflow([topic('{{ workload.name }}')], declared);
  stacks.writeWorkflow([topic('{{ workload.zone }}')], { inputs: { size: { type: 'string' } } }, 'net.yaml');
  stacks.writeWorkflow([bucket()], {}, 'far.yaml');
  stacks.cloud.writeText('empty.yaml', '');
  const reported = async (flags: string) => {
    const { diagnostics } = await stacks.cloud.json(`plan --stack app${flags}`);
    return diagnostics.map((one: { code: string; detail: string }) => [one.code, /(\w+)"?\.$/.exec(one.detail)?.[1]]);
  };
  expect(await reported('')).toEqual([[code, 'project']]);
  expect(await reported(' --set zone=c')).toContainEqual([code, 'zone']);
});
