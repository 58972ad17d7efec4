import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
} from '../../support/yandex-services/steps.ts';

const KEY: Steps = { secret: ['lockbox.secret', { name: 'app' }], ...only(EVERYTHING, 'account', 'key') };

test('an interrupted rotation of a static key is described as such', async () => {
  const cloud = await openServices(KEY);
  declareServices(cloud, edited(KEY, { key: { revision: 2 } }));
  cloud.fake.addFaults({ match: 'lockbox secret add-version', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  const { stdout } = await cloud.plan();
  expect(stdout).toContain('A read shows that it is not complete');
  expect(stdout).not.toContain('outside-change');
  const drift = await cloud.run(['drift', '--credential', 'sandbox']);
  expect(drift.stdout).not.toMatch(/is_stored|lockbox_id/);
  expect((await cloud.plan('--target', 'account')).stdout).toContain('which this run does not select');
});

test('the note on rollback speaks of failed writes only', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, only(EVERYTHING, 'net'));
  expect((await cloud.plan()).stdout).toContain('If a write of stack shop fails');
});

test("a user's password refuses a literal, and a version's data takes one, as on Google", async () => {
  const cloud = await openYcWithKnobs();
  const password = 'hunter2hunter2';
  declareServices(cloud, { it: ['postgresql.user', { cluster_id: 'c9q1selbstdapcu2l9s7', name: 'app', password }] });
  const { code, stdout, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, cloud.commands]).toEqual([3, []]);
  expect(stderr).toContain('must come from the environment or from a secret version');
  expect(stdout + stderr).not.toContain(password);
  declareServices(cloud, {
    ...only(KEY, 'secret'),
    it: ['lockbox.version', { lockbox_dependency: 'secret', key: 'a', data: password }],
  });
  expect(await changes(cloud)).toHaveProperty('it', 'create');
});

test("a zone's own records are left out as parts of it", async () => {
  const cloud = await openServices(only(EVERYTHING, 'net', 'zone'));
  const { stdout, stderr } = await cloud.run([
    'import',
    '--provider',
    'yandex',
    '--credential',
    'sandbox',
    '--folder',
    FOLDER,
    '--kind',
    'dns.record_set',
  ]);
  expect(stdout + stderr).toMatch(/machine or\s+a DNS zone \(4\)/);
});

test('"Outside changes undone" has the edits of others that a write overwrites, and none of the playbook', async () => {
  const steps: Steps = {
    ...only(EVERYTHING, 'net', 'zone'),
    web: [
      'dns.record_set',
      { dns_zone_dependency: 'zone', name: 'web.shop.internal', type: 'A', ttl: 600, data: ['10.0.0.1'] },
    ],
    account: ['iam.service_account', { name: 'app', description: '1st' }],
  };
  const cloud = await openServices(steps);
  declareServices(cloud, edited(steps, { web: { data: ['10.0.0.2'] }, account: { description: '2nd' } }));
  const undone = async () => {
    const { steps } = (await cloud.plan()).plan;
    return steps.filter(({ dangers }) => dangers.includes('outside-change')).map(({ address }) => address);
  };
  expect(await undone()).toEqual([]);
  await cloud.yc(...'dns zone add-records --name inside --async --record'.split(' '), 'web 600 A 10.0.0.9');
  await cloud.yc(...'iam service-account update --name app --description 3rd --async'.split(' '));
  expect((await undone()).sort()).toEqual(['account', 'web']);
});
