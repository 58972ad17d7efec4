import { expect, it } from 'vitest';
import type { Json } from '../../../../../src/core/values/value.ts';
import { merging } from '../../support/merging.ts';

const LINK = 'https://www.googleapis.com/compute/v1/projects/p/global/networks/main';
const TCP = { IPProtocol: 'tcp' };

it.each<[string, string, Json, Json | undefined, boolean]>([
  ['compute.firewalls', 'disabled', false, undefined, true],
  ['compute.firewalls', 'priority', 0, 1000, false],
  ['compute.firewalls', 'direction', 'EGRESS', undefined, false],
  ['compute.firewalls', 'network', 'global/networks/main', LINK, true],
  ['compute.firewalls', 'network', 'ain', LINK, false],
  ['compute.firewalls', 'network', 'projects/q/global/networks/main', LINK, false],
  ['compute.firewalls', 'description', 'main', LINK, false],
  ['compute.firewalls', 'sourceRanges', ['8'], ['10.0.0.0/8'], false],
  ['compute.firewalls', 'targetTags', ['a', 'b'], ['b', 'a'], true],
  ['compute.firewalls', 'targetTags', ['a', 'a'], ['b', 'a'], false],
  ['compute.firewalls', 'targetTags', ['a'], ['a', 'b'], false],
  ['compute.firewalls', 'targetTags', null, ['a'], false],
  ['run.services', 'template', { containers: [{ args: ['a', 'b'] }] }, { containers: [{ args: ['b', 'a'] }] }, false],
  ['run.services', 'traffic', [{ percent: 50 }, { tag: 'a' }], [{ percent: 50, tag: 'a' }, { percent: 50 }], true],
  ['compute.firewalls', 'allowed', [TCP], [{ IPProtocol: 'udp' }], false],
  ['iam.roles', 'stage', 'ALPHA', undefined, true],
  ['pubsub.schemas', 'type', 'TYPE_UNSPECIFIED', 'AVRO', true],
  ['pubsub.topics', 'labels', { a: 'X' }, { a: 'x' }, false],
  ['pubsub.topics', 'labels', { a: '' }, {}, false],
  ['pubsub.topics', 'labels', { a: null }, { a: '' }, false],
  ['pubsub.subscriptions', 'topic', 'projects/p/topics/t', 'projects/7/topics/t', true],
  ['pubsub.subscriptions', 'topic', 'projects/p/topics/t', 'projects/8/topics/t', false],
  ['secretmanager.secrets', 'expireTime', '2030-01-01T01:00:00+01:00', '2030-01-01T00:00:00.000Z', true],
  ['secretmanager.secrets', 'versionAliases', { live: 1 }, { live: '1' }, true],
  ['cloudscheduler.jobs', 'httpTarget', { body: '-_8' }, { body: '+/8=' }, true],
  ['compute.firewalls', 'sourceRanges', ['2001:0DB8:0::/32', '10.0.0.1'], ['10.0.0.1/32', '2001:db8::/32'], true],
  ['compute.firewalls', 'sourceRanges', ['10.0.0.0'], ['10.0.0.0/8'], false],
  ['compute.firewalls', 'description', '10.0.0.1', '10.0.0.1/32', false],
  [
    'orgpolicy.policies',
    'spec',
    { rules: [{ enforce: true }] },
    { rules: [{ enforce: true, condition: { expression: 'x' } }] },
    false,
  ],
])('%s %s: %j against %j is the same: %s', async (kind, key, declared, live, expected) => {
  const { leaves } = await merging(kind, { [key]: declared }, live === undefined ? {} : { [key]: live });
  expect(leaves.length === 0).toBe(expected);
});
