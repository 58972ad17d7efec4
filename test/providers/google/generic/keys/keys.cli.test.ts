import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import {
  account,
  EMAIL,
  expectSettled,
  KEYS,
  key,
  keyInSecret,
  liveKeys,
  payloads,
  secret,
  storedKey,
  strangersKey,
  version,
} from '../../../../support/cloud/keys.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

async function withStoredKey(): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, storedKey(1));
  return cloud;
}

async function beforeRotation(): Promise<{ cloud: Cloud; old: string }> {
  const cloud = await withStoredKey();
  cloud.declare(storedKey(2));
  cloud.resetRequests();
  return { cloud, old: keyInSecret(cloud) };
}

const writesOf = ({ writes }: Cloud) => writes.map((write) => write.replace(/ .*(\/\w*[kK]eys|:addVersion).*/, ' $1'));

function refuse(cloud: Cloud, method: string, path: string, status: number, message = 'no'): void {
  const body = { error: { code: status, status: status === 403 ? 'PERMISSION_DENIED' : 'UNAVAILABLE', message } };
  cloud.emulator.addFault({ method, path, action: { kind: 'respond', status, body } });
}

async function destroy(cloud: Cloud): Promise<void> {
  const flags = ['destroy', 'playbook.yaml', '--target', 'key', '--format', 'json'];
  const { stdout } = await cloud.run(flags);
  const destroyed = await cloud.run([...flags, '--confirm', JSON.parse(stdout).digest]);
  expect(JSON.parse(destroyed.stdout).summary.deleted).toBe(1);
}

async function refusalOf(cloud: Cloud, address: string, ...flags: string[]) {
  const step = stepAt((await cloud.plan(...flags)).plan, address);
  expect(step.change).toBe('blocked');
  return step.diagnostics.find(({ severity }) => severity === 'error');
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

  it.each([
    ['is not targeted', version(), ['--target', 'key']],
    ['is excluded', version(), ['--exclude', 'secret']],
    ['only reports', version(undefined, { reconcile: 'report' }), []],
    ['runs dry', version(undefined, { dry_run: true }), []],
  ])('is refused if its version step %s', async (_, step, flags) => {
    const cloud = await openProject();
    cloud.declare([account, secret, key(1), step]);
    expect(await refusalOf(cloud, 'key', ...flags)).toMatchObject({ code: 'KEY_NOT_STORED' });
  });

  it('is refused by exec', async () => {
    const cloud = await openProject();
    cloud.write({ steps: storedKey(1), defaults: { dry_run: false } });
    expect((await cloud.exec()).stdout).toContain('exec runs one step at a time');
    expect(liveKeys(cloud)).toEqual([]);
  });

  it('is not made if its secret could not be created', async () => {
    const cloud = await openProject();
    cloud.declare(storedKey(1));
    refuse(cloud, 'POST', '/secrets', 403);
    expect(stepAt((await cloud.converge()).report, 'key').outcome).toBe('blocked');
    expect(cloud.writes).not.toContain(`POST /v1/${KEYS}`);
    expect(liveKeys(cloud)).toEqual([]);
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
  it('stays as it is without a version step, and then takes no new revision', async () => {
    const cloud = await withStoredKey();
    cloud.declare([account, key(1)]);
    expect(stepAt((await cloud.plan()).plan, 'key').change).toBe('none');
    cloud.declare([account, key(2)]);
    expect(await refusalOf(cloud, 'key')).toMatchObject({ code: 'KEY_NOT_STORED' });
  });

  it("can't be stored again, and is not replaced", async () => {
    const cloud = await withStoredKey();
    expect((await refusalOf(cloud, 'key', '--replace', 'key'))?.hint).toContain('"revision"');
    cloud.declare([account, secret, key(1), version(undefined, { revision: 2 })]);
    expect((await refusalOf(cloud, 'version'))?.hint).toBe('Change the "revision" of key to make a new key.');
  });

  it('is not deleted by a new revision if it was only found, until the hint is followed', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [account]);
    await strangersKey(cloud);
    await applySteps(cloud, [account, key(1)]);
    cloud.declare(storedKey(2));
    const refusal = await refusalOf(cloud, 'key');
    expect(refusal).toMatchObject({ code: 'NOT_OURS' });

    for (const [, line = ''] of refusal?.hint?.matchAll(/infra ([^`]*)/g) ?? []) {
      const argv = [...line.split(' '), '--format', 'json'];
      await cloud.run([...argv, '--confirm', JSON.parse((await cloud.run(argv)).stdout).digest]);
    }
    await cloud.applied();
  });

  it('of another stack is rotated after the command that the hint names', async () => {
    const cloud = await openProject();
    cloud.write({ steps: storedKey(1), defaults: { stack: 'prod' } });
    await cloud.applied();
    const old = keyInSecret(cloud);
    cloud.write({ steps: storedKey(2), defaults: { stack: 'dev' } });
    const [, line = ''] = /infra (.*)/.exec((await refusalOf(cloud, 'key'))?.hint ?? '') ?? [];
    expect(line).toMatch(/^adopt .*--take-over prod/);
    const argv = [...line.split(' '), '--format', 'json'];
    await cloud.run([...argv, '--confirm', JSON.parse((await cloud.run(argv)).stdout).digest]);
    await cloud.applied();
    expect(keyInSecret(cloud)).not.toBe(old);
  });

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
  it('makes a key, stores it, and then deletes the old one, as the plan shows', async () => {
    const { cloud, old } = await beforeRotation();
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'key').diagnostics).toMatchObject([{ code: 'KEY_GOES', detail: expect.stringContaining(old) }]);
    expectExit(await cloud.apply(plan.digest), 0);
    expect(writesOf(cloud)).toEqual(['POST /keys', 'POST :addVersion', 'DELETE /keys']);
    expect(keyInSecret(cloud)).not.toBe(old);
    await expectSettled(cloud);
    expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  });

  it('keeps the old key and deletes the new one if Secret Manager refuses, and resumes under its digest', async () => {
    const { cloud, old } = await beforeRotation();
    const { plan } = await cloud.plan();
    refuse(cloud, 'POST', ':addVersion', 403);
    const { report } = await cloud.apply(plan.digest);
    expect(stepAt(report, 'key').outcome).toBe('failed');
    expect(codesOf(stepAt(report, 'key').diagnostics)).toContain('KEY_UNUSED');
    expect(liveKeys(cloud)).toEqual([old]);
    cloud.emulator.clearFaults();
    expectExit(await cloud.apply(plan.digest), 0);
    await expectSettled(cloud);
  });

  it('asks the preflight about creating and deleting keys, and about reading no payload', async () => {
    const { cloud } = await beforeRotation();
    await cloud.plan('--preflight');
    const asked = JSON.stringify(cloud.emulator.requests.map(({ body }) => body));
    for (const verb of ['create', 'delete']) expect(asked).toContain(`iam.serviceAccountKeys.${verb}`);
    expect(asked).not.toContain('versions.access');
  });

  it('sends the version again after a passing fault', async () => {
    const { cloud } = await beforeRotation();
    cloud.emulator.addFault({ path: ':addVersion', nth: 1, action: { kind: 'reset' } });
    await cloud.applied();
    await expectSettled(cloud);
  });

  it('keeps both keys while nothing shows whether the version was added', async () => {
    const { cloud, old } = await beforeRotation();
    const { plan } = await cloud.plan();
    refuse(cloud, 'POST', ':addVersion', 503);
    await cloud.apply(plan.digest);
    expect(liveKeys(cloud)).toHaveLength(2);
    expect(liveKeys(cloud)).toContain(old);
    cloud.emulator.clearFaults();
    expectExit(await cloud.apply(plan.digest), 0);
    await expectSettled(cloud);
  });

  it('only deletes the old key in the next apply, if that delete has failed', async () => {
    const { cloud } = await beforeRotation();
    const { plan } = await cloud.plan();
    refuse(cloud, 'DELETE', '/keys/', 403);
    expect(codesOf(stepAt((await cloud.apply(plan.digest)).report, 'key').diagnostics)).toContain('PARTLY_DONE');
    cloud.emulator.clearFaults();
    cloud.resetRequests();
    expectExit(await cloud.apply(plan.digest), 0);
    expect(writesOf(cloud)).toEqual(['DELETE /keys']);
    await expectSettled(cloud);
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
    expect((await refusalOf(cloud, 'key'))?.hint).toContain('another "name"');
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
