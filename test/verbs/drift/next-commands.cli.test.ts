// The commands at the end of a report are run as they are printed.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { openNightsOf } from '../../support/ci/nights.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';
import { openOrganisation, PROJECT, topic } from '../../support/scenes/several-stacks.ts';
import { bucket, open, patchFirewall, ssh } from '../../support/scenes/undeclared-fields.ts';
import { byHand, MACHINE, machine, openShop, SHOP, setMetadata } from '../../support/scenes/watching.ts';
import {
  DISK,
  declareWorkflow,
  ensure,
  NET,
  openConverged,
  SUB,
  SUBNET,
  MACHINE as VM,
} from '../../support/scenes/yandex.ts';
import { declareServices, openServices } from '../../support/yandex-services/steps.ts';
import { printed } from './support/printed.ts';

const [TOPIC, MAIL] = [`${SHOP}/topics/orders`, `${SHOP}/subscriptions/mail`];
const TABLE = `bigquery/v2/${SHOP}/datasets/sales/tables/rows`;
const ROLE = 'roles/browser';

const steps = (team = 'shop') => [
  ssh(),
  bucket,
  machine(),
  google('orders', 'pubsub.topics.ensure', { name: TOPIC, labels: { team } }),
  google('mail', 'pubsub.subscriptions.ensure', { name: MAIL, topic: TOPIC, ackDeadlineSeconds: 20 }),
  google('sales', 'bigquery.datasets.ensure', { name: 'sales', location: 'EU' }, { project: 'acme-shop' }),
  google('rows', 'bigquery.datasets.tables.ensure', { dataset: 'sales', name: 'rows' }, { project: 'acme-shop' }),
  grant('browsers', {
    project_id: 'acme-shop',
    role: ROLE,
    members: ['user:ann@acme.example'],
    authoritative: 'roles',
  }),
];
const shop = rewinding(() => openShop(steps()));

const patchBucket = (cloud: Cloud, body: object) => byHand(cloud, 'ann', 'PATCH storage storage/v1/b/acme-files', body);
const labelBucket = (cloud: Cloud) => patchBucket(cloud, { labels: { by: 'ann' } });
const labelTopic = (cloud: Cloud) =>
  byHand(cloud, 'ann', `PATCH pubsub v1/${TOPIC}`, { topic: { labels: { team: 'sales' } }, updateMask: 'labels' });
const patchMail = (cloud: Cloud, subscription: object = { ackDeadlineSeconds: 30 }) =>
  byHand(cloud, 'ann', `PATCH pubsub v1/${MAIL}`, { subscription, updateMask: Object.keys(subscription).join() });
const setBrowsers = (cloud: Cloud, ...names: string[]) =>
  byHand(cloud, 'ann', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, {
    policy: { bindings: [{ role: ROLE, members: names.map((name) => `user:${name}@acme.example`) }] },
  });

/** Returns the addresses of the steps that the undo has written. */
async function undone(cloud: AnyCloud, [command = '']: readonly string[]): Promise<readonly string[]> {
  const applied: { steps: { address: string; outcome: string }[] } = await cloud.confirm(
    command.replace('plan', 'apply'),
  );
  return applied.steps
    .filter(({ outcome }) => outcome === 'changed' || outcome === 'deleted')
    .map(({ address }) => address);
}

const remember = (cloud: AnyCloud) => cloud.drift('--out', 'known.json');
const WITH_KNOWN = 'drift playbook.yaml --known known.json';

describe("beside another resource's harmless change", () => {
  test.each<[string, string, (cloud: Cloud) => Promise<void>]>([
    ['a declared field', 'mail', patchMail],
    ['an undeclared field', 'ssh', (cloud) => patchFirewall(cloud, { priority: 900 })],
    ['a dangerous field', 'ssh', open],
    ['a first switch', 'mail', (cloud) => patchMail(cloud, { enableExactlyOnceDelivery: true })],
    ['a deletion', 'mail', (cloud) => byHand(cloud, 'ann', `DELETE pubsub v1/${MAIL}`)],
    ['a lost grant', 'user:ann', (cloud) => setBrowsers(cloud)],
    ['a further grant', 'user:eve', (cloud) => setBrowsers(cloud, 'ann', 'eve')],
    [
      'a first network tag',
      'vm',
      async (cloud) => {
        const { tags } = Object(await cloud.outOfBand('GET', `/compute/v1/${MACHINE}`, undefined, 'compute'));
        await byHand(cloud, 'ann', `POST compute compute/v1/${MACHINE}/setTags`, { ...tags, items: ['http-server'] });
      },
    ],
  ])('the undo of %s ends the drift, and writes only %s', async (_, address, change) => {
    const cloud = await shop();
    await labelBucket(cloud);
    await change(cloud);
    expect(await undone(cloud, (await printed(cloud)).undo)).toEqual([expect.stringContaining(address)]);
    expect(await cloud.drift()).toMatchObject({ code: 0, stdout: expect.stringContaining('labels.by') });
  });

  test('the accept command leaves it, too', async () => {
    const cloud = await shop();
    await labelBucket(cloud);
    await patchMail(cloud);
    expect((await printed(cloud)).accept).toEqual(['adopt playbook.yaml --write --target mail']);
  });
});

test('without other changes, the commands name no step', async () => {
  const cloud = await shop();
  await patchFirewall(cloud, { priority: 1100 });
  await patchMail(cloud);
  expect(await printed(cloud)).toMatchObject({
    undo: ['plan playbook.yaml --revert'],
    accept: ['adopt playbook.yaml --write'],
  });
});

test("the undo keeps a table's first columns, and says so", async () => {
  const cloud = await shop();
  await byHand(cloud, 'ann', `PATCH bigquery ${TABLE}`, { schema: { fields: [{ name: 'id', type: 'STRING' }] } });
  await byHand(cloud, 'ann', `PATCH bigquery ${TABLE}`, { expirationTime: '4102444800000' });
  const { text, undo } = await printed(cloud);
  expect(text).toContain('removes no column');
  expect(await undone(cloud, undo)).toEqual(['rows']);
  expect(await cloud.drift()).toMatchObject({ code: 0, stdout: expect.stringContaining('schema.fields') });
});

test('a change that no update can put back gets no undo, and accepting it ends the drift', async () => {
  const cloud = await shop();
  const id = { name: 'id', type: 'STRING' };
  const withColumns = (...fields: readonly object[]) =>
    steps().with(
      6,
      google(
        'rows',
        'bigquery.datasets.tables.ensure',
        { dataset: 'sales', name: 'rows', schema: { fields } },
        { project: 'acme-shop' },
      ),
    );
  cloud.declare(withColumns(id));
  await cloud.applied();
  const total = { name: 'total', type: 'INTEGER' };
  await byHand(cloud, 'ann', `PATCH bigquery ${TABLE}`, {
    schema: { fields: [id, total] },
    expirationTime: '4102444800000',
  });
  const { text, undo, accept } = await printed(cloud);
  expect([undo, text]).toEqual([
    [],
    expect.stringMatching(/Modified dangerously.*No update can put back the changed fields of rows/),
  ]);
  expect((await cloud.plan()).plan.summary).toMatchObject({ blocked: 1 });

  await patchMail(cloud);
  expect(await undone(cloud, (await printed(cloud)).undo)).toEqual(['mail']);

  cloud.declare(withColumns(id, total));
  expect((await printed(cloud)).undo).toHaveLength(1);

  cloud.declare(withColumns(id));
  await cloud.confirm(accept.join());
  expect((await cloud.drift()).code).toBe(0);
  expect((await cloud.plan()).plan.summary).toMatchObject({ blocked: 0, update: 0 });
});

test('a dangerous change gets the undo alone, unless the undo makes data expire', async () => {
  const cloud = await shop();
  await open(cloud);
  expect(await printed(cloud)).toMatchObject({ undo: ['plan playbook.yaml --revert'], accept: [] });

  const lifecycle = { rule: [{ action: { type: 'Delete' }, condition: { age: 30 } }] };
  const input = { name: 'acme-logs', project: 'acme-shop', location: 'US', lifecycle, versioning: { enabled: true } };
  cloud.declare([...steps(), google('logs', 'storage.buckets.ensure', input)]);
  await cloud.applied();
  const patchLogs = (body: object) => byHand(cloud, 'ann', 'PATCH storage storage/v1/b/acme-logs', body);
  await patchLogs({ versioning: { enabled: false } });
  expect((await printed(cloud)).accept).toEqual([]);
  await patchLogs({ lifecycle: { rule: [] } });
  expect((await printed(cloud)).accept).toEqual(['adopt playbook.yaml --write --target logs']);
});

test('the adoption leaves out a dangerous change, also of a dependency', async () => {
  const cloud = await shop();
  cloud.declare([
    ssh(),
    google('orders', 'pubsub.topics.ensure', { name: TOPIC, labels: { team: 'shop' } }, {}, { depends_on: ['ssh'] }),
  ]);
  await open(cloud);
  await labelTopic(cloud);
  const { text, accept } = await printed(cloud);
  expect(text).toContain('To accept only orders: infra adopt playbook.yaml --write --target orders --exclude ssh');
  await cloud.confirm(accept.join());
  expect((await printed(cloud)).text).toContain('Drift: 1 modified (1 public access)');
});

test.each(['Theirs-1', '512Mi'])("the log can't hold the item %s, so the advice is to declare it", async (value) => {
  const vm = (limit: string) =>
    machine({
      metadata: {
        items: [
          { key: 'limit', value: limit },
          { key: 'level', value: 'info' },
        ],
      },
    });
  const cloud = await openShop([vm('1Gi')]);
  await setMetadata(cloud, { limit: value, level: 'debug' });
  const sentence = 'To keep metadata.items[limit].value of vm, declare the live value and apply.';
  cloud.resetRequests();
  const { text, accept } = await printed(cloud);
  expect(cloud.requests).toEqual([...new Set(cloud.requests)]);
  expect(text).toContain(`${sentence} To accept the rest:`);
  await cloud.confirm(accept.join());
  expect(await printed(cloud)).toMatchObject({ text: expect.stringContaining(sentence), accept: [] });
  cloud.declare([vm(value)]);
  await cloud.applied();
  expect((await cloud.drift()).code).toBe(0);
});

test('on Yandex, the advice for a changed variable is to declare it', async () => {
  const input = { name: 'api', image: 'cr.yandex/crp00000000000000001/api:1', environment: { LIMIT: '1Gi' } };
  const cloud = await openServices({ api: ['serverless.container', input] });
  cloud.fake.change((state) => Object.assign(state, JSON.parse(JSON.stringify(state).replaceAll('"1Gi"', '"2Gi"'))));
  expect(await printed(cloud)).toMatchObject({
    text: expect.stringContaining('To keep environment.LIMIT of api'),
    accept: [],
  });
});

test('a hidden finding of a dependency is not accepted, and the report says that the undo puts it back', async () => {
  const cloud = await shop();
  await labelTopic(cloud);
  await open(cloud);
  await remember(cloud);
  await patchMail(cloud);
  const { text, undo, accept } = await printed(cloud, WITH_KNOWN);
  expect([undo, accept]).toEqual([
    ['plan playbook.yaml --target mail'],
    ['adopt playbook.yaml --write --target mail --exclude orders'],
  ]);
  expect(text).toMatch(/The undo can't leave out .*orders.*, and puts back labels\./);
  await cloud.confirm(accept.join());
  expect((await cloud.report('drift playbook.yaml')).summary).toMatchObject({ modified: 2 });
});

test('the undo leaves a hidden grant that the same step would remove', async () => {
  const cloud = await shop();
  await setBrowsers(cloud, 'ann', 'bob');
  await remember(cloud);
  await setBrowsers(cloud, 'ann', 'bob', 'eve');
  expect(await undone(cloud, (await printed(cloud, WITH_KNOWN)).undo)).toEqual([expect.stringContaining('user:eve')]);
});

test('the undo leaves an ignored change, and an edit that is not applied yet', async () => {
  const cloud = await shop();
  await open(cloud);
  cloud.declare(steps('sales'));
  expect((await printed(cloud)).undo).toEqual(['plan playbook.yaml --revert --target ssh']);
  cloud.declare(steps());
  await labelTopic(cloud);
  cloud.writeText('infra.yaml', JSON.stringify({ ignore: [{ urn: '*topics/orders', reason: 'agreed' }] }));
  expect(await undone(cloud, (await printed(cloud)).undo)).toEqual(['ssh']);
});

test('the commands of a run with --exclude leave what it has not checked', async () => {
  const cloud = await shop();
  await patchMail(cloud);
  const { text, accept } = await printed(cloud, 'drift playbook.yaml --exclude orders');
  expect(accept).toEqual(['adopt playbook.yaml --write --target mail --exclude orders']);
  expect(text).toMatch(/can't leave out .*orders.*, which was not checked/);
});

test('the dependencies that were not checked share one sentence', async () => {
  const cloud = await shop();
  const dead = google('dead', 'pubsub.topics.ensure', { name: `${SHOP}/topics/dead` });
  const deadLetterPolicy = { deadLetterTopic: `${SHOP}/topics/dead` };
  const input = { name: MAIL, topic: TOPIC, ackDeadlineSeconds: 20, deadLetterPolicy };
  const mail = google('mail', 'pubsub.subscriptions.ensure', input);
  cloud.declare([...steps().filter(({ step }) => step !== 'mail'), dead, mail]);
  await cloud.applied();
  await patchMail(cloud);
  const { text } = await printed(cloud, 'drift playbook.yaml --target mail');
  expect(text.match(/can't leave out .*/g)).toEqual([
    expect.stringMatching(/(?=.*orders)(?=.*dead).*, which were not checked\./),
  ]);
});

test('with several stacks, each command names the steps of one', async () => {
  const stacks = await openOrganisation([topic('events', 'events', { labels: { team: 'shop' } }), topic('audit')]);
  await stacks.confirmFlat('apply --all');
  const label = (name: string) =>
    stacks.cloud.outOfBand('PATCH', `/v1/projects/acme-dev/topics/${name}`, {
      topic: { labels: { team: 'sales' } },
      updateMask: 'labels',
    });
  await label('events');
  await label('audit');
  const { undo, accept } = await printed(stacks.cloud, 'drift --all');
  expect([undo, accept]).toEqual([['plan --stack dev --target events'], ['adopt --stack dev --write --target events']]);
  expect(await undone(stacks.cloud, undo)).toEqual(['events']);
});

test("on Yandex, the commands leave a dependency's harmless change", async () => {
  const subnet = { ...SUB, tool: { ...Object(SUB.tool), input: { ...Object(SUB.tool).input, description: 'ours' } } };
  const cloud = await openConverged([ensure('net', 'vpc.network', {}), subnet]);
  await cloud.yc('vpc', 'network', 'add-labels', '--name', 'net', '--labels', 'by=ann');
  await cloud.yc('vpc', 'subnet', 'update', '--name', 'sub', '--description', 'mine');
  const { undo, accept } = await printed(cloud);
  expect(accept).toEqual(['adopt playbook.yaml --write --target sub --exclude net']);
  expect((await printed(cloud, 'drift')).accept).toEqual([expect.stringMatching(/--target \S+sub --exclude \S+net$/)]);
  expect(await undone(cloud, undo)).toEqual(['sub']);
  expect(await cloud.run(['drift'])).toMatchObject({ code: 0, stdout: expect.stringContaining('labels.by') });
});

describe('beside work that waits in the playbook', () => {
  const fresh = google('fresh', 'pubsub.topics.ensure', { name: `${SHOP}/topics/fresh` });
  const withMail = (more: object) =>
    steps().with(
      4,
      google('mail', 'pubsub.subscriptions.ensure', { name: MAIL, topic: TOPIC, ackDeadlineSeconds: 20, ...more }),
    );
  const noBrowsers = grant('browsers', { project_id: 'acme-shop', role: ROLE, members: [], authoritative: 'roles' });

  test.each([
    ['a new step', [...steps(), fresh]],
    ['a removed step', steps().slice(1)],
    ['a removed member', steps().with(7, noBrowsers)],
  ])('the undo leaves out %s', async (_, edited) => {
    const cloud = await shop();
    await patchMail(cloud);
    cloud.declare(edited, { prune: true });
    const { undo, text } = await printed(cloud);
    expect(text).not.toContain('your edit');
    expect(await undone(cloud, undo)).toEqual(['mail']);
  });

  test("the undo of a stranger's grant keeps the grant of a removed member", async () => {
    const cloud = await shop();
    await setBrowsers(cloud, 'ann', 'eve');
    cloud.declare(steps().with(7, noBrowsers), { prune: true });
    expect(await undone(cloud, (await printed(cloud)).undo)).toEqual([expect.stringContaining('user:eve')]);
  });

  test('a step that is not created yet gets its plan, if there is nothing to undo', async () => {
    const cloud = await shop();
    cloud.declare([...steps(), fresh]);
    const { undo, text } = await printed(cloud);
    expect(text).toContain('To create the new resources, apply this plan:');
    expect(await undone(cloud, undo)).toEqual(['fresh']);
  });

  test('a drifted step that needs a new one gets no undo, and the report says so', async () => {
    const cloud = await shop();
    await patchMail(cloud);
    await open(cloud);
    cloud.declare([...withMail({ deadLetterPolicy: { deadLetterTopic: `${SHOP}/topics/fresh` } }), fresh]);
    const { undo, text } = await printed(cloud);
    expect(text).toContain('Not created yet (1)');
    expect(text).toContain('No undo is printed for mail: it needs fresh, which is not created yet.');
    expect(await undone(cloud, undo)).toEqual(['ssh']);
  });

  test.each([
    ['a field', { retainAckedMessages: true }],
    ['a field beside a result', { labels: { of: '{{ steps.sales.resource.location | lower }}', tier: 'gold' } }],
  ])('the report says that the undo applies the edit of %s', async (_, edit) => {
    const cloud = await shop();
    await patchMail(cloud);
    cloud.declare(withMail(edit));
    expect((await printed(cloud)).text).toContain('The undo also applies your edit of mail');
  });
});

describe('an edit is named only if there is one', () => {
  const editedIn = async (cloud: AnyCloud) => {
    const { text, undo } = await printed(cloud);
    expect(undo).toHaveLength(1);
    return /your edit of (.*?), which/.exec(text)?.[1] ?? 'none';
  };
  const NET_ID = '{{ steps.net.resource.id }}';
  const COMPOSE = `services: { web: { image: "nginx:\${TAG}" } }`;
  const compose = (TAG: string) => ({
    docker_compose_file: 'compose.yml',
    docker_compose_sha256: sha256Hex(COMPOSE),
    file_variables: { TAG },
  });
  const BY_ID = { subnet_dependency: undefined, subnet_id: '{{ steps.sub.resource.id }}' };

  test.each<[string, object, object]>([
    ['a value beside a reference', BY_ID, { ...BY_ID, description: 'new' }],
    ['a new reference', BY_ID, { ...BY_ID, description: NET_ID }],
    ['a label beside a reference', { ...BY_ID, labels: { of: NET_ID, a: 'b' } }, { ...BY_ID, labels: { of: NET_ID } }],
    ["a file's variable", compose('1.27'), compose('1.28')],
    ['a variable that was a result', compose(NET_ID), compose('1.28')],
    ['a dependency', {}, { subnet_dependency: 'other' }],
  ])('on Yandex: %s', async (_, input, edited) => {
    const workflow = (more: object) => [
      NET,
      ensure('sub', 'vpc.subnet', { ...SUBNET, network_dependency: undefined, network_id: NET_ID }),
      ensure('other', 'vpc.subnet', { ...SUBNET, ipv4_cidr: '10.0.1.0/24' }),
      ensure('boot', 'compute.disk', DISK),
      ensure('vm', 'compute.instance', { ...VM, ...more }),
    ];
    const cloud = await openYcCloudInside();
    cloud.writeText('compose.yml', COMPOSE, 0o644);
    await openConverged(workflow(input), cloud);
    cloud.fake.change(({ resources }) => {
      for (const vm of Object.values(resources.instance)) vm.cores = 4;
    });
    expect(await editedIn(cloud)).toBe('none');
    expect((await printed(cloud)).undo).toEqual(['plan playbook.yaml']);
    declareWorkflow(cloud, workflow(edited));
    expect(await editedIn(cloud)).toBe('vm');
  });

  test('on Yandex: none after a change was accepted', async () => {
    const cloud = await openConverged([ensure('net', 'vpc.network', { description: 'ours' })]);
    await cloud.yc('vpc', 'network', 'update', '--name', 'net', '--description', 'mine');
    await cloud.confirm('adopt playbook.yaml --write');
    await cloud.yc('vpc', 'network', 'update', '--name', 'net', '--description', 'hers');
    expect(await editedIn(cloud)).toBe('none');
  });

  test("on Yandex: a function's code, and its other values where the code is missing", async () => {
    const cloud = await openYcCloudInside();
    const input = { name: 'job', runtime: 'bash', entrypoint: 'a.sh', archive: '{{ filesets.code }}' };
    const declareJob = (description: string) =>
      declareServices(
        cloud,
        { job: ['serverless.function', { ...input, description }] },
        { filesets: { code: { folder: 'job' } } },
      );
    cloud.writeText('job/a.sh', 'one', 0o755);
    declareJob('ours');
    await cloud.applied();
    await cloud.yc('serverless', 'function', 'update', '--name', 'job', '--description', 'mine');
    expect(await editedIn(cloud)).toBe('none');
    cloud.writeText('job/a.sh', 'two', 0o755);
    expect(await editedIn(cloud)).toBe('job');
    rmSync(join(cloud.folder, 'job'), { recursive: true });
    expect(await editedIn(cloud)).toBe('none');
    declareJob('new');
    expect(await editedIn(cloud)).toBe('job');
  });

  test('on Google: an uploaded file, which an undo spares if it is edited or missing', async () => {
    const cloud = await shop();
    const input = { bucket: 'acme-files', name: 'a.txt', file: 'a.txt', cacheControl: 'no-store' };
    cloud.writeText('a.txt', 'one', 0o644);
    cloud.declare([...steps(), google('page', 'storage.buckets.objects.ensure', input)]);
    await cloud.applied();
    const cache = (cacheControl: string) =>
      byHand(cloud, 'ann', 'PATCH storage storage/v1/b/acme-files/o/a.txt', { cacheControl });
    await cache('no-cache');
    expect(await editedIn(cloud)).toBe('none');
    cloud.writeText('a.txt', 'two', 0o644);
    expect(await editedIn(cloud)).toBe('page');
    rmSync(join(cloud.folder, 'a.txt'));
    expect(await editedIn(cloud)).toBe('none');
    await cache('no-store');
    await patchMail(cloud);
    expect((await printed(cloud)).undo).toEqual(['plan playbook.yaml --target mail']);
    cloud.writeText('a.txt', 'one', 0o644);
    expect((await printed(cloud)).undo).toEqual(['plan playbook.yaml']);
  });
});

describe('in another stack than the default one', () => {
  const events = topic('events');
  const fresh = topic('fresh');

  /** Somebody has deleted two topics of prod, and the playbook has the `waiting` steps. */
  async function drifted(...waiting: readonly object[]) {
    const stacks = await openOrganisation([PROJECT, events, topic('audit'), topic('dropped')]);
    const { cloud } = stacks;
    await stacks.confirmFlat('apply --all');
    cloud.writeText('infra.yaml', `${cloud.readText('infra.yaml')}\nstack: dev\n`);
    stacks.writeWorkflow([PROJECT, topic('audit'), ...waiting]);
    for (const name of ['events', 'audit']) await cloud.outOfBand('DELETE', `/v1/projects/acme-prod/topics/${name}`);
    return cloud;
  }

  test('the undo creates no waiting step, prunes nothing, and tells of an edit', async () => {
    const cloud = await drifted(topic('events', 'events', { labels: { tier: 'gold' } }), fresh);
    const { undo, text } = await printed(cloud, 'drift');
    expect(text).toContain('The undo also applies your edit of prod:events');
    expect(undo).toEqual([expect.stringContaining('--no-prune')]);
    expect(await undone(cloud, undo)).toEqual(['audit', 'events']);
  });

  test('a drifted step that needs a new one gets no undo, also in the nightly issue', async () => {
    const cloud = await drifted({ ...events, depends_on: ['fresh'] }, fresh);
    const { told } = await (await openNightsOf('github', cloud, '--grants')).night();
    const { undo, text } = await printed(cloud, 'drift');
    for (const report of [text, told.join()])
      expect(report).toMatch(
        /prod --target audit --no-prune.*No undo is printed for prod:events: it needs prod:fresh/s,
      );
    expect(await undone(cloud, undo)).toEqual(['audit']);
  });

  test('a playbook that does not load gets no undo', async () => {
    const cloud = await drifted(events);
    cloud.writeText('infra.yaml', cloud.readText('infra.yaml').replace('prod.yaml]', 'prod.yaml, lost.yaml]'));
    expect(await printed(cloud, 'drift')).toMatchObject({
      undo: [],
      text: expect.stringContaining('To get an undo, run drift with the playbook: infra drift --stack prod'),
    });
  });
});

test('without a playbook, the report leads to the drift that reads one', async () => {
  const cloud = await openConverged([NET, SUB]);
  await cloud.yc('vpc', 'subnet', 'update', '--name', 'sub', '--new-name', 'mine');
  declareWorkflow(cloud, [NET, { ...SUB, depends_on: ['fresh'] }, ensure('fresh', 'vpc.network', {})]);
  const { undo, text } = await printed(cloud, 'drift');
  expect(undo).toEqual([]);
  const [command = ''] = /drift <playbook> --stack \S+/.exec(text) ?? [];
  expect(await printed(cloud, command.replace('<playbook>', 'playbook.yaml'))).toMatchObject({
    undo: [],
    text: expect.stringContaining('No undo is printed for sub: it needs fresh'),
  });
});
