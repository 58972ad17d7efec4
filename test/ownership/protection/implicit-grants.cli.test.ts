import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { confirmed, owned } from '../../support/cloud/ownership.ts';
import { enable, google, project, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';

const dataset = (tool = { protect: false }) =>
  google('sales', 'bigquery.datasets.ensure', { name: `${PROJECT}/datasets/sales`, location: 'EU' }, tool);
const viewers = (tool = {}) =>
  google(
    'viewers',
    'iam.bindings.ensure',
    { resource: '{{ steps.sales.resource }}', role: 'roles/bigquery.dataViewer', member: 'projectViewer:acme-logs' },
    tool,
  );
const DELETE = expect.stringMatching(/^DELETE .*datasets\/sales/);

async function openGranted(...steps: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, steps);
  cloud.resetRequests();
  return cloud;
}

const declareOrNothing = (cloud: Cloud, ...steps: readonly Step[]) =>
  cloud.write({ steps: [...steps, { step: 'end' }], defaults: { stack: 'prod' } });
const destroy = async (cloud: Cloud, ...flags: readonly string[]) =>
  (await confirmed(cloud, 'destroy', 'playbook.yaml', ...flags)).done;

it.each<[string, Step[], (cloud: Cloud) => ReturnType<Cloud['run']>]>([
  ['destroy', [dataset(), viewers()], destroy],
  ['destroy --prune', [dataset()], (cloud) => destroy(cloud, '--prune')],
  ['a prune', [], (cloud) => cloud.converge('--prune')],
])('%s deletes a new dataset with its declared default grant, in one request', async (_, declared, remove) => {
  const cloud = await openGranted(dataset(), viewers());
  declareOrNothing(cloud, ...declared);
  expectExit(await remove(cloud), 0);
  expect(cloud.writes).toEqual([DELETE]);
  expect((await owned(cloud)).document.owned).toEqual([]);
});

it('a clean-up deletes the dataset, and has no step for the grant', async () => {
  const cloud = await openGranted(dataset(), viewers());
  declareOrNothing(cloud);
  await cloud.run(['orphans', 'playbook.yaml', '--stack', 'prod', '--plan-destroy', 'clean.yaml']);
  const { plan } = await cloud.planOf('clean.yaml');
  expect(plan.steps.map(({ action }) => action)).toEqual(['google.bigquery.datasets.delete']);
});

it('never revokes the grant while the dataset stays', async () => {
  const cloud = await openGranted(dataset({ protect: true }), viewers());
  expect(stepAt((await destroy(cloud)).document, 'viewers').held).toBe('found as declared, not made by this stack');
  await applySteps(cloud, [dataset(), viewers()]);
  cloud.resetRequests();
  expectExit(await destroy(cloud, '--target', 'viewers'), 2);
  declareOrNothing(cloud, dataset());
  expectExit(await cloud.converge('--prune'), 2);
  expect(cloud.writes).toEqual([]);
});

it('keeps the dataset for a protected grant', async () => {
  const cloud = await openGranted(dataset(), viewers({ protect: true }));
  expectExit(await destroy(cloud), 2);
  expect(cloud.writes).toEqual([]);
});

it('deletes a new project with a declared API that was enabled already', async () => {
  const web = project('web', { project_id: 'acme-web', parent: ORG }, { protect: false });
  const cloud = await openGranted(web);
  await cloud.outOfBand('POST', '/v1/projects/acme-web/services/logging.googleapis.com:enable', {});
  await applySteps(cloud, [web, enable('api', { project_id: 'acme-web', service: 'logging.googleapis.com' })]);
  cloud.resetRequests();
  expectExit(await destroy(cloud), 0);
  expect(cloud.writes).toEqual(['DELETE /v3/projects/acme-web']);
});
