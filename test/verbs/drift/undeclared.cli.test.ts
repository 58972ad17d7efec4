import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fingerprint } from '../../../src/core/changes/baseline.ts';
import { type Cloud, ORG } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { bucket, driftWithFields, OPENED, open, patchFirewall, ssh } from '../../support/scenes/undeclared-fields.ts';
import { adopt, byHand, openShop, SHOP } from '../../support/scenes/watching.ts';
import { ensure, NET, openConverged } from '../../support/scenes/yandex.ts';

const SERVICE = `${SHOP}/locations/us-east1/services/app`;
const CANARY = 'canary-7f3a9b';
const withFirewall = rewinding(() => openShop([ssh()]));
const patchBucket = (cloud: Cloud, body: object) => byHand(cloud, 'ann', 'PATCH storage storage/v1/b/acme-files', body);

test('a dangerous change is drift, and leads every format with its author', async () => {
  const cloud = await openShop([ssh(), bucket]);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [], summary: { no_baseline: 0 } });
  await open(cloud);
  expect(await driftWithFields(cloud)).toMatchObject({ code: 2, verdicts: ['modified', 'in_sync'], fields: [OPENED] });
  for (const format of ['human', 'markdown', 'html', 'sarif', 'junit', 'github']) {
    const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--who', '--format', format]);
    expect(stdout.replace(/\s+/g, ' '), format).toMatch(/sourceRanges.*0\.0\.0\.0\/0.*ann(@|&#64;).?acme/);
  }
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--who', '--format', 'markdown']);
  expect(stdout.split('<details')[0]).toMatch(/Public access[\s\S]*sourceRanges[\s\S]*by ann/);
});

test('a harmless change is shown, counts only with --strict, and makes no record', async () => {
  const cloud = await withFirewall();
  const { digest } = (await cloud.plan()).plan;
  await patchFirewall(cloud, { description: 'mine' });
  const fields = [{ path: 'description', before: null, actual: 'mine', danger: null, verdict: 'harmless' }];
  expect(await driftWithFields(cloud)).toMatchObject({ code: 0, verdicts: ['in_sync'], fields });
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain('description: (not set) → mine');
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 2, verdicts: ['modified'], fields });
  expect((await cloud.plan()).plan).toMatchObject({ digest, steps: [{ change: 'none', record: null }] });
});

test('a disabled account is drift, of which no plan warns, and --revert ends it', async () => {
  const cloud = await openShop([
    google('app', 'iam.serviceAccounts.ensure', { project: 'acme-shop', account_id: 'shop-app' }),
  ]);
  await byHand(
    cloud,
    'ann',
    `POST iam v1/${SHOP}/serviceAccounts/shop-app@acme-shop.iam.gserviceaccount.com:disable`,
    {},
  );
  expect(await driftWithFields(cloud)).toMatchObject({ code: 2, fields: [{ path: 'disabled', verdict: 'drift' }] });
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none', diagnostics: [] }]);
  await cloud.applied('--revert');
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
});

test('an unsure change counts only with --strict, and gets no all-clear', async () => {
  const cloud = await withFirewall();
  await patchFirewall(cloud, { logConfig: { metadata: 'EXCLUDE_ALL_METADATA' } });
  expect(await driftWithFields(cloud)).toMatchObject({ code: 0, fields: [{ verdict: 'unsure' }] });
  const { stdout } = await cloud.run(['drift', 'playbook.yaml']);
  expect(stdout).toContain('Unsure: 1 in sync, 1 with unsure changes.');
  expect(stdout).not.toMatch(/No drift|harmless/);
  expect((await driftWithFields(cloud, '--strict')).code).toBe(2);
  await patchFirewall(cloud, { priority: 900 });
  cloud.writeText('infra.yaml', JSON.stringify({ ignore: [{ urn: '*', field: 'priority', reason: 'agreed' }] }));
  expect(await cloud.run(['drift', 'playbook.yaml'])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('Unsure: '),
  });
});

test('a first default is no drift and nothing to revert or adopt, also after an apply', async () => {
  // A bucket in one region starts without an rpo.
  const input = { name: 'acme-files', project: 'acme-shop', location: 'europe-west1' };
  const cloud = await openShop([google('files', 'storage.buckets.ensure', input)]);
  await patchBucket(cloud, { rpo: 'DEFAULT' });
  await applySteps(cloud, [google('files', 'storage.buckets.ensure', { ...input, labels: { team: 'shop' } })]);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
  expect((await cloud.report('plan playbook.yaml --revert')).steps).toMatchObject([
    { change: 'none', diagnostics: [] },
  ]);
  expect((await cloud.report('adopt playbook.yaml')).steps).toMatchObject([{ change: 'none' }]);
});

test("Google's own move is no drift, and nothing to revert or adopt", async () => {
  const name = `${SHOP}/locations/us-east1/instances/etl`;
  const etl = (team: string) => google('etl', 'datafusion.instances.ensure', { name, type: 'BASIC', labels: { team } });
  const cloud = await openShop([etl('shop')]);
  await byHand(cloud, 'ann', `PATCH datafusion v1/${name}?updateMask=patchRevision`, { patchRevision: '6.10.1.2' });
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [], left_out: [{ count: 1 }] });
  for (const line of ['plan playbook.yaml --revert', 'adopt playbook.yaml'])
    expect((await cloud.report(line)).steps).toMatchObject([{ change: 'none', diagnostics: [] }]);
  await applySteps(cloud, [etl('web')]);
  expect(cloud.readText('.infra/eventlog.jsonl')).toContain('"patchRevision"');
});

test('create_only leaves an undeclared field to another tool', async () => {
  const cloud = await withFirewall();
  await patchFirewall(cloud, { priority: 900 });
  await applySteps(cloud, [ssh({}, { create_only: ['priority'] })]);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
});

test("the report says why --revert can't put a field back", async () => {
  const cloud = await withFirewall();
  await patchFirewall(cloud, { targetTags: ['web'] });
  await adopt(cloud);
  await patchFirewall(cloud, { targetTags: ['db'] });
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain(
    "--revert can't put back targetTags. The baseline has only a fingerprint",
  );
});

test('an owner that no stack has granted is among the dangers', async () => {
  const cloud = await openShop([google('shop', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-shop' })]);
  const bindings = ['owner', 'viewer'].map((role) => ({ role: `roles/${role}`, members: ['user:eve@other.example'] }));
  await byHand(cloud, 'ann', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings } });
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--grants']);
  expect(stdout).toMatch(/Roles granted \(1\):\n.*eve@other.example has roles\/owner/);
});

test('a guard that is turned off or removed, and a rule that deletes data, are dangerous', async () => {
  const cloud = await openShop([bucket]);
  await patchBucket(cloud, {
    versioning: { enabled: true },
    logging: { logBucket: 'acme-audit' },
    iamConfiguration: { publicAccessPrevention: 'enforced' },
  });
  expect((await driftWithFields(cloud)).fields).toMatchObject([{ danger: null }, { danger: null }, { danger: null }]);
  await adopt(cloud);
  await patchBucket(cloud, {
    versioning: { enabled: false },
    logging: null,
    iamConfiguration: { publicAccessPrevention: 'inherited' },
    lifecycle: { rule: [{ action: { type: 'Delete' }, condition: { age: 1 } }] },
  });
  const { fields } = await driftWithFields(cloud);
  expect(Object.fromEntries(fields.map((one: typeof OPENED) => [one.path, [one.before, one.danger]]))).toEqual({
    'versioning.enabled': [true, 'protection-off'],
    'logging.logBucket': [null, 'protection-off'],
    'iamConfiguration.publicAccessPrevention': ['enforced', 'public-access'],
    'lifecycle.rule': [null, 'data-expiry'],
  });
});

test('ignore names a path, or the object that has it', async () => {
  const cloud = await withFirewall();
  await patchFirewall(cloud, { sourceRanges: ['0.0.0.0/0'], logConfig: { enable: true } });
  const ignoring = (...paths: string[]) =>
    cloud.writeText(
      'infra.yaml',
      JSON.stringify({ ignore: paths.map((field) => ({ urn: '*', field, reason: 'agreed' })) }),
    );
  ignoring('logConfig');
  expect((await driftWithFields(cloud)).code).toBe(2);
  ignoring('sourceRanges');
  expect((await driftWithFields(cloud)).code).toBe(2);
  ignoring('sourceRanges', 'logConfig');
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, summary: { ignored: 1 } });
});

test('accepting a change leaves a resource that was only found undeletable', async () => {
  const cloud = await withFirewall();
  await byHand(cloud, 'ann', 'POST storage storage/v1/b?project=acme-shop', { name: 'acme-files' });
  await applySteps(cloud, [ssh(), bucket]);
  await patchBucket(cloud, { labels: { team: 'web' } });
  await adopt(cloud);
  expect(
    JSON.parse(cloud.readText('.infra/eventlog.jsonl').trim().split('\n').at(-1) ?? '').provider_fact,
  ).toMatchObject({ verb: 'adopt', origin: 'found' });
});

test('a canary in an undeclared variable or argument is in no output, log or stored plan', async () => {
  const app = (image: string): Step =>
    google('app', 'run.services.ensure', { name: SERVICE, template: { containers: [{ image }] } });
  const cloud = await openShop([app('app:1')]);
  const deploy = (value: string) =>
    byHand(cloud, 'ann', `PATCH run v2/${SERVICE}`, {
      template: { containers: [{ image: 'app:1', env: [{ name: 'MOOD', value }], args: [`--mood=${value}`, value] }] },
    });
  await deploy(CANARY);
  expect((await driftWithFields(cloud)).fields.map(({ path }: typeof OPENED) => path)).toEqual(
    expect.arrayContaining(['template.containers[0].env[MOOD]', 'template.containers[0].args']),
  );
  const printed: unknown[] = [];
  for (const format of ['human', 'json', 'markdown', 'html', 'sarif', 'junit'])
    for (const verb of ['drift', 'adopt'])
      printed.push(await cloud.run([verb, 'playbook.yaml', '-v', '--format', format]));
  printed.push(await adopt(cloud));
  await deploy(`${CANARY}-2`);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
  printed.push((await applySteps(cloud, [app('app:2')])).plan);
  const files = readdirSync(join(cloud.folder, '.infra'), { recursive: true, encoding: 'utf8' }).filter((name) =>
    /\.jsonl?$/.test(name),
  );
  const stored = files.map((name) => readFileSync(join(cloud.folder, '.infra', name), 'utf8'));
  expect(JSON.stringify([printed, stored])).not.toContain(CANARY);
  expect(stored.join()).not.toContain(fingerprint(CANARY));
});

test("a project's undeclared name and labels are watched", async () => {
  const cloud = await openShop([
    google('new', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-new', parent: ORG }),
  ]);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, summary: { no_baseline: 0 } });
  await byHand(cloud, 'ann', 'PATCH cloudresourcemanager v3/projects/acme-new?updateMask=labels', {
    labels: { team: 'web' },
  });
  expect((await driftWithFields(cloud)).fields).toEqual([
    { path: 'labels.team', before: null, actual: 'web', danger: null, verdict: 'harmless' },
  ]);
});

test("Yandex's undeclared fields are watched too", async () => {
  const cloud = await openConverged([NET, ensure('ip', 'vpc.address', { zone_id: 'ru-central1-a' })]);
  const changes = async () => {
    const { code, resources } = await cloud.report('drift playbook.yaml');
    return [code, ...resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields)];
  };
  expect(await cloud.report('drift playbook.yaml --strict')).toMatchObject({ code: 0, summary: { no_baseline: 0 } });
  await cloud.yc(...'vpc address update --name ip --deletion-protection=true'.split(' '));
  expect(await changes()).toEqual([
    2,
    { path: 'deletion_protection', before: false, actual: true, danger: null, verdict: 'drift' },
  ]);
  await cloud.report(`adopt playbook.yaml --confirm ${(await cloud.report('adopt playbook.yaml')).digest}`);
  await cloud.yc(...'vpc address update --name ip --deletion-protection=false'.split(' '));
  expect(await changes()).toEqual([
    2,
    { path: 'deletion_protection', before: true, actual: false, danger: 'protection-off', verdict: 'drift' },
  ]);
});

test('a member that changes the meaning of a declared element is printed once', async () => {
  const cloud = await openShop([ssh({ allowed: [{ IPProtocol: 'tcp' }] })]);
  await patchFirewall(cloud, { allowed: [{ IPProtocol: 'tcp', ports: ['22'] }] });
  const { stdout } = await cloud.run(['drift', 'playbook.yaml']);
  expect(stdout.match(/allowed\[0\]\.ports: /g)).toHaveLength(1);
});

test('a duration that goes from its default to 0s is drift, and --revert ends it', async () => {
  const [topic, name] = [`${SHOP}/topics/jobs`, `${SHOP}/subscriptions/worker`];
  const retryPolicy = { maximumBackoff: '300s' };
  const cloud = await openShop([
    google('jobs', 'pubsub.topics.ensure', { name: topic }),
    google('worker', 'pubsub.subscriptions.ensure', { name, topic, retryPolicy }),
  ]);
  await byHand(cloud, 'ann', `PATCH pubsub v1/${name}`, {
    subscription: { retryPolicy: { ...retryPolicy, minimumBackoff: '0s' } },
    updateMask: 'retryPolicy',
  });
  const fields = [{ path: 'retryPolicy.minimumBackoff', before: '10s', actual: '0s', verdict: 'drift' }];
  expect(await driftWithFields(cloud)).toMatchObject({ code: 2, fields });
  await cloud.applied('--revert');
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
});
