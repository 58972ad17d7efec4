import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { BROWSER, byHand, FIREWALL, openShop, SHOP, STEPS, sent } from '../../support/scenes/watching.ts';

const shop = rewinding(() => openShop());

const OPEN = [`PATCH compute compute/v1/${FIREWALL}`, { sourceRanges: ['0.0.0.0/0'] }] as const;
const PUBLIC = { bindings: [{ role: 'roles/storage.objectViewer', members: ['allUsers'] }] };

type Finding = { urn: string; changed_by?: { who: string }[] | null };
const authors = (findings: Finding[]) =>
  Object.fromEntries(
    findings
      .filter((one) => 'changed_by' in one)
      .map(({ urn, changed_by }) => [urn.replace(/.*\//, ''), changed_by?.map(({ who }) => who.slice(0, 3)) ?? null]),
  );

test('drift names the five newest authors since the last fact, with one query for the project', async () => {
  const cloud = await openShop([
    ...STEPS,
    google('db', 'sqladmin.instances.ensure', {
      name: `${SHOP}/instances/db`,
      region: 'us-east1',
      databaseVersion: 'POSTGRES_16',
      settings: { tier: 'db-f1-micro' },
    }),
    google('app', 'iam.serviceAccounts.ensure', { project: 'acme-shop', account_id: 'shop-app', displayName: 'App' }),
    google('api', 'serviceusage.services.enable', { project_id: 'acme-shop', service_name: 'pubsub.googleapis.com' }),
    google('read', 'iam.bindings.ensure', {
      resource: 'gs://acme-files',
      role: 'roles/storage.objectViewer',
      member: 'group:web@acme.example',
    }),
  ]);
  for (const person of ['bob', 'ann', 'ann', 'ann', 'bob', 'ann']) await byHand(cloud, person, ...OPEN);
  await byHand(cloud, 'bob', `DELETE secretmanager v1/${SHOP}/secrets/key`);
  await byHand(cloud, 'ann', `PATCH sqladmin v1/${SHOP}/instances/db`, { settings: { tier: 'db-g1-small' } });
  await byHand(cloud, 'bob', `PATCH iam v1/${SHOP}/serviceAccounts/shop-app@acme-shop.iam.gserviceaccount.com`, {
    displayName: 'Mine',
  });
  await byHand(cloud, 'ann', `POST serviceusage v1/${SHOP}/services/pubsub.googleapis.com:disable`);
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-files/iam', PUBLIC);
  const found = await cloud.report('drift playbook.yaml --who');
  expect(authors(found.resources)).toEqual({
    ssh: ['ann', 'bob', 'ann', 'ann', 'ann'],
    key: ['bob'],
    db: ['ann'],
    'shop-app@acme-shop.iam.gserviceaccount.com': ['bob'],
    'pubsub.googleapis.com': ['ann'],
    'group:web@acme.example': ['bob'],
  });
  expect(found.resources.find(({ urn }: Finding) => urn.endsWith('ssh')).changed_by[0]).toEqual({
    who: 'ann@acme.example',
    via: null,
    time: expect.stringMatching(/Z$/),
    method: 'v1.compute.firewalls.patch',
    tool: 'console',
  });
  expect([found.code, sent(cloud, 'entries:list')]).toEqual([2, 1]);
  expect(authors((await cloud.report('drift playbook.yaml')).resources)).toEqual({});
  expect(sent(cloud, 'entries:list')).toBe(0);
});

test('every format shows the author, and nothing else of the entry is shown or stored', async () => {
  const cloud = await shop();
  await byHand(cloud, 'ann', ...OPEN);
  const protoPayload = {
    serviceName: 'compute.googleapis.com',
    methodName: 'v1.compute.firewalls.patch',
    resourceName: FIREWALL,
    authenticationInfo: { principalEmail: 'ann@acme.example', serviceAccountKeyName: 'CANARY' },
    requestMetadata: { callerSuppliedUserAgent: `${BROWSER} CANARY`, callerIp: 'CANARY' },
    request: { description: 'CANARY' },
    response: { name: 'CANARY' },
    status: { message: 'CANARY' },
  };
  const body = { entries: [{ protoPayload, timestamp: new Date().toISOString() }] };
  cloud.emulator.addFault({ path: 'entries:list', action: { kind: 'respond', status: 200, body } });
  const formats = ['json', 'markdown', 'html', 'github', 'junit', 'sarif'];
  const outs = formats.flatMap((format) => ['--out', `${format}=out.${format}`]);
  const text = await cloud.run(['drift', 'playbook.yaml', '--who', '-v', ...outs]);
  const stream = await cloud.run(['drift', 'playbook.yaml', '--who', '--format', 'ndjson']);
  expect(text.stdout).toContain('by ann@acme.example in the console, just now');
  for (const shown of [stream.stdout, ...formats.map((format) => cloud.readText(`out.${format}`))])
    expect(shown).toContain('acme.example');
  const files = readdirSync(cloud.folder, { recursive: true, withFileTypes: true }).filter((file) => file.isFile());
  const stored = files.map((file) => readFileSync(join(file.parentPath, file.name), 'utf8'));
  expect([text.stdout, text.stderr, stream.stdout, stream.stderr, ...stored].join()).not.toContain('CANARY');
});

test("a log that can't be read gives null and one warning with the role, and no entry gives an empty list", async () => {
  const cloud = await shop();
  await byHand(cloud, 'ann', ...OPEN);
  await byHand(cloud, 'ann', 'DELETE storage storage/v1/b/acme-files');
  const path = 'entries:list';
  cloud.emulator.addFault({
    path,
    nth: 1,
    action: { kind: 'respond', status: 403, body: { error: { code: 403, message: 'No.' } } },
  });
  const refused = await cloud.report('drift playbook.yaml --who');
  expect([refused.code, authors(refused.resources)]).toEqual([2, { ssh: null, 'acme-files': null }]);
  expect(refused.diagnostics).toMatchObject([
    { code: 'AUTHORS_UNREAD', severity: 'warning', detail: expect.stringContaining('roles/logging.viewer') },
  ]);
  cloud.emulator.addFault({ path, nth: 1, action: { kind: 'respond', status: 200, body: { nextPageToken: 'more' } } });
  cloud.emulator.addFault({ path, nth: 2, action: { kind: 'respond', status: 200, body: {} } });
  expect(authors((await cloud.report('drift playbook.yaml --who')).resources)).toEqual({ ssh: [], 'acme-files': [] });
  expect(sent(cloud, path)).toBe(2);
});

test("--grants reads an owned bucket's policy, and --who names who gave that grant", async () => {
  const cloud = await openShop([
    ...STEPS,
    google('sales', 'bigquery.datasets.ensure', { name: `${SHOP}/datasets/sales` }),
  ]);
  const defaults = { role: 'roles/storage.legacyBucketOwner', members: ['projectOwner:acme-shop'] };
  await byHand(cloud, 'ann', 'PUT storage storage/v1/b/acme-files/iam', { bindings: [defaults] });
  expect(await cloud.report('orphans playbook.yaml --grants')).toMatchObject({ code: 0, grants: [] });
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-files/iam', { bindings: [defaults, ...PUBLIC.bindings] });
  const grants = [
    {
      resource: '//storage.googleapis.com/projects/_/buckets/acme-files',
      member: 'allUsers',
      changed_by: [{ who: 'bob@acme.example' }],
    },
  ];
  for (const verb of ['orphans', 'drift'])
    expect(await cloud.report(`${verb} playbook.yaml --grants --who`)).toMatchObject({ code: 2, grants });
  await byHand(cloud, 'ann', ...OPEN);
  await cloud.report('drift playbook.yaml --grants --who');
  expect(sent(cloud, 'entries:list')).toBe(1);
  await byHand(cloud, 'ann', OPEN[0], { sourceRanges: ['10.0.0.0/8'] });
  cloud.writeText('infra.yaml', 'ignore: [{ urn: "google:iam:binding:*/allUsers", reason: a website }]');
  expect(await cloud.report('drift playbook.yaml --grants')).toMatchObject({ code: 0, grants: [] });
});

test('a grant to everybody leads the report as a danger, and an edit of its bucket is not its author', async () => {
  const cloud = await shop();
  const named = { role: 'roles/storage.objectAdmin', members: ['user:eve@acme.example'] };
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-files/iam', { bindings: [named, ...PUBLIC.bindings] });
  await byHand(cloud, 'ann', 'PATCH storage storage/v1/b/acme-files', { labels: { cost: 'low' } });
  for (const verb of ['drift', 'orphans']) {
    const { stdout } = await cloud.run([verb, 'playbook.yaml', '--grants', '--who', '--format', 'markdown']);
    const [, lead] = stdout.split('\n#### ');
    expect(lead).toContain('Public access (1)');
    expect(lead).toMatch(/files.* allUsers has roles\/storage.objectViewer on Cloud Storage bucket/);
    const grant = stdout.split('\n').find((line) => line.includes('objectViewer to allUsers'));
    expect(grant).toMatch(/by bob/);
    expect(grant).not.toContain('by ann');
  }
});

test("a resource's policy that can't be read is a warning, and a resource that is gone has none", async () => {
  const cloud = await shop();
  await byHand(cloud, 'bob', `DELETE secretmanager v1/${SHOP}/secrets/key`);
  cloud.emulator.addFault({
    path: 'acme-files/iam',
    action: { kind: 'respond', status: 403, body: { error: { code: 403, message: 'No.' } } },
  });
  const found = await cloud.report('orphans playbook.yaml --grants');
  expect([found.code, codesOf(found.diagnostics)]).toEqual([0, ['GRANTS_UNCHECKED']]);
});
