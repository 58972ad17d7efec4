import { expect, test } from 'vitest';
import { FOLDER, OTHER_FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import { createYcInside } from '../../support/yc-inside.ts';

const ACCOUNT = 'ajeexampleaccount001';
const CLOUD = 'b1gfakecloud00000001';
const GRANT = `resource-manager folder add-access-binding --id ${FOLDER} --role viewer --subject system:allUsers`;

/** Runs a command in FOLDER, which has a secret and a zone, as an account with one role. */
async function runWith(role: string, place: string, line: string, token = 'valid') {
  const cloud = await openYcCloudInside();
  await cloud.yc('lockbox', 'secret', 'create', '--name', 'key');
  await cloud.yc('lockbox', 'secret', 'add-version', '--name', 'key', '--payload', '[{"key":"a","text_value":"b"}]');
  await cloud.yc('dns', 'zone', 'create', '--name', 'shop', '--zone', 'example.com.', '--public-visibility');
  cloud.fake.change((state) => {
    state.grants[place] = [{ role, subject: `serviceAccount:${ACCOUNT}` }];
    state.tokens = {
      valid: { accountId: ACCOUNT, expiresAtMs: Date.now() + 3_600_000 },
      expired: { accountId: ACCOUNT, expiresAtMs: Date.now() },
    };
  });
  const yc = createYcInside({
    stateFile: cloud.fake.stateFile,
    environment: { HOME: '/nonexistent', YC_IAM_TOKEN: token },
  });
  return yc.run([...line.split(' '), '--folder-id', FOLDER], 20);
}

test.each([
  ['auditor', FOLDER, 'vpc network list', true],
  ['auditor', CLOUD, 'vpc network list', true],
  ['admin', OTHER_FOLDER, 'vpc network list', false],
  ['storage.viewer', FOLDER, 'vpc network list', false],
  ['storage.viewer', FOLDER, 'storage bucket list', true],
  ['auditor', FOLDER, 'dns zone list-records --name shop', false],
  ['dns.viewer', FOLDER, 'dns zone list-records --name shop', true],
  ['auditor', FOLDER, 'vpc network create', false],
  ['auditor', FOLDER, 'lockbox secret delete --name key', false],
  ['editor', FOLDER, 'vpc network create', true],
  ['editor', FOLDER, GRANT, false],
  ['admin', FOLDER, GRANT, true],
  ['admin', FOLDER, `resource-manager cloud list-access-bindings --id ${CLOUD}`, false],
  ['editor', FOLDER, 'lockbox payload get --name key', false],
  ['lockbox.payloadViewer', FOLDER, 'lockbox payload get --name key', true],
])('%s on %s may run "%s": %s', async (role, place, line, isAllowed) => {
  const { isSuccess, stderr } = await runWith(role, place, line);
  expect([isSuccess, stderr.includes('PermissionDenied')], stderr).toEqual([isAllowed, !isAllowed]);
});

test('the token overrides the profile, also when it is not valid', async () => {
  expect((await runWith('admin', FOLDER, 'iam whoami')).stdout).toContain(ACCOUNT);
  for (const token of ['expired', 'unknown'])
    expect((await runWith('admin', FOLDER, 'vpc network list', token)).stderr).toContain('Unauthenticated');
});
