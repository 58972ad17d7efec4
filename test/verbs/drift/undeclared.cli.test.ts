import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fingerprint } from '../../../src/core/changes/baseline.ts';
import { type Cloud, codesOf, ORG } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { adopt, byHand, FIREWALL, openShop, rewriteMemory, SHOP } from '../../support/scenes/watching.ts';
import { ensure, NET, openConverged } from '../../support/scenes/yandex.ts';

const SERVICE = `${SHOP}/locations/us-east1/services/app`;
const CANARY = 'canary-7f3a9b';

const ssh = (more: object = {}) =>
  google('ssh', 'compute.firewalls.ensure', {
    name: FIREWALL,
    allowed: [{ IPProtocol: 'tcp', ports: ['22'] }],
    sourceTags: ['bastion'],
    ...more,
  });
const bucket = google('files', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop' });
const withFirewall = rewinding(() => openShop([ssh()]));

const patchFirewall = (cloud: Cloud, body: object) =>
  byHand(cloud, 'ann', `PATCH compute compute/v1/${FIREWALL}`, body);
const patchBucket = (cloud: Cloud, body: object) => byHand(cloud, 'ann', 'PATCH storage storage/v1/b/acme-files', body);
const open = (cloud: Cloud) => patchFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
const OPENED = { path: 'sourceRanges', before: null, actual: ['0.0.0.0/0'], danger: 'public-access' };

async function driftWithFields(cloud: Cloud, flags = '') {
  const { code, resources, ...rest } = await cloud.report(`drift playbook.yaml ${flags}`.trim());
  const fields = resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields);
  return { code, verdicts: resources.map((one: { drift: string }) => one.drift), fields, ...rest };
}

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
  await patchFirewall(cloud, { priority: 900, description: 'mine' });
  const fields = expect.arrayContaining([
    { path: 'priority', before: 1000, actual: 900, danger: null },
    { path: 'description', before: null, actual: 'mine', danger: null },
  ]);
  expect(await driftWithFields(cloud)).toMatchObject({ code: 0, verdicts: ['in_sync'], fields });
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain('priority: 1000 → 900');
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 2, verdicts: ['modified'], fields });
  expect((await cloud.plan()).plan).toMatchObject({ digest, steps: [{ change: 'none', record: null }] });
});

test('no apply of another field, record or take-over accepts a change, and declaring the field undoes it', async () => {
  const cloud = await withFirewall();
  await open(cloud);
  const stillOpen = async () => expect(await driftWithFields(cloud)).toMatchObject({ code: 2, fields: [OPENED] });
  await applySteps(cloud, [ssh({ description: 'edited' })]);
  await stillOpen();
  expect((await cloud.run(['drift', 'playbook.yaml', '--who'])).stdout).toContain('by ann@acme.example');
  await applySteps(cloud, [ssh({ description: 'edited', priority: 1000 })]);
  await stillOpen();
  cloud.write({ steps: [ssh({ description: 'edited', priority: 1000 })], defaults: { stack: 'next' } });
  await cloud.applied('--take-over', 'prod');
  await stillOpen();
  await applySteps(cloud, [ssh({ description: 'edited', priority: 1000, sourceRanges: null })], { stack: 'next' });
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
});

test("adopt's digest covers the changes that it accepts", async () => {
  const cloud = await withFirewall();
  await patchFirewall(cloud, { priority: 900 });
  const { digest } = await cloud.report('adopt playbook.yaml');
  await open(cloud);
  expect((await cloud.report(`adopt playbook.yaml --confirm ${digest}`)).code).toBe(5);
  expect((await cloud.run(['adopt', 'playbook.yaml'])).stdout).toContain('dangerous: public-access');
  const [step] = (await adopt(cloud)).steps;
  expect(step).toMatchObject({
    change: 'adopt',
    dangers: ['public-access'],
    unmanaged_fields: expect.arrayContaining([OPENED]),
  });
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
  expect((await cloud.report('adopt playbook.yaml')).steps).toMatchObject([{ change: 'none' }]);
  // The range is known by its fingerprint, so another one beside it opens nothing new.
  await patchFirewall(cloud, { sourceRanges: ['10.0.0.0/8', '0.0.0.0/0'] });
  expect(await driftWithFields(cloud)).toMatchObject({
    code: 0,
    fields: [{ path: 'sourceRanges', before: null, danger: null }],
  });
  expect(cloud.readText('.infra/eventlog.jsonl')).not.toContain('0.0.0.0/0');
});

test('a guard that is turned off or removed, and a rule that deletes data, are dangerous', async () => {
  const cloud = await openShop([bucket]);
  await patchBucket(cloud, {
    versioning: { enabled: true },
    logging: { logBucket: 'acme-audit' },
    iamConfiguration: { publicAccessPrevention: 'enforced' },
  });
  expect((await driftWithFields(cloud)).code).toBe(0);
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
  expect([(await driftWithFields(cloud)).code, (await driftWithFields(cloud, '--strict')).code]).toEqual([0, 2]);
  ignoring('sourceRanges', 'logConfig');
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, summary: { ignored: 1 } });
});

test('without a baseline a dangerous value is a warning, until adopt --baseline records one', async () => {
  const cloud = await openShop([ssh({ description: 'ours' }), bucket]);
  rewriteMemory(cloud, () => ({}));
  await open(cloud);
  const warned = await driftWithFields(cloud, '--strict --grants');
  expect(warned).toMatchObject({
    code: 0,
    summary: { no_baseline: 2 },
    not_checked: [{ reason: 'no_baseline', count: 2 }],
  });
  expect(warned.diagnostics).toMatchObject([
    { code: 'DANGEROUS_VALUE', severity: 'warning', detail: expect.stringContaining('0.0.0.0/0') },
  ]);
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).not.toContain('No drift');
  expect(warned.diagnostics[0].hint).toContain('adopt playbook.yaml --baseline');
  cloud.write({ steps: [bucket], defaults: { stack: 'prod' } });
  expect((await driftWithFields(cloud)).diagnostics).toContainEqual(
    expect.objectContaining({
      hint: expect.stringMatching(/playbook that declares it.*adopt <its-playbook> --baseline/),
    }),
  );

  await applySteps(cloud, [ssh({ description: 'edited' }), bucket]);
  expect(codesOf((await driftWithFields(cloud)).diagnostics)).toEqual(['DANGEROUS_VALUE']);

  await patchFirewall(cloud, { description: 'theirs' });
  const { steps } = await adopt(cloud, '--baseline');
  expect(steps.flatMap((step: { unmanaged_fields: object[] }) => step.unmanaged_fields)).toEqual([OPENED]);
  const after = await cloud.report('drift playbook.yaml --strict');
  expect(after).toMatchObject({ summary: { no_baseline: 0, modified: 1 }, diagnostics: [] });
  expect(after.resources[0]).toMatchObject({ fields: ['description'], unmanaged_fields: [] });
  expect((await cloud.report('adopt playbook.yaml --baseline')).summary).toMatchObject({ adopt: 0 });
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
    { path: 'labels.team', before: null, actual: 'web', danger: null },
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
  expect(await changes()).toEqual([0, { path: 'deletion_protection', before: false, actual: true, danger: null }]);
  await cloud.report(`adopt playbook.yaml --confirm ${(await cloud.report('adopt playbook.yaml')).digest}`);
  await cloud.yc(...'vpc address update --name ip --deletion-protection=false'.split(' '));
  expect(await changes()).toEqual([
    2,
    { path: 'deletion_protection', before: true, actual: false, danger: 'protection-off' },
  ]);
});
