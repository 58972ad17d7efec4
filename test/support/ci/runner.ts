// Reads the pipeline that `init` wrote, as a runner does: picks the event's job, and works out its script and variables.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../temporary-folder.ts';
import { type CiEvent, type FakeForge, FORGE_TOKEN, githubPayload, type Pull } from './forge.ts';

type Texts = Readonly<Record<string, string>>;

/** The inputs of actions/checkout, or a script. */
export type Step = { readonly checkout: Texts } | { readonly run: string };

export interface Job {
  /** Its key in the file, which all lines of a matrix share. */
  readonly key: string;
  /** The keys of the jobs that must have succeeded before it starts. */
  readonly needs: readonly string[];
  /** The name of its check. */
  readonly name: string;
  /** The steps of the repository's other actions that run first. */
  readonly tools: readonly { readonly run: string; readonly env: Texts }[];
  /** On GitHub, the checkouts and scripts before those. */
  readonly steps: readonly Step[];
  readonly install: string;
  readonly script: string;
  readonly env: Texts;
  readonly environment: string | undefined;
  /** Of its token on GitHub. */
  readonly permissions: Texts;
}

const REPOSITORY_VARIABLES = { INFRA_PROJECT_NUMBER: '1234567890' };

const variablesSet = new WeakMap<FakeForge, Texts>();

/** Sets a variable of the repository on GitHub. */
export function setVariable(forge: FakeForge, name: string, value: string): void {
  variablesSet.set(forge, { ...variablesSet.get(forge), [name]: value });
}

const secretsSet = new WeakMap<FakeForge, Readonly<Record<string, Texts>>>();

/** Stores secrets that only the jobs of one environment get. */
export function setSecrets(forge: FakeForge, environment: string, secrets: Texts): void {
  secretsSet.set(forge, { ...secretsSet.get(forge), [environment]: secrets });
}

/** The job that plans, applies or checks the pipeline's last stack. */
export function jobFor(repository: string, forge: FakeForge, event: CiEvent): Job {
  const job = jobsFor(repository, forge, event).at(-1);
  expect(job).toBeDefined();
  return job as Job;
}

/** The jobs that plan, apply or check at this event, one for each line of a matrix. */
export function jobsFor(repository: string, forge: FakeForge, event: CiEvent): readonly Job[] {
  return startedJobs(repository, forge, event).filter(({ name }) => !/preview|^infra-settings$|orphans$/.test(name));
}

/** The nightly job that looks for what nobody owns. */
export function orphansJob(repository: string, forge: FakeForge): Job {
  const jobs = startedJobs(repository, forge, { name: 'schedule' }).filter(({ name }) => name.endsWith('orphans'));
  expect(jobs).toHaveLength(1);
  return jobs[0] as Job;
}

function startedJobs(repository: string, forge: FakeForge, event: CiEvent): readonly Job[] {
  // Stands for the job's checkout of the protected branch.
  const config = join(repository, 'infra.yaml');
  if (existsSync(config)) cpSync(config, join(repository, '.infra-rules/infra.yaml'));
  if (event.name === 'push' && !existsSync(join(repository, '.git'))) checkOutTip(repository);
  return forge.kind === 'github' ? githubJobs(repository, forge, event) : gitlabJobs(repository, forge, event);
}

/** Stands for an apply job's checkout of the branch's tip, if nothing was merged since. */
function checkOutTip(repository: string): void {
  const tip = join(repository, '.infra-latest');
  rmSync(tip, { recursive: true, force: true });
  for (const name of readdirSync(repository).filter((one) => !/^(\.infra|\.runner|vendor$|node_modules$)/.test(one)))
    cpSync(join(repository, name), join(tip, name), { recursive: true });
}

/** Starts each job as soon as its needs have succeeded, the last one first. A job that never starts has no result. */
export async function runInOrder(jobs: readonly Job[], run: (job: Job) => Promise<number | null>) {
  const codes = new Map<Job, number | null>();
  const hasSucceeded = (key: string) => jobs.every((job) => job.key !== key || codes.get(job) === 0);
  for (;;) {
    const next = jobs.findLast((job) => !codes.has(job) && job.needs.every(hasSucceeded));
    if (next === undefined) return codes;
    codes.set(next, await run(next));
  }
}

/** The jobs that a push to the pull request starts, or its close. */
export function previewJobs(repository: string, forge: FakeForge, pull: Pull, action: 'synchronize' | 'closed') {
  const event = { name: 'pull_request', pull } as const;
  if (forge.kind === 'github') return githubJobs(repository, forge, event, 'infra-previews.yml', action);
  const jobs = gitlabJobs(repository, forge, event);
  const stop = readYaml(repository, '.gitlab-ci.yml')['infra-preview'].environment.on_stop;
  return jobs.filter(({ name }) => name === (action === 'closed' ? stop : 'infra-preview'));
}

function readYaml(...path: string[]) {
  return parse(readFileSync(join(...path), 'utf8'));
}

function mapTexts(texts: Texts, change: (text: string) => string): Texts {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, change(text)]));
}

function githubJobs(
  repository: string,
  forge: FakeForge,
  event: CiEvent,
  file = event.name === 'schedule' ? 'infra-drift.yml' : 'infra.yml',
  action = 'opened',
): Job[] {
  const { on, env, jobs } = readYaml(repository, '.github/workflows', file);
  expect(on).toHaveProperty(event.name);
  const context: Record<string, unknown> = {
    github: {
      event_name: event.name,
      // GitHub's expressions take a member of a missing object for null.
      event: { merge_group: {}, pull_request: { base: {}, head: { repo: {} } }, ...githubPayload(event), action },
      base_ref: event.name === 'pull_request' ? 'main' : '',
      repository: 'acme/shop',
      token: FORGE_TOKEN,
    },
    vars: { ...REPOSITORY_VARIABLES, ...variablesSet.get(forge) },
    // The runner has Node 26.
    steps: { node: { outputs: {} } },
    fromJSON: JSON.parse,
    contains: (text: string, part: string) => text.includes(part),
  };
  // The expressions are JavaScript too, except for names with a hyphen.
  const evaluate = (expression: string) =>
    runInNewContext(expression.replace(/(?<!')\.(\w+-[\w-]+)/g, "['$1']"), context);
  const expand = (texts: Texts) =>
    mapTexts(texts, (text) =>
      String(text).replace(/\$\{\{(.*?)\}\}/g, (_all, expression) => evaluate(expression) ?? ''),
    );
  const asStep = (step: { if?: string; uses?: string; with?: Texts; run?: string }): Step[] => {
    if (!evaluate(step.if ?? 'true')) return [];
    if (step.run !== undefined) return [{ run: step.run }];
    return step.uses?.startsWith('actions/checkout@') ? [{ checkout: expand(step.with ?? {}) }] : [];
  };

  const started = Object.keys(jobs).filter((name) => evaluate(jobs[name].if ?? 'true'));
  const lines = started.flatMap((key) =>
    (jobs[key].strategy?.matrix.include ?? [undefined]).map((line: object) => [key, line]),
  );
  return lines.map(([key, matrix]) => {
    const job = jobs[key];
    const step = job.steps.at(-1);
    const secrets = secretsSet.get(forge)?.[job.environment] ?? {};
    Object.assign(context, { env: expand(env), matrix, secrets, runner: { temp: join(repository, '.runner') } });
    const action = readYaml(repository, step.uses, 'action.yml');
    Object.assign(context, { inputs: { name: action.inputs.name.default, ...expand(step.with) } });
    const earlier: string[] = job.steps.slice(0, -1).map(({ uses = '' }) => uses);
    const [install, run] = action.runs.steps.slice(-2);
    return {
      key,
      needs: job.needs ?? [],
      name: expand({ name: job.name ?? '' })['name'] ?? '',
      tools: earlier.flatMap((uses) =>
        uses.startsWith('./') ? readYaml(repository, uses, 'action.yml').runs.steps : [],
      ),
      steps: job.steps.flatMap(asStep),
      permissions: job.permissions,
      install: install.run,
      script: run.run,
      environment: job.environment,
      env: {
        ...forge.variables(event),
        ...(job.permissions['id-token'] === 'write' && forge.idTokenVariables(event, job.environment)),
        ...expand({ ...env, ...step.env, ...install.env, ...run.env }),
      },
    };
  });
}

function gitlabJobs(repository: string, forge: FakeForge, event: CiEvent): Job[] {
  const jobs = readYaml(repository, '.gitlab-ci.yml');
  const given: Texts = { ...forge.variables(event), ...REPOSITORY_VARIABLES };
  const holds = (rule: { if: string }) => runInNewContext(rule.if.replaceAll('$', 'given.'), { given });
  return Object.keys(jobs).flatMap((name) => {
    let job = jobs[name];
    for (let base = jobs[job.extends]; base !== undefined; base = jobs[base.extends])
      job = { ...base, ...job, variables: { ...base.variables, ...job.variables } };
    if (name === 'workflow' || name.startsWith('.') || !job.rules?.some(holds)) return [];
    const install: string = job.before_script.join('\n');
    const exported = Object.fromEntries([...install.matchAll(/^export (\w+)=(.*)$/gm)].map((found) => found.slice(1)));
    return (job.parallel?.matrix ?? [{}]).map((line: Texts) => ({
      key: name,
      needs: job.needs ?? [],
      name,
      tools: [],
      steps: [],
      permissions: {},
      install,
      script: job.script.join('\n'),
      environment: job.environment?.name,
      env: {
        ...given,
        ...line,
        ...secretsSet.get(forge)?.[job.environment?.name],
        ...mapTexts({ ...job.variables, ...exported }, (text) =>
          text.replace(/\$(\w+)/g, (_all, variable) => given[variable] ?? ''),
        ),
        ...mapTexts(job.id_tokens ?? {}, () => 'token-for-id'),
        ...(job.environment?.name.startsWith('infra-') && { GITLAB_TOKEN: FORGE_TOKEN }),
      },
    }));
  });
}

/** The command line that the job's script gives to `infra`. */
export function argumentsOf({ script, env }: Job): readonly string[] {
  const bin = temporaryFolder();
  writeFileSync(join(bin, 'infra'), `#!/bin/sh\nprintf '%s\\n' "$@"\n`, { mode: 0o755 });
  // The test's own `.infra-rules` stands for the script's checkout.
  writeFileSync(join(bin, 'git'), '#!/bin/sh\n', { mode: 0o755 });
  const options = { cwd: bin, env: { ...env, PATH: `${bin}:${process.env['PATH']}` }, encoding: 'utf8' } as const;
  return execFileSync('bash', ['--norc', '-ec', script], options).trimEnd().split('\n');
}
