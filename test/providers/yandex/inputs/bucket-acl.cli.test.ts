import { describe, expect, test } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  aclOf,
  BUCKET,
  grantByHand,
  reader,
  SAVER_WRITES,
  withBucket,
} from '../../../support/yandex-services/bucket-grants.ts';
import {
  appliedBesideDrift,
  changes,
  declareServices,
  destroy,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const WRITABLE = { grants: [SAVER_WRITES] };
const PROTECTED = { protect: undefined };
const OF_SAVER = ['saver READ', 'saver WRITE'];
const UPDATE = 'storage bucket update';
const [BIND, UNBIND] = ['add', 'remove'].map((verb) => `resource-manager folder ${verb}-access-binding`) as [
  string,
  string,
];
const REFUSED = { kind: 'fail', failure: 'unknown_flag' } as const;

async function textOf(cloud: YcCloud, verb: string, ...flags: readonly string[]): Promise<string> {
  const { stdout, stderr } = await cloud.run([verb, 'playbook.yaml', ...flags]);
  return (stdout + stderr).replace(/\s+/g, ' ');
}

async function editedTo(before: Steps, after: Steps): Promise<YcCloud> {
  const cloud = await openServices(before);
  declareServices(cloud, after);
  return cloud;
}

describe('the input', () => {
  const writers = (length: number) => Array.from({ length }, (_, at) => ({ ...reader(`aje${at}`), access: 'write' }));

  test.each([
    ['are both given', { acl: 'private', grants: [] }],
    ['stands twice', { grants: [SAVER_WRITES, { ...SAVER_WRITES, access: 'read' }] }],
    ['these are 101', { grants: [...writers(50), reader('ajeann')] }],
    ['exactly one of', { grants: [{ access: 'read' }] }],
    ['"access" is missing', { grants: [{ service_account_id: 'ajeann' }] }],
    ['INVALID_VALUE', { grants: [reader('ajeann,permission=permission-full-control')] }],
    ['ensures a service account', { grants: [{ ...SAVER_WRITES, service_account_dependency: 'dumps' }] }],
  ])('is refused: %s', async (why, input) => {
    const cloud = await openYcWithKnobs();
    declareServices(cloud, withBucket(input));
    expect(await textOf(cloud, 'validate')).toContain(why);
  });

  test('takes 100 rows', async () => {
    expect(aclOf(await openServices(withBucket({ grants: writers(50) })))).toHaveLength(100);
  });

  test.each(['bucket_id', 'bucket_dependency'])('is advised for a grant step with %s', async (key) => {
    const cloud = await openYcWithKnobs();
    const input = { role: 'storage.editor', service_account_dependency: 'saver', [key]: 'dumps' };
    declareServices(cloud, withBucket({}, { role: ['iam.grant', input] }));
    const text = await textOf(cloud, 'validate');
    expect(text).toContain('grants: [{');
    expect(text).not.toMatch(/folder_(id|dependency)/);
  });
});

test.each([false, true])('grants are made and edited in place (reordersGrants: %s)', async (reordersGrants) => {
  const cloud = await openYcWithKnobs({ services: { reordersGrants } });
  declareServices(cloud, withBucket({ grants: [SAVER_WRITES, reader('ajeann')] }));
  expect(await textOf(cloud, 'plan')).toMatch(/Roles gained \(3\).*serviceAccount:ajeann gains read/);
  await settled(cloud);
  expect(aclOf(cloud)).toEqual(['ajeann READ', ...OF_SAVER]);

  declareServices(cloud, withBucket({ grants: [{ ...SAVER_WRITES, access: 'read' }, reader('ajebob')] }));
  expect(await textOf(cloud, 'plan')).toMatch(/Roles gained \(1\).*Roles lost \(2\).*\(saver\) loses write/);
  await settled(cloud);
  expect(aclOf(cloud)).toEqual(['ajebob READ', 'saver READ']);

  cloud.resetRequests();
  expectExit(await destroy(cloud), 0);
  expect(writesOf(cloud).toSorted()).toEqual(['iam service-account delete', 'storage bucket delete']);
});

test('a step moves between acl and grants, and the plans name what is lost', async () => {
  const cloud = await editedTo(withBucket(WRITABLE), withBucket({ acl: 'public-read' }));
  expect(await textOf(cloud, 'plan')).toMatch(/Public access \(1\).*Roles lost \(2\)/);
  await settled(cloud);
  declareServices(cloud, withBucket(WRITABLE));
  expect(await textOf(cloud, 'plan')).toContain('system:allUsers loses read');
  await settled(cloud, '--policy', 'infra/baseline');
  expect(aclOf(cloud)).toEqual(OF_SAVER);
});

describe('a grant that somebody adds', () => {
  describe.each([
    ['grants', WRITABLE, [], OF_SAVER],
    ['acl', { acl: 'private' }, [], []],
    ['neither input', {}, ['--revert'], []],
  ])('beside %s', (_, input, flags, left) => {
    test.each([
      ['ajeann FULL_CONTROL', 'ajeann loses full-control', false],
      ['ALL_AUTHENTICATED_USERS FULL_CONTROL', 'system:allAuthenticatedUsers loses full-control', true],
    ])('is drift, and the plan names it: %s', async (grant, loss, isPublic) => {
      const cloud = await openServices(withBucket(input));
      grantByHand(cloud, grant);
      const { code, stdout } = await cloud.drift();
      expect([code, stdout.includes('Public access')]).toEqual([2, isPublic]);
      expect(stdout).toContain('Modified dangerously');
      expect(await textOf(cloud, 'plan', ...flags)).toContain(loss);
      await settled(cloud, ...flags);
      expect(aclOf(cloud)).toEqual(left);
    });
  });

  test('stays if the step never had the input, and a further one is drift again', async () => {
    const cloud = await editedTo(withBucket(), withBucket({ max_size_gib: 5 }));
    grantByHand(cloud, 'ajeann READ');
    await cloud.applied();
    await cloud.confirm('adopt playbook.yaml');
    expect([(await cloud.drift()).code, aclOf(cloud)]).toEqual([0, ['ajeann READ']]);
    grantByHand(cloud, 'ajebob READ');
    expectExit(await cloud.drift(), 2);
    expect(await textOf(cloud, 'drift')).toContain('ajebob gains read');
  });

  test('is no danger when somebody takes it away again', async () => {
    const cloud = await openServices(withBucket());
    const [first, second] = ['ajeexample0000000001 READ', 'ajeexample0000000002 READ'];
    grantByHand(cloud, first, second, second.replace('READ', 'WRITE'));
    await cloud.confirm('adopt playbook.yaml');
    await cloud.yc('storage', 'bucket', 'update', '--name', BUCKET, '--acl', 'private');
    grantByHand(cloud, second);
    expect(await textOf(cloud, 'drift')).toContain('Drift: 1 modified,');
  });

  test('is written into the step by adopt --write', async () => {
    const cloud = await openServices(withBucket(WRITABLE));
    grantByHand(cloud, 'ajeann READ');
    await cloud.confirm('adopt playbook.yaml --write');
    expect(cloud.readText('playbook.yaml')).toMatch(/service_account_dependency.*ajeann/s);
    expect(await changes(cloud)).toEqual({});
  });

  test.each([{ grants: [] }, {}])('after the plan for %j is not revoked unseen', async (input) => {
    const cloud = await editedTo(withBucket(WRITABLE), withBucket(input));
    const { plan } = await cloud.plan();
    grantByHand(cloud, 'ajeann READ');
    expect(await textOf(cloud, 'apply', '--confirm', plan.digest ?? '')).toContain('STALE');
    expect(writesOf(cloud)).toEqual([]);
  });

  test('after the plan that ends a custom list with acl is not revoked unseen', async () => {
    const cloud = await openServices(withBucket({ acl: 'private' }));
    grantByHand(cloud, 'ajeann READ');
    const { plan } = await cloud.plan();
    grantByHand(cloud, 'ajebob READ');
    expect(await textOf(cloud, 'apply', '--confirm', plan.digest ?? '')).toContain('STALE');
    expect(aclOf(cloud)).toEqual(['ajeann READ', 'ajebob READ']);
  });
});

describe('a removed input', () => {
  test('revokes the applied grants, and leaves the others as drift', async () => {
    const cloud = await editedTo(withBucket(WRITABLE), withBucket());
    grantByHand(cloud, 'ajeann FULL_CONTROL', 'ALL_USERS READ');
    expect(await textOf(cloud, 'plan')).toMatch(/they stay: full-control for serviceAccount:ajeann.*Roles lost \(2\)/);
    await appliedBesideDrift(cloud);
    expect(aclOf(cloud)).toEqual(['ALL_USERS READ', 'ajeann FULL_CONTROL']);
    expect(await textOf(cloud, 'drift')).toContain('Public access');
  });

  test("leaves an applied grantee's full control", async () => {
    const cloud = await editedTo(withBucket({ grants: [reader('ajeann')] }), withBucket());
    grantByHand(cloud, 'ajeann FULL_CONTROL');
    await cloud.applied();
    expect(aclOf(cloud)).toEqual(['ajeann FULL_CONTROL']);
  });

  test.each([{}, { acl: 'private' }])('revokes no more than its plan has named: %j', async (input) => {
    const cloud = await editedTo(withBucket({ grants: [reader('ajeann')] }), withBucket(input));
    const { plan } = await cloud.plan();
    grantByHand(cloud, 'ajeann WRITE');
    expect(await textOf(cloud, 'apply', '--confirm', plan.digest ?? '')).toContain('STALE');
    expect(writesOf(cloud)).toEqual([]);
  });

  test('is still revoked after an adoption', async () => {
    const cloud = await editedTo(withBucket({ ...WRITABLE, max_size_gib: 1 }), withBucket({ max_size_gib: 1 }));
    expect(await textOf(cloud, 'adopt')).not.toContain('drift of grants');
    await cloud.yc('storage', 'bucket', 'update', '--name', BUCKET, '--max-size', String(2 ** 31));
    await cloud.confirm('adopt playbook.yaml --write');
    await settled(cloud);
    expect(aclOf(cloud)).toEqual([]);
  });

  test('lets the same plan prune the account, without a warning', async () => {
    const cloud = await editedTo(withBucket(WRITABLE, {}, PROTECTED), only(withBucket({}, {}, PROTECTED), 'dumps'));
    expect(await textOf(cloud, 'plan', '--prune')).not.toContain('warning');
    await settled(cloud, '--prune');
    expect([writesOf(cloud), aclOf(cloud)]).toEqual([[UPDATE, 'iam service-account delete'], []]);
  });

  test.each([{}, { grants: [] }])('stays planned while --acl private keeps the grants: %j', async (input) => {
    const cloud = await openServices(withBucket(WRITABLE), { services: { privateKeepsGrants: true } });
    declareServices(cloud, withBucket(input));
    for (const _ of [1, 2]) {
      const { report } = await cloud.converge();
      expect(report.summary.uncertain).toBe(1);
      expect(JSON.stringify(report)).toContain('remove them in the console');
    }
    await cloud.recover('playbook.yaml');
    expect(await changes(cloud)).toEqual({ dumps: 'update' });
  });

  test.each([
    ['revokes', WRITABLE, {}],
    ['grants', {}, WRITABLE],
  ])('ends clean after a lost response to the update that %s', async (_, before, after) => {
    const cloud = await editedTo(withBucket(before), withBucket(after));
    cloud.fake.addFaults({ match: UPDATE, nth: 1, action: { kind: 'exit', when: 'after' } });
    expect((await cloud.converge()).code).not.toBe(0);
    declareServices(cloud, withBucket());
    await settled(cloud);
    expect(aclOf(cloud)).toEqual([]);
  });
});

describe("an account's role on the folder", () => {
  const role = (name: string, keys = {}): Steps => ({
    role: ['iam.grant', { role: name, service_account_dependency: 'saver', folder_id: FOLDER }, keys],
  });
  const BEFORE = withBucket({}, role('storage.editor'));

  describe.each<[string, Steps, string[]]>([
    ['a prune', {}, ['--prune']],
    ['a delete step', { role: ['iam.grant', {}, { action: 'yandex.iam.grant.delete' }] }, []],
    ['a replacement', role('auditor', { replace: true }), []],
  ])('that %s revokes', (_, others, flags) => {
    test('goes after the new grant', async () => {
      const cloud = await editedTo(BEFORE, withBucket(WRITABLE, others));
      expect(await textOf(cloud, 'plan', ...flags)).not.toContain('warning');
      await cloud.applied(...flags);
      expect(writesOf(cloud).slice(0, 2)).toEqual([UPDATE, UNBIND]);
    });

    test('stays if that grant fails', async () => {
      const cloud = await editedTo(BEFORE, withBucket(WRITABLE, others));
      cloud.fake.addFaults({ match: UPDATE, action: REFUSED });
      expect(JSON.stringify(await cloud.converge(...flags))).not.toContain('dumps was not created');
      expect(writesOf(cloud)).toEqual([UPDATE]);
    });

    test('stays while that grant is held', async () => {
      const cloud = await editedTo(BEFORE, withBucket(WRITABLE, others, { reconcile: 'report' }));
      expect(await textOf(cloud, 'plan', ...flags)).toMatch(/It (stays|will not be replaced)/);
      await cloud.converge(...flags);
      expect(writesOf(cloud)).toEqual([]);
    });
  });

  test("does not wait for another account's grant", async () => {
    const held = withBucket({ grants: [SAVER_WRITES, reader('ajeann')] }, {}, { reconcile: 'report' });
    const cloud = await editedTo(withBucket(WRITABLE, role('storage.editor')), held);
    await cloud.converge('--prune');
    expect(writesOf(cloud)).toEqual([UNBIND]);
  });

  test.each([{}, { grants: [] }])(
    'must exist before its entry goes, while a leaver goes at once: %j',
    async (input) => {
      const before = withBucket({ grants: [SAVER_WRITES, reader('ajeann')] });
      const cloud = await editedTo(before, withBucket(input, role('storage.editor', { reconcile: 'report' })));
      await cloud.converge();
      expect(aclOf(cloud)).toEqual(OF_SAVER);
      declareServices(cloud, withBucket(input, role('storage.editor')));
      cloud.resetRequests();
      await settled(cloud);
      expect([writesOf(cloud), aclOf(cloud)]).toEqual([[BIND, UPDATE], []]);
    },
  );
});

describe('the account', () => {
  test('gets its grant again when it is replaced', async () => {
    const cloud = await openServices(withBucket(WRITABLE, {}, PROTECTED));
    expect(await textOf(cloud, 'plan', '--replace', 'saver')).not.toMatch(/warning|error/);
    await settled(cloud, '--replace', 'saver');
    expect(aclOf(cloud)).toEqual(OF_SAVER);
  });

  test("is not replaced while the bucket's step would not grant its successor", async () => {
    const cloud = await openServices(withBucket(WRITABLE));
    for (const keys of [{ reconcile: 'adopt' }, { dry_run: true }]) {
      declareServices(cloud, withBucket(WRITABLE, {}, keys));
      expect(stepAt((await cloud.plan('--replace', 'saver')).plan, 'saver').change).toBe('blocked');
    }
  });

  test('is neither replaced unseen nor pruned while an entry has its bare id', async () => {
    const cloud = await openServices(withBucket());
    const [id = ''] = Object.keys(cloud.fake.state().services['iam service-account'] ?? {});
    const steps = withBucket({ grants: [reader(id)] });
    declareServices(cloud, steps);
    await cloud.applied();
    expect(await textOf(cloud, 'plan', '--replace', 'saver')).toMatch(/use it: Object Storage bucket/);
    declareServices(cloud, { ...steps, logs: ['storage.bucket', { name: 'acme-logs', ...WRITABLE }] });
    expect(stepAt((await cloud.plan('--replace', 'saver')).plan, 'saver').change).toBe('blocked');
    declareServices(cloud, only(steps, 'dumps'));
    expect(await textOf(cloud, 'plan', '--prune')).toContain('saver: held');
  });

  test('is pruned after the bucket has turned to its successor', async () => {
    const next = withBucket(
      { grants: [{ ...SAVER_WRITES, service_account_dependency: 'heir' }] },
      { heir: ['iam.service_account', { name: 'heir' }] },
      PROTECTED,
    );
    const cloud = await editedTo(withBucket(WRITABLE, {}, PROTECTED), only(next, 'heir', 'dumps'));
    await settled(cloud, '--prune');
    expect(writesOf(cloud)).toEqual(['iam service-account create', UPDATE, 'iam service-account delete']);
  });

  test('is deleted by its step with a warning, if the bucket still lists it', async () => {
    const cloud = await editedTo(withBucket(WRITABLE), {
      saver: ['', {}, { action: 'yandex.iam.service_account.delete' }],
    });
    expect(await textOf(cloud, 'plan', '--no-prune')).toMatch(/use it: Object Storage bucket/);
  });

  test('outlasts a destroy that keeps the bucket', async () => {
    const cloud = await openServices(withBucket(WRITABLE, {}, PROTECTED));
    await destroy(cloud);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('shows its grant as an orphan, and in why', async () => {
    const cloud = await openServices(withBucket());
    const { id } = (await cloud.yc('iam', 'service-account', 'create', '--name', 'stray')) as { id: string };
    grantByHand(cloud, `${id} READ`);
    expect(await textOf(cloud, 'orphans', '--unmanaged')).toContain('has 1 role');
    declareServices(cloud, withBucket({ grants: [reader(id)] }));
    await cloud.applied();
    expect((await cloud.json(`why serviceAccount:${id}`)).roles).toMatchObject([{ role: 'read', resource: BUCKET }]);
  });

  test("is deleted by its step in one apply with the bucket's", async () => {
    const cloud = await editedTo(withBucket(WRITABLE), {
      saver: ['', {}, { action: 'yandex.iam.service_account.delete' }],
      dumps: ['', {}, { action: 'yandex.storage.bucket.delete' }],
    });
    await cloud.applied();
    expect(writesOf(cloud).toSorted()).toEqual(['iam service-account delete', 'storage bucket delete']);
  });
});

describe.each(['userAccount', 'federatedUser', 'group'])('the bare id of a %s', (type) => {
  const ID = 'ajeexample0000000ann';
  const granted = { grants: [reader(ID)] };
  const role: Steps = { role: ['iam.grant', { role: 'storage.viewer', subject: `${type}:${ID}`, folder_id: FOLDER }] };

  test('has its bucket in why', async () => {
    const cloud = await openServices(withBucket(granted));
    expect((await cloud.json(`why ${type}:${ID}`)).roles).toMatchObject([{ role: 'read', resource: BUCKET }]);
    expect((await cloud.json(`why ${type}:ajeexample0000000bob`)).roles).toEqual([]);
  });

  test('keeps its role on the folder while its grant is held', async () => {
    const cloud = await editedTo(withBucket({}, role), withBucket(granted, {}, { reconcile: 'report' }));
    await cloud.converge('--prune');
    expect(writesOf(cloud)).toEqual([]);
  });

  test('keeps its grant if its new role on the folder fails', async () => {
    const cloud = await editedTo(withBucket(granted), withBucket({ grants: [] }, role));
    cloud.fake.addFaults({ match: 'resource-manager folder add-access-binding', action: REFUSED });
    await cloud.converge();
    expect(aclOf(cloud)).toEqual([`${ID} READ`]);
  });
});

test.each([false, true])('an IAM binding is never passed over in silence (bindingsAsGrants: %s)', async (isShown) => {
  const cloud = await openServices(withBucket(WRITABLE), { services: { bindingsAsGrants: isShown } });
  cloud.fake.change(({ grants }) => {
    grants[BUCKET] = [{ role: 'viewer', subject: 'userAccount:ajeann' }];
  });
  expect(await textOf(cloud, 'drift', '--grants')).toMatch(/Not checked: .*IAM bindings of bucket acme-dumps/);
  expect((await textOf(cloud, 'plan')).includes('ajeann loses read')).toBe(isShown);
  await settled(cloud);
});

test.each([
  ['ajeann READ', true],
  ['ajeann FULL_CONTROL', false],
  ['ALL_USERS READ', false],
])('an import declares the whole ACL or none of it: %s', async (grant, isDeclared) => {
  const cloud = await openServices(withBucket(WRITABLE));
  grantByHand(cloud, grant);
  const line = `import --no-short --provider yandex --folder ${FOLDER} --kind all --credential yc_profile`;
  const imported = await cloud.run(line.split(' '));
  expectExit(imported, 0);
  expect(imported.stdout.includes('service_account_dependency: saver')).toBe(isDeclared);
  expect(imported.stdout.includes('Left as it is')).toBe(!isDeclared);
  expect(imported.stdout).not.toMatch(/^ *acl:/m);
});
