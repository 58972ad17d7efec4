import { expect, test } from 'vitest';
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
