import { expect, test } from 'vitest';
import { exempt } from '../../support/scenes/exemptions.ts';
import { openShop, SHOP, STEPS } from '../../support/scenes/watching.ts';

const EVE = 'user:eve@acme.example';

test('--grants reports an exemption on a resource without an audit step', async () => {
  const cloud = await openShop(STEPS.slice(0, 1));
  await exempt(cloud, 'storage.googleapis.com', EVE);
  const urn = `google:iam:auditConfigs:${SHOP}/auditConfigs/storage.googleapis.com`;
  const { code, resources } = await cloud.report('drift playbook.yaml --grants --who');
  expect([code, resources.at(-1)]).toMatchObject([2, { urn, drift: 'untracked', why: expect.stringContaining(EVE) }]);
  cloud.writeText('infra.yaml', `ignore: [{ urn: "${urn}", reason: backups }]`);
  expect((await cloud.report('drift playbook.yaml --grants')).summary).toMatchObject({ untracked: 0, ignored: 1 });
});
