import { expect, test } from 'vitest';
import { objectOf } from '../../../../../src/core/values/value.ts';
import { liveSteps, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

// What the import leaves to Terraform is not in the playbook too.

const P = `projects/${project}`;
const PROCESSOR = `${P}/locations/us/processors/12`;
const APP = `${P}/locations/us/apps/x`;
const TABLE = `${P}/instances/main/tables/x`;
const PERIMETER = 'accessPolicies/1/servicePerimeters/x';
const region = 'europe-west1';
const zone = 'europe-west1-b';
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

const GROUP = { id: `${P}/zones/${zone}/instanceGroups/x`, name: 'x', zone };

test.each([
  [
    ['compute_instance_group', { ...GROUP, named_port: [80, 81].map((port) => ({ name: `p${port}`, port })) }],
    ['compute_instance_group_named_port', { group: 'x', zone, name: 'p81', port: 81 }],
    { namedPorts: [{ name: 'p80', port: 80 }] },
  ],
  [
    ['compute_disk', { name: 'x', zone, resource_policies: ['daily', 'weekly'] }],
    ['compute_disk_resource_policy_attachment', { disk: 'x', zone, name: 'weekly' }],
    { resourcePolicies: [`${P}/regions/${region}/resourcePolicies/daily`] },
  ],
] as const)(
  'the step of %j leaves out a part that stays in Terraform',
  async ([type, holder], [partType, part], kept) => {
    const { playbook, text, removed } = await translate(
      state(resource(`${type}.x`, { project, ...holder }), resource(`${partType}.part`, { project, ...part })),
    );
    expect(playbook.workflow[1]).toMatchObject({
      input: kept,
      shared_lists: Object.keys(kept),
    });
    expect(text).toContain(`# Not in this step: google_${partType}.part`);
    expect(removed).toEqual(['google_folder.top', `google_${type}.x`]);
  },
);

test("a NAT's step leaves out the addresses that stay in Terraform, and another router's NAT keeps its own", async () => {
  const addresses = { region, project, nat_ips: [`${P}/regions/${region}/addresses/out`] };
  const nat = (router: string) => resource(`compute_router_nat.${router}`, { ...addresses, router, name: 'nat' });
  const part = resource('compute_router_nat_address.part', { ...addresses, router: 'east', router_nat: 'nat' });
  const { inputs } = await translate(state(nat('east'), nat('west'), part));
  expect([inputs['east']?.['natIps'], inputs['west']?.['natIps']]).toEqual([undefined, addresses.nat_ips]);
});
