// In one edit, Ann moves out of a resource's list to another role, Bo leaves the list, and Cy joins it.
import { expect, it } from 'vitest';
import { type Cloud, expectExit } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../support/cloud/resources.ts';
import { ANN, BROWSER, one } from '../support/scenes/authority.ts';
import { at } from '../support/scenes/groups.ts';
import { confirmRemoval, declareOrNothing, remove } from '../support/scenes/removing.ts';

const VIEWER = 'roles/bigquery.dataViewer';
const SALES = `${PROJECT}/datasets/sales`;

function dataset(people: readonly string[], keys = {}, id = 'sales') {
  const readers = people.map((name) => ({ role: VIEWER, userByEmail: at(name) }));
  const access = [...readers, { role: 'OWNER', specialGroup: 'projectOwners' }];
  return google(id, 'bigquery.datasets.ensure', { name: `${PROJECT}/datasets/${id}`, location: 'EU', access }, keys);
}

function bucket(people: readonly string[]) {
  const acl = people.map((name) => ({ entity: `user-${at(name)}`, role: 'READER' }));
  return google('files', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-files', location: 'US', acl });
}

const shared = (people: readonly string[]) => dataset(people, { shared_lists: ['access'] });
const toAnn = (resource: string, role = VIEWER) =>
  google('ann', 'iam.bindings.ensure', { resource, role, member: ANN });
const onNewTable = [
  google('orders', 'bigquery.datasets.tables.ensure', { name: `${SALES}/tables/orders` }),
  toAnn(`//bigquery.googleapis.com/${SALES}/tables/orders`),
];
const listed = ({ state }: Cloud) => [...new Set(JSON.stringify(state.resources).match(/\b(ann|bo|cy)(?=@)/g))].sort();

function refuse({ emulator }: Cloud, method: string, path: string): void {
  const body = { error: { code: 400, message: 'The test refuses this.' } };
  emulator.addFault({ method, path, action: { kind: 'respond', status: 400, body } });
}

async function expectClean(cloud: Cloud): Promise<void> {
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
}

const MOVES = [
  ['a dataset to its new table', dataset, onNewTable],
  ['a shared list to the project', shared, [one('ann', BROWSER, ANN)]],
  ["an ACL to the bucket's policy", bucket, [toAnn('gs://acme-files', 'roles/storage.objectViewer')]],
] as const;

it.each(MOVES)('a move from %s takes one apply', async (_, list, gain) => {
  const cloud = await openProjectWith([list(['ann', 'bo'])]);
  await applySteps(cloud, [list(['cy']), ...gain]);
  expect(listed(cloud)).toEqual(['cy']);
  await expectClean(cloud);
});

it.each(MOVES)('a refused move from %s keeps only the mover, until a later apply', async (_, list, gain) => {
  const cloud = await openProjectWith([list(['ann', 'bo'])]);
  declareOrNothing(cloud, [list(['cy']), ...gain]);
  refuse(cloud, 'POST', ':setIamPolicy');
  refuse(cloud, 'PUT', '/iam');
  const { stdout, report } = await cloud.converge();
  expect(listed(cloud)).toEqual(['ann', 'cy']);
  expect(stdout).toMatch(/for ann@acme.example on \S+ stays, because/);
  cloud.emulator.clearFaults();
  expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', String(report.digest)]), 0);
  expect(listed(cloud)).toEqual(['cy']);
  await expectClean(cloud);
});

it('a plan names the entry that a held gain keeps, and the printed plan revokes it', async () => {
  const cloud = await openProjectWith([shared(['ann'])]);
  const { said, sent } = await remove(cloud, 'prune', [shared([]), one('ann', BROWSER, ANN, { reconcile: 'report' })]);
  expect(sent).toEqual([]);
  expect(said).toContain('waits for ann, which is held');
  await confirmRemoval(cloud, 'apply', ...(/`infra plan ([^`]+)`/.exec(said)?.[1]?.split(' ') ?? []));
  expect(listed(cloud)).toEqual([]);
});

it('two members swap lists, and each gains first', async () => {
  const cloud = await openProjectWith([dataset(['ann']), dataset(['bo'], {}, 'costs')]);
  const { sent } = await remove(cloud, 'prune', [dataset(['bo']), dataset(['ann'], {}, 'costs')]);
  expect(sent).toHaveLength(3);
  await expectClean(cloud);
});

it('a prune revokes a grant that has moved from a list to a step', async () => {
  const cloud = await openProjectWith([shared(['ann'])]);
  await applySteps(cloud, [shared([]), toAnn(`//bigquery.googleapis.com/${SALES}`)]);
  await remove(cloud, 'prune', [shared([])]);
  expect(listed(cloud)).toEqual([]);
});
