import { expect, test } from 'vitest';
import type { Stacks } from '../../support/cloud/stacks.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { openNeeds, writeBase } from '../../support/scenes/needs.ts';
import { labelled, nameOf, rowsOf, SHARED, sources, TOPICS, user } from '../../support/scenes/result-sources.ts';
import { refuse } from '../../support/scenes/several-stacks.ts';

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
