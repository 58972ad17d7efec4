import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { codesOf, expectExit, ORG } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { names, refusal, ZONE } from '../../support/scenes/unmanaged.ts';
import { byHand, openShop, SHOP, STEPS, sent } from '../../support/scenes/watching.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Owned resources with odd names, and by hand: a machine, a database, noise, and a topic that is gone again. */
const withStrangers = rewinding(async () => {
  const cloud = await openShop([
    ...STEPS,
    google('zone', 'dns.managedZones.ensure', {
      name: `${SHOP}/managedZones/shop`,
      dnsName: 'acme.example.',
      description: 'Shop',
    }),
    google('www', 'dns.managedZones.rrsets.ensure', {
      name: `${SHOP}/managedZones/shop/rrsets/www.acme.example./A`,
      ttl: 60,
      rrdatas: ['203.0.113.1'],
    }),
    google('mail', 'monitoring.notificationChannels.ensure', { parent: SHOP, displayName: 'Mail', type: 'email' }),
  ]);
  await byHand(cloud, 'bob', `POST compute compute/v1/${ZONE}/instances`, {
    name: 'gpu-1',
    machineType: 'zones/us-east1-b/machineTypes/g2-standard-4',
  });
  await byHand(cloud, 'ann', `POST sqladmin v1/${SHOP}/instances`, {
    name: 'scratch',
    region: 'us-east1',
    settings: { tier: 'db-f1-micro', ipConfiguration: { ipv4Enabled: false } },
  });
  await byHand(cloud, 'ann', `POST compute compute/v1/${SHOP}/global/networks`, { name: 'default' });
  await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/brief`);
  await byHand(cloud, 'ann', `DELETE pubsub v1/${SHOP}/topics/brief`);
  return cloud;
});

test('one search finds what nobody owns, and a live read drops what is gone', async () => {
  const cloud = await withStrangers();
  const found = await cloud.report('orphans playbook.yaml --unmanaged --who');
  expect(found).toMatchObject({
    code: 2,
    managed: 7,
    unmanaged: [
      {
        urn: `google:compute:instances:${ZONE}/instances/gpu-1`,
        kind: 'compute.instances',
        changed_by: [{ who: 'bob@acme.example' }],
      },
      { name: `${SHOP}/instances/scratch`, kind: 'sqladmin.instances', changed_by: [{ who: 'ann@acme.example' }] },
    ],
    not_searched: expect.arrayContaining(['iam.auditConfigs', 'storage.buckets.objects']),
  });
  expect(found.not_searched).not.toContain('cloudscheduler.jobs');
  expect(found.not_searched).not.toContain('compute.instances');
  expect(found.not_searched).not.toContain('cloudidentity.groups');
  expect(found.left_out).toContainEqual({ reason: expect.stringContaining('default network'), count: 1 });
  expect([sent(cloud, ':searchAllResources'), sent(cloud, 'entries:list'), sent(cloud, 'secrets/key')]).toEqual([
    1, 1, 0,
  ]);
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--unmanaged', '-v']);
  expect(stdout).toContain('\n2 unmanaged, 7 managed');
  expect(stdout).toContain('global/networks/default');

  cloud.writeText('infra.yaml', 'ignore: [{ urn: "google:sqladmin:*", reason: a trial }]');
  expect(names(await cloud.report(`orphans playbook.yaml --unmanaged --from ${ORG}`))).toEqual(['gpu-1']);
});

test('without the asset API, the kinds known in depth are listed, and the report says so', async () => {
  const cloud = await withStrangers();
  cloud.emulator.addFault({ path: 'searchAllResources', action: refusal(403) });
  const found = await cloud.report('orphans playbook.yaml --unmanaged');
  expect([found.code, names(found), codesOf(found.diagnostics)]).toEqual([2, ['gpu-1', 'scratch'], ['PARTIAL_SEARCH']]);
  expect(found.not_searched).toEqual(
    expect.arrayContaining(['servicenetworking.services.connections', 'the kinds that infra does not know in depth']),
  );
  expect(found.not_searched).not.toContain('cloudscheduler.jobs');
});

test('a search that fails is named as not searched, and no policy is blamed', async () => {
  const cloud = await openShop();
  cloud.emulator.addFault({
    path: 'searchAllResources',
    action: { kind: 'respond', status: 200, body: { results: 5 } },
  });
  const { code, stdout } = await cloud.run(['orphans', 'playbook.yaml', '--unmanaged']);
  expect(code).toBe(6);
  expect(stdout).toMatch(/Incomplete.* Not checked: projects\/acme-shop\./);
});

test('import --unmanaged writes exactly those resources, and after adopt none is left', async () => {
  const cloud = await withStrangers();
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  const reach = `--from ${SHOP} --credential reader --endpoint ${cloud.emulator.url}`;
  const { playbook, steps } = await cloud.report(`import --no-short ${reach} --unmanaged --stack found`);
  expect(steps).toBe(2);
  expect(playbook).toMatch(/- step: \S*gpu.1\n +action: google.compute.instances.ensure/);
  cloud.writeText('found.yaml', playbook);
  const { digest } = await cloud.report('adopt found.yaml');
  expectExit(await cloud.run(['adopt', 'found.yaml', '--confirm', digest]), 0);
  expect(await cloud.report('orphans playbook.yaml --unmanaged')).toMatchObject({
    code: 0,
    unmanaged: [],
    managed: 9,
  });

  const ids = async (more: string) =>
    (await cloud.report(`inventory ${reach}${more}`)).resources.map(({ id }: { id: string }) => id);
  const [usual, all] = [await ids(''), await ids(' --kind all')];
  expect(usual).not.toContain(`${ZONE}/instances/gpu-1`);
  expect(all).toEqual(expect.arrayContaining([...usual, `${ZONE}/instances/gpu-1`, `${SHOP}/instances/scratch`]));
  expect(new Set(all).size).toBe(all.length);
  for (const verb of ['inventory', 'import'])
    expect((await cloud.run([verb, ...reach.split(' ')])).stdout).toContain('covers only some kinds');
  await byHand(cloud, 'ann', `POST serviceusage v1/${SHOP}/services/iam.googleapis.com:enable`);
  const whole = (await cloud.report(`import --no-short ${reach} --kind all`)).playbook;
  expect(whole).toMatch(/iam\.googleapis\.com[\s\S]*gpu-1/);
  expect(whole).not.toContain('enabled APIs');
});

test('a whole service that was just applied has nothing unmanaged, and no unrecorded grant', async () => {
  const cwd = temporaryFolder();
  cpSync(join(ROOT, 'fixtures/playbooks/web-service'), cwd, { recursive: true });
  const jsonOnEmulator = async (verb: string, ...flags: string[]) =>
    JSON.parse(
      (await infraInside([verb, 'playbook.yaml', '--emulator', '--format', 'json', ...flags], { cwd })).stdout,
    );
  await jsonOnEmulator('apply', '--confirm', (await jsonOnEmulator('plan')).digest);
  const found = await jsonOnEmulator('orphans', '--unmanaged', '--grants');
  expect(found).toMatchObject({ unmanaged: [], grants: [], diagnostics: [] });
  expect(found.managed).toBeGreaterThan(30);
});

test('a stack that owns nothing in a project says that nothing was searched', async () => {
  const cloud = await openShop([
    google('team', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'team' }),
  ]);
  expect((await cloud.report('orphans playbook.yaml --unmanaged')).not_searched).toEqual([
    expect.stringContaining('--from'),
  ]);
  expect(names(await cloud.report(`orphans playbook.yaml --unmanaged --from ${ORG}`))).toEqual(['acme-shop']);
});
