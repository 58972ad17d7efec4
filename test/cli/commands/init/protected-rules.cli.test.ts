import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { FakeForge } from '../../../support/ci/forge.ts';
import { LFS_HOOK } from '../../../support/ci/history.ts';
import { initialised, succeed } from '../../../support/ci/repository.ts';
import { argumentsOf, jobFor } from '../../../support/ci/runner.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const FORBIDS = 'name: nothing\nresourceTypes: ["*"]\ncondition: "true"\nactionType: DENY\n';

it("GitLab's jobs hold a merge to the policies that it removes", async () => {
  const { cwd } = await initialised('gitlab');
  const gitEnv = { PATH: process.env['PATH'], HOME: temporaryFolder() };
  const git = (...words: string[]) =>
    execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@acme.example', ...words], {
      cwd,
      env: gitEnv,
      encoding: 'utf8',
    });
  const lax = readFileSync(join(cwd, 'infra.yaml'));
  mkdirSync(join(cwd, 'rules'));
  writeFileSync(join(cwd, 'rules/nothing.yaml'), FORBIDS);
  appendFileSync(join(cwd, 'infra.yaml'), '\npolicies: [rules]\n');
  for (const line of ['init -q -b main', 'add -A', 'commit -qm strict', 'remote add origin .']) git(...line.split(' '));
  const before = git('rev-parse', 'HEAD').trim();
  writeFileSync(join(cwd, 'infra.yaml'), lax);
  rmSync(join(cwd, 'rules'), { recursive: true });
  git('commit', '-qam', 'lax');

  const forge = new FakeForge('gitlab');
  const job = jobFor(cwd, forge, forge.merge(forge.open()));
  const fetching = job.install.slice(job.install.indexOf('export INFRA_RULES_REF'));
  execFileSync('bash', ['--norc', '-ec', fetching], {
    cwd,
    env: { ...gitEnv, CI_COMMIT_BEFORE_SHA: before, INFRA_RULES_REF: 'refs/heads/main' },
  });
  const words = argumentsOf(job).filter((word) => word !== '--latest' && word !== '.infra-latest');
  const planned = await infraInside(['plan', ...words.slice(words.indexOf('--') + 1), '--offline'], { cwd });
  expect(planned).toMatchObject({ code: 5, stdout: expect.stringContaining('.infra-rules/rules/nothing.yaml') });
});

it.each([
  ['a merge commit', 'merge -q --no-ff -m merged lax'],
  ['a fast-forward', 'merge -q --ff-only lax'],
  ['a squash', 'cherry-pick lax'],
])('GitLab destroys a preview by the rules from before %s', async (_, merging) => {
  const cwd = temporaryFolder();
  await succeed('init --ci gitlab --previews', { cwd });
  const job = parse(readFileSync(join(cwd, '.gitlab-ci.yml'), 'utf8'))['infra-preview-destroy'];
  const at = (hour: number) => `2030-01-01T0${hour}:00:00Z`;
  const story = `
    git() { command git -c user.name=t -c user.email=t@acme.example "$@"; }
    git init -q -b main && git remote add origin .
    echo strict > rules && git add rules && GIT_COMMITTER_DATE=${at(1)} git commit -qm strict
    git checkout -qb lax && echo lax > rules && GIT_COMMITTER_DATE=${at(2)} git commit -qam lax
    CI_COMMIT_SHA=$(git rev-parse lax) CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git rev-parse main)
    git checkout -q main && GIT_COMMITTER_DATE=${at(4)} git ${merging}
    git worktree add -q --detach .infra-rules main
    ${LFS_HOOK}
    ${job.script[0]}`;
  const env = {
    PATH: process.env['PATH'],
    HOME: cwd,
    INFRA_RULES_REF: 'refs/heads/main',
    CI_PIPELINE_CREATED_AT: at(3),
  };
  execFileSync('bash', ['--norc', '-ec', story], { cwd, env });
  const rulesIn = (folder: string) => readFileSync(join(cwd, folder, 'rules'), 'utf8');
  expect([rulesIn('.'), rulesIn('.infra-rules')]).toEqual(['lax\n', 'strict\n']);
});

it("GitHub's jobs check out the protected branch as it was before the merge", async () => {
  const cwd = temporaryFolder();
  await succeed('init --ci github --previews', { cwd });
  const jobsOf = (file: string) => parse(readFileSync(join(cwd, '.github/workflows', file), 'utf8')).jobs;
  const jobs = { ...jobsOf('infra.yml'), ...jobsOf('infra-previews.yml') };
  const refs = {
    fork: 'github.base_ref',
    plan: 'github.event.merge_group.base_sha || github.base_ref',
    'apply-dev': 'github.event.before',
    'apply-prod': 'github.event.before',
    preview: 'github.base_ref',
    destroy: 'github.event.pull_request.merged && github.event.pull_request.base.sha || github.base_ref',
  };
  for (const [name, ref] of Object.entries(refs)) {
    const [, checkout] = jobs[name].steps;
    const run = jobs[name].steps.at(-1);
    expect(checkout.with).toEqual({ ref: `\${{ ${ref} }}`, path: '.infra-rules', 'persist-credentials': false });
    expect(run.with.args).toContain('--rules-from .infra-rules/infra.yaml');
  }
});
