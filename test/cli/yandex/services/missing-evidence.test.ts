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

/** As if this machine's clock were half a minute ahead. */
function backdate(cloud: YcCloud): void {
  cloud.fake.change(({ operations }) => {
    for (const one of Object.values(operations))
      Object.assign(one, { createdAt: new Date(Date.parse(one.createdAt) - 30_000).toISOString() });
  });
}

/** The commands of the error that `recover` gives. */
async function remedies(cloud: YcCloud): Promise<readonly (readonly string[])[]> {
  const ended = await cloud.recover('--credential', 'sandbox');
  expectExit(ended, 7);
  const hint = String(JSON.parse(ended.stdout).diagnostics[0].hint);
  return [...hint.matchAll(/`infra (.*?)`/g)].map(([, command = '']) => command.split(' '));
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

  test('of a password is not sent again because the clock is ahead', async () => {
    const { cloud, again } = await lose(UPDATE_USER, 'after', rotated);
    backdate(cloud);
    expectExit(await again(), 7);
    expect(writesOf(cloud)).toEqual([]);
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
    backdate(cloud);
    expectExit(await again(), 7);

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
