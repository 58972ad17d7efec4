import { expect, test } from 'vitest';
import { objectOf } from '../../../../src/core/values/value.ts';
import { liveSteps, project, resource, state, translate } from '../../../support/scenes/terraform.ts';

// What the import leaves to Terraform is not in the playbook too.

const P = `projects/${project}`;
const PROCESSOR = `${P}/locations/us/processors/12`;
const APP = `${P}/locations/us/apps/x`;
const TABLE = `${P}/instances/main/tables/x`;
const PERIMETER = 'accessPolicies/1/servicePerimeters/x';
const gcRule = { maxNumVersions: 1 };

test.each([
  [
    ['document_ai_processor_default_version', { processor: PROCESSOR, version: `${PROCESSOR}/processorVersions/a` }],
    ['document_ai_processor', { id: PROCESSOR, display_name: 'ocr' }],
    { displayName: 'ocr', defaultProcessorVersion: `${PROCESSOR}/processorVersions/a` },
    { displayName: 'ocr' },
  ],
  [
    ['ces_app_root_agent_association', { app_id: 'x', location: 'us', agent_id: 'a' }],
    ['ces_app', { id: APP, location: 'us' }],
    { rootAgent: `${APP}/agents/a` },
    {},
  ],
  [
    ['ces_app_root_agent_association', { app_id: 'x', location: 'eu', agent_id: 'a' }],
    ['ces_app', { id: APP, location: 'us' }],
    { rootAgent: `${APP}/agents/a` },
    { rootAgent: `${APP}/agents/a` },
  ],
  [
    ['apigee_addons_config', { org: project }],
    ['apigee_organization', { id: `organizations/${project}` }],
    { addonsConfig: { monetizationConfig: { enabled: true } } },
    {},
  ],
  [
    ['bigtable_gc_policy', { instance_name: 'main', table: 'x', column_family: 'a' }],
    ['bigtable_table', { id: TABLE, instance_name: 'main' }],
    { columnFamilies: { a: { gcRule }, b: { gcRule } } },
    { columnFamilies: { a: {}, b: { gcRule } } },
  ],
  [
    ['access_context_manager_ingress_policy', { ingress_policy_name: PERIMETER, resource: 'projects/2' }],
    ['access_context_manager_service_perimeter', { id: PERIMETER }],
    { status: { resources: ['projects/1', 'projects/2'] } },
    { status: { resources: ['projects/1'] } },
  ],
  [
    ['site_verification_owner', { web_resource_id: 'webResource/x', email: 'bo@acme.example' }],
    ['site_verification_web_resource', { id: 'webResource/x' }],
    { owners: ['ann@acme.example', 'bo@acme.example'] },
    { owners: ['ann@acme.example'] },
  ],
] as const)('--live leaves %j to Terraform', async ([partType, part], [type, holder], shown, kept) => {
  const resources = [resource(`${type}.x`, holder), resource(`${partType}.part`, part)];
  const [step] = await liveSteps(resources, { name: holder.id, ...shown });
  const { name: _name, parent: _parent, ...fields } = objectOf(step?.tool['input']);
  expect(fields).toEqual(kept);
});

const GRANT = { project, role: 'roles/viewer', member: 'user:ann@acme.example' };
const grant = (name: string, values = {}) => resource(`project_iam_member.${name}`, { ...GRANT, ...values });

test('a grant that a block in Terraform repeats is held', async () => {
  const invalid = grant('team[1]', { member: 'nobody' });
  const { held, removed } = await translate(state(grant('ann'), grant('team[0]'), invalid));
  expect([held, removed]).toEqual([['ann'], ['google_folder.top']]);
});

test('a resource does not leave Terraform while the step of its grant is held', async () => {
  const members = [GRANT.member, 'user:bo@acme.example'];
  const all = resource('project_iam_binding.all', { project, role: GRANT.role, members });
  const { held, removed } = await translate(
    state(grant('team[0]'), grant('team[1]', { member: 'nobody' }), grant('ann'), all),
  );
  expect([held, removed]).toEqual([['team', 'all'], ['google_folder.top']]);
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

test("a boot disk's schedule stays with its attachment", async () => {
  const place = { project, zone: 'us-central1-c' };
  const policies = ['nightly', 'weekly'].map((id) => `${P}/regions/us-central1/resourcePolicies/${id}`);
  const bootDisk = { initialize_params: [{ image: `${P}/global/images/base`, resource_policies: policies }] };
  const { inputs } = await translate(
    state(
      resource('compute_instance.vm', { ...place, name: 'one', machine_type: 'e2-small', boot_disk: [bootDisk] }),
      resource('compute_disk_resource_policy_attachment.boot', { ...place, name: 'nightly', disk: 'one' }),
    ),
  );
  expect(inputs['vm']?.['disks']).toMatchObject([{ initializeParams: { resourcePolicies: policies.slice(1) } }]);
});

test("--live leaves a peer's MD5 key out of its router", async () => {
  const id = `${P}/regions/us-central1/routers/edge`;
  const router = resource('compute_router.edge', { id, project, region: 'us-central1', name: 'edge' });
  const [step] = await liveSteps([router], { name: 'edge', md5AuthenticationKeys: [{ name: 'k1' }] });
  expect(step?.tool['input']).toEqual({ name: id });
});
