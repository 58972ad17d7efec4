import { expect, test } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { ensure, openConverged } from '../support/scenes/yandex.ts';
import {
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openServices,
  settled,
  writesOf,
} from '../support/yandex-services/steps.ts';
import { adopted } from './support/yandex-adoption.ts';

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

test('the plan is clean after adopt --write has accepted a cleared description', async () => {
  const cloud = await openConverged([ensure('net', 'vpc.network', { name: 'net', description: 'Main' })]);
  await cloud.yc('vpc', 'network', 'update', '--name', 'net', '--description', '');
  await adopted(cloud, '--write');
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }]);
});

test('an adoption does not warn of the restart that an update would cause', async () => {
  const cloud = await openServices(only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'));
  const [{ id }] = Object(await cloud.yc('managed-postgresql', 'cluster', 'list'));
  await cloud.yc('managed-postgresql', 'cluster', 'update', '--id', id, '--resource-preset', 's3-c4-m16');
  expect(JSON.stringify((await cloud.plan()).plan.steps)).toContain('INTERRUPTS');
  expect(JSON.stringify((await adopted(cloud)).steps)).not.toContain('INTERRUPTS');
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
