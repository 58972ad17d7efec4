import { expect, test } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';

const [SALES, REPORTS] = ['sales', 'reports'].map((id) => `projects/acme-logs/datasets/${id}`);
const OWNER = { role: 'OWNER', userByEmail: 'jo@acme.example' };
const VIEW = { view: { projectId: 'acme-logs', datasetId: 'reports', tableId: 'daily' } };
const UNPROTECTED = { protect: false };

const authorize = (input: object) => google('allowed', 'bigquery.datasets.authorizations.ensure', { ...input });
const OTHERS = [
  google('sales', 'bigquery.datasets.ensure', { name: SALES, access: [OWNER] }, UNPROTECTED),
  google('reports', 'bigquery.datasets.ensure', { name: REPORTS, access: [OWNER] }, UNPROTECTED),
  google(
    'daily',
    'bigquery.datasets.tables.ensure',
    { name: `${REPORTS}/tables/daily`, view: { query: 'SELECT 1' } },
    UNPROTECTED,
  ),
];

const open = () => openCloudInside({ seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
const accessOf = async (cloud: Cloud) =>
  Object(await cloud.outOfBand('GET', `/bigquery/v2/${SALES}`, undefined, 'bigquery')).access;

test("a view is authorised once it exists, the dataset's step leaves that alone, and a prune revokes it", async () => {
  const cloud = await open();
  const step = authorize({ resource: '{{ steps.sales.resource }}', reader: '{{ steps.daily.resource }}' });
  cloud.write({ defaults: { stack: 'data' }, steps: [...OTHERS, step] });
  expect(JSON.stringify(stepAt((await cloud.plan()).plan, 'allowed'))).toContain('role-gained');
  await cloud.applied();
  expect(await accessOf(cloud)).toEqual([OWNER, VIEW]);

  // The same step by its names.
  const byName = authorize({ resource: SALES, reader: `${REPORTS}/tables/daily` });
  cloud.write({ defaults: { stack: 'data' }, steps: [byName, ...OTHERS] });
  const { plan } = await cloud.plan('--prune');
  expect(plan.steps.map(({ change }) => change)).toEqual(Array(4).fill('none'));
  expect(stepAt(plan, 'allowed')).toMatchObject({ depends_on: expect.arrayContaining(['sales', 'daily']) });
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--grants', '--strict']), 0);

  cloud.write({ defaults: { stack: 'data' }, steps: OTHERS });
  await cloud.applied('--prune');
  expect(await accessOf(cloud)).toEqual([OWNER]);
});

test.each([
  [{ resource: 'sales', reader: REPORTS }, 'is not a dataset'],
  [{ resource: SALES, reader: 'reports.daily' }, 'is no view, routine or dataset'],
  [{ resource: SALES, reader: REPORTS, role: 'READER' }, 'only to an authorised routine'],
])('%j is refused', async (input, words) => {
  const cloud = await open();
  cloud.write({ steps: [authorize(input)] });
  const ended = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  expectExit(ended, 3);
  expect(ended.stderr).toContain(words);
});
