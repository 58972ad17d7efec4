import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { enable, folder, google, grant } from '../../support/cloud/playbooks.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';
import { declareWorkflow, ensure } from '../../support/scenes/yandex.ts';
import { ACCESS, MEMBER, READ, withSettings } from '../support/read-settings.ts';

it.concurrent.each([
  ['a folder', folder('it', { parent: ORG, display_name: '{{ steps.seen.resource.labels.role }}' })],
  ['an API', enable('it', { project_id: READ.project_id, services: ['logging.googleapis.com'] })],
  ['a list of roles', grant('it', { ...READ, role: [READ.role, 'roles/browser'], member: MEMBER })],
  [
    "a grant's condition",
    grant('it', { ...READ, member: MEMBER, condition: { title: READ.project_id, expression: 'true' } }),
  ],
  ['a further read', google('it', 'cloudresourcemanager.projects.iam.get_policy', { project_id: READ.project_id })],
])('a read may identify %s', async (_, step) => {
  const cloud = await withSettings(step);
  expectExit(await cloud.plan('--offline'), 0);
  expect(JSON.stringify(await cloud.applied())).not.toContain('known after apply');
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it.concurrent('an offline plan shows such a step as unknown, and sends nothing', async () => {
  const cloud = await withSettings(ACCESS);
  expect(stepAt((await cloud.plan('--offline')).plan, 'access')).toMatchObject({ change: 'unknown', urn: null });
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--offline']), 0);
  expect(cloud.requests).toEqual([]);
});

it.concurrent('an answer is checked like a literal', async () => {
  const cloud = await withSettings(
    grant('access', { ...READ, role: ['{{ steps.seen.resource.labels }}'], member: MEMBER }),
  );
  expect(codesOf((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics)).toEqual(['INVALID_VALUE']);
});

it.concurrent("a read can't choose a local file", async () => {
  const file = '{{ steps.seen.resource.labels.role }}';
  const cloud = await withSettings(
    google('page', 'storage.buckets.objects.ensure', { bucket: 'acme-site', name: 'a', file }),
  );
  expect(codesOf((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics)).toEqual(['STATIC_REQUIRED']);
});

it.concurrent('two Yandex children whose names are read are not taken for one', async () => {
  const cloud = await openYcCloudInside();
  const seen = { step: 'seen', tool: { kind: 'provider', action: 'yandex.vpc.network.list' } };
  const user = (step: string) =>
    ensure(step, 'postgresql.user', {
      cluster_id: 'c9qexample0000000001',
      name: `${step}{{ steps.seen.resource.resources | length }}`,
    });
  declareWorkflow(cloud, [seen, user('ann'), user('bo')]);
  expectExit(await cloud.plan('--offline'), 0);
});
