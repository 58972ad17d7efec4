import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';

const ANY = ['0.0.0.0/0'];
const SSH = [{ IPProtocol: 'tcp', ports: ['22'] }];
const DELETE_OLD = { action: { type: 'Delete' }, condition: { age: 30 } };
const armor = (action: string) => ({ rules: [{ priority: 9, action, match: { config: { srcIpRanges: ANY } } }] });
const backups = (enabled: boolean) => ({ settings: { backupConfiguration: { enabled } } });

const told = (kind: string, before: JsonObject, after: JsonObject) =>
  googleCatalogue.dangersOf(kind, before, after).map(({ kind, text }) => `${kind}: ${text}`);

describe('an allow rule that loses its ports', () => {
  const PARTNER = ['203.0.113.0/24'];
  type Form = (protocol: string, ports: JsonObject, ranges: string[], more: JsonObject) => JsonObject;
  const vpc: Form = (protocol, ports, ranges, more) => ({
    sourceRanges: ranges,
    allowed: [{ IPProtocol: protocol, ...ports }],
    ...more,
  });
  const rule: Form = (protocol, ports, ranges, more) => ({
    priority: 9,
    action: 'allow',
    match: { srcIpRanges: ranges, layer4Configs: [{ ipProtocol: protocol, ...ports }] },
    ...more,
  });
  const policy: Form = (...words) => ({ rules: [rule(...words)] });

  describe.each([
    ['compute.firewalls', vpc],
    ['compute.firewallPolicies.rules', rule],
    ['compute.firewallPolicies', policy],
  ])('in %s', (kind, form) => {
    const OFF = [/^protection-off: (it|rule 9) now allows every tcp port$/];

    it.each<[string, JsonObject, string[], JsonObject, RegExp[]]>([
      ['tcp', {}, PARTNER, {}, OFF],
      ['6', { ports: [] }, PARTNER, {}, OFF],
      ['all', {}, PARTNER, {}, [/^protection-off: (it|rule 9) now allows every protocol and port$/]],
      ['tcp', {}, ANY, { direction: 'EGRESS' }, OFF],
      ['tcp', {}, ANY, {}, [/^public-access/]],
      ['tcp', {}, PARTNER, { disabled: true }, []],
      ['tcp', { ports: ['443', '80'] }, PARTNER, {}, []],
      ['icmp', {}, PARTNER, {}, []],
    ])('to %s %j from %j %j', (protocol, ports, ranges, more, expected) => {
      const [before, after] = [form('tcp', { ports: ['443'] }, ranges, more), form(protocol, ports, ranges, more)];
      expect(told(kind, before, after)).toEqual(expected.map((text) => expect.stringMatching(text)));
      expect(told(kind, after, after)).toEqual([]);
    });
  });

  it('is no danger in a rule that denies', () => {
    const denying = (ports: JsonObject) => rule('tcp', ports, PARTNER, { action: 'deny' });
    expect(told('compute.firewallPolicies.rules', denying({ ports: ['443'] }), denying({}))).toEqual([]);
  });
});

describe('a rule that loses its targets', () => {
  const OFFICE = ['10.0.0.0/8'];
  const vpc = (sourceRanges: string[], more: JsonObject) => ({ sourceRanges, allowed: SSH, ...more });
  const rule = (srcIpRanges: string[], more: JsonObject) => ({
    priority: 9,
    action: 'allow',
    match: { srcIpRanges, layer4Configs: [{ ipProtocol: 'tcp', ports: ['22'] }] },
    ...more,
  });
  const policy = (ranges: string[], more: JsonObject) => ({ rules: [rule(ranges, more)] });
  const kindsOf = (...words: Parameters<typeof told>) => told(...words).map((text) => text.replace(/:.*/, ''));

  describe.each<readonly [string, string, (ranges: string[], more: JsonObject) => JsonObject]>([
    ['compute.firewalls', 'targetTags', vpc],
    ['compute.firewalls', 'targetServiceAccounts', vpc],
    ...['targetServiceAccounts', 'targetSecureTags', 'targetResources', 'targetForwardingRules'].flatMap((list) => [
      ['compute.firewallPolicies.rules', list, rule] as const,
      ['compute.firewallPolicies', list, policy] as const,
    ]),
  ])('in %s, by %s', (kind, list, form) => {
    const denying = kind === 'compute.firewalls' ? { allowed: [], denied: SSH } : { action: 'deny' };

    it.each<[string[], JsonObject, string[]]>([
      [OFFICE, {}, ['role-gained']],
      [ANY, {}, ['public-access']],
      [ANY, { destinationRanges: OFFICE }, ['public-access']],
      [ANY, { direction: 'EGRESS', destinationRanges: ANY }, ['role-gained']],
      [OFFICE, { disabled: true }, []],
      [OFFICE, denying, []],
    ])('from %j with %j has the dangers %j', (ranges, more, expected) => {
      const limited = form(ranges, { ...more, [list]: ['web', 'db'] });
      for (const rest of [{}, { [list]: [] }, { [list]: null }])
        expect(kindsOf(kind, limited, form(ranges, { ...more, ...rest }))).toEqual(expected);
      expect(kindsOf(kind, form(ranges, more), limited)).not.toContain('role-gained');
      expect(kindsOf(kind, limited, form(ranges, { ...more, [list]: ['web'] }))).not.toContain('role-gained');
    });
  });

  it('is no danger while targets of another sort take their place', () => {
    const [before, after] = [vpc(OFFICE, { targetTags: ['web'] }), vpc(OFFICE, { targetServiceAccounts: ['a@b.c'] })];
    expect(told('compute.firewalls', before, after)).toEqual([]);
  });
});

describe('an update', () => {
  it.each<[string, JsonObject, JsonObject, ...string[]]>([
    ['compute.firewalls', { sourceRanges: ANY }, { sourceRanges: ANY }],
    [
      'compute.firewalls',
      { sourceRanges: ANY, allowed: [{ IPProtocol: 'icmp' }] },
      { sourceRanges: ANY, allowed: SSH },
      'public-access: sourceRanges "0.0.0.0/0", allowed [{ IPProtocol: tcp, ports: ["22"] }]',
    ],
    [
      'compute.firewalls',
      { sourceRanges: ['10.0.0.0/8'] },
      { sourceRanges: ['128.0.0.0/1', '::0/0'] },
      'public-access: sourceRanges "128.0.0.0/1"',
      'public-access: sourceRanges "::0/0"',
    ],
    [
      'compute.firewalls',
      { sourceRanges: ANY, allowed: SSH, targetTags: ['bastion'] },
      { sourceRanges: ANY, allowed: SSH },
      'public-access: it opens every machine of the network',
    ],
    [
      'compute.firewalls',
      { sourceRanges: ANY, allowed: SSH, targetTags: ['bastion'] },
      { sourceRanges: ANY, allowed: SSH, targetServiceAccounts: ['bastion@acme.example'] },
    ],
    [
      'pubsub.subscriptions',
      { expirationPolicy: {} },
      { expirationPolicy: { ttl: '86400s' } },
      'data-expiry: expirationPolicy.ttl becomes "86400s", which deletes data',
    ],
    ['compute.firewalls', {}, { sourceRanges: ANY, denied: SSH }],
    ['compute.firewalls', {}, { sourceRanges: ANY, disabled: true }],
    [
      'compute.firewalls',
      { denied: SSH },
      { denied: SSH, disabled: true },
      'protection-off: the rule no longer denies',
    ],
    ['compute.securityPolicies', {}, armor('deny(403)')],
    [
      'compute.securityPolicies',
      armor('deny(403)'),
      armor('allow'),
      'public-access: rules.match.config.srcIpRanges "0.0.0.0/0"',
      'protection-off: rule 9 no longer denies',
    ],
    ['compute.instances', {}, { networkInterfaces: [{ accessConfigs: [] }] }],
    ['compute.instances', { deletionProtection: true }, {}, 'protection-off: deletionProtection is turned off'],
    ['compute.instanceGroupManagers', {}, { targetSize: 0 }, 'stopped-workload: targetSize becomes 0, which stops it'],
    [
      'compute.instances',
      { status: 'RUNNING' },
      { status: 'TERMINATED' },
      'stopped-workload: status becomes TERMINATED, which stops it',
    ],
    [
      'compute.instances',
      { status: 'RUNNING' },
      { status: 'SUSPENDED' },
      'stopped-workload: status becomes SUSPENDED, which stops it',
    ],
    [
      'alloydb.clusters.instances',
      { activationPolicy: 'ALWAYS' },
      { activationPolicy: 'NEVER' },
      'stopped-workload: activationPolicy becomes NEVER, which stops it',
    ],
    [
      'appengine.apps',
      { servingStatus: 'SERVING' },
      { servingStatus: 'USER_DISABLED' },
      'stopped-workload: servingStatus becomes USER_DISABLED, which stops it',
    ],
    [
      'appengine.apps.services.versions',
      { servingStatus: 'SERVING' },
      { servingStatus: 'STOPPED' },
      'stopped-workload: servingStatus becomes STOPPED, which stops it',
    ],
    [
      'cloudscheduler.jobs',
      { state: 'ENABLED' },
      { state: 'PAUSED' },
      'stopped-workload: state becomes PAUSED, which stops it',
    ],
    [
      'cloudtasks.queues',
      { state: 'RUNNING' },
      { state: 'PAUSED' },
      'stopped-workload: state becomes PAUSED, which stops it',
    ],
    ['compute.instances', { status: 'SUSPENDED' }, { status: 'TERMINATED' }],
    ['sqladmin.instances', backups(false), backups(true)],
    [
      'sqladmin.instances',
      backups(true),
      backups(false),
      'protection-off: settings.backupConfiguration.enabled is turned off',
    ],
    [
      'storage.buckets',
      { iamConfiguration: { publicAccessPrevention: 'enforced' } },
      { iamConfiguration: { publicAccessPrevention: 'inherited' } },
      'public-access: publicAccessPrevention is no longer enforced',
    ],
    ['storage.buckets', { lifecycle: { rule: [DELETE_OLD] } }, { lifecycle: { rule: [DELETE_OLD] } }],
    [
      'storage.buckets',
      {},
      { lifecycle: { rule: [DELETE_OLD, { action: { type: 'SetStorageClass' } }] } },
      'data-expiry: lifecycle.rule gains { action: { type: Delete }, condition: { age: 30 } }, which deletes data',
    ],
    ['logging.buckets', { retentionDays: 30 }, { retentionDays: 400 }],
    [
      'logging.buckets',
      { retentionDays: 400 },
      { retentionDays: 30 },
      'data-expiry: retentionDays becomes 30, which deletes data',
    ],
    ['logging.sinks', {}, { disabled: true }, 'protection-off: disabled becomes true'],
    ['secretmanager.secrets', { expireTime: '2030-01-01T00:00:00Z' }, { expireTime: '2031-01-01T00:00:00Z' }],
    ['pubsub.topics', {}, { sourceRanges: ANY }],
    ['no.such.kind', {}, { sourceRanges: ANY }],
  ])('of %s from %j to %j', (kind, before, after, ...expected) => {
    expect(told(kind, { name: 'a', ...before }, { name: 'a', ...after })).toEqual(expected);
  });
});

it('reports only openings for a create, and nothing for a delete', () => {
  const fields = {
    settings: { activationPolicy: 'NEVER', deletionProtectionEnabled: true, ipConfiguration: { ipv4Enabled: true } },
  };
  expect(googleCatalogue.dangersOf('sqladmin.instances', {}, fields)).toEqual([
    {
      kind: 'public-access',
      path: 'settings.ipConfiguration.ipv4Enabled',
      text: 'settings.ipConfiguration.ipv4Enabled true',
      subject: 'settings.ipConfiguration.ipv4Enabled',
      inShort: 'settings.ipConfiguration.ipv4Enabled: true',
    },
  ]);
  expect(told('sqladmin.instances', fields, {})).toEqual([]);
});

it("knows Yandex's kinds", () => {
  const rules = ['ingress', 'egress'].map((direction) => ({ direction, cidr: ANY[0] ?? '', port: direction.length }));
  const texts = (kind: string, after: JsonObject) => yandexCatalogue.dangersOf(kind, {}, after).map(({ text }) => text);
  expect(texts('security_group', { rules })).toEqual(['rules.cidr "0.0.0.0/0", port 7']);
  expect(texts('instance', { nat: true, address_id: 'e9b' })).toEqual(['it has an external address']);
  expect(texts('instance', { nat: false })).toEqual([]);
});

it.each<[string, JsonObject, string | null]>([
  ['binding', { resource: 'projects/a', role: 'READER', member: 'allUsers' }, 'projects/a'],
  ['storage.buckets', { acl: [{ role: 'READER', entity: 'allUsers' }] }, null],
  ['bigquery.datasets', { access: [{ role: 'READER', iamMember: 'allUsers' }] }, null],
])('finds the grants of %s', (kind, fields, resource) => {
  expect(googleCatalogue.grantsIn(kind, fields)).toEqual([
    { member: 'allUsers', role: 'READER', resource, condition: null, isPublic: true },
  ]);
});

it.each([
  ['logging.buckets', { retentionDays: 30 }, { retentionDays: 7 }, ['data-expiry']],
  ['logging.buckets', { retentionDays: 30 }, { retentionDays: 90 }, []],
  ['logging.buckets', { locked: false }, { retentionDays: 30 }, []],
  ['logging.sinks', { filter: 'x' }, { exclusions: [{ name: 'audit', filter: 'y' }] }, ['protection-off']],
  ['compute.disks', { resourcePolicies: ['daily', 'weekly'] }, { resourcePolicies: ['weekly'] }, ['protection-off']],
  ['compute.disks', { resourcePolicies: ['daily'] }, { resourcePolicies: ['weekly', 'daily'] }, []],
  ['secretmanager.secrets', { expireTime: '#0a1b2c3d' }, { expireTime: '2030-01-01T00:00:00Z' }, ['data-expiry']],
])('%s from %j to %j is %j', (kind, before, after, kinds) => {
  expect(googleCatalogue.dangersOf(kind, before, after).map((danger) => danger.kind)).toEqual(kinds);
});
