// Terraform's provider stores a PostgreSQL cluster's schedule either as `maintenance_window` or as `maintenance_windows`.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { EVERYTHING, edited, only, openServices, theOne } from '../../../support/yandex-services/steps.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';

const TYPE = 'yandex_mdb_postgresql_cluster';
const STATE = '--from-terraform terraform.tfstate';

const slot = (day: string, start_time: string) => ({ day, start_time, duration: '3h0m0s' });
const weekly = (...slots: readonly object[]) => ({ type: 'WEEKLY', slot: slots });
const SATURDAY = weekly(slot('SAT', '02:00:00'));
const TWO_DAYS = weekly(slot('MON', '23:30:00'), slot('SAT', '02:00:00'));

/** The live cluster has its window on Saturday, in the day's third hour. */
async function besideState(schedule: object) {
  const steps = only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg');
  const cloud = await openServices(edited(steps, { pg: { maintenance_window: { day: 'sat', hour: 3 } } }));
  const { id, row } = theOne(cloud, 'managed-postgresql cluster');
  const [subnet_id] = Object.keys(cloud.fake.state().resources.subnet);
  const resources = [{ resource_preset_id: 's3-c2-m8', disk_type_id: 'network-ssd', disk_size: 10 }];
  const cluster = {
    ...{ id, name: 'pg', folder_id: FOLDER, network_id: row['network_id'], environment: row['environment'] },
    host: [{ zone: 'ru-central1-a', subnet_id }],
    config: [{ version: '16', resources }],
    maintenance_window: [],
    maintenance_windows: schedule,
  };
  cloud.writeText('terraform.tfstate', stateText({ [`${TYPE}.this`]: cluster }));
  return cloud;
}

test.each<[string, object, number]>([
  ['the same slot', [SATURDAY], 0],
  ['the same slot, without a list', SATURDAY, 0],
  ['several slots', [TWO_DAYS], 0],
  ['several slots, without a list', TWO_DAYS, 0],
  ['another day', [weekly(slot('SUN', '02:00:00'))], 2],
  ['another hour', [weekly(slot('SAT', '03:00:00'))], 2],
  ['any time', [{ type: 'ANYTIME', slot: [] }], 2],
])('drift beside a state with %s', async (_, schedule, exit) => {
  const cloud = await besideState(schedule);
  const { code, stdout } = await cloud.run(`drift ${STATE} --credential yc_profile`.split(' '));
  expect(code, stdout).toBe(exit);
});

test('with several slots, the window is named as not checked', async () => {
  const cloud = await besideState([TWO_DAYS]);
  const { stdout } = await cloud.run(`drift ${STATE} --credential yc_profile -v`.split(' '));
  expect(stdout).toMatch(/Not checked.*maintenance_window\.day/s);
});

test.each<[string, object, object | undefined]>([
  ['one slot as the window', [SATURDAY], { day: 'sat', hour: 3 }],
  ['no window for several slots', [TWO_DAYS], undefined],
])('an import declares %s', async (_, schedule, window) => {
  const cloud = await besideState(schedule);
  const { stdout } = await cloud.run(`import --no-short ${STATE} --stack shop`.split(' '));
  expect(parse(stdout).workflow[0].input.maintenance_window).toEqual(window);
});
