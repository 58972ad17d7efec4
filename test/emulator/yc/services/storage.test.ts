import { expect, test } from 'vitest';
import { openFake } from './support.ts';

test("a bucket's name is well formed and unique", async () => {
  const { done, refusal } = await openFake();
  await done('storage bucket create --name acme.files');
  expect(await refusal('storage bucket create --name acme.files')).toContain('already exists');
  for (const name of ['ab', 'Acme', 'a..b', '10.0.0.1'])
    expect(await refusal(`storage bucket create --name ${name}`)).toContain('not valid');
});

test('only the full view has tags and the ACL, and an update replaces all tags', async () => {
  const { done } = await openFake();
  await done('storage bucket create --name files --tags a=1 --acl public-read');
  await done('storage bucket update --name files --tags b=2');
  expect(Object.keys(await done('storage bucket get --name files'))).not.toContain('tags');
  expect(await done('storage bucket get --name files --full')).toMatchObject({
    tags: [{ key: 'b', value: '2' }],
    acl: { grants: [{ permission: 'PERMISSION_READ', grant_type: 'GRANT_TYPE_ALL_USERS' }] },
  });
});

test('versioning needs an update, and lifecycle rules come back with numbers as strings and without false', async () => {
  const { done, refusal } = await openFake();
  expect(await refusal('storage bucket create --name files --versioning versioning-enabled')).toContain('unknown flag');
  await done('storage bucket create --name files');
  const rules = JSON.stringify({ lifecycle_rules: [{ enabled: false, expiration: { days: 7 } }] });
  await done('storage bucket update --name files --versioning versioning-enabled --lifecycle-rules', rules);
  const { versioning, lifecycle_rules } = await done('storage bucket get --name files --full');
  expect([versioning, lifecycle_rules]).toEqual(['VERSIONING_ENABLED', [{ expiration: { days: '7' } }]]);
});

const grant = (id: string, permission: string) =>
  `--grants grant-type=grant-type-account,grantee-id=${id},permission=permission-${permission}`;
const row = (id: string, permission: string) => ({
  permission: `PERMISSION_${permission}`,
  grant_type: 'GRANT_TYPE_ACCOUNT',
  grantee_id: id,
});
const [UPDATE, GET] = ['storage bucket update --name files', 'storage bucket get --name files --full'];

test('--grants replaces the whole ACL, and --acl private empties it', async () => {
  const { done } = await openFake();
  await done('storage bucket create --name files --acl public-read');
  await done(`${UPDATE} ${grant('ajeann', 'read')} ${grant('ajeann', 'write')}`);
  expect((await done(GET)).acl).toEqual({ grants: [row('ajeann', 'READ'), row('ajeann', 'WRITE')] });
  await done(`${UPDATE} --acl private`);
  expect((await done(GET)).acl?.grants).toBeUndefined();
});

test.each([
  ['without READ', `${grant('ajeann', 'write')} ${grant('ajebob', 'read')}`],
  ['at most 100', Array.from({ length: 101 }, (_, at) => grant(`aje${at}`, 'read')).join(' ')],
  ['unknown value', grant('ajeann', 'read-acp')],
  ['conflicts', `--acl private ${grant('ajeann', 'read')}`],
])('an ACL is refused: %s', async (why, flags) => {
  const { done, refusal } = await openFake();
  await done('storage bucket create --name files');
  expect(await refusal(`${UPDATE} ${flags}`)).toContain(why);
});
