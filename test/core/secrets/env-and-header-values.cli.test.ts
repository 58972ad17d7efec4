import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatsOf } from '../../../src/cli/formats.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { digestOf, type JsonObject } from '../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../src/providers/google/actions.ts';
import { merging } from '../../providers/google/support/merging.ts';
import { expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { everythingIn } from '../../support/cloud/yandex.ts';
import { CANARY, openWatched, SERVICE, service } from '../../support/scenes/secrets.ts';

type Values = Readonly<Record<string, string>>;
type Watched = Awaited<ReturnType<typeof openWatched>>;

const PLACE = `${PROJECT}/locations/europe-west1`;
const pairs = (values: Values, name = 'name') => Object.entries(values).map(([key, value]) => ({ [name]: key, value }));
const FROM_STORE = { name: 'HOOK', valueSource: { secretKeyRef: { secret: 'hook', version: 'latest' } } };
const containers = (values: Values, more: readonly object[] = []) => [
  { image: 'shop/app:1', env: [...pairs(values), ...more] },
];

/** The input of each kind with these named values, and with `HOOK` taken from a secret store. */
const KINDS: Readonly<Record<string, (values: Values, isMoved?: boolean) => object>> = {
  'run.services': (values, isMoved) => ({
    name: SERVICE,
    template: { containers: containers(values, isMoved ? [FROM_STORE] : []) },
  }),
  'run.jobs': (values, isMoved) => ({
    name: `${PLACE}/jobs/nightly`,
    template: { template: { containers: containers(values, isMoved ? [FROM_STORE] : []) } },
  }),
  'cloudfunctions.functions': (values, isMoved) => ({
    name: `${PLACE}/functions/resize`,
    serviceConfig: {
      environmentVariables: { ...(isMoved && { HOOK: null }), ...values },
      ...(isMoved && { secretEnvironmentVariables: [{ key: 'HOOK', secret: 'hook', version: 'latest' }] }),
    },
  }),
  'cloudscheduler.jobs': (values, isMoved) => ({
    name: `${PLACE}/jobs/tick`,
    httpTarget: { uri: 'https://shop.example/', headers: { ...(isMoved && { HOOK: 'sm://hook' }), ...values } },
  }),
  'monitoring.uptimeCheckConfigs': (values, isMoved) => ({
    parent: PROJECT,
    displayName: 'shop',
    httpCheck: { headers: { ...(isMoved && { HOOK: '{{ env.DB_PASSWORD }}' }), ...values } },
  }),
  'compute.instances': (values, isMoved) => ({
    name: `${PROJECT}/zones/europe-west1-b/instances/worker`,
    metadata: { items: pairs({ ...(isMoved && { HOOK: `${PROJECT}/secrets/hook` }), ...values }, 'key') },
  }),
  'compute.projects.metadata': (values, isMoved) => ({
    project: 'acme-logs',
    key: 'HOOK',
    value: isMoved ? `${PROJECT}/secrets/hook` : (values['HOOK'] ?? ''),
  }),
};
const KIND_NAMES = Object.keys(KINDS);
const stepOf = (kind: string, values: Values, isMoved = false) =>
  google('it', `${kind}.ensure`, { ...KINDS[kind]?.(values, isMoved) });

/** Runs every verb that reads, in every format, and returns the places where the canary is new. */
async function leaksOfReports({ run, leaks }: Watched) {
  const before = leaks();
  const verbs = [
    ['plan', '--record', 'tape.json'],
    ['plan', '--prune'],
    ['drift'],
    ['adopt'],
    ['destroy'],
    ['orphans'],
  ];
  for (const [index, [verb = '', ...more]] of verbs.entries()) {
    const files = formatsOf(verb)
      .filter((format) => !['human', 'ndjson', 'github', 'terraform'].includes(format))
      .flatMap((format) => ['--out', `${format}=${verb}-${index}.${format}`]);
    const ended = await run(verb, 'playbook.yaml', '-v', ...more, ...files);
    expect(ended.text).not.toMatch(/USAGE|a bug in infra/);
  }
  return leaks().filter((place) => !before.includes(place));
}

/** Another tool applies the step, with a log of its own. */
async function byOthers({ cloud }: Watched, step: ReturnType<typeof google>) {
  cloud.write({ steps: [step], defaults: { stack: 'theirs', poll: { interval_ms: 1 } } });
  const theirs = ['--eventlog', 'theirs.jsonl', '--no-prune'];
  expectExit(await cloud.apply((await cloud.plan(...theirs)).plan.digest, ...theirs), 0);
}

describe.each(KIND_NAMES)('%s', (kind) => {
  it('shows and stores no live value that the playbook never declared', async () => {
    const watched = await openWatched();
    const { run, watchedJson, write, applyWatched, leaks } = watched;
    await byOthers(watched, stepOf(kind, { HOOK: CANARY, MODE: `${CANARY}-2`, THEIRS: `${CANARY}-3` }));
    write([stepOf(kind, { MODE: 'fast' }, true)]);
    const before = leaks();
    expect(await leaksOfReports(watched)).toEqual([]);
    expectExit(
      await run('adopt', 'playbook.yaml', '--confirm', (await watchedJson('adopt', 'playbook.yaml')).digest),
      0,
    );
    await applyWatched('--prune');
    expect(leaks()).toEqual(before);
  });

  it('shows no declared value on its way into a secret store', async () => {
    const watched = await openWatched();
    const { write, applyWatched, leaks } = watched;
    write([stepOf(kind, { HOOK: `${CANARY}-plain`, MODE: 'fast' })]);
    await applyWatched();
    write([stepOf(kind, { MODE: 'fast' }, true)]);
    const before = leaks();
    expect(await leaksOfReports(watched)).toEqual([]);
    await applyWatched();
    expect(leaks()).toEqual(before);
  });
});

it('shows no removed value that another step puts into a secret store', async () => {
  const watched = await openWatched();
  const { write, applyWatched } = watched;
  const item = stepOf('compute.projects.metadata', { HOOK: CANARY });
  write([service({ OLD: CANARY }), item]);
  await applyWatched();
  const secret = `${PROJECT}/secrets/hook`;
  write([
    service({}),
    google('store', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
    google('version', 'secretmanager.secrets.versions.ensure', { secret, data: '{{ env.DB_PASSWORD }}' }),
  ]);
  expect(await leaksOfReports(watched)).toEqual([]);
});

it('still shows what the playbook declared, and a plain word in its place', async () => {
  const { run, write, applyWatched, api } = await openWatched();
  write([service({ URL: 'https://old.example', GONE: 'Value-1', LEVEL: 'info' })]);
  await applyWatched();
  const { template } = await api('GET');
  template.containers[0].env[2].value = 'debug';
  await api('PATCH', { template });
  write([service({ URL: 'https://new.example', LEVEL: 'info' })]);
  const { text } = await run('plan', 'playbook.yaml');
  for (const shown of ['https://old.example', 'Value-1', 'debug']) expect(text).toContain(shown);
});

it('refuses a plan whose shown value somebody has replaced by a hidden one', async () => {
  const { run, plan, write, applyWatched, api, leaks } = await openWatched();
  write([service({ LEVEL: 'Level-1' })]);
  await applyWatched();
  write([service({ LEVEL: 'Level-2' })]);
  const { digest } = await plan();
  const { template } = await api('GET');
  template.containers[0].env[0].value = CANARY;
  await api('PATCH', { template });
  expect((await run('apply', '--confirm', digest)).text).toContain('DIGEST_STALE');
  expect(leaks()).toEqual([]);
});

it('lets other steps use the variables that a describe step reads, and prints none', async () => {
  const watched = await openWatched();
  const { write, applyWatched, leaks } = watched;
  await byOthers(watched, service({ MODE: 'Mode-1', THEIRS: CANARY }));
  const mode = '{{ steps.read.resource.template.containers[0].env[0].value }}';
  write([google('read', 'run.services.describe', { name: SERVICE }), stepOf('run.jobs', { MODE: mode })]);
  const before = leaks();
  expect(JSON.stringify(await applyWatched())).toContain('Mode-1');
  expect(leaks()).toEqual(before);
});

it("does not quote a described variable in a template's error", async () => {
  const watched = await openWatched();
  const { write, run, leaks } = watched;
  await byOthers(watched, service({ THEIRS: CANARY }));
  const mode = "{{ { 'a': 'b' }[steps.read.resource.template.containers[0].env[0].value] }}";
  write([google('read', 'run.services.describe', { name: SERVICE }), stepOf('run.jobs', { MODE: mode })]);
  const before = leaks();
  expect((await run('plan', 'playbook.yaml')).stdout).toContain('TEMPLATE_UNDEFINED');
  expect(leaks()).toEqual(before);
});

it.each(['run.services', 'compute.projects.metadata'])("hides them in Google's refusal of %s", async (kind) => {
  const watched = await openWatched();
  const { cloud, run, plan, write } = watched;
  await byOthers(watched, stepOf(kind, { HOOK: `${CANARY}\nline` }));
  write([stepOf(kind, {}, true)]);
  const { digest } = await plan();
  const body = { error: { code: 400, message: `Bad value ${CANARY}\nline` } };
  const method = kind === 'run.services' ? 'PATCH' : 'POST';
  cloud.emulator.addFault({ method, action: { kind: 'respond', status: 400, body } });
  expect((await run('apply', '--confirm', digest)).text).toMatch(/Bad value\s+\*{3}redacted/);
});

it('imports no webhook, and shows none when it plans the result', async () => {
  const watched = await openWatched();
  const { cloud, run, applyWatched, leaks } = watched;
  const httpTarget = {
    uri: `https://hooks.example/in/${CANARY}`,
    headers: { 'X-Origin': `https://${CANARY}@a.example` },
  };
  await byOthers(watched, google('it', 'cloudscheduler.jobs.ensure', { name: `${PLACE}/jobs/tick`, httpTarget }));
  await byOthers(watched, service({ SENTRY_DSN: CANARY, MODE: 'fast' }));
  const before = leaks().filter((place) => place !== 'playbook.yaml');
  const from = ['--from', PROJECT, '--credential', 'reader', '--endpoint', cloud.emulator.url, '--stack', 'prod'];
  const { stdout } = await run(
    'import',
    '--no-short',
    ...from,
    '--kind',
    'run.services',
    '--kind',
    'cloudscheduler.jobs',
  );
  expect(stdout).toMatch(/env\[SENTRY_DSN\].value is secret[\s\S]*fast[\s\S]*httpTarget.uri is secret/);
  cloud.writeText('playbook.yaml', stdout);
  await applyWatched();
  expect(leaks()).toEqual(before);
});

it("hides and clears the old value in Cloud Run's first API version too", async () => {
  const spec = (variable: JsonObject) => ({ spec: { template: { spec: { containers: [{ env: [variable] }] } } } });
  const moved = { name: 'HOOK', valueFrom: { secretKeyRef: { name: 'hook', key: 'latest' } } };
  const collection = GENERIC_KINDS.named('run.services')?.api.collections('v1')[0] ?? '';
  const { seen, shown, next } = await merging(collection, spec(moved), spec({ name: 'HOOK', value: CANARY }));
  expect(JSON.stringify([seen, shown])).not.toContain(CANARY);
  expect(next).toEqual(spec(moved));
});

it("refuses another release's stored plan without showing a value that it has in clear", async () => {
  const watched = await openWatched();
  const { cloud, run, plan, write } = watched;
  await byOthers(watched, service({ THEIRS: CANARY }));
  write([service({ MODE: 'fast' })]);
  const { digest } = await plan();
  const older = JSON.parse(cloud.readText(`.infra/plans/${digest}.json`).replaceAll(REDACTED, CANARY));
  older.infra = undefined;
  older.plan.digest = digestOf(older.digest_input);
  expect(older.plan.digest).not.toBe(digest);
  cloud.writeText(`.infra/plans/${older.plan.digest}.json`, JSON.stringify(older));
  const ended = await run('apply', 'playbook.yaml', '--confirm', older.plan.digest);
  expectExit(ended, 5);
  expect(ended.text).not.toContain(CANARY);
});

const BODY = Buffer.from(`{"key":"${CANARY}"}`).toString('base64');
const JOB = { name: `${PLACE}/jobs/tick`, httpTarget: { uri: 'https://shop.example/' } };

it('says that an undeclared payload has changed, and never shows or stores it', async () => {
  const watched = await openWatched();
  const { cloud, run, watchedJson, write, applyWatched } = watched;
  const job = (more: object) => google('it', 'cloudscheduler.jobs.ensure', { ...JOB, ...more });
  const withBody = (body: string) => job({ httpTarget: { ...JOB.httpTarget, body } });
  await byOthers(watched, withBody('e30='));
  write([job({})]);
  await applyWatched();
  await byOthers(watched, withBody(BODY));
  rmSync(join(cloud.folder, '.infra/plans'), { recursive: true });
  write([job({ description: 'Ticks' }), google('read', 'cloudscheduler.jobs.describe', { name: JOB.name })]);
  const drift = await watchedJson('drift', 'playbook.yaml');
  expect(drift.resources[0].unmanaged_fields).toEqual([
    { path: 'httpTarget.body', before: null, actual: REDACTED, danger: null, verdict: 'drift' },
  ]);
  const texts = [(await run('drift', 'playbook.yaml', '-v')).text, (await run('adopt', 'playbook.yaml', '-v')).text];
  const shown = [...texts, JSON.stringify([drift, await applyWatched()]), everythingIn(join(cloud.folder, '.infra'))];
  expect(shown.filter((text) => text.includes(BODY))).toEqual([]);
  expect(JSON.stringify(cloud.state.resources)).toContain(BODY);
});

it.each([
  ['--kind compute.instances --kind cloudscheduler.jobs', `${CANARY}-script`, true],
  ['--unmanaged', CANARY, false],
])('import %s writes no script or payload, and an apply keeps them', async (flags, hidden, hasVariable) => {
  const watched = await openWatched();
  const { cloud, run, applyWatched } = watched;
  const items = { 'startup-script': `echo ${CANARY}-script`, conf: `a\n${CANARY}-script`, own: CANARY, mode: 'fast' };
  await byOthers(watched, stepOf('compute.instances', items));
  await byOthers(
    watched,
    google('job', 'cloudscheduler.jobs.ensure', { ...JOB, httpTarget: { ...JOB.httpTarget, body: BODY } }),
  );
  const live = cloud.state.resources;
  const from = ['--from', PROJECT, '--credential', 'reader', '--endpoint', cloud.emulator.url, '--stack', 'prod'];
  const { stdout } = await run('import', '--no-short', ...from, ...flags.split(' '));
  expect(stdout).toMatch(/metadata.items\[startup-script\].value is secret[\s\S]*fast/);
  expect([hidden, BODY, CANARY].map((text) => stdout.includes(text))).toEqual([false, false, hasVariable]);
  cloud.writeText('playbook.yaml', stdout);
  await applyWatched();
  expect(cloud.state.resources).toEqual(live);
});
