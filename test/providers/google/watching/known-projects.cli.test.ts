import { expect, test } from 'vitest';
import { type Cloud, ORG } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { ORDERS } from '../../../support/scenes/old-project.ts';
import { byHand, openShop, SHOP, sent } from '../../../support/scenes/watching.ts';

const agent = (number: number) => `service-${number}@gcp-sa-pubsub.iam.gserviceaccount.com`;
const [OWN, STRANGER] = [agent(4200), agent(666)];
const AGENT_ROLE = 'roles/pubsub.serviceAgent';

function grant(cloud: Cloud, ...grants: readonly (readonly [role: string, account: string])[]) {
  const bindings = grants.map(([role, account]) => ({ role, members: [`serviceAccount:${account}`] }));
  return byHand(cloud, 'ann', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings } });
}

async function namedBy(cloud: Cloud, command = 'drift --strict') {
  const { code, grants, not_checked } = await cloud.report(`${command} playbook.yaml --grants`);
  // The project itself is unmanaged.
  expect([code, grants]).toEqual([command.includes('--unmanaged') ? 2 : 0, []]);
  return JSON.stringify(not_checked).match(/[\w-]+@[\w.-]+/g) ?? [];
}

test.each(['drift --strict', 'orphans'])(
  "%s names a stranger's agent, and reads no project for it",
  async (command) => {
    const cloud = await openShop([ORDERS]);
    await grant(cloud, [AGENT_ROLE, OWN], ['roles/storage.admin', OWN]);
    expect(await namedBy(cloud, command)).toEqual([]);
    await grant(cloud, [AGENT_ROLE, OWN], ['roles/storage.admin', STRANGER], ['roles/editor', STRANGER]);
    expect(await namedBy(cloud, command)).toEqual([STRANGER]);
    expect(sent(cloud, SHOP)).toBe(0);
    expect((await cloud.drift('--grants')).stdout.split(/Not\s+checked/)[1]).toContain(STRANGER);
  },
);

test("if the policy leaves the project's number in doubt, no agent counts as its own", async () => {
  const cloud = await openShop([ORDERS]);
  await grant(cloud, [AGENT_ROLE, OWN], [AGENT_ROLE, STRANGER]);
  expect(await namedBy(cloud)).toEqual([OWN, STRANGER]);
});

const PROJECT = google('project', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-shop', parent: ORG });

test.each([
  ['the log', 'orphans', PROJECT],
  ['a search', 'orphans --unmanaged', ORDERS],
  [
    'a bucket',
    'drift',
    google('files', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop', location: 'US' }),
  ],
  [
    'a secret',
    'drift',
    google('key', 'secretmanager.secrets.ensure', { name: `${SHOP}/secrets/key`, replication: { automatic: {} } }),
  ],
])('the number from %s outweighs the policy', async (_, command, step) => {
  const cloud = await openShop([step]);
  await grant(cloud, ['roles/storage.admin', OWN], [AGENT_ROLE, STRANGER]);
  expect(await namedBy(cloud, command)).toEqual([STRANGER]);
});

test('a declared grant is not named', async () => {
  const input = { project_id: 'acme-shop', role: 'roles/browser', member: `serviceAccount:${STRANGER}` };
  const cloud = await openShop([google('partner', 'cloudresourcemanager.projects.iam.ensure_binding', input)]);
  expect(await namedBy(cloud)).toEqual([]);
});

test.each(['drift', 'orphans'])('%s names an agent until ignore has each of its grants', async (command) => {
  const cloud = await openShop([ORDERS]);
  const urn = `google:iam:binding:${SHOP}/roles/browser/serviceAccount:${STRANGER}`;
  cloud.writeText('infra.yaml', `ignore: [{ urn: '${urn}', reason: partner }]\n`);
  await grant(cloud, ['roles/browser', STRANGER]);
  expect(await namedBy(cloud, command)).toEqual([]);
  await grant(cloud, ['roles/browser', STRANGER], ['roles/editor', STRANGER]);
  expect(await namedBy(cloud, command)).toEqual([STRANGER]);
});
