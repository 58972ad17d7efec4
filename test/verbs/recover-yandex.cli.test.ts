import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../support/cloud/google.ts';
import { EMPTY, openYcCloudInside, outcomes, UP_TO_THE_SUBNET, urnOf, type YcCloud } from '../support/cloud/yandex.ts';

it('recover --rollback undoes an interrupted run, newest first, and only that', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'compute instance create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  cloud.fake.clearCommands();
  const { code, document } = await cloud.recover('--rollback');
  expect(code).toBe(0);
  expect(document.unresolved).toEqual([]);
  expect(document.rolled_back.map(({ address }) => address)).toHaveLength(6);
  expect(document.rolled_back[0]).toMatchObject({ address: 'instance', verdict: 'found' });
  expect(document.rolled_back.at(-1)?.address).not.toBe('instance');
  expect(cloud.counts).toEqual(EMPTY);
  const again = await cloud.recover();
  expect(again.document.resolved).toEqual([]);
  const { plan } = await cloud.plan();
  expect(plan.summary).toMatchObject({ create: 6 });
}, 60_000);

it('recover gives the resource of an interrupted create its baseline', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'compute instance create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  expectExit(await cloud.recover(), 0);
  const { code, summary } = await cloud.report('drift playbook.yaml --strict');
  expect([code, summary.no_baseline]).toEqual([0, 0]);
});

it('recover --rollback records nothing for a resource it cannot find, and deletes it once it appears', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(UP_TO_THE_SUBNET);
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  const { subnet: late, network } = cloud.fake.state().resources;
  cloud.fake.change((state) => {
    state.resources.subnet = {};
  });
  const first = await cloud.recover('--rollback');
  expect(first.code).toBe(7);
  expect(first.document.unresolved).toMatchObject([
    { address: 'subnet', verdict: 'not_found', hint: expect.stringContaining('recover --rollback --abandon') },
    {
      address: 'network',
      verdict: 'conflict',
      resource_id: Object.keys(network)[0],
      hint: 'infra recover --rollback goes on when subnet is settled.',
    },
  ]);
  expect(first.document.rolled_back).toEqual([]);
  const urn = urnOf('vpc', 'subnet', 'subnet');
  expect(cloud.rows.filter((row) => row['urn'] === urn && row['operation'] === 'delete')).toEqual([]);
  cloud.fake.change((state) => {
    state.resources.subnet = late;
  });
  const second = await cloud.recover('--rollback');
  expect(second.code).toBe(0);
  expect(second.document).toMatchObject({ resolved: [], unresolved: [] });
  expect(second.document.rolled_back).toMatchObject([
    { urn, verdict: 'found', resource_id: Object.keys(late)[0] },
    { address: 'network' },
  ]);
  expect(cloud.counts).toEqual(EMPTY);
}, 60_000);

it('recover --rollback says nothing of a create that was refused for certain', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'missing_rule_port' } });
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'exit', when: 'before' } });
  const { plan } = await cloud.plan('--no-rollback');
  expectExit(await cloud.apply(plan.digest, '--no-rollback'), 7);
  cloud.fake.clearFaults();
  const { document } = await cloud.recover('--rollback');
  const named = [...document.rolled_back, ...document.unresolved].map(({ address }) => address);
  expect(named).not.toContain('firewall');
  expect(document.unresolved.map(({ address }) => address)).toEqual(['subnet', 'network']);
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1 });
}, 60_000);

it('a rollback continues after a lost deletion, and recover --rollback finishes it', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(UP_TO_THE_SUBNET);
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'fail', failure: 'unknown_flag' } });
  cloud.fake.addFaults({ match: 'vpc network delete', action: { kind: 'exit', when: 'before' } });
  const applied = await cloud.converge();
  expectExit(applied, 7);
  expect(outcomes(applied)).toEqual({ network: 'uncertain', subnet: 'failed' });
  expect(codesOf(applied.report.diagnostics)).toContain('ROLLBACK_INCOMPLETE');
  const [id] = Object.keys(cloud.fake.state().resources.network);
  const again = await cloud.recover('--rollback');
  expect(again.code).toBe(7);
  expect(again.document.resolved).toMatchObject([
    {
      address: 'network',
      verdict: 'found',
      resource_id: id,
      hint: expect.stringContaining('You can delete it again'),
    },
  ]);
  expect(again.document.unresolved).toMatchObject([{ address: 'network', verdict: 'unreadable', resource_id: id }]);
  cloud.fake.clearFaults();
  const last = await cloud.recover('--rollback');
  expect(last.code).toBe(0);
  expect(last.document.rolled_back).toMatchObject([{ address: 'network', resource_id: id }]);
  expect(cloud.counts).toEqual(EMPTY);
}, 60_000);

it.each([
  ['before', 'found'],
  ['after', 'not_found'],
] as const)(
  'a deletion that is lost %s it was done: its resource is %s',
  async (when, verdict) => {
    const cloud = await openYcCloudInside();
    cloud.gateway((text) => text.slice(0, text.indexOf('  - step: subnet')));
    await cloud.applied();
    const [id] = Object.keys(cloud.fake.state().resources.network);
    cloud.fake.addFaults({ match: 'vpc network delete', action: { kind: 'exit', when } });
    const planned = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
    const { digest } = JSON.parse(planned.stdout);
    expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), 7);
    cloud.fake.clearFaults();
    const { code, document } = await cloud.recover();
    expect(code).toBe(0);
    expect(document.resolved).toMatchObject([{ address: 'network', verdict, resource_id: id }]);
    const ends = cloud.rows.filter((row) => row['type'] === 'provider.outcome');
    expect(ends.at(-1)).toMatchObject({ status: when === 'before' ? 'failed' : 'done' });
  },
  60_000,
);

const NETWORKS = ['a', 'b', 'c'].map(
  (step) =>
    `  - { step: ${step}, tool: { kind: provider, action: yandex.vpc.network.ensure, input: { name: net-${step} } } }\n`,
);

it('recover --rollback deletes in reverse request order, regardless of when the outcomes arrived', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway((text) => `${text.slice(0, text.indexOf('workflow:'))}workflow:\n${NETWORKS.join('')}`);
  cloud.fake.addFaults({ match: 'vpc network create', nth: 1, action: { kind: 'exit', when: 'after' } });
  const { plan } = await cloud.plan();
  expectExit(await cloud.apply(plan.digest), 7);
  const made = requested(cloud, 'create');
  expect([...made].sort()).toEqual(['a', 'b', 'c']);
  expectExit(await cloud.recover('--rollback'), 0);
  expect(requested(cloud, 'delete')).toEqual([...made].reverse());
}, 60_000);

/** Addresses in the order of the log's intents. */
function requested(cloud: YcCloud, operation: string): readonly unknown[] {
  return cloud.rows.flatMap((row) =>
    row['type'] === 'provider.intent' && row['operation'] === operation ? [row['address']] : [],
  );
}

it('a create abandoned in the same command no longer keeps its dependencies', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'compute instance create', action: { kind: 'exit', when: 'before' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  const first = await cloud.recover('--rollback');
  expect(first.code).toBe(7);
  expect(first.document.rolled_back).toEqual([]);
  expect(first.document.unresolved).toHaveLength(6);
  const last = await cloud.recover('--rollback', '--abandon', urnOf('compute', 'instance', 'instance'));
  expect(last.code).toBe(0);
  expect(last.document.abandoned).toHaveLength(1);
  expect(last.document.rolled_back).toHaveLength(5);
  expect(cloud.counts).toEqual(EMPTY);
}, 60_000);

it('keeping and rolling back are alternatives, and both say so', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'compute instance create', action: { kind: 'exit', when: 'after' } });
  const applied = await cloud.converge();
  expectExit(applied, 7);
  const [uncertain] = stepAt(applied.report, 'instance').diagnostics;
  expect(uncertain?.hint).toMatch(/infra recover [^,]*`, which keeps what was made, or `infra recover --rollback/);
  cloud.fake.clearFaults();
  const kept = await cloud.recover();
  expect(kept.document.resolved).toMatchObject([
    {
      verdict: 'found',
      hint: 'It is kept, and the stack owns it. The next apply uses it, and infra destroy removes it unless it is protected.',
    },
  ]);
  const late = await cloud.recover('--rollback');
  expect(late.code).toBe(0);
  expect(late.document.diagnostics).toMatchObject([
    { code: 'NOTHING_TO_ROLL_BACK', severity: 'note', hint: expect.stringContaining('infra destroy') },
  ]);
  expect((await cloud.run(['recover', '--rollback'])).stdout).toContain('There is no interrupted run to roll back');
}, 60_000);

it('a conflict names what was found', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway((text) => text.slice(0, text.indexOf('  - step: subnet')));
  cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  cloud.fake.change((state) => {
    for (const item of Object.values(state.resources.network))
      item.labels = { ...item.labels, 'infra-resource': 'other' };
  });
  const [id] = Object.keys(cloud.fake.state().resources.network);
  const doctor = await cloud.run(['doctor', '--provider', 'yandex', '--stack', 'gateway']);
  expect(doctor.stdout).toContain('1 request of interrupted runs is unfinished.');
  const { document } = await cloud.recover();
  expect(document.unresolved).toMatchObject([{ verdict: 'conflict', hint: expect.stringContaining(id ?? '?') }]);
}, 60_000);
