import { describe, expect, it } from 'vitest';
import { REDACTED } from '../../../../../src/core/values/redaction-marks.ts';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { applied, merging } from '../../support/merging.ts';

const RUN = 'run.services';
const running = (...containers: JsonObject[]) => ({ template: { containers } });
const DEPLOYED = { '@create_only': ['template.containers.image'] };
const PRUNE = { prunes: true };

describe('a repeated element of a set', () => {
  const [on, all, none] = [{ enforce: true }, { allowAll: true }, { denyAll: true }];
  const policy = (rules: JsonObject[], more = {}) => ({ spec: { rules, ...more } });

  it.each([
    ['stays live beside a new element', [on, on], [on, all], [on, all, on], [[null, all]]],
    ['is not sent beside a new element', [on], [on, on, all], [on, all], [[null, all]]],
    [
      'is shown as often as it goes',
      [on, on, all],
      [all],
      [all],
      [
        [on, null],
        [on, null],
      ],
    ],
    [
      'is not edited unseen',
      [on, on],
      [{ ...on, ...none }],
      [{ ...on, ...none }],
      [
        [on, null],
        [null, true],
      ],
    ],
  ])('%s', async (_, live, declared, rules, diff) => {
    const { sent, leaves } = await merging('orgpolicy.policies', policy(declared), policy(live));
    expect(sent[0]?.body).toMatchObject(policy(rules));
    expect(leaves.map(({ actual, desired }) => [actual, desired])).toEqual(diff);
  });

  it('is no change, and stays when another field changes', async () => {
    const inheriting = policy([on], { inheritFromParent: true });
    const { sent, changes } = await merging('orgpolicy.policies', inheriting, policy([on, on]));
    expect(changes).toEqual({ 'spec.inheritFromParent': [null, true] });
    expect(sent[0]?.body).toMatchObject(policy([on, on]));
  });

  it('is not a second secret, although both are hidden alike', async () => {
    const [declared, live] = [[REDACTED, REDACTED], ['X-One: 1']].map((list) => ({ customRequestHeaders: list }));
    const { changes } = await merging('compute.backendServices', declared ?? {}, live ?? {});
    expect(Object.keys(changes)).toEqual(['customRequestHeaders']);
  });
});

describe('lists', () => {
  it.each([
    { serviceAccounts: [{ email: 'a' }, { email: 'b' }] },
    { networkInterfaces: [{ name: 'nic0', accessConfigs: [{ name: 'a' }, { name: 'b' }] }] },
  ])('sends no part of %j to a machine, whose methods take one element', async (declared) => {
    const live = { status: 'TERMINATED', networkInterfaces: [{ name: 'nic0' }] };
    const codes = ['UNSUPPORTED', 'OUT_OF_SERVICE'];
    expect(await merging('compute.instances', declared, live)).toMatchObject({ sent: [], codes });
  });

  it('gives each container its own image when a sidecar comes first', async () => {
    const proxy = { name: 'proxy', image: 'proxy:1' };
    const declared = { ...running(proxy, { name: 'app', image: 'app:1' }), ...DEPLOYED };
    const { changes, sent, shown } = await merging(RUN, declared, running({ name: 'app', image: 'app:57' }));
    expect(changes).toEqual({ 'template.containers[proxy]': [null, proxy] });
    for (const [request] of [sent, shown])
      expect(request?.body).toMatchObject(running(proxy, { name: 'app', image: 'app:57' }));
  });

  it('sends the undeclared members of an element, and shows them nowhere', async () => {
    const env = [{ name: 'MODE', value: 'theirs' }];
    const { sent, shown, seen } = await merging(RUN, running({ image: 'b' }), running({ image: 'a', env }));
    expect(sent[0]?.body).toMatchObject(running({ image: 'b', env }));
    expect(
      JSON.stringify([shown, seen.actual, seen.change.diff, seen.change.leaves, seen.change.normalized]),
    ).not.toContain('theirs');
  });

  it.each([
    ['a deployed image', DEPLOYED, { image: 'app:57' }, true],
    ['an undeclared member', {}, { image: 'app:0', args: ['x'] }, true],
    ['nothing', {}, { image: 'app:0' }, false],
    ['a member of an unchanged element', {}, { image: 'app:1', args: ['x'] }, false],
  ])('blocks a doubtful match that would carry %s: %j %j %s', async (_, more, live, isBlocked) => {
    const { codes } = await merging(
      RUN,
      { ...running({ image: 'proxy:1' }, { image: 'app:1' }), ...more },
      running(live),
    );
    expect(codes.includes('DOUBTFUL_MATCH')).toBe(isBlocked);
  });

  it("keeps other people's elements of a shared list, and removes the one that left the playbook", async () => {
    const ranges = (...names: string[]) => ({ secondaryIpRanges: names.map((rangeName) => ({ rangeName })) });
    const edit = (declared: JsonObject, more = {}) =>
      merging('compute.subnetworks', declared, ranges('a', 'gke', 'b'), applied(ranges('a', 'b'), more));
    expect((await edit(ranges('a'))).sent[0]?.body).toMatchObject(ranges('a', 'gke'));
    expect((await edit({})).dropped).toEqual([
      { path: 'secondaryIpRanges', actual: ranges('a', 'b').secondaryIpRanges },
    ]);
    expect((await edit({}, PRUNE)).sent[0]?.body).toMatchObject(ranges('gke'));
  });

  it('leaves nothing of a keyless element that another one replaces', async () => {
    const rule = (action: JsonObject) => ({ lifecycle: { rule: [{ action, condition: { age: 9 } }] } });
    const before = rule({ type: 'SetStorageClass', storageClass: 'ARCHIVE' });
    const { next } = await merging('storage.buckets', rule({ type: 'Delete' }), before, applied(before));
    expect(next).toEqual(rule({ type: 'Delete' }));
  });
});

describe('dropped fields', () => {
  const app = { name: 'app', image: 'a' };
  const before = running({ ...app, args: ['-v'] });
  const path = 'template.containers[app].args';

  it('stay, are remembered, and go with a later prune', async () => {
    const first = await merging(RUN, running(app), before, applied(before));
    expect(first).toMatchObject({ leaves: [], dropped: [{ path, actual: ['-v'] }], codes: ['FIELD_DROPPED'] });
    const later = await merging(RUN, running(app), before, applied(running(app), { memory: first.memory, ...PRUNE }));
    expect([later.changes, later.next, later.memory]).toEqual([{ [path]: [[REDACTED], null] }, running(app), {}]);
  });

  it('are never pruned if 0.2.0 applied them, also after a newer fact', async () => {
    const first = await merging(RUN, running(app), before, applied(before, { memory: undefined, ...PRUNE }));
    const later = await merging(RUN, running(app), before, applied(running(app), { memory: first.memory, ...PRUNE }));
    for (const merged of [first, later]) expect(merged).toMatchObject({ leaves: [], dropped: [{ path }] });
  });

  it.each([
    ['create_only names it', { '@create_only': ['template.containers.args'] }, {}],
    ['another stack applied it', {}, { isOurs: false }],
  ])('are let go if %s', async (_, more, history) => {
    const merged = await merging(RUN, { ...running(app), ...more }, before, applied(before, { ...PRUNE, ...history }));
    expect(merged).toMatchObject({ leaves: [], dropped: [] });
  });

  it("are pruned without other people's members of their object", async () => {
    const live = { annotations: { ours: '1', theirs: '2' } };
    const { sent } = await merging(RUN, {}, live, applied({ annotations: { ours: '1' } }, PRUNE));
    expect(sent[0]?.body).toHaveProperty('annotations', { theirs: '2' });
  });

  it.each<[string, JsonObject]>([
    ['sqladmin.instances', { settings: { deletionProtectionEnabled: true } }],
    ['sqladmin.instances', { settings: { backupConfiguration: { enabled: true } } }],
    ['storage.buckets', { retentionPolicy: { retentionPeriod: '60' } }],
    ['storage.buckets', { location: 'EU' }],
    ['pubsub.topics', { kmsKeyName: 'k' }],
    ['compute.firewalls', { sourceRanges: ['10.0.0.0/8'] }],
  ])('survive a prune on %s: %j', async (kind, fields) => {
    expect(await merging(kind, {}, fields, applied(fields, PRUNE))).toMatchObject({ sent: [], dropped: [{}] });
  });

  it('are cleared at once for a declared alternative', async () => {
    const tcp = { type: 'TCP', tcpHealthCheck: {} };
    const http = { type: 'HTTP', httpHealthCheck: { port: 80 } };
    const { sent, changes } = await merging('compute.healthChecks', http, tcp, applied(tcp));
    expect(sent[0]?.body).toMatchObject({ ...http, tcpHealthCheck: null });
    expect(changes).toHaveProperty('tcpHealthCheck', [{}, null]);
  });
});

it('compares an unanswered field with its last applied value', async () => {
  const plan = (ttl: string) => merging('secretmanager.secrets', { ttl }, {}, applied({ ttl: '60s' }));
  expect((await plan('60s')).changes).toEqual({});
  expect((await plan('90s')).changes).toEqual({ ttl: ['60s', '90s'] });
});

it('does not say that Google changed a size that the playbook has edited', async () => {
  const sized = (targetSize: number) => ({ targetSize });
  const live = { ...sized(2), status: { autoscaler: 'web' } };
  const { seen } = await merging('compute.instanceGroupManagers', sized(5), live, applied(sized(2)));
  expect(seen.warnings.map(({ detail }) => detail)).toEqual([
    'targetSize stays 2, and the declared value is not sent: Google sets it (autoscaler).',
  ]);
});

it('keeps a disk that Google has grown, with a note', async () => {
  const sized = (dataDiskSizeGb: string, tier: string) => ({
    settings: { dataDiskSizeGb, tier, storageAutoResize: true },
  });
  const { changes, sent, codes } = await merging('sqladmin.instances', sized('20', 'b'), sized('76', 'a'));
  expect([changes, codes]).toEqual([{ 'settings.tier': ['a', 'b'] }, ['FIELD_MOVED']]);
  expect(sent[0]?.body).toMatchObject(sized('76', 'b'));
});

it("does not send Cloud Run's revision name back", async () => {
  const live = { template: { revision: 'web-2', timeout: '1s' } };
  const { sent } = await merging(RUN, { template: { timeout: '2s' } }, live);
  expect(sent[0]?.body).toHaveProperty('template', { timeout: '2s' });
});

it.each([
  ['203.0.113.7', []],
  ['203.0.113.8', ['IPAddress']],
])('resolves a named address before comparing it with %s', async (IPAddress, fixed) => {
  const { seen } = await merging('compute.forwardingRules', { IPAddress: 'global/addresses/web' }, { IPAddress });
  expect(seen.change.fixed).toEqual(fixed);
});

it.each<[JsonObject, boolean]>([
  [{ state: 'FAILED' }, true],
  [{ status: 'ERROR' }, true],
  [{ terminalCondition: { type: 'Ready', state: 'CONDITION_FAILED' } }, true],
  [{ status: { conditions: [{ type: 'Ready', status: 'False' }] } }, true],
  [{ state: 'ACTIVE', conditions: [{ type: 'Retry', status: 'False' }] }, false],
])('warns of the state %j: %s', async (live, warns) => {
  expect((await merging(RUN, {}, live)).codes.includes('FAILED_STATE')).toBe(warns);
});

it.each([
  [RUN, 'description', 'yes'],
  ['compute.firewalls', 'network', 'no'],
  ['workflows.workflows', 'description', 'unknown'],
])('says whether %s can change its %s: %s', async (kind, key, changeable) => {
  expect((await merging(kind, { [key]: 'b' }, { [key]: 'a' })).leaves).toMatchObject([{ changeable }]);
});

it.each([
  ['runtimeVersion', ['FIELD_UNLISTED']],
  ['description', []],
])("warns only if the update method's own list lacks %s", async (key, codes) => {
  expect((await merging('tpu.nodes', { [key]: 'b' }, { [key]: 'a' })).codes).toEqual(codes);
});

describe('empty values', () => {
  const packages = (pypiPackages: JsonObject) => ({ config: { softwareConfig: { pypiPackages } } });

  it.each<[string, string, JsonObject, JsonObject]>([
    ['composer.environments', 'config.softwareConfig.pypiPackages.numpy', packages({ numpy: '' }), packages({})],
    ['bigtableadmin.instances.tables', 'columnFamilies.b', { columnFamilies: { b: {} } }, { columnFamilies: {} }],
  ])("count in a map's entry: %s %s", async (kind, path, withEntry, without) => {
    expect(Object.keys((await merging(kind, withEntry, without, applied(without))).changes)).toEqual([path]);
    expect((await merging(kind, withEntry, withEntry)).leaves).toEqual([]);
    expect((await merging(kind, without, withEntry, applied(withEntry))).dropped).toMatchObject([{ path }]);
  });

  it('are sent once as a new object, which may turn on its defaults', async () => {
    const declared = { retryPolicy: {} };
    const { changes, sent } = await merging('pubsub.subscriptions', declared, {}, applied({}));
    expect(changes).toEqual({ retryPolicy: [null, {}] });
    expect(sent).toMatchObject([{ body: { subscription: declared } }]);
    for (const past of [applied(declared), { ...applied({}), isWritten: true }])
      expect((await merging('pubsub.subscriptions', declared, {}, past)).leaves).toEqual([]);
  });
});

describe('variables and arguments', () => {
  const variables = (environmentVariables: JsonObject) => ({ serviceConfig: { environmentVariables } });

  it.each<[JsonObject, JsonObject]>([
    [{ TOPIC: 'projects/p/topics/a' }, { TOPIC: 'a' }],
    [{ RULER: '*****' }, { RULER: '-----' }],
    [{ etag: 'a' }, { etag: 'b' }],
    [{}, { PROXY: '' }],
    [{ BACKUP_BUCKET: 'a' }, {}],
  ])('differ letter by letter: %j and %j', async (before, after) => {
    const live = variables(before);
    const { leaves } = await merging('cloudfunctions.functions', variables(after), live, applied(live, PRUNE));
    expect(leaves).toHaveLength(1);
  });

  it('may be left out of the answer once they were sent empty', async () => {
    const empty = variables({ PROXY: '' });
    for (const past of [applied(empty), { ...applied({}), isWritten: true }])
      expect((await merging('cloudfunctions.functions', empty, variables({}), past)).leaves).toEqual([]);
  });

  it('are no references', async () => {
    const { leaves } = await merging(RUN, running({ args: ['projects/p/topics/a'] }), running({ args: ['a'] }));
    expect(leaves).toHaveLength(1);
  });

  it('of other people are not in the result of a step', async () => {
    const { seen } = await merging(
      'cloudfunctions.functions',
      variables({ A: 'ours' }),
      variables({ A: 'ours', B: 'b' }),
    );
    expect(seen.resource).toEqual(variables({ A: 'ours', B: REDACTED }));
  });
});

it('keeps hiding a secret after the step has let go of it', async () => {
  const pushing = (pushEndpoint: string) => ({ pushConfig: { pushEndpoint } });
  const [declared, live] = [{ '@create_only': ['pushConfig'] }, pushing('https://a.example/canary')];
  const { memory } = await merging('pubsub.subscriptions', declared, live, applied(pushing(REDACTED)));
  const later = await merging('pubsub.subscriptions', declared, live, applied(declared, { memory, ...PRUNE }));
  expect(later).toMatchObject({ leaves: [], dropped: [], memory, seen: { resource: pushing(REDACTED) } });
});

it.each([
  [['proxy:1', 'app:1'], true],
  [['app:1', 'proxy:1'], false],
])('doubts edited containers without names only if they changed places: %j', async (images, isBlocked) => {
  const containers = (names: string[], flag: string) => running(...names.map((image) => ({ image, args: [flag] })));
  const { codes } = await merging(
    RUN,
    { ...containers(images, '-v'), ...DEPLOYED },
    containers(['app:57', 'proxy:3'], '-q'),
    applied(containers(['app:1', 'proxy:1'], '-q')),
  );
  expect(codes.includes('DOUBTFUL_MATCH')).toBe(isBlocked);
});

it.each<[string, string, JsonObject, JsonObject]>([
  [
    'container.clusters.nodePools',
    'initialNodeCount',
    { initialNodeCount: 3 },
    { initialNodeCount: 9, autoscaling: { enabled: true } },
  ],
  [
    'spanner.instances',
    'nodeCount',
    { nodeCount: 3, autoscalingConfig: null },
    { nodeCount: 9, autoscalingConfig: { autoscalingLimits: { maxNodes: 9 } } },
  ],
  [
    'sqladmin.instances',
    'settings.dataDiskSizeGb',
    { settings: { dataDiskSizeGb: 3, storageAutoResize: false } },
    { settings: { dataDiskSizeGb: 9, storageAutoResize: true } },
  ],
])('%s: shows the change of %s once Google stops moving it', async (kind, path, declared, live) => {
  expect((await merging(kind, declared, live, applied(live, PRUNE))).changes[path]).toEqual([9, 3]);
});
