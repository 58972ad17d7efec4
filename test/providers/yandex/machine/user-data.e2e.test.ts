import { chmodSync, copyFileSync, mkdirSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { everythingIn, ONE_EACH, openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';

/** A marker that occurs only in the user data files. */
const SPOILER = 'spoiler-of-the-file';

describe('user data', () => {
  const GOOD = `{"packages":["${SPOILER}"]}`;
  const named = (cloud: YcCloud, file: string, content: string) =>
    cloud.gateway((text) =>
      text.replace(
        /( +)ssh_public_key:/,
        `$1user_data_file: ${file}\n$1user_data_sha256: ${sha256Hex(content)}\n$1ssh_public_key:`,
      ),
    );

  it.each<[string, (cloud: YcCloud) => void]>([
    [
      'a symlink',
      (cloud) => {
        cloud.writeText('real.json', GOOD);
        symlinkSync(join(cloud.folder, 'real.json'), join(cloud.folder, 'data.json'));
      },
    ],
    [
      'a file that others may write',
      (cloud) => {
        cloud.writeText('data.json', GOOD);
        chmodSync(join(cloud.folder, 'data.json'), 0o666);
      },
    ],
    ['another digest', (cloud) => cloud.writeText('data.json', `{"packages":["${SPOILER}-2"]}`)],
    ['no file', () => undefined],
  ])('%s is refused before yc runs', async (_what, put) => {
    const cloud = await openYcCloudInside();
    named(cloud, 'data.json', GOOD);
    put(cloud);
    await refusedUnsent(cloud);
  });

  it.each([
    ['a foreign field', `{"boot_cmd":["${SPOILER}"]}`],
    ['an unescaped $', `{"runcmd":["${SPOILER} $HOME"]}`],
  ])('%s is refused before yc runs', async (_what, content) => {
    const cloud = await openYcCloudInside();
    named(cloud, 'data.json', content);
    cloud.writeText('data.json', content);
    await refusedUnsent(cloud);
  });

  it("is refused before yc runs when yc's flag syntax would split the path of its copy", async () => {
    const cloud = await openYcCloudInside();
    named(cloud, 'data.json', GOOD);
    cloud.writeText('data.json', GOOD);
    const folder = join(cloud.folder, 't,mp=x');
    mkdirSync(folder);
    vi.stubEnv('TMPDIR', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    await refusedUnsent(cloud);
  });

  it('is not opened for an untrusted playbook', async () => {
    const cloud = await openYcCloudInside();
    named(cloud, 'data.json', GOOD);
    const { code, plan } = await cloud.plan('--untrusted');
    expect([code, plan.diagnostics.map((found) => found.code)]).toEqual([0, expect.arrayContaining(['FILE_NOT_READ'])]);
    expect(cloud.commands).toEqual([]);
  });

  it('that is missing does not block a destroy', async () => {
    const cloud = await openYcCloudInside();
    named(cloud, 'data.json', GOOD);
    cloud.writeText('data.json', GOOD);
    await cloud.applied();
    rmSync(join(cloud.folder, 'data.json'));
    const planned = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
    expectExit(planned, 0);
    const { digest } = JSON.parse(planned.stdout) as { digest: string };
    expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), 0);
    expect(cloud.counts['instance']).toBe(0);
  });

  it("is passed as a private copy, from the playbook's folder or one that the caller allows", async () => {
    const cloud = await openYcCloudInside();
    const outside = join(cloud.tools, 'data.json');
    named(cloud, outside, GOOD);
    cloud.writeText('data.json', GOOD);
    copyFileSync(join(cloud.folder, 'data.json'), outside);
    chmodSync(outside, 0o600);
    const refused = await cloud.fail(['plan', 'playbook.yaml']);
    expect([refused.code, ...refused.failure.diagnostics.map(({ code }) => code)]).toEqual([3, 'UNSAFE_FILE']);
    const { plan } = await cloud.plan('--allow-path', cloud.tools);
    expectExit(await cloud.apply(plan.digest, '--allow-path', cloud.tools), 0);
    expect(cloud.counts).toEqual(ONE_EACH);
    const files = cloud.fake.commands().flatMap((command) => command.files);
    expect(files).toMatchObject([{ mode: '0600' }]);
    expect(files[0]?.path).not.toBe(outside);
    expect(() => statSync(files[0]?.path ?? '')).toThrow();
    expect(everythingIn(join(cloud.folder, '.infra'))).not.toContain(SPOILER);
  });
});

/** Expects every verb that reads the file to fail alike with a position, run no command and show no content. */
async function refusedUnsent(cloud: YcCloud): Promise<void> {
  const commands = [
    ['plan', 'playbook.yaml'],
    ['plan', 'playbook.yaml', '--offline'],
    ['plan', 'playbook.yaml', '--reconcile', 'report'],
    ['plan', 'playbook.yaml', '--emulator'],
    ['apply', 'playbook.yaml', '--confirm', 'a'.repeat(64)],
    ['adopt', 'playbook.yaml'],
  ];
  for (const command of commands) {
    const { code, stdout, stderr, failure } = await cloud.fail(command);
    expect([command.join(' '), code, failure.diagnostics.length]).toEqual([command.join(' '), 3, 1]);
    expect(failure.diagnostics[0]).toMatchObject({ address: 'instance', severity: 'error' });
    expect(failure.diagnostics[0]?.source).toMatchObject({ file: 'playbook.yaml', column: expect.any(Number) });
    expect(stdout + stderr).not.toContain(SPOILER);
  }
  const exec = await cloud.run(['exec', 'playbook.yaml']);
  expect([exec.code, exec.stdout]).toEqual([3, '']);
  expect(exec.stderr).toMatch(/playbook\.yaml:\d+:\d+/);
  expect(cloud.commands).toEqual([]);
  const skipping = await cloud.run(['plan', 'playbook.yaml', '--target', 'network']);
  expectExit(skipping, 0);
}
