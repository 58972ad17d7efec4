import { describe, expect, test } from 'vitest';
import { yamlText } from '../../support/cloud/playbooks.ts';
import type { Stacks } from '../../support/cloud/stacks.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { LOG, NEEDS, openNeeds, topicNamed, writeBase } from '../../support/scenes/needs.ts';
import { refuse } from '../../support/scenes/several-stacks.ts';

const rowsOf = ({ cloud }: Stacks) =>
  cloud
    .readText(LOG)
    .trimEnd()
    .split('\n')
    .map((row) => JSON.parse(row));

/** By step of `app`: the short names of the resources in its newest fact's `results_of`. */
function sources(stacks: Stacks): Record<string, string> {
  const facts = rowsOf(stacks).flatMap((row) => (row.type === 'provider.fact' ? row.provider_fact : []));
  const names = (urns: string[] = []) => urns.map((urn) => urn.replace(/@.*/, '').split(/[/:]/).at(-1)).join(' ');
  return Object.fromEntries(
    facts.filter(({ stack }) => stack === 'app').map((one) => [one.step, names(one.results_of)]),
  );
}

const nameOf = (step: string) => `{{ steps.${step}.resource.name }}`;
const labelled = (expression: string) => ({ labels: { peer: `{{ (${expression}) | replace('/', '-') }}` } });
const user = (step: string, expression: string, keys = {}) => topicNamed(step, step, labelled(expression), keys);
const looping = (step: string, list: string, expression: string) =>
  topicNamed(step, `${step}-{{ iter.index }}`, labelled(expression), {
    loop: { in: `{{ ${list} }}`, iterator: 'one' },
  });

const SHARED = 'needs.shared.outputs';
const TOPICS = [topicNamed('red', 'red'), topicNamed('blue', 'blue')];
const OUTPUTS = {
  topic: nameOf('red'),
  map: { a: nameOf('red'), b: nameOf('blue'), plain: 'text' },
  list: [
    { key: 'a', topic: nameOf('red') },
    { key: 'b', topic: nameOf('blue') },
  ],
};

describe.each([
  ['stack by stack', ['--stack base', '--stack middle', '--stack app']],
  ['at once', ['--all']],
  ['at once, with known outputs', ['--stack base', '--all']],
])('applied %s', (_, selections) => {
  test('a fact names the resources behind the outputs that its step takes', async () => {
    const stacks = await openNeeds();
    const middle = '  middle: { playbooks: [middle.yaml], needs: [base] }\n';
    stacks.cloud.writeText('infra.yaml', NEEDS.replace('shared: base', 'shared: base, middle: middle') + middle);
    writeBase(stacks, OUTPUTS, TOPICS);
    stacks.writeWorkflow([{ step: 'end' }], { outputs: { map: '{{ needs.base.outputs.map }}' } }, 'middle.yaml');
    const module = {
      apiVersion: 'infra/v1',
      metadata: { name: 'module' },
      inputs: { topics: { type: 'object' } },
      workflow: [user('inner', 'workload.topics.b'), user('idle', "'text'")],
      outputs: { topics: '{{ workload.topics }}' },
    };
    stacks.cloud.writeText('module.yaml', yamlText(module));
    const steps = [
      user('whole', `${SHARED}.topic`),
      user('key', `${SHARED}.map.b`),
      user('plain', `${SHARED}.map.plain`),
      user('last', `${SHARED}.list[-1].topic`),
      user('filtered', `(${SHARED}.list | last).topic`),
      user('guarded', `${SHARED}.map.plain if needs.shared is defined else 'none'`),
      user('variable', 'workload.map.a'),
      topicNamed('first', 'first', { labels: '{{ workload.labels }}' }),
      topicNamed('second', 'second', { labels: '{{ workload.labels }}' }),
      looping('entries', `${SHARED}.map`, 'iter.one.value'),
      looping('items', `${SHARED}.list`, 'iter.one.topic'),
      { step: 'module', use: './module.yaml', with: { topics: `{{ ${SHARED}.map }}` } },
      user('returned', 'steps.module.outputs.topics.a'),
      user('passed', 'needs.middle.outputs.map.b'),
    ];
    stacks.writeWorkflow(steps, { workload: { map: `{{ ${SHARED}.map }}`, ...labelled(`${SHARED}.map.b`) } });
    for (const selection of selections) await stacks.confirmFlat(`apply ${selection}`);
    expect(sources(stacks)).toEqual({
      whole: 'red',
      key: 'blue',
      plain: '',
      last: 'blue red',
      filtered: 'blue red',
      guarded: '',
      variable: 'red',
      first: 'blue',
      second: 'blue',
      'entries[a]': 'red',
      'entries[b]': 'blue',
      'entries[plain]': '',
      'items[a]': 'red',
      'items[b]': 'blue',
      'module/inner': 'blue',
      'module/idle': '',
      returned: 'red',
      passed: 'blue',
    });
    const { length } = rowsOf(stacks);
    for (const selection of ['--all', '--stack middle', '--stack app']) await stacks.confirmFlat(`apply ${selection}`);
    expect(rowsOf(stacks).slice(length)).toEqual([]);
  });
});

test('a result counts through a read step, and an order or a condition does not', async () => {
  const stacks = await openNeeds('base');
  const read = (step: string, name: string) => ({ step, action: 'google.pubsub.topics.describe', input: { name } });
  stacks.writeWorkflow([
    ...TOPICS,
    read('own', 'projects/acme-dev/topics/red'),
    read('other', `{{ ${SHARED}.topic }}`),
    user('direct', 'steps.blue.resource.name'),
    user('reader', 'steps.own.resource.name'),
    user('remote', 'steps.other.resource.name'),
    user('ordered', "'text'", { depends_on: ['red'], until: '{{ resource.name != steps.blue.resource.name }}' }),
  ]);
  await stacks.confirmFlat('apply --stack app');
  expect(sources(stacks)).toMatchObject({ direct: 'blue', reader: 'red', remote: 'events', ordered: '' });
});

test('each grant of a list has the source of its own member', async () => {
  const stacks = await openNeeds();
  const member = (step: string) => `group:{{ steps.${step}.resource.name | replace('/', '-') }}@acme.example`;
  writeBase(stacks, { red: member('red'), blue: member('blue') }, TOPICS);
  const members = [`{{ ${SHARED}.red }}`, `{{ ${SHARED}.blue }}`];
  const input = { project_id: 'acme-dev', role: 'roles/viewer', members };
  stacks.writeWorkflow([{ step: 'grant', action: 'google.cloudresourcemanager.projects.iam.ensure_binding', input }]);
  for (const stack of ['base', 'app']) await stacks.confirmFlat(`apply --stack ${stack}`);
  expect(Object.values(sources(stacks)).sort()).toEqual(['blue', 'red']);
});

async function openUser(topic = nameOf('red')): Promise<Stacks> {
  const stacks = await openNeeds();
  writeBase(stacks, { topic }, TOPICS);
  stacks.writeWorkflow([user('site', `${SHARED}.topic`)]);
  await stacks.confirmFlat('apply --all');
  return stacks;
}

test('an apply without changes refreshes the sources of outputs and facts, under the same digest', async () => {
  const stacks = await openUser('projects/acme-dev/topics/red');
  const { digest } = await stacks.cloud.json('plan --stack app');
  writeBase(stacks, { topic: nameOf('red') }, TOPICS);
  await stacks.confirmFlat('apply --stack base');
  expect((await stacks.runFlat('plan --stack app --detailed-exitcode')).code).toBe(0);
  expect(sources(stacks)).toEqual({ site: '' });
  expect((await stacks.runFlat(`apply --stack app --confirm ${digest}`)).code).toBe(0);
  expect(sources(stacks)).toEqual({ site: 'red' });
  expect((await stacks.cloud.json('plan --stack app')).digest).toBe(digest);
});

test('at a terminal, an apply without changes gives an older fact its sources', async () => {
  const stacks = await openUser();
  stacks.rewriteFacts(({ results_of: _sources, ...fact }) => fact);
  const { cloud } = stacks;
  cloud.resetRequests();
  const host = { cwd: cloud.folder, home: cloud.folder, env: cloud.env({}), tty: true };
  const { code, stdout, stderr } = await runInfra(['apply', '--stack', 'app'], host);
  expect(code, stdout + stderr).toBe(0);
  expect(sources(stacks)).toEqual({ site: 'red' });
  expect(cloud.writes).toEqual([]);
});

test('a partial write keeps the former sources beside the new', async () => {
  const stacks = await openNeeds('base');
  const write = (step: string, sizeGb: number) => {
    const input = {
      name: 'projects/acme-dev/zones/europe-west1-b/disks/data',
      sizeGb,
      ...labelled(`steps.${step}.resource.name`),
    };
    stacks.writeWorkflow([...TOPICS, { step: 'disk', action: 'google.compute.disks.ensure', input }]);
  };
  write('red', 10);
  await stacks.confirmFlat('apply --stack app');
  write('blue', 20);
  refuse(stacks, 'POST', '/compute/v1/projects/acme-dev/zones/europe-west1-b/disks/data/setLabels');
  await stacks.confirmFlat('apply --stack app', 7);
  expect(sources(stacks)).toMatchObject({ disk: 'blue red' });
});

test('a failed update keeps the former sources', async () => {
  const stacks = await openUser();
  writeBase(stacks, { topic: nameOf('blue') }, TOPICS);
  refuse(stacks, 'PATCH', '/v1/projects/acme-dev/topics/site');
  await stacks.confirmFlat('apply --all', 6);
  expect(sources(stacks)).toEqual({ site: 'red' });
  stacks.cloud.emulator.clearFaults();
  await stacks.confirmFlat('apply --all');
  expect(sources(stacks)).toEqual({ site: 'blue' });
});

test('an older fact keeps the value that it was written with until its update succeeds', async () => {
  const stacks = await openNeeds();
  const publish = (step: string) => writeBase(stacks, labelled(`steps.${step}.resource.name`).labels, TOPICS);
  const recordedPeer = () => rowsOf(stacks).findLast(({ type }) => type === 'stack.needs').outputs.peer;
  publish('red');
  stacks.writeWorkflow([user('site', `${SHARED}.peer`)]);
  await stacks.confirmFlat('apply --all');
  stacks.rewriteFacts(({ results_of: _sources, ...fact }) => fact);
  publish('blue');
  refuse(stacks, 'PATCH', '/v1/projects/acme-dev/topics/site');
  await stacks.confirmFlat('apply --all', 6);
  expect(recordedPeer()).toBe('projects-acme-dev-topics-red');
  stacks.cloud.emulator.clearFaults();
  await stacks.confirmFlat('apply --stack app');
  expect(recordedPeer()).toBe('projects-acme-dev-topics-blue');
});

test('drift has the values of an apply that changed nothing', async () => {
  const stacks = await openNeeds();
  writeBase(stacks, { teams: { web: 'shop' } });
  stacks.writeWorkflow([user('jobs', "'batch'")]);
  await stacks.confirmFlat('apply --all');
  writeBase(stacks, { teams: { web: 'shop', jobs: 'batch' } });
  stacks.writeWorkflow([user('jobs', `${SHARED}.teams.jobs`)]);
  await stacks.confirmFlat('apply --all');
  expect((await stacks.cloud.json('drift --stack app')).summary).toMatchObject({ in_sync: 1 });
});
