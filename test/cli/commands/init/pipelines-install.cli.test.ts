// Runs the install scripts that `init` writes. Small scripts stand in for curl, npm and the packed program.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { FakeForge, FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { succeed } from '../../../support/ci/repository.ts';
import { jobFor } from '../../../support/ci/runner.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const URL = 'https://releases.example/infra.tgz';

async function machine(kind: ForgeKind, source = './tool.tgz') {
  const cwd = temporaryFolder();
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text, { mode: 0o755 });
  };
  write('package/bin/infra.js', '#!/bin/sh\necho infra runs');
  execFileSync('tar', ['-czf', 'tool.tgz', 'package'], { cwd });
  write('.bin/npm', '#!/bin/sh\necho "npm $*"; env; cat .npmrc; true');
  write('.bin/curl', '#!/bin/sh\ncp tool.tgz "$5"');
  write('.bin/git', '#!/bin/sh\nmkdir -p .infra-rules; cp protected-npmrc .infra-rules/.npmrc; true');
  await succeed(`init --ci ${kind} --source ${source}`, { cwd });
  const forge = new FakeForge(kind);
  const install = () => {
    const [job, home] = [jobFor(cwd, forge, { name: 'pull_request', pull: forge.open() }), temporaryFolder()];
    const runner = { HOME: home, TMPDIR: home, RUNNER_TEMP: home, GITHUB_PATH: join(home, 'path') };
    const env = { ...job.env, ...runner, PATH: `${cwd}/.bin:${process.env['PATH']}` };
    const script = `git checkout\n${job.install}\n${kind === 'github' ? '"$(cat "$GITHUB_PATH")/infra"' : 'infra'}`;
    return spawnSync('bash', ['--norc', '-eo', 'pipefail', '-c', script], { cwd, env, encoding: 'utf8' });
  };
  return { cwd, write, install };
}

describe.each(FORGES)('%s', (kind) => {
  test('a URL is unpacked without npm, unless only npm can download it', async () => {
    const { write, install } = await machine(kind, URL);
    expect(install()).toMatchObject({ status: 0, stdout: 'infra runs\n' });
    write('.bin/curl', '#!/bin/sh\nexit 22');
    expect(install().stdout).toMatch(new RegExp(`npm install .* ${URL}.*npm_config_allow_remote=all`, 's'));
  });

  test("npm runs only for a playbook's package, with the protected settings and without tokens", async () => {
    const { write, install } = await machine(kind);
    write('package-lock.json', '{}');
    write('app.yaml', '- { use: ./modules/a.yaml }\n- use: infra/postgres\n# use: old/a.yaml\n');
    expect(install()).toMatchObject({ status: 0, stdout: 'infra runs\n' });

    write('modules/a.yaml', '- { step: mail, use: "@acme/modules/queue.yaml" }\n');
    write('.npmrc', '; of the branch');
    expect(install().stdout).toContain('npm ci --ignore-scripts --script-shell=true');
    write('.npmrc', '; of the branch');
    expect(install().stdout).not.toMatch(/TOKEN|of the branch/);
    write('protected-npmrc', '; reviewed');
    expect(install().stdout).toContain('; reviewed');

    // A lock file that came from Yarn has a checksum after each URL.
    write('package-lock.json', JSON.stringify({ packages: { a: { resolved: `${URL}#0a1b` } } }));
    expect(install().status).toBe(0);
    write('package-lock.json', JSON.stringify({ packages: { a: { resolved: 'git+ssh://git@acme.example/a#1' } } }));
    expect(install()).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining('git dependency') });
    write('node_modules/.package-lock.json', '{}');
    expect(install()).toMatchObject({ status: 0, stdout: 'infra runs\n' });
  });
});

describe("the Action's Node", () => {
  /** Plays the steps up to the install, on a runner whose own `node` has this version. */
  async function installOn(version: string, source = './tool.tgz') {
    const { cwd, write } = await machine('github');
    const node = (shown: string) => {
      write(`${shown}.cjs`, `Object.defineProperty(process.versions, 'node', { value: '${shown}' });`);
      write(`node ${shown}/node`, `#!/bin/sh\nexec "${process.execPath}" -r "${cwd}/${shown}.cjs" "$@"`);
      return join(cwd, `node ${shown}`);
    };
    write('package/bin/infra.js', '#!/usr/bin/env node\nconsole.log(process.versions.node, process.argv.slice(2));');
    execFileSync('tar', ['-czf', 'tool.tgz', 'package'], { cwd });
    let path = `${node(version)}:${process.env['PATH']}`;
    const run = (script: string, env = {}) => {
      for (const file of ['path', 'output']) write(file, '');
      const runner = { RUNNER_TEMP: cwd, GITHUB_PATH: join(cwd, 'path'), GITHUB_OUTPUT: join(cwd, 'output') };
      const options = { cwd, env: { ...env, ...runner, PATH: path }, encoding: 'utf8' } as const;
      const { status, stdout } = spawnSync('bash', ['--norc', '-eo', 'pipefail', '-c', script], options);
      for (const line of readFileSync(runner.GITHUB_PATH, 'utf8').match(/.+/g) ?? []) path = `${line}:${path}`;
      return { status, stdout, output: /^path=(.*)/.exec(readFileSync(runner.GITHUB_OUTPUT, 'utf8'))?.[1] ?? '' };
    };
    const [look, setUp, install] = parse(readFileSync(join(cwd, '.github/actions/infra/action.yml'), 'utf8')).runs
      .steps;
    const { output } = run(look.run);
    if (output !== '') path = `${node(`${setUp.with['node-version']}.0.0`)}:${path}`;
    const { status } = run(install.run, { SOURCE: source, JOB_PATH: output });
    return { status, isSetUp: output !== '', later: run('node -p process.versions.node; infra "a b"').stdout };
  }

  test('is 26 for infra, and stays as it was for the later steps', async () => {
    expect(await installOn('24.13.0')).toEqual({ status: 0, isSetUp: true, later: "24.13.0\n26.0.0 [ 'a b' ]\n" });
  });

  test('stays as it was after a failed install', async () => {
    expect(await installOn('24.13.0', './missing.tgz')).toMatchObject({ status: 1, later: '24.13.0\n' });
  });

  test("is the runner's own if that is new enough", async () => {
    expect(await installOn('27.1.0')).toEqual({ status: 0, isSetUp: false, later: "27.1.0\n27.1.0 [ 'a b' ]\n" });
  });
});
