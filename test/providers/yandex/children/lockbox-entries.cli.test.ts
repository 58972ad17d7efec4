import { join } from 'node:path';
import { expect, test } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { everythingIn, type YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog, inConsole, planned } from '../../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const ADD = 'lockbox secret add-version';
const entry = (key: string, ...after: string[]) =>
  ['lockbox.version', { lockbox_dependency: 'secret', key, generate: {} }, { depends_on: after }] as const;
const STEPS: Steps = {
  secret: ['lockbox.secret', { name: 'app' }, { protect: false }],
  v1: entry('one'),
  v2: entry('two', 'v1'),
  v3: entry('three', 'v2'),
};
const FIRST = only(STEPS, 'secret', 'v1');
const TWO = only(STEPS, 'secret', 'v1', 'v2');

/** Oldest first: the keys of each version, or null for one that can't be read. */
function versions(cloud: YcCloud): readonly (string | null)[] {
  return (theOne(cloud, 'lockbox secret').parts['versions'] ?? []).map((version) =>
    version['status'] === 'ACTIVE' ? String(objectsAt(version, 'entries').map(({ key }) => key)) : null,
  );
}

async function prune(cloud: YcCloud, steps: Steps) {
  declareServices(cloud, steps);
  return await cloud.apply((await cloud.plan('--prune')).plan.digest, '--prune');
}

const withFirst = copying(() => openServices(FIRST));

test('a pruned entry leaves the current version, and the copies that stay are named', async () => {
  const cloud = await openServices(TWO);
  declareServices(cloud, { ...only(STEPS, 'secret'), v2: entry('two') });
  const planned = await cloud.plan('--prune');
  const ended = await cloud.apply(planned.plan.digest, '--prune');
  expect(versions(cloud)).toEqual([null, 'one,two', 'two']);
  for (const { stdout } of [planned, ended]) expect(stdout.match(/VALUE_REMAINS/g)).toHaveLength(1);
  expect(await changes(cloud, '--prune')).toEqual({});
});

test('a copy that the same run makes is named too', async () => {
  const cloud = await withFirst();
  const { stdout } = await prune(cloud, { ...only(STEPS, 'secret'), v2: entry('two') });
  expect(versions(cloud)).toEqual([null, 'one,two', 'two']);
  expect(stdout).toContain('VALUE_REMAINS');
});

test('pruning the newest entries keeps the others readable, and no later version brings them back', async () => {
  const cloud = await openServices(STEPS);
  expectExit(await prune(cloud, FIRST), 0);
  expect(versions(cloud)).toEqual(['one', null, null, null, 'one']);
  declareServices(cloud, only(STEPS, 'secret'));
  await cloud.applied('--prune');
  expect(versions(cloud)).toEqual(Array(5).fill(null));
  declareServices(cloud, { ...only(STEPS, 'secret'), v4: entry('four') });
  await settled(cloud);
  expect(versions(cloud).at(-1)).toBe('four');
});

test('a rollback keeps the other entries readable', async () => {
  const cloud = await withFirst();
  declareServices(cloud, { ...TWO, net: ['vpc.network', { name: 'net' }, { depends_on: ['v2'] }] });
  cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'fail', failure: 'unknown_flag' } });
  await cloud.converge();
  expect(versions(cloud)).toEqual(['one', null, 'one']);
});

test('an entry that two steps have written stays in the current version', async () => {
  const renamed = { ...only(STEPS, 'secret'), renamed: entry('one') };
  const cloud = await withFirst();
  declareServices(cloud, renamed);
  await cloud.applied('--no-prune');
  declareServices(cloud, FIRST);
  expect(Object.values(await changes(cloud, '--prune'))).toEqual(['blocked']);
  expectExit(await prune(cloud, renamed), 0);
  expect(versions(cloud)).toEqual([null, 'one']);
});

test.each([
  ['after', 'delete'],
  ['before', 'blocked'],
] as const)('a removal whose answer is lost %s it arrived is not sent again', async (when, change) => {
  const cloud = await openServices(TWO);
  cloud.fake.addFaults({ match: ADD, nth: 1, action: { kind: 'exit', when, stderr: 'ERROR: lost' } });
  expectExit(await prune(cloud, FIRST), 7);
  cloud.fake.clearCommands();
  expect(Object.values(await changes(cloud, '--prune'))).toEqual([change]);
  if (change === 'delete') await cloud.applied('--prune');
  expect(writesOf(cloud)).not.toContain(ADD);
  expect(versions(cloud)).toEqual(change === 'delete' ? ['one', null, 'one'] : ['one', 'one,two']);
});

const GIVEN = { key: 'api', data: 'canary-5c1e77a0' };
const generated = (key: string) => ({ key, generate: {} });
const several = (entries: readonly object[], keys: object = {}): Steps => ({
  ...only(STEPS, 'secret'),
  all: ['lockbox.version', { lockbox_dependency: 'secret', entries }, keys],
});

function values(cloud: YcCloud): Readonly<Record<string, string>> {
  const current = theOne(cloud, 'lockbox secret').parts['versions']?.at(-1) ?? {};
  return Object.fromEntries(objectsAt(current, 'entries').map(({ key, text_value }) => [key, text_value]));
}

test('several entries make one version, and only a new revision rotates the generated ones', async () => {
  const cloud = await openServices(several([generated('one'), GIVEN, generated('two')]));
  const first = values(cloud);
  expect(versions(cloud)).toEqual(['one,api,two']);
  expect(first['api']).toBe(GIVEN.data);
  expect(JSON.stringify(await cloud.run(['log', 'show'])) + everythingIn(join(cloud.folder, '.infra'))).not.toContain(
    first['one'],
  );

  const edited = [generated('three'), { ...GIVEN, key: 'password' }, generated('one')];
  declareServices(cloud, several(edited));
  await settled(cloud);
  expect(values(cloud)).toEqual({ one: first['one'], password: GIVEN.data, three: expect.stringMatching(/^\w{32}$/) });
  expect(cloud.readText('.infra/eventlog.jsonl')).not.toContain(GIVEN.data);

  declareServices(cloud, several(edited, { revision: 2 }));
  await settled(cloud);
  expect(values(cloud)['one']).not.toBe(first['one']);
});

test('a step of several entries takes over from a pruned one, and its own prune leaves the others', async () => {
  const cloud = await openServices(TWO);
  const kept = { ...only(STEPS, 'secret'), v2: entry('two') };
  expectExit(await prune(cloud, { ...kept, ...several([generated('one'), GIVEN]) }), 0);
  expect(Object.keys(values(cloud)).sort()).toEqual(['api', 'one', 'two']);
  expectExit(await prune(cloud, kept), 0);
  expect(versions(cloud).at(-1)).toBe('two');
});

test.each<[string, Steps, string]>([
  ['one key twice', several([generated('one'), generated('one')]), 'Two entries have this key'],
  ['an entry without a value', several([{ key: 'one' }]), 'exactly one of'],
  [
    'the value of a step with several entries',
    {
      ...several([GIVEN]),
      copy: ['lockbox.version', { lockbox_dependency: 'secret', key: 'copy', data: '{{ steps.all.value }}' }],
    },
    'a step of its own',
  ],
])('a plan refuses %s', async (_, steps, detail) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  const { failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect(failure.diagnostics.map((one) => one.detail)).toContainEqual(expect.stringContaining(detail));
});

const SECRET: Steps = { secret: ['lockbox.secret', { name: 'app' }] };

function rollBack(cloud: YcCloud, position: number): void {
  inConsole(cloud, 'lockbox secret', ({ row, parts }) => {
    row['current_version'] = { id: parts['versions']?.[position]?.['id'] };
  });
}

test('a secret that is rolled back to an older value is drift, until a new revision', async () => {
  const steps = { ...SECRET, token: entry('token') };
  const cloud = await openServices(steps);
  declareServices(cloud, edited(steps, { token: { revision: 2 } }));
  await cloud.applied();
  rollBack(cloud, 0);
  expect(await planned(cloud, 'token')).toMatch(/ENTRY_LOST: .* is older than this step's value of token/);
  expectExit(await driftOfLog(cloud), 2);
  declareServices(cloud, edited(steps, { token: { revision: 3 } }));
  await settled(cloud);
});

test('after a rollback, a delete takes the entry out of the current version and keeps the others', async () => {
  const cloud = await openServices({ ...only(STEPS, 'secret'), salt: entry('salt'), token: entry('token', 'salt') });
  const { id } = theOne(cloud, 'lockbox secret');
  await cloud.yc('lockbox', 'secret', 'add-version', '--id', id, '--payload', '[{"key":"token"}]');
  rollBack(cloud, 1);
  declareServices(cloud, { ...only(STEPS, 'secret'), salt: entry('salt') });
  await settled(cloud, '--prune');
  expect(await cloud.yc('lockbox', 'payload', 'get', '--id', id)).toMatchObject({ entries: [{ key: 'salt' }] });
});

test('the entry under a former key leaves the current version, and the earlier version keeps it', async () => {
  const cloud = await openServices(TWO);
  declareServices(cloud, edited(TWO, { v1: { key: 'renamed' } }));
  await cloud.applied();
  expect(versions(cloud)).toEqual(['one', 'one,two', 'two,renamed']);
  await settled(cloud);
});
