import { expect, test } from 'vitest';
import {
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
} from '../../../support/yandex-services/steps.ts';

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
