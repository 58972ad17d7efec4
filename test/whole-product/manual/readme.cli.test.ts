import { expect, test } from 'vitest';
import { TOKEN } from '../../support/cloud/google.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { expectExit } from '../../support/program/cli-process.ts';
import { byHand } from '../../support/scenes/watching.ts';

test("drift names who has disabled the service's account, and its undo enables it", async () => {
  const tokens = {
    [TOKEN]: { name: 'user:ci@acme.example', permissions: '*' },
    ann: { name: 'user:ann@acme.example', permissions: '*' },
  } as const;
  const cloud = await openRealisticCloud({ tokens, knobs: { diskQuotaGb: 1000 } });
  cloud.useFixture('small-service');
  const { steps } = await cloud.applied();
  const email = steps.find(({ address }) => address === 'app/account')?.urn?.match(/[\w-]+@.*/)?.[0];
  cloud.clock.advance(600_000);
  await byHand(cloud, 'ann', `POST iam v1/projects/acme-shop/serviceAccounts/${email}:disable`);
  cloud.clock.advance(600_000);

  const drift = await cloud.run(['drift', 'playbook.yaml', '--who']);
  expectExit(drift, 2);
  expect(drift.stdout).toMatch(/disabled.*ann@acme\.example/s);

  const undo = /^ +infra (plan .*)$/m.exec(drift.stdout)?.[1] ?? expect.unreachable(drift.stdout);
  expectExit(await cloud.run(['apply', '--confirm', (await cloud.json(undo)).digest]), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});
