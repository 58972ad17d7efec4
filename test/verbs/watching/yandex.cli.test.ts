import { expect, test } from 'vitest';
import { expectExit, stepAt } from '../../support/cloud/google.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { ensure, NET, openConverged, SUBNET } from '../../support/scenes/yandex.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openServices,
  settled,
  writesOf,
} from '../../support/yandex-services/steps.ts';

test("Yandex's operations name the author, and its lists find what no stack owns", async () => {
  const cloud = await openConverged([NET, ensure('sub', 'vpc.subnet', { ...SUBNET, description: 'ours' })]);
  expect(await cloud.json('orphans playbook.yaml --unmanaged')).toMatchObject({
    unmanaged: [],
    managed: 2,
    // The cloud makes a default security group and DNS zones for each network.
    left_out: [{ count: 5 }],
  });

  await cloud.yc(...'vpc subnet update --name sub --description theirs'.split(' '));
  await cloud.yc(
    ...'vpc subnet create --name stray --network-name net --zone ru-central1-a --range 10.9.0.0/24'.split(' '),
  );
  const changed = async () =>
    (await cloud.json('drift playbook.yaml --who')).resources.flatMap(
      (one: { changed_by?: object[] }) => one.changed_by ?? [],
    );
  expect(await changed()).toMatchObject([
    { who: 'ajefakeuser000000001', method: 'Update subnet', via: null, tool: null },
  ]);
  cloud.fake.change((state) => Object.assign(state.knobs, { logins: { ajefakeuser000000001: 'ann' } }));
  expect(await changed()).toMatchObject([{ who: 'ann' }]);
  expect((await cloud.run(['drift', 'playbook.yaml', '--who'])).stdout).toMatch(/by ann\b.*\(Update subnet\)/);
  const { unmanaged } = await cloud.json('orphans playbook.yaml --unmanaged --who');
  expect(unmanaged).toMatchObject([
    { name: 'stray', kind: 'subnet', changed_by: [{ who: 'ann', method: 'Create subnet' }] },
  ]);
});

test('an imported step names its owned dependency by its step, and an untracked resource has authors', async () => {
  const cloud = await openConverged([ensure('main_net', 'vpc.network', { name: 'net' })]);
  await cloud.yc(
    ...'vpc subnet create --name stray --network-name net --zone ru-central1-a --range 10.9.0.0/24'.split(' '),
  );
  expect(await cloud.json(`orphans playbook.yaml --unmanaged --from ${FOLDER}`)).toMatchObject({
    unmanaged: [{ name: 'stray' }],
  });
  const { playbook, steps } = await cloud.json(
    `import --provider yandex --from ${FOLDER} --credential sandbox --unmanaged`,
  );
  expect([steps, playbook]).toEqual([1, expect.stringContaining('network_dependency: main_net')]);
  cloud.writeText('found.yaml', playbook);
  expect((await cloud.json('plan playbook.yaml found.yaml')).summary).toMatchObject({ create: 0, blocked: 0 });

  cloud.writeText('.infra/eventlog.jsonl', '');
  const { resources } = await cloud.json('drift playbook.yaml --who');
  expect(resources).toMatchObject([{ drift: 'untracked', changed_by: [{ method: 'Create network' }] }]);
});

test('--who names each kind whose operations yc does not list, and asks for no role', async () => {
  const cloud = await openServices({
    ...only(EVERYTHING, 'account', 'key'),
    secret: ['lockbox.secret', { name: 'app' }],
    files: ['storage.bucket', { name: 'acme-files' }],
    images: ['cloudregistry.registry', { name: 'images', registry_kind: 'docker' }],
  });
  cloud.fake.change(({ services }) => {
    for (const words of ['storage bucket', 'cloud-registry v0 registry']) services[words] = {};
    for (const { parts } of Object.values(services['iam service-account'] ?? {})) parts['keys'] = [];
  });
  const { resources, diagnostics } = JSON.parse(
    (await cloud.run('drift playbook.yaml --who --format json'.split(' '))).stdout,
  );
  expect(resources.filter(({ drift }: { drift: string }) => drift === 'missing')).toMatchObject(
    Array(3).fill({ changed_by: null }),
  );
  expect(diagnostics).toMatchObject([{ code: 'AUTHORS_UNREAD', detail: expect.not.stringContaining('role') }]);
  for (const kinds of ['buckets', 'registries', 'keys'])
    expect(diagnostics[0].detail).toMatch(new RegExp(`no operations of [\\w ]*${kinds}`));
});

test('adopt --write edits a label, and lists the rules that it leaves alone with their live values', async () => {
  const rules = [{ direction: 'ingress', protocol: 'tcp', cidr: '192.0.2.0/24', port: 22 }];
  const cloud = await openConverged([
    ensure('net', 'vpc.network', { labels: { team: 'web' } }),
    ensure('ssh', 'vpc.security_group', { network_dependency: 'net', rules }),
  ]);
  const before = cloud.readText('playbook.yaml');
  await cloud.yc(...'vpc network add-labels --name net --labels team=data'.split(' '));
  await cloud.yc(
    ...'vpc security-group update-rules --name ssh --add-rule'.split(' '),
    'direction=ingress,protocol=tcp,port=22,v4-cidrs=[0.0.0.0/0]',
  );
  const adopt = (...flags: string[]) => cloud.run(['adopt', 'playbook.yaml', '--write', ...flags]);
  const { digest, write } = JSON.parse((await adopt('--format', 'json')).stdout);
  expect(write.values).toMatchObject([
    { path: 'labels.team', left_alone: null },
    { path: 'rules', left_alone: 'not_written', dangers: ['public-access'], source: { file: 'playbook.yaml' } },
  ]);
  const { stdout } = await adopt('--confirm', digest);
  expect(stdout).toMatch(/Left alone[\s\S]*0\.0\.0\.0\/0[\s\S]*1 value left alone: edit by hand/);
  expect(cloud.readText('playbook.yaml')).toBe(before.replace('"web"', '"data"'));
});

test('after adopt --write the plan is clean, and the next update renews the digest of the inputs', async () => {
  const family = { image_id: undefined, image_family: 'ubuntu-2404-lts' };
  const cloud = await openServices(edited(only(MACHINE, 'logs', 'boot'), { boot: family }));
  for (const name of ['logs', 'boot']) await cloud.yc('compute', 'disk', 'update', '--name', name, '--size', '30');
  const adopt = (...flags: string[]) => cloud.run(['adopt', 'playbook.yaml', '--write', ...flags]);
  const done = await adopt('--confirm', JSON.parse((await adopt('--format', 'json')).stdout).digest);
  expectExit(done, 0);
  expect(done.stdout).not.toContain('infra-spec');
  const clean = { change: 'none', record: null, diagnostics: [] };
  expect((await cloud.plan()).plan.steps).toMatchObject([clean, clean]);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);

  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replaceAll('"size_gib": 30', '"size_gib": 40'));
  cloud.fake.clearCommands();
  await settled(cloud);
  expect(writesOf(cloud).filter((words) => words.endsWith('add-labels'))).toHaveLength(2);
  expect((await cloud.plan()).plan.steps).toMatchObject([clean, clean]);
});

test('drift watches the settings of a cluster beside the declared ones', async () => {
  const steps = edited(only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'), {
    pg: { postgresql_config: { work_mem: 1024 } },
  });
  const cloud = await openServices(steps, { operationPolls: 0 });
  await cloud.yc(...'managed-postgresql cluster update-config --name pg --set max_connections=9'.split(' '));
  const { resources } = JSON.parse((await cloud.run('drift playbook.yaml --format json'.split(' '))).stdout);
  expect(resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields)).toMatchObject([
    { path: 'postgresql_config.max_connections' },
  ]);
});

async function adopted(cloud: Awaited<ReturnType<typeof openServices>>, ...flags: string[]) {
  const adopt = (...more: string[]) => cloud.run(['adopt', 'playbook.yaml', '--format', 'json', ...flags, ...more]);
  return JSON.parse((await adopt('--confirm', JSON.parse((await adopt()).stdout).digest)).stdout);
}

test('the plan is clean after adopt --write has accepted a cleared description', async () => {
  const cloud = await openConverged([ensure('net', 'vpc.network', { name: 'net', description: 'Main' })]);
  await cloud.yc('vpc', 'network', 'update', '--name', 'net', '--description', '');
  await adopted(cloud, '--write');
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }]);
});

test('drift says that it has not checked a variable that an adoption has hidden', async () => {
  const image = 'cr.yandex/x/app:1';
  const cloud = await openServices({
    web: ['serverless.container', { name: 'web', image, environment: { LEVEL: 'info' } }],
  });
  const [{ id }] = Object(await cloud.yc('serverless', 'container', 'list'));
  const deploy = (level: string) =>
    cloud.yc(
      ...`serverless container revision deploy --container-id ${id} --image ${image} --environment LEVEL=${level}`.split(
        ' ',
      ),
    );
  await deploy('debug');
  await adopted(cloud);
  await deploy('trace');
  const report = await cloud.json('drift', 'playbook.yaml');
  expect(report.not_checked).toContainEqual(expect.objectContaining({ reason: 'secrets', count: 1 }));
  expect(report.diagnostics).toMatchObject([{ code: 'SECRET_NOT_COMPARED' }]);
});

test('an adoption does not warn of the restart that an update would cause', async () => {
  const cloud = await openServices(only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'));
  const [{ id }] = Object(await cloud.yc('managed-postgresql', 'cluster', 'list'));
  await cloud.yc('managed-postgresql', 'cluster', 'update', '--id', id, '--resource-preset', 's3-c4-m16');
  expect(JSON.stringify((await cloud.plan()).plan.steps)).toContain('INTERRUPTS');
  expect(JSON.stringify((await adopted(cloud)).steps)).not.toContain('INTERRUPTS');
});

test('a setting that leaves a cluster, and stays live, is named', async () => {
  const cluster = (postgresql_config: object) =>
    edited(only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'), { pg: { postgresql_config } });
  const cloud = await openServices(cluster({ work_mem: 1024, max_connections: 200 }));
  declareServices(cloud, cluster({ work_mem: 1024 }));
  const { diagnostics } = stepAt((await cloud.plan()).plan, 'pg');
  expect(diagnostics).toMatchObject([{ code: 'EDIT_NOT_SENT', detail: expect.stringContaining('max_connections') }]);
});

test("a preview shares a lasting stack's grant", async () => {
  const grant = { role: 'viewer', subject: 'userAccount:ajeanna0000000000000', folder_id: FOLDER };
  const cloud = await openServices({ grant: ['iam.grant', grant] });
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace(/"stack": "[^"]*",/, ''));
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { "pr-*": { ephemeral: true } }\n');
  expect((await cloud.plan('--stack', 'pr-1')).plan.steps).toMatchObject([{ change: 'none', stack: 'pr-1' }]);
});

test('adopt --write takes no value from the playbook that only an earlier resource of that name got', async () => {
  const cloud = await openServices({
    web: ['serverless.container', { name: 'web', image: 'cr.yandex/x/app:1', memory_mib: 256 }],
  });
  const [{ id }] = Object(await cloud.yc('serverless', 'container', 'list'));
  await cloud.yc('serverless', 'container', 'delete', '--id', id).catch(() => undefined);
  await cloud.yc('serverless', 'container', 'create', '--name', 'web');
  expect(await adopted(cloud, '--write')).toMatchObject({ steps: [{ outcome: 'adopted' }], write: { files: [] } });
});
