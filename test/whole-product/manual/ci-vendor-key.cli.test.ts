// Follows "A vendor's key" in docs/ci.md, and its like for GitLab: the edits of the pipeline are read from the manual.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { type CiEvent, FakeForge, FORGES, type ForgeKind } from '../../support/ci/forge.ts';
import { succeed } from '../../support/ci/repository.ts';
import { argumentsOf, type Job, jobsFor, setSecrets } from '../../support/ci/runner.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ON_GITHUB = blockUnder('docs/ci.md', "A vendor's key");
const ON_GITLAB = blockUnder('docs/guides/gitlab.md', 'Give a job a secret');
const KEY = 'madeup-4f9a1c';

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { reconcile: enforce, project: acme-shop }
workflow:
  - step: project
    action: google.cloudresourcemanager.projects.ensure
    input: { project_id: acme-shop, parent: organizations/42 }
  - step: billing
    action: google.cloudbilling.projects.link
    input: { project_id: acme-shop, billing_account: 0A1B2C-3D4E5F-6A7B8C }
  - step: api
    action: google.serviceusage.services.enable
    input: { project_id: acme-shop, service: secretmanager.googleapis.com }
  - step: secret
    action: google.secretmanager.secrets.ensure
    input: { name: stripe-key, replication: { automatic: {} } }
  - step: key
    action: google.secretmanager.secrets.versions.ensure
    input: { secret: "{{ steps.secret.resource.name }}", data: "{{ env.STRIPE_KEY }}" }
`;

function blockUnder(page: string, heading: string) {
  const [, section = ''] = readFileSync(join(ROOT, page), 'utf8').split(`# ${heading}\n`);
  return parse(/```yaml\n(.*?)```/s.exec(section)?.[1] ?? '');
}

function followRecipe(cwd: string, kind: ForgeKind): void {
  const file = join(cwd, kind === 'github' ? '.github/workflows/infra.yml' : '.gitlab-ci.yml');
  const pipeline = parse(readFileSync(file, 'utf8'));
  if (kind === 'gitlab') pipeline['infra-apply-dev'].script.unshift(...ON_GITLAB);
  else {
    const { steps } = pipeline.jobs['apply-dev'];
    const [before, extension] = ON_GITHUB;
    expect(extension.uses).toBe(steps.at(-1).uses);
    steps.push(before, { ...steps.pop(), ...extension });
  }
  writeFileSync(file, stringify(pipeline));
}

/** The variables with which the job starts `infra`. GitLab's Docker runner has the umask 0. */
function variablesAtStart({ steps, script, env }: Job, cwd: string): Record<string, string> {
  const options = { cwd, env: { ...env, PATH: process.env['PATH'], RUNNER_TEMP: join(cwd, '.runner'), TMPDIR: cwd } };
  // The fake runner has made the job's checkouts, so the script must neither remove nor fetch them.
  const prelude = 'umask 0\ngit() { :; }\nrm() { :; }';
  const shell = (lines: string) => String(execFileSync('bash', ['--norc', '-ec', `${prelude}\n${lines}`], options));
  for (const step of steps) if ('run' in step) shell(step.run);
  const configHome = shell(script.replace(/(exec )?infra ci .*/, 'printf %s "$XDG_CONFIG_HOME"'));
  return { ...env, XDG_CONFIG_HOME: configHome, INFRA_EVENTLOG: '' };
}

test.each(FORGES)('%s: only the apply job has the variable', async (kind) => {
  const cwd = temporaryFolder();
  const answers = '--project acme-ci --parent organizations/42 --repository-id 4711 --source ./../infra.tgz';
  await succeed(`init --ci ${kind} ${answers}`, { cwd });
  writeFileSync(join(cwd, 'playbook.yaml'), PLAYBOOK);
  followRecipe(cwd, kind);
  const forge = await new FakeForge(kind).start();
  const run = async (event: CiEvent) => {
    const [job] = jobsFor(cwd, forge, event) as [Job];
    const env = variablesAtStart(job, cwd);
    const argv = argumentsOf({ ...job, env: { ...job.env, TMPDIR: cwd } });
    const { code, stdout, stderr } = await infraInside([...argv, '--emulator'], { cwd, env });
    expect(stdout + stderr).not.toContain(KEY);
    return { code, output: stdout + stderr, key: env['STRIPE_KEY'] };
  };
  const pull = forge.open();
  setSecrets(forge, 'infra-apply-dev', { STRIPE_KEY: KEY });
  expect(await run({ name: 'pull_request', pull })).toEqual({
    code: 0,
    output: expect.stringContaining('PAYLOAD_MISSING'),
    key: undefined,
  });

  const merge = forge.merge(pull);
  setSecrets(forge, 'infra-apply-dev', {});
  expect(await run(merge)).toMatchObject({ code: 3, output: expect.stringContaining('PAYLOAD_MISSING') });
  expect(pull.comments.at(-1)?.body).toContain('run the job again');
  setSecrets(forge, 'infra-apply-dev', { STRIPE_KEY: KEY });
  expect(await run(merge)).toEqual({ code: 0, output: expect.stringContaining('5 created'), key: KEY });
  expect(await run({ name: 'schedule' })).toMatchObject({ code: 0, key: undefined });
});
