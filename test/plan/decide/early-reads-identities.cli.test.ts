import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';
import { changesOf, PROJECT, ROLE, shop } from '../../support/scenes/late-values.ts';
import { declareWorkflow, ensure, openConverged, SUB } from '../../support/scenes/yandex.ts';
import { ACCESS, LABELS, MEMBER, NAME, READ, SEEN, withSettings } from '../support/read-settings.ts';

const holders = (cloud: Cloud, role = ROLE) => cloud.membersOf(`projects/${PROJECT}`, role);
const topic = (labels: object) => google('topic', 'pubsub.topics.ensure', { name: NAME, labels });

function changeRole(cloud: Cloud) {
  const body = { topic: { labels: { ...LABELS, role: 'viewer' } }, updateMask: 'labels' };
  return cloud.outOfBand('PATCH', `/v1/${NAME}`, body, 'pubsub');
}

async function destroy(cloud: Pick<Cloud, 'run'>): Promise<void> {
  const planned = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expectExit(planned, 0);
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', JSON.parse(planned.stdout).digest]), 0);
}

it.concurrent("a grant's role and project may be read, from the plan to the destroy", async () => {
  const cloud = await withSettings(ACCESS);
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'access')).toMatchObject({ change: 'create', urn: expect.stringContaining(ROLE) });
  expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '']), 0);
  expect(holders(cloud)).toEqual([MEMBER]);
  expectExit(await cloud.plan('--prune', '--detailed-exitcode'), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  const orphans = await cloud.run(['orphans', 'playbook.yaml', '--stack', '<unscoped>', '--format', 'json']);
  expect(JSON.parse(orphans.stdout).orphans).toEqual([]);
  await destroy(cloud);
  expect(holders(cloud)).toEqual([]);
});

it.concurrent('another answer makes the plan stale, and a prune then removes the former grant', async () => {
  const cloud = await withSettings(ACCESS);
  const { digest } = (await cloud.plan()).plan;
  await cloud.applied();
  await changeRole(cloud);
  expect((await cloud.run(['apply', '--confirm', digest ?? ''])).code).toBe(5);
  expect(cloud.writes).toEqual([]);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
  await cloud.applied('--prune');
  expect([holders(cloud), holders(cloud, 'roles/pubsub.viewer')]).toEqual([[], [MEMBER]]);
});

it.concurrent('once the read fails, a prune spares the grant, and a destroy takes it from the log', async () => {
  const cloud = await withSettings(grant('access', { ...READ, member: 'group:Web@acme.example' }));
  await cloud.applied();
  await cloud.outOfBand('DELETE', `/v1/${NAME}`, undefined, 'pubsub');
  expect(changesOf((await cloud.plan('--prune')).plan)).toEqual({ seen: 'blocked', access: 'blocked' });
  await destroy(cloud);
  expect(holders(cloud)).toEqual([]);
  await destroy(cloud);
});

it.concurrent('the step is blocked while the subject of its read is still to be made', async () => {
  const cloud = await shop(topic(LABELS), SEEN, ACCESS);
  expect(codesOf(stepAt((await cloud.plan()).plan, 'access').diagnostics)).toEqual(['TEMPLATE_DECIDES']);
  await cloud.applied('--target', 'seen');
  await cloud.applied();
  expect(holders(cloud)).toEqual([MEMBER]);

  cloud.write({
    steps: [topic({ ...LABELS, role: 'viewer' }), SEEN, grant('access', { ...READ, member: 'domain:a.example' })],
  });
  expect(codesOf(stepAt((await cloud.converge('--no-prune')).report, 'access').diagnostics)).toEqual(['STALE']);
  expect(holders(cloud)).toEqual([MEMBER]);
});

it.concurrent('a Yandex name may be read, from the plan to the destroy', async () => {
  const cloud = await openConverged([ensure('first', 'iam.service_account', {})], await openYcCloudInside());
  const id = stepAt((await cloud.plan()).plan, 'first').resource_id;
  const steps = [
    ensure('first', 'iam.service_account', {}),
    { step: 'seen', tool: { kind: 'provider', action: 'yandex.iam.service_account.get', input: { id } } },
    ensure('net', 'vpc.network', { name: '{{ steps.seen.resource.name }}-net' }),
    SUB,
  ];
  declareWorkflow(cloud, steps);
  expectExit(await cloud.plan('--offline'), 0);
  expect(stepAt((await cloud.plan()).plan, 'net').desired).toMatchObject({ name: 'first-net' });
  await cloud.applied();
  expectExit(await cloud.plan('--prune', '--detailed-exitcode'), 0);
  expectExit(await cloud.run(['drift', '--strict']), 0);
  await destroy(cloud);
  expect(Object.values(cloud.counts).filter((count) => count > 0)).toEqual([]);
  await destroy(cloud);
});

it.concurrent('an authoritative step spares a grant whose role is read, and may have its project read', async () => {
  const only = grant('only', { project_id: READ.project_id, authoritative: 'roles', members: { [ROLE]: [] } });
  const cloud = await withSettings(ACCESS, only);
  const policy = { bindings: [{ role: ROLE, members: ['user:eve@elsewhere.example'] }] };
  await cloud.outOfBand('POST', `/v3/projects/${PROJECT}:setIamPolicy`, { policy });
  expectExit(await cloud.plan('--offline'), 0);
  await cloud.applied();
  expect(holders(cloud)).toEqual([MEMBER]);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
});
