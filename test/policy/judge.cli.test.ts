// Resources that agree in the fields that a policy reads share its answer. No other two may.
import { expect, it } from 'vitest';
import { google, type Step } from '../support/cloud/playbooks.ts';
import {
  bucket,
  EU_ONLY,
  ensure,
  findings,
  openEmptyShop,
  PROJECT,
  policy,
  setPolicies,
} from '../support/scenes/policies.ts';
import { withBucket } from './support/bucket.ts';

const firewall = (step: string, input: object) =>
  ensure(step, 'compute.firewalls', { network: 'main', allowed: [{ IPProtocol: 'tcp' }], ...input });
const ring = (step: string, location: string) =>
  google(step, 'cloudkms.keyRings.ensure', { name: `projects/${PROJECT}/locations/${location}/keyRings/${step}` });
const inLabels = (step: string, team: string) => bucket(step, { labels: { team } });

it.each<[string, string, string, readonly Step[]]>([
  [
    'a nested field',
    'storage.buckets',
    "resource.labels.team == 'x'",
    [inLabels('a', 'w'), inLabels('b', 'x'), inLabels('c', 'w')],
  ],
  [
    'a default that another field decides',
    'compute.firewalls',
    "'0.0.0.0/0' in resource.sourceRanges",
    [firewall('a', { sourceTags: ['web'] }), firewall('b', {}), firewall('c', { sourceTags: ['web'] })],
  ],
  [
    'a field that is set to its default',
    'storage.buckets',
    'has(resource.storageClass)',
    [bucket('a'), bucket('b', { storageClass: 'STANDARD' }), bucket('c')],
  ],
  ['a field in brackets', 'storage.buckets', "resource['name'] == 'acme-b'", [bucket('a'), bucket('b'), bucket('c')]],
  [
    'the whole resource',
    'storage.buckets',
    "[resource].exists(one, one.name == 'acme-b')",
    [bucket('a'), bucket('b'), bucket('c')],
  ],
  [
    'the step',
    'cloudkms.keyRings',
    "step.location == 'us'",
    [ring('a', 'europe'), ring('b', 'us'), ring('c', 'europe')],
  ],
])('tells resources apart by %s', async (_, kind, condition, steps) => {
  const cloud = await openEmptyShop();
  setPolicies(cloud, [policy('rule', `google.${kind}`, condition)]);
  cloud.write({ steps });
  expect(findings((await cloud.plan('--offline')).plan)).toEqual(['b VIOLATED rule']);
});

it('reports a shared answer at each step, and exempts only the named one', async () => {
  const cloud = await openEmptyShop();
  const exempt = [{ policy: 'rule', urn: '*acme-b', reason: 'It is old.' }];
  setPolicies(cloud, [policy('rule', 'google.storage.buckets', "resource.location == 'US'")], { exempt });
  cloud.write({ steps: [bucket('a'), bucket('b'), bucket('c')] });
  expect(findings((await cloud.plan('--offline')).plan)).toEqual([
    'a VIOLATED rule',
    'b exempted rule',
    'c VIOLATED rule',
  ]);
});

it('judges the live resources, by the policies of their stacks', async () => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [bucket('logs')], defaults: { stack: 'prod' } });
  await cloud.converge();
  const violationsUnder = async (more: object, config: object = {}) => {
    const rule = policy('no-temp', 'google.storage.buckets', "'temp' in resource.labels", more);
    setPolicies(cloud, [rule], { policies: [], stacks: { prod: { policies: ['policies/all.yaml'] } }, ...config });
    const { code, stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json']);
    return [code, JSON.parse(stdout).violations];
  };
  expect(await violationsUnder({})).toEqual([0, []]);
  await cloud.outOfBand('PATCH', '/storage/v1/b/acme-logs', { labels: { temp: 'yes' } });
  const violation = { urn: 'google:storage:buckets:b/acme-logs', code: 'POLICY_VIOLATED', policy: 'no-temp' };
  expect(await violationsUnder({})).toMatchObject([2, [violation]]);
  for (const format of ['human', 'ndjson', 'markdown', 'sarif'])
    expect((await cloud.run(['drift', 'playbook.yaml', '--format', format])).stdout).toContain('About no-temp.');
  expect(await violationsUnder({ severity: 'warning' })).toMatchObject([0, [violation]]);
  const exempt = [{ policy: 'no-temp', urn: '*', reason: 'A trial.' }];
  expect(await violationsUnder({}, { exempt })).toMatchObject([0, [{ ...violation, exempted: 'A trial.' }]]);
});

it.each(['human', 'json', 'ndjson', 'markdown', 'html', 'sarif', 'junit', 'github'])(
  'shows a violation as %s',
  async (format) => {
    const cloud = await withBucket([EU_ONLY]);
    const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', format]);
    expect(code).toBe(5);
    expect(stdout.replaceAll('\\', '')).toMatch(/POLICY_VIOLATED.*eu-only: About eu-only/s);
    expect(stdout).not.toContain('To apply exactly this');
  },
);

it('never passes a policy that fails, has another shape, or needs too much work', async () => {
  const loops = `${'[0,1,2,3,4,5,6,7,8,9].all(x, '.repeat(9)}true${')'.repeat(9)}`;
  const cloud = await withBucket([
    policy('fails', '*', "step.kind == 'google.storage.buckets' && resource.labels.env == 'prod'"),
    policy('shape', 'storage.googleapis.com/Bucket', 'has(resource.spec.template)'),
    policy('case', 'dns.googleapis.com/ManagedZone', "resource.visibility == 'PUBLIC'"),
    policy('type', 'storage.googleapis.com/Bucket', "resource.versioning.enabled == 'false'"),
    policy('passes', 'google.storage.buckets', 'has(resource.location) == false'),
    policy('slow', 'google.storage.buckets', `!${loops}`),
    policy('text', 'google.storage.buckets', 'resource.name', { severity: 'warning' }),
  ]);
  cloud.write({
    steps: [bucket('logs'), ensure('zone', 'dns.managedZones', { dnsName: 'acme.example.', description: 'a' })],
  });
  const { plan, code } = await cloud.plan('--untrusted');
  expect(code).toBe(5);
  expect(plan.steps[0]?.diagnostics.map(({ code }) => code)).toContain('POLICY_UNDECIDED');
  expect(findings(plan)).toEqual([
    'logs UNDECIDED fails',
    'logs UNDECIDED shape',
    'logs UNDECIDED slow',
    'logs UNDECIDED type',
    'logs undecided text',
    'zone UNDECIDED case',
  ]);
});

it("spells a default as the step's version of the API does", async () => {
  const cloud = await withBucket([policy('case', 'dns.googleapis.com/ManagedZone', "resource.visibility == 'PUBLIC'")]);
  const input = {
    name: 'projects/acme-shop/locations/global/managedZones/a',
    dnsName: 'acme.example.',
    description: 'a',
  };
  cloud.write({ steps: [google('zone', 'dns.managedZones.ensure', input, { version: 'v2' })] });
  expect(findings((await cloud.plan('--offline')).plan)).toEqual(['zone VIOLATED case']);
});

it('gives every kind the same step', async () => {
  const is = (kind: string, location: string) => `step.kind == 'google.${kind}' && step.location == '${location}'`;
  const kinds = [
    is('storage.buckets', 'us'),
    is('sqladmin.instances', 'europe-west1'),
    is('compute.addresses', 'europe-west1'),
  ];
  const condition = `step.project == 'acme-shop' && step.stack == 'shop' && step.change == 'create' && (${kinds.join(' || ')})`;
  const cloud = await withBucket([policy('same', '*', condition, { actionType: 'ALLOW' })]);
  const region = { region: 'europe-west1' };
  const steps = [
    bucket('logs'),
    ensure('db', 'sqladmin.instances', { ...region, settings: { tier: 'db-f1-micro' } }),
    ensure('ip', 'compute.addresses', region),
  ];
  cloud.write({
    steps: [...steps, google('other', 'pubsub.topics.ensure', { name: 'projects/acme-shop/topics/other' })],
  });
  expect(findings((await cloud.plan('--offline', '--stack', 'shop')).plan)).toEqual(['other VIOLATED same']);
});
