import { expect, test } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google, project } from '../../../../support/cloud/playbooks.ts';
import { applySteps } from '../../../../support/cloud/resources.ts';

const steps = (team: string) => [
  google('address', 'compute.addresses.ensure', { name: 'projects/acme-web/global/addresses/site', labels: { team } }),
  google('rule', 'compute.firewalls.ensure', {
    name: 'projects/acme-web/global/firewalls/site',
    allowed: [{ IPProtocol: 'tcp' }],
    sourceRanges: ['{{ steps.address.resource.address }}/32'],
    description: '{{ steps.address.resource.status }}',
  }),
];

test('destroy still deletes a resource whose planned update turned out needless', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-web', parent: ORG }] } });
  await applySteps(cloud, steps('a'));
  cloud.write({ steps: steps('b'), defaults: { stack: 'prod' } });
  const applied = await cloud.converge();
  expectExit(applied, 0);
  expect(stepAt(applied.report, 'rule')).toMatchObject({ change: 'update', outcome: 'noop' });
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).summary).toMatchObject({ delete: 2, held: 0 });
});

test('a singleton that comes with its project as declared is not reported as changed, and goes with the project', async () => {
  const cloud = await openCloudInside();
  const body = { name: '_Default', disabled: true };
  cloud.emulator.addFault({ method: 'GET', path: 'sinks/_Default', action: { kind: 'respond', status: 200, body } });
  const sink = google('sink', 'logging.sinks.ensure', { name: 'projects/acme-web/sinks/_Default', disabled: true });
  const home = project('home', { project_id: 'acme-web', parent: ORG }, { protect: false });
  cloud.write({ steps: [home, sink], defaults: { stack: 'prod' } });
  const { report } = await cloud.converge();
  expect(stepAt(report, 'sink')).toMatchObject({ change: 'create', outcome: 'noop' });
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expect(stepAt(JSON.parse(stdout), 'home')).toMatchObject({ change: 'delete', held: null });
});
