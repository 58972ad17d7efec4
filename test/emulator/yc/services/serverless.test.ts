import { expect, test } from 'vitest';
import { openFake } from './support.ts';

const DEPLOY = 'serverless container revision deploy --container-name web --image cr.yandex/r/web';

async function withContainer() {
  const fake = await openFake();
  await fake.done('serverless container create --name web');
  return fake;
}

test('a revision inherits nothing, and makes the one before it obsolete', async () => {
  const { done } = await withContainer();
  await done(`${DEPLOY} --execution-timeout 30s`);
  await done(DEPLOY);
  expect(await done('serverless container revision list --container-name web')).toMatchObject([
    { status: 'ACTIVE', execution_timeout: '3s' },
    { status: 'OBSOLETE', execution_timeout: '30s' },
  ]);
});

test.each([
  ['Not enough memory', '--cores 2 --memory 2GB'],
  ['Concurrency must be 1', '--runtime task --concurrency 2'],
  ['larger than 4 KB', `--environment A=${'x'.repeat(4096)}`],
])('a deployment is refused: %s', async (says, flags) => {
  expect(await (await withContainer()).refusal(`${DEPLOY} ${flags}`)).toContain(says);
});

test("a revision's account must be able to read its secret already", async () => {
  const { done, refusal } = await withContainer();
  const [account, secret] = [
    await done('iam service-account create --name web'),
    await done('lockbox secret create --name app'),
  ];
  await done('lockbox secret add-version --name app --payload [{"key":"a","text_value":"1"}]');
  const deploy = (key: string) =>
    `${DEPLOY} --service-account-id ${account.id} --secret id=${secret.id},key=${key},environment-variable=A`;
  expect(await refusal(deploy('a'))).toMatch(/permission/i);
  await done(
    `lockbox secret add-access-binding --name app --role lockbox.payloadViewer --subject serviceAccount:${account.id}`,
  );
  expect(await refusal(deploy('b'))).toContain('no key b');
  expect((await done(deploy('a'))).secrets).toMatchObject([{ version_id: expect.any(String) }]);
});

test("a revision shows its mounts in the API's form", async () => {
  const { done } = await withContainer();
  const mounts =
    '--mount type=object-storage,mount-point=/a,bucket=files,mode=ro --mount type=ephemeral-disk,mount-point=/b,size=1GB';
  expect((await done(`${DEPLOY} ${mounts}`)).mounts).toEqual([
    { mount_point_path: '/a', mode: 'READ_ONLY', object_storage: { bucket_id: 'files' } },
    { mount_point_path: '/b', mode: 'READ_WRITE', ephemeral_disk_spec: { size: String(2 ** 30) } },
  ]);
});
