import { expect, test } from 'vitest';
import { ended } from '../../../support/ci/pull.ts';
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
} from './support.ts';

const FOLDER_ID = "{{ needs.org.outputs.folder | replace('folders/', '') }}";

test('one digest builds all lasting stacks, with an output that only the apply knows', async () => {
  const stacks = await openOrganisation();
  const plan = await stacks.json('plan --all');
  expect(plan).toMatchObject({ stack: null, stacks: ['dev', 'org', 'prod'], deferred: [] });
  expect(plan.steps.find(({ address }: { address: string }) => address === 'dev:project')).toMatchObject({
    stack: 'dev',
    step: 'project',
    depends_on: ['org:folder'],
    desired: { parent: '(known after apply: org:folder.resource.name)' },
  });
  const { code, output } = await stacks.run(`apply --confirm ${plan.digest}`);
  expect(code, output).toBe(0);
  expect(output).toContain('dev: 2 changed org: 1 changed, 2 outputs published prod: 2 changed');
  expect(stacks.cloud.readText('.infra/eventlog.jsonl')).not.toMatch(/"(org|dev|prod):/);

  stacks.cloud.resetRequests();
  expect(await stacks.run('plan --all --detailed-exitcode')).toMatchObject(ended(0, 'Nothing to do'));
  const reads = stacks.cloud.requests;
  expect(reads).toEqual([...new Set(reads)]);
  for (const stack of ['org', 'dev', 'prod'])
    expect(await stacks.run(`plan --stack ${stack} --detailed-exitcode`)).toMatchObject(ended(0, 'Nothing to do'));
});

test('the facts are those that each stack writes alone', async () => {
  const app = [
    topic('events'),
    topic('jobs', 'jobs', { labels: { of: '{{ needs.org.outputs.team }}' } }, { depends_on: ['events'] }),
  ];
  const [together, alone] = [await openOrganisation(app), await openOrganisation(app)];
  await together.confirm('apply --all');
  for (const stack of ['org', 'dev', 'prod']) await alone.confirm(`apply --stack ${stack}`);
  expect(factsOf(together)).toEqual(factsOf(alone));
});

test.each([
  ['name', topic('late', `of-${FOLDER_ID}`)],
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
  const plan = await stacks.json('plan --all');
  expect(changes(plan), JSON.stringify(plan.diagnostics)).toEqual({ 'org:folder': 'create' });
  expect(plan.deferred).toEqual([
    { stack: 'dev', reason: expect.stringContaining('app.yaml:') },
    { stack: 'prod', reason: 'It needs the stack dev, which is deferred.' },
  ]);
  // The same digest never reaches a deferred stack.
  for (const selection of ['', '--all ', ''])
    expect(await stacks.run(`apply ${selection}--confirm ${plan.digest}`)).toMatchObject(ended(2, 'infra plan --all'));
  expect(factsOf(stacks)).toHaveLength(1);
  if (_ === 'plain name') return;
  await stacks.confirm('apply --all');
  expect(factsOf(stacks)).toHaveLength(3);
});

test("a stack's own mistake is an error, and defers nothing", async () => {
  const stacks = await openOrganisation([
    PROJECT,
    topic('late', 'late', {}, { enabled: "{{ steps.project.resource.name != '' }}" }),
  ]);
  expect(await stacks.run('plan --all')).toMatchObject(ended(3, 'at dev:late and prod:late'));
});

test('a failure stops only its dependants, and the same digest does the rest', async () => {
  const stacks = await openOrganisation();
  const { digest } = await stacks.json('plan --all');
  refuse(stacks, 'POST', '/v3/folders');
  expect(changes(await stacks.json(`apply --confirm ${digest}`))).toEqual({
    'org:folder': 'failed',
    'dev:events': 'changed',
    'dev:project': 'blocked',
    'prod:events': 'changed',
    'prod:project': 'blocked',
  });
  stacks.cloud.emulator.clearFaults();
  refuse(stacks, 'POST', '/v3/projects');
  expect(changes(await stacks.json(`apply --confirm ${digest}`))).toMatchObject({
    'org:folder': 'changed',
    'dev:project': 'failed',
  });
  stacks.cloud.emulator.clearFaults();
  expect(await stacks.run(`apply --all --confirm ${digest}`)).toMatchObject(ended(0, '2 changed'));
});

test('an address starts with its stack, and a URN stays one', async () => {
  const stacks = await openOrganisation();
  const planned = async (flags: string) => Object.keys(changes(await stacks.json(`plan --all ${flags}`)));
  expect(await planned('--target dev:project')).toEqual(['org:folder', 'dev:project']);
  expect(await planned('--exclude org:folder --exclude prod:events')).toEqual(['dev:events']);
  expect(await planned('--target google:pubsub:topics:projects/acme-prod/topics/events')).toEqual(['prod:events']);
  expect(await stacks.run('plan --all --target events')).toMatchObject(ended(3, 'dev:events'));
  expect(await stacks.run('plan --stack org --target org:folder')).toMatchObject(ended(3, 'UNKNOWN_STEP'));
});

test('a prune of one stack leaves the other stack of the same playbook alone', async () => {
  const stacks = await openOrganisation([topic('events'), topic('debug')]);
  await stacks.confirm('apply --all');
  stacks.write([topic('events'), topic('debug', "{{ 'trace' if infra.stack == 'dev' else 'debug' }}")]);
  const old = 'google:pubsub:topics:projects/acme-dev/topics/debug';
  expect(changes(await stacks.json('plan --all --prune'))).toEqual({ 'dev:debug': 'create', [old]: 'delete' });
  expect(changes(await stacks.json('plan --all --prune --target prod:debug'))).toEqual({});
  await stacks.confirm('apply --all --prune');
  expect((await stacks.json('plan --all')).undeclared).toEqual([]);
});

test('each stack has its own guard and policies', async () => {
  const stacks = await openOrganisation([topic('events')]);
  stacks.cloud.writeText('infra.yaml', ORGANISATION.replace('prod: {', 'prod: { guard: { require_org: "1" },'));
  const { diagnostics } = await stacks.json('plan --all');
  expect(diagnostics).toMatchObject([{ code: 'GUARD', address: 'prod:events' }]);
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
  stacks.write([FOLDER], OUTPUTS, 'org.yaml');
  expect(await stacks.run(line)).toMatchObject(ended(3, words));
  expect(stacks.cloud.requests).toEqual([]);
});
