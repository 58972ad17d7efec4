import { expect, it } from 'vitest';
import * as z from 'zod';
import { applySchema, planSchema } from '../../support/cloud/contract.ts';
import { expectExit, stepAt } from '../../support/cloud/google.ts';
import { copying } from '../../support/cloud/shared-set-up.ts';
import { ADDRESSES, openYcCloudInside, outcomes, type YcCloud } from '../../support/cloud/yandex.ts';

/** Two networks, a subnet in the first, and an unrelated disk. */
const STEPS = `  - step: neta
    tool: { kind: provider, action: yandex.vpc.network.ensure, input: { name: net-a } }
  - step: suba
    tool: { kind: provider, action: yandex.vpc.subnet.ensure, input: { name: sub-a, zone_id: ru-central1-a, ipv4_cidr: 10.1.0.0/24, network_dependency: neta } }
  - step: netb
    tool: { kind: provider, action: yandex.vpc.network.ensure, input: { name: net-b } }
  - step: diskx
    tool: { kind: provider, action: yandex.compute.disk.ensure, input: { name: disk-x, zone_id: ru-central1-a, image_id: fd8example0000000000, size_gib: 20 } }
`;

const DELETES = `  - step: drop_neta
    tool: { kind: provider, action: yandex.vpc.network.delete, logical_id: neta }
  - step: drop_suba
    tool: { kind: provider, action: yandex.vpc.subnet.delete, logical_id: suba }
  - step: drop_netb
    tool: { kind: provider, action: yandex.vpc.network.delete, logical_id: netb }
  - step: drop_diskx
    tool: { kind: provider, action: yandex.compute.disk.delete, logical_id: diskx }
`;

function playbook(cloud: YcCloud, steps: string): void {
  cloud.gateway((text) => `${text.slice(0, text.indexOf('workflow:'))}workflow:\n${steps}`);
}

const made = copying(async () => {
  const cloud = await openYcCloudInside();
  playbook(cloud, STEPS);
  await cloud.applied();
  cloud.fake.clearCommands();
  return cloud;
});

const toDestroy = planSchema.extend({ command: z.literal('destroy') });
const done = applySchema.extend({ command: z.literal('destroy') });

async function planned(cloud: YcCloud, ...flags: readonly string[]) {
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml', ...flags, '--format', 'json']);
  return toDestroy.parse(JSON.parse(stdout));
}

const pruned = async (cloud: YcCloud) => cloud.apply((await cloud.plan('--prune')).plan.digest, '--prune');

function ends({ steps }: Awaited<ReturnType<typeof destroyed>>): Readonly<Record<string, string>> {
  return Object.fromEntries(steps.map(({ address, outcome }) => [address, outcome]));
}

async function destroyed(cloud: YcCloud, digest: string | null) {
  const ended = await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest ?? '', '--format', 'json']);
  return { ...ended, steps: done.parse(JSON.parse(ended.stdout)).steps };
}

it('a deletion depends only on the deletions of its users; the others just set its order', async () => {
  const cloud = await made();
  const plan = await planned(cloud);
  const needs = (address: string) => stepAt(plan, address).depends_on;
  expect(['neta', 'netb', 'suba', 'diskx'].map(needs)).toEqual([['suba'], [], [], []]);
  cloud.fake.addFaults({ match: 'compute disk delete', action: { kind: 'exit', when: 'before' } });
  const ended = await destroyed(cloud, plan.digest);
  expectExit(ended, 7);
  expect(ends(ended)).toEqual({ neta: 'deleted', suba: 'deleted', netb: 'deleted', diskx: 'uncertain' });
  const order = cloud.writes;
  expect(order.slice(-2)).toEqual(['vpc network delete', 'vpc network delete']);
  cloud.fake.clearFaults();
  const again = await destroyed(cloud, plan.digest);
  expectExit(again, 0);
  expect(cloud.counts).toMatchObject({ network: 0, subnet: 0, disk: 0 });
}, 60_000);

const NEEDED: Readonly<Record<string, readonly string[]>> = {
  network: ['network', 'subnet', 'firewall'],
  subnet: ['network', 'subnet'],
  firewall: ['network', 'firewall'],
  address: ['address'],
  boot_disk: ['boot_disk'],
  instance: ADDRESSES,
};

it.each(ADDRESSES)(
  'a protected %s keeps its dependencies and contents, but not its users',
  async (address) => {
    const cloud = await openYcCloudInside();
    cloud.gateway((text) =>
      text.replace(
        new RegExp(`- step: ${address}\\n(?:    desc: .*\\n)?    tool:\\n`),
        (start) => `${start}      protect: true\n`,
      ),
    );
    await cloud.applied();
    const plan = await planned(cloud);
    const held = plan.steps.filter(({ held: why }) => why !== null).map((step) => step.address);
    expect(held.sort()).toEqual([...(NEEDED[address] ?? [])].sort());
    const ended = await destroyed(cloud, plan.digest);
    expectExit(ended, 2);
    const gone = ended.steps.filter(({ outcome }) => outcome === 'deleted').map((step) => step.address);
    expect([...gone, ...held].sort()).toEqual([...ADDRESSES].sort());
  },
  60_000,
);

it("an uncertain deletion blocks only the resource's parent", async () => {
  const cloud = await made();
  cloud.fake.addFaults({ match: 'vpc subnet delete', action: { kind: 'exit', when: 'before' } });
  const ended = await destroyed(cloud, (await planned(cloud)).digest);
  expectExit(ended, 7);
  expect(ends(ended)).toEqual({ neta: 'blocked', suba: 'uncertain', netb: 'deleted', diskx: 'deleted' });
}, 60_000);

it("a disk used by someone else's machine blocks no network", async () => {
  const cloud = await made();
  const [disk] = Object.keys(cloud.fake.state().resources.disk);
  cloud.fake.change((state) => {
    const found = state.resources.disk[disk ?? ''];
    if (found !== undefined) found.labels = { theirs: 'now' };
  });
  const ended = await destroyed(cloud, (await planned(cloud)).digest);
  expectExit(ended, 5);
  expect(ends(ended)).toEqual({ neta: 'deleted', suba: 'deleted', netb: 'deleted', diskx: 'blocked' });
}, 60_000);

it('delete steps read their dependencies from the cloud, and assume all possible ones if the read fails', async () => {
  const cloud = await made();
  playbook(cloud, DELETES);
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'drop_neta').depends_on).toEqual(['drop_suba']);
  expect(stepAt(plan, 'drop_netb').depends_on).toEqual([]);
  cloud.fake.addFaults({ match: 'vpc subnet list', action: { kind: 'fail', failure: 'unavailable' } });
  const blind = await cloud.plan();
  cloud.fake.clearFaults();
  expect(stepAt(blind.plan, 'drop_netb').depends_on).toEqual(['drop_suba']);
  cloud.fake.addFaults({ match: 'compute disk delete', action: { kind: 'exit', when: 'before' } });
  const ended = await cloud.converge();
  expectExit(ended, 7);
  expect(outcomes(ended)).toMatchObject({ drop_neta: 'deleted', drop_netb: 'deleted', drop_diskx: 'uncertain' });
  cloud.fake.clearFaults();
  const again = await cloud.apply(plan.digest);
  expectExit(again, 0);
  expect(cloud.counts).toMatchObject({ network: 0, subnet: 0, disk: 0 });
}, 60_000);

it('refuses the digest as stale when the labels changed after the review', async () => {
  const cloud = await made();
  const { digest } = await planned(cloud);
  cloud.fake.change((state) => {
    for (const disk of Object.values(state.resources.disk)) disk.labels = { theirs: 'now' };
  });
  const ended = await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest ?? '']);
  expectExit(ended, 5);
  expect(ended.stderr).toContain('DIGEST_STALE');
});

it('--prune waits while a renamed step is blocked, and then deletes a subnet before its network', async () => {
  const cloud = await made();
  const renamed = STEPS.slice(STEPS.indexOf('  - step: netb')).replace('diskx', 'data');
  playbook(cloud, renamed);
  const { plan } = await cloud.plan('--prune');
  expectExit(await cloud.apply(plan.digest, '--prune'), 5);
  expect(cloud.counts).toMatchObject({ network: 2, subnet: 1, disk: 1 });

  playbook(cloud, renamed.replace('disk.ensure,', 'disk.ensure, logical_id: diskx,'));
  expectExit(await cloud.apply((await cloud.plan('--prune')).plan.digest, '--prune'), 0);
  expect(cloud.counts).toMatchObject({ network: 1, subnet: 0, disk: 1 });
});

it.each([
  ['subnet', /^ {2}- step: suba\n.*\n/m, 5, { neta: 'blocked' }],
  ['network with its subnet', /^ {2}- step: neta\n(.*\n){3}/m, 2, {}],
])('a %s that left the playbook goes only under --prune', async (_, removed, code, others) => {
  const cloud = await made();
  playbook(cloud, STEPS.replace(removed, ''));
  const without = await destroyed(cloud, (await planned(cloud)).digest);
  expectExit(without, code);
  expect(ends(without)).toEqual({ netb: 'deleted', diskx: 'deleted', ...others });
  const { digest } = await planned(cloud, '--prune');
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--prune', '--confirm', digest ?? '']), 0);
  expect(cloud.counts).toMatchObject({ network: 0, subnet: 0, disk: 0 });
});

it('a prune deletes a subnet before it creates another in its range', async () => {
  const cloud = await made();
  playbook(cloud, STEPS.replace('suba', 'subb').replace('sub-a', 'sub-b'));
  expect(stepAt((await cloud.plan()).plan, 'subb').diagnostics).toMatchObject([{ code: 'CONFLICT' }]);
  expectExit(await pruned(cloud), 0);
  expect(cloud.writes).toEqual(['vpc subnet delete', 'vpc subnet create']);
});

it('after a refused create, the report names the plan that deletes its predecessor', async () => {
  const cloud = await made();
  playbook(cloud, STEPS.replace('input: { name: net-b }', 'logical_id: netc, input: { name: net-c }'));
  cloud.fake.addFaults({
    match: 'vpc network create',
    action: { kind: 'fail', failure: { code: 'ResourceExhausted', message: 'Quota' } },
  });
  const { report } = await pruned(cloud);
  const hint = report.diagnostics.find(({ code }) => code === 'PREDECESSOR_STAYS')?.hint ?? '';
  const { stdout } = await cloud.run((/infra (plan [^`]*)/.exec(hint)?.[1] ?? '').split(' '));
  expectExit(await cloud.run((/infra (apply .*)/.exec(stdout)?.[1] ?? '').split(' ')), 0);
  expect(cloud.counts).toMatchObject({ network: 1 });
});

it("a kept resource keeps its service account's grants", async () => {
  const cloud = await openYcCloudInside();
  playbook(
    cloud,
    `  - step: account
    tool: { kind: provider, action: yandex.iam.service_account.ensure, input: { name: runner } }
  - step: secret
    tool: { kind: provider, action: yandex.lockbox.secret.ensure, protect: false, input: { name: token } }
  - step: reads
    tool: { kind: provider, action: yandex.iam.grant.ensure, input: { role: lockbox.payloadViewer, service_account_dependency: account, lockbox_dependency: secret } }
  - step: app
    tool: { kind: provider, action: yandex.serverless.container.ensure, protect: true, input: { name: app, image: "cr.yandex/crp0000000000000000a/app:1", service_account_dependency: account } }
`,
  );
  await cloud.applied();
  const ended = await destroyed(cloud, (await planned(cloud)).digest);
  expect(ends(ended)).toEqual({ account: 'held', secret: 'held', reads: 'held', app: 'held' });
});
