import { expect, it } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { FOLDER, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { declareServices } from '../../../support/yandex-services/steps.ts';

const READ = '{{ steps.read.resource.id }}';

it.each([
  ['a step', '{{ steps.account.resource.id }}', { service_account_dependency: 'account' }],
  ['an id', 'aje00000000000000001', { service_account_id: 'aje00000000000000001' }],
])('a container waits for the grant of its account, if it takes %s through a read', async (_, id, grantee) => {
  const cloud = await openYcCloudInside();
  declareServices(cloud, {
    account: ['iam.service_account', { name: 'app' }],
    read: ['iam.service_account', { id }, { action: 'yandex.iam.service_account.get' }],
    puller: ['iam.grant', { role: 'container-registry.images.puller', folder_id: FOLDER, ...grantee }],
    web: [
      'serverless.container',
      { name: 'web', image: 'cr.yandex/crp00000000000000001/web:1', service_account_id: READ },
    ],
  });
  expect(stepAt((await cloud.plan('--offline')).plan, 'web').depends_on).toEqual(['puller', 'read']);
});
