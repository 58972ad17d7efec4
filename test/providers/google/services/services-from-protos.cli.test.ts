import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { applySteps, PROJECT } from '../../../support/cloud/resources.ts';
import { byHand } from '../../../support/scenes/watching.ts';
import { BINDING, BOUNDARY, ENTITLEMENT, OF_PROJECT, VALKEY } from './support/inputs.ts';
import { ensure, type Input, openStrict, tryDestroy } from './support/one-step.ts';

const REGION = `${PROJECT}/locations/europe-west1`;
const NETWORK = `${PROJECT}/global/networks/main`;

const boundary = (resource: string) => ({ details: { rules: [{ effect: 'ALLOW', resources: [resource] }] } });

it.each<[kind: string, version: string, input: Input, edit: Input, drift: Input]>([
  ['memorystore.instances', 'v1', VALKEY, { shardCount: 3, replicaCount: 1 }, { shardCount: 5 }],
  [
    'privilegedaccessmanager.entitlements',
    'v1',
    ENTITLEMENT,
    { maxRequestDuration: '7200s' },
    { maxRequestDuration: '60s' },
  ],
  ['iam.policyBindings', 'v3', BINDING, { displayName: 'Fence' }, { displayName: 'Gate' }],
  [
    'iam.principalAccessBoundaryPolicies',
    'v3',
    { name: BOUNDARY, ...boundary(OF_PROJECT) },
    { displayName: 'Ours' },
    boundary('//x/y'),
  ],
  [
    'lustre.instances',
    'v1',
    { name: `${REGION}-b/instances/fs`, capacityGib: 18_000, network: NETWORK },
    { description: 'a' },
    { description: 'b' },
  ],
  [
    'modelarmor.templates',
    'v1',
    { name: `${REGION}/templates/t` },
    { labels: { team: 'a' } },
    { labels: { team: 'b' } },
  ],
])('%s is created, edited, watched and destroyed', async (kind, version, input, edit, drift) => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure(kind, input, { protect: false }));
  await applySteps(cloud, ensure(kind, { ...input, ...edit }, { protect: false }));
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  const call = `PATCH ${kind.split('.')[0]} ${version}/${input['name']}?updateMask=${Object.keys(drift)}`;
  await byHand(cloud, 'ann', call, drift);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
  expectExit(await tryDestroy(cloud), 0);
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe('create');
});

it.each([
  ['calendar.calendars', { name: 'calendars/on-call' }],
  ['tagmanager.accounts.containers', { name: 'accounts/1/containers/2' }],
  ['monitoring.metricDescriptors', { name: `${PROJECT}/metricDescriptors/custom.googleapis.com/orders` }],
])("says that %s can't be rehearsed", async (kind, input) => {
  const cloud = await openStrict();
  cloud.write({ steps: ensure(kind, input) });
  const { plan, stdout } = await cloud.plan('--emulator');
  expect(stdout).not.toContain('proxy');
  expect(codesOf(plan.diagnostics)).toContain('NOT_EMULATED');
  expect(codesOf((await cloud.plan('--offline')).plan.diagnostics)).not.toContain('NOT_EMULATED');
});
