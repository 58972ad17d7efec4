import { expect, it } from 'vitest';
import type { FakeYcFaultAction } from '../../../../src/emulator/yc/options.ts';
import { FOLDER, openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';

const CANARY = 'canary-9d9d';

const ALL = ['--folder', FOLDER, '--credential', 'sandbox'];

async function doctor(cloud: YcCloud, given: readonly string[] = ALL) {
  const flags = ['--provider', 'yandex', ...given];
  const { stdout, stderr, code } = await cloud.run(['doctor', ...flags, '--format', 'json']);
  expect(stdout + stderr).not.toContain(CANARY);
  const { checks } = JSON.parse(stdout) as { checks: readonly { name: string; status: string; detail: string }[] };
  return { code, said: Object.fromEntries(checks.map(({ name, status, detail }) => [name, `${status} ${detail}`])) };
}

const error = (text: string): FakeYcFaultAction => ({ kind: 'exit', stderr: `ERROR: ${text} ${CANARY}` });
const rpc = (code: string, text: string) => error(`rpc error: code = ${code} desc = ${text}`);

const FAILED: readonly (readonly [action: FakeYcFaultAction, code: number, reason: string])[] = [
  [rpc('Unauthenticated', 'The token is invalid'), 4, 'AUTHENTICATION: .* credentials are not accepted'],
  [rpc('PermissionDenied', 'Permission denied'), 4, 'PERMISSION_DENIED: .* may not read it'],
  [{ kind: 'patch', set: { id: 'b1gexamplefolder0002' } }, 6, 'SCOPE_MISMATCH: .* different resource'],
  [{ kind: 'patch', set: { status: 'DELETING' } }, 6, 'CONFLICT: .* not active'],
  [{ kind: 'exit', code: 0, stdout: CANARY }, 6, 'INVALID_RESPONSE: .* unexpected shape'],
  [rpc('DeadlineExceeded', 'context deadline exceeded'), 6, 'TIMEOUT: .* in time'],
  [error('profile with name "sandbox" not found'), 6, 'COMMAND_FAILED: .* ended with an error'],
];
it.each(FAILED)('an identity that fails by %j says why', async (action, code, reason) => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'resource-manager folder get', action });
  const found = await doctor(cloud);
  expect(found.code).toBe(code);
  expect(found.said['yandex identity']).toMatch(new RegExp(`^fail ${reason}`));
  expect(found.said['yandex identity']).toContain(FOLDER);
});

it.each<FakeYcFaultAction>([{ kind: 'exit', code: 0, stdout: `Something Else 1.2.3 ${CANARY}` }, error('no')])(
  'a program that is not yc (%j) gets no further commands',
  async (action) => {
    const cloud = await openYcCloudInside();
    cloud.fake.addFaults({ match: 'version', action });
    const { code, said } = await doctor(cloud);
    expect(code).toBe(6);
    expect(said['yandex availability']).toMatch(/^fail (INVALID_RESPONSE|COMMAND_FAILED): .* are skipped\.$/);
    expect(Object.keys(said).filter((name) => name.startsWith('yandex'))).toEqual(['yandex availability']);
    expect(cloud.fake.commands().map(({ argv }) => argv)).toEqual([['--version']]);
  },
);

it('checks the identity and read access with a working yc', async () => {
  const { code, said } = await doctor(await openYcCloudInside());
  expect([code, said['yandex identity'], said['yandex permissions']?.slice(0, 2)]).toEqual([
    0,
    `ok cli-profile, on ${FOLDER}`,
    'ok',
  ]);
});

it('is incomplete if yc shows no help, but not for a check that has nothing to look at', async () => {
  const cloud = await openYcCloudInside();
  const text = async (flags = ALL) => (await cloud.run(['doctor', '--provider', 'yandex', ...flags])).stdout;
  expect(await text(['--credential', 'sandbox'])).toMatch(/^No check failed\. Not checked: 1 skipped check\.$/m);
  cloud.fake.addFaults({ argv: '^vpc --help', action: { kind: 'exit' } });
  expect(await text()).toMatch(/^warning: 1 check \(yandex commands\) could not run\.\n\nIncomplete\./m);
});

it('names a service whose default command tree has moved, and the command that moves it back', async () => {
  expect((await doctor(await openYcCloudInside())).said['yandex commands']).toMatch(/^ok /);
  const { code, said } = await doctor(await openYcCloudInside({ knobs: { movedTrees: ['vpc', 'cloud-registry'] } }));
  expect(code).toBe(0);
  expect(said['yandex commands']).toMatch(/^warn .* default for vpc\. .*yc config set services.vpc.version v0/);
});

it.each([
  [[], 4, 'fail AUTH_REQUIRED: No credential'],
  [['--folder', FOLDER], 4, 'fail AUTH_REQUIRED: No credential'],
  [['--credential', 'sandbox'], 0, 'skipped No folder'],
])('reports whether yc is installed without a credential or a folder (%j)', async (given, code, identity) => {
  const cloud = await openYcCloudInside();
  const found = await doctor(cloud, given);
  expect(found.code).toBe(code);
  expect(found.said['yandex availability']).toBe('ok yc runs.');
  expect(found.said['yandex identity']).toContain(identity);
  expect(cloud.fake.commands().map(({ argv }) => argv)).toEqual([['--version']]);
});
