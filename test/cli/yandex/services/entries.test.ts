import { expect, test } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/e2e/cloud.ts';
import type { YcCloud } from '../../../support/e2e/yandex.ts';
import { copying } from '../../shared-set-up.ts';
import { applied, changes, cloudWith, declare, only, type Steps, settled, theOne, writesOf } from './support.ts';

const ADD = 'lockbox secret add-version';
const entry = (key: string, ...after: string[]) =>
  ['lockbox.version', { lockbox_dependency: 'secret', key, generate: {} }, { depends_on: after }] as const;
const STEPS: Steps = {
  secret: ['lockbox.secret', { name: 'app' }],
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
  declare(cloud, steps);
  return await cloud.apply((await cloud.plan('--prune')).plan.digest, '--prune');
}

const withFirst = copying(() => cloudWith(FIRST));

test('a pruned entry leaves the current version, and the copies that stay are named', async () => {
  const cloud = await cloudWith(TWO);
  declare(cloud, { ...only(STEPS, 'secret'), v2: entry('two') });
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
  const cloud = await cloudWith(STEPS);
  expectExit(await prune(cloud, FIRST), 0);
  expect(versions(cloud)).toEqual(['one', null, null, null, 'one']);
  declare(cloud, only(STEPS, 'secret'));
  await applied(cloud, '--prune');
  expect(versions(cloud)).toEqual(Array(5).fill(null));
  declare(cloud, { ...only(STEPS, 'secret'), v4: entry('four') });
  await settled(cloud);
  expect(versions(cloud).at(-1)).toBe('four');
});

test('a rollback keeps the other entries readable', async () => {
  const cloud = await withFirst();
  declare(cloud, { ...TWO, net: ['vpc.network', { name: 'net' }, { depends_on: ['v2'] }] });
  cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'fail', failure: 'unknown_flag' } });
  await cloud.converge();
  expect(versions(cloud)).toEqual(['one', null, 'one']);
});

test('an entry that two steps write stays in the current version', async () => {
  const both = { ...FIRST, renamed: entry('one') };
  const cloud = await withFirst();
  declare(cloud, both);
  await applied(cloud);
  declare(cloud, FIRST);
  expect(Object.values(await changes(cloud, '--prune'))).toEqual(['blocked']);
  expectExit(await prune(cloud, only(both, 'secret', 'renamed')), 0);
  expect(versions(cloud)).toEqual([null, 'one']);
});

test.each([
  ['after', 'delete'],
  ['before', 'blocked'],
] as const)('a removal whose answer is lost %s it arrived is not sent again', async (when, change) => {
  const cloud = await cloudWith(TWO);
  cloud.fake.addFaults({ match: ADD, nth: 1, action: { kind: 'exit', when, stderr: 'ERROR: lost' } });
  expectExit(await prune(cloud, FIRST), 7);
  cloud.fake.clearCommands();
  expect(Object.values(await changes(cloud, '--prune'))).toEqual([change]);
  if (change === 'delete') await applied(cloud, '--prune');
  expect(writesOf(cloud)).not.toContain(ADD);
  expect(versions(cloud)).toEqual(change === 'delete' ? ['one', null, 'one'] : ['one', 'one,two']);
});
