import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { writesOfEdit } from '../../support/edits.ts';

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

it('creates a metric descriptor again, once for all of its edits', async () => {
  const type = 'custom.googleapis.com/orders';
  const input = { name: `${PROJECT}/metricDescriptors/${type}`, metricKind: 'GAUGE', unit: '1', description: 'a' };
  expect(await writesOfEdit('monitoring.metricDescriptors', input, { unit: 's', description: 'b' })).toMatchObject([
    { path: `/v3/${PROJECT}/metricDescriptors`, body: { type, metricKind: 'GAUGE', unit: 's', description: 'b' } },
  ]);
});

it('leaves a metric descriptor that somebody has made since the plan, although Google would overwrite it', async () => {
  const cloud = await openProject();
  const type = 'custom.googleapis.com/orders';
  const input = { name: `${PROJECT}/metricDescriptors/${type}`, metricKind: 'GAUGE', description: 'ours' };
  cloud.write({ steps: [google('it', 'monitoring.metricDescriptors.ensure', input)] });
  const { plan } = await cloud.plan();
  const theirs = { type, metricKind: 'GAUGE', description: 'theirs' };
  await cloud.outOfBand('POST', `/v3/${PROJECT}/metricDescriptors`, theirs, 'monitoring');
  // `apply` plans again, and that read comes before the other create.
  const absent = { kind: 'respond', status: 404, body: { error: { code: 404, status: 'NOT_FOUND' } } } as const;
  cloud.emulator.addFault({ method: 'GET', path: 'metricDescriptors', nth: 1, action: absent });
  cloud.resetRequests();
  const { report } = await cloud.apply(plan.digest);
  expect(report.steps).toMatchObject([{ outcome: 'failed', diagnostics: [{ code: 'ALREADY_EXISTS' }] }]);
  expect(cloud.emulator.requests.filter(({ method }) => method !== 'GET')).toEqual([]);
});

it("sends a channel's token without showing it", async () => {
  const labels = { channel_name: '#ops', auth_token: 'made-up-token' };
  const input = { parent: PROJECT, displayName: 'Ops', type: 'slack', labels };
  const { plan, writes } = await applySteps(await openProject(), [
    google('ops', 'monitoring.notificationChannels.ensure', input),
  ]);
  expect(writes).toMatchObject([{ body: { labels } }]);
  expect(JSON.stringify(plan)).not.toContain(labels.auth_token);
});

it('inserts a tile at the top of a dashboard', async () => {
  const notes = (...contents: string[]) => ({
    mosaicLayout: {
      columns: 12,
      tiles: contents.map((content, row) => ({ yPos: row * 4, width: 12, height: 4, widget: { text: { content } } })),
    },
  });
  const dashboard = await openWorkload('monitoring.dashboards', 'dashboards/shop', {
    displayName: 'Shop',
    ...notes('a', 'b'),
  });
  const { bodies } = await dashboard.apply(notes('new', 'a', 'b'));
  const texts = [{ content: 'new' }, { content: 'a', format: 'MARKDOWN' }, { content: 'b', format: 'MARKDOWN' }];
  expect(bodies).toMatchObject([{ mosaicLayout: { tiles: texts.map((text) => ({ widget: { text } })) } }]);
});
