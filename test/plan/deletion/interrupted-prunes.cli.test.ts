import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { declareServices, only, openServices, type Steps, settled } from '../../support/yandex-services/steps.ts';

const STEPS: Steps = {
  net: ['vpc.network', { name: 'net' }],
  secret: ['lockbox.secret', { name: 'app' }],
};

test('a held prune tells of its interrupted delete, and the hint ends the hold', async () => {
  const cloud = await openServices(STEPS, { operationPolls: 0 });
  const urn = (await cloud.plan()).plan.steps.find(({ address }) => address === 'secret')?.urn;
  declareServices(cloud, only(STEPS, 'net'), { unprotect: [urn] });
  cloud.fake.addFaults({ match: 'lockbox secret delete', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);

  declareServices(cloud, only(STEPS, 'net'));
  const { diagnostics } = (await cloud.plan()).plan;
  expect(diagnostics).toMatchObject([{ code: 'OPEN_INTENT', urn, hint: expect.stringContaining('infra recover') }]);
  await cloud.recover('--credential', 'sandbox');
  await settled(cloud);
});
