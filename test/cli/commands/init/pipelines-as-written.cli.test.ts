import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { type CiEvent, FakeForge, FORGES } from '../../../support/ci/forge.ts';
import { admits } from '../../../support/ci/identities.ts';
import { initialised, succeed } from '../../../support/ci/repository.ts';
import { jobFor, jobsFor, orphansJob } from '../../../support/ci/runner.ts';
import { environment } from '../../../support/program/cli-process.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const WORKFLOW = '.github/workflows/infra.yml';
const DRIFT_WORKFLOW = '.github/workflows/infra-drift.yml';

test("the required check has its stack's name, and reports in a merge queue too", async () => {
  const { cwd } = await initialised('github');
  const forge = new FakeForge('github');
  for (const name of ['pull_request', 'merge_group'] as const)
    expect(jobFor(cwd, forge, { name, pull: forge.open() }).name).toBe('plan (prod)');
  expect(readFileSync(join(cwd, 'bootstrap.yaml'), 'utf8')).toContain("'merge_group'");
});

/** Each forge's claim for the event, and the values that the planner's jobs have and don't have. */
const EVENTS = {
  github: {
    claim: 'event_name',
    used: ['pull_request', 'merge_group'],
    others: ['push', 'schedule', 'workflow_dispatch', 'pull_request_target', 'issue_comment'],
  },
  gitlab: { claim: 'pipeline_source', used: ['merge_request_event'], others: ['push', 'schedule', 'web', 'api'] },
};

test.each(FORGES.flatMap((kind) => [[kind, ''] as const, [kind, ' --changed-only --previews'] as const]))(
  '%s%s: the planner admits the events of its own jobs, and no other',
  async (kind, flags) => {
    const cwd = temporaryFolder();
    await succeed(`init --ci ${kind} --repository-id 4711 --source ./../infra.tgz${flags}`, { cwd });
    const { steps } = JSON.parse(await succeed('plan bootstrap.yaml --offline --format json', { cwd }));
    const { desired } = steps.find(({ address }: { address: string }) => address === 'providers[plan]');
    const { claim, used, others } = EVENTS[kind];
    const isAdmitted = (event: string) =>
      admits(desired, { repository_id: '4711', project_id: '4711', [claim]: event });
    expect([...used, ...others].filter(isAdmitted)).toEqual(used);

    const forge = new FakeForge(kind);
    const pull = forge.open();
    const queue: CiEvent[] = kind === 'github' ? [{ name: 'merge_group', pull }] : [];
    const events: CiEvent[] = [{ name: 'pull_request', pull }, ...queue, forge.merge(pull), { name: 'schedule' }];
    const asPlanner = events.filter((event) =>
      [...jobsFor(cwd, forge, event), orphansJob(cwd, forge)].some(({ env }) =>
        env['INFRA_IDENTITY_PROVIDER']?.endsWith('/plan'),
      ),
    );
    expect(asPlanner.map((event) => forge.variables(event)['CI_PIPELINE_SOURCE'] ?? event.name)).toEqual(used);
  },
);

test('GitHub can disable the schedule of a quiet repository without stopping plan and apply', async () => {
  const { cwd } = await initialised('github');
  const eventsOf = (path: string) => Object.keys(parse(readFileSync(join(cwd, path), 'utf8')).on);
  expect(eventsOf(WORKFLOW)).not.toContain('schedule');
  expect(eventsOf(DRIFT_WORKFLOW)).toEqual(['schedule']);
});

test('the workflow and the Action have no YAML anchors, which Enterprise Server lacks', async () => {
  const { cwd } = await initialised('github');
  for (const path of [WORKFLOW, DRIFT_WORKFLOW, '.github/actions/infra/action.yml'])
    expect(() => parse(readFileSync(join(cwd, path), 'utf8'), { maxAliasCount: 0 })).not.toThrow();
});

test("a GitLab project's own jobs get into the merge request pipeline, and keep their other pipelines", async () => {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, '.gitlab-ci.yml'), 'unit-tests: { script: make test }\n');
  expect(await succeed('init --ci gitlab', { cwd })).toContain('the top of .gitlab/infra.yml');
  const pipeline = readFileSync(join(cwd, '.gitlab/infra.yml'), 'utf8');
  expect(pipeline).toContain('must admit merge_request_event');
  expect(parse(pipeline).workflow.rules).toEqual([
    { if: '$CI_PIPELINE_SOURCE == "merge_request_event"' },
    { when: 'always' },
  ]);
});

test.each(FORGES)('%s: a tarball that git ignored is named, with the remedy', async (kind) => {
  const { cwd, printed } = await initialised(kind);
  const remedy = 'git add --force ./vendor/infra.tgz';
  expect(printed).toContain(remedy);
  rmSync(join(cwd, 'vendor/infra.tgz'));
  const { install, env } = jobFor(cwd, new FakeForge(kind), { name: 'schedule' });
  const ended = spawnSync('bash', ['--norc', '-ec', install], { cwd, env: environment(cwd, env), encoding: 'utf8' });
  expect(ended).toMatchObject({ status: 1, stderr: expect.stringContaining(remedy) });
});

test("GitLab's file has no null, which its schema refuses", async () => {
  const cwd = temporaryFolder();
  await succeed('init --ci gitlab --previews --source ./../infra.tgz', { cwd });
  expect(JSON.stringify(parse(readFileSync(join(cwd, '.gitlab-ci.yml'), 'utf8')))).not.toContain(':null');
});
