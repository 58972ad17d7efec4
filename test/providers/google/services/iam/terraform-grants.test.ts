import { expect, test } from 'vitest';
import {
  Attributes,
  type Block,
  WHY,
  Withheld,
} from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { iamSteps, type TakeGrant } from '../../../../../src/providers/google/services/iam/terraform-grants.ts';

const [ANN, BOB] = ['user:ann@acme.example', 'user:bob@acme.example'];
const [role, condition] = ['roles/pubsub.viewer', { title: 'day', expression: 'request.time.getHours() < 18' }];
const TOPIC = '//pubsub.googleapis.com/projects/shop/topics/orders';
const LATER = new Withheld(WHY.unknown, 'is unknown');

function translate(form: string, values: Block, claim: TakeGrant = () => true) {
  const attributes = new Attributes(values);
  const steps = iamSteps(`pubsub_topic_iam_${form}`, TOPIC, attributes, claim);
  return { steps, inputs: steps.map(({ input }) => input), omitted: attributes.omissions.map(({ why }) => why) };
}

test.each([
  ['project', 'projects/shop', 'cloudresourcemanager.projects.iam.ensure_binding', { project_id: 'shop' }],
  ['folder', 'folders/7', 'cloudresourcemanager.folders.iam.ensure_binding', { folder: 'folders/7' }],
  [
    'billing_account',
    'billingAccounts/A',
    'cloudbilling.billing_accounts.iam.ensure_binding',
    { billing_account: 'A' },
  ],
  ['pubsub_topic', TOPIC, 'iam.bindings.ensure', { resource: TOPIC }],
])('a member of a %s becomes one grant that leaves others alone', (holder, resource, action, place) => {
  const steps = iamSteps(`${holder}_iam_member`, resource, new Attributes({ role, member: ANN }), () => true);
  expect(steps).toEqual([{ action, input: { ...place, role, member: ANN } }]);
});

test('a binding is authoritative for its role', () => {
  expect(translate('binding', { role, members: [ANN, BOB] }).inputs).toEqual([
    { resource: TOPIC, authoritative: 'roles', role, members: [ANN, BOB] },
  ]);
});

test('a policy has a step for each condition, and one for each audit configuration', () => {
  const bindings = [
    { role, members: [ANN] },
    { role, members: [BOB], condition },
    { role: 'roles/editor', members: [BOB] },
  ];
  const auditConfigs = [
    { service: 'allServices', auditLogConfigs: [{ logType: 'DATA_READ', exemptedMembers: [ANN] }] },
  ];
  const { steps, inputs } = translate('policy', { policy_data: JSON.stringify({ bindings, auditConfigs }) });
  expect(steps.map(({ suffix }) => suffix)).toEqual([undefined, '2', 'audit allServices']);
  expect(inputs).toEqual([
    { resource: TOPIC, authoritative: 'policy', members: { [role]: [ANN], 'roles/editor': [BOB] } },
    { resource: TOPIC, authoritative: 'policy', members: { [role]: [BOB] }, condition },
    { resource: TOPIC, ...auditConfigs[0] },
  ]);
});

test.each<[string, Block, object]>([
  ['binding', { role, members: [] }, { authoritative: 'roles', role, members: [] }],
  ['binding', { role, members: null }, { authoritative: 'roles', role, members: [] }],
  ['policy', { policy_data: '{}' }, { authoritative: 'policy', members: {} }],
])('a %s with %j still keeps everybody out', (form, values, input) => {
  expect(translate(form, values).inputs).toEqual([{ resource: TOPIC, ...input }]);
});

test('a grant that another step has is left out, whatever the case of its address', () => {
  const taken = new Set<string>();
  const claim: TakeGrant = (grant) => taken.size < taken.add(grant).size;
  translate('member', { role, member: ANN }, claim);
  expect(translate('member', { role, member: 'user:Ann@acme.example' }, claim)).toMatchObject({
    steps: [],
    omitted: [WHY.repeated],
  });
  expect(translate('member', { role, member: ANN, condition: [condition] }, claim).inputs).toMatchObject([
    { condition },
  ]);
});

test.each([
  ['ann', WHY.invalid],
  [LATER, WHY.unknown],
])('the member %j is left out, and the others stay', (member, why) => {
  expect(translate('binding', { role, members: [member, BOB] })).toMatchObject({
    inputs: [{ members: [BOB] }],
    omitted: [why],
  });
});

test.each<[string, string, Block]>([
  ['condition is unknown', 'member', { role, member: ANN, condition: [{ ...condition, expression: LATER }] }],
  ['it has no member', 'member', { role }],
  ['policy_data is unknown', 'policy', { policy_data: LATER }],
  ['policy_data is not a policy', 'policy', { policy_data: 'text' }],
])('the whole resource is left out: %s', (detail, form, values) => {
  expect(() => translate(form, values)).toThrow(detail);
});

test("an audit configuration gets the API's spelling", () => {
  const audit_log_config = [
    { log_type: 'DATA_READ', exempted_members: [ANN] },
    { log_type: 'DATA_WRITE', exempted_members: [] },
  ];
  const auditLogConfigs = [{ logType: 'DATA_READ', exemptedMembers: [ANN] }, { logType: 'DATA_WRITE' }];
  expect(translate('audit_config', { service: 'allServices', audit_log_config }).steps).toEqual([
    { action: 'iam.auditConfigs.ensure', input: { resource: TOPIC, service: 'allServices', auditLogConfigs } },
  ]);
});
