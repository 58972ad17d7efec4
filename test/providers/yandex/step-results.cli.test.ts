import { expect, test } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { declareServices, EVERYTHING, only, openYcWithKnobs } from '../../support/yandex-services/steps.ts';

const NAME = '{{ steps.net.resource.name }}';

test("a stack that is named after another stack's new network is planned in the same run", async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { net: ['vpc.network', { name: 'main' }] }, { outputs: { net: NAME } });
  cloud.writeText('base.yaml', cloud.readText('playbook.yaml').replace('"stack": "shop",', ''));
  declareServices(cloud, { account: ['iam.service_account', { name: '{{ needs.base.outputs.net }}-app' }] });
  cloud.writeText('app.yaml', cloud.readText('playbook.yaml').replace('"stack": "shop",', ''));
  cloud.writeText(
    'infra.yaml',
    'stacks: { base: { playbooks: [base.yaml] }, app: { playbooks: [app.yaml], needs: { base: base } } }',
  );
  expect((await cloud.json('plan', '--all')).summary).toMatchObject({ create: 2 });
});

test("a step that takes its name from a new network's waits for that network", async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, {
    account: ['iam.service_account', { name: `${NAME}-app` }],
    net: ['vpc.network', { name: 'main' }],
  });
  expect(stepAt((await cloud.plan()).plan, 'account')).toMatchObject({
    desired: { name: 'main-app' },
    depends_on: ['net'],
  });
});

test('a name beside a secret stays a reference, so the hash of the text around them is that of any other result', async () => {
  const desiredWith = async (result: string) => {
    const cloud = await openYcWithKnobs();
    const data = `https://{{ steps.net.resource.${result} }}:{{ steps.password.value }}@db`;
    declareServices(cloud, {
      ...only(EVERYTHING, 'net', 'kms', 'secret', 'password'),
      url: ['lockbox.version', { lockbox_dependency: 'secret', key: 'url', data }],
    });
    return JSON.stringify(stepAt((await cloud.plan()).plan, 'url').desired).match(/\b[0-9a-f]{12}\b/g);
  };
  const ofName = await desiredWith('name');
  expect(ofName).toHaveLength(1);
  expect(ofName).toEqual(await desiredWith('id'));
});
