import { expect, test } from 'vitest';
import { revert, unmanagedPaths } from '../../../support/scenes/watching.ts';
import { POLICIES } from '../../../support/yandex-services/events.ts';
import { changes, edited, openServices } from '../../../support/yandex-services/steps.ts';
import { byHand } from '../support/events.ts';

test('windows that the cloud shows as one are the declared ones', async () => {
  const window = (day: string) => ({ day, start_time: '22:00', duration: '3h' });
  const nodes = { maintenance_policy: { maintenance_window: [window('sunday'), window('saturday')] } };
  const cloud = await openServices(edited(POLICIES, { nodes }), { operationPolls: 0 });
  await byHand(
    cloud,
    'managed-kubernetes node-group update --name nodes --weekly-maintenance-window days=[sunday,saturday],start=22:00,duration=3h',
  );
  expect(await changes(cloud)).toEqual({});
});

test('a changed member of an undeclared policy is drift without its siblings, and --revert ends it', async () => {
  const nodes = { maintenance_policy: undefined, deploy_policy: undefined };
  const cloud = await openServices(edited(POLICIES, { nodes }), { operationPolls: 0 });
  const update = 'managed-kubernetes node-group update --name nodes';
  await byHand(cloud, `${update} --auto-upgrade=false --max-expansion 3 --max-unavailable 1`);
  expect(await unmanagedPaths(cloud)).toEqual(['deploy_policy.max_unavailable', 'maintenance_policy.auto_upgrade']);
  await revert(cloud);
  expect(await unmanagedPaths(cloud)).toEqual([]);
});
