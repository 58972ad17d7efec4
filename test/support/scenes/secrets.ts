import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { expectExit } from '../cloud/google.ts';
import { google, type Step } from '../cloud/playbooks.ts';
import { openProject, PROJECT } from '../cloud/resources.ts';

export const CANARY = 'canary-4711-value';
export const SERVICE = `${PROJECT}/locations/europe-west1/services/web`;
export const SERVICE_URN = `google:run:services:${SERVICE}`;

/** `steps.made.value` is a password that only Secret Manager has. */
export const GENERATED = [
  google('store', 'secretmanager.secrets.ensure', { name: `${PROJECT}/secrets/db`, replication: { automatic: {} } }),
  google('made', 'secretmanager.secrets.versions.ensure', {
    secret: `${PROJECT}/secrets/db`,
    generate: { length: 32 },
  }),
];

export function container(variables: Readonly<Record<string, string>>, more = {}) {
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  return { name: 'app', image: 'shop/app:1', env, ...more };
}

export function service(variables: Readonly<Record<string, string>>, more = {}): Step {
  return google('web', 'run.services.ensure', {
    name: SERVICE,
    template: { containers: [container(variables, more)] },
  });
}

/** A project whose runs have the variables in `env`, and whose output is all kept. */
export async function openWatched() {
  const cloud = await openProject();
  cloud.writeText(
    '.config/infra/config.yaml',
    'expose_env: [DB_PASSWORD, PLAIN, CI_COMMIT_SHA]\ncredentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }\n',
  );
  const env: Record<string, string> = { DB_PASSWORD: CANARY, PLAIN: `${CANARY}-2`, CI_COMMIT_SHA: 'abcdef012345' };
  const outputs: [string, string][] = [];
  const run = async (...argv: string[]) => {
    const ended = await cloud.run(argv, env);
    outputs.push([argv.join(' '), ended.stdout + ended.stderr]);
    return { ...ended, text: ended.stdout + ended.stderr };
  };
  const watchedJson = async (...argv: string[]) => JSON.parse((await run(...argv, '--format', 'json')).stdout);
  const plan = (...flags: string[]) => watchedJson('plan', 'playbook.yaml', ...flags);
  const write = (steps: readonly Step[], workload = {}) =>
    cloud.write({ steps, workload, defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  const expectClean = async (...flags: string[]) => {
    for (const step of (await plan(...flags)).steps) {
      const change = /\.(describe|list)$/.test(step.action) ? 'read' : 'none';
      expect(step).toMatchObject({ diff: {}, change, record: null });
    }
  };
  const applyWatched = async (...flags: string[]) => {
    const planned = await plan(...flags);
    expect(planned.digest, JSON.stringify(planned)).toBeTypeOf('string');
    expectExit(await run('apply', 'playbook.yaml', '--confirm', planned.digest, '--format', 'json', ...flags), 0);
    await expectClean(...flags);
    return planned;
  };
  const api = async (method: string, body?: object) => {
    const headers = {
      authorization: 'Bearer other',
      'content-type': 'application/json',
      'x-forwarded-host': 'run.googleapis.com',
    };
    const answer = await fetch(`${cloud.emulator.url}/v2/${SERVICE}`, {
      method,
      headers,
      ...(body && { body: JSON.stringify(body) }),
    });
    expect(answer.status).toBe(200);
    return JSON.parse(await answer.text());
  };
  const liveVariables = async () => {
    const live: { name: string; value: string }[] = (await api('GET')).template.containers[0].env;
    return Object.fromEntries(live.map(({ name, value }) => [name, value]));
  };
  /** The commands and files in which the pattern appears. */
  const leaks = (pattern = /canary/i) => {
    const files = readdirSync(cloud.folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => statSync(join(cloud.folder, file)).isFile())
      .map((file) => [file, cloud.readText(file)] as const);
    return [...outputs, ...files].filter(([, text]) => pattern.test(text)).map(([where]) => where);
  };
  return { cloud, env, run, watchedJson, plan, write, applyWatched, expectClean, api, liveVariables, leaks };
}
