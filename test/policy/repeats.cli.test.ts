// Resources that agree in the fields that a policy reads share its answer. No other two may.
import { expect, it } from 'vitest';
import { google, type Step } from '../support/cloud/playbooks.ts';
import { bucket, ensure, findings, openProject, PROJECT, policy, setPolicies } from '../support/scenes/policies.ts';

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
  const cloud = await openProject();
  setPolicies(cloud, [policy('rule', `google.${kind}`, condition)]);
  cloud.write({ steps });
  expect(findings((await cloud.plan('--offline')).plan)).toEqual(['b VIOLATED rule']);
});

it('reports a shared answer at each step, and exempts only the named one', async () => {
  const cloud = await openProject();
  const exempt = [{ policy: 'rule', urn: '*acme-b', reason: 'It is old.' }];
  setPolicies(cloud, [policy('rule', 'google.storage.buckets', "resource.location == 'US'")], { exempt });
  cloud.write({ steps: [bucket('a'), bucket('b'), bucket('c')] });
  expect(findings((await cloud.plan('--offline')).plan)).toEqual([
    'a VIOLATED rule',
    'b exempted rule',
    'c VIOLATED rule',
  ]);
});
