import { expect, test } from 'vitest';
import { dangerousValues } from '../../../src/core/changes/baseline.ts';
import { type DangerKind, dangerNames, dangersBetween } from '../../../src/core/changes/dangers.ts';
import type { Json, JsonObject } from '../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { undeclaredAmong } from '../../../src/providers/kit/build-change.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';

/** Without `role-lost`, which every removed grant has. */
function names(kind: string, before: JsonObject, after: JsonObject) {
  const catalogue = kind.startsWith('yandex.') ? yandexCatalogue : googleCatalogue;
  const found = dangersBetween(catalogue, kind.replace('yandex.', ''), [before, after]);
  return dangerNames(found).filter((name) => name !== 'role-lost');
}

const at = (path: string, value: Json): JsonObject =>
  path.split('.').reduceRight<Json>((inner, key) => ({ [key]: inner }), value) as JsonObject;

const ANY = ['0.0.0.0/0'];
const tcp = (...ports: string[]) => [{ IPProtocol: 'tcp', ports }];
const account = (email: string, ...scopes: string[]) => [
  { email, scopes: scopes.map((scope) => `https://www.googleapis.com/auth/${scope}`) },
];
const deny = (more: object = {}) => [
  { denyRule: { deniedPrincipals: ['ann'], deniedPermissions: ['a/b.c'], ...more } },
];
const when = (expression: string) => ({ condition: { expression } });
const reader = { role: 'READER', groupByEmail: 'team@acme.example' };
const table = { projectId: 'p', datasetId: 'd', tableId: 't' };
const remove = (condition: JsonObject) => [{ action: { type: 'Delete' }, condition }];
const cleanup = (olderThan: string) => ({ old: { id: 'old', action: 'DELETE', condition: { olderThan } } });
const ingress = (from: JsonObject) => [{ ingressFrom: from, ingressTo: { resources: ['*'] } }];
const statement = (Effect: string, Principal: Json, Action: Json, more = {}) => [
  { Effect, Principal, Action, ...more },
];
const open = (more: JsonObject) => [{ direction: 'ingress', cidr: '0.0.0.0/0', protocol: 'tcp', ...more }];
const keys = (value: string) => [{ key: 'ssh-keys', value }];
const accessRule = (effect: string, more = {}) => [
  { effect, principals: ['ann'], operation: { permissions: ['a'] }, ...more },
];

type Edit = readonly [path: string, narrow: Json, wide: Json, danger: DangerKind, others?: JsonObject];
const [GAINED, OFF, PUBLIC, EXPIRY] = ['role-gained', 'protection-off', 'public-access', 'data-expiry'] as const;

const EDITS: Readonly<Record<string, readonly Edit[]>> = {
  'iam.roles': [
    ['includedPermissions', ['a'], ['a', 'b'], GAINED],
    ['stage', 'DISABLED', 'GA', GAINED, { includedPermissions: ['a'] }],
  ],
  'iam.workloadIdentityPools.providers': [
    ['attributeCondition', "a == 'x' && b == 'y'", "a == 'x'", GAINED],
    ['attributeCondition', "a == 'x'", null, PUBLIC],
    ['attributeMapping', { 'google.subject': 'a' }, { 'google.subject': 'a', 'google.groups': 'b' }, GAINED],
    ['oidc.allowedAudiences', ['a'], ['a', 'b'], GAINED],
    ['oidc.issuerUri', null, 'https://other.example', GAINED],
  ],
  'iam.workforcePools': [['sessionDuration', '900s', '3600s', GAINED]],
  'iam.policies.denypolicies': [
    ['rules', deny({ deniedPermissions: ['a/b.c', 'a/b.d'] }), deny(), OFF],
    ['rules', deny({ deniedPermissions: ['a/b.*'] }), deny(), OFF],
    ['rules', deny({ deniedPrincipals: ['principalSet://goog/public:all'] }), deny(), OFF],
    ['rules', deny(), deny({ exceptionPrincipals: ['bob'] }), OFF],
    ['rules', deny(), deny({ denialCondition: { expression: 'a' } }), OFF],
  ],
  'iam.accessPolicies': [
    ['details.rules', accessRule('DENY', { principals: ['ann', 'bob'] }), accessRule('DENY'), OFF],
    ['details.rules', accessRule('ALLOW', { excludedPrincipals: ['bob'] }), accessRule('ALLOW'), GAINED],
  ],
  'iam.policyBindings': [
    ['condition.expression', null, 'a', OFF, { target: { principalSet: 'all' } }],
    ['condition.expression', 'a', null, OFF, { target: { resource: 'one' } }],
  ],
  'orgpolicy.policies': [
    ['spec.rules', [{ enforce: true }], [{ enforce: false }], OFF],
    ['spec.rules', [{ enforce: true }], [{ enforce: false, ...when('tagged') }, { enforce: true }], OFF],
    ['spec.rules', [{ values: { allowedValues: ['a'] } }], [{ values: { allowedValues: ['a', 'b'] } }], OFF],
    ['spec.rules', [{ values: { allowedValues: ['a'] } }], [{ allowAll: true }], OFF],
    ['spec.rules', [{ denyAll: true }], [{ values: { deniedValues: ['a'] } }], OFF],
    ['spec.rules', [{ values: { deniedValues: ['a', 'b'] } }], [{ values: { deniedValues: ['a'] } }], OFF],
  ],
  'orgpolicy.customConstraints': [
    ['condition', 'a || b', 'a', OFF, { actionType: 'DENY' }],
    ['condition', 'a', 'a || b', OFF, { actionType: 'ALLOW' }],
    ['methodTypes', ['CREATE', 'UPDATE'], ['CREATE'], OFF],
  ],
  'cloudidentity.groups.memberships': [
    ['roles', [{ name: 'MEMBER' }, { name: 'MANAGER' }], [{ name: 'MEMBER' }, { name: 'OWNER' }], GAINED],
    ['roles', [{ name: 'MEMBER', expiryDetail: { expireTime: '2030-01-01T00:00:00Z' } }], [{ name: 'MEMBER' }], GAINED],
  ],
  'accesscontextmanager.accessPolicies.accessLevels': [
    ['basic.conditions', [{ regions: ['DE'] }], [{ regions: ['DE', 'FR'] }], GAINED],
    ['basic.conditions', [{ regions: ['DE'], members: ['ann'] }], [{ regions: ['DE'] }], GAINED],
    ['basic.conditions', [{ requiredAccessLevels: ['a', 'b'] }], [{ requiredAccessLevels: ['a'] }], GAINED],
    ['basic.conditions', [{ regions: ['DE', 'FR'], negate: true }], [{ regions: ['DE'], negate: true }], GAINED],
  ],
  'accesscontextmanager.accessPolicies.servicePerimeters': [
    ['status.ingressPolicies', ingress({ identities: ['a'] }), ingress({ identities: ['a', 'b'] }), OFF],
    ['status.ingressPolicies', ingress({ identities: ['a'] }), ingress({ identityType: 'ANY_IDENTITY' }), OFF],
  ],
  'privilegedaccessmanager.entitlements': [['maxRequestDuration', '3600s', '7200s', GAINED]],
  'apikeys.keys': [['restrictions.serverKeyRestrictions.allowedIps', ['10.1.0.0/16'], null, GAINED]],
  'bigquery.datasets': [
    ['access', [reader], [reader, { view: table }], GAINED],
    ['access', [reader], [reader, { dataset: { dataset: { projectId: 'p', datasetId: 'd' } } }], GAINED],
    ['access', [reader], [{ ...reader, role: 'WRITER' }], GAINED],
    ['access', [{ ...reader, ...when('a') }], [reader], GAINED],
  ],
  'bigquery.datasets.tables.rowAccessPolicies': [['grantees', ['ann'], ['ann', 'bob'], GAINED]],
  'storage.buckets': [
    ['acl', [{ entity: 'allUsers', role: 'READER' }], [{ entity: 'allUsers', role: 'WRITER' }], PUBLIC],
    ['lifecycle.rule', remove({ age: 60 }), remove({ age: 7 }), EXPIRY],
    ['lifecycle.rule', remove({ age: 7, matchesPrefix: ['tmp/'] }), remove({ age: 7 }), EXPIRY],
    ['lifecycle.rule', remove({ numNewerVersions: 5 }), remove({ numNewerVersions: 2 }), EXPIRY],
    ['lifecycle.rule', remove({ createdBefore: '2020-01-01' }), remove({ createdBefore: '2021-01-01' }), EXPIRY],
  ],
  'artifactregistry.repositories': [['cleanupPolicies', cleanup('7200s'), cleanup('60s'), EXPIRY]],
  'logging.sinks': [
    ['exclusions', [{ filter: 'a AND b' }], [{ filter: 'a' }], OFF],
    ['exclusions', [{ filter: 'a', disabled: true }], [{ filter: 'a' }], OFF],
  ],
  'compute.instances': [
    ['serviceAccounts', [], account('admin'), GAINED],
    ['serviceAccounts', account('app', 'logging.write'), account('app', 'cloud-platform'), GAINED],
    ['serviceAccounts', account('app', 'devstorage.read_only'), account('app', 'devstorage.read_write'), GAINED],
    ['metadata.items', keys('ann:ssh-rsa A'), keys('ann:ssh-rsa A\neve:ssh-rsa B'), PUBLIC],
  ],
  'compute.projects.metadata': [['value', 'TRUE', 'FALSE', OFF, { key: 'enable-oslogin' }]],
  'compute.firewalls': [
    ['allowed', tcp('443'), tcp('80', '443'), PUBLIC, { sourceRanges: ANY }],
    ['allowed', tcp('8080'), tcp('8000-9000'), PUBLIC],
    ['sourceRanges', ['0.0.0.0/1'], ANY, PUBLIC, { allowed: tcp('22') }],
    ['targetTags', ['web'], ['web', 'db'], PUBLIC, { allowed: tcp('22'), sourceRanges: ANY }],
    ['allowed', tcp('443'), [{ IPProtocol: 'tcp' }], OFF, { sourceRanges: ['203.0.113.0/24'] }],
    ['denied', tcp('20-30'), tcp('22'), OFF],
  ],
  'compute.securityPolicies': [
    ['rules', [{ priority: 5, action: 'deny(403)' }], [{ priority: 9, action: 'deny(403)' }], OFF],
  ],
  'run.services': [
    ['invokerIamDisabled', false, true, PUBLIC],
    ['ingress', 'INGRESS_TRAFFIC_INTERNAL_ONLY', 'INGRESS_TRAFFIC_INTERNAL_LOAD_BALANCER', PUBLIC],
  ],
  'iam.workloadIdentityPools': [
    [
      'inlineTrustConfig.additionalTrustBundles',
      { a: { trustAnchors: [{ pemCertificate: 'one' }] } },
      { a: { trustAnchors: [{ pemCertificate: 'one' }, { pemCertificate: 'two' }] } },
      GAINED,
    ],
  ],
  'cloudscheduler.jobs': [['httpTarget.oidcToken.serviceAccountEmail', null, 'admin', GAINED]],
  'sqladmin.instances.users': [['databaseRoles', ['a'], ['a', 'b'], GAINED]],
  'container.clusters.nodePools': [['config.workloadMetadataConfig.mode', 'GKE_METADATA', 'GCE_METADATA', OFF]],
  'yandex.federation': [
    ['audiences', ['shop'], ['blog', 'shop'], GAINED],
    ['disabled', true, false, GAINED],
  ],
  'yandex.instance': [['service_account_id', '', 'aje1', GAINED]],
  'yandex.serverless_function': [['service_account_id', '', 'aje1', GAINED]],
  'yandex.postgresql_user': [
    ['permissions', ['a'], ['a', 'b'], GAINED],
    ['grants', [], ['mdb_admin'], GAINED],
    ['login', false, true, GAINED],
  ],
  'yandex.security_group': [['rules', open({ port: 443 }), open({ from_port: 1, to_port: 1000 }), PUBLIC]],
  'yandex.storage_bucket': [
    ['acl', 'public-read', 'public-read-write', PUBLIC],
    ['lifecycle_rules', [{ expiration: { days: 60 } }], [{ expiration: { days: 7 } }], EXPIRY],
    ['policy.Statement', statement('Allow', '*', 's3:GetObject'), statement('Allow', '*', 's3:*'), PUBLIC],
    [
      'policy.Statement',
      statement('Allow', '*', 'a', { Condition: { ip: 'x' } }),
      statement('Allow', '*', 'a'),
      PUBLIC,
    ],
    ['policy.Statement', statement('Allow', { User: 'a' }, 'a'), statement('Allow', { User: ['a', 'b'] }, 'a'), GAINED],
    ['policy.Statement', statement('Deny', '*', ['a', 'b']), statement('Deny', '*', 'a'), OFF],
  ],
};

const ROWS = Object.entries(EDITS).flatMap(([kind, edits]) =>
  edits.map(([path, narrow, wide, danger, others = {}]) => ({ kind, path, narrow, wide, danger, others })),
);

test.each(ROWS)('$kind: $path from $narrow to $wide is a danger, and the way back is none', (row) => {
  const { kind, path, danger, others } = row;
  const sideWith = (value: Json) => ({ name: 'x', ...others, ...at(path, value) });
  const [less, more] = [sideWith(row.narrow), sideWith(row.wide)];
  expect([names(kind, less, more), names(kind, more, less), names(kind, more, more)]).toEqual([[danger], [], []]);
});

test.each<[string, JsonObject, DangerKind[], DangerKind[]]>([
  ['iam.roles', { includedPermissions: ['a'] }, [], []],
  ['iam.policies.denypolicies', { rules: deny() }, [], [OFF]],
  ['iam.workloadIdentityPools.providers', { attributeCondition: 'a' }, [], []],
  ['iam.workloadIdentityPools.providers', { disabled: false }, [GAINED], []],
  ['orgpolicy.policies', at('spec.rules', [{ enforce: true }]), [], [OFF]],
  ['orgpolicy.policies', at('spec.rules', [{ enforce: false }]), [OFF], []],
  ['cloudidentity.groups.memberships', at('preferredMemberKey.id', 'ann@acme.example'), [GAINED], []],
  ['compute.firewalls', { denied: tcp('22') }, [], [OFF]],
  ['compute.instances', { serviceAccounts: account('app') }, [], []],
  ['compute.projects.metadata', { key: 'enable-oslogin', value: 'TRUE' }, [], [OFF]],
])('%s with %j has %j when it comes, and %j when it goes', (kind, fields, comes, goes) => {
  expect([names(kind, {}, fields), names(kind, fields, {})]).toEqual([comes, goes]);
});

test('a value that only widens is not among those that a first baseline accepts, which a digest covers', () => {
  const live = { name: 'x', nat: true, service_account_id: 'aje1' };
  const found = dangerousValues(undeclaredAmong(live)({}), { catalogue: yandexCatalogue, resourceType: 'instance' });
  expect(found.map(({ path }) => path)).toEqual(['nat']);
});
