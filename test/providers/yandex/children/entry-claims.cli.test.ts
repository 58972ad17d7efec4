// Several steps write into one secret, and none may replace another's value in silence.
import { expect, test } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { outcomes, type YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog, planned } from '../../../support/yandex-services/documented.ts';
import {
  declareServices,
  EVERYTHING,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';

type Step = Steps[string];

const BASE: Steps = { ...only(EVERYTHING, 'account'), secret: ['lockbox.secret', { name: 'app' }] };
const IN_SECRET = { lockbox_dependency: 'secret' };
const key = (kind: string, names: object = {}): Step => [
  `iam.${kind}`,
  { service_account_dependency: 'account', ...IN_SECRET, ...names },
];
const version = (name: string): Step => ['lockbox.version', { ...IN_SECRET, key: name, generate: {} }];
const several = (...names: readonly string[]): Step => [
  'lockbox.version',
  { ...IN_SECRET, entries: names.map((name) => ({ key: name, generate: {} })) },
];
const SIGNER = key('authorized_key');
const withSigner = copying(() => openServices({ ...BASE, first: SIGNER }));

function entries(cloud: YcCloud): Readonly<Record<string, string>> {
  const current = theOne(cloud, 'lockbox secret').parts['versions']?.at(-1) ?? {};
  return Object.fromEntries(objectsAt(current, 'entries').map(({ key, text_value }) => [key, text_value]));
}

const shown = async (cloud: YcCloud, ...flags: string[]) =>
  (await cloud.run(['plan', 'playbook.yaml', ...flags])).stdout;

const dropByHand = (cloud: YcCloud, name: string) =>
  cloud.yc('lockbox', 'secret', 'add-version', '--name', 'app', '--payload', JSON.stringify([{ key: name }]));

test.each<[string, Step, Step]>([
  ['authorized_key', SIGNER, SIGNER],
  ['access_key_id, secret_access_key', key('access_key'), key('access_key')],
  ['pem', key('authorized_key', { pem_entry: 'pem' }), several('salt', 'pem')],
  ['token', version('token'), version('token')],
])('two steps that declare the entry %s are blocked', async (names, first, second) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { ...BASE, first, second });
  expect(await planned(cloud, 'first')).toContain(`blocked\nCONFLICT: The step second also writes ${names} `);
  expect(await planned(cloud, 'second')).toMatch(/^blocked/);
});

test('the step that holds an entry goes on, and another name lets the second one in', async () => {
  const cloud = await withSigner();
  const byId = { lockbox_dependency: undefined, lockbox_id: theOne(cloud, 'lockbox secret').id };
  declareServices(cloud, {
    ...BASE,
    first: key('authorized_key', { revision: 2 }),
    second: key('authorized_key', byId),
  });
  expect(await planned(cloud, 'first')).toMatch(/^update/);
  expect(await planned(cloud, 'second')).toMatch(/^blocked.*The step first also writes/s);
  declareServices(cloud, { ...BASE, first: SIGNER, second: key('authorized_key', { json_entry: 'second' }) });
  await settled(cloud);
  const live = theOne(cloud, 'iam service-account').parts['authorized_keys']?.map(({ id }) => id);
  expect(Object.values(entries(cloud)).map((file) => JSON.parse(file).id)).toEqual(live);
});

test("another stack's entry is not overwritten, whether the log knows that stack or not", async () => {
  const cloud = await withSigner();
  const [lockbox_id, service_account_id] = ['lockbox secret', 'iam service-account'].map((w) => theOne(cloud, w).id);
  declareServices(cloud, { theirs: ['iam.authorized_key', { lockbox_id, service_account_id }, { stack: 'other' }] });
  expect(await planned(cloud, 'theirs', '--no-prune')).toMatch(/^blocked.*from the step first of stack shop/s);
  cloud.writeText('.infra/eventlog.jsonl', '');
  expect(await planned(cloud, 'theirs')).toMatch(/^blocked.*from a step that this log does not have/s);
  await dropByHand(cloud, 'authorized_key');
  expect(await planned(cloud, 'theirs')).toMatch(/^create\nUNOWNED_KEYS: .*$/);
});

test('a renamed step says that it takes the entry, and the former step reports the loss', async () => {
  const cloud = await withSigner();
  declareServices(cloud, { ...BASE, renamed: SIGNER });
  expect(await planned(cloud, 'renamed', '--no-prune')).toMatch(/^create\s+ENTRY_TAKEN: .*from the step first/);
  await cloud.applied('--no-prune');
  expectExit(await driftOfLog(cloud), 2);
  declareServices(cloud, { ...BASE, first: SIGNER });
  expect(await planned(cloud, 'first', '--no-prune')).toMatch(
    /ENTRY_LOST: .* has another step's value in authorized_key/,
  );
});

const addByHand = (cloud: YcCloud, name: string) =>
  cloud.yc('lockbox', 'secret', 'add-version', '--name', 'app', '--payload', `[{"key":"${name}","text_value":"mine"}]`);

test("a write warns of an entry that may be a person's, and not of a person's other entries", async () => {
  const cloud = await withSigner();
  const rotated = key('authorized_key', { revision: 2 });
  await addByHand(cloud, 'seed');
  declareServices(cloud, { ...BASE, first: rotated, taken: several('salt', 'seed'), free: version('other') });
  expect(await planned(cloud, 'taken')).toMatch(
    /^create\s+ENTRY_TAKEN: The secret has seed in a version that somebody/,
  );
  expect(await planned(cloud, 'free')).toBe('create');
  expect(await planned(cloud, 'first')).not.toContain('ENTRY_TAKEN');
  await addByHand(cloud, 'authorized_key');
  expect(await planned(cloud, 'first')).toContain('ENTRY_TAKEN: The secret has authorized_key in a version');
});

test("a deleted step's entry is a person's once that person has written it", async () => {
  const cloud = await withSigner();
  declareServices(cloud, BASE);
  await cloud.applied('--prune');
  await addByHand(cloud, 'authorized_key');
  declareServices(cloud, { ...BASE, later: version('authorized_key') });
  expect(await planned(cloud, 'later')).toContain('ENTRY_TAKEN');
});

test.each<[string, string, Step]>([
  ['changed', 'seed', version('seed')],
  ['changed', 'seed', key('access_key', { value_entry: 'seed' })],
  ['changed', 'authorized_key', SIGNER],
  ['rolled_back', 'other', version('other')],
  ['rolled_back', 'access_key_id', key('access_key')],
])('a rollback leaves the outcome %s to a step that writes %s', async (outcome, name, step) => {
  const cloud = await withSigner();
  await addByHand(cloud, 'seed');
  declareServices(cloud, { ...BASE, step, nat: ['vpc.gateway', { name: 'nat' }, { depends_on: ['step'] }] });
  cloud.fake.addFaults({ match: 'vpc gateway create', action: { kind: 'fail', failure: 'unknown_flag' } });
  expect(outcomes(await cloud.converge())).toMatchObject({ step: outcome, nat: 'failed' });
  expect(Object.keys(entries(cloud))).toEqual(expect.arrayContaining(outcome === 'changed' ? [name] : ['seed']));
});

test('a plan names the keys that go and the entries that stay, and a later step may use those', async () => {
  const cloud = await withSigner();
  const [{ id } = {}] = theOne(cloud, 'iam service-account').parts['authorized_keys'] ?? [];
  declareServices(cloud, { ...BASE, first: key('authorized_key', { json_entry: 'moved' }) });
  expect(await planned(cloud, 'first')).toMatch(new RegExp(`KEY_GOES: .*${id}.*ENTRY_STAYS: .* authorized_key`, 's'));
  declareServices(cloud, BASE);
  const pruning = await shown(cloud, '--prune');
  expect(pruning).toMatch(/ENTRY_STAYS.*keeps authorized_key/s);
  expect(pruning).not.toMatch(/is_stored|older:/);
  await cloud.applied('--prune');
  const [kind, input] = version('authorized_key');
  declareServices(cloud, { ...BASE, later: [kind, input, { protect: false }] });
  expect(await planned(cloud, 'later')).toBe('create');
  await settled(cloud);
  declareServices(cloud, BASE);
  await cloud.applied('--prune');
});

test('the plan of a new key has no fields of its own bookkeeping', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { ...BASE, first: SIGNER });
  expect(await shown(cloud)).not.toMatch(/is_stored|older:/);
});

test('an edit of the entries shows the lost one that it generates anew, and keeps the others', async () => {
  const cloud = await openServices({ ...BASE, all: several('lost', 'leaves', 'kept') });
  const before = entries(cloud);
  await dropByHand(cloud, 'lost');
  declareServices(cloud, { ...BASE, all: several('lost', 'kept') });
  const stdout = await shown(cloud);
  expect(stdout).toMatch(/entries\[lost\]:\s+\+ key: lost/);
  expect(stdout).not.toMatch(/entries\[kept\]|Raise the step's revision/);
  await settled(cloud);
  expect(entries(cloud)).toEqual({ kept: before['kept'], lost: expect.not.stringContaining(before['lost'] ?? '') });
});

test('an entry that is lost after the plan makes that plan stale', async () => {
  const cloud = await openServices({ ...BASE, all: several('lost', 'leaves') });
  declareServices(cloud, { ...BASE, all: several('lost') });
  const { plan } = await cloud.plan();
  await dropByHand(cloud, 'lost');
  expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']), 5);
  expect(Object.keys(entries(cloud))).toEqual(['leaves']);
});

test.each([
  ['iam key create', 'after'],
  ['lockbox secret add-version', 'before'],
  ['lockbox secret add-version', 'after'],
  ['iam key delete', 'before'],
] as const)('the stored key works at every moment of a rotation that ends at %s (%s)', async (match, when) => {
  const cloud = await withSigner();
  const live = () => theOne(cloud, 'iam service-account').parts['authorized_keys']?.map(({ id }) => id);
  const storedId = () => JSON.parse(entries(cloud)['authorized_key'] ?? '').id;
  declareServices(cloud, { ...BASE, first: key('authorized_key', { revision: 2 }) });
  cloud.fake.clearCommands();
  cloud.fake.addFaults({ match, nth: 1, action: { kind: 'exit', when } });
  expectExit(await cloud.converge(), 7);
  expect(live()).toContain(storedId());
  await settled(cloud);
  expect(live()).toEqual([storedId()]);
});

test('an adoption does not accept a key that never reached Lockbox', async () => {
  const cloud = await withSigner();
  declareServices(cloud, { ...BASE, first: key('authorized_key', { revision: 2 }) });
  cloud.fake.clearCommands();
  cloud.fake.addFaults({ match: 'lockbox secret add-version', nth: 1, action: { kind: 'exit', when: 'before' } });
  expectExit(await cloud.converge(), 7);
  expect((await cloud.run(['adopt', 'playbook.yaml'])).stdout).toContain('first: blocked');
  await cloud.run(['recover', 'playbook.yaml']);
  const { stdout } = await cloud.run(['adopt', 'playbook.yaml']);
  expect(stdout).toContain('Plan and apply this step first');
  expect(stdout).not.toContain('KEY_GOES');
});

test('a first key that never reached Lockbox is not called an outside change', async () => {
  const cloud = await openServices(BASE);
  declareServices(cloud, { ...BASE, first: SIGNER });
  cloud.fake.addFaults({ match: 'lockbox secret add-version', nth: 1, action: { kind: 'exit', when: 'before' } });
  expectExit(await cloud.converge(), 7);
  const stdout = await shown(cloud);
  expect(stdout).toContain('KEY_GOES');
  expect(stdout).not.toContain('Outside changes');
});
