// A domain, a queue and a disk have one holder at a time. The plan orders a handover, or blocks the step that takes.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { IMAGE, KEY, ZONE } from '../../providers/yandex/support/steps.ts';
import { expectExit } from '../../support/cloud/google.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { NETWORK, planned } from '../../support/yandex-services/documented.ts';
import { EVENTS } from '../../support/yandex-services/events.ts';
import {
  changes,
  declareServices,
  only,
  openServices,
  type Steps,
  settled,
  specFor,
  writesOf,
} from '../../support/yandex-services/steps.ts';

const QUICK = { operationPolls: 0 };
const LATER: Steps = { later: ['vpc.network', { name: 'later' }, { depends_on: ['one'] }] };
const disk = (name: string, input: object): Steps => ({
  [name]: ['compute.disk', { name, zone_id: ZONE, size_gib: 10, ...input }, { protect: false }],
});

interface Kind {
  readonly base: Steps;
  /** The step `name`, which holds `thing`: a, b or c. */
  readonly step: (name: string, thing: string) => readonly [kind: string, input: object];
}

const MACHINES: Kind = {
  base: {
    ...NETWORK,
    ...Object.assign({}, ...['a', 'b', 'c'].map((name) => disk(name, { blank: true }))),
    ...Object.assign({}, ...['one', 'two'].map((name) => disk(`boot-${name}`, { image_id: IMAGE }))),
  },
  step: (name, thing) => [
    'compute.instance',
    {
      ...{ name, zone_id: ZONE, cores: 2, memory_gib: 2, ssh_public_key: KEY },
      ...{ subnet_dependency: 'sub', boot_disk_dependency: `boot-${name}` },
      secondary_disks: [{ disk_dependency: thing, device_name: 'data' }],
    },
  ],
};

const KINDS: Readonly<Record<string, Kind>> = {
  domain: {
    base: { tls: ['certificatemanager.certificate', { name: 'tls', domains: ['*.shop.example'] }] },
    step: (name, thing) => [
      'serverless.api_gateway',
      {
        name,
        spec: specFor('/', 'd4eexample'),
        domains: [{ domain: `${thing}.shop.example`, certificate_dependency: 'tls' }],
      },
    ],
  },
  queue: {
    base: only(EVENTS, 'net', 'logs', 'account', 'function'),
    step: (name, thing) => [
      'serverless.trigger',
      {
        ...{ name, type: 'message_queue', queue_id: `yrn:yc:ymq:ru-central1:b1g:${thing}` },
        ...{ queue_service_account_dependency: 'account', service_account_dependency: 'account' },
        function_dependency: 'function',
      },
    ],
  },
  disk: MACHINES,
};

/** The apply leaves the blocked steps alone, so it sends nothing that fails. */
async function expectNoWrite(cloud: YcCloud, ...flags: readonly string[]): Promise<void> {
  await cloud.apply((await cloud.plan(...flags)).plan.digest, ...flags);
  expect(writesOf(cloud)).toEqual([]);
}

describe.each(Object.entries(KINDS))('a %s', (noun, { base, step }) => {
  const holding = (name: string, thing: string, keys: object = {}): Steps => ({ [name]: [...step(name, thing), keys] });
  const open = () => openServices({ ...base, ...holding('one', 'a'), ...holding('two', 'b') }, QUICK);
  const blocked = (why: string) => new RegExp(`^blocked\nCONFLICT: The .* two \\(.*\\) has the ${noun} .*${why}`);

  test('is handed over in one run, also by a replacement and by a prune', async () => {
    const cloud = await open();
    declareServices(cloud, { ...base, ...holding('one', 'b'), ...holding('two', 'c') });
    await settled(cloud);
    declareServices(cloud, { ...base, ...holding('one', 'c'), ...holding('two', 'a') });
    await settled(cloud, '--replace', 'two');
    declareServices(cloud, { ...base, ...holding('one', 'a') });
    expect(await planned(cloud, 'one', '--no-prune')).toMatch(blocked('--prune'));
    // A machine counts as data, which no plan deletes early by itself.
    if (noun === 'disk')
      await cloud.applied(
        '--prune',
        '--target',
        /--target ([^\s`]+)/.exec(await planned(cloud, 'one', '--prune'))?.[1] ?? '',
      );
    else expect(await planned(cloud, 'one', '--prune')).toContain('DELETES_FIRST');
    await settled(cloud, '--prune');
  });

  test("is not swapped, and the steps' dependants are blocked too", async () => {
    const cloud = await open();
    declareServices(cloud, { ...base, ...holding('one', 'b'), ...holding('two', 'a'), ...LATER });
    expect(await changes(cloud)).toEqual({ one: 'blocked', two: 'blocked', later: 'blocked' });
    expect(await planned(cloud, 'one')).toMatch(blocked('waits for this step'));
    await expectNoWrite(cloud);
  });

  test('is not taken from a step that is held, that waits for the taker, or that is not selected', async () => {
    const cloud = await open();
    for (const [keys, why] of [
      [{ reconcile: 'report' }, 'is held'],
      [{ dry_run: true }, 'is held'],
      [{ depends_on: ['one'] }, 'waits for this step'],
    ] as const) {
      declareServices(cloud, { ...base, ...holding('one', 'b'), ...holding('two', 'c', keys) });
      expect(await planned(cloud, 'one')).toMatch(blocked(why));
      await expectNoWrite(cloud);
    }
    declareServices(cloud, { ...base, ...holding('one', 'b'), ...holding('two', 'c') });
    expect(await planned(cloud, 'one', '--target', 'one')).toMatch(blocked('has no step for it'));
  });

  test('stays with a holder whose update fails', async () => {
    const cloud = await open();
    declareServices(cloud, { ...base, ...holding('one', 'b'), ...holding('two', 'c') });
    cloud.fake.addFaults({ argv: 'remove-domain|trigger update|detach-disk', action: { kind: 'exit' } });
    expectExit(await cloud.converge(), 7);
    expect(writesOf(cloud)).toHaveLength(1);
  });

  test('is not taken from a protected resource that no step declares', async () => {
    const cloud = await openServices({ ...base, ...holding('two', 'b', { protect: true }) }, QUICK);
    declareServices(cloud, { ...base, ...holding('one', 'b') });
    expect(await planned(cloud, 'one', '--prune')).toMatch(blocked('is protected'));
  });

  test('gives a held taker a warning', async () => {
    const cloud = await open();
    declareServices(cloud, { ...base, ...holding('one', 'b', { dry_run: true }) });
    expect(await planned(cloud, 'one', '--no-prune')).toMatch(/^update\n.*CONFLICT: The .* two /s);
  });
});

describe.each(['domain', 'queue'])('a %s whose holder --prune keeps', (noun) => {
  const { base, step } = KINDS[noun] ?? MACHINES;
  const taker = (keys: object = {}): Steps => ({ one: [...step('one', 'b'), keys] });
  const open = () => openServices({ ...base, two: step('two', 'b') }, QUICK);

  test('is not taken if the holder is not selected', async () => {
    const cloud = await open();
    declareServices(cloud, { ...base, ...taker() });
    expect(await planned(cloud, 'one', '--prune', '--target', 'one')).toMatch(/^blocked.*this plan does not prune it/s);
  });

  test('is not taken if the prune is held', async () => {
    const cloud = await open();
    declareServices(cloud, { ...base, ...taker({ reconcile: 'enforce' }), ...LATER });
    cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('"enforce"', '"report"'));
    expect(await planned(cloud, 'one', '--prune')).toMatch(/^blocked.*is not pruned: .*report/s);
    expect(await planned(cloud, 'later', '--prune')).toMatch(/^blocked/);
  });

  test('is not taken if the stack only found the holder', async () => {
    const cloud = await open();
    rmSync(join(cloud.folder, '.infra'), { recursive: true });
    await cloud.applied();
    declareServices(cloud, { ...base, ...taker() });
    expect(await planned(cloud, 'one', '--prune')).toMatch(/^blocked.*is not pruned: .*--include-found/s);
    await expectNoWrite(cloud, '--prune');
    await settled(cloud, '--prune', '--include-found');
  });
});

test('a prune is blocked too if a blocked taker still needs its resource', async () => {
  const { base, step } = KINDS['queue'] ?? MACHINES;
  const old: Steps = { old: ['iam.service_account', { name: 'old' }] };
  const one = [...step('one', 'a'), { depends_on: ['old'] }] as const;
  const cloud = await openServices({ ...base, ...old, one, two: step('two', 'b') }, QUICK);
  declareServices(cloud, { ...base, one: step('one', 'b') });
  const flags = ['--prune', '--exclude', 'two'];
  expect(Object.values(await changes(cloud, ...flags))).toEqual(['blocked', 'blocked']);
  await expectNoWrite(cloud, ...flags);
});

test.each([
  ['has it', ['two'], 'one', /^blocked\nCONFLICT: The machine two .* keeps it/],
  ['is to get it too', [], 'two', /^blocked\nCONFLICT: one and two both use the disk/],
])('a disk that is named by its id is refused if a machine that names its step %s', async (_, live, refused, says) => {
  const steps: Steps = { ...MACHINES.base, two: MACHINES.step('two', 'a') };
  const cloud = await openServices(only(steps, ...Object.keys(MACHINES.base), ...live));
  const diskId = Object.values(cloud.fake.state().resources.disk).find(({ name }) => name === 'a')?.id;
  const [kind, input] = MACHINES.step('one', 'a');
  declareServices(cloud, {
    ...steps,
    one: [kind, { ...input, secondary_disks: [{ disk_id: diskId, device_name: 'data' }] }],
  });
  expect(await planned(cloud, refused)).toMatch(says);
});
