import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import {
  account,
  beforeRotation,
  EMAIL,
  expectSettled,
  KEYS,
  key,
  keyInSecret,
  liveKeys,
  payloads,
  refusalOf,
  refuse,
  secret,
  storedKey,
  strangersKey,
  version,
  withStoredKey,
} from '../../../../support/cloud/keys.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

async function destroy(cloud: Cloud): Promise<void> {
  const flags = ['destroy', 'playbook.yaml', '--target', 'key', '--format', 'json'];
  const { stdout } = await cloud.run(flags);
  const destroyed = await cloud.run([...flags, '--confirm', JSON.parse(stdout).digest]);
  expect(JSON.parse(destroyed.stdout).summary.deleted).toBe(1);
}

describe('a new key', () => {
  it('goes into its secret version, and into no output, file or recording', async () => {
    const cloud = await openProject();
    cloud.declare(storedKey(1));
    const { plan } = await cloud.plan();
    const runs = [
      await cloud.apply(plan.digest, '-vv'),
      await cloud.plan('--record', 'recording.json'),
      await cloud.run(['drift', 'playbook.yaml', '--strict']),
    ];
    for (const run of runs) expectExit(run, 0);
    await expectSettled(cloud);
    const files = readdirSync(cloud.folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
    const texts = [
      ...runs.flatMap(({ stdout, stderr }) => [stdout, stderr]),
      ...files.map((file) => readFileSync(join(file.parentPath, file.name), 'utf8')),
    ].join('\n');
    const [stored = ''] = payloads(cloud);
    for (const form of [stored.slice(-60), btoa(stored).slice(-60), 'emulated-']) expect(texts).not.toContain(form);
  });

  it('can be stored as the file itself, and needs no field', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [
      account,
      secret,
      key(1, {}),
      version('{{ steps.key.resource.privateKeyData | b64decode }}'),
    ]);
    expect(payloads(cloud).map((file) => JSON.parse(file).private_key_id)).toEqual(liveKeys(cloud));
  });

  it("is made beside a stranger's key, and stored in a secret that has versions", async () => {
    const cloud = await openProject();
    await applySteps(cloud, [account, secret]);
    const theirs = await strangersKey(cloud);
    await cloud.outOfBand(
      'POST',
      `/v1/${PROJECT}/secrets/partner:addVersion`,
      { payload: { data: 'b2xk' } },
      'secretmanager',
    );
    await applySteps(cloud, [account, secret, key(1, { privateKeyType: 'TYPE_GOOGLE_CREDENTIALS_FILE' }), version()]);
    await expectSettled(cloud, [theirs]);
    await destroy(cloud);
    expect(liveKeys(cloud)).toEqual([theirs]);
  });

  it("is refused without a version step, and Google's own key is not taken for it", async () => {
    const cloud = await openProject();
    await applySteps(cloud, [account]);
    cloud.declare([account, key(1)]);
    expect(await refusalOf(cloud, 'key')).toMatchObject({
      code: 'KEY_NOT_STORED',
      hint: expect.stringContaining('data: "{{ steps.key.resource.privateKeyData }}"'),
    });
  });

  it('gives its secret to no other step', async () => {
    const cloud = await openProject();
    const password = '{{ steps.key.resource.privateKeyData }}';
    const user = google('user', 'sqladmin.instances.users.ensure', {
      name: `${PROJECT}/instances/db/users/app`,
      password,
    });
    cloud.declare([...storedKey(1), user]);
    expect(codesOf((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics)).toContain('SECRET_MISPLACED');
  });
});

describe('a key that exists', () => {
  it('is made and stored again after somebody has deleted it', async () => {
    const cloud = await withStoredKey();
    await cloud.outOfBand('DELETE', `/v1/${KEYS}/${keyInSecret(cloud)}`, undefined, 'iam');
    await cloud.applied();
    await expectSettled(cloud);
  });

  it('is pruned only once its successor on another account is stored', async () => {
    const cloud = await withStoredKey();
    const old = keyInSecret(cloud);
    const other = google('other', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'vendor' });
    cloud.declare([account, other, secret, key(1, { parent: '{{ steps.other.resource.name }}' }), version()]);
    refuse(cloud, 'POST', ':addVersion', 403);
    await cloud.converge('--prune');
    expect(liveKeys(cloud)).toEqual([old]);
    cloud.emulator.clearFaults();
    await cloud.applied('--prune');
    await expectSettled(cloud);
  });
});

describe('a new revision', () => {
  it('asks the preflight about creating and deleting keys, and about reading no payload', async () => {
    const { cloud } = await beforeRotation();
    await cloud.plan('--preflight');
    const asked = JSON.stringify(cloud.emulator.requests.map(({ body }) => body));
    for (const verb of ['create', 'delete']) expect(asked).toContain(`iam.serviceAccountKeys.${verb}`);
    expect(asked).not.toContain('versions.access');
  });
});

describe('a create without an answer', () => {
  async function afterLostAnswer(revision: number, kind: 'reset' | 'resetAfter' = 'resetAfter') {
    const cloud = await openProject();
    await applySteps(cloud, revision === 1 ? [account, secret] : storedKey(1));
    const theirs = await strangersKey(cloud);
    cloud.declare(storedKey(revision));
    cloud.emulator.addFault({ method: 'POST', path: '/keys', nth: 1, action: { kind } });
    expect(stepAt((await cloud.converge()).report, 'key').outcome).toBe('uncertain');
    return { cloud, theirs };
  }

  it.each([
    [1, 'resetAfter'],
    [2, 'resetAfter'],
    [1, 'reset'],
    [2, 'reset'],
  ] as const)('leaves no key behind the next apply (revision %i, %s)', async (revision, kind) => {
    const { cloud, theirs } = await afterLostAnswer(revision, kind);
    await cloud.applied();
    await expectSettled(cloud, [theirs]);
  });

  it.each([1, 2])('is not forgotten by recover (revision %i)', async (revision) => {
    const { cloud, theirs } = await afterLostAnswer(revision);
    expectExit(await cloud.run(['recover', 'playbook.yaml']), 0);
    await cloud.applied();
    await expectSettled(cloud, [theirs]);
  });

  it.each([1, 2])('is not forgotten by destroy (revision %i)', async (revision) => {
    const { cloud, theirs } = await afterLostAnswer(revision);
    await destroy(cloud);
    expect(liveKeys(cloud)).toEqual([theirs]);
  });

  it('blocks the step and names the keys if two are new', async () => {
    const { cloud } = await afterLostAnswer(2);
    const later = await strangersKey(cloud);
    expect(await refusalOf(cloud, 'key')).toMatchObject({
      code: 'OUTCOME_UNKNOWN',
      hint: expect.stringContaining(later),
    });
  });

  it("does not take somebody's older key, which the list had lacked, for its own", async () => {
    const cloud = await withStoredKey();
    cloud.declare(storedKey(2));
    cloud.emulator.addFault({ method: 'POST', path: '/keys', nth: 1, action: { kind: 'reset' } });
    // The request is sent ten minutes after the other key's creation time.
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 600_000, shouldAdvanceTime: true });
    const { report } = await cloud.converge().finally(() => vi.useRealTimers());
    expect(stepAt(report, 'key').outcome).toBe('uncertain');
    const older = await strangersKey(cloud);
    expect(await refusalOf(cloud, 'key')).toMatchObject({
      code: 'OUTCOME_UNKNOWN',
      hint: expect.stringContaining(older),
    });
  });
});

describe('an HMAC key', () => {
  const hmac = (revision: number, serviceAccountEmail = EMAIL) => [
    account,
    secret,
    google('key', 'storage.hmacKeys.ensure', { parent: PROJECT, serviceAccountEmail }, { revision }),
    version('{{ steps.key.resource.accessId }}:{{ steps.key.resource.secret }}'),
  ];
  const active = ({ state }: Cloud) =>
    Object.values(state.resources).flatMap((one) => (one['state'] !== 'DELETED' && one['accessId']) || []);

  it('goes to another account only with a new revision', async () => {
    const cloud = await openProject();
    await applySteps(cloud, hmac(1));
    const moved = (revision: number) => hmac(revision, 'vendor@acme-logs.iam.gserviceaccount.com');
    cloud.declare(moved(1));
    expect((await refusalOf(cloud, 'key'))?.hint).toContain('"revision"');
    await applySteps(cloud, moved(2));
    expect(active(cloud)).toHaveLength(1);
  });

  it('is stored with its id, and is deactivated before it is deleted', async () => {
    const cloud = await openProject();
    await applySteps(cloud, hmac(1));
    const { writes } = await applySteps(cloud, hmac(2));
    expect(writes.map(({ method }) => method)).toEqual(['POST', 'POST', 'PUT', 'DELETE']);
    expect(active(cloud)).toHaveLength(1);
    expect(payloads(cloud).at(-1)).toMatch(new RegExp(`^${active(cloud)[0]}:emulated-`));
    expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
    await destroy(cloud);
    expect(active(cloud)).toEqual([]);
  });
});

describe('a credential that has a name', () => {
  const credential = (kind: string, parent: string, field: string) => (id: string, revision: number) => [
    secret,
    google('key', `${kind}.ensure`, { name: `${parent}/${id}` }, { revision }),
    version(`{{ steps.key.resource.${field} }}`),
  ];
  const firestore = credential(
    'firestore.databases.userCreds',
    `${PROJECT}/databases/orders/userCreds`,
    'securePassword',
  );
  const scim = credential(
    'iam.workforcePools.providers.scimTenants.tokens',
    'locations/global/workforcePools/staff/providers/okta/scimTenants/main/tokens',
    'securityToken',
  );

  it.each([
    ['Firestore', firestore],
    ['SCIM', scim],
  ])('takes no new revision, and goes once a successor of another name is stored: %s', async (_, steps) => {
    const cloud = await openProject();
    await applySteps(cloud, steps('first', 1));
    cloud.declare(steps('first', 2));
    expect((await refusalOf(cloud, 'key'))?.hint).toContain('another name');
    const { writes } = await applySteps(cloud, steps('second', 2), { prune: true });
    expect(writes.map(({ method }) => method)).toEqual(['POST', 'POST', 'DELETE']);
    expect(new Set(payloads(cloud)).size).toBe(2);
  });

  it('is stored again by a replacement', async () => {
    const cloud = await openProject();
    await applySteps(cloud, firestore('app', 1));
    cloud.declare(firestore('app', 2));
    await cloud.applied('--replace', 'key');
    expect(new Set(payloads(cloud)).size).toBe(2);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it('is not replaced if Google keeps its name after the delete', async () => {
    const cloud = await openProject();
    await applySteps(cloud, scim('sync', 1));
    cloud.declare(scim('sync', 2));
    expect((await refusalOf(cloud, 'key'))?.hint).not.toContain('--replace');
    expect(await refusalOf(cloud, 'key', '--replace', 'key')).toMatchObject({ code: 'NOT_REPLACEABLE' });
  });
});
