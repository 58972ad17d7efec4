import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { byHand } from '../../../../support/scenes/watching.ts';
import { ensure, openStrict, tryDestroy } from '../support/one-step.ts';

const GLOBAL = `${PROJECT}/locations/global`;

it('warns of a quota that Google has granted only in part', async () => {
  const name = 'locations/global/quotaPreferences/cpus';
  const quota = { service: 'compute.googleapis.com', quotaId: 'CPUS', quotaConfig: { preferredValue: 200 } };
  const { cloud, plan } = await openWorkload('cloudquotas.quotaPreferences', name, quota);
  expect((await plan({})).diagnostics).toEqual([]);
  await cloud.outOfBand('PATCH', `/v1/${PROJECT}/${name}`, {
    quotaConfig: { preferredValue: '200', grantedValue: '48' },
  });
  expect((await plan({})).diagnostics).toMatchObject([
    { code: 'ACTION_NEEDED', detail: expect.stringContaining('48') },
  ]);
});

const QUOTA = {
  name: `${GLOBAL}/quotaPreferences/cpus`,
  service: 'compute.googleapis.com',
  quotaId: 'CPUS-per-project-region',
  dimensions: { region: 'europe-west1' },
  quotaConfig: { preferredValue: 100 },
  contactEmail: 'ann@acme.example',
  justification: 'A launch',
};

it('repeats the quota and the contact when it asks for more, and can only forget a preference', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure('cloudquotas.quotaPreferences', QUOTA));
  const more = ensure('cloudquotas.quotaPreferences', { ...QUOTA, quotaConfig: { preferredValue: 200 } });
  const { writes } = await applySteps(cloud, more);
  expect(writes).toMatchObject([{ body: { quotaId: QUOTA.quotaId, contactEmail: QUOTA.contactEmail } }]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  const lower = { quotaConfig: { preferredValue: '8' } };
  await byHand(cloud, 'ann', `PATCH cloudquotas v1/${QUOTA.name}?updateMask=quotaConfig`, lower);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
  const { stdout, code } = await tryDestroy(cloud);
  expect([code, stdout]).toEqual([5, expect.stringMatching(/Remove its delete step.*infra forget/s)]);
});

it('offers no replacement of a quota preference, which has no delete', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure('cloudquotas.quotaPreferences', QUOTA));
  const steps = ensure('cloudquotas.quotaPreferences', { ...QUOTA, dimensions: { region: 'us-west1' } });
  cloud.write({ steps, defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'it').diagnostics[0]?.hint).toBe(
    "Keep the live value. Google can't delete this resource, so it can't be replaced. A new one needs another name. A prune then asks you to stop managing the old one.",
  );
});

it('holds a removed preference until it is forgotten, and applies the other steps', async () => {
  const cloud = await openStrict();
  const topic = (name: string) => google(name, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${name}` });
  await applySteps(cloud, [topic('jobs'), ...ensure('cloudquotas.quotaPreferences', QUOTA)]);
  cloud.write({ steps: [topic('jobs'), topic('news')], defaults: { stack: 'prod' } });
  const { code, plan } = await cloud.plan();
  const held = plan.steps.flatMap(({ diagnostics }) => diagnostics).find(({ code }) => code === 'NOT_PRUNED');
  expect([code, held?.detail]).toEqual([0, expect.stringContaining('no way to delete it')]);
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest), 2);
  expect(cloud.writes).toEqual([expect.stringContaining('topics/news')]);
  const [, urn = ''] = /infra forget (\S+)/.exec(held?.hint ?? '') ?? [];
  expectExit(await cloud.run(['forget', urn, '--confirm', (await cloud.json('forget', urn)).digest]), 0);
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']), 0);
});
