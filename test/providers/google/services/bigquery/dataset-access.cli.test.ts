import { expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../../../support/cloud/google.ts';
import { confirmedWrites, deviations, expectGuarded, planSteps } from '../../../../support/cloud/outcomes.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, FOREIGN_PROJECT, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { heldClock, until } from '../../../../support/time-limits.ts';
import { notesOf } from '../../support/edits.ts';
import { openStrict } from '../support/one-step.ts';

const NAME = `${PROJECT}/datasets/sales`;
const PATH = `/bigquery/v2/${NAME}`;
const OWNERS = { role: 'OWNER', specialGroup: 'projectOwners' };
const VIEW = { view: { projectId: 'acme-logs', datasetId: 'reports', tableId: 'daily' } };
const ANN = { role: 'READER', userByEmail: 'ann@acme.example' };

const dataset = (input = {}) => google('dataset', 'bigquery.datasets.ensure', { name: NAME, ...input });
const grant = (input = {}) =>
  google('grant', 'iam.bindings.ensure', {
    resource: `//bigquery.googleapis.com/${NAME}`,
    role: 'roles/bigquery.dataViewer',
    member: 'user:ann@acme.example',
    ...input,
  });

const accessOf = async (cloud: Cloud) => ((await cloud.outOfBand('GET', PATH)) as { access: object[] }).access;

async function openDataset(): Promise<Cloud> {
  const cloud = await openProject();
  await cloud.outOfBand('POST', `/bigquery/v2/${PROJECT}/datasets`, {
    datasetReference: { datasetId: 'sales' },
    access: [OWNERS, VIEW],
  });
  return cloud;
}

const condition = { title: 'until 2030', expression: 'request.time < timestamp("2030-01-01T00:00:00Z")' };

it.each([
  [{ condition }, { ...ANN, condition }],
  [
    { member: 'serviceAccount:loader@acme-logs.iam.gserviceaccount.com' },
    { userByEmail: 'loader@acme-logs.iam.gserviceaccount.com' },
  ],
  [
    { member: 'group:bi@acme.example', role: 'roles/bigquery.user' },
    { groupByEmail: 'bi@acme.example', role: 'roles/bigquery.user' },
  ],
  [{ member: 'projectViewer:acme-logs' }, { specialGroup: 'projectReaders' }],
  [{ member: 'allUsers' }, { iamMember: 'allUsers' }],
])('adds and removes %j, and leaves the other entries as they are', async (input, entry) => {
  const cloud = await openDataset();
  await applySteps(cloud, [grant(input)]);
  expect(await accessOf(cloud)).toEqual([OWNERS, VIEW, { role: 'READER', ...entry }]);
  expect(await deviations(cloud)).toEqual([]);
  expect(await confirmedWrites(cloud, 'destroy')).toEqual([`PATCH ${PATH}`]);
  expect(await accessOf(cloud)).toEqual([OWNERS, VIEW]);
});

it("has no note about the policy's version, which changes nothing", async () => {
  const cloud = await openDataset();
  cloud.write({ steps: [grant()] });
  const { plan } = await cloud.plan();
  expect(plan.steps.map((step) => [step.change, notesOf(step)])).toEqual([['create', []]]);
});

it('loses no entry that was added between its read and its write', async () => {
  const cloud = await openDataset();
  const { digest } = await planSteps(cloud, [grant()]);
  const body = { etag: 'older', access: [OWNERS] };
  cloud.emulator.addFault({ method: 'GET', path: PATH, nth: 2, action: { kind: 'respond', status: 200, body } });
  expectExit(await cloud.apply(digest), 0);
  expect(await accessOf(cloud)).toEqual([OWNERS, VIEW, ANN]);
});

it("follows the dataset's step, and is pruned without it", async () => {
  const cloud = await openProject();
  await applySteps(cloud, [grant({ resource: '{{ steps.dataset.resource }}' }), dataset()]);
  expect(await accessOf(cloud)).toContainEqual(ANN);
  await cloud.apply((await planSteps(cloud, [dataset()], '--prune')).digest, '--prune');
  expect(await accessOf(cloud)).not.toContainEqual(ANN);
});

it('obeys the guard', async () => {
  await expectGuarded(
    await openProject(),
    grant({ resource: `//bigquery.googleapis.com/${FOREIGN_PROJECT}/datasets/sales` }),
  );
});

it("is left alone by the dataset's declared access, which still removes a stranger", async () => {
  const cloud = await openProject();
  await applySteps(cloud, [dataset({ access: [OWNERS] }), grant()]);
  expect(await deviations(cloud)).toEqual([]);
  await cloud.outOfBand('PATCH', PATH, { access: [OWNERS, ANN, { role: 'WRITER', domain: 'other.example' }] });
  expect(await deviations(cloud)).toEqual(['modified access']);
  await applySteps(cloud, [dataset({ access: [OWNERS, VIEW] }), grant()]);
  expect(await accessOf(cloud)).toEqual([OWNERS, VIEW, ANN]);
});

it('is not brought back by an update of access in the run that prunes it', async () => {
  const clock = heldClock();
  const cloud = await openProject(0, clock);
  await applySteps(cloud, [dataset({ access: [OWNERS] }), grant()]);
  const { digest } = await planSteps(cloud, [dataset({ access: [OWNERS, VIEW] })], '--prune');
  cloud.resetRequests();
  cloud.emulator.addFault({ method: 'PATCH', nth: 1, action: { kind: 'delay', delayMs: 1 } });
  const statuses = () => cloud.emulator.requests.filter(({ method }) => method === 'PATCH').map(({ status }) => status);
  const applying = cloud.apply(digest, '--prune');
  await until(() => statuses().includes(200), 'the prune overtakes the update');
  clock.release();
  expectExit(await applying, 0);
  expect(statuses()).toEqual([412, 200, 200]);
  expect(await accessOf(cloud)).toEqual([OWNERS, VIEW]);
});

it('is named as lost when its dataset is replaced and no step declares it', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [dataset()], { protect: false });
  await cloud.outOfBand('PATCH', PATH, { access: [ANN] });
  const { plan } = await cloud.plan('--replace', 'dataset');
  expect(plan.steps[0]?.diagnostics.find(({ code }) => code === 'GRANTS_LOST')?.detail).toContain(ANN.userByEmail);
});

it("finds no drift in the stack's own conditional grant", async () => {
  const cloud = await openStrict();
  const conditional = google('ann', 'iam.bindings.ensure', {
    resource: `//bigquery.googleapis.com/${NAME}`,
    role: 'roles/bigquery.dataViewer',
    members: ['user:ann@acme.example'],
    condition: { title: 'until', expression: "request.time < timestamp('2040-01-01T00:00:00Z')" },
  });
  await applySteps(cloud, [dataset(), conditional]);
  expectExit(await cloud.drift(), 0);
});
