// An authoritative step leaves its role to the account that old machines or a pinned revision still run as.
import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { declareOrNothing } from '../../support/scenes/removing.ts';

const GROUP = `${PROJECT}/zones/europe-west1-b/instanceGroupManagers/web`;
const VIEWER = { project_id: 'acme-logs', role: 'roles/viewer' };
const emailOf = (id: string) => `${id}-robot@acme-logs.iam.gserviceaccount.com`;
const OLD = `serviceAccount:${emailOf('old')}`;
const NEW = `serviceAccount:${emailOf('new')}`;
const viewersIn = (cloud: Cloud) => cloud.membersOf(PROJECT, VIEWER.role).toSorted();

const viewers = (...members: readonly string[]) => [
  ...['old', 'new'].map((id) =>
    google(id, 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: `${id}-robot` }),
  ),
  grant('viewers', { ...VIEWER, members, authoritative: 'roles' }),
];

function group(account: string, release: number, rollsOut = false) {
  const name = `${PROJECT}/global/instanceTemplates/web-${release}`;
  const properties = { serviceAccounts: [{ email: emailOf(account) }] };
  const fields = { name: GROUP, targetSize: 3, versions: [{ instanceTemplate: name }] };
  const updatePolicy = { type: rollsOut ? 'PROACTIVE' : 'OPPORTUNISTIC' };
  return [
    google('template', 'compute.instanceTemplates.ensure', { name, properties }),
    google('web', 'compute.instanceGroupManagers.ensure', { ...fields, updatePolicy }),
  ];
}

function service(account: string, release: number, rollsOut = release === 1) {
  const name = `${PROJECT}/locations/europe-west1/services/web`;
  const template = { revision: `web-${release}`, serviceAccount: emailOf(account), containers: [{ image: 'app' }] };
  const latest = { type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: rollsOut ? 100 : 10 };
  const first = { type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'web-1', percent: 90 };
  return [google('web', 'run.services.ensure', { name, template, traffic: rollsOut ? [latest] : [latest, first] })];
}

describe.each([
  ['old machines', group, 0, "Update the group's machines"],
  ['a pinned revision', service, 2, 'Send all traffic'],
])('an authoritative step, with %s,', (_, web, exit, hint) => {
  it.each([[[]], [['--prune']]])('keeps only the old account until the roll-out ends (%j)', async (flags) => {
    const cloud = await openProjectWith([...viewers(OLD, 'user:ann@acme.example'), ...web('old', 1)]);
    for (const release of [2, 3, 3]) {
      declareOrNothing(cloud, [...viewers(NEW), ...web('new', release)]);
      const applied = await cloud.converge(...flags);
      expect(viewersIn(cloud)).toEqual([NEW, OLD]);
      expectExit(applied, exit);
      expect(applied.stdout).toContain(hint);
    }
    declareOrNothing(cloud, [...viewers(NEW), ...web('new', 3, true)]);
    await cloud.converge(...flags);
    await cloud.applied(...flags);
    expect(viewersIn(cloud)).toEqual([NEW]);
  });

  it('leaves the held role to a delete step', async () => {
    const cloud = await openProjectWith([...viewers(OLD), ...web('old', 1)]);
    const moved = [...viewers(NEW), ...web('new', 2)];
    declareOrNothing(cloud, moved);
    await cloud.converge();
    const revoke = google('revoke', 'cloudresourcemanager.projects.iam.remove_binding', { ...VIEWER, member: OLD });
    declareOrNothing(cloud, [...moved, revoke]);
    await cloud.applied();
    expect(viewersIn(cloud)).toEqual([NEW]);
  });

  it('takes a role from the account that the new release runs as too', async () => {
    const cloud = await openProjectWith([...viewers(OLD), ...web('old', 1)]);
    declareOrNothing(cloud, [...viewers(), ...web('old', 2)]);
    await cloud.converge('--prune');
    expect(viewersIn(cloud)).toEqual([]);
  });

  it('removes a grant that was made by hand', async () => {
    const cloud = await openProjectWith([...viewers(), ...web('old', 1)]);
    const { bindings = [] } = Object(await cloud.outOfBand('POST', `/v3/${PROJECT}:getIamPolicy`, {}));
    const policy = { bindings: [...bindings, { role: VIEWER.role, members: [OLD] }] };
    await cloud.outOfBand('POST', `/v3/${PROJECT}:setIamPolicy`, { policy });
    declareOrNothing(cloud, [...viewers(NEW), ...web('new', 2)]);
    await cloud.converge('--prune');
    expect(viewersIn(cloud)).toEqual([NEW]);
  });
});

it('old machines change no exit code if their account has left the playbook too', async () => {
  const cloud = await openProjectWith([...viewers(OLD), ...group('old', 1)]);
  declareOrNothing(cloud, [...viewers(NEW).filter(({ step }) => step !== 'old'), ...group('new', 2)]);
  await cloud.applied('--prune');
  expect(viewersIn(cloud)).toEqual([NEW, OLD]);
});
