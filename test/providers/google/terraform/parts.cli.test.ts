import { describe, expect, test } from 'vitest';
import { WHY } from '../../../../src/providers/google/definition/terraform-attributes.ts';
import { liveSteps, project, resource, state, translate } from '../../../support/scenes/terraform.ts';

// Resources of Terraform that are one element of another resource's list.

const P = `projects/${project}`;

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

describe("a security policy's rule", () => {
  const rule = (priority: number, action = 'allow') => ({ priority, action });
  const part = (name: string, values: object, prefix = 'compute') =>
    resource(`${prefix}_security_policy_rule.${name}`, { project, security_policy: 'edge', ...values });

  test("joins its policy's step, in place of the copy that the policy's state has", async () => {
    const policy = resource('compute_security_policy.edge', { project, name: 'edge', rule: [rule(10), rule(20)] });
    const { playbook, removed, leftOut } = await translate(
      state(policy, part('known', rule(20, 'deny(403)')), part('new', rule(30))),
    );
    expect(playbook.workflow.slice(1)).toMatchObject([
      { input: { rules: [rule(10), rule(20, 'deny(403)'), rule(30)] }, shared_lists: ['rules'] },
    ]);
    expect([removed.length, leftOut]).toEqual([4, {}]);
  });

  test('joins only the policy of its own region', async () => {
    const policy = (region: string) =>
      resource(`compute_region_security_policy.${region}`, { project, region: `us-${region}1`, name: 'edge' });
    const own = part('one', { ...rule(10), region: 'us-west1' }, 'compute_region');
    const { inputs } = await translate(state(policy('east'), policy('west'), own));
    expect([inputs['east']?.['rules'], inputs['west']?.['rules']]).toEqual([undefined, [rule(10)]]);
  });

  test('that loses a value holds its policy, and both stay in Terraform', async () => {
    const policy = resource('compute_security_policy.edge', { project, name: 'edge' });
    const { held, removed } = await translate(state(policy, part('one', { ...rule(10), novel: 'x' })));
    expect([held, removed]).toEqual([['edge'], ['google_folder.top']]);
  });

  test('is left out without its policy', async () => {
    const { leftOut } = await translate(state(part('one', rule(10))));
    expect(leftOut[WHY.noKind]).toEqual([
      expect.stringContaining('joins the step of its google_compute_security_policy'),
    ]);
  });
});

test("an attached disk joins its machine's step", async () => {
  const zone = 'europe-west1-b';
  const [disk, machine] = ['disks/data', 'instances/web'].map((end) => `${P}/zones/${zone}/${end}`);
  const { inputs, removed, playbook } = await translate(
    state(
      resource('compute_instance.web', { project, zone, name: 'web', boot_disk: [{ source: 'boot' }] }),
      resource('compute_attached_disk.data', {
        project,
        zone,
        instance: machine,
        disk,
        device_name: 'data',
        mode: 'READ_ONLY',
      }),
    ),
  );
  expect(inputs['web']?.['disks']).toMatchObject([
    { boot: true },
    { source: disk, deviceName: 'data', mode: 'READ_ONLY' },
  ]);
  expect(playbook.workflow[1]).not.toHaveProperty('create_only');
  expect(removed).toContain('google_compute_attached_disk.data');
});

test("a group's step leaves out the machine of a membership, which stays in Terraform", async () => {
  const zone = 'europe-west1-b';
  const [own, joined] = ['a', 'b'].map((id) => `${P}/zones/${zone}/instances/${id}`);
  const { playbook, removed } = await translate(
    state(
      resource('compute_instance_group.web', { project, zone, name: 'web', instances: [own, joined] }),
      resource('compute_instance_group_membership.b', { project, instance_group: 'web', instance: joined }),
    ),
  );
  expect(playbook.workflow[1]).toMatchObject({ input: { instances: [own] }, shared_lists: ['instances'] });
  expect(removed).toEqual(['google_folder.top', 'google_compute_instance_group.web']);
});
