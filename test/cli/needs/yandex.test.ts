import { expect, test } from 'vitest';
import { expectExit } from '../../support/e2e/cloud.ts';
import { yamlText } from '../../support/e2e/playbooks.ts';
import { FOLDER } from '../../support/e2e/yandex.ts';
import { openCloud } from '../yandex/services/support.ts';

const step = (name: string, action: string, input: object) => ({ step: name, action: `yandex.${action}`, input });

const SPARE = step('spare', 'vpc.network.ensure', { name: 'spare' });
const NET = [step('vpc', 'vpc.network.ensure', { name: 'shop' }), step('sa', 'iam.service_account.ensure', { name: 'shop' })];
const OUTPUTS = { network: '{{ steps.vpc.resource.id }}', account: '{{ steps.sa.resource.id }}', folder: FOLDER };
const APP = [
  step('vpc', 'vpc.network.get', { id: '{{ needs.net.outputs.network }}' }),
  step('subnet', 'vpc.subnet.ensure', {
    name: 'app',
    zone_id: 'ru-central1-a',
    ipv4_cidr: '10.0.0.0/24',
    network_dependency: 'vpc',
  }),
  step('grant', 'iam.grant.ensure', {
    role: 'viewer',
    folder_id: FOLDER,
    service_account_id: '{{ needs.net.outputs.account }}',
  }),
];

test('a stack builds on the network and the account of another, which then stay', async () => {
  const cloud = await openCloud();
  const write = (name: string, folder_id: string, workflow: readonly object[], outputs = {}) => {
    const identity = { project: 'acme', owner: 'platform' };
    const defaults = { reconcile: 'enforce', auth: { type: 'yc_profile' }, settings: { folder_id }, identity };
    cloud.writeText(`${name}.yaml`, yamlText({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow, outputs }));
  };
  const json = async (line: string) => JSON.parse((await cloud.run([...line.split(' '), '--format', 'json'])).stdout);
  const confirm = async (line: string) => {
    const plan = await json(line.replace(/^apply/, 'plan'));
    expect(plan.digest, JSON.stringify(plan)).toEqual(expect.any(String));
    expectExit(await cloud.run([...line.split(' '), '--confirm', plan.digest]), 0);
  };
  cloud.writeText('infra.yaml', 'stacks: { net: { playbooks: [net.yaml] }, app: { playbooks: [app.yaml], needs: [net] } }');
  write('net', FOLDER, [SPARE, ...NET], OUTPUTS);
  write('app', '{{ needs.net.outputs.folder }}', APP);
  expectExit(await cloud.run('plan --stack app --offline --eventlog gs://acme-log/infra'.split(' ')), 0);
  await confirm('destroy --stack app');

  await confirm('apply --stack net');
  await confirm('apply --stack app');
  expectExit(await cloud.run('plan --stack app --detailed-exitcode'.split(' ')), 0);
  expect((await json('destroy --stack net')).summary).toMatchObject({ delete: 0, blocked: 3 });

  write('net', FOLDER, [SPARE]);
  expect((await json('plan --stack net --prune')).summary).toMatchObject({ delete: 0, held: 2 });
  await confirm('apply --stack net');
  expect((await json('drift --stack app')).summary).toMatchObject({ in_sync: 2 });
  await confirm('destroy --stack app');
  expect((await json('plan --stack net --prune')).summary).toMatchObject({ delete: 2, held: 0 });
});
