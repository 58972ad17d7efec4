import { describe, expect, test } from 'vitest';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { BUCKET, grantByHand } from '../../../support/yandex-services/bucket-grants.ts';
import { openYcWithKnobs } from '../../../support/yandex-services/steps.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';

const block = (...permissions: readonly string[]) => [{ id: 'ajeann', type: 'CanonicalUser', uri: '', permissions }];
const inline = (grant: object) => ({
  'yandex_storage_bucket.dumps': { id: BUCKET, bucket: BUCKET, folder_id: FOLDER, acl: null, grant },
});
const separate = (grant: object) => ({
  ...inline([]),
  'yandex_storage_bucket_grant.dumps': { bucket: BUCKET, acl: null, grant },
});
const BINDING = {
  'yandex_storage_bucket_iam_binding.ann': { bucket: BUCKET, role: 'editor', members: ['userAccount:ajeann'] },
};
const DRIFT = 'drift --from-terraform tf.json --credential yc_profile';
const IMPORTS = [
  'import --no-short --from-terraform tf.json',
  'import --no-short --from-terraform tf.json --live --credential yc_profile',
];

async function beside(state: Parameters<typeof stateText>[0], ...permissions: readonly string[]) {
  const cloud = await openYcWithKnobs();
  await cloud.yc('storage', 'bucket', 'create', '--name', BUCKET);
  grantByHand(cloud, ...permissions.map((permission) => `ajeann ${permission}`));
  cloud.writeText('tf.json', stateText(state));
  return cloud;
}

describe.each([
  ['a grant block', inline],
  ['a separate resource', separate],
])('%s', (_, stateWith) => {
  test.each([[['WRITE', 'READ']], [['FULL_CONTROL']]])('with %j is compared grant by grant', async (permissions) => {
    const cloud = await beside(stateWith(block(...permissions)), ...permissions);
    const clean = await cloud.report(DRIFT);
    expect([clean.code, JSON.stringify(clean.not_checked)]).toEqual([
      0,
      expect.not.stringMatching(/unconverted|acl|grants[,)]/),
    ]);
    grantByHand(cloud, 'ajebob READ');
    const { code, stdout } = await cloud.run(DRIFT.split(' '));
    expect([code, stdout]).toEqual([2, expect.stringContaining('ajebob')]);
  });

  test.each(IMPORTS)('becomes grants by %s', async (line) => {
    const cloud = await beside(stateWith(block('READ', 'WRITE')), 'READ', 'WRITE');
    const { stdout, stderr } = await cloud.run(line.split(' '));
    expect(stdout, stderr).toMatch(/access: write,?\s+service_account_id: ajeann/);
    expect(stdout + stderr).not.toMatch(/no counterpart|acl/);
  });

  test('with FULL_CONTROL is named as left out', async () => {
    const cloud = await beside(stateWith(block('FULL_CONTROL')));
    const { stdout } = await cloud.run(['import', '--no-short', '--from-terraform', 'tf.json']);
    expect(stdout).toContain('no input declares grant');
    expect(stdout).not.toMatch(/(grants|acl):/);
  });
});

test('the undo targets the separate resource only if its field has changed', async () => {
  const cloud = await beside(separate(block('READ')), 'READ');
  const undo = async () => (await cloud.run(DRIFT.split(' '))).stdout.match(/terraform apply .*/)?.[0];
  await cloud.yc('storage', 'bucket', 'update', '--name', BUCKET, '--public-read');
  expect(await undo()).toBe('terraform apply -target=yandex_storage_bucket.dumps');
  grantByHand(cloud, 'ajebob READ');
  expect(await undo()).toContain('-target=yandex_storage_bucket_grant.dumps');
});

test.each(IMPORTS)('a binding that shows in the ACL becomes no grant by %s', async (line) => {
  const cloud = await beside({ ...inline(block('READ', 'WRITE')), ...BINDING }, 'READ', 'WRITE');
  const { stdout } = await cloud.run(line.split(' '));
  expect(stdout).toContain('yandex.storage.bucket.ensure');
  expect(stdout).not.toMatch(/(grants|acl):/);
});

test.each(['yandex_storage_bucket.grant', 'yandex_storage_bucket_grant'])(
  'explain %s leads to grants',
  async (name) => {
    const cloud = await openYcWithKnobs();
    expect((await cloud.run(['explain', name])).stdout).toContain('input.grants');
  },
);

const OF_OWNER = {
  'yandex_storage_bucket.dumps': { id: BUCKET, bucket: BUCKET, folder_id: FOLDER, acl: 'bucket-owner-full-control' },
};
const UPLOADER = {
  'yandex_storage_bucket_iam_binding.ci': { bucket: BUCKET, role: 'storage.uploader', members: ['userAccount:ajeci'] },
};

test.each([
  ["the owner's ACL", OF_OWNER, 'ALL_USERS READ'],
  ["the owner's ACL and a primitive role", { ...OF_OWNER, ...BINDING }, 'ALL_USERS READ'],
  ["a service's role", { ...inline([]), ...UPLOADER }, 'ajebob FULL_CONTROL'],
])('a new grant is drift beside %s', async (_, state, grant) => {
  const cloud = await beside(state);
  expect((await cloud.report(DRIFT)).code).toBe(0);
  grantByHand(cloud, grant);
  expect((await cloud.report(DRIFT)).code).toBe(2);
});
