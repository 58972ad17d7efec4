import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { everythingIn, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { WITH_KEY } from '../support/services.ts';

const BASE: Steps = { ...only(EVERYTHING, 'account'), secret: ['lockbox.secret', { name: 'app' }] };
const SIGNER = edited({ ...BASE, ...only(EVERYTHING, 'signer') }, { signer: { pem_entry: 'pem' } });
const STATIC = { ...BASE, ...only(EVERYTHING, 'key') };

function entries(cloud: YcCloud): Readonly<Record<string, string>> {
  const current = theOne(cloud, 'lockbox secret').parts['versions']?.at(-1) ?? {};
  return Object.fromEntries(objectsAt(current, 'entries').map(({ key, text_value }) => [key, text_value]));
}

const keysOf = (cloud: YcCloud, part: string) => theOne(cloud, 'iam service-account').parts[part] ?? [];

/** The folders of the files that `yc` was told to write. */
function outputFolders(cloud: YcCloud): readonly string[] {
  const lines = cloud.fake.commands().filter(({ argv }) => argv.includes('--output'));
  return lines.map(({ argv }) => dirname(argv[argv.indexOf('--output') + 1] ?? ''));
}

test("an authorized key's private part is in Lockbox, and nowhere else", async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, SIGNER);
  const ended = await cloud.converge('--verbose');
  expectExit(ended, 0);
  const { authorized_key: file = '', pem = '' } = entries(cloud);
  expect(JSON.parse(file)).toMatchObject({ id: keysOf(cloud, 'authorized_keys')[0]?.['id'], private_key: pem });
  const [, privatePart = ''] = pem.split('\n');
  expect(JSON.stringify([ended, cloud.fake.commands()]) + everythingIn(cloud.folder)).not.toContain(privatePart);
  expect(outputFolders(cloud).map(existsSync)).toEqual([false]);
});

test.each([
  ['its answer is lost', 'iam key create', 'after'],
  ['Lockbox is not reached', 'lockbox secret add-version', 'before'],
] as const)('an authorized key is made again if %s, and no file stays', async (_, match, when) => {
  const cloud = await openServices(BASE);
  declareServices(cloud, SIGNER);
  cloud.fake.addFaults({ match, nth: 1, action: { kind: 'exit', when, stderr: 'ERROR: lost' } });
  expectExit(await cloud.converge(), 7);
  await settled(cloud);
  expect(keysOf(cloud, 'authorized_keys').map(({ id }) => id)).toEqual([
    JSON.parse(entries(cloud)['authorized_key'] ?? '').id,
  ]);
  expect(outputFolders(cloud).map(existsSync)).toEqual([false, false]);
});

test('a static key goes into entries of its own names, and other names make another key', async () => {
  const names = { id_entry: 'AWS_ACCESS_KEY_ID', value_entry: 'AWS_SECRET_ACCESS_KEY' };
  const cloud = await openYcWithKnobs();
  const liveIds = () => keysOf(cloud, 'keys').map(({ key_id }) => key_id);
  declareServices(cloud, edited(STATIC, { key: names }));
  await settled(cloud);
  expect(Object.keys(entries(cloud))).toEqual(Object.values(names));
  expect(liveIds()).toEqual([entries(cloud)['AWS_ACCESS_KEY_ID']]);

  declareServices(cloud, STATIC);
  expect(await changes(cloud)).toEqual({ key: 'update' });
  await settled(cloud);
  expect(liveIds()).toEqual([entries(cloud)['access_key_id']]);
});

test('both halves of a static key are refused in one entry', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, edited(STATIC, { key: { value_entry: 'access_key_id' } }));
  expect((await cloud.fail(['plan', 'playbook.yaml'])).stdout).toContain('the same name');
});

test('an interrupted rotation of a static key is described as such', async () => {
  const cloud = await openServices(WITH_KEY);
  declareServices(cloud, edited(WITH_KEY, { key: { revision: 2 } }));
  cloud.fake.addFaults({ match: 'lockbox secret add-version', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  const { stdout } = await cloud.plan();
  expect(stdout).toContain('A read shows that it is not complete');
  expect(stdout).not.toContain('outside-change');
  const drift = await cloud.run(['drift', '--credential', 'sandbox']);
  expect(drift.stdout).not.toMatch(/is_stored|lockbox_id/);
  expect((await cloud.plan('--target', 'account')).stdout).toContain('which this run does not select');
});

test('a static key whose secret was lost is deleted, and another takes its place', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, only(EVERYTHING, 'account', 'kms', 'secret', 'key'));
  cloud.fake.addFaults({ match: 'iam access-key create', nth: 1, action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  await settled(cloud);
  const [key, ...more] = theOne(cloud, 'iam service-account').parts['keys'] ?? [];
  expect(more).toEqual([]);
  expect(JSON.stringify(theOne(cloud, 'lockbox secret').parts['versions'])).toContain(key?.['key_id']);
});
