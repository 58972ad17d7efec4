import { expect, test } from 'vitest';
import type { FakeYcFaultAction } from '../../../../src/emulator/yc/options.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { planned } from '../../../support/yandex-services/documented.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const KEY = only(EVERYTHING, 'account', 'kms', 'secret', 'key');
const FAILS = { kind: 'fail', failure: 'operation_failed' } as const;

async function failedAt(command: string, action: FakeYcFaultAction = FAILS) {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, KEY);
  cloud.fake.addFaults({ match: command, action });
  expectExit(await cloud.converge(), 7);
  expect(writesOf(cloud).filter((words) => words === command)).toHaveLength(1);
  cloud.fake.clearFaults();
  return cloud;
}

test.each(['iam service-account create', 'iam access-key create', 'lockbox secret add-version'])(
  'the next apply goes on after the operation of "%s" has failed',
  async (command) => {
    const cloud = await failedAt(command);
    await settled(cloud);
    expect(census(cloud)).toMatchObject({ 'iam service-account': 1, 'iam service-account: keys': 1 });
  },
);

test('recover and destroy also read the failed operation', async () => {
  expectExit(await (await failedAt('iam service-account create')).recover('playbook.yaml'), 0);
  expect((await destroy(await failedAt('iam service-account create'))).stdout).not.toContain('OUTCOME_UNKNOWN');
});

test('a resource that exists although its operation failed is not made again', async () => {
  const cloud = await failedAt('iam service-account create', { ...FAILS, when: 'after' });
  expect(await changes(cloud)).not.toHaveProperty('account');
});

const RUNNING = { kind: 'patch', set: { done: null, error: null } } as const;
const SUCCEEDED = { kind: 'patch', set: { error: null } } as const;

test.each([
  ['is still running', RUNNING, /operation \w+ is still running/],
  ['has succeeded', SUCCEEDED, /operation \w+ has succeeded, but no read shows/],
  ['cannot be read', { kind: 'exit' }, /a read does not show whether/],
] as const)('the step stays blocked if the operation %s', async (_, action, says) => {
  const cloud = await failedAt('iam service-account create');
  cloud.fake.addFaults({ match: 'operation get', action });
  expect(await planned(cloud, 'account')).toMatch(new RegExp(`^blocked\n.*${says.source}`));
});

test('destroy and recover say that the operation of a create is still running', async () => {
  const cloud = await failedAt('iam service-account create');
  cloud.fake.addFaults({ match: 'operation get', action: RUNNING });
  for (const verb of ['destroy', 'recover']) {
    const { stdout } = await cloud.run([verb, 'playbook.yaml', '--format', 'json']);
    expect(stdout).toMatch(/operation \w+ is still running\..*when it has ended\. If it never does: /s);
  }
});

test.each([
  ['is still running', RUNNING],
  ['has succeeded', SUCCEEDED],
] as const)('the apply goes on with a resource that exists if the operation %s', async (_, action) => {
  const cloud = await failedAt('iam service-account create', { ...FAILS, when: 'after' });
  cloud.fake.addFaults({ match: 'operation get', action });
  await settled(cloud);
  expect(census(cloud)).toMatchObject({ 'iam service-account': 1 });
});

const BASE = only(EVERYTHING, 'net', 'account', 'kms', 'secret');

test.each<[string, Steps]>([
  ['iam service-account update', edited(BASE, { account: { description: 'New' } })],
  ['iam service-account delete', only(BASE, 'net', 'kms', 'secret')],
  ['resource-manager folder add-access-binding', { ...BASE, ...only(EVERYTHING, 'editor') }],
  // Another key would be overwritten by the version that is still on its way.
  ['lockbox secret add-version', { ...BASE, ...KEY }],
])('nothing is sent again until the operation of "%s" has ended', async (command, steps) => {
  const cloud = await openServices(BASE);
  const apply = async () => await cloud.apply((await cloud.plan('--prune')).plan.digest, '--prune');
  declareServices(cloud, steps);
  cloud.fake.addFaults({ match: command, action: FAILS });
  expectExit(await apply(), 7);
  cloud.fake.clearFaults();
  cloud.fake.clearCommands();
  cloud.fake.addFaults({ match: 'operation get', action: RUNNING });
  expect((await cloud.plan('--prune')).stdout).toContain('is still running');
  await apply();
  expect(writesOf(cloud)).toEqual([]);
  cloud.fake.clearFaults();
  await settled(cloud, '--prune');
});

test.each(['before', 'after'] as const)(
  'a key that was abandoned %s its secret was stored still counts as made by the stack',
  async (when) => {
    const cloud = await failedAt('lockbox secret add-version', { kind: 'exit', when });
    expectExit(await cloud.recover('playbook.yaml', '--abandon', `yandex:iam:access_key:${FOLDER}/acme/shop/key`), 0);
    await cloud.applied();
    declareServices(cloud, only(KEY, 'account', 'kms', 'secret'));
    await cloud.applied('--prune');
    expect(census(cloud)).not.toHaveProperty(['iam service-account: keys']);
  },
);
