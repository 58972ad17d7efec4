import { describe, expect, test } from 'vitest';
import { liveSteps, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';
import { keysOf } from '../../support/terraform.ts';

const P = `projects/${project}`;

const entry = (role: string, name: string) => ({ role, user_by_email: `${name}@acme.example` });
const DEFAULTS = [
  { role: 'OWNER', special_group: 'projectOwners' },
  { role: 'WRITER', special_group: 'projectWriters' },
  { role: 'READER', special_group: 'projectReaders' },
];
const dataset = (...access: object[]) => resource('bigquery_dataset.sales', { project, dataset_id: 'sales', access });
const grantOn = (dataset_id: string) =>
  resource('bigquery_dataset_iam_member.one', {
    project,
    dataset_id,
    role: 'roles/bigquery.user',
    member: 'user:bo@acme.example',
  });

describe("a dataset's access", () => {
  const SHARED = { shared_lists: ['access'] };
  test.each([
    ['Terraform alone kept it', [dataset(entry('OWNER', 'jo'))], {}],
    ['another dataset has a grant', [dataset(entry('OWNER', 'jo')), grantOn('other')], {}],
    ['another resource writes it', [dataset(entry('OWNER', 'jo')), grantOn('sales')], SHARED],
    ["it has BigQuery's defaults", [dataset(...DEFAULTS)], SHARED],
  ])('if %s', async (_, resources, keys) => {
    expect(await keysOf(...resources)).toEqual(keys);
  });
});

const OWNER = { role: 'OWNER', user_by_email: 'ann@acme.example' };
const READER = { role: 'READER', group_by_email: 'team@acme.example' };

test.each([
  ['a reader', { role: 'roles/bigquery.dataViewer', member: 'group:team@acme.example' }, ['OWNER']],
  ['the only owner', { role: 'roles/bigquery.dataOwner', member: 'user:ann@acme.example' }, ['OWNER', 'READER']],
  ['another role', { role: 'roles/bigquery.user', member: 'group:team@acme.example' }, ['OWNER', 'READER']],
])("a dataset's access, beside a resource that grants %s", async (_, values, roles) => {
  const { inputs, partial } = await translate(
    state(
      resource('bigquery_dataset.sales', { project, dataset_id: 'sales', access: [OWNER, READER] }),
      resource('bigquery_dataset_iam_member.one', { project, dataset_id: 'sales', ...values }),
    ),
  );
  expect([inputs['sales']?.['access'], partial]).toMatchObject([roles.map((role) => ({ role })), []]);
});

test.each([
  ['policy', { policy_data: '{"bindings":[{"role":"roles/bigquery.dataOwner","members":["user:bo@acme.example"]}]}' }],
  ['binding', { role: 'roles/bigquery.dataViewer', members: ['user:bo@acme.example'] }],
])("a dataset's access lacks the reader that a %s has revoked", async (type, values) => {
  const { inputs } = await translate(
    state(
      resource('bigquery_dataset.sales', { project, dataset_id: 'sales', access: [OWNER, READER] }),
      resource(`bigquery_dataset_iam_${type}.all`, { project, dataset_id: 'sales', ...values }),
    ),
  );
  expect(inputs['sales']?.['access']).toMatchObject([{ role: 'OWNER' }]);
});

test("a dataset keeps a member's other role, beside an access resource", async () => {
  const place = { project, dataset_id: 'sales' };
  const writer = { ...READER, role: 'WRITER' };
  const { inputs } = await translate(
    state(
      resource('bigquery_dataset.sales', { ...place, access: [OWNER, READER, writer] }),
      resource('bigquery_dataset_access.one', { ...place, ...writer, role: 'roles/bigquery.dataEditor' }),
    ),
  );
  expect(inputs['sales']?.['access']).toMatchObject([{ role: 'OWNER' }, { role: 'READER' }]);
});

describe('google_bigquery_dataset_access', () => {
  const SALES = `//bigquery.googleapis.com/${P}/datasets/sales`;
  const place = { project, dataset_id: 'sales' };
  const reports = { project_id: project, dataset_id: 'reports' };
  const view = { view: [{ ...reports, table_id: 'daily' }] };
  const access = (values: object) => resource('bigquery_dataset_access.one', { ...place, ...values });
  const condition = { title: 'soon', expression: 'request.time < timestamp("2030-01-01T00:00:00Z")' };

  test.each([
    [
      { role: 'READER', group_by_email: 'team@acme.example', condition: [condition] },
      { role: 'roles/bigquery.dataViewer', member: 'group:team@acme.example', condition },
    ],
    [
      { role: 'roles/bigquery.user', special_group: 'projectReaders' },
      { role: 'roles/bigquery.user', member: `projectViewer:${project}` },
    ],
    [view, { reader: `${P}/datasets/reports/tables/daily` }],
    [{ routine: [{ ...reports, routine_id: 'sum' }] }, { reader: `${P}/datasets/reports/routines/sum` }],
    [{ dataset: [{ dataset: [reports], target_types: ['VIEWS'] }] }, { reader: `${P}/datasets/reports` }],
  ])('%j is a step', async (values, input) => {
    const { inputs, held, removed } = await translate(state(access(values)));
    expect([inputs['one'], held]).toEqual([{ resource: SALES, ...input }, []]);
    expect(removed).toContain('google_bigquery_dataset_access.one');
  });

  test("is not in its dataset's step too", async () => {
    const owner = { role: 'OWNER', special_group: 'projectOwners' };
    const dataset = resource('bigquery_dataset.sales', { ...place, access: [owner, view] });
    const { inputs } = await translate(state(dataset, access(view)));
    expect(inputs['sales']?.['access']).toEqual([{ role: 'OWNER', specialGroup: 'projectOwners' }]);
  });

  test('with --live, one that is gone gets no step', async () => {
    const entry = { view: { projectId: project, datasetId: 'reports', tableId: 'daily' } };
    expect(await liveSteps([access(view)], { access: [entry] })).toHaveLength(1);
    expect(await liveSteps([access(view)], { access: [] })).toEqual([]);
  });
});
