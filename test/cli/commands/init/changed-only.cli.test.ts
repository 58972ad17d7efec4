import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { type CiEvent, FakeForge, FORGE_TOKEN, FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { edit, succeed } from '../../../support/ci/repository.ts';
import { argumentsOf, type Job, jobsFor, orphansJob, previewJobs } from '../../../support/ci/runner.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const INIT = 'init --source ./../infra.tgz --ci';
const WORKFLOW = '.github/workflows/infra.yml';
const TEAMS = `playbooks: [playbook.yaml]
environments: { prod: { stacks: ["prod-*"] } }
stacks: { prod-cart: {}, prod-pay: {}, sandbox: {} }
`;

function folderWith(config?: string): string {
  const cwd = temporaryFolder();
  if (config !== undefined) writeFileSync(join(cwd, 'infra.yaml'), config);
  return cwd;
}

const read = (cwd: string, path: string) => readFileSync(join(cwd, path), 'utf8');

/** The job's flags that choose stacks, or make up for that. */
function selectionOf(job: Job): string {
  const words = argumentsOf({
    ...job,
    script: job.script
      .split('\n')
      .filter((line) => /infra ci|^read/.test(line))
      .join('\n'),
  });
  return (words.join(' ').match(/--(changed-from|latest) \S+|--unapplied/g) ?? []).join(' ');
}

test.each<[ForgeKind, string]>([
  ['github', '--previews'],
  ['gitlab', '--previews'],
  ['github', '--provider yandex'],
])(
  '%s %s: only the plan, apply and drift jobs get a flag, and --changed-from only with --changed-only',
  async (kind, more) => {
    for (const flag of ['', ' --changed-only']) {
      const cwd = folderWith(TEAMS);
      await succeed(`${INIT} ${kind} ${more}${flag}`, { cwd });
      const forge = new FakeForge(kind);
      const pull = forge.open();
      const expectAll = (jobs: readonly Job[], count: number, words: string, usual = '') =>
        expect(jobs.map(selectionOf)).toEqual(Array(count).fill(flag ? words : usual));
      const jobs = (event: CiEvent) => jobsFor(cwd, forge, event);
      expectAll(jobs({ name: 'pull_request', pull }), 2, '--changed-from .infra-base');
      if (kind === 'github') expectAll(jobs({ name: 'merge_group', pull }), 2, '--changed-from .infra-rules');
      const applying = jobs(forge.merge(pull));
      expectAll(applying, 2, '--changed-from .infra-rules --latest .infra-latest', '--latest .infra-latest');
      expectAll(jobs({ name: 'schedule' }), 2, '--unapplied', '--unapplied');
      expectAll([...jobs({ name: 'pull_request', pull: forge.open(true) }), orphansJob(cwd, forge)], 3, '');
      if (more === '--previews')
        for (const action of ['synchronize', 'closed'] as const)
          expectAll(previewJobs(cwd, forge, pull, action), 1, '');

      // With or without the flag, an apply job can comment on the merged pull request.
      const mayComment =
        kind === 'github' ? { permissions: { 'pull-requests': 'write' } } : { env: { GITLAB_TOKEN: FORGE_TOKEN } };
      expect(applying).toMatchObject([mayComment, mayComment]);
    }
  },
);

test('no apply job on GitHub is in a concurrency group, where a newer one would cancel it', async () => {
  const cwd = folderWith(TEAMS);
  await succeed(`${INIT} github --changed-only --branch trunk`, { cwd });
  const { concurrency, jobs } = parse(read(cwd, WORKFLOW));
  expect([concurrency, jobs.apply.concurrency, jobs['apply-prod'].concurrency]).toEqual(Array(3).fill(undefined));
  expect(jobs.apply.steps[2].with).toMatchObject({ ref: 'refs/heads/trunk', path: '.infra-latest' });
});

test('GitLab cancels no pipeline of the protected branch, and init names the setting that would drop its jobs', async () => {
  const cwd = folderWith();
  const printed = await succeed(`${INIT} gitlab --changed-only --branch trunk`, { cwd });
  const pipeline = read(cwd, '.gitlab-ci.yml');
  for (const text of [printed, pipeline]) expect(text).toContain('"Prevent outdated deployment jobs" off');
  const usual = { auto_cancel: { on_new_commit: 'conservative' } };
  expect(parse(pipeline).workflow).toEqual({
    auto_cancel: { on_new_commit: 'none' },
    rules: [
      { if: '$CI_PIPELINE_SOURCE == "merge_request_event"', ...usual },
      { if: '$CI_COMMIT_BRANCH == "trunk"' },
      { when: 'always', ...usual },
    ],
  });
  expect(pipeline).toContain('origin refs/heads/trunk\n');
});

test('the first step says to remove exclusive: false from an existing infra.yaml', async () => {
  const asks = async (cwd: string) =>
    (await succeed(`${INIT} github --changed-only`, { cwd })).includes('Remove exclusive: false');
  expect([await asks(folderWith()), await asks(folderWith(TEAMS))]).toEqual([false, false]);
  expect(await asks(folderWith(`exclusive: false\n${TEAMS}`))).toBe(true);
});

test.each([
  ['github', TEAMS, 1],
  ['gitlab', TEAMS, 1],
  ['github --changed-only', TEAMS, 0],
  ['github', undefined, 0],
  ['github', 'playbooks: [playbook.yaml]\nstacks: { cart: {}, pay: { needs: [cart] } }\n', 0],
  ['none', TEAMS, 0],
])(
  'init names the flag if a new pipeline plans several stacks of an environment: %s %#',
  async (words, config, count) => {
    const [cwd, line] = [folderWith(config), words === 'none' ? 'init' : `${INIT} ${words}`];
    const naming = async () => (await succeed(line, { cwd })).match(/^.*--changed-only.*$/gm) ?? [];
    expect(await naming()).toEqual(Array(count).fill(expect.stringMatching(/^.{1,80}$/)));
    expect(await naming()).toEqual([]);
  },
);

test.each([
  ['init --changed-only', undefined, 'is for a pipeline'],
  ['init --changed-only --access', undefined, 'leave --changed-only out'],
  [`${INIT} github --changed-only`, 'playbooks: [playbook.yaml]\n', 'lists none'],
])('%s is refused where it could not work, and writes nothing', async (line, config, said) => {
  const cwd = folderWith(config);
  const before = readdirSync(cwd);
  const { code, stderr } = await infraInside(line.split(' '), { cwd });
  expect([code, stderr.replace(/\s+/g, ' '), readdirSync(cwd)]).toEqual([3, expect.stringContaining(said), before]);
});

test.each(FORGES)('%s: a file of a pipeline without the flag must be moved away first', async (kind) => {
  const cwd = folderWith();
  await succeed(`${INIT} ${kind}`, { cwd });
  if (kind === 'github') edit(cwd, '.github/workflows/infra-drift.yml', ' --unapplied', '');
  const line = `${INIT} ${kind} --changed-only`;
  for (const file of kind === 'github' ? [WORKFLOW, '.github/workflows/infra-drift.yml'] : ['.gitlab-ci.yml']) {
    expect(await infraInside(line.split(' '), { cwd })).toMatchObject({
      code: 3,
      stderr: expect.stringContaining(file),
    });
    rmSync(join(cwd, file));
  }
  expect(await succeed(line, { cwd })).toContain('Wrote');
  expect(await succeed(line, { cwd })).not.toContain('Wrote');
});
