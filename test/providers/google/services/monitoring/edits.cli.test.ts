import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const alert = (fields: object) => [
  google('it', 'monitoring.alertPolicies.ensure', { parent: PROJECT, displayName: 'Backlog', ...fields }),
];

it.each([
  ['dropped', {}],
  ['null', { enabled: null }],
])('an alert that is switched off by hand is drift, also after `enabled: false` was %s', async (_, fields) => {
  const cloud = await openProject();
  await applySteps(cloud, alert({ enabled: false }));
  const { plan } = await applySteps(cloud, alert(fields), { dropped_fields: 'clear' });
  await cloud.outOfBand('PATCH', `/v3/${stepAt(plan, 'it').resource_id}?updateMask=enabled`, { enabled: false });
  const drift = await cloud.run(['drift', 'playbook.yaml']);
  expectExit(drift, 2);
  expect(drift.stdout).toContain('Protection turned off');
});

it('takes an alert that Google returns without `enabled` for one that is on', async () => {
  const name = `${PROJECT}/alertPolicies/7`;
  const resources = { [`//monitoring/${name}`]: { name, displayName: 'Backlog' } };
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-logs', parent: ORG }], resources } });
  cloud.write({ steps: alert({ enabled: true }), defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'it').diff).toEqual({});
  await applySteps(cloud, alert({}), { reconcile: 'adopt' });
  await cloud.outOfBand('PATCH', `/v3/${name}?updateMask=enabled`, { enabled: false });
  const drift = await cloud.run(['drift', 'playbook.yaml']);
  expectExit(drift, 2);
  expect(drift.stdout).toContain('Protection turned off');
});

const board = (width: number) => ({
  displayName: 'Shop',
  mosaicLayout: { columns: 12, tiles: ['A', 'B'].map((title, at) => ({ yPos: at * 4, width, widget: { title } })) },
});
const queue = (rate: number) => ({ rateLimits: { maxDispatchesPerSecond: rate, maxConcurrentDispatches: rate } });

it.each([
  ['monitoring.dashboards', 0, 'dashboards/shop', board(12), board(6)],
  ['logging.metrics', 0, 'metrics/errors', { filter: 'a' }, { filter: 'b', description: 'Errors' }],
  ['cloudtasks.queues', 1, 'locations/europe-west1/queues/mail', queue(1), queue(2)],
])('the plan of %s says %d times that Google may refuse', async (kind, times, name, first, edit) => {
  const { cloud, plan } = await openWorkload(kind, name, first);
  expect(await plan(edit)).toHaveProperty('leaves.length', 2);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout.match(/may\s+refuse/g) ?? []).toHaveLength(times);
});
