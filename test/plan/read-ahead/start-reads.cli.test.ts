// A read made ahead never decides what a later read would not.
import { expect, test } from 'vitest';
import { ACCOUNT_ID, type Cloud, expectExit, ORG, ORG_ID } from '../../support/cloud/google.ts';
import { google, link, project, type Step } from '../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { CHAIN_SEED, writeChain } from '../../support/scenes/stack-chain.ts';

const TOPICS = 'projects/acme-chain/topics';

const open = () => openRealisticCloud({ knobs: { realistic: false }, operationPolls: 0, seed: CHAIN_SEED });

function topic(name: string, after: string | null, input = {}, tool = {}): Step {
  const beside = after === null ? {} : { depends_on: [after] };
  return google(name, 'pubsub.topics.ensure', { name: `${TOPICS}/${name}`, ...input }, tool, beside);
}

async function openChain(...steps: readonly Step[]) {
  const cloud = await open();
  return await cloud.given({ steps });
}

function delay(cloud: Cloud, name: string, delayMs: number): void {
  cloud.emulator.addFault({ method: 'GET', path: `topics/${name}$`, times: 1, action: { kind: 'delay', delayMs } });
}

/** After a 403 the plan tests a permission, and the fake clock would meanwhile jump to the end of a dropped read. */
function refuse(cloud: Cloud, name: string): void {
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'No.' } };
  cloud.emulator.addFault({ path: `topics/${name}$`, action: { kind: 'respond', status: 400, body } });
}

/** Such as `GET first`. */
const sent = (cloud: Cloud) => cloud.requests.map((request) => request.replace(/ .*\//, ' '));

test('the age of a read counts from when it was sent', async () => {
  const cloud = await openChain(topic('first', null), topic('second', 'first'));
  const readsBeforeWrite = async (delayMs: number) => {
    // Only a create trusts the plan's read, and only the read of an owned resource is sent ahead.
    await cloud.outOfBand('DELETE', `/v1/${TOPICS}/second`, undefined, 'pubsub');
    const { plan } = await cloud.plan();
    cloud.resetRequests();
    delay(cloud, 'first', delayMs);
    expectExit(await cloud.apply(plan.digest), 0);
    return sent(cloud)
      .slice(0, sent(cloud).indexOf('PUT second'))
      .filter((request) => request === 'GET second').length;
  };
  const whenFresh = await readsBeforeWrite(1000);
  expect(await readsBeforeWrite(6000)).toBe(whenFresh + 1);
});

test.each([
  { what: 'error', action: { kind: 'respond', status: 403, body: { error: { code: 403, message: 'needless' } } } },
  { what: 'wait', action: { kind: 'delay', delayMs: 60_000 } },
] as const)('a needless read is dropped with its $what', async ({ action }) => {
  const cloud = await openChain(topic('first', null), topic('second', 'first'));
  refuse(cloud, 'first');
  delay(cloud, 'first', 100);
  const plain = await cloud.plan('--record', 'plan.recording');
  expect(sent(cloud)).not.toContain('GET second');

  delay(cloud, 'first', 100);
  cloud.emulator.addFault({ path: 'topics/second$', action });
  const startedAt = cloud.clock.now();
  const ahead = await cloud.plan();
  expect(sent(cloud)).toContain('GET second');
  expect(ahead.plan.steps).toEqual(plain.plan.steps);
  expect(ahead.stdout + ahead.stderr).not.toContain('needless');
  expect(cloud.clock.now() - startedAt).toBeLessThan(1000);
});

test('needless reads that hang leave the planner its slots', async () => {
  const secret = (name: string, after: string) =>
    google(
      name,
      'secretmanager.secrets.versions.ensure',
      { secret: `projects/acme-chain/secrets/${name}`, generate: {} },
      { revision: 1 },
      { depends_on: [after] },
    );
  const holder = (name: string, after: string) =>
    google(
      `${name}_secret`,
      'secretmanager.secrets.ensure',
      { name: `projects/acme-chain/secrets/${name}`, replication: { automatic: {} } },
      {},
      { depends_on: [after] },
    );
  const needless = ['a', 'b', 'c', 'd'].flatMap((name) => [
    holder(`idle_${name}`, 'denied'),
    secret(`idle_${name}`, 'denied'),
  ]);
  const owned = [topic('denied', null), topic('slow', null), ...needless];
  const cloud = await openChain(...owned);
  cloud.write({ steps: [...owned, holder('needed', 'slow')] });
  refuse(cloud, 'denied');
  delay(cloud, 'slow', 100);
  cloud.emulator.addFault({ path: 'secrets/idle', times: 99, action: { kind: 'delay', delayMs: 20_000 } });
  const startedAt = cloud.clock.now();
  await cloud.plan('--parallelism', '6');
  expect(sent(cloud)).toContain('GET needed');
  expect(cloud.clock.now() - startedAt).toBeLessThan(1000);
});

const OVER_QUOTA = {
  kind: 'respond',
  status: 429,
  headers: { 'retry-after': '10' },
  body: { error: { code: 429, status: 'RESOURCE_EXHAUSTED', message: 'quota' } },
} as const;

test('a rate limit on a needless read pauses no needed one', async () => {
  const owned = [topic('denied', null), topic('needless', 'denied'), topic('slow', null)];
  const cloud = await openChain(...owned);
  cloud.write({ steps: [...owned, topic('needed', 'slow')] });
  refuse(cloud, 'denied');
  delay(cloud, 'denied', 100);
  delay(cloud, 'slow', 100);
  cloud.emulator.addFault({ path: 'topics/needless$', times: 99, action: OVER_QUOTA });
  const startedAt = cloud.clock.now();
  await cloud.plan();
  expect(sent(cloud).toSorted()).toEqual(['GET denied', 'GET needed', 'GET needless', 'GET slow']);
  expect(cloud.clock.now() - startedAt).toBeLessThan(1000);
});

test('a rate limit on a read that proves needed is waited out', async () => {
  const cloud = await openChain(topic('first', null), topic('second', 'first'));
  delay(cloud, 'first', 100);
  cloud.emulator.addFault({ path: 'topics/second$', times: 1, action: OVER_QUOTA });
  const startedAt = cloud.clock.now();
  const { plan } = await cloud.plan();
  expect(plan.steps.map(({ change }) => change)).toEqual(['none', 'none']);
  expect(cloud.clock.now() - startedAt).toBeGreaterThanOrEqual(10_000);
});

test('a read made ahead keeps its retries until it is needed, so an outage that has passed fails no plan', async () => {
  const cloud = await openChain(topic('first', null), topic('second', 'first'));
  delay(cloud, 'first', 25_000);
  const outage = { kind: 'respond', status: 503, body: { error: { code: 503, status: 'UNAVAILABLE' } } } as const;
  cloud.emulator.addFault({ path: 'topics/second$', times: 3, action: outage });
  const startedAt = cloud.clock.now();
  const { plan } = await cloud.plan();
  expect(plan.steps.map(({ change }) => change)).toEqual(['none', 'none']);
  expect(sent(cloud).filter((request) => request === 'GET second')).toHaveLength(4);
  // The pauses between the retries came after the first step's read.
  expect(cloud.clock.now() - startedAt).toBeGreaterThan(25_100);
});

test('no answer outlives the first write', async () => {
  const look = google('look', 'pubsub.topics.describe', { name: `${TOPICS}/second` }, {}, { depends_on: ['second'] });
  const cloud = await openChain(topic('first', null), topic('second', 'first'));
  cloud.write({ steps: [topic('first', null), topic('second', 'first', { labels: { colour: 'red' } }), look] });
  const { report } = await cloud.converge();
  expect(report.steps.at(-1)).toMatchObject({ outcome: 'read', resource: { labels: { colour: 'red' } } });
});

test('no answer serves another credential', async () => {
  const auth = { type: 'bearer', token_env: 'INFRA_OTHER_TOKEN' };
  const look = google('look', 'pubsub.topics.describe', { name: `${TOPICS}/second` }, { auth });
  const cloud = await openChain(topic('first', null), topic('second', 'first'));
  cloud.write({ steps: [topic('first', null), topic('second', 'first'), look] });
  expectExit(await cloud.run(['plan', 'playbook.yaml'], { INFRA_OTHER_TOKEN: 'token-of-somebody-else' }), 0);
  const reads = cloud.emulator.requests.filter(({ path }) => path.endsWith('/second'));
  expect(new Set(reads.map(({ headers }) => headers.authorizationDigest)).size).toBe(2);
});

test('nothing is read ahead of the verdict on an interrupted write', async () => {
  const cloud = await openChain(topic('first', null), topic('second', 'first'));
  cloud.write({ steps: [topic('first', null), topic('second', 'first', { labels: { colour: 'red' } })] });
  cloud.emulator.addFault({ method: 'PATCH', action: { kind: 'reset' } });
  expect((await cloud.converge()).report.steps.at(-1)?.outcome).toBe('uncertain');
  cloud.resetRequests();
  delay(cloud, 'first', 100);
  cloud.deny('topics/first$');
  await cloud.plan();
  expect(sent(cloud)).not.toContain('GET second');
});

test('neither a step that its guard refuses is read, nor one that depends on it', async () => {
  const secret = (annotations: object) =>
    google('first', 'secretmanager.secrets.ensure', {
      name: 'projects/acme-chain/secrets/first',
      replication: { automatic: {} },
      annotations,
    });
  const cloud = await openChain(
    secret({ key: 'organizations/999' }),
    topic('second', 'first'),
    topic('third', 'second'),
  );
  const late = topic('second', 'first', { kmsKeyName: '{{ steps.first.resource.annotations.key }}' });
  const steps = [secret({ key: 'organizations/999' }), late, topic('third', 'second')];
  cloud.write({ steps, defaults: { guard: { require_org: ORG_ID } } });
  delay(cloud, 'first', 100);
  const { plan } = await cloud.plan();
  expect(plan.steps[1]?.diagnostics).toMatchObject([{ code: 'GUARD' }]);
  expect(cloud.requests.filter((request) => request.includes('/topics'))).toEqual([]);
});

test('no later stack is read if a guard may refuse the output of an earlier one', async () => {
  const cloud = await open();
  writeChain(cloud, 3, 'labels');
  const edit = (file: string, from: string | RegExp, to: string) =>
    cloud.writeText(file, cloud.readText(file).replace(from, to));
  const planned = () => cloud.run(['plan', '--all', '--format', 'json']);
  expectExit(await cloud.run(['apply', '--confirm', JSON.parse((await planned()).stdout).digest]), 0);
  edit('infra.yaml', /^/, `guard: { require_org: '${ORG_ID}' }\n`);
  edit(
    's0.yaml',
    'outputs:',
    "outputs:\n  key: organizations/999{{ steps.topic.resource.labels.colour | replace('blue', '') }}",
  );
  edit('s1.yaml', 'labels:', "kmsKeyName: '{{ needs.s0.outputs.key }}'\n        labels:");
  cloud.resetRequests();
  expect(JSON.parse((await planned()).stdout).diagnostics).toMatchObject([{ code: 'GUARD' }]);
  expect(sent(cloud)).toEqual(['GET s0-blue']);
});

test('billing links are read ahead by the list that the planner will use', async () => {
  const billed = (id: string) => link(id.replace('-', '_'), { project_id: id, billing_account: ACCOUNT_ID });
  const cloud = await openChain(
    billed('acme-chain'),
    project('new', { project_id: 'acme-new', parent: ORG }),
    billed('acme-new'),
  );
  await cloud.plan();
  expect(cloud.requests.filter((request) => request.includes('acme-new/billingInfo'))).toEqual([]);
});

test('a step that is not selected is not read', async () => {
  const cloud = await openChain(topic('first', null), topic('second', 'first'), topic('third', 'second'));
  await cloud.plan('--target', 'second');
  expect(sent(cloud).toSorted()).toEqual(['GET first', 'GET second']);
});

test('an apply of several stacks reads ahead only under its locks, and uses no read from before them', async () => {
  const cloud = await open();
  writeChain(cloud, 3, 'labels');
  const digest = async () => (await cloud.json('plan', '--all')).digest;
  expectExit(await cloud.run(['apply', '--confirm', await digest()]), 0);
  cloud.writeText(
    's2.yaml',
    cloud.readText('s2.yaml').replace('labels:', 'messageRetentionDuration: 600s\n        labels:'),
  );
  const confirmed = await digest();
  cloud.resetRequests();
  expectExit(await cloud.run(['apply', '--confirm', confirmed]), 0);
  const reads = cloud.requests.map((request) => request.replace(/.*acme-chain\//, ''));
  // The outputs that load the later stacks are planned before the locks.
  expect(reads.slice(0, 2)).toEqual(['topics/s0-blue', 'topics/s1-blue']);
  expect(reads.slice(2, 8).toSorted()).toEqual(
    ['subscriptions', 'topics'].flatMap((kind) => [0, 1, 2].map((at) => `${kind}/s${at}-blue`)),
  );
});
