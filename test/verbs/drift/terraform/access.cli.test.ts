import { expect, test } from 'vitest';
import { valueAt, withValue } from '../../../../src/core/value-paths.ts';
import { type JsonObject, objectOf } from '../../../../src/core/values/value.ts';
import { fixture, project, resource, state, translate } from '../../../support/scenes/terraform.ts';
import { openBackOffice, reportBeside, stateOf } from '../../../support/scenes/terraform-states.ts';

const ZONE = 'europe-west1-b';
const RESOURCES = {
  cluster: ['container_cluster', `//container/projects/acme-shop/locations/${ZONE}/clusters/apps`],
  machine: ['compute_instance', `//compute/projects/acme-shop/zones/${ZONE}/instances/bastion`],
  firewall: ['compute_firewall', '//compute/projects/acme-shop/global/firewalls/ssh'],
  database: ['sql_database_instance', '//sqladmin/projects/acme-shop/instances/db'],
  bucket: ['storage_bucket', '//storage/b/acme-billing'],
} as const;

const edited = (fields: JsonObject, edits: JsonObject) =>
  Object.entries(edits).reduce((all, [path, value]) => withValue(all, path.split('.'), value), fields);

/** Checks one resource of the back office, after edits by dotted paths to its state and to the cloud. */
async function driftOf(what: keyof typeof RESOURCES, inState: JsonObject, inCloud: JsonObject, flags = '') {
  const [type, key] = RESOURCES[what];
  const cloud = await openBackOffice(({ resources }) => {
    expect(resources).toHaveProperty([key]);
    Object.assign(resources, { [key]: edited(objectOf(resources[key]), inCloud) });
  });
  const { resources } = JSON.parse(String(fixture('back-office/terraform.tfstate')));
  const id = key.replace(/.*\//, '');
  const own = resources.find(
    (one: JsonObject) => one['type'] === `google_${type}` && valueAt(one, 'instances.0.attributes.name') === id,
  );
  own.instances[0].attributes = edited(own.instances[0].attributes, inState);
  cloud.writeText('tf.json', stateOf([own]));
  const report = await reportBeside(cloud, `drift --from-terraform tf.json${flags}`);
  return { code: report.code, ...report.resources[0] };
}

const NEWER = 'controlPlaneEndpointsConfig.ipEndpointsConfig.authorizedNetworksConfig';
const authorized = (range: string) => ({
  master_authorized_networks_config: [{ cidr_blocks: [{ cidr_block: range, display_name: 'all' }] }],
});
const OPEN = { enabled: true, cidrBlocks: [{ cidrBlock: '0.0.0.0/0', displayName: 'all' }] };
const IN_BOTH_FORMS = { masterAuthorizedNetworksConfig: OPEN, [NEWER]: OPEN };

test('an older field that repeats a newer one is no change', async () => {
  expect(await driftOf('cluster', authorized('0.0.0.0/0'), IN_BOTH_FORMS, ' --strict')).toMatchObject({ code: 0 });
});

test('a change in both forms is reported once, and one in the older form alone too', async () => {
  expect(await driftOf('cluster', authorized('10.0.0.0/8'), IN_BOTH_FORMS)).toMatchObject({
    code: 2,
    unmanaged_fields: [],
    fields: ['controlPlaneEndpointsConfig'],
  });
  expect(await driftOf('cluster', {}, { masterAuthorizedNetworksConfig: OPEN })).toMatchObject({ code: 2 });
});

test.each([
  [true, true, 0],
  [true, false, 2],
  [false, true, 2],
])("a machine's deletion protection of %s in the state and %s in the cloud exits with %i", async (had, has, code) => {
  const found = await driftOf('machine', { deletion_protection: had }, { deletionProtection: has });
  expect(found.code).toBe(code);
  expect(found.unmanaged_fields).toHaveLength(Number(has && !had));
});

test.each<[keyof typeof RESOURCES, JsonObject, JsonObject]>([
  ['firewall', { source_ranges: [], source_tags: ['web'] }, { sourceRanges: ['198.51.100.0/24'], sourceTags: ['web'] }],
  ['firewall', { source_tags: null }, { sourceTags: ['any'] }],
  ['machine', { tags: [] }, { 'tags.items': ['ssh'] }],
  [
    'database',
    { 'settings.0.ip_configuration.0.authorized_networks': [] },
    { 'settings.ipConfiguration.authorizedNetworks': [{ value: '198.51.100.0/24' }] },
  ],
])('the first entry of a list that decides access is drift: a %s with %j', async (what, inState, inCloud) => {
  expect(await driftOf(what, inState, inCloud)).toMatchObject({ code: 2, drift: 'modified' });
});

test.each<[keyof typeof RESOURCES, JsonObject, string]>([
  ['cluster', { enable_binary_authorization: true, binary_authorization: [] }, 'binaryAuthorization.enabled'],
  [
    'bucket',
    { bucket_policy_only: true, uniform_bucket_level_access: null },
    'iamConfiguration.uniformBucketLevelAccess.enabled',
  ],
])("a protection of a %s in an older provider's attribute is compared", async (what, inState, path) => {
  expect(await driftOf(what, inState, { [path]: true }, ' --strict')).toMatchObject({ code: 0 });
  expect(await driftOf(what, inState, { [path]: false })).toMatchObject({ code: 2 });
});

test.each([
  [{}, true],
  [{ enabled: false }, false],
])("a backend's IAP block with %j is converted to enabled: %s", async (stored, enabled) => {
  const iap = [{ oauth2_client_id: 'office', ...stored }];
  const { playbook } = await translate(state(resource('compute_backend_service.web', { project, name: 'web', iap })));
  expect(playbook.workflow.at(-1)).toMatchObject({ input: { iap: { enabled } } });
});
