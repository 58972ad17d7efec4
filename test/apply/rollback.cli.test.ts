import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../support/cloud/google.ts';
import {
  EMPTY,
  everywhere,
  ONE_EACH,
  openYcCloudInside,
  outcomes,
  UP_TO_THE_SUBNET,
  urnOf,
} from '../support/cloud/yandex.ts';

it.each(['missing_rule_port', 'unknown_flag'] as const)(
  '%s is a parser error: the failure is definite, and the run is rolled back',
  async (failure) => {
    const cloud = await openYcCloudInside();
    cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure } });
    const { plan } = await cloud.plan();
    const applied = await cloud.apply(plan.digest);
    expectExit(applied, 6);
    expect(outcomes(applied)).toMatchObject({ firewall: 'failed', network: 'rolled_back' });
    expect(cloud.counts).toEqual(EMPTY);
    const deletes = cloud.writes.filter((words) => words.endsWith(' delete'));
    expect(deletes.indexOf('vpc network delete')).toBeGreaterThan(deletes.indexOf('vpc subnet delete'));
    cloud.fake.clearFaults();
    const again = await cloud.converge();
    expectExit(again, 0);
    expect(cloud.counts).toEqual(ONE_EACH);
  },
  60_000,
);

it('a rollback never touches resources that existed before the run', async () => {
  const cloud = await openYcCloudInside();
  const targets = ['--target', 'address', '--target', 'network'];
  const { plan } = await cloud.plan(...targets);
  expectExit(await cloud.apply(plan.digest, ...targets), 0);
  const kept = Object.keys(cloud.fake.state().resources.network);
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'missing_rule_port' } });
  const applied = await cloud.converge();
  expectExit(applied, 6);
  expect(outcomes(applied)).toMatchObject({ firewall: 'failed', network: 'noop', address: 'noop' });
  expect(Object.keys(cloud.fake.state().resources.network)).toEqual(kept);
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1, address: 1 });
}, 60_000);

it('--no-rollback keeps what the run made', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'missing_rule_port' } });
  const { plan } = await cloud.plan('--no-rollback');
  const applied = await cloud.apply(plan.digest, '--no-rollback');
  expectExit(applied, 7);
  expect(outcomes(applied)).toMatchObject({ firewall: 'failed', network: 'changed' });
  expect(cloud.counts['network']).toBe(1);
  cloud.fake.clearFaults();
  await cloud.applied();
  expect(cloud.counts).toEqual(ONE_EACH);
}, 60_000);

it('recover --rollback keeps a resource that has dependants', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'exit', when: 'before' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  const [network] = Object.keys(cloud.fake.state().resources.network);
  await cloud.yc(
    'vpc',
    'subnet',
    'create',
    '--name',
    'theirs',
    '--network-id',
    network ?? '',
    '--range',
    '10.9.0.0/24',
    '--zone',
    'ru-central1-b',
  );
  const { code, document } = await cloud.recover('--rollback');
  expect(code).toBe(7);
  expect(document.unresolved.map(({ address }) => address)).toContain('network');
  expect(cloud.counts).toMatchObject({ network: 1, subnet: 1 });
}, 60_000);

it('recover --rollback keeps a relabelled resource, which stays owned', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(UP_TO_THE_SUBNET);
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  cloud.fake.change((state) => {
    for (const item of Object.values(state.resources.network)) item.labels = { theirs: 'now' };
  });
  const [id] = Object.keys(cloud.fake.state().resources.network);
  const { code, document } = await cloud.recover('--rollback');
  expect(code).toBe(7);
  expect(document.rolled_back).toMatchObject([{ address: 'subnet' }]);
  expect(document.unresolved).toMatchObject([
    { address: 'network', verdict: 'conflict', resource_id: id, hint: expect.stringContaining('infra destroy') },
  ]);
  expect(codesOf(document.diagnostics)).toContain('NOT_OURS');
  expect(cloud.counts).toMatchObject({ network: 1 });
  expect((await cloud.run(['log', 'owned', '--stack', 'gateway', '-v'])).stdout).toContain(
    urnOf('vpc', 'network', 'network'),
  );
}, 60_000);

it('the plan of a Yandex stack says that a failure is rolled back', async () => {
  const cloud = await openYcCloudInside();
  const { plan } = await cloud.plan();
  expect(codesOf(plan.diagnostics)).toContain('ROLLBACK_ON_FAILURE');
  const kept = await cloud.plan('--no-rollback');
  expect(codesOf(kept.plan.diagnostics)).not.toContain('ROLLBACK_ON_FAILURE');
  expect(kept.plan.digest).toBe(plan.digest);
  expect(stepAt(plan, 'network').diagnostics).toEqual([]);
  expect(urnOf('vpc', 'network', 'network')).toBe(stepAt(plan, 'network').urn);
  expect(everywhere('create')).toEqual(Object.fromEntries(plan.steps.map(({ address, change }) => [address, change])));
});

it('a step of another stack does not start when its dependency was never started', async () => {
  const cloud = await openYcCloudInside();
  const tool = '{ kind: provider, action: yandex.vpc.network.ensure, stack: lab, input: { name: lab } }';
  cloud.gateway((text) => `${text}  - { step: lab, depends_on: [network], tool: ${tool} }\n`);
  cloud.fake.addFaults({ match: 'vpc address create', action: { kind: 'fail', failure: 'unknown_flag' } });
  const { report } = await cloud.converge('--parallelism', '1');
  expect(report.steps.find(({ address }) => address === 'lab')?.outcome).toBe('skipped');
  expect(cloud.counts).toEqual(EMPTY);
});

it('--no-rollback also holds for a stored plan that was made without it', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(UP_TO_THE_SUBNET);
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'fail', failure: 'unknown_flag' } });
  const { plan } = await cloud.plan();
  expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '', '--no-rollback']), 7);
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1 });
}, 60_000);
