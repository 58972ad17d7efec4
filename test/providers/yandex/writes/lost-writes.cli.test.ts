// A write loses its answer, and neither a read nor the list of operations shows what became of it.
import { describe, expect, test } from 'vitest';
import type { FakeYcFaultTime, ServiceKnobs } from '../../../../src/emulator/yc/options.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  SUBNET,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const BINDING = { role: 'viewer', subject: 'userAccount:ajeann00000000000001' };
const SECRET: Steps = { secret: ['lockbox.secret', { name: 'app' }, { protect: false }] };
const FILES: Steps = { files: ['storage.bucket', { name: 'files' }, { protect: false }] };
const UPDATE_USER = 'managed-postgresql user update';
const NO_PARTS: ServiceKnobs = { omitsPartOperations: true };

/** Applied steps, of which each test takes a copy. */
function sharedServices(steps: Steps) {
  return { steps, copy: copying(() => openServices(steps, { operationPolls: 0 })) };
}
type World = ReturnType<typeof sharedServices>;

const DATABASE = sharedServices({
  ...only(EVERYTHING, 'net', 'pg', 'password', 'owner', 'db'),
  sub: ['vpc.subnet', SUBNET],
  ...SECRET,
  ...FILES,
});
const ACCESS = sharedServices({
  ...SECRET,
  ...only(EVERYTHING, 'account', 'password', 'key'),
  viewer: ['iam.grant', { ...BINDING, lockbox_dependency: 'secret' }],
});
const ZONE = sharedServices(only(EVERYTHING, 'net', 'zone', 'web'));
const APP = sharedServices({ app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }], ...FILES });

async function lose(from: World, match: string, when: FakeYcFaultTime, steps: Steps, services: ServiceKnobs = {}) {
  const cloud = await from.copy();
  cloud.fake.setKnobs({ services });
  declareServices(cloud, steps);
  const { digest } = (await cloud.plan('--prune')).plan;
  cloud.fake.addFaults({ match, action: { kind: 'exit', when } });
  expectExit(await cloud.apply(digest, '--prune'), 7);
  cloud.fake.clearFaults();
  cloud.fake.clearCommands();
  return {
    cloud,
    again: () => cloud.run(['apply', 'playbook.yaml', '--prune', '--format', 'json', '--confirm', digest ?? '']),
  };
}

/** As if this machine's clock were ahead. */
function backdate(cloud: YcCloud, seconds: number): void {
  cloud.fake.change(({ operations }) => {
    for (const one of Object.values(operations))
      Object.assign(one, { createdAt: new Date(Date.parse(one.createdAt) - seconds * 1000).toISOString() });
  });
}

/** The commands of the error that `recover` gives. */
async function remedies(cloud: YcCloud): Promise<readonly (readonly string[])[]> {
  const ended = await cloud.recover('--credential', 'sandbox');
  expectExit(ended, 7);
  const hint = String(JSON.parse(ended.stdout).diagnostics[0].hint);
  return [...hint.matchAll(/`infra (.*?)`/g)].map(([, command = '']) => command.split(' '));
}

/** Confirms the digest that the command's review gives, if it gives one. */
async function confirmed(cloud: YcCloud, verb: string, ...rest: readonly string[]) {
  const review = await cloud.run([verb === 'apply' ? 'plan' : verb, ...rest, '--format', 'json']);
  const { digest } = JSON.parse(review.stdout);
  return digest ? await cloud.run([verb, ...rest, '--confirm', digest]) : review;
}

function withKeys(steps: Steps, names: readonly string[], keys: object): Steps {
  const chosen = Object.entries(only(steps, ...names));
  return { ...steps, ...Object.fromEntries(chosen.map(([name, [kind, input]]) => [name, [kind, input, keys]])) };
}

const without = (steps: Steps, ...names: readonly string[]) =>
  only(steps, ...Object.keys(steps).filter((name) => !names.includes(name)));
const unlisted = (words: string): ServiceKnobs => ({ unknownCommand: `${words} list-operations` });

describe('an update', () => {
  const rotated = edited(DATABASE.steps, { password: { revision: 2 } });
  const limited = edited(DATABASE.steps, { owner: { conn_limit: 30 } });
  const deployed = edited(APP.steps, { app: { image: 'cr.yandex/x/app:2' } });
  const untraced = copying(async () => (await lose(DATABASE, UPDATE_USER, 'after', rotated, NO_PARTS)).cloud);

  test.each<[string, FakeYcFaultTime, ServiceKnobs, World, Steps]>([
    [UPDATE_USER, 'after', NO_PARTS, DATABASE, rotated],
    [UPDATE_USER, 'after', { unknownCommand: 'iam whoami' }, DATABASE, rotated],
    [UPDATE_USER, 'after', unlisted('managed-postgresql cluster'), DATABASE, rotated],
    [
      'managed-postgresql database update',
      'before',
      NO_PARTS,
      DATABASE,
      edited(DATABASE.steps, { db: { extensions: [] } }),
    ],
    ['lockbox secret add-version', 'before', {}, DATABASE, rotated],
    ['iam access-key create', 'before', {}, ACCESS, edited(ACCESS.steps, { key: { revision: 2 } })],
    ['serverless container revision deploy', 'before', unlisted('serverless container'), APP, deployed],
  ])(
    'by %s, lost %s it arrived, with %j, is sent again only when asked',
    async (match, when, services, from, steps) => {
      const { cloud, again } = await lose(from, match, when, steps, services);
      expectExit(await again(), 7);
      const [abandon = []] = await remedies(cloud);
      expect(writesOf(cloud)).toEqual([]);
      expectExit(await cloud.run(abandon), 0);
      await cloud.applied();
      expect(writesOf(cloud).filter((words) => words.startsWith(match))).toHaveLength(1);
    },
  );

  test.each([30, 3600])('of a password is not sent again because the clock is %i s ahead', async (seconds) => {
    const { cloud, again } = await lose(DATABASE, UPDATE_USER, 'after', rotated);
    backdate(cloud, seconds);
    expectExit(await again(), 7);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('of a password is recorded by a destroy that keeps the user', async () => {
    const { cloud } = await lose(
      DATABASE,
      UPDATE_USER,
      'after',
      withKeys(rotated, ['db', 'password'], { protect: true }),
    );
    await destroy(cloud);
    expect(writesOf(cloud)).toContainEqual(expect.stringContaining('storage bucket delete'));
    expect(await changes(cloud)).not.toHaveProperty('owner');
  });

  test.each<[string, (cloud: YcCloud, urn: string) => Promise<unknown>]>([
    ['destroy', (cloud) => destroy(cloud)],
    ['adopt', (cloud) => confirmed(cloud, 'adopt', 'playbook.yaml')],
    ['forget', (cloud, urn) => confirmed(cloud, 'forget', urn)],
    ['a rollback', (cloud) => cloud.recover('--credential', 'sandbox', '--rollback')],
    [
      '--prune',
      (cloud) => {
        declareServices(cloud, without(rotated, 'owner', 'db'));
        return confirmed(cloud, 'apply', 'playbook.yaml', '--prune');
      },
    ],
  ])('that nothing traces stays open after %s', async (_, act) => {
    const cloud = await untraced();
    const [abandon = []] = await remedies(cloud);
    await act(cloud, abandon.at(-1) ?? '');
    expect(await remedies(cloud)).toEqual([abandon]);
    expect(writesOf(cloud).filter((words) => words.includes(' user '))).toEqual([]);
  });

  test('that blocks a plan or a destroy has its remedy there', async () => {
    const cloud = await untraced();
    for (const { stdout } of [await cloud.plan(), await destroy(cloud)])
      expect(stdout).toMatch(/send it again, run `infra recover [^`]*--abandon /);
  });

  test('that a read shows needs no list of operations', async () => {
    const { cloud } = await lose(DATABASE, UPDATE_USER, 'after', limited, unlisted('managed-postgresql cluster'));
    await settled(cloud);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('that no read shows yet waits for the running operation', async () => {
    const { cloud } = await lose(APP, 'serverless container revision deploy', 'before', deployed);
    const { id } = theOne(cloud, 'serverless container');
    cloud.fake.change(({ operations }) => {
      Object.assign(Object.values(operations).findLast(({ resourceId }) => resourceId === id) ?? {}, { pollsLeft: 9 });
    });
    expect((await cloud.recover('--credential', 'sandbox')).document.unresolved[0]?.hint).toContain('still running');
  });
});

describe.each<[string, Steps]>([
  ['a create', { ...APP.steps, next: ['serverless.container', { name: 'next', image: 'cr.yandex/x/app:1' }] }],
  ['an update', edited(APP.steps, { app: { description: 'New', image: 'cr.yandex/x/app:2' } })],
])('the second command of %s', (_, steps) => {
  const DEPLOY = 'serverless container revision deploy';
  const deployments = (cloud: YcCloud) => writesOf(cloud).filter((words) => words.startsWith(DEPLOY));

  test('is not sent again while an operation runs that no read shows', async () => {
    const { cloud } = await lose(APP, DEPLOY, 'before', withKeys(steps, ['app'], { poll: { max_attempts: 1 } }));
    const id = 'enprunning0000000001';
    cloud.fake.change(({ operations }) => {
      Object.assign(operations, { [id]: { ...Object.values(operations).at(-1), id, pollsLeft: 9999 } });
    });
    expect((await confirmed(cloud, 'apply', 'playbook.yaml')).code).toBe(7);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('is sent again only when asked, if no operations are listed', async () => {
    const { cloud, again } = await lose(APP, DEPLOY, 'before', steps, unlisted('serverless container'));
    expectExit(await again(), 7);
    const [abandon = []] = await remedies(cloud);
    expect(writesOf(cloud)).toEqual([]);
    expectExit(await cloud.run(abandon), 0);
    await settled(cloud);
    expect(deployments(cloud)).toHaveLength(1);
  });

  test.each<[FakeYcFaultTime, ServiceKnobs, number]>([
    ['before', {}, 1],
    ['after', unlisted('serverless container'), 0],
  ])('lost %s it arrived, with %j, needs no help', async (when, services, count) => {
    const { cloud } = await lose(APP, DEPLOY, when, steps, services);
    await settled(cloud);
    expect(deployments(cloud)).toHaveLength(count);
  });
});

describe('a delete', () => {
  const idOf = (cloud: YcCloud, words: string) => theOne(cloud, words).id;
  const KINDS = {
    web: {
      from: ZONE,
      match: 'dns zone delete-records',
      create: (cloud: YcCloud) => [
        ...`dns zone add-records --id ${idOf(cloud, 'dns zone')} --record`.split(' '),
        'web 600 A 10.0.0.5',
      ],
    },
    viewer: {
      from: ACCESS,
      match: 'lockbox secret remove-access-binding',
      create: (cloud: YcCloud) =>
        `lockbox secret add-access-binding --id ${idOf(cloud, 'lockbox secret')} --role viewer --subject ${BINDING.subject}`.split(
          ' ',
        ),
    },
    db: {
      from: DATABASE,
      match: 'managed-postgresql database delete',
      create: () => 'managed-postgresql database create shop --cluster-name pg --owner app'.split(' '),
    },
  };

  test.each<[keyof typeof KINDS, ServiceKnobs]>([
    ['web', {}],
    ['viewer', {}],
    ['viewer', unlisted('lockbox secret')],
    ['db', NO_PARTS],
  ])('of %s, with %j, spares the one that somebody has made again', async (step, services) => {
    const { from, match, create } = KINDS[step];
    const { cloud, again } = await lose(from, match, 'after', without(from.steps, step), services);
    await cloud.yc(...create(cloud), '--async');
    cloud.fake.clearCommands();
    expectExit(await again(), 7);
    for (const seconds of [30, 3600]) {
      backdate(cloud, seconds);
      expectExit(await again(), 7);
    }
    expect((await cloud.plan('--prune')).stdout).toContain('To keep it, then run');

    const [abandon = [], forget = []] = await remedies(cloud);
    expectExit(await cloud.run(abandon), 0);
    const { digest } = JSON.parse((await cloud.run([...forget, '--format', 'json'])).stdout);
    expectExit(await cloud.run([...forget, '--confirm', digest]), 0);
    expect(await changes(cloud, '--prune')).toEqual({});
    expect(writesOf(cloud)).toEqual([]);
  });

  test.each(['web', 'db'] as const)(
    'of %s is planned again if the operations show that it never arrived',
    async (step) => {
      const { from, match } = KINDS[step];
      const { cloud, again } = await lose(from, match, 'before', without(from.steps, step));
      expectExit(await again(), 0);
      expect(writesOf(cloud)).toEqual([expect.stringContaining(match)]);
    },
  );

  test('of a bucket spares a new one of its name', async () => {
    const { cloud, again } = await lose(APP, 'storage bucket delete', 'after', without(APP.steps, 'files'));
    await cloud.yc('storage', 'bucket', 'create', '--name', 'files');
    expectExit(await again(), 5);
    const { plan } = await cloud.plan('--prune');
    expect(plan.steps.filter(({ record }) => record !== null)).toMatchObject([
      { change: 'none', record: 'tombstone', diagnostics: [{ code: 'NAMESAKE' }] },
    ]);
    cloud.fake.clearCommands();
    expectExit(await cloud.apply(plan.digest, '--prune'), 0);
    expect(writesOf(cloud)).toEqual([]);
    expect(census(cloud)['storage bucket']).toBe(1);
  });
});

describe('a create', () => {
  test('of a user is not sent again if the cluster lists no operations on users', async () => {
    const steps = { ...DATABASE.steps, ...only(EVERYTHING, 'analyst') };
    const { cloud, again } = await lose(DATABASE, 'managed-postgresql user create', 'before', steps, NO_PARTS);
    expect(await again()).toMatchObject({ code: 7, stdout: expect.stringContaining('--abandon') });
    expect(writesOf(cloud)).toEqual([]);
  });

  test('of a user is planned again if the cluster lists operations on other users only', async () => {
    const steps = { ...DATABASE.steps, ...only(EVERYTHING, 'analyst') };
    const { cloud } = await lose(DATABASE, 'managed-postgresql user create', 'before', steps);
    expect(await changes(cloud)).toEqual({ analyst: 'create' });
  });

  test.each<[string, ServiceKnobs]>([
    ['created', {}],
    ['found', unlisted('dns zone')],
    ['found', { unknownCommand: 'iam whoami' }],
  ])('of a grant counts as %s with %j', async (origin, services) => {
    const steps: Steps = { ...ZONE.steps, editor: ['iam.grant', { ...BINDING, dns_zone_dependency: 'zone' }] };
    const { cloud } = await lose(ZONE, 'dns zone add-access-binding', 'after', steps, services);
    expectExit(await cloud.recover('--credential', 'sandbox'), 0);
    expect(cloud.rows.at(-1)).toMatchObject({ provider_fact: { resource_type: 'grant', origin } });
    await destroy(cloud, '--target', 'editor');
    expect(writesOf(cloud)).toEqual(origin === 'found' ? [] : ['dns zone remove-access-binding']);
  });
});
