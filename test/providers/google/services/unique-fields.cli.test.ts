// Kinds that Google names, and that have no title. Google allows one for each value of a field, which so finds it.
import { expect, it } from 'vitest';
import { ORG, stepAt } from '../../../support/cloud/google.ts';
import { deviations, planSteps } from '../../../support/cloud/outcomes.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const SCHEDULES = 'firestore.databases.backupSchedules';
const DATABASE = google(
  'db',
  'firestore.databases.ensure',
  { name: `${PROJECT}/databases/shop`, locationId: 'eur3', type: 'FIRESTORE_NATIVE' },
  { protect: false },
);
const BUCKET = google(
  'files',
  'storage.buckets.ensure',
  { name: 'b/acme-files', project: 'acme-logs', location: 'US' },
  { protect: false },
);
const [DAILY, WEEKLY] = [{ dailyRecurrence: {} }, { weeklyRecurrence: { day: 'MONDAY' } }];
const RETENTIONS = [{ retention: '604800s' }, { retention: '1209600s' }] as const;
const levels = (id: string) => ({ accessLevels: [`accessPolicies/1001/accessLevels/${id}`] });

it.each([
  [SCHEDULES, `${PROJECT}/databases/shop`, DAILY, WEEKLY, ...RETENTIONS],
  [SCHEDULES, '{{ steps.db.resource.name }}', WEEKLY, DAILY, ...RETENTIONS],
  [
    'storage.buckets.anywhereCaches',
    'b/acme-files',
    { zone: 'europe-west1-b' },
    { zone: 'europe-west1-c' },
    { ttl: '7200s' },
    { ttl: '86400s' },
  ],
  [
    'accesscontextmanager.gcpUserAccessBindings',
    ORG,
    { groupKey: '01a' },
    { groupKey: '01b' },
    levels('office'),
    levels('vpn'),
  ],
])('updates one of two %s in %s, under its first URN', async (kind, parent, own, siblings, before, after) => {
  const steps = (fields: object) => [
    DATABASE,
    BUCKET,
    google('edited', `${kind}.ensure`, { parent, ...own, ...fields }),
    google('sibling', `${kind}.ensure`, { parent, ...siblings, ...before }),
  ];
  const cloud = await openProject();
  await applySteps(cloud, steps(before));
  const { urn, resource_id } = stepAt(await planSteps(cloud, steps(before)), 'edited');
  const { writes } = await applySteps(cloud, steps(after));
  expect(writes).toMatchObject([{ method: 'PATCH', body: after }]);
  const plan = await planSteps(cloud, steps(after), '--prune');
  expect(plan.steps.map(({ change }) => change)).toEqual(Array(4).fill('none'));
  expect(stepAt(plan, 'edited')).toMatchObject({ urn, resource_id });
  expect(await deviations(cloud)).toEqual([]);
});

it('makes another backup schedule for another day, which is immutable, and deletes the edited one', async () => {
  const weekly = (day: string, retention: string) => [
    DATABASE,
    google('weekly', `${SCHEDULES}.ensure`, {
      parent: `${PROJECT}/databases/shop`,
      weeklyRecurrence: { day },
      retention,
    }),
  ];
  const cloud = await openProject();
  await applySteps(cloud, weekly('MONDAY', '604800s'));
  await applySteps(cloud, weekly('MONDAY', '1209600s'));
  const plan = await planSteps(cloud, weekly('FRIDAY', '1209600s'), '--prune');
  expect(plan.steps.map(({ change }) => change).sort()).toEqual(['create', 'delete', 'none']);
});
