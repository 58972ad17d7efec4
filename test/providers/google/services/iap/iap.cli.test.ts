import { expect, it } from 'vitest';
import { expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { byHand } from '../../../../support/scenes/watching.ts';
import { ensure, openStrict, tryDestroy } from '../support/one-step.ts';

it("writes each of IAP's settings by a mask of its own, and leaves them at a destroy", async () => {
  const cloud = await openStrict();
  const owner = `${PROJECT}/iap_web/compute/services/web`;
  const steps = (maxAge: string) =>
    ensure('iap.iap_web.services.iapSettings', {
      name: `${owner}/iapSettings`,
      accessSettings: { reauthSettings: { method: 'LOGIN', maxAge, policyType: 'DEFAULT' } },
      applicationSettings: { cookieDomain: 'acme.example' },
    });
  await applySteps(cloud, steps('3600s'));
  const { writes } = await applySteps(cloud, steps('600s'));
  expect(JSON.stringify(writes)).toContain('iapSettings.accessSettings.reauthSettings');
  expect(writes).toMatchObject([{ method: 'PATCH', path: `/v1/${owner}:iapSettings` }]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  const call = `PATCH iap v1/${owner}:iapSettings?updateMask=iapSettings.applicationSettings.cookieDomain`;
  await byHand(cloud, 'ann', call, { applicationSettings: { cookieDomain: 'other.example' } });
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
  cloud.resetRequests();
  expect((await tryDestroy(cloud)).stdout).toContain('it existed before this stack');
  expect(cloud.emulator.requests.filter(({ method }) => method !== 'GET')).toEqual([]);
});

it('offers forget, not --include-found, for found settings that Google cannot delete', async () => {
  const cloud = await openStrict();
  const name = `${PROJECT}/iap_web/compute/services/web/iapSettings`;
  const settings = { name, applicationSettings: { cookieDomain: 'acme.example' } };
  await applySteps(cloud, ensure('iap.iap_web.services.iapSettings', settings));
  const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/news` });
  cloud.write({ steps: [topic], defaults: { stack: 'prod' } });
  const { plan } = await cloud.plan('--prune');
  const kept = plan.steps.flatMap(({ diagnostics }) => diagnostics).filter(({ code }) => code === 'NOT_PRUNED');
  expect(kept).toMatchObject([{ hint: expect.stringMatching(/no way to delete it.*infra forget .*iapSettings/) }]);
});
