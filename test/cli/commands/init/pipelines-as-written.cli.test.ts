import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { type CiEvent, FakeForge, FORGES } from '../../../support/ci/forge.ts';
import { openPull } from '../../../support/ci/pull.ts';
import { initialised, succeed } from '../../../support/ci/repository.ts';
import { argumentsOf, jobFor } from '../../../support/ci/runner.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { environment, ROOT } from '../../../support/program/cli-process.ts';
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

const RELEASED = FORGES.flatMap((kind) =>
  ['0.3.0', '0.11.0', '0.12.0', '0.14.0'].map((release) => [kind, release] as const),
);

/** Since 0.12.0 an apply job has a preflight, which asks for the topic's API. */
const API_STEP = `  - step: api
    action: google.serviceusage.services.enable
    input: { project_id: acme-shop, service: pubsub.googleapis.com }
`;

test.each(RELEASED)(
  '%s: the pipeline that %s wrote still plans, applies and looks for drift',
  async (kind, release) => {
    const { forge, cwd, pull } = await openPull(kind);
    cpSync(join(ROOT, `fixtures/pipelines-${release}`), cwd, { recursive: true });
    writeFileSync(join(cwd, 'playbook.yaml'), readFileSync(join(cwd, 'p.yaml'), 'utf8') + API_STEP);
    const run = async (event: CiEvent) => {
      const job = jobFor(cwd, forge, event);
      const env = { ...job.env, INFRA_EVENTLOG: '' };
      const { code, stdout, stderr } = await infraInside([...argumentsOf(job), '--emulator'], { cwd, env });
      expect(code, stdout + stderr).toBe(0);
      return stdout + stderr;
    };
    await run({ name: 'pull_request', pull });
    expect(await run(forge.merge(pull))).toContain('3 created');
    expect(await run({ name: 'schedule' })).toContain('No drift issue is open');
  },
);

test("GitLab's file has no null, which its schema refuses", async () => {
  const cwd = temporaryFolder();
  await succeed('init --ci gitlab --previews --source ./../infra.tgz', { cwd });
  expect(JSON.stringify(parse(readFileSync(join(cwd, '.gitlab-ci.yml'), 'utf8')))).not.toContain(':null');
});
