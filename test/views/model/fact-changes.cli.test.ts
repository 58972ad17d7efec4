import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { topic } from '../../support/scenes/shop-topics.ts';

test('why says which values an apply changed', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('orders', [], { team: 'shop' })]);
  await applySteps(cloud, [topic('orders', [], { team: 'search', tier: 'gold' })]);
  const { stdout } = await cloud.run(['why', 'orders']);
  expect(stdout).toMatch(/labels.team: shop → search\n +labels.tier: \(not declared\) → gold/);
});

test('why shows no former value of a variable that has moved into a secret', async () => {
  const cloud = await openProject();
  const secretKeyRef = { secret: 'hook', version: 'latest' };
  const rounds = [{ value: 'https://a.example/canary1' }, { value: 'canary2' }, { valueSource: { secretKeyRef } }];
  for (const [round, hook] of rounds.entries()) {
    const env = [
      { name: 'HOOK', ...hook },
      { name: 'LEVEL', value: round === 0 ? 'info' : 'debug' },
    ];
    await applySteps(cloud, [
      google('hook', 'secretmanager.secrets.ensure', {
        name: `${PROJECT}/secrets/hook`,
        replication: { automatic: {} },
      }),
      google('value', 'secretmanager.secrets.versions.ensure', { secret: `${PROJECT}/secrets/hook`, data: 'new' }),
      google('web', 'run.services.ensure', {
        name: `${PROJECT}/locations/europe-west1/services/web`,
        template: { containers: [{ image: 'shop/app:1', env }] },
      }),
    ]);
  }
  const { stdout } = await cloud.run(['why', 'web']);
  expect(stdout).not.toContain('canary');
  expect(stdout.match(/env\[HOOK\]\.value:/g)).toHaveLength(2);
  expect(stdout).toMatch(/info\s+→ debug/);
});
