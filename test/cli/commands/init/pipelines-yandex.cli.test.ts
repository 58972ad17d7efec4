import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { FakeForge } from '../../../support/ci/forge.ts';
import { edit, planAndApply, succeed } from '../../../support/ci/repository.ts';
import { jobFor, jobsFor } from '../../../support/ci/runner.ts';
import { FOLDER, OTHER_FOLDER } from '../../../support/cloud/yandex.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const INIT = 'init --ci github --source ./../infra.tgz';

async function initialised(flags = '', cwd = temporaryFolder()) {
  const result = JSON.parse(await succeed(`${INIT} --provider yandex --format json ${flags}`.trim(), { cwd }));
  return { cwd, result, read: (path: string) => readFileSync(join(cwd, path), 'utf8') };
}

test("the files are formatted, have nothing of Google, and their subject is no repository's", async () => {
  const { cwd, result, read } = await initialised();
  expect(result.placeholders).toEqual(['--folder-id', '--repository-id', '--subject']);
  expect(result).not.toHaveProperty('warnings');
  expect(result.next_steps.join()).toMatch(/only deployment branch.*infra apply.*issue-ephemeral.*log copy/);
  for (const path of result.written.filter((one: string) => /\.ya?ml$/.test(one)))
    expect(read(path)).not.toMatch(/__[a-zA-Z]+__|google|gs:\/\/|INFRA_POOL|assertion/i);
  expect(read('bootstrap.yaml')).toMatch(/^ {2}subject: [a-z-]+$/m);
  await succeed('fmt --check bootstrap.yaml playbook.yaml infra.yaml', { cwd });
});

test("the bootstrap can be rehearsed, with its roles on an environment's folder", async () => {
  const { cwd } = await initialised(`--folder-id ${FOLDER}`);
  edit(cwd, 'envs/prod.yaml', FOLDER, OTHER_FOLDER);
  expect(await succeed('init --access', { cwd })).toContain(`apply-prod on ${OTHER_FOLDER}`);
  await planAndApply('bootstrap.yaml --emulator', { cwd });
  await succeed('plan bootstrap.yaml --emulator --detailed-exitcode', { cwd });
});

test.each([
  ['repo:acme/shop', true],
  ['repo:acme@123/shop@456', false],
])('the subject %s gets a warning: %s', async (subject, warns) => {
  const printed = await succeed(`${INIT} --provider yandex --subject ${subject}`, { cwd: temporaryFolder() });
  expect(printed.includes(`Warning: The subject ${subject} has no ids.`)).toBe(warns);
});

test('existing stacks choose the cloud, and the environment of each applier is guarded', async () => {
  const cwd = temporaryFolder();
  await succeed(`init --folder-id ${FOLDER}`, { cwd });
  edit(cwd, 'infra.yaml', /^stacks:\n/m, 'stacks:\n  sandbox: {}\n');
  await succeed(`${INIT} --branch trunk`, { cwd });
  const forge = new FakeForge('github');
  const pull = forge.open();
  const checks = [jobFor(cwd, forge, { name: 'pull_request', pull }), jobFor(cwd, forge, { name: 'schedule' })];
  const applying = jobsFor(cwd, forge, forge.merge(pull)).map(({ environment }) => environment);
  expect(applying).toEqual(['infra-apply', 'infra-apply-dev', 'infra-apply-prod']);
  for (const { env } of checks)
    expect(env).toMatchObject({
      INFRA_GUARDED_ENVIRONMENTS: `${applying.join(' ')} infra-watch`,
      INFRA_GUARDED_BRANCH: 'trunk',
    });
});

test("a slash at the end of --issuer is dropped, as GitHub's tokens have none", async () => {
  const issuer = 'https://git.example.com/_services/token';
  const { read } = await initialised(`--issuer ${issuer}/`);
  expect(read('bootstrap.yaml')).toContain(`issuer: ${issuer}\n      jwks_url: ${issuer}/.well-known/jwks\n`);
});

const YC = '#!/bin/sh\necho "$@" >> "$HOME/ran"\n';
const CURL = '#!/bin/sh\nwhile [ "$1" != -o ]; do shift; done\ncp "$HOME/download" "$2"\necho "$3" > "$HOME/url"\n';

test.each([
  ['no checksum', '', 0],
  ['its checksum', sha256Hex(YC), 0],
  ['its checksum in capitals', sha256Hex(YC).toUpperCase(), 0],
  ['another checksum', sha256Hex('other'), 1],
])('the install of yc with %s', async (_title, checksum, code) => {
  const { cwd } = await initialised();
  edit(cwd, '.github/actions/yc/action.yml', 'SHA256: ""', `SHA256: "${checksum}"`);
  const [step] = jobFor(cwd, new FakeForge('github'), { name: 'schedule' }).tools;
  const home = temporaryFolder();
  writeFileSync(join(home, 'download'), YC);
  writeFileSync(join(home, 'curl'), CURL, { mode: 0o755 });
  const ofRunner = { HOME: home, RUNNER_TEMP: home, GITHUB_PATH: join(home, 'path') };
  const env = { ...step?.env, ...ofRunner, PATH: `${home}:${process.env['PATH']}` };
  const { status, output } = spawnSync('bash', ['--norc', '-eo', 'pipefail', '-c', step?.run ?? ''], {
    env,
    encoding: 'utf8',
  });
  const left = (file: string) => (existsSync(join(home, file)) ? readFileSync(join(home, file), 'utf8').trim() : null);
  expect(status).toBe(code);
  expect(left('url')).toMatch(/\/release\/\d+\.\d+\.\d+\/linux\/amd64\/yc$/);
  expect([left('ran'), left('path')]).toEqual(
    code === 0
      ? ['config profile create default\nconfig set endpoint api.cloud.yandex.net:443', join(home, 'yc')]
      : [null, null],
  );
  expect(output.join('').includes(sha256Hex(YC))).toBe(checksum.toLowerCase() !== sha256Hex(YC));
});
