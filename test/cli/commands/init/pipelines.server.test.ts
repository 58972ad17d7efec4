import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { FakeForge, FORGES } from '../../../support/ci/forge.ts';
import { initialised, succeed } from '../../../support/ci/repository.ts';
import { jobFor } from '../../../support/ci/runner.ts';
import { WATCH_WORKFLOW } from '../../../support/ci/yandex-workflow.ts';
import { environment } from '../../../support/program/cli-process.ts';
import { npmPack } from '../../../support/program/npm-pack.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const JOINED_STACKS = `playbooks: [app.yaml]
environments:
  test: { stacks: [test] }
stacks:
  sandbox: {}
  test: { needs: [org] }
  org: {}
  prod: { needs: [org] }
  "pr-*": { needs: [sandbox], ephemeral: true }
`;

function expectNoFindings(linter: string, args: readonly string[], cwd: string, input = ''): void {
  const { error, status, stdout, stderr } = spawnSync(linter, args, { cwd, input, encoding: 'utf8' });
  expect(error, `${linter} must be in PATH; .ci/run installs it`).toBeUndefined();
  expect({ status, stdout, stderr }).toEqual({ status: 0, stdout: '', stderr: '' });
}

test('the workflow passes actionlint, and the scripts of the Action pass shellcheck', async () => {
  const cwd = temporaryFolder();
  await succeed('init --ci github --previews --source ./../infra.tgz', { cwd });
  // actionlint checks the inputs of a local Action only inside a repository.
  execFileSync('git', ['init', '--quiet'], { cwd });
  expectNoFindings('actionlint', [], cwd);
  const { steps } = parse(readFileSync(join(cwd, '.github/actions/infra/action.yml'), 'utf8')).runs;
  const scripts = steps.map(({ run = '' }) => run).join('\n');
  expectNoFindings('shellcheck', ['--shell=bash', '--exclude=SC2153', '-'], cwd, scripts);
});

test('the workflow for stacks that need each other passes actionlint', async () => {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'app.yaml'), 'apiVersion: infra/v1\nmetadata: { name: app }\nworkflow: [{ step: end }]\n');
  writeFileSync(join(cwd, 'infra.yaml'), JOINED_STACKS);
  await succeed('init --ci github --previews --source ./../infra.tgz', { cwd });
  expect(readFileSync(join(cwd, '.github/workflows/infra.yml'), 'utf8')).toContain('--stacks org,prod');
  execFileSync('git', ['init', '--quiet'], { cwd });
  expectNoFindings('actionlint', [], cwd);
});

test.each(['--previews', '--provider yandex'])('the workflows of --changed-only %s pass actionlint', async (more) => {
  const cwd = temporaryFolder();
  await succeed(`init --ci github --changed-only ${more} --source ./../infra.tgz`, { cwd });
  execFileSync('git', ['init', '--quiet'], { cwd });
  expectNoFindings('actionlint', [], cwd);
});

test("the checkouts of --changed-only in GitLab's jobs pass shellcheck", async () => {
  const [cwd, forge] = [temporaryFolder(), new FakeForge('gitlab')];
  await succeed('init --ci gitlab --changed-only --source ./../infra.tgz', { cwd });
  const pull = forge.open();
  for (const event of [{ name: 'pull_request', pull } as const, forge.merge(pull)]) {
    const { script } = jobFor(cwd, forge, event);
    expect(script).toContain('worktree add');
    // $SELECT is a flag and its value.
    expectNoFindings('shellcheck', ['--shell=sh', '-'], cwd, script.replace('$SELECT', '--env prod'));
  }
});

test('the workflows for Yandex Cloud pass actionlint, and the install of yc passes shellcheck', async () => {
  const cwd = temporaryFolder();
  await succeed('init --ci github --provider yandex --source ./../infra.tgz', { cwd });
  writeFileSync(join(cwd, '.github/workflows/terraform.yml'), WATCH_WORKFLOW);
  execFileSync('git', ['init', '--quiet'], { cwd });
  expectNoFindings('actionlint', [], cwd);
  const { tools } = jobFor(cwd, new FakeForge('github'), { name: 'schedule' });
  expect(tools).toHaveLength(1);
  expectNoFindings('shellcheck', ['--shell=bash', '-'], cwd, tools[0]?.run);
});

test('both pipelines install the packed infra without a registry, and it has the templates', {
  timeout: 300_000,
}, async () => {
  const tarball = await npmPack(['action.yml', 'src/cli/commands/init/templates']);
  for (const kind of FORGES) {
    const { cwd } = await initialised(kind);
    // One forge installs what `init` has packed, and the other what npm has.
    if (kind === 'gitlab') cpSync(tarball, join(cwd, 'vendor/infra.tgz'));
    const home = temporaryFolder();
    const job = jobFor(cwd, new FakeForge(kind), { name: 'schedule' });
    const env = environment(home, { ...job.env, TMPDIR: home, RUNNER_TEMP: home, GITHUB_PATH: join(home, 'path') });
    const script = `${job.install}\ncd ~ && "$prefix/bin/infra" init --ci ${kind}`;
    const written = execFileSync('bash', ['--norc', '-ec', script], { cwd, env });
    expect(String(written)).toMatch(/Wrote bootstrap.yaml.*Wrote vendor\/infra.tgz/s);
  }
});
