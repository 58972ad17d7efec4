import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../../../src/providers/google/catalogue.ts';
import { kindsOf } from '../../support/dangers.ts';
import { applied, merging } from '../../support/merging.ts';

describe.each<[string, (task: JsonObject) => JsonObject]>([
  ['run.workerPools', (template) => ({ template })],
  ['run.jobs', (template) => ({ template: { template } })],
  ['run.instances', (task) => task],
])('%s, like a service,', (kind, around) => {
  it('accepts a more mature stage and another unit', async () => {
    const fields = (launchStage: string, cpu: string) => ({
      launchStage,
      ...around({ containers: [{ resources: { limits: { cpu } } }] }),
    });
    expect((await merging(kind, fields('BETA', '1'), fields('GA', '1000m'))).changes).toEqual({});
  });

  it("keeps Google's mount until its volume goes", async () => {
    const volumes = [{ name: 'sql' }];
    const live = around({ volumes, containers: [{ volumeMounts: [{ name: 'sql', mountPath: '/cloudsql' }] }] });
    const containers = [{ volumeMounts: [] }];
    expect((await merging(kind, around({ volumes, containers }), live)).changes).toEqual({});
    const bare = around({ volumes: [], containers });
    expect((await merging(kind, bare, live)).next).toEqual(bare);
  });

  it('has the dangers of a lost key and of the default account', () => {
    const before = around({ encryptionKey: 'key', serviceAccount: 'app' });
    expect(kindsOf(kind, before, {})).toEqual(['role-gained', 'protection-off']);
  });
});

it("sends back no old revision's name of a worker pool", async () => {
  const split = (type: string) => ({ type: `INSTANCE_SPLIT_ALLOCATION_TYPE_${type}`, percent: 100 });
  const declared = { template: { containers: [{ image: 'new' }] }, instanceSplits: [split('LATEST')] };
  const live = {
    template: { revision: 'fix', containers: [{ image: 'old' }] },
    instanceSplits: [{ ...split('REVISION'), revision: 'fix' }],
  };
  expect((await merging('run.workerPools', declared, live)).next).toEqual(declared);
});

it("words a template's dangers for its machines", () => {
  const properties = {
    networkInterfaces: [{ ipv6AccessConfigs: [{}] }],
    metadata: { items: [{ key: 'serial-port-enable', value: 'true' }] },
    serviceAccounts: [{ email: 'admin' }],
  };
  const dangers = googleCatalogue.dangersOf('compute.instanceTemplates', { properties: {} }, { properties });
  expect(dangers.map(({ text }) => text)).toEqual([
    'each of its machines has an external address',
    'serial-port-enable is turned on',
    'its machines act as admin',
  ]);
});

it.each(['rules', 'packetMirroringRules'])("clears the ports that one of a policy's %s has lost", async (list) => {
  const policy = (config: JsonObject) => ({ [list]: [{ priority: 100, match: { layer4Configs: [config] } }] });
  const [before, after] = [policy({ ipProtocol: 'tcp', ports: ['22'] }), policy({ ipProtocol: 'tcp' })];
  expect((await merging('compute.firewallPolicies', after, before, applied(before))).next).toEqual(after);
});

describe('a NAT inside its router', () => {
  it('loses its addresses when Google is to allocate them, and has its ports rounded', async () => {
    const declared = { nats: [{ name: 'a', natIpAllocateOption: 'AUTO_ONLY', minPortsPerVm: 100 }] };
    const live = { nats: [{ name: 'a', natIpAllocateOption: 'MANUAL_ONLY', natIps: ['ip'], minPortsPerVm: 128 }] };
    const { changes } = await merging('compute.routers', declared, live);
    expect(Object.keys(changes)).toEqual(['nats[a].natIpAllocateOption', 'nats[a].natIps']);
  });

  it('is judged apart from the others', () => {
    const nat = (name: string, enable: boolean) => ({ name, logConfig: { enable } });
    const dangers = (had: object[], has: object[]) => kindsOf('compute.routers', { nats: had }, { nats: has });
    expect(dangers([nat('a', true), nat('b', true)], [nat('a', true), nat('b', false)])).toEqual(['protection-off']);
    expect(dangers([nat('a', true), nat('b', false)], [nat('b', false), nat('a', true)])).toEqual([]);
    expect(dangers([nat('a', true), nat('b', false)], [nat('b', false)])).toEqual([]);
  });
});

describe('a pool inside its cluster', () => {
  const pool = (name: string, initialNodeCount: number, more = {}) => ({ name, initialNodeCount, ...more });
  const scaling = (enabled: boolean) => ({ autoscaling: { enabled } });
  const live = { nodePools: [pool('a', 6, scaling(true)), pool('b', 6)] };

  it.each([
    [
      'keeps the size of its own autoscaler only',
      [pool('b', 1), pool('a', 1, scaling(true))],
      ['[b].initialNodeCount'],
    ],
    ['keeps the size of an undeclared autoscaler', [pool('a', 1)], []],
    [
      'is resized once its autoscaler is off',
      [pool('a', 1, scaling(false))],
      ['[a].initialNodeCount', '[a].autoscaling.enabled'],
    ],
  ])('%s', async (_, nodePools, paths) => {
    const { changes } = await merging('container.clusters', { nodePools }, live);
    expect(Object.keys(changes)).toEqual(paths.map((path) => `nodePools${path}`));
  });

  it('stops although another pool is empty already', () => {
    const cluster = (size: number) => ({ nodePools: [pool('a', 0), pool('b', size)] });
    expect(kindsOf('container.clusters', cluster(3), cluster(0))).toEqual(['stopped-workload']);
  });
});
