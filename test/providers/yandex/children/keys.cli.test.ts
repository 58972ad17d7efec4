import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { everythingIn, FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  CLOUD_ID,
  census,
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
  writesOf,
} from '../../../support/yandex-services/steps.ts';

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

const ON_CLOUD = only(EVERYTHING, 'account', 'auditor');
const bindingsOf = (cloud: YcCloud) => cloud.fake.state().grants[CLOUD_ID]?.map(({ role }) => role);

test("a grant on the cloud comes and goes beside other people's, and drift names who removed it", async () => {
  const cloud = await openServices(ON_CLOUD);
  const binding = (verb: string, role: string, subject: string) =>
    cloud.yc(
      'resource-manager',
      'cloud',
      `${verb}-access-binding`,
      '--id',
      CLOUD_ID,
      '--role',
      role,
      '--subject',
      subject,
      '--async',
    );
  await binding('add', 'admin', 'userAccount:aje1');
  await binding('remove', 'auditor', `serviceAccount:${theOne(cloud, 'iam service-account').id}`);
  const { code, stdout } = await cloud.run(['drift', 'playbook.yaml', '--who', '--grants', '--format', 'json']);
  expect(code).toBe(2);
  for (const text of ['cloud remove-access-binding', 'userAccount:aje1']) expect(stdout).toContain(text);
  await settled(cloud);
  expect(bindingsOf(cloud)).toEqual(['admin', 'auditor']);
  declareServices(cloud, only(EVERYTHING, 'account'));
  await cloud.applied('--prune');
  expect(census(cloud)).toMatchObject({ grants: 1 });
});

test("a grant on another cloud than the folder's is blocked", async () => {
  const cloud = await openServices(only(EVERYTHING, 'account'));
  declareServices(cloud, edited(ON_CLOUD, { auditor: { cloud_id: 'b1gothercloud0000001' } }));
  expect((await cloud.plan()).stdout).toContain('SCOPE_MISMATCH');
  expect(writesOf(cloud)).toEqual([]);
});

test('a guard that pins a folder refuses a grant on its cloud', async () => {
  const cloud = await openYcWithKnobs();
  const [kind = '', input = {}] = ON_CLOUD['auditor'] ?? [];
  declareServices(cloud, { ...ON_CLOUD, auditor: [kind, input, { guard: { require_folder: FOLDER } }] });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stderr).toContain('grants on a whole cloud');
});
