import { describe, expect, test } from 'vitest';
import type { ValueObject } from '../../../../src/core/values/value.ts';
import type { CommandRunner } from '../../../../src/providers/command-runner.ts';
import { House, type Providers } from '../../../support/in-memory/house.ts';
import { playbookOf, type StepMaker, stepOf } from '../../../support/in-memory/playbooks.ts';
import { applyIt, STALE, type WriterWorld, writerContract } from '../../support/writer.contract.ts';
import { type Cloud, cloudOf } from '../support/cloud.ts';
import { CATALOGUES } from '../support/house.ts';
import { FOLDER, gateway, ZONE } from '../support/steps.ts';

type Act = () => Promise<unknown>;

const TOOL = {
  provider: 'yandex',
  stack: 'shop',
  protect: false,
  settings: { folder_id: FOLDER },
  identity: { project: 'acme', owner: 'platform' },
};
const CLUSTER = 'managed-postgresql cluster';
const USER = 'managed-postgresql user';

/** A folder, a provider whose waits and writes a test can get between, and a second user. */
class ProviderRig {
  /** The provider's commands that change something, without the flags that all have. */
  readonly writes: string[] = [];
  readonly cloud: Cloud;
  inNextWait: Act | null = null;
  afterNextWrite: Act | null = null;
  beforeNextWrite: Act | null = null;

  constructor(cloud: Cloud) {
    this.cloud = cloud;
  }

  /** Each run gets a new provider, as a new process would. */
  get providers(): Providers {
    const open = async () => {
      const provider = this.cloud.open({ runner: { run: this.#run }, sleep: () => this.#once('inNextWait') });
      const write: typeof provider.write = (...all) => this.#once('beforeNextWrite').then(() => provider.write(...all));
      return { kind: 'open', provider: { ...provider, write } } as const;
    };
    return { catalogues: CATALOGUES, pool: { open, close: async () => undefined } };
  }

  readonly #run: CommandRunner['run'] = async (words, ...rest) => {
    const result = await this.cloud.runner.run(words, ...rest);
    const command = words.join(' ').replace(/ --profile.*/, '');
    if (/(^| )(list|get|whoami|--version|--help)\b/.test(command)) return result;
    this.writes.push(command);
    await this.#once('afterNextWrite');
    return result;
  };

  async #once(hook: 'inNextWait' | 'afterNextWrite' | 'beforeNextWrite'): Promise<void> {
    const act = this[hook];
    this[hook] = null;
    await act?.();
  }

  /** The write finds the cluster busy, and `meanwhile` runs in its wait. */
  whileBusy(meanwhile: Act): void {
    const busy = { kind: 'patch', set: { status: 'UPDATING' } } as const;
    this.beforeNextWrite = async () => this.cloud.fake.addFaults({ match: `${CLUSTER} get`, times: 2, action: busy });
    this.inNextWait = meanwhile;
  }

  async stranger(command: string) {
    const result = await this.cloud.runner.run([...command.split(' '), '--folder-id', FOLDER, '--format', 'json'], 20);
    if (!result.isSuccess) throw new Error(`${command}: ${result.stderr}`);
    return JSON.parse(result.stdout || 'null');
  }

  async clusterId(): Promise<string> {
    return (await this.stranger(`${CLUSTER} get --name shop`)).id;
  }
}

async function open(): Promise<ProviderRig> {
  const rig = new ProviderRig(await cloudOf());
  rig.cloud.fake.setKnobs({ operationPolls: 0 });
  return rig;
}

const yandex = (name: string, kind: string, input: ValueObject) => stepOf(name, `yandex.${kind}.ensure`, input, TOOL);
const NETWORK = [
  yandex('net', 'vpc.network', { name: 'shop' }),
  yandex('sub', 'vpc.subnet', { name: 'shop', zone_id: ZONE, ipv4_cidr: '10.1.0.0/24', network_dependency: 'net' }),
];
const cluster = (name: string, more: ValueObject = {}) =>
  yandex(name, 'postgresql.cluster', {
    name: 'shop',
    network_dependency: 'net',
    hosts: [{ zone_id: ZONE, subnet_dependency: 'sub' }],
    version: '17',
    resource_preset_id: 's3-c2-m8',
    disk_size_gib: 20,
    ...more,
  });
const resize = (rig: ProviderRig) => rig.stranger(`${CLUSTER} update --name shop --resource-preset s3-c8-m32`);

type Loop = Omit<WriterWorld, 'providers' | 'loseAnswer' | 'kill' | 'writes'>;

function contract(name: string, update: string, loopOf: (rig: ProviderRig) => Loop): void {
  writerContract(name, async () => {
    const rig = await open();
    return {
      ...loopOf(rig),
      providers: rig.providers,
      lostOutcome: 'uncertain',
      loseAnswer: () => rig.cloud.fake.addFaults({ match: update, nth: 1, action: { kind: 'exit', when: 'after' } }),
      kill: () =>
        new Promise((died) => {
          rig.afterNextWrite = () => new Promise(() => died());
        }),
      writes: () => [...rig.writes],
    };
  });
}

contract("Yandex's update", `${CLUSTER} update`, (rig) => ({
  needs: NETWORK,
  first: cluster('it'),
  second: cluster('it', { description: 'orders' }),
  read: async () => {
    const { description, config } = await rig.stranger(`${CLUSTER} get --name shop`);
    return [description, config.resources.resource_preset_id];
  },
  changed: ['orders', 's3-c2-m8'],
  edit: () => resize(rig),
  makeNamesake: async () => {
    const { id, network_id } = await rig.stranger('vpc subnet get --name shop');
    const size = '--environment production --postgresql-version 17 --resource-preset s3-c8-m32 --disk-size 20';
    await rig.stranger(
      `${CLUSTER} create --name shop --network-id ${network_id} --host zone-id=${ZONE},subnet-id=${id} ${size}`,
    );
  },
  // Nothing can keep a cluster busy that does not exist, so its create waits only for its turn.
  delay: (step, meanwhile) => {
    if (step === 'first') rig.beforeNextWrite = meanwhile;
    else rig.whileBusy(meanwhile);
  },
}));

contract("Yandex's child", `${USER} update`, (rig) => {
  const user = (conn_limit: number) =>
    yandex('it', 'postgresql.user', { name: 'app', cluster_dependency: 'pg', conn_limit, login: true });
  const onUser = async (verb: string, ...flags: string[]) =>
    rig.stranger([USER, verb, 'app', '--cluster-id', await rig.clusterId(), ...flags].join(' '));
  return {
    needs: [...NETWORK, cluster('pg')],
    first: user(10),
    second: user(20),
    read: async () => {
      const [{ conn_limit, login }] = await rig.stranger(`${USER} list --cluster-id ${await rig.clusterId()}`);
      return [Number(conn_limit), login];
    },
    changed: [20, true],
    edit: () => onUser('update', '--login=false'),
    makeNamesake: () => onUser('create', '--generate-password', '--conn-limit', '15'),
    delay: (_step, meanwhile) => rig.whileBusy(meanwhile),
  };
});

describe('the other waits of a write', () => {
  const PARTLY = { outcome: 'failed', codes: expect.arrayContaining(['STALE']) };

  async function openHouseWith(steps: readonly StepMaker[]) {
    const rig = await open();
    const house = new House(rig.providers);
    await house.applied(playbookOf(steps));
    rig.writes.length = 0;
    return { rig, house, verbs: () => rig.writes.map((command) => command.split(' ')[2]) };
  }

  const machine = (cores: number) =>
    gateway().map(({ address, action, input }) =>
      address === 'instance'
        ? stepOf('it', action, { ...input, cores, memory_gib: 4, allow_restart: true }, TOOL)
        : stepOf(address, action, input, TOOL),
    );
  const onMachine = (rig: ProviderRig, verb: string) =>
    rig.stranger(`compute instance ${verb} --name gateway-instance`);

  test("a later command leaves a setting that somebody changed during an earlier one's operation", async () => {
    const steps = (description: string, max_connections: number) => [
      ...NETWORK,
      cluster('it', { description, postgresql_config: { max_connections } }),
    ];
    const { rig, house, verbs } = await openHouseWith(steps('old', 100));
    rig.afterNextWrite = () => rig.stranger(`${CLUSTER} update-config --name shop --set max_connections=300`);
    expect(await applyIt(house, steps('new', 200))).toEqual(PARTLY);
    expect(verbs()).toEqual(['update']);
  });

  test('a label that somebody adds during an operation survives the last command', async () => {
    const steps = (more: ValueObject) => [yandex('it', 'kms.key', { name: 'key', ...more })];
    const { rig, house } = await openHouseWith(steps({ description: 'old' }));
    const labels = async () => (await rig.stranger('kms symmetric-key get --name key')).labels;
    rig.afterNextWrite = async () => {
      const all = Object.entries({ ...(await labels()), by: 'hand' }).map((pair) => pair.join('='));
      await rig.stranger(`kms symmetric-key update --name key --labels ${all.join(',')}`);
    };
    expect((await applyIt(house, steps({ description: 'new', labels: { a: 'b' } }))).outcome).toBe('changed');
    expect(await labels()).toMatchObject({ a: 'b', by: 'hand' });
  });

  test('a machine that somebody has stopped since the plan is updated, and not started', async () => {
    const { rig, house } = await openHouseWith(machine(2));
    rig.beforeNextWrite = () => onMachine(rig, 'stop');
    expect((await applyIt(house, machine(4))).outcome).toBe('changed');
    expect(await onMachine(rig, 'get')).toMatchObject({ status: 'STOPPED', resources: { cores: '4' } });
  });

  test('a machine that has another size once it has stopped is only started again', async () => {
    const { rig, house, verbs } = await openHouseWith(machine(2));
    rig.cloud.fake.addFaults({
      match: 'compute instance stop',
      action: { kind: 'patch', set: { resources: { memory: 8 * 2 ** 30 } } },
    });
    expect(await applyIt(house, machine(4))).toEqual(PARTLY);
    expect(verbs()).toEqual(['stop', 'start']);
  });

  test.each([
    ['was resized', resize],
    [
      'got a database',
      async (rig: ProviderRig) => {
        const inCluster = `--cluster-id ${await rig.clusterId()}`;
        await rig.stranger(`${USER} create app --generate-password ${inCluster}`);
        await rig.stranger(`managed-postgresql database create orders --owner app ${inCluster}`);
      },
    ],
  ])('a delete leaves a cluster that %s while it was busy', async (_, meanwhile) => {
    const { rig, house } = await openHouseWith([...NETWORK, cluster('it')]);
    rig.whileBusy(() => meanwhile(rig));
    expect(await applyIt(house, [...NETWORK, stepOf('it', 'yandex.postgresql.cluster.delete', {}, TOOL)])).toEqual(
      STALE,
    );
    expect(rig.writes).toEqual([]);
  });

  test('a delete goes on after a wait in which nothing changed', async () => {
    const steps = [...NETWORK, cluster('it', { description: 'orders' })];
    const { rig, house } = await openHouseWith(steps);
    rig.whileBusy(async () => undefined);
    expect((await house.applied(playbookOf(steps), { verb: 'destroy' })).summary).toMatchObject({ deleted: 3 });
    expect(rig.inNextWait).toBeNull();
  });
});
