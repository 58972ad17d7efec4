import { expect, test } from 'vitest';
import { IMAGE, KEY, ZONE } from '../../providers/yandex/support/steps.ts';
import { expectExit } from '../../support/cloud/google.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { openYcWithKnobs } from '../../support/yandex-services/steps.ts';

const step = (name: string, action: string, input: object) => ({ step: name, action: `yandex.${action}`, input });

const SPARE = step('spare', 'vpc.network.ensure', { name: 'spare' });
const NET = [
  step('subnet', 'vpc.subnet.ensure', {
    name: 'shared',
    zone_id: ZONE,
    ipv4_cidr: '10.1.0.0/24',
    network_dependency: 'vpc',
  }),
  step('vpc', 'vpc.network.ensure', { name: 'shop' }),
  step('sa', 'iam.service_account.ensure', { name: 'shop' }),
];
const OUTPUTS = {
  subnet: '{{ steps.subnet.resource.id }}',
  network: '{{ steps.vpc.resource.id }}',
  account: '{{ steps.sa.resource.id }}',
  folder: FOLDER,
};
const APP = [
  step('subnet', 'vpc.subnet.ensure', {
    name: 'app',
    zone_id: ZONE,
    ipv4_cidr: '10.0.0.0/24',
    network_id: '{{ needs.net.outputs.network }}',
  }),
  step('group', 'vpc.security_group.ensure', {
    name: 'app',
    network_id: '{{ needs.net.outputs.network }}',
    rules: [{ direction: 'EGRESS', protocol: 'ANY', cidr: '0.0.0.0/0' }],
  }),
  step('disk', 'compute.disk.ensure', { name: 'app', zone_id: ZONE, size_gib: 20, image_id: IMAGE }),
  step('machine', 'compute.instance.ensure', {
    name: 'app',
    zone_id: ZONE,
    cores: 2,
    memory_gib: 2,
    boot_disk_dependency: 'disk',
    subnet_id: '{{ needs.net.outputs.subnet }}',
    security_group_id: '{{ steps.group.resource.id }}',
    ssh_public_key: KEY,
  }),
  step('grant', 'iam.grant.ensure', {
    role: 'viewer',
    folder_id: FOLDER,
    service_account_id: '{{ needs.net.outputs.account }}',
  }),
];

test('a stack builds on the network and the account of another, which then stay', async () => {
  const cloud = await openYcWithKnobs();
  const write = (name: string, folder_id: string, workflow: readonly object[], outputs = {}) => {
    const identity = { project: 'acme', owner: 'platform' };
    const defaults = {
      reconcile: 'enforce',
      protect: false,
      auth: { type: 'yc_profile' },
      settings: { folder_id },
      identity,
    };
    cloud.writeText(
      `${name}.yaml`,
      yamlText({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow, outputs }),
    );
  };
  cloud.writeText(
    'infra.yaml',
    'stacks: { net: { playbooks: [net.yaml] }, app: { playbooks: [app.yaml], needs: [net] } }',
  );
  write('net', FOLDER, [SPARE, ...NET], OUTPUTS);
  write('app', '{{ needs.net.outputs.folder }}', APP);
  expectExit(await cloud.run('plan --stack app --offline --eventlog gs://acme-log/infra'.split(' ')), 0);
  await cloud.confirm('destroy --stack app');

  await cloud.confirm('apply --stack net');
  await cloud.confirm('apply --stack app');
  expectExit(await cloud.run('plan --stack app --detailed-exitcode'.split(' ')), 0);
  expect((await cloud.json('destroy --stack net')).summary).toMatchObject({ delete: 0, blocked: 4 });

  write('net', FOLDER, [SPARE]);
  expect((await cloud.json('plan --stack net')).summary).toMatchObject({ delete: 0, held: 3 });
  await cloud.confirm('apply --stack net --no-prune');
  expect((await cloud.json('drift --stack app')).summary).toMatchObject({ in_sync: 5 });
  await cloud.confirm('destroy --stack app');
  expect((await cloud.json('plan --stack net --prune')).summary).toMatchObject({ delete: 3, held: 0 });
});
