import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { SETTINGS, SETTINGS_EDITS } from '../../../support/yandex-services/settings.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const RECORDS = only(EVERYTHING, 'net', 'zone', 'web');
const BUCKET: Steps = { files: ['storage.bucket', { name: 'files' }] };

test('nested settings and lists of ids are created, imported, changed and removed', async () => {
  const cloud = await openServices(SETTINGS, { operationPolls: 0 });
  const { playbook } = await cloud.json(`import --provider yandex --folder ${FOLDER} --credential sandbox --kind all`);
  for (const key of ['cors', 'lifecycle_rules', 'policy', 'postgresql_config', 'network_ids', 'expires_at'])
    expect(playbook).toContain(` ${key}:`);
  cloud.writeText('playbook.yaml', playbook);
  expect(await changes(cloud)).toEqual({});

  declareServices(cloud, edited(SETTINGS, SETTINGS_EDITS));
  await settled(cloud);
  expect(theOne(cloud, 'storage bucket').row).not.toHaveProperty('cors');
  expect(theOne(cloud, 'dns zone').row['private_visibility']).toEqual({});
  const sent = cloud.fake.commands().find(({ argv }) => argv.includes('update-config'))?.argv;
  expect(sent?.filter((_, index) => sent[index - 1] === '--set')).toEqual(['max_connections=200']);
});

test.each([
  ['--acl', 'public-read'],
  ['--policy', '{"Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:GetObject"}]}'],
])('a bucket that somebody opens by %s is dangerous drift', async (...flag) => {
  const cloud = await openServices(BUCKET);
  await cloud.yc('storage', 'bucket', 'update', '--name', 'files', ...flag);
  const drift = await cloud.run(['drift', '--credential', 'sandbox']);
  expect([drift.code, drift.stdout]).toEqual([2, expect.stringContaining('public-access')]);
});

test('a new rule that deletes objects is a danger, and versioning cannot be disabled again', async () => {
  const cloud = await openServices(edited(BUCKET, { files: { versioning: 'enabled' } }));
  declareServices(cloud, edited(BUCKET, { files: { lifecycle_rules: [{ id: 'old', expiration: { days: 7 } }] } }));
  expect((await cloud.plan()).plan.steps).toMatchObject([{ dangers: ['data-expiry'] }]);
  declareServices(cloud, edited(BUCKET, { files: { versioning: 'disabled' } }));
  expect((await cloud.plan()).plan.steps).toMatchObject([
    { change: 'blocked', diagnostics: [{ detail: expect.stringContaining('write suspended') }] },
  ]);
});

test('a Kubernetes version that the cloud has left behind is refused in the plan', async () => {
  const steps = { ...only(SETTINGS, 'net', 'sub'), ...only(EVERYTHING, 'account', 'editor', 'k8s') };
  const cloud = await openServices(steps, { operationPolls: 0 });
  await cloud.yc('managed-kubernetes', 'cluster', 'update', '--name', 'k8s', '--version', '1.32');
  expect((await cloud.plan()).stdout).toContain("version can't go back from 1.32");
  expect(await changes(cloud)).toEqual({ k8s: 'blocked' });
});

test('a new TTL asks for a replacement, because yc keeps the TTL of a set', async () => {
  const cloud = await openServices(RECORDS);
  declareServices(cloud, edited(RECORDS, { web: { ttl: 60 } }));
  expect(await changes(cloud)).toEqual({ web: 'blocked' });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('--replace web');
  await cloud.applied('--replace', 'web');
  expect(writesOf(cloud)).toEqual(['dns zone delete-records', 'dns zone add-records']);
  expect(await changes(cloud)).toEqual({});
});

test('the basic kinds and labels have leaves, in plans and in drift', async () => {
  const steps = only(MACHINE, 'net', 'group', 'logs');
  const cloud = await openServices(steps);
  const rules = [{ direction: 'ingress', protocol: 'any', port: 53, cidr: '10.1.0.0/16' }];
  declareServices(
    cloud,
    edited(steps, {
      net: { labels: { team: 'web' } },
      group: { rules },
      logs: { type: 'network-ssd-io-m3', size_gib: 93 },
    }),
  );
  const { steps: planned } = await cloud.json('plan playbook.yaml');
  const [net, group, logs] = Object.keys(steps).map((name) =>
    planned.find(({ address }: { address: string }) => address === name),
  );
  expect(net.leaves).toEqual([
    { field: 'labels', path: 'labels.team', desired: 'web', actual: 'shop', changeable: 'yes' },
  ]);
  expect(group.leaves[0]).toMatchObject({ path: 'rules', desired: [{ cidr: '10.1.0.0/16' }] });
  expect(logs.leaves.slice(0, 2)).toMatchObject([
    { path: 'type', changeable: 'no' },
    { path: 'size_gib', changeable: 'yes' },
  ]);
  await cloud.yc('vpc', 'network', 'add-labels', '--name', 'net', '--labels', 'team=theirs');
  const { resources } = await cloud.json('drift --credential sandbox');
  expect(resources.flatMap(({ leaves }: { leaves: unknown[] }) => leaves)).toMatchObject([{ path: 'labels.team' }]);
});

test.each<[string, string, object]>([
  ['are both given', 'pg', { security_group_id: 'enp1', security_group_ids: ['enp2'] }],
  ['takes no unit', 'pg', { postgresql_config: { work_mem: '4MB' } }],
  ["can't remove a policy", 'bucket', { policy: {} }],
  ['A rule needs one of', 'bucket', { lifecycle_rules: [{ id: 'idle' }] }],
  ['has no key', 'nodes', { zone_ids: ['ru-central1-a', 'ru-central1-b'] }],
  ['is not a time', 'account', { expires_at: 'tomorrow' }],
])('a refusal says "%s"', async (text, step, input) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, edited(EVERYTHING, { [step]: input }));
  const ended = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
  expectExit(ended, 3);
  expect(ended.stdout).toContain(text);
});
