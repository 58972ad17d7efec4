import { chmod, mkdir, mkdtemp, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { detailText } from '../../../src/core/diagnostics.ts';
import { type ExecutableRequest, resolveExecutable } from '../../../src/library/wiring/yandex-executable.ts';
import type { Program } from '../../../src/providers/command-runner.ts';
import { ConcurrencyLimit } from '../../../src/providers/kit/concurrency-limit.ts';
import { openYandex } from '../../../src/providers/yandex/open-provider.ts';
import { FOLDER } from '../../providers/yandex/support/steps.ts';

/** Creates the folders bin (trusted), work (the working directory) and playbooks. */
async function places() {
  const root = await realpath(await mkdtemp(join(tmpdir(), 'infra-exe-')));
  onTestFinished(() => rm(root, { recursive: true, force: true }));
  const [bin, work, playbooks] = ['bin', 'work', 'playbooks'].map((name) => join(root, name));
  if (bin === undefined || work === undefined || playbooks === undefined) throw new Error('unreachable');
  for (const folder of [bin, work, playbooks]) await mkdir(folder, { mode: 0o755 });
  const put = async (folder: string, mode = 0o755) => {
    const path = join(folder, 'yc');
    await writeFile(path, '#!/bin/sh\n');
    await chmod(path, mode);
    return path;
  };
  const request = (more: Partial<ExecutableRequest> = {}): ExecutableRequest => ({
    given: null,
    path: `/nonexistent:${bin}`,
    cwd: work,
    untrusted: [playbooks],
    ...more,
  });
  return { root, bin, work, playbooks, put, request };
}

async function refusal(request: ExecutableRequest) {
  const found = await resolveExecutable(request);
  return found.kind === 'unusable' ? `${found.why.code} ${detailText(found.why)}` : `found ${found.path}`;
}

describe('yc', () => {
  it('is resolved from PATH to an absolute path without symlinks', async () => {
    const { root, bin, put, request } = await places();
    const path = await put(bin);
    const links = join(root, 'links');
    await mkdir(links);
    await symlink(path, join(links, 'yc'));
    expect(await resolveExecutable(request())).toEqual({ kind: 'found', path });
    expect(await resolveExecutable(request({ path: links }))).toEqual({ kind: 'found', path });
    expect(await resolveExecutable(request({ given: path, path: undefined }))).toEqual({ kind: 'found', path });
  });

  it('that is not there, or no executable file, is missing', async () => {
    const { bin, put, request } = await places();
    expect(await refusal(request())).toMatch(/^UNAVAILABLE/);
    await put(bin, 0o644);
    expect(await refusal(request())).toMatch(/^UNAVAILABLE/);
    expect(await refusal(request({ given: join(bin, 'other') }))).toMatch(/^UNAVAILABLE.*other/);
  });

  it('in the current folder is refused, not passed over', async () => {
    const { bin, work, put, request } = await places();
    await put(bin);
    const modules = join(work, 'node_modules', '.bin');
    await mkdir(modules, { recursive: true });
    await put(modules);
    expect(await refusal(request({ path: `${modules}:${bin}` }))).toMatch(/^UNSAFE_PATH/);
    expect(await refusal(request({ given: 'node_modules/.bin/yc' }))).toMatch(/^UNSAFE_PATH/);
  });

  it('where its installer puts it is refused in the home folder, and runs from the advised one', async () => {
    const { root: home, put, request } = await places();
    const path = join(home, 'yandex-cloud', 'bin');
    await mkdir(path, { recursive: true, mode: 0o755 });
    await put(path);
    expect(await resolveExecutable(request({ path, cwd: home }))).toMatchObject({
      why: { code: 'UNSAFE_PATH', detail: expect.stringContaining('Start infra in another folder') },
    });
    expect(await refusal(request({ path }))).toMatch(/^found/);
  });

  it('that a relative or empty entry of PATH leads to is refused', async () => {
    const { bin, work, put, request } = await places();
    await put(bin);
    await put(work);
    for (const path of [`:${bin}`, `.:${bin}`]) expect(await refusal(request({ path }))).toMatch(/^UNSAFE_PATH/);
  });

  it('beside the playbook, or in the repository, is refused', async () => {
    const { root, bin, playbooks, put, request } = await places();
    expect(await refusal(request({ given: await put(playbooks) }))).toMatch(/^UNSAFE_PATH/);
    const path = await put(bin);
    await mkdir(join(root, '.git'));
    expect(await refusal(request({ given: path }))).toMatch(/^UNSAFE_PATH.*repository/);
  });

  it('behind a symlink of the repository is refused, wherever that leads', async () => {
    const { bin, work, put, request } = await places();
    await symlink(await put(bin), join(work, 'yc'));
    expect(await refusal(request({ path: work }))).toMatch(/^UNSAFE_PATH/);
  });

  it('behind a symlink into the repository is refused', async () => {
    const { bin, work, put, request } = await places();
    await symlink(await put(work), join(bin, 'yc'));
    expect(await refusal(request())).toMatch(/^UNSAFE_PATH/);
  });

  it('in a world-writable location is refused', async () => {
    const { root, bin, put, request } = await places();
    await put(bin, 0o757);
    expect(await refusal(request())).toMatch(/anyone may write to it/);
    await put(bin, 0o755);
    for (const mode of [0o777, 0o1777]) {
      await chmod(bin, mode);
      expect(await refusal(request())).toMatch(/anyone may write to .*bin/);
    }
    await chmod(bin, 0o755);
    await chmod(root, 0o777);
    expect(await refusal(request())).toMatch(/^UNSAFE_PATH/);
  });

  it('may be run from the root folder', async () => {
    const { bin, put, request } = await places();
    const path = await put(bin);
    expect(await resolveExecutable(request({ cwd: '/', untrusted: [] }))).toEqual({ kind: 'found', path });
  });
});

describe('opening', () => {
  const auth = { type: 'yc_profile', credential: 'sandbox', scopes: [], token: null, tokenEnv: null };

  async function open(more: Partial<Parameters<typeof openYandex>[0]>) {
    const { bin, put, request } = await places();
    await put(bin);
    const opened = await openYandex({
      auth,
      settings: { folder_id: FOLDER },
      credentials: {},
      executable: () => resolveExecutable(request()),
      readOnly: false,
      allReads: new ConcurrencyLimit(() => 1),
      environment: {},
      runnerOf: () => ({ run: () => Promise.reject(new Error('nothing is to be run')) }),
      files: { folder: null, allowed: [], uid: null, tempFolder: tmpdir() },
      signal: new AbortController().signal,
      ...more,
    });
    return opened.kind === 'open' ? opened.provider.identity.scopeId : `${opened.why.code} ${detailText(opened.why)}`;
  }

  it('runs nothing and says which folder it is about', async () => {
    expect(await open({})).toBe(FOLDER);
    expect(await open({ credentials: { sandbox: { type: 'yc_profile', profile: 'my-profile' } } })).toBe(FOLDER);
  });

  it("passes yc's absolute path, and only the environment that it needs", async () => {
    const programs: Program[] = [];
    const environment = {
      HOME: '/home/me',
      YC_IAM_TOKEN: 't1.secret',
      AWS_SECRET_ACCESS_KEY: 'x',
      PATH: '.:/usr/bin::bin:/bin',
    };
    const runnerOf = (program: Program) => {
      programs.push(program);
      return { run: () => Promise.reject(new Error('nothing is to be run')) };
    };
    expect(await open({ environment, runnerOf })).toBe(FOLDER);
    const passed = { HOME: '/home/me', PATH: '/usr/bin:/bin', YC_CLI_INITIALIZATION_SILENCE: 'true' };
    expect(programs).toMatchObject([{ executable: expect.stringMatching(/^\/.*\/bin\/yc$/), environment: passed }]);
    expect(Object.keys(programs[0]?.environment ?? {}).sort()).toEqual(Object.keys(passed).sort());
  });

  it.each([
    ['no auth', { auth: null }, 'AUTH_REQUIRED'],
    ['auth of another cloud', { auth: { ...auth, type: 'gcp_adc' } }, 'AUTH_REQUIRED'],
    ['an unknown credential', { credentials: { other: { type: 'yc_profile', profile: 'x' } } }, 'UNKNOWN_CREDENTIAL'],
    ["another cloud's credential", { credentials: { sandbox: { type: 'gcp_adc' } } }, 'UNKNOWN_CREDENTIAL'],
    [
      'a profile that would be a flag',
      { credentials: { sandbox: { type: 'yc_profile', profile: '--x' } } },
      'UNKNOWN_CREDENTIAL',
    ],
    ['no folder', { settings: null }, 'INVALID_VALUE settings'],
  ])('is refused with %s', async (_what, more, word) => {
    expect(await open(more)).toContain(word);
  });
});
