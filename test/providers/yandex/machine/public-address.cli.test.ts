import { rmSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { CommandResult } from '../../../../src/providers/command-runner.ts';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { OTHER_FOLDER, outcomes, type YcCloud } from '../../../support/cloud/yandex.ts';
import { unexplainedFlags } from '../../../support/yandex-services/added-flags.ts';
import { LOG } from '../../../support/yandex-services/by-hand.ts';
import { planned } from '../../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  intercepted,
  MACHINE,
  only,
  openServices,
  type Steps,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import {
  ADD,
  address,
  addressNamed,
  byHand,
  DYNAMIC,
  ipOf,
  ipOfMachine,
  machine,
  machineNamed,
  machineVerbs,
  REMOVE,
  reserved,
  site,
} from '../support/public-address.ts';
import { FAST, IN_FOLDER } from '../support/services.ts';

const [ONE, TWO] = [reserved('one'), reserved('two')];
const OPEN = {
  none: copying(() => openServices(site(), FAST)),
  dynamic: copying(() => openServices(site(DYNAMIC), FAST)),
  one: copying(() => openServices(site(ONE), FAST)),
};

const without = (steps: Steps, name: string) => only(steps, ...Object.keys(steps).filter((one) => one !== name));

async function planOf(cloud: YcCloud, steps: Steps, ...flags: readonly string[]) {
  declareServices(cloud, steps);
  const { plan } = await cloud.plan(...flags);
  const step = stepAt(plan, 'vm');
  const said = step.diagnostics.map(({ code, detail, hint }) => `${code}: ${detail} ${hint ?? ''}`).join('\n');
  cloud.resetRequests();
  return { ...step, said, digest: plan.digest };
}

/** The apply succeeds, and leaves nothing to plan, to warn of, or for drift to find. */
async function expectSettled(cloud: YcCloud, digest: string | null, ...flags: readonly string[]) {
  expectExit(await cloud.apply(digest, ...flags), 0);
  const verbs = machineVerbs(cloud);
  const { plan } = await cloud.plan();
  const isStopped = machineNamed(cloud)?.status === 'STOPPED';
  for (const step of plan.steps)
    expect(step).toMatchObject({ change: 'none', record: null, ...(!isStopped && { diagnostics: [] }) });
  expectExit(await cloud.drift(), 0);
  return verbs;
}

function changeInterfaces(cloud: YcCloud, change: (interfaces: Record<string, unknown>[]) => unknown): void {
  cloud.fake.change(({ resources }) => change(Object(Object.values(resources.instance)[0]).networkInterfaces));
}

describe('one apply', () => {
  const [GAINED, LOST] = [['public-access'], ['stopped-workload']];
  test.each([
    ['none', DYNAMIC, [ADD], GAINED, /^$/],
    ['none', ONE, [ADD], GAINED, /^$/],
    [
      'dynamic',
      { nat: false },
      [REMOVE],
      LOST,
      /^INTERRUPTS: .* 203\.0\.113\.3\. .* dynamic, so it is gone for good\. $/,
    ],
    ['dynamic', ONE, [REMOVE, ADD], LOST, /^INTERRUPTS: .* until the new one is added\. .* gone for good\. $/],
    ['dynamic', { ...ONE, nat: true }, [REMOVE, ADD], LOST, /^INTERRUPTS: .* gone for good\. $/],
    ['one', TWO, [REMOVE, ADD], LOST, /^INTERRUPTS: .* stays reserved until it is deleted\. $/],
    ['one', {}, [REMOVE], LOST, /^INTERRUPTS: .* stays reserved until it is deleted\. $/],
  ] as const)('leads from %s to %j', async (from, input, verbs, dangers, said) => {
    const cloud = await OPEN[from]();
    const { id } = machineNamed(cloud) ?? {};
    const step = await planOf(cloud, site(input, { replace: true }));
    expect(step).toMatchObject({ change: 'update', dangers, said: expect.stringMatching(said) });
    expect(unexplainedFlags([step])).toEqual([]);
    expect(await expectSettled(cloud, step.digest)).toEqual(verbs);
    const kept = 'nat' in input && input.nat ? expect.stringMatching(/^203/) : '';
    expect(ipOfMachine(cloud)).toEqual('address_dependency' in input ? ipOf(cloud, input.address_dependency) : kept);
    expect(machineNamed(cloud)?.id).toBe(id);
  });

  test('sends the documented flags, and the plan shows them', async () => {
    const cloud = await OPEN.dynamic();
    const { would_call: calls, digest } = await planOf(cloud, site(ONE));
    const on = `--id ${machineNamed(cloud)?.id} --network-interface-index 0`;
    const lines = (ip: string) => [`${REMOVE} ${on}`, `${ADD} ${on} --nat-address ${ip}`];
    const ofNat = (all: readonly object[]) =>
      all.flatMap((one) => /\S+-nat .*(?= --profile)/.exec(Object(one).argv.join(' ')) ?? []);
    expect(ofNat(calls)).toEqual(lines(`<public address of ${addressNamed(cloud, 'one')?.id}>`));
    await cloud.apply(digest);
    expect(ofNat(cloud.fake.commands())).toEqual(lines(ipOf(cloud, 'one')));
  });

  test('creates the new address first, and prunes the old one last', async () => {
    const cloud = await OPEN.one();
    const { digest } = await planOf(cloud, { ...without(site(reserved('new')), 'one'), ...address('new') }, '--prune');
    await expectSettled(cloud, digest, '--prune');
    expect(cloud.writes.filter((words) => !words.endsWith('-labels'))).toEqual([
      'vpc address create',
      `compute instance ${REMOVE}`,
      `compute instance ${ADD}`,
      'vpc address delete',
    ]);
  });

  test('prunes the address that the machine gives up', async () => {
    const cloud = await OPEN.one();
    const { digest } = await planOf(cloud, without(site(), 'one'), '--prune');
    expect(await expectSettled(cloud, digest, '--prune')).toEqual([REMOVE]);
    expect(addressNamed(cloud, 'one')).toBeUndefined();
  });

  test('prunes no address that nat: true keeps', async () => {
    const cloud = await OPEN.one();
    const { said } = await planOf(cloud, site(DYNAMIC), '--no-prune');
    expect(said).toMatch(/^EDIT_NOT_SENT: .*keeps its reserved one\. For a dynamic one, first apply nat: false/);
    const kept = await planOf(cloud, without(site(DYNAMIC), 'one'), '--prune');
    expect(kept.said).toMatch(/^EDIT_OPEN: address_id: .* For a dynamic one, first apply nat: false\. To accept/);
    await cloud.apply(kept.digest, '--prune');
    expect([machineVerbs(cloud), ipOfMachine(cloud)]).toEqual([[], ipOf(cloud, 'one')]);
    expect((await cloud.plan('--prune')).stdout).toContain('First end the open edit of address_id');
    await cloud.confirm('adopt playbook.yaml --target vm');
    expect((await cloud.plan('--prune')).stdout).toContain('Give that machine nat: false');

    const { digest } = await planOf(cloud, without(site({ nat: false }), 'one'), '--prune');
    expect(await expectSettled(cloud, digest, '--prune')).toEqual([REMOVE]);
    expect(addressNamed(cloud, 'one')).toBeUndefined();
  });

  test('swaps to and from an address of another folder', async () => {
    const cloud = await OPEN.dynamic();
    const far = address('far', { settings: { folder_id: OTHER_FOLDER } });
    await expectSettled(cloud, (await planOf(cloud, { ...site(reserved('far')), ...far })).digest);
    const back = await planOf(cloud, site(ONE), '--prune');
    expect(back).toMatchObject({ dangers: ['stopped-workload'], said: expect.stringContaining('stays reserved') });
    await expectSettled(cloud, back.digest, '--prune');
    expect(addressNamed(cloud, 'far')).toBeUndefined();
  });

  test('gives a DNS record and an output the new address', async () => {
    const ip = '{{ steps.vm.resource.public_addresses[0] }}';
    const record = edited(only(EVERYTHING, 'zone', 'web'), { web: { data: [ip] } });
    const cloud = await OPEN.dynamic();
    for (const input of [DYNAMIC, reserved('new'), ONE]) {
      declareServices(cloud, { ...site(input), ...address('new'), ...record }, { outputs: { ip } });
      await expectSettled(cloud, (await cloud.plan()).plan.digest);
      expect(theOne(cloud, 'dns zone').parts['records']).toContainEqual(
        expect.objectContaining({ type: 'A', data: [ipOfMachine(cloud)] }),
      );
      expect((await cloud.run(['output', 'playbook.yaml', 'ip'])).stdout).toBe(`${ipOfMachine(cloud)}\n`);
    }
  });

  test.each([
    ['dynamic', '==', []],
    ['dynamic', '!=', [REMOVE]],
    ['none', '==', [ADD]],
    ['none', '!=', []],
  ] as const)('takes a nat that is unknown until then (%s, %s)', async (from, operator, verbs) => {
    const cloud = await OPEN[from]();
    const nat = `{{ (steps.new.resource.public_addresses | length) ${operator} 1 }}`;
    const { digest } = await planOf(cloud, { ...site({ nat }), ...address('new') });
    expect(await expectSettled(cloud, digest)).toEqual(verbs);
  });

  test('changes the groups before it adds an address, and both before a stop', async () => {
    const cloud = await OPEN.dynamic();
    const input = { ...ONE, cores: 4, memory_gib: 4, security_group_dependency: 'group' };
    const step = await planOf(cloud, { ...site(input, { allow_restart: true }), ...only(MACHINE, 'group') });
    expect(step.said).not.toContain('It gets another public address');
    const verbs = ['update-network-interface', REMOVE, ADD, 'stop', 'update', 'start'];
    expect(await expectSettled(cloud, step.digest)).toEqual(verbs);
    expect(ipOfMachine(cloud)).toBe(ipOf(cloud, 'one'));
  });

  test('needs no command for a dynamic address that was reserved as it is', async () => {
    const cloud = await OPEN.dynamic();
    const id = addressNamed(cloud, '')?.id ?? '';
    await cloud.yc('vpc', 'address', 'update', '--id', id, '--reserved=true');
    const step = await planOf(cloud, { ...site(reserved('kept')), ...address('kept', { resource_id: id }) });
    expect(step).toMatchObject({ dangers: [], said: '' });
    expect(await expectSettled(cloud, step.digest)).toEqual([]);
  });
});

describe('without the log', () => {
  test.each([
    ['none', ONE, [ADD]],
    ['dynamic', ONE, [REMOVE, ADD]],
    ['one', TWO, [REMOVE, ADD]],
    ['one', {}, [REMOVE]],
    ['one', DYNAMIC, []],
  ] as const)('a change from %s to %j is not taken for a new SSH key', async (from, input, verbs) => {
    const cloud = await OPEN[from]();
    rmSync(cloud.logFile);
    const step = await planOf(cloud, site(input, { replace: true }));
    expect(step).toMatchObject({ change: 'update', said: expect.not.stringContaining('SSH key') });
    expectExit(await cloud.apply(step.digest), 0);
    expect([machineVerbs(cloud), await changes(cloud)]).toEqual([verbs, {}]);
  });

  test('a new SSH user beside a new address is still noticed', async () => {
    const cloud = await OPEN.one();
    rmSync(cloud.logFile);
    expect((await planOf(cloud, site({ ...TWO, ssh_username: 'ops' }))).said).toContain('another SSH key');
  });
});

describe('the plan', () => {
  test('names the DNS records that go, and is careful if it does not find the address', async () => {
    const cloud = await OPEN.none();
    changeInterfaces(cloud, ([first]) =>
      Object.assign(Object(first), { natAddress: '192.0.2.9', natDnsNames: ['a.example.', 'b.example.'] }),
    );
    const { said, dangers } = await planOf(cloud, site(ONE));
    expect(said).toContain(
      'If that address is dynamic, it is gone for good. These DNS records go with it: a.example., b.example. ',
    );
    expect(dangers).not.toContain('public-access');
  });

  test('replaces the machine only on request', async () => {
    const cloud = await OPEN.one();
    expect((await planOf(cloud, site(TWO, { replace_on: ['address_dependency'] }))).change).toBe('replace');
    expect((await planOf(cloud, site(ONE), '--replace', 'vm')).change).toBe('replace');
    const { digest } = await planOf(cloud, site(TWO), '--replace', 'vm');
    expect(await expectSettled(cloud, digest, '--replace', 'vm')).toEqual(['delete', 'create']);
  });

  test('prices a dynamic address with its machine, and a reserved one as idle once it is given up', async () => {
    const riseOf = async (from: keyof typeof OPEN, input: object, address: string) => {
      const cloud = await OPEN[from]();
      declareServices(cloud, edited(site(input), { one: { description: 'Web' } }));
      const { price } = Object(stepAt(await cloud.json('plan playbook.yaml'), address));
      return Math.round(price.monthly - price.monthly_before);
    };
    expect(await riseOf('none', DYNAMIC, 'vm')).toBe(190);
    expect(await riseOf('dynamic', ONE, 'vm')).toBe(-190);
    expect(await riseOf('dynamic', ONE, 'one')).toBe(-245);
    expect(await riseOf('one', TWO, 'one')).toBe(245);
    expect(await riseOf('one', {}, 'one')).toBe(245);
  });

  test('reads no address for a machine that keeps a dynamic one or none', async () => {
    for (const input of [{}, DYNAMIC]) {
      const cloud = await openServices(without(without(site(input), 'one'), 'two'));
      await byHand(cloud, 'stop');
      cloud.resetRequests();
      expect(await changes(cloud)).toEqual({});
      expect(cloud.commands.filter((words) => /address|instance/.test(words))).toEqual(['compute instance list']);
    }
  });
});

describe('an address that the machine cannot have', () => {
  const BLOCKED = { change: 'blocked', dangers: [] };
  const twoMachines = copying(() => openServices({ ...site(ONE), ...machine('other', TWO) }, FAST));

  async function expectBlocked(cloud: YcCloud, steps: Steps, said: RegExp) {
    const step = await planOf(cloud, steps);
    expect(step).toMatchObject({ ...BLOCKED, said: expect.stringMatching(said) });
    if (step.digest !== null) await cloud.apply(step.digest);
    expect(machineVerbs(cloud)).toEqual([]);
  }

  test.each([false, true])(
    'is that of a stopped machine, which shows as unused: %s',
    async (stoppedAddressIsUnused) => {
      const cloud = await twoMachines();
      cloud.fake.setKnobs({ stoppedAddressIsUnused });
      await byHand(cloud, 'stop', 'other');
      await expectBlocked(
        cloud,
        site(TWO),
        new RegExp(`in use by the machine other \\(${machineNamed(cloud, 'other')?.id}\\)`),
      );
    },
  );

  test('is that of a machine in a folder that the stack does not have', async () => {
    const cloud = await twoMachines();
    const { id = '' } = machineNamed(cloud, 'other') ?? {};
    cloud.fake.change(({ resources }) => Object.assign(Object(resources.instance[id]), { folderId: OTHER_FOLDER }));
    await expectBlocked(cloud, site(TWO), /in use, by a resource that infra can't see/);
  });

  test("is a balancer's, which a destroy deletes before that address", async () => {
    const listeners = [{ name: 'http', port: 80, address: '{{ steps.two.resource.public_addresses[0] }}' }];
    const balancer = edited(only(EVERYTHING, 'targets', 'balancer'), { balancer: { listeners } });
    const cloud = await OPEN.one();
    declareServices(cloud, { ...site(ONE), ...balancer });
    await cloud.applied();
    await expectBlocked(cloud, { ...site(TWO), ...balancer }, /in use by the .*balancer/);
    declareServices(cloud, without({ ...site(ONE), ...only(balancer, 'targets') }, 'two'));
    const pruning = await changes(cloud, '--prune');
    expect(Object.values(pruning)).toEqual(['delete', 'delete']);
    declareServices(cloud, { ...site(ONE), ...balancer });
    // The boot disk is protected.
    expectExit(await destroy(cloud), 2);
    expect(cloud.counts['disk']).toBe(1);
    expect(cloud.counts['address']).toBe(0);
  });

  test('is dynamic', async () => {
    const cloud = await OPEN.one();
    await cloud.yc('vpc', 'address', 'update', '--name', 'two', '--reserved=false');
    await expectBlocked(cloud, site(TWO), /is dynamic, not reserved/);
  });

  test('is in another zone', async () => {
    const cloud = await OPEN.one();
    declareServices(
      cloud,
      edited({ ...site(reserved('far')), ...address('far') }, { far: { zone_id: 'ru-central1-b' } }),
    );
    expect((await cloud.fail(['plan', 'playbook.yaml'])).stdout).toContain('ru-central1-b');
  });

  test("can't be read", async () => {
    const cloud = await OPEN.one();
    cloud.fake.addFaults({ match: 'vpc address', action: { kind: 'exit' } });
    await expectBlocked(cloud, site(TWO), /./);
  });

  test('is wanted by two machines', async () => {
    const cloud = await twoMachines();
    declareServices(cloud, { ...site(reserved('new')), ...machine('other', reserved('new')), ...address('new') });
    expect((await cloud.fail(['plan', 'playbook.yaml'])).stdout).toContain('both use the address');
  });

  test('moves in two applies, to an existing machine or a new one, and two machines never swap', async () => {
    const cloud = await twoMachines();
    await expectBlocked(cloud, { ...site(TWO), ...machine('other', ONE) }, /A move takes two applies/);
    const moved = { ...site(TWO), ...machine('other'), ...machine('third', ONE) };
    declareServices(cloud, moved);
    expect(outcomes(await cloud.converge())).toMatchObject({ other: 'changed', vm: 'blocked', third: 'blocked' });
    expect(outcomes(await cloud.converge())).toMatchObject({ vm: 'changed', third: 'blocked' });
    await expectSettled(cloud, (await cloud.plan()).plan.digest);
    expect(['vm', 'other', 'third'].map((name) => ipOfMachine(cloud, name))).toEqual([
      ipOf(cloud, 'two'),
      '',
      ipOf(cloud, 'one'),
    ]);
  });

  test('is that of a machine without a step, which a new one waits for until it is pruned', async () => {
    const cloud = await OPEN.one();
    declareServices(cloud, { ...without(site(), 'vm'), ...machine('next', ONE) });
    const { change, diagnostics } = stepAt((await cloud.plan('--prune')).plan, 'next');
    const why = diagnostics.find(({ code }) => code === 'CONFLICT');
    expect([change, why?.detail]).toEqual(['blocked', expect.stringContaining('The machine vm (')]);
    const [, urn = ''] = /--prune --target ([\w:/-]+)/.exec(why?.hint ?? '') ?? [];
    await cloud.applied('--prune', '--target', urn);
    await cloud.applied();
    expect(ipOfMachine(cloud, 'next')).toBe(ipOf(cloud, 'one'));
  });

  test('is that of a machine that no step can change, and the hint fits', async () => {
    const cloud = await twoMachines();
    expect((await planOf(cloud, site(TWO), '--prune')).said).toMatch(/A move takes two applies.*or delete it/);
    const { id = '' } = machineNamed(cloud, 'other') ?? {};
    const labels = { 'managed-by': 'terraform' };
    cloud.fake.change(({ resources }) => Object.assign(Object(resources.instance[id]), { labels }));
    expect((await planOf(cloud, site(TWO))).said).toMatch(/by the machine other .* Free it there first/);
  });

  test('is taken while the apply runs', async () => {
    const cloud = await OPEN.dynamic();
    declareServices(cloud, { ...site(DYNAMIC), ...machine('other') });
    await cloud.applied();
    const [ip, { digest }] = [ipOfMachine(cloud), await planOf(cloud, { ...site(ONE), ...machine('other') })];
    const raced = intercepted(cloud, (run) => async (argv, ...rest) => {
      if (argv.slice(0, 3).join(' ') === 'compute instance get' && ipOfMachine(cloud, 'other') === '')
        await byHand(cloud, ADD, 'other', '--nat-address', ipOf(cloud, 'one'));
      return await run(argv, ...rest);
    });
    const applied = await raced.apply(digest);
    expect(outcomes(applied)).toMatchObject({ vm: 'refused' });
    expect(applied.stdout).toContain('in use by the machine other');
    expect(ipOfMachine(cloud)).toBe(ip);
  });
});

describe('a machine with a second interface', () => {
  async function withSecond(from: keyof typeof OPEN) {
    const cloud = await OPEN[from]();
    const natAddress = ipOf(cloud, 'two');
    changeInterfaces(cloud, (all) => all.push({ ...all[0], address: '10.0.0.99', natAddress }));
    return cloud;
  }

  test.each([
    ['none', ONE, [ADD]],
    ['none', TWO, []],
    ['one', {}, [REMOVE]],
  ] as const)('keeps the address there, from %s to %j', async (from, input, verbs) => {
    const cloud = await withSecond(from);
    expectExit(await cloud.apply((await planOf(cloud, site(input))).digest), 0);
    expect([machineVerbs(cloud), await changes(cloud)]).toEqual([verbs, {}]);
    expect(machineNamed(cloud)?.networkInterfaces[1]?.natAddress).toBe(ipOf(cloud, 'two'));
  });

  test('is imported without it', async () => {
    const cloud = await withSecond('dynamic');
    const { stdout } = await cloud.run(['import', '--no-short', ...IN_FOLDER.split(' ')]);
    expect(stdout).toContain('nat: true');
    expect(stdout).not.toContain('address_dependency');
  });

  test('does not swap to it', async () => {
    expect((await planOf(await withSecond('one'), site(TWO))).said).toContain('on another interface of this machine');
  });
});

describe.each([
  ['none', DYNAMIC, [ADD]],
  ['dynamic', {}, [REMOVE]],
  ['dynamic', ONE, [REMOVE, ADD]],
  ['one', TWO, [REMOVE, ADD]],
] as const)('a stopped machine, from %s to %j,', (from, input, verbs) => {
  test('changes and stays stopped', async () => {
    const cloud = await OPEN[from]();
    await byHand(cloud, 'stop');
    const { digest, dangers, said } = await planOf(cloud, site(input));
    expect(dangers).toEqual([from === 'none' ? 'public-access' : 'stopped-workload']);
    expect(said).not.toMatch(/gone for good|ADDRESS_LOST/);
    expect(await expectSettled(cloud, digest)).toEqual(verbs);
    expect(machineNamed(cloud)?.status).toBe('STOPPED');
  });
});

describe('an interrupted swap', () => {
  const NOT_STARTED = new CommandResult({ end: 'not_started', exitCode: null, stdout: '', stderr: '', elapsedMs: 1 });
  const NO_ADDRESS = 'The machine has no public address now.';
  const steps = (input: object) => ({ ...without(site({ ...reserved('new'), ...input }), 'one'), ...address('new') });

  test.each([
    [REMOVE, 'before', {}, false, [REMOVE, ADD]],
    [REMOVE, 'after', {}, true, [ADD]],
    [ADD, 'before', {}, true, [ADD]],
    [ADD, 'before', DYNAMIC, true, [ADD]],
    [ADD, 'after', {}, false, []],
  ] as const)(
    'resumes with its digest: %s fails %s its effect, with %j',
    async (verb, when, input, isLeftWithout, rest) => {
      const cloud = await OPEN.one();
      const { digest } = await planOf(cloud, steps(input), '--prune');
      cloud.fake.addFaults({ match: `compute instance ${verb}`, nth: 1, action: { kind: 'exit', when } });
      const { code, stdout } = await cloud.apply(digest, '--prune');
      expect([code, stdout.includes(NO_ADDRESS)]).toEqual([7, isLeftWithout]);
      expect(addressNamed(cloud, 'one')).toBeDefined();
      cloud.resetRequests();
      expect(await expectSettled(cloud, digest, '--prune')).toEqual(rest);
      expect(ipOfMachine(cloud)).toBe(ipOf(cloud, 'new'));
    },
  );

  test.each([REMOVE, ADD])('resumes with its digest after a kill that follows %s, and blames nobody', async (verb) => {
    const cloud = await OPEN.one();
    const { digest } = await planOf(cloud, site(TWO));
    let logAtKill: string | undefined;
    const killed = intercepted(cloud, (run) => async (argv, ...rest) => {
      const result = await run(logAtKill === undefined ? argv : ['never-sent'], ...rest);
      if (argv.includes(verb)) logAtKill = cloud.readText(LOG);
      return result;
    });
    await killed.apply(digest);
    cloud.writeText(LOG, logAtKill ?? '');
    expect((await planOf(cloud, site(TWO))).dangers).not.toContain(
      verb === REMOVE ? 'outside-change' : 'stopped-workload',
    );
    expect(await expectSettled(cloud, digest)).toEqual(verb === REMOVE ? [ADD] : []);
  });

  test('keeps the new address and the digest if the addition is never sent', async () => {
    const cloud = await OPEN.one();
    const { digest } = await planOf(cloud, steps({}));
    const unsent = intercepted(
      cloud,
      (run) =>
        async (argv, ...rest) =>
          argv.includes(ADD) ? NOT_STARTED : await run(argv, ...rest),
    );
    expect((await unsent.apply(digest)).stdout).toContain(NO_ADDRESS);
    expect(addressNamed(cloud, 'new')).toBeDefined();
    await expectSettled(cloud, digest);
  });

  test('says that a refused addition leaves no address, and its digest removes none that was added since', async () => {
    const cloud = await OPEN.dynamic();
    const { digest } = await planOf(cloud, site(ONE));
    const failure = { code: 'PermissionDenied', message: 'Permission denied' };
    cloud.fake.addFaults({ match: `compute instance ${ADD}`, nth: 1, action: { kind: 'fail', failure } });
    expect((await cloud.apply(digest)).stdout).toContain(NO_ADDRESS);
    await byHand(cloud, ADD);
    expect((await cloud.run(['apply', 'playbook.yaml', '--confirm', digest ?? ''])).stderr).toContain('DIGEST_STALE');
  });

  test("of a subnet's route table resumes too", async () => {
    const routed = only(MACHINE, 'net', 'gateway', 'routes', 'other', 'sub');
    const cloud = await openServices(routed, FAST);
    declareServices(cloud, edited(routed, { sub: { route_table_dependency: 'other' } }));
    const { digest } = (await cloud.plan()).plan;
    cloud.fake.addFaults({ match: 'vpc subnet update', nth: 1, action: { kind: 'exit', when: 'after' } });
    expectExit(await cloud.apply(digest), 7);
    await expectSettled(cloud, digest);
  });
});

describe('the review of a removal', () => {
  const swapByHand = async (cloud: YcCloud, ...flags: readonly string[]) => {
    await byHand(cloud, REMOVE);
    await byHand(cloud, ADD, 'vm', ...flags);
  };
  const EDITS = {
    'a dynamic one': (cloud: YcCloud) => swapByHand(cloud),
    'no longer reserved': (cloud: YcCloud) => cloud.yc('vpc', 'address', 'update', '--name', 'one', '--reserved=false'),
  };

  test.each([
    [{ nat: false }, 'a dynamic one'],
    [TWO, 'a dynamic one'],
    [TWO, 'no longer reserved'],
  ] as const)('for %j is stale once the reserved address is %s', async (input, edit) => {
    const cloud = await OPEN.one();
    const { digest } = await planOf(cloud, site(input));
    await EDITS[edit](cloud);
    const ip = ipOfMachine(cloud);
    expect((await cloud.run(['apply', 'playbook.yaml', '--confirm', digest ?? ''])).stderr).toContain('DIGEST_STALE');
    expect(ipOfMachine(cloud)).toBe(ip);
  });

  test('is stale if the address is swapped while the apply runs', async () => {
    const cloud = await OPEN.one();
    const { digest } = await planOf(cloud, site());
    const raced = intercepted(cloud, (run) => async (argv, ...rest) => {
      if (argv.slice(0, 3).join(' ') === 'compute instance get' && ipOfMachine(cloud) === ipOf(cloud, 'one'))
        await swapByHand(cloud);
      return await run(argv, ...rest);
    });
    const applied = await raced.apply(digest);
    expect(outcomes(applied)).toMatchObject({ vm: 'refused' });
    expect(applied.stdout).toContain('it would now lose a dynamic address');
    expect(ipOfMachine(cloud)).toMatch(/^203/);
  });

  test.each([{ nat: false }, ONE])('for %j outlasts a restart that changes a dynamic address', async (input) => {
    const cloud = await OPEN.dynamic();
    const [before, { digest }] = [addressNamed(cloud, '')?.id, await planOf(cloud, site(input))];
    for (const verb of ['stop', 'start']) await byHand(cloud, verb);
    expect(addressNamed(cloud, '')?.id).not.toBe(before);
    await expectSettled(cloud, digest);
  });

  test.each(['before', 'after'] as const)('outlasts a failure %s a dynamic address goes', async (when) => {
    const cloud = await OPEN.dynamic();
    cloud.fake.change(({ resources }) => {
      for (const one of Object.values(resources.address)) Object.assign(one, { createdAt: '2020-01-01T00:00:00Z' });
    });
    const { digest } = await planOf(cloud, site(ONE));
    cloud.fake.addFaults({ match: `compute instance ${REMOVE}`, nth: 1, action: { kind: 'exit', when } });
    expectExit(await cloud.apply(digest), 7);
    await expectSettled(cloud, digest);
  });
});

describe('a policy that forbids public access', () => {
  const POLICY = `name: closed
resourceTypes: ['*']
condition: "'public-access' in step.dangers"
actionType: DENY
`;
  function forbid(cloud: YcCloud): void {
    cloud.writeText('closed.yaml', POLICY);
    cloud.writeText('infra.yaml', 'policies: [closed.yaml]\n');
  }
  const failAddition = (cloud: YcCloud) =>
    cloud.fake.addFaults({ match: `compute instance ${ADD}`, nth: 1, action: { kind: 'exit', when: 'before' } });

  test.each([
    ['one', TWO],
    ['dynamic', { ...reserved('new'), nat: true }],
  ] as const)('lets a swap from %s to %j resume', async (from, input) => {
    const cloud = await OPEN[from]();
    forbid(cloud);
    const { digest } = await planOf(cloud, { ...site(input), ...address('new') });
    failAddition(cloud);
    expect((await cloud.apply(digest)).stdout).toContain('Then apply again');
    expect(ipOfMachine(cloud)).toBe('');
    await expectSettled(cloud, digest);
  });

  test('lets a stopped machine swap its dynamic address', async () => {
    const cloud = await OPEN.dynamic();
    forbid(cloud);
    await byHand(cloud, 'stop');
    await expectSettled(cloud, (await planOf(cloud, site(ONE))).digest);
  });

  test.each([
    ['none', ONE, ONE],
    ['one', TWO, DYNAMIC],
  ] as const)('still sees a gain after a failure from %s to %j, in %j', async (from, failed, input) => {
    const cloud = await OPEN[from]();
    const { digest } = await planOf(cloud, site(failed));
    failAddition(cloud);
    expectExit(await cloud.apply(digest), 7);
    expect((await planOf(cloud, site(input))).dangers).toContain('public-access');
  });
});

describe('a change by hand', () => {
  test.each([[[]], [['--revert']]])(
    'that adds an address is dangerous drift, which a plan %j undoes',
    async (flags) => {
      const cloud = await OPEN.none();
      await byHand(cloud, ADD);
      expect(await cloud.drift()).toMatchObject({
        code: 2,
        stdout: expect.stringContaining('1 modified (1 public access)'),
      });
      const step = await planOf(cloud, site(), ...flags);
      expect(step.dangers).toEqual(['stopped-workload', 'outside-change']);
      expect(await expectSettled(cloud, step.digest, ...flags)).toEqual([REMOVE]);
    },
  );

  test.each([
    ['removes', [REMOVE], [ADD]],
    ['swaps', [REMOVE, ADD], [REMOVE, ADD]],
  ] as const)('that %s a reserved address is undone, also after an adoption', async (_, edits, verbs) => {
    for (const way of ['plain', '--revert', 'adopt']) {
      const cloud = await OPEN.one();
      for (const verb of edits) await byHand(cloud, verb);
      expectExit(await cloud.drift(), 2);
      if (way === 'adopt') await cloud.confirm('adopt playbook.yaml');
      const flags = way === '--revert' ? [way] : [];
      const step = await planOf(cloud, site(ONE), ...flags);
      expect(step.dangers).toContain('outside-change');
      expect(await expectSettled(cloud, step.digest, ...flags)).toEqual(verbs);
    }
  });

  test.each([
    ['dynamic', true, REMOVE],
    ['none', false, ADD],
  ] as const)('from %s is written into the playbook by adopt --write', async (from, nat, verb) => {
    const cloud = await OPEN[from]();
    declareServices(cloud, site({ nat }));
    await byHand(cloud, verb);
    await cloud.confirm('adopt playbook.yaml --write');
    expect(cloud.readText('playbook.yaml')).toContain(`"nat": ${!nat}`);
    expect(await planned(cloud, 'vm')).toBe('none');
  });

  test('that adopt --write cannot write is named', async () => {
    const cloud = await OPEN.none();
    await byHand(cloud, ADD);
    const { stdout } = await cloud.run(['adopt', 'playbook.yaml', '--write']);
    expect(stdout).toMatch(/Left alone.*nat is true live.*the next apply reverts/s);
  });
});

test('explain says that the address changes in place', async () => {
  const { stdout } = await (await OPEN.none()).run(['explain', 'yandex.compute.instance.nat']);
  expect(stdout).toContain('changed in place');
});
