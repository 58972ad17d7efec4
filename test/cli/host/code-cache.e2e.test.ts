import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it, onTestFinished } from 'vitest';
import { builtCli, isNoCodeCache } from '../../support/program/built-cli.ts';
import { environment } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: p }
workflow:
  - { step: news, action: google.pubsub.topics.ensure, input: { project: acme-web, name: news } }
`;
/** Root may write anywhere, so it runs infra as this user. */
const NOBODY = 65_534;
const IS_ROOT = process.getuid?.() === 0;
/** Prints for each chunk whether V8 has taken a cache. `AT_END` runs before infra's own listener. */
const PRELOAD = `
if (process.getuid() === 0) process.setuid(${NOBODY});
process.umask(0);
const vm = require('node:vm');
vm.Script = class extends vm.Script {
  constructor(source, options) {
    super(source, options);
    if (options) console.error(options.cachedData ? (this.cachedDataRejected ? 'rejected' : 'cached') : 'compiled');
  }
};
process.on('exit', () => eval(process.env.AT_END));`;

/** A copy of the built program, a home and a project, which all belong to the user. */
async function install() {
  const root = realpathSync(temporaryFolder());
  const [dist, home, cwd] = [join(root, 'dist'), join(root, 'home'), join(root, 'project')];
  cpSync(dirname(await builtCli()), dist, { recursive: true, filter: isNoCodeCache });
  for (const folder of [home, cwd]) mkdirSync(folder, { mode: 0o755 });
  writeFileSync(join(cwd, 'p.yaml'), PLAYBOOK);
  writeFileSync(join(root, 'preload.cjs'), PRELOAD);
  if (IS_ROOT) execFileSync('chown', ['-R', String(NOBODY), root]);
  onTestFinished(() => chmodSync(dist, 0o755));
  /** What became of the chunks, each word once. */
  const validate = async (env: Record<string, string> = {}, ...flags: string[]) => {
    const argv = [...flags, '-r', join(root, 'preload.cjs'), join(dist, 'entry.cjs'), 'validate', 'p.yaml'];
    const { stdout, stderr } = await execa(process.execPath, argv, {
      cwd,
      env: environment(home, env),
      extendEnv: false,
    });
    expect(stdout).toContain('Valid: 1 step');
    return [...new Set(stderr.split('\n'))].sort().join(' ');
  };
  return { root, dist, home, cwd, validate };
}

function garble(path: string): void {
  const bytes = readFileSync(path);
  writeFileSync(path, bytes.fill(0xa5, bytes.length >> 1, (bytes.length >> 1) + 64));
}

describe('the cache beside the code', () => {
  it('is written by the first run, for the user alone, and taken by the next', async () => {
    const { dist, home, validate } = await install();
    expect(await validate()).toBe('compiled');
    const paths = ['cache', 'cache/validate', 'cache/validate/workflow.cjs.v8'];
    const stats = () => paths.map((path) => statSync(join(dist, path)));
    const written = stats();
    expect(written.map(({ mode }) => mode & 0o022)).toEqual([0, 0, 0]);
    expect(await validate()).toBe('cached');
    expect(stats().map(({ mtimeMs }) => mtimeMs)).toEqual(written.map(({ mtimeMs }) => mtimeMs));
    expect(readdirSync(home)).toEqual([]);
  });

  it('only costs time if it is damaged or stale, and is written again', async () => {
    const { dist, validate } = await install();
    const [chunk, cache] = [join(dist, 'workflow.cjs'), join(dist, 'cache/validate/workflow.cjs.v8')];
    const damages = {
      truncated: () => truncateSync(cache, statSync(cache).size >> 1),
      empty: () => truncateSync(cache),
      garbled: () => garble(cache),
      "another chunk's": () => writeFileSync(cache, readFileSync(join(dirname(cache), 'main.cjs.v8'))),
      'of a build of the same length': () =>
        writeFileSync(chunk, readFileSync(chunk, 'utf8').replace('infra', 'INFRA')),
    };
    await validate();
    for (const [name, damage] of Object.entries(damages)) {
      damage();
      expect([await validate(), await validate()], name).toEqual(['cached compiled', 'cached']);
    }
  });

  it('is not taken by another Node, or under other flags of V8', async () => {
    const { validate } = await install();
    const otherNode = "data:text/javascript,Object.defineProperty(process, 'version', { value: 'v26.0.0' })";
    for (const flag of [`--import=${otherNode}`, '--no-opt']) {
      await validate();
      expect(await validate({}, flag), flag).toBe('compiled');
    }
  });

  it('is not written for a mistyped command', async () => {
    const { dist, home, cwd } = await install();
    const options = { cwd, env: environment(home, {}), extendEnv: false, reject: false };
    expect((await execa(process.execPath, [join(dist, 'entry.cjs'), 'plna'], options)).exitCode).toBe(3);
    expect(readdirSync(dist)).not.toContain('cache');
  });

  it('is whole again after several processes have written it at once', async () => {
    const { validate } = await install();
    await Promise.all([validate(), validate(), validate()]);
    await validate();
    expect(await validate()).toBe('cached');
  });

  it.each([
    ['has changed a flag of V8', "require('node:v8').setFlagsFromString('--wasm-tiering-budget=1')", []],
    ['has dropped its idle code', 'gc(); gc()', ['--expose-gc', '--stress-flush-code']],
  ])('is not written by a run that %s', async (_, atEnd, flags) => {
    const { dist, validate } = await install();
    await validate({ AT_END: atEnd }, ...flags);
    expect(existsSync(join(dist, 'cache'))).toBe(false);
  });
});

describe("an installation that the user can't write to", () => {
  async function installReadOnly() {
    const installed = await install();
    chmodSync(installed.dist, 0o555);
    return installed;
  }

  it("has its cache in the user's cache folder", async () => {
    const { home, validate } = await installReadOnly();
    expect([await validate(), await validate()]).toEqual(['compiled', 'cached']);
    expect(statSync(join(home, '.cache/infra')).mode & 0o777).toBe(0o700);
    expect(await validate({ XDG_CACHE_HOME: join(home, 'other') })).toBe('compiled');
    expect(readdirSync(join(home, 'other/infra/code'))).toEqual(['validate']);
  });

  it('runs without a folder that it can write to', async () => {
    const { home, validate } = await installReadOnly();
    chmodSync(home, 0o555);
    expect([await validate(), await validate()]).toEqual(['compiled', 'compiled']);
  });

  it('takes in CI only the cache that its owner has left', async () => {
    const { dist, validate } = await install();
    await validate();
    for (const folder of ['', 'cache']) chmodSync(join(dist, folder), 0o555);
    onTestFinished(() => chmodSync(join(dist, 'cache'), 0o755));
    expect(await validate({ CI: 'true' })).toBe('cached');
  });

  it('takes no cache that a job, another user or a repository may have written', async () => {
    const { root, home, cwd, validate } = await installReadOnly();
    await validate();
    expect(await validate({ CI: 'true' })).toBe('compiled');

    const cache = join(home, '.cache/infra/code');
    for (const [folder, mode] of [
      [join(cache, 'validate'), 0o777],
      [cache, 0o770],
      [home, 0o707],
    ] as const) {
      chmodSync(folder, mode);
      expect(await validate(), folder).toBe('compiled');
      chmodSync(folder, 0o700);
    }

    const copyTo = (folder: string) => execFileSync('cp', ['-Rp', join(home, '.cache'), folder]);
    copyTo(join(cwd, '.cache'));
    symlinkSync(join(cwd, '.cache'), join(root, 'link'));
    mkdirSync(join(root, 'clone/.git'), { recursive: true, mode: 0o755 });
    copyTo(join(root, 'clone/.cache'));
    for (const folder of ['project/.cache', 'link', 'clone/.cache'])
      expect(await validate({ XDG_CACHE_HOME: join(root, folder) }), folder).toBe('compiled');

    copyTo(join(root, 'elsewhere'));
    expect(await validate({ XDG_CACHE_HOME: join(root, 'elsewhere') })).toBe('cached');
  });

  it.runIf(IS_ROOT)("takes no cache below another user's folder", async () => {
    const { home, validate } = await installReadOnly();
    await validate();
    chownSync(home, NOBODY - 1, NOBODY - 1);
    expect(await validate()).toBe('compiled');
  });
});
