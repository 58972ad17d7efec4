import { expect, test } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import { ended } from '../../support/ci/pull.ts';
import { ORG } from '../../support/cloud/google.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import {
  changes,
  FOLDER,
  factsOf,
  ORGANISATION,
  OUTPUTS,
  openOrganisation,
  PROJECT,
  refuse,
  topic,
} from '../../support/scenes/several-stacks.ts';

const FOLDER_ID = "{{ needs.org.outputs.folder | replace('folders/', '') }}";

test('one digest builds all lasting stacks, with an output that only the apply knows', async () => {
  const stacks = await openOrganisation();
  const plan = await stacks.cloud.json('plan --all');
  expect(plan).toMatchObject({ stack: null, stacks: ['dev', 'org', 'prod'], deferred: [] });
  expect(plan.steps.find(({ address }: { address: string }) => address === 'dev:project')).toMatchObject({
    stack: 'dev',
    step: 'project',
    depends_on: ['org:folder'],
    desired: { parent: '(known after apply: org:folder.resource.name)' },
  });
  const { code, output } = await stacks.runFlat(`apply --confirm ${plan.digest}`);
  expect(code, output).toBe(0);
  expect(output).toContain('dev: 2 created org: 1 created, 2 outputs published prod: 2 created');
  expect(stacks.cloud.readText('.infra/eventlog.jsonl')).not.toMatch(/"(org|dev|prod):/);

  stacks.cloud.resetRequests();
  expect(await stacks.runFlat('plan --all --detailed-exitcode')).toMatchObject(ended(0, 'Nothing to do'));
  const reads = stacks.cloud.requests;
  expect(reads).toEqual([...new Set(reads)]);
  for (const stack of ['org', 'dev', 'prod'])
    expect(await stacks.runFlat(`plan --stack ${stack} --detailed-exitcode`)).toMatchObject(ended(0, 'Nothing to do'));
});

test('the facts are those that each stack writes alone', async () => {
  const app = [
    topic('events'),
    topic('jobs', 'jobs', { labels: { of: '{{ needs.org.outputs.team }}' } }, { depends_on: ['events'] }),
  ];
  const [together, alone] = [await openOrganisation(app), await openOrganisation(app)];
  await together.confirmFlat('apply --all');
  for (const stack of ['org', 'dev', 'prod']) await alone.confirmFlat(`apply --stack ${stack}`);
  expect(factsOf(together)).toEqual(factsOf(alone));
});

test.each([
  ['name', topic('late', `of-${FOLDER_ID}`)],
  [
    'service account',
    {
      step: 'late',
      action: 'google.iam.serviceAccounts.ensure',
      input: { project: '{{ workload.project }}', account_id: 'of-{{ needs.org.outputs.folder }}' },
    },
  ],
  ['plain name', topic('late', '{{ needs.org.outputs.folder }}')],
  [
    'loop',
    topic(
      'late',
      '{{ iter.part }}-x',
      {},
      { loop: { in: "{{ (needs.org.outputs.folder | split('/'))[:1] }}", iterator: 'part' } },
    ),
  ],
  ['condition', topic('late', 'late', {}, { enabled: "{{ needs.org.outputs.folder != '' }}" })],
])('an unknown output in a %s defers the stack, and those that need it', async (_, step) => {
  const stacks = await openOrganisation([step]);
  stacks.cloud.writeText(
    'infra.yaml',
    ORGANISATION.replace('[envs/prod.yaml], needs: [org]', '[envs/prod.yaml], needs: [org, dev]'),
  );
  const plan = await stacks.cloud.json('plan --all');
  expect(changes(plan), JSON.stringify(plan.diagnostics)).toEqual({ 'org:folder': 'create' });
  expect(plan.deferred).toEqual([
    { stack: 'dev', reason: expect.stringContaining('app.yaml:') },
    { stack: 'prod', reason: 'It needs the stack dev, which is deferred.' },
  ]);
  // The same digest never reaches a deferred stack.
  for (const selection of ['', '--all ', ''])
    expect(await stacks.runFlat(`apply ${selection}--confirm ${plan.digest}`)).toMatchObject(
      ended(2, 'infra plan --all'),
    );
  expect(factsOf(stacks)).toHaveLength(1);
  if (_ === 'plain name' || _ === 'service account') return;
  await stacks.confirmFlat('apply --all');
  expect(factsOf(stacks)).toHaveLength(3);
});

test("a short name with a result of a module's step defers the stack", async () => {
  const input = { project: '{{ workload.project }}', name: 'of-{{ needs.org.outputs.number }}' };
  const stacks = await openOrganisation([{ ...topic('late'), input }]);
  const project = { project: 'acme-base', parent: ORG, billing_account: '0A1B2C-3D4E5F-6A7B8C' };
  const outputs = { number: '{{ steps.base.outputs.number }}' };
  stacks.writeWorkflow([{ step: 'base', use: 'infra/project', with: project }], { outputs }, 'org.yaml');
  expect(await stacks.runFlat('plan --all')).toMatchObject(ended(0, 'Deferred: dev, prod.'));
  await stacks.confirmFlat('apply --all', 2);
  expect(await stacks.confirmFlat('apply --all')).toMatch(/projects\/acme-dev\/topics\/of-\d+/);
});

test('an output that reads a skipped step, and was never published, is an error that says so', async () => {
  const stacks = await openOrganisation();
  stacks.writeWorkflow([{ ...FOLDER, when: false }], OUTPUTS, 'org.yaml');
  const { code, output } = await stacks.runFlat('plan --all');
  expect([code, output]).toEqual([3, expect.stringContaining('reads a step that is skipped')]);
  expect(output).not.toContain('apply that stack first');
});

test("a stack's own mistake is an error, and defers nothing", async () => {
  const stacks = await openOrganisation([
    PROJECT,
    topic('late', 'late', {}, { enabled: "{{ steps.project.resource.name != '' }}" }),
  ]);
  expect(await stacks.runFlat('plan --all')).toMatchObject(ended(3, 'at dev:late and prod:late'));
});

test('a failure stops only its dependants, and the same digest does the rest', async () => {
  const stacks = await openOrganisation();
  const { digest } = await stacks.cloud.json('plan --all');
  refuse(stacks, 'POST', '/v3/folders');
  expect(changes(await stacks.cloud.json(`apply --confirm ${digest}`))).toEqual({
    'org:folder': 'failed',
    'dev:events': 'changed',
    'dev:project': 'blocked',
    'prod:events': 'changed',
    'prod:project': 'blocked',
  });
  stacks.cloud.emulator.clearFaults();
  refuse(stacks, 'POST', '/v3/projects');
  expect(changes(await stacks.cloud.json(`apply --confirm ${digest}`))).toMatchObject({
    'org:folder': 'changed',
    'dev:project': 'failed',
  });
  stacks.cloud.emulator.clearFaults();
  expect(await stacks.runFlat(`apply --all --confirm ${digest}`)).toMatchObject(ended(0, '2 created'));
});

test('an address starts with its stack, and a URN stays one', async () => {
  const stacks = await openOrganisation();
  const planned = async (flags: string) => Object.keys(changes(await stacks.cloud.json(`plan --all ${flags}`)));
  expect(await planned('--target dev:project')).toEqual(['org:folder', 'dev:project']);
  expect(await planned('--exclude org:folder --exclude prod:events')).toEqual(['dev:events']);
  expect(await planned('--target google:pubsub:topics:projects/acme-prod/topics/events')).toEqual(['prod:events']);
  expect(await stacks.runFlat('plan --all --target events')).toMatchObject(ended(3, 'dev:events'));
  expect(await stacks.runFlat('plan --stack org --target org:folder')).toMatchObject(ended(3, 'UNKNOWN_STEP'));
});

test('a prune of one stack leaves the other stack of the same playbook alone', async () => {
  const stacks = await openOrganisation([topic('events'), topic('debug')]);
  await stacks.confirmFlat('apply --all');
  stacks.writeWorkflow([topic('events'), topic('debug', "{{ 'trace' if infra.stack == 'dev' else 'debug' }}")]);
  const old = 'google:pubsub:topics:projects/acme-dev/topics/debug';
  expect(changes(await stacks.cloud.json('plan --all --prune'))).toEqual({ 'dev:debug': 'create', [old]: 'delete' });
  expect(changes(await stacks.cloud.json('plan --all --prune --target prod:debug'))).toEqual({});
  await stacks.confirmFlat('apply --all --prune');
  expect((await stacks.cloud.json('plan --all')).undeclared).toEqual([]);
});

test('each stack has its own guard and policies', async () => {
  const stacks = await openOrganisation([topic('events')]);
  stacks.cloud.writeText('infra.yaml', ORGANISATION.replace('prod: {', 'prod: { guard: { require_org: "1" },'));
  const { diagnostics } = await stacks.cloud.json('plan --all');
  expect(diagnostics).toMatchObject([{ code: 'GUARD', address: 'prod:events' }]);
  stacks.cloud.writeText('infra.yaml', ORGANISATION.replace('prod: {', 'prod: { policies: [labelled.yaml],'));
  const policy = {
    name: 'organizations/1/customConstraints/custom.labelled',
    resourceTypes: ['pubsub.googleapis.com/Topic'],
    methodTypes: ['CREATE'],
    condition: 'has(resource.labels)',
    actionType: 'ALLOW',
  };
  stacks.cloud.writeText('labelled.yaml', JSON.stringify(policy));
  const { steps } = await stacks.cloud.json('plan --all');
  const forbidden = steps.filter((step: { diagnostics: object[] }) =>
    JSON.stringify(step.diagnostics).includes('POLICY_VIOLATED'),
  );
  expect(forbidden).toMatchObject([{ address: 'prod:events' }]);
});

test.each([
  ['plan --all --stack dev', '--stack can'],
  ['plan --all --set a=1', '--set can'],
  ['plan --stacks dev --workload envs/dev.yaml', '--workload can'],
  ['plan --all --stacks dev', 'both select'],
  ['plan app.yaml --all', 'leave the playbooks out'],
  ['plan --stacks org,prdo', 'did you mean "prod"'],
  ['plan --stacks pr-1', 'run that stack alone'],
  ['plan --stacks org,', 'commas'],
])('%s is refused', async (line, words) => {
  const stacks = await openOrganisation();
  stacks.writeWorkflow([FOLDER], OUTPUTS, 'org.yaml');
  expect(await stacks.runFlat(line)).toMatchObject(ended(3, words));
  expect(stacks.cloud.requests).toEqual([]);
});

const SOURCE = (name: string) => ({ ...topic('source'), input: { name: `projects/acme-dev/topics/${name}` } });
const OF_SOURCE = {
  outputs: { source: '{{ steps.source.resource.name }}', folder: '{{ steps.folder.resource.name }}' },
};
const OLD = 'google:pubsub:topics:projects/acme-dev/topics/old';

test('a resource behind an output is pruned in the apply that moves its users away, once they have moved', async () => {
  const labels = { source: "{{ needs.org.outputs.source | replace('projects/acme-dev/topics/', '') }}" };
  const stacks = await openOrganisation([topic('events', 'events', { labels })]);
  const outputs = {
    outputs: { source: "{{ steps.source.resource.name | replace('projects/acme-dev/topics/', '') }}" },
  };
  stacks.writeWorkflow([SOURCE('old')], outputs, 'org.yaml');
  await stacks.confirmFlat('apply --all');
  stacks.writeWorkflow([SOURCE('new')], outputs, 'org.yaml');
  const { digest } = await stacks.cloud.json('plan --all --prune');
  refuse(stacks, 'PATCH', '/v1/projects/acme-prod/topics/events');
  expect(changes(await stacks.cloud.json(`apply --confirm ${digest}`))).toMatchObject({
    'prod:events': 'failed',
    [OLD]: 'blocked',
  });
  stacks.cloud.emulator.clearFaults();
  expect(changes(await stacks.cloud.json(`apply --confirm ${digest}`))).toEqual({
    'prod:events': 'changed',
    [OLD]: 'deleted',
  });
});

test('nothing that a deferred stack owns or uses is pruned', async () => {
  const stacks = await openOrganisation([topic('events', `of-${FOLDER_ID}`)]);
  stacks.writeWorkflow([FOLDER, SOURCE('old'), { ...SOURCE('unused'), step: 'unused' }], OF_SOURCE, 'org.yaml');
  await stacks.confirmFlat('apply --all', 2);
  await stacks.confirmFlat('apply --all');
  stacks.writeWorkflow(
    [{ ...FOLDER, input: { ...FOLDER.input, display_name: 'others' } }, SOURCE('new')],
    OF_SOURCE,
    'org.yaml',
  );
  const plan = await stacks.cloud.json('plan --all --prune');
  expect(plan.deferred).toHaveLength(2);
  const deletes = plan.steps.filter(
    ({ change, held }: { change: string; held: unknown }) => change === 'delete' && !held,
  );
  expect(deletes).toMatchObject([{ urn: OLD.replace('old', 'unused') }]);
});

test('an output of a skipped step keeps its published value for the other stacks of the plan', async () => {
  const stacks = await openOrganisation([topic('events', 'events', { labels: { of: FOLDER_ID } })]);
  await stacks.confirmFlat('apply --all');
  const route = { step: 'start', next: [{ step: 'folder', when: '{{ false }}' }] };
  stacks.writeWorkflow([route, FOLDER], OUTPUTS, 'org.yaml');
  const plan = await stacks.cloud.json('plan --all');
  expect(plan.steps, JSON.stringify(plan.diagnostics)).toBeDefined();
  expect(changes(plan)).toEqual({});
});

test("the apply takes each stack's lease, and the events name the deferred stacks", async () => {
  const stacks = await openOrganisation([topic('late', `of-${FOLDER_ID}`)]);
  const eventsOf = async (type: string) => {
    const { digest } = await stacks.cloud.json('plan --all');
    const { stdout } = await stacks.cloud.run(['apply', '--confirm', digest, '--format', 'ndjson']);
    return stdout
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line))
      .filter((event) => event.type === type);
  };
  expect(await eventsOf('summary')).toMatchObject([{ deferred: [{ stack: 'dev' }, { stack: 'prod' }] }]);
  expect(await eventsOf('lock_acquired')).toMatchObject([{ stacks: ['dev', 'org', 'prod'] }]);
});

test('a stack that is not selected gives its published outputs', async () => {
  const stacks = await openOrganisation();
  expect(await stacks.runFlat('plan --stacks dev,prod')).toMatchObject(ended(3, 'OUTPUT_NOT_PUBLISHED'));
  await stacks.confirmFlat('apply --stacks org');
  await stacks.confirmFlat('apply --stacks dev,prod');
  expect(await stacks.runFlat('plan --all --detailed-exitcode')).toMatchObject({ code: 0 });
});

test('the library takes all and stacks as options', async () => {
  const { cloud } = await openOrganisation();
  const infra = await openInstance(fakeHost({ cwd: cloud.folder, env: cloud.env() }), {});
  const { digest, deferred } = await infra.plan({ all: true });
  expect(deferred).toEqual([]);
  expect((await infra.apply({ all: true, confirm: digest ?? '' })).summary.changed).toBe(5);
  expect((await infra.drift({ stacks: ['org', 'dev'] })).stacks).toEqual(['dev', 'org']);
  await expect(infra.destroy({ stacks: [] })).rejects.toThrow('empty');
});

test("all and stacks replace the library's default stack", async () => {
  const { cloud } = await openOrganisation();
  const infra = await openInstance(fakeHost({ cwd: cloud.folder, env: cloud.env() }), { stack: 'dev' });
  expect((await infra.plan({ stacks: ['org', 'prod'] })).stacks).toEqual(['org', 'prod']);
  await expect(infra.plan({ all: true, stack: 'dev' })).rejects.toThrow("can't be used with --all");
});

test('a failed grant stops no step of a stack that does not need its stack', async () => {
  const grant = {
    step: 'grant',
    action: 'google.cloudresourcemanager.organizations.iam.ensure_binding',
    input: { organization: ORG, role: 'roles/viewer', member: 'user:ann@acme.example' },
  };
  const stacks = await openOrganisation([grant]);
  stacks.cloud.writeText(
    'infra.yaml',
    'stacks:\n  access: { playbooks: [app.yaml] }\n  org: { playbooks: [org.yaml] }\n',
  );
  const { digest } = await stacks.cloud.json('plan --all');
  refuse(stacks, 'POST', `/v3/${ORG}:setIamPolicy`);
  expect(changes(await stacks.cloud.json(`apply --confirm ${digest}`))).toEqual({
    'access:grant': 'failed',
    'org:folder': 'changed',
  });
});

test('the playbooks of one stack refer to each other, and their namesakes get both prefixes', async () => {
  const stacks = await openOrganisation([topic('events')]);
  stacks.writeWorkflow([topic('events', 'more', {}, { depends_on: ['app.yaml/events'] })], {}, 'more.yaml');
  stacks.cloud.writeText(
    'infra.yaml',
    ORGANISATION.replace('dev: { playbooks: [app.yaml]', 'dev: { playbooks: [app.yaml, more.yaml]'),
  );
  const plan = await stacks.cloud.json('plan --all --target dev:more.yaml/events');
  expect(Object.keys(changes(plan))).toEqual(['dev:app.yaml/events', 'dev:more.yaml/events']);
  await stacks.confirmFlat('apply --all');
  expect(await stacks.runFlat('plan --stack dev --detailed-exitcode')).toMatchObject({ code: 0 });
});
