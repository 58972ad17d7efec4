// A write loses its answer, and neither a read nor the list of operations shows what became of it.
import { describe, expect, test } from 'vitest';
import type { FakeYcFaultTime, ServiceKnobs } from '../../../../src/emulator/yc/options.ts';
import { expectExit } from '../../../support/e2e/cloud.ts';
import { copyOf, type YcCloud } from '../../../support/e2e/yandex.ts';
import {
  applied,
  census,
  changes,
  cloudWith,
  declare,
  destroy,
  EVERYTHING,
  edited,
  only,
  type Steps,
  settled,
  theOne,
  writesOf,
} from './support.ts';

const BINDING = { role: 'viewer', subject: 'userAccount:ajeann00000000000001' };
const BASE: Steps = {
  ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg', 'zone', 'account'),
  secret: ['lockbox.secret', { name: 'app' }, { protect: false }],
  ...only(EVERYTHING, 'password', 'owner'),
};
const STEPS: Steps = {
  ...BASE,
  ...only(EVERYTHING, 'db', 'web', 'key'),
  viewer: ['iam.grant', { ...BINDING, lockbox_dependency: 'secret' }],
  app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }],
  files: ['storage.bucket', { name: 'files' }, { protect: false }],
};
const UPDATE_USER = 'managed-postgresql user update';
const NO_PARTS: ServiceKnobs = { omitsPartOperations: true };
let prepared: Promise<YcCloud> | undefined;

async function lose(match: string, when: FakeYcFaultTime, steps: Steps, services: ServiceKnobs = {}) {
  prepared ??= cloudWith(STEPS, { operationPolls: 0 });
  const cloud = copyOf(await prepared);
  cloud.fake.setKnobs({ services });
  declare(cloud, steps);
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

const without = (name: string) => only(STEPS, ...Object.keys(STEPS).filter((other) => other !== name));
const unlisted = (words: string): ServiceKnobs => ({ unknownCommand: `${words} list-operations` });

describe('an update', () => {
  const rotated = edited(STEPS, { password: { revision: 2 } });
  const limited = edited(STEPS, { owner: { conn_limit: 30 } });
  const deployed = edited(STEPS, { app: { image: 'cr.yandex/x/app:2' } });

  test.each<[string, FakeYcFaultTime, ServiceKnobs, Steps]>([
    [UPDATE_USER, 'after', NO_PARTS, rotated],
    [UPDATE_USER, 'after', { unknownCommand: 'iam whoami' }, rotated],
    [UPDATE_USER, 'after', unlisted('managed-postgresql cluster'), rotated],
    ['managed-postgresql database update', 'before', NO_PARTS, edited(STEPS, { db: { extensions: [] } })],
    ['lockbox secret add-version', 'before', {}, rotated],
    ['iam access-key create', 'before', {}, edited(STEPS, { key: { revision: 2 } })],
    ['serverless container revision deploy', 'before', unlisted('serverless container'), deployed],
  ])('by %s, lost %s it arrived, with %j, is sent again only when asked', async (match, when, services, steps) => {
    const { cloud, again } = await lose(match, when, steps, services);
    expectExit(await again(), 7);
    const [abandon = []] = await remedies(cloud);
    expect(writesOf(cloud)).toEqual([]);
    expectExit(await cloud.run(abandon), 0);
    await applied(cloud);
    expect(writesOf(cloud).filter((words) => words.startsWith(match))).toHaveLength(1);
  });

  test.each([30, 3600])('of a password is not sent again because the clock is %i s ahead', async (seconds) => {
    const { cloud, again } = await lose(UPDATE_USER, 'after', rotated);
    backdate(cloud, seconds);
    expectExit(await again(), 7);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('of a password is recorded by a destroy that keeps the user', async () => {
    const { cloud } = await lose(UPDATE_USER, 'after', withKeys(rotated, ['db', 'password'], { protect: true }));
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
        declare(cloud, only(rotated, ...Object.keys(without('owner')).filter((name) => name !== 'db')));
        return confirmed(cloud, 'apply', 'playbook.yaml', '--prune');
      },
    ],
  ])('that nothing traces stays open after %s', async (_, act) => {
    const { cloud } = await lose(UPDATE_USER, 'after', rotated, NO_PARTS);
    const [abandon = []] = await remedies(cloud);
    await act(cloud, abandon.at(-1) ?? '');
    expect(await remedies(cloud)).toEqual([abandon]);
    expect(writesOf(cloud).filter((words) => words.includes(' user '))).toEqual([]);
  });

  test('that blocks a plan or a destroy has its remedy there', async () => {
    const { cloud } = await lose(UPDATE_USER, 'after', rotated, NO_PARTS);
    for (const { stdout } of [await cloud.plan(), await destroy(cloud)])
      expect(stdout).toMatch(/send it again, run `infra recover [^`]*--abandon /);
  });

  test('that a read shows needs no list of operations', async () => {
    const { cloud } = await lose(UPDATE_USER, 'after', limited, unlisted('managed-postgresql cluster'));
    await settled(cloud);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('that no read shows yet waits for the running operation', async () => {
    const { cloud } = await lose('serverless container revision deploy', 'before', deployed);
    const { id } = theOne(cloud, 'serverless container');
    cloud.fake.change(({ operations }) => {
      Object.assign(Object.values(operations).findLast(({ resourceId }) => resourceId === id) ?? {}, { pollsLeft: 9 });
    });
    expect((await cloud.recover('--credential', 'sandbox')).document.unresolved[0]?.hint).toContain('still running');
  });
});

describe.each<[string, Steps]>([
  ['a create', { ...STEPS, next: ['serverless.container', { name: 'next', image: 'cr.yandex/x/app:1' }] }],
  ['an update', edited(STEPS, { app: { description: 'New', image: 'cr.yandex/x/app:2' } })],
])('the second command of %s', (_, steps) => {
  const DEPLOY = 'serverless container revision deploy';
  const deployments = (cloud: YcCloud) => writesOf(cloud).filter((words) => words.startsWith(DEPLOY));

  test('is not sent again while an operation runs that no read shows', async () => {
    const { cloud } = await lose(DEPLOY, 'before', withKeys(steps, ['app'], { poll: { max_attempts: 1 } }));
    const id = 'enprunning0000000001';
    cloud.fake.change(({ operations }) => {
      Object.assign(operations, { [id]: { ...Object.values(operations).at(-1), id, pollsLeft: 9999 } });
    });
    expect((await confirmed(cloud, 'apply', 'playbook.yaml')).code).not.toBe(0);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('is sent again only when asked, if no operations are listed', async () => {
    const { cloud, again } = await lose(DEPLOY, 'before', steps, unlisted('serverless container'));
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
    const { cloud } = await lose(DEPLOY, when, steps, services);
    await settled(cloud);
    expect(deployments(cloud)).toHaveLength(count);
  });
});

describe('a delete', () => {
  const idOf = (cloud: YcCloud, words: string) => theOne(cloud, words).id;
  const KINDS = {
    web: {
      match: 'dns zone delete-records',
      create: (cloud: YcCloud) => [
        ...`dns zone add-records --id ${idOf(cloud, 'dns zone')} --record`.split(' '),
        'web 600 A 10.0.0.5',
      ],
    },
    viewer: {
      match: 'lockbox secret remove-access-binding',
      create: (cloud: YcCloud) =>
        `lockbox secret add-access-binding --id ${idOf(cloud, 'lockbox secret')} --role viewer --subject ${BINDING.subject}`.split(
          ' ',
        ),
    },
    db: {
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
    const { cloud, again } = await lose(KINDS[step].match, 'after', without(step), services);
    await cloud.yc(...KINDS[step].create(cloud), '--async');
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
      const { cloud, again } = await lose(KINDS[step].match, 'before', without(step));
      expectExit(await again(), 0);
      expect(writesOf(cloud)).toEqual([expect.stringContaining(KINDS[step].match)]);
    },
  );

  test('of a bucket spares a new one of its name', async () => {
    const { cloud, again } = await lose('storage bucket delete', 'after', without('files'));
    await cloud.yc('storage', 'bucket', 'create', '--name', 'files');
    expectExit(await again(), 5);
    expect(Object.values(await changes(cloud, '--prune'))).toEqual(['blocked']);
    expect(census(cloud)['storage bucket']).toBe(1);
  });
});

describe('a create', () => {
  test('of a user is not sent again if the cluster lists no operations on users', async () => {
    const steps = { ...STEPS, ...only(EVERYTHING, 'analyst') };
    const { cloud, again } = await lose('managed-postgresql user create', 'before', steps, NO_PARTS);
    expect(await again()).toMatchObject({ code: 7, stdout: expect.stringContaining('--abandon') });
    expect(writesOf(cloud)).toEqual([]);
  });

  test('of a user is planned again if the cluster lists operations on other users only', async () => {
    const steps = { ...STEPS, ...only(EVERYTHING, 'analyst') };
    const { cloud } = await lose('managed-postgresql user create', 'before', steps);
    expect(await changes(cloud)).toEqual({ analyst: 'create' });
  });

  test.each<[string, ServiceKnobs]>([
    ['created', {}],
    ['found', unlisted('dns zone')],
    ['found', { unknownCommand: 'iam whoami' }],
  ])('of a grant counts as %s with %j', async (origin, services) => {
    const steps: Steps = { ...STEPS, editor: ['iam.grant', { ...BINDING, dns_zone_dependency: 'zone' }] };
    const { cloud } = await lose('dns zone add-access-binding', 'after', steps, services);
    expectExit(await cloud.recover('--credential', 'sandbox'), 0);
    expect(cloud.rows.at(-1)).toMatchObject({ provider_fact: { resource_type: 'grant', origin } });
    await destroy(cloud, '--target', 'editor');
    expect(writesOf(cloud)).toEqual(origin === 'found' ? [] : ['dns zone remove-access-binding']);
  });
});
