import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { DRIFT } from '../../support/scenes/terraform-shop.ts';
import { reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, MACHINE, openShop } from '../../support/scenes/watching.ts';
import { DISK, ensure, NET, openConverged, SUB, MACHINE as YC_MACHINE } from '../../support/scenes/yandex.ts';

test('a stopped machine is told, also if an update may stop it', async () => {
  const input = { name: MACHINE, machineType: 'e2-small' };
  const cloud = await openShop([google('vm', 'compute.instances.ensure', input, { allow_restart: true })]);
  const values = { id: MACHINE, machine_type: 'e2-small', allow_stopping_for_update: true };
  cloud.writeText('tf.json', stateOf([stored('compute_instance.vm', values)]));
  await byHand(cloud, 'ann', `POST compute compute/v1/${MACHINE}/stop`);
  for (const report of [await cloud.report('drift playbook.yaml'), await reportBeside(cloud, DRIFT)])
    expect([report.code, codesOf(report.diagnostics)]).toEqual([0, expect.arrayContaining(['MACHINE_STOPPED'])]);
});

test('on Yandex Cloud, such a machine is told too', async () => {
  const vm = ensure('vm', 'compute.instance', YC_MACHINE);
  const restartable = { ...vm, tool: { ...Object(vm.tool), allow_restart: true } };
  const cloud = await openConverged([NET, SUB, ensure('boot', 'compute.disk', DISK), restartable]);
  await cloud.yc('compute', 'instance', 'stop', '--name', 'vm');
  expect(codesOf((await cloud.report('drift playbook.yaml')).diagnostics)).toContain('OUT_OF_SERVICE');
});
