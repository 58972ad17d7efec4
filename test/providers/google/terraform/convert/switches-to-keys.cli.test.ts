import { expect, test } from 'vitest';
import { WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const PROJECT = { project_id: project, org_id: '123456789012' };
const BUCKET = { project, name: 'acme-files', location: 'EU' };
const NAMED = { project, name: 'main' };
const SINK = { ...NAMED, destination: 'storage.googleapis.com/acme-files' };
const SERVICE = { project, service: 'run.googleapis.com' };
const SQL = { ...NAMED, region: 'europe-west1' };

async function imported(type: string, values: object) {
  const { playbook, held, partial, leftOut, text } = await translate(state(resource(`${type}.one`, values)));
  return { step: playbook.workflow.find(({ step }) => step === 'one'), held, partial, leftOut, text };
}

test.each([
  ['project', PROJECT, 'auto_create_network', false],
  ['compute_network', NAMED, 'delete_default_routes_on_create', true],
  ['logging_project_sink', SINK, 'unique_writer_identity', false],
])('holds a %s with a switch that has no counterpart, and not at its default', async (type, values, key, value) => {
  const { held, leftOut } = await imported(type, { ...values, [key]: value });
  expect(held).toEqual(['one']);
  expect(leftOut[WHY.noSwitch]).toEqual([`google_${type}.one: ${key} = ${value}`]);
  expect((await imported(type, { ...values, [key]: !value })).held).toEqual([]);
});

test.each([
  ['storage_bucket', BUCKET, 'force_destroy'],
  ['project_service', SERVICE, 'disable_dependent_services'],
])('a %s that Terraform would delete with more force is partial, and not held', async (type, values, key) => {
  const { held, partial, text } = await imported(type, { ...values, [key]: true });
  expect([held, partial]).toEqual([[], [`google_${type}.one`]]);
  expect(text).toContain(`# Left as it is: Terraform's ${key} = true`);
  expect((await imported(type, { ...values, [key]: false })).partial).toEqual([]);
});

test.each([
  ['vertex_ai_featurestore', { ...SQL, force_destroy: true }, { options: { force: true } }],
  ['storage_bucket', { ...BUCKET, enable_object_retention: true }, { options: { enableObjectRetention: true } }],
  ['project_service', { ...SERVICE, disable_on_destroy: false }, { protect: true }],
  ['sql_database_instance', { ...SQL, deletion_protection: false }, { protect: false }],
  [
    'bigquery_dataset',
    { project, dataset_id: 'sales', delete_contents_on_destroy: true },
    { options: { deleteContents: true } },
  ],
  [
    'compute_subnetwork',
    { ...SQL, network: 'main', send_secondary_ip_range_if_empty: true },
    { input: { secondaryIpRanges: [] } },
  ],
])('carries the switches of a %s over', async (type, values, expected) => {
  const { step, held } = await imported(type, values);
  expect(step).toMatchObject(expected);
  expect(held).toEqual([]);
});

test.each([
  ['project', { ...PROJECT, skip_delete: true }],
  ['project', { ...PROJECT, deletion_policy: 'PREVENT' }],
  ['sql_database_instance', { ...SQL, deletion_policy: 'ABANDON', deletion_protection: false }],
  ['bigtable_table', { id: `projects/${project}/instances/main/tables/events`, deletion_protection: 'PROTECTED' }],
])('leaves a guarded %s to its default protection, which stops no revocation', async (type, values) => {
  const { step, held } = await imported(type, values);
  expect(step).toHaveProperty('action');
  expect(step).not.toHaveProperty('protect');
  expect(held).toEqual([]);
});

const BROWSERS = { role: 'roles/browser', members: ['user:ann@acme.example'] };
const NIGHTS = { title: 'nights', expression: 'true' };

test.each([
  ['binding', { ...BROWSERS, condition: [NIGHTS] }, { authoritative: 'roles', ...BROWSERS, condition: NIGHTS }],
  ['binding', { role: 'roles/editor', members: [] }, { authoritative: 'roles', role: 'roles/editor', members: [] }],
  [
    'policy',
    { policy_data: JSON.stringify({ bindings: [BROWSERS] }) },
    { authoritative: 'policy', members: { [BROWSERS.role]: BROWSERS.members } },
  ],
  ['policy', { policy_data: '{}' }, { authoritative: 'policy', members: {} }],
  [
    'member',
    { role: 'roles/browser', member: 'user:ann@acme.example' },
    { role: 'roles/browser', member: 'user:ann@acme.example' },
  ],
])('keeps the authority of an IAM %s: %j', async (form, values, input) => {
  const { step, held, text } = await imported(`project_iam_${form}`, { project, ...values });
  expect(step?.input).toEqual({ project_id: project, ...input });
  expect(text.includes('A role now covers all its conditions')).toBe(form !== 'member');
  expect(held).toEqual([]);
});
