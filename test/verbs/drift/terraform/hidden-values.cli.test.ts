// A value that a report hides is still compared, and a harmless one is shown.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { OTHER_SECRET, REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import { memoryIn } from '../../../../src/forge/issue-memory.ts';
import { openNights, readable } from '../../../support/ci/nights.ts';
import { type Cloud, openCloudInside } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { fixture } from '../../../support/scenes/terraform.ts';
import { DRIFT, gapsOf, sensitive } from '../../../support/scenes/terraform-shop.ts';
import { beside, reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { byHand, openShop, SHOP } from '../../../support/scenes/watching.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { openServices, theOne } from '../../../support/yandex-services/steps.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';
import { withMarkedVariables } from '../support/planted-tokens.ts';

const SERVICE = `${SHOP}/locations/europe-west1/services/api-production`;
const FUNCTION = `${SHOP}/locations/europe-west1/functions/hook`;
const [TOPIC, IMAGE] = [`${SHOP}/topics/orders`, 'gcr.io/acme-images/web:1'];
const PUSHES = ['one', 'two'].map((id) => ({
  name: `${SHOP}/subscriptions/${id}`,
  key: `https://acme.example/Canary-${id}`,
}));
const VARIABLES = { DB_PASSWORD: 'Canary7Zq2Lm', STAGE: 'production', TIMEOUT: '30s', PROJECT: 'acme-shop', SPARE: '' };
type Variables = Readonly<Record<string, string>>;

const containers = (variables: Variables, image = IMAGE) => [
  { image, env: Object.entries(variables).map(([name, value]) => ({ name, value })) },
];

const shop = rewinding(() =>
  openShop([
    google('api', 'run.services.ensure', { name: SERVICE, template: { containers: containers(VARIABLES) } }),
    google('hook', 'cloudfunctions.functions.ensure', {
      name: FUNCTION,
      buildConfig: {
        runtime: 'nodejs22',
        entryPoint: 'hook',
        source: { storageSource: { bucket: 'acme-files', object: 'v1.zip' } },
      },
      serviceConfig: { environmentVariables: { MODE: 'live' } },
    }),
    google('orders', 'pubsub.topics.ensure', { name: TOPIC }),
    ...PUSHES.map(({ name }, at) => google(`push${at}`, 'pubsub.subscriptions.ensure', { name, topic: TOPIC })),
  ]),
);

const SERVICE_STATE = stateOf([
  stored('cloud_run_v2_service.api', {
    id: SERVICE,
    project: 'acme-shop',
    template: [{ containers: containers(VARIABLES), scaling: [{ max_instance_count: 100 }] }],
  }),
]);
const deploy = (cloud: Cloud, variables: Variables, image = IMAGE) =>
  byHand(cloud, 'ann', `PATCH run v2/${SERVICE}`, {
    template: { containers: containers(variables, image).map((one) => ({ ...one, env: one.env.toReversed() })) },
  });

function changesOf({ resources }: { resources: { leaves: { path: string; desired: unknown; actual: unknown }[] }[] }) {
  return resources.flatMap(({ leaves }) => leaves.map(({ path, desired, actual }) => [path, desired, actual]));
}
const variable = (name: string) => `template.containers[0].env[${name}]`;

test('a marked set of variables is compared: the report names each variable, and shows the image', async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', withMarkedVariables(SERVICE_STATE));
  const quiet = await reportBeside(cloud, DRIFT);
  expect([quiet.code, gapsOf(quiet)]).toEqual([0, { grants: 1 }]);
  const { PROJECT: _removed, ...kept } = VARIABLES;
  await deploy(cloud, { ...kept, TIMEOUT: '60s', SPARE: 'on', ADDED: 'true' }, 'gcr.io/acme-shop/web:2');
  const report = await reportBeside(cloud, DRIFT);
  expect(changesOf(report).sort()).toEqual([
    [variable('ADDED'), null, { name: 'ADDED', value: REDACTED }],
    [variable('PROJECT'), { name: 'PROJECT', value: REDACTED }, null],
    [`${variable('SPARE')}.value`, REDACTED, OTHER_SECRET],
    [`${variable('TIMEOUT')}.value`, REDACTED, OTHER_SECRET],
    ['template.containers[0].image', IMAGE, 'gcr.io/acme-shop/web:2'],
  ]);
  expect(JSON.stringify(report)).not.toMatch(/Canary|production|[36]0s/);
});

const markAt = (path: string) => ({
  sensitive_attributes: [
    path
      .split('.')
      .map((key) => (key === '0' ? { type: 'index', value: { value: 0 } } : { type: 'get_attr', value: key })),
  ],
});

test.each(['env', 'env.0.value'])('a mark on %s hides addresses and members, stored or live', async (path) => {
  const cloud = await shop();
  const before = { HOST: '10.1.2.3', ...(path === 'env' && { RANGE: '10.2.0.0/16', ADMIN: 'user:ann@acme.example' }) };
  const values = { id: SERVICE, project: 'acme-shop', template: [{ containers: containers(before) }] };
  const state = stateOf([stored('cloud_run_v2_service.api', values, markAt(`template.0.containers.0.${path}`))]);
  cloud.writeText('tf/a.tfstate', state);
  const check = () => reportBeside(cloud, 'drift --from-terraform tf');
  await deploy(cloud, before);
  expect((await check()).code).toBe(0);
  const { night, forge, log } = await openNights('github', cloud);
  const hashes = [];
  for (const [HOST, RANGE, ADMIN, ADDED] of [
    ['10.9.9.9:5432', '768Mi', 'sandbox', '10.8.8.8'],
    ['true', '10.7.0.0/16', '45s', '10.6.6.6'],
  ] as const) {
    await deploy(cloud, { HOST, ADDED, ...(path === 'env' && { RANGE, ADMIN }) });
    const report = await check();
    expect(changesOf(report).filter(([at]) => at !== variable('ADDED'))).toEqual(
      Object.keys(before).map((name) => [`${variable(name)}.value`, REDACTED, OTHER_SECRET]),
    );
    await night();
    const issues = forge.issues.map(({ body }) => readable(body));
    expect([JSON.stringify(report), log(), ...issues].join()).not.toMatch(/\b10\.\d\.\d\.\d|768Mi|sandbox|"45s/);
    hashes.push(
      forge.issues.flatMap(({ body }) => memoryIn(body)?.findings ?? []).map(({ hash, live }) => [hash, live]),
    );
  }
  expect(hashes[0]).toHaveLength(Object.keys(before).length + 1);
  expect(hashes[1]).toEqual(hashes[0]);
});

test("without a mark, a variable with a secret's name is compared and hidden, and a harmless one is shown", async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', SERVICE_STATE);
  await deploy(cloud, { ...VARIABLES, DB_PASSWORD: '10s', TIMEOUT: '60s' });
  expect(changesOf(await reportBeside(cloud, DRIFT))).toEqual([
    [`${variable('DB_PASSWORD')}.value`, REDACTED, OTHER_SECRET],
    [`${variable('TIMEOUT')}.value`, '30s', '60s'],
  ]);
});

test("drift shows a variable's harmless value, and a plan, whose digest covers it, hides it as before", async () => {
  const cloud = await shop();
  await deploy(cloud, { ...VARIABLES, TIMEOUT: '60s' });
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain('60s');
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).not.toContain('60s');
});

test('a marked map of variables is compared, also with a variable that is gone', async () => {
  const cloud = await shop();
  const service_config = [{ environment_variables: { MODE: 'sandbox', GONE: 'yes' } }];
  const state = stateOf([stored('cloudfunctions2_function.hook', { id: FUNCTION, service_config })]);
  cloud.writeText('tf.json', withMarkedVariables(state));
  expect(changesOf(await reportBeside(cloud, DRIFT))).toEqual([
    ['serviceConfig.environmentVariables.MODE', REDACTED, OTHER_SECRET],
    ['serviceConfig.environmentVariables.GONE', REDACTED, null],
  ]);
});

test("a marked item of a project's metadata, and an object's content, are compared", async () => {
  const [item, object] = [
    { project: 'acme-shop', key: 'mailer' },
    { bucket: 'acme-notes', name: 'a.txt' },
  ];
  const cloud = await openShop([
    google('item', 'compute.projects.metadata.ensure', { ...item, value: 'Canary1' }),
    google('notes', 'storage.buckets.ensure', { name: 'acme-notes', project: 'acme-shop', location: 'US' }),
    google('a', 'storage.buckets.objects.ensure', { ...object, content: 'Canary1' }),
  ]);
  const verdictsWith = async (text: string) => {
    cloud.writeText(
      'tf.json',
      stateOf([
        stored('compute_project_metadata_item.it', { id: 'mailer', ...item, value: text }, sensitive('value')),
        stored('storage_bucket_object.it', { id: 'acme-notes-a.txt', ...object, content: text }, sensitive('content')),
      ]),
    );
    const report = await reportBeside(cloud, DRIFT);
    expect(JSON.stringify(report)).not.toContain('Canary');
    return report.resources.map(({ drift }: { drift: string }) => drift);
  };
  expect(await verdictsWith('Canary1')).toEqual(['in_sync', 'in_sync']);
  expect(await verdictsWith('Canary2')).toEqual(['modified', 'modified']);
});

test("a project's marked metadata is compared and judged item by item", async () => {
  const [sam, eve] = ['sam', 'eve'].map((user) => `${user}:ssh-ed25519 AAAAC3NzaC1lZDI1NTE5${user}`);
  const items = { 'enable-oslogin': 'TRUE', 'ssh-keys': sam, db: '10.1.2.3', mailer: 'Canary1', spare: '' };
  const cloud = await openShop(
    Object.entries(items).map(([key, value], at) =>
      google(`item${at}`, 'compute.projects.metadata.ensure', { project: 'acme-shop', key, value }),
    ),
  );
  const check = (metadata: object, mark = 'metadata') => {
    cloud.writeText(
      'tf.json',
      stateOf([stored('compute_project_metadata.all', { id: 'acme-shop', metadata }, markAt(mark))]),
    );
    return reportBeside(cloud, DRIFT);
  };
  const quiet = await check(items);
  expect([quiet.code, gapsOf(quiet)]).toEqual([0, { grants: 5 }]);

  const edited = {
    'enable-oslogin': 'FALSE',
    'ssh-keys': `${sam}\n${eve}`,
    db: '10.9.9.9',
    mailer: 'Canary2',
    spare: 'sandbox',
  };
  await byHand(cloud, 'ann', `POST compute compute/v1/${SHOP}/setCommonInstanceMetadata`, {
    items: Object.entries(edited).map(([key, value]) => ({ key, value })),
  });
  const report = await check(items);
  expect(report.summary.modified).toBe(5);
  expect(JSON.stringify(report)).not.toMatch(/Canary|10\.\d\.\d|sandbox|TRUE|FALSE|AAAA/);
  const { stdout } = await beside(cloud, DRIFT);
  expect(stdout).toMatch(/Public access \(1\):\s+\S+ssh-keys/);
  expect(stdout).toMatch(/Protection turned off \(1\):\s+\S+enable-oslogin/);
  const ofOneMark = JSON.stringify(await check(items, 'metadata.spare'));
  expect([ofOneMark.includes('FALSE'), ofOneMark.includes('sandbox')]).toEqual([true, false]);
});

test('a marked policy that cannot be compared stands under "Not checked"', async () => {
  const cloud = await shop();
  const list_policy = [{ allow: [{ values: ['Canary1'] }] }];
  const values = {
    id: 'acme-shop:gcp.resourceLocations',
    project: 'acme-shop',
    constraint: 'gcp.resourceLocations',
    list_policy,
  };
  cloud.writeText('tf.json', stateOf([stored('project_organization_policy.it', values, sensitive('list_policy'))]));
  const report = await reportBeside(cloud, DRIFT);
  expect(gapsOf(report)).toMatchObject({ unconverted_resources: 1 });
  expect(JSON.stringify(report)).not.toContain('Canary');
});

test('a marked address of a DNS record hides the live one', async () => {
  const zone = `${SHOP}/managedZones/shop`;
  const [id, name] = [`${zone}/rrsets/acme.example./A`, 'acme.example.'];
  const cloud = await openShop([
    google('zone', 'dns.managedZones.ensure', { name: zone, dnsName: name, description: 'Shop' }),
    google('a', 'dns.managedZones.rrsets.ensure', { name: id, ttl: 60, rrdatas: ['10.9.9.9'] }),
  ]);
  const values = { id, project: 'acme-shop', managed_zone: 'shop', name, type: 'A', ttl: 60, rrdatas: ['10.1.2.3'] };
  cloud.writeText('tf.json', stateOf([stored('dns_record_set.a', values, sensitive('rrdatas'))]));
  const report = await reportBeside(cloud, DRIFT);
  expect(changesOf(report)).toEqual([['rrdatas', REDACTED, REDACTED]]);
  expect(JSON.stringify(report)).not.toMatch(/10\.\d\.\d/);
});

test("a project's marked billing account is compared, and hidden", async () => {
  const cloud = await shop();
  const values = { id: SHOP, project_id: 'acme-shop', billing_account: '0A0A0A-0B0B0B-0C0C0C' };
  cloud.writeText('tf.json', stateOf([stored('project.shop', values, sensitive('billing_account'))]));
  const { code, stdout } = await beside(cloud, `${DRIFT} -v`);
  expect([code, stdout]).toEqual([2, expect.stringContaining('billing')]);
  expect(stdout).not.toContain('0A0A0A');
});

test('a changed MX record is shown, and a TXT record is not', async () => {
  const zone = `${SHOP}/managedZones/shop`;
  const records = { MX: ['10 old.acme.example.', '10 new.acme.example.'], TXT: ['Canary1', 'Canary2'] };
  const cloud = await openShop([
    google('zone', 'dns.managedZones.ensure', { name: zone, dnsName: 'acme.example.', description: 'Shop' }),
    ...Object.entries(records).map(([type, [, live]]) =>
      google(type.toLowerCase(), 'dns.managedZones.rrsets.ensure', {
        name: `${zone}/rrsets/acme.example./${type}`,
        ttl: 60,
        rrdatas: [live],
      }),
    ),
  ]);
  const inState = Object.entries(records).map(([type, [old]]) =>
    stored(`dns_record_set.${type}`, {
      id: `${zone}/rrsets/acme.example./${type}`,
      project: 'acme-shop',
      managed_zone: 'shop',
      name: 'acme.example.',
      type,
      ttl: 60,
      rrdatas: [old],
    }),
  );
  cloud.writeText('tf.json', stateOf(inState));
  expect(changesOf(await reportBeside(cloud, DRIFT))).toEqual([
    ['rrdatas', ...records.MX.map((text) => [text])],
    ['rrdatas', [REDACTED], [REDACTED]],
  ]);
});

test('a marked number is compared, and hidden', async () => {
  const cloud = await shop();
  const values = { id: PUSHES[0]?.name, topic: TOPIC, ack_deadline_seconds: 471 };
  cloud.writeText('tf.json', stateOf([stored('pubsub_subscription.it', values, sensitive('ack_deadline_seconds'))]));
  const report = await reportBeside(cloud, DRIFT);
  expect(changesOf(report)).toEqual([['ackDeadlineSeconds', REDACTED, REDACTED]]);
  expect(JSON.stringify(report)).not.toContain('471');
});

test.each(['landing-zone', 'web-service', 'back-office'])(
  'marks on all settings of the %s make no drift',
  async (name) => {
    const stateFile = join(temporaryFolder(), 'world.json');
    writeFileSync(stateFile, fixture(`${name}/world.json`));
    const cloud = await openCloudInside({ stateFile });
    const state = JSON.parse(String(fixture(`${name}/terraform.tfstate`)));
    for (const { instances } of state.resources)
      for (const instance of instances) {
        const isSetting = (key: string) => typeof instance.attributes[key] !== 'string' || key === 'description';
        Object.assign(instance, sensitive(...Object.keys(instance.attributes).filter(isSetting)));
      }
    cloud.writeText('tf.json', JSON.stringify(state));
    const { resources } = await reportBeside(cloud, DRIFT);
    expect(resources.filter(({ drift }: { drift: string }) => drift !== 'in_sync')).toEqual([]);
    expect(resources.length).toBeGreaterThan(20);
  },
);

const pushState = (pushes: typeof PUSHES, seconds: readonly number[]) =>
  stateOf(
    pushes.map(({ name, key }, at) =>
      stored(
        'pubsub_subscription.push',
        { id: name, topic: TOPIC, ack_deadline_seconds: seconds[at] },
        { index_key: key },
      ),
    ),
  );

test('a command that would need a hidden key names the whole block, and an entry of ignore the URN', async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', pushState(PUSHES, [60, 10]));
  const { stdout } = await beside(cloud, DRIFT);
  expect(stdout).toContain(`google_pubsub_subscription.push["https://acme.example/${REDACTED}"]`);
  expect(stdout).toContain('A key of google_pubsub_subscription.push is hidden');
  expect(stdout).toMatch(/terraform plan '?-target=google_pubsub_subscription\.push'?\n/);
  expect(stdout).toMatch(/urn: 'google:pubsub:\S+\/one'/);
  expect(stdout).not.toContain('Canary');
});

test("an orphan's user is named without its key", async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', pushState(PUSHES, [10, 10]));
  rmSync(cloud.logFile);
  const { stdout } = await beside(cloud, 'orphans --unmanaged --from-terraform tf.json -v');
  expect(stdout).toContain(`used by google_pubsub_subscription.push["https://acme.example/${REDACTED}"]`);
  expect(stdout).not.toContain('Canary');
});

test('an instance that leaves its state is not taken for another one whose key is hidden alike', async () => {
  const cloud = await shop();
  const { night } = await openNights('github', cloud);
  cloud.writeText('tf/a.tfstate', pushState(PUSHES, [60, 60]));
  await byHand(cloud, 'ann', `PATCH pubsub v1/${PUSHES[1]?.name}`, {
    subscription: { ackDeadlineSeconds: 60 },
    updateMask: 'ackDeadlineSeconds',
  });
  await night();
  cloud.writeText('tf/a.tfstate', pushState(PUSHES.slice(1), [60]));
  expect((await night()).told).toEqual([expect.stringContaining("can't tell whether it was undone")]);
});

test('on Yandex, a marked map names its variable and hides no other field, and a harmless value is shown', async () => {
  const cloud = await openServices({
    app: [
      'serverless.container',
      {
        name: 'app',
        image: 'app:2',
        args: ['--grace=2m', '--peer=Canary7'],
        environment: { TIMEOUT: '60s', LIMIT: '128', SPARE: '10.9.9.9', ADDED: '10.8.8.8' },
      },
    ],
  });
  const state = stateText({
    'yandex_serverless_container.app': {
      ...{ id: theOne(cloud, 'serverless container').id, folder_id: FOLDER, name: 'app' },
      memory: 256,
      execution_timeout: '3s',
      image: [
        {
          url: 'app:1',
          args: ['--grace=1m', '--delay=1m'],
          environment: { TIMEOUT: '30s', LIMIT: '128', SIZE: '256', SPARE: '' },
        },
      ],
    },
  });
  const changesIn = async (text: string) => {
    cloud.writeText('tf.json', text);
    const { stdout } = await cloud.run(`${DRIFT} --credential yc_profile --format json`.split(' '));
    return Object.fromEntries(changesOf(JSON.parse(stdout)).map(([path, ...sides]) => [path, sides]));
  };
  const open = await changesIn(state);
  expect(open).toMatchObject({ 'environment.TIMEOUT': ['30s', '60s'], image: ['app:1', 'app:2'] });
  expect(open['args']).toEqual([
    ['--grace=1m', '--delay=1m'],
    ['--grace=2m', OTHER_SECRET],
  ]);
  expect(await changesIn(withMarkedVariables(state))).toEqual({
    ...open,
    'environment.TIMEOUT': [REDACTED, REDACTED],
    'environment.SIZE': [REDACTED, REDACTED],
    'environment.SPARE': [REDACTED, REDACTED],
  });
  expect((await cloud.run(`${DRIFT} --credential yc_profile --format json`.split(' '))).stdout).not.toMatch(
    /10\.\d\.\d|60s/,
  );
});

test("a dataset's new member is shown, although a stored one is sensitive", async () => {
  const cloud = await shop();
  const access = [{ role: 'OWNER', userByEmail: 'canary@acme.example' }];
  const datasets = `bigquery bigquery/v2/${SHOP}/datasets`;
  await byHand(cloud, 'ann', `POST ${datasets}`, {
    datasetReference: { projectId: 'acme-shop', datasetId: 'sales' },
    access: [...access, { role: 'READER', userByEmail: 'eve@acme.example' }],
  });
  const values = {
    id: `${SHOP}/datasets/sales`,
    project: 'acme-shop',
    dataset_id: 'sales',
    access: [{ role: 'OWNER', user_by_email: 'canary@acme.example' }],
  };
  cloud.writeText('tf.json', stateOf([stored('bigquery_dataset.sales', values, markAt('access'))]));
  const report = JSON.stringify(await reportBeside(cloud, `${DRIFT} --grants`));
  expect(report).toContain('eve@');
  expect(report).not.toContain('canary');
});
