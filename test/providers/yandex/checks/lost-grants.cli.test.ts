import { expect, test } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { changes, openServices, theOne } from '../../../support/yandex-services/steps.ts';

const ANN = 'userAccount:aje00000000000000ann';

test.each([
  ['app', 'serverless container', 'serverless.containers.invoker'],
  ['account', 'iam service-account', 'iam.serviceAccounts.user'],
])(
  'a replacement of %s names the grants that no step makes again, and its digest covers them',
  async (step, words, role) => {
    const cloud = await openServices({
      account: ['iam.service_account', { name: 'app' }],
      app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }],
      caller: ['iam.grant', { role: 'viewer', service_account_dependency: 'account', container_dependency: 'app' }],
      auditor: ['iam.grant', { role: 'auditor', service_account_dependency: 'account', folder_id: FOLDER }],
    });
    const planned = async () => {
      const { plan } = await cloud.plan('--replace', step);
      const lost = stepAt(plan, step).diagnostics.filter(({ code }) => code === 'GRANTS_LOST');
      return { digest: plan.digest, lost: lost.map(({ detail }) => detail).join() };
    };
    const before = await planned();
    expect(before).toEqual({ digest: expect.any(String), lost: '' });

    const account = `serviceAccount:${theOne(cloud, 'iam service-account').id}`;
    cloud.fake.change(({ grants }) => {
      const { id } = theOne(cloud, words);
      grants[id] = [...(grants[id] ?? []), { role, subject: ANN }];
      grants[FOLDER] = [...(grants[FOLDER] ?? []), { role: 'editor', subject: account }];
    });
    const { digest, lost } = await planned();
    expect(digest).not.toBe(before.digest);
    expect(lost).toContain(ANN);
    expect(lost.includes('editor')).toBe(step === 'account');
    const replaced = step === 'account' ? [step, 'caller', 'auditor'] : [step];
    await cloud.applied(...replaced.flatMap((name) => ['--replace', name]));
    expect(await changes(cloud)).toEqual({});
  },
);
