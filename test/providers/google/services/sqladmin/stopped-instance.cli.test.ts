import { expect, it } from 'vitest';
import { codesOf, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { MINUTE, P, writeShop } from '../../../../support/scenes/realistic-shop.ts';
import { INSTANCE, instance, open, service } from '../../../../support/scenes/slow-shop.ts';

it('goes on past the databases of a stopped instance, and says that they were not checked', async () => {
  const cloud = await open();
  const database = (name: string) =>
    google(name, 'sqladmin.instances.databases.ensure', { name: `${INSTANCE}/databases/${name}` });
  const using = (image: string) => service({ image, env: [{ name: 'DB', value: '{{ steps.app.resource.name }}' }] });
  writeShop(cloud, instance(), database('app'), using('shop/app:1'));
  await cloud.applied();
  await cloud.outOfBand('PATCH', `/v1/${INSTANCE}`, { settings: { activationPolicy: 'NEVER' } });
  cloud.clock.advance(30 * MINUTE);
  const idle = await cloud.run(['plan', 'playbook.yaml']);
  expect(idle.stdout).toContain('1 not checked');
  expect(idle.stdout).not.toContain('Nothing to do');

  writeShop(cloud, instance(), database('app'), database('reports'), using('shop/app:2'));
  const { report } = await cloud.converge();
  expect(report.steps.map(({ address, outcome }) => `${address} ${outcome}`).sort()).toEqual([
    'app noop',
    'instance noop',
    'reports blocked',
    'service changed',
  ]);
  expect(stepAt(report, 'app').diagnostics).toMatchObject([{ code: 'INSTANCE_STOPPED', severity: 'warning' }]);
  expect((await cloud.report('drift --stack shop playbook.yaml')).resources).toContainEqual(
    expect.objectContaining({ drift: 'unchecked' }),
  );
});

it('blocks the users and databases that a plan would change after it has stopped their instance', async () => {
  const cloud = await open();
  const database = (name: string) =>
    google(name, 'sqladmin.instances.databases.ensure', { name: `${INSTANCE}/databases/${name}` });
  const user = (name: string, parent = INSTANCE) =>
    google(name, 'sqladmin.instances.users.ensure', { name: `${parent}/users/${name}`, type: 'CLOUD_IAM_USER' });
  writeShop(cloud, instance(), database('app'), user('old'));
  await cloud.applied();

  const byResult = user('new', `${P}/instances/{{ steps.instance.resource.name }}`);
  writeShop(cloud, instance({ activationPolicy: 'NEVER' }), database('app'), database('reports'), byResult);
  const { plan } = await cloud.plan('--prune');
  const changes = plan.steps.map(({ change, diagnostics }) => `${change} ${codesOf(diagnostics)}`.trim());
  expect(changes.sort()).toEqual([...Array(3).fill('blocked INSTANCE_STOPPED'), 'none', 'update']);

  writeShop(cloud, instance({ activationPolicy: 'ALWAYS' }), database('app'), database('reports'), byResult);
  await cloud.applied('--prune');
  writeShop(cloud, instance({ activationPolicy: 'NEVER' }), database('app'), database('reports'), byResult);
  await cloud.applied();
});
