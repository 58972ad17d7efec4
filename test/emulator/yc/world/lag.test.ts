import { expect, test } from 'vitest';
import { fakeYc } from '../support.ts';

test('A status lags behind a change for the configured number of reads', async () => {
  const { quick, control } = await fakeYc();
  control.setKnobs({ statusLagReads: 1 });
  await quick('vpc network create --name net');
  const created = await quick('vpc security-group create --name sg --network-name net');
  const status = async () => (await quick('vpc security-group get sg')).json['status'];
  expect([created.json['status'], await status(), await status()]).toEqual(['ACTIVE', 'CREATING', 'ACTIVE']);
  await quick('vpc security-group update sg --description x');
  expect([await status(), await status()]).toEqual(['UPDATING', 'ACTIVE']);
});

test('An update does not make a failed disk look ready', async () => {
  const { quick, control } = await fakeYc();
  control.setKnobs({ statusLagReads: 3 });
  await quick('compute disk create --name d --zone ru-central1-a');
  await quick('compute disk update d --description x');
  const status = async () => (await quick('compute disk get d')).json['status'];
  expect(await status()).toBe('READY');
  control.change(({ resources }) => {
    for (const disk of Object.values(resources.disk)) Object.assign(disk, { status: 'ERROR' });
  });
  expect(await status()).toBe('ERROR');
});

test('A deleted resource shows as deleting for the configured number of reads', async () => {
  const { quick, control } = await fakeYc();
  control.setKnobs({ deleteLagReads: 1 });
  await quick('compute disk create --name d --zone ru-central1-a');
  await quick('compute disk delete d');
  expect((await quick('compute disk delete d')).exitCode).toBe(1);
  expect((await quick('compute disk get d')).json['status']).toBe('DELETING');
  expect((await quick('compute disk get d')).exitCode).toBe(1);
});

test('A default group may not be shown at once', async () => {
  const { quick, control } = await fakeYc();
  control.setKnobs({ defaultGroupLagReads: 1 });
  const shown = async (ran: ReturnType<typeof quick>) => (await ran).json['default_security_group_id'] !== undefined;
  expect(await shown(quick('vpc network create --name net'))).toBe(false);
  expect(await shown(quick('vpc network get net'))).toBe(false);
  expect(await shown(quick('vpc network get net'))).toBe(true);
});
