import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { initialised, succeed } from '../../../support/ci/repository.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

async function gitlabJobs() {
  const { cwd, printed } = await initialised('gitlab');
  const jobs = parse(readFileSync(join(cwd, '.gitlab-ci.yml'), 'utf8'));
  return { cwd, printed, jobs: { ...jobs, 'infra-drift': { ...jobs['.infra-nightly'], ...jobs['infra-drift'] } } };
}

/** `commands` are shell functions that stand in for the programs that the lines call. */
function runLines(cwd: string, commands: string, lines: readonly string[], variables: Record<string, string>) {
  const env = { PATH: process.env['PATH'], TMPDIR: cwd, ...variables };
  return spawnSync('bash', ['--norc', '-ec', [commands, ...lines].join('\n')], { cwd, env, encoding: 'utf8' });
}

test.each(['infra-apply-dev', 'infra-drift'])(
  "a job's variables choose neither the program, the log nor the rules of %s",
  async (name) => {
    const { cwd, jobs } = await gitlabJobs();
    mkdirSync(join(cwd, 'vendor'), { recursive: true });
    writeFileSync(join(cwd, 'vendor/infra.tgz'), '');
    const commands =
      'tar() { echo "$*"; }; chmod() { :; }; git() { echo "$*"; }; infra() { echo "$* $INFRA_EVENTLOG $INFRA_PIPELINE"; }';
    const given = { INFRA_SOURCE: 'other', INFRA_EVENTLOG: 'other', INFRA_RULES_REF: 'other', INFRA_PIPELINE: 'other' };
    const { status, stdout } = runLines(cwd, commands, [...jobs[name].before_script, ...jobs[name].script], given);
    expect(status).toBe(0);
    expect(stdout).toMatch(/-xf \.\/vendor\/infra\.tgz .*gs:\/\//s);
    expect(stdout).not.toContain('other');
  },
);

test('apply and drift wait for the job that checks the setting, and init names the setting', async () => {
  const { printed, jobs } = await gitlabJobs();
  const { rules, stage = 'test', allow_failure: mayFail = false } = jobs['infra-settings'];
  expect([stage, mayFail, jobs['infra-apply-dev'].stage, jobs['infra-apply-dev'].needs]).toEqual([
    'test',
    false,
    'deploy',
    undefined,
  ]);
  expect(jobs['infra-drift'].needs).toEqual(['infra-settings']);
  // It is not manual, so that nobody can give it variables in the applier's pipeline.
  expect(rules).toEqual(['infra-apply-dev', 'infra-drift'].map((name) => ({ if: jobs[name].rules[0].if })));
  expect(printed.replace(/\s+/g, ' ')).toContain('"Minimum role to use pipeline variables" to "No one allowed"');
});

const ROLE = 'ci_pipeline_variables_minimum_override_role';

test.each([
  ['forbids them', { [ROLE]: 'no_one_allowed' }, 0, ''],
  ['allows them to developers', { [ROLE]: 'developer' }, 1, '"No one allowed"'],
  ['allows them to owners', { [ROLE]: 'owner' }, 1, '"No one allowed"'],
  [
    'has the restriction off',
    { [ROLE]: 'no_one_allowed', restrict_user_defined_variables: false },
    1,
    '"No one allowed"',
  ],
  ['hides the setting from the token', { description: `"${ROLE}":"no_one_allowed"` }, 1, 'GITLAB_SETTINGS_TOKEN'],
  ["can't be read", null, 1, 'GITLAB_SETTINGS_TOKEN'],
])('the check of pipeline variables, in a project that %s', async (_, project, status, message) => {
  const { cwd, jobs } = await gitlabJobs();
  const curl = project === null ? 'curl() { return 22; }' : 'curl() { printf %s "$PROJECT"; }';
  const ended = runLines(cwd, curl, jobs['infra-settings'].script, { PROJECT: JSON.stringify(project) });
  expect(ended).toMatchObject({ status, stderr: expect.stringContaining(message) });
});

test('with --changed-only, the check fails on a push while GitLab would drop an older job', async () => {
  const cwd = temporaryFolder();
  await succeed('init --ci gitlab --changed-only --project acme-ci --repository-id 4711', { cwd });
  const { script } = parse(readFileSync(join(cwd, '.gitlab-ci.yml'), 'utf8'))['infra-settings'];
  const check = (source: string, isOn: boolean) =>
    runLines(cwd, 'curl() { printf %s "$PROJECT"; }', script, {
      CI_PIPELINE_SOURCE: source,
      PROJECT: JSON.stringify({ [ROLE]: 'no_one_allowed', ci_forward_deployment_enabled: isOn }),
    });
  expect(check('push', true)).toMatchObject({ status: 1, stderr: expect.stringContaining('outdated deployment') });
  expect([check('push', false).status, check('schedule', true).status]).toEqual([0, 0]);
});
