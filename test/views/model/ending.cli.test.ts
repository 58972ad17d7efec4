import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Cloud, expectExit, openCloudInside } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { ROOT } from '../../support/program/cli-process.ts';

const topic = (id: string) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` });
const FORMATS = ['human', 'markdown', 'html', 'github', 'sarif', 'junit'];
const ALL_CLEAR = /No drift|No orphans|Nothing to do/;

async function inEachFormat(cloud: Cloud, argv: string[]) {
  const outs = [...FORMATS, 'json', 'ndjson'].flatMap((format) => ['--out', `${format}=out-${format}`]);
  expectExit(await cloud.run([...argv, ...outs]), 0);
  const { not_checked: gaps } = JSON.parse(cloud.readText('out-json'));
  expect(summaryIn(cloud.readText('out-ndjson')).not_checked).toEqual(gaps);
  return {
    gaps,
    texts: FORMATS.map((format) => [format, cloud.readText(`out-${format}`).replaceAll('\\', '')] as const),
  };
}

async function expectFailure(cloud: Cloud, argv: string[], reason: string, words: string): Promise<void> {
  const { gaps, texts } = await inEachFormat(cloud, argv);
  expect(gaps).toContainEqual(expect.objectContaining({ reason, failed: true }));
  for (const [format, text] of texts) {
    expect(text, format).toMatch(new RegExp(`warning.*${words}`, 'is'));
    expect(text, format).toContain('Incomplete');
    expect(text, format).not.toMatch(ALL_CLEAR);
  }
}

/** Runs the verb once, and expects the limit in each format. JUnit has its whole words. */
async function expectGap(cloud: Cloud, argv: string[], reason: string, words: string): Promise<void> {
  const { gaps, texts } = await inEachFormat(cloud, argv);
  expect(gaps).toMatchObject([{ reason, count: 1, failed: false }]);
  for (const [format, text] of texts) {
    expect(text, format).toMatch(new RegExp(`Not checked: .*${words}`));
    expect(text, format).not.toContain('Incomplete');
  }
}

function summaryIn(ndjson: string) {
  const events = ndjson.trim().split('\n');
  return events.map((line) => JSON.parse(line)).findLast(({ type }) => type.endsWith('summary'));
}

test('a whole check gives the plain all-clear', async () => {
  const cloud = await openProjectWith([topic('orders')]);
  for (const verb of ['plan', 'drift --grants', 'orphans']) {
    const { stdout } = await cloud.run([...verb.split(' '), 'playbook.yaml']);
    expect(stdout).toMatch(ALL_CLEAR);
    expect(stdout).not.toContain('Not checked');
  }
});

test('each verb counts what --target or --exclude left out', async () => {
  const cloud = await openProjectWith([topic('orders'), topic('refunds')]);
  for (const verb of ['plan', 'adopt', 'destroy'])
    await expectGap(cloud, [verb, 'playbook.yaml', '--target', 'orders'], 'unselected_steps', '1 step .*--target');
  await expectGap(
    cloud,
    ['drift', 'playbook.yaml', '--grants', '--target', 'orders'],
    'unselected_resources',
    '1 resource .*--target',
  );
  await applySteps(cloud, [topic('orders')], { prune: false });
  const orphan = `google:pubsub:topics:${PROJECT}/topics/refunds`;
  await expectGap(
    cloud,
    ['orphans', 'playbook.yaml', '--exclude', orphan],
    'unselected_resources',
    '1 resource .*--target',
  );
});

const SECRET = `${PROJECT}/secrets/payment`;
const secret = google('secret', 'secretmanager.secrets.ensure', { name: SECRET, replication: { automatic: {} } });

test('plan and drift name the step of a supplied secret that they cannot compare, and how to send a new value', async () => {
  const data = "{{ 'an-api-key' | secret }}";
  const cloud = await openProjectWith([
    secret,
    google('key', 'secretmanager.secrets.versions.ensure', { secret: SECRET, data }),
  ]);
  for (const line of ['plan playbook.yaml', 'drift --grants playbook.yaml', 'drift --grants --stack prod'])
    await expectGap(cloud, line.split(' '), 'secrets', '(1 secret|secret of step key)');
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('1 secret (to resend, raise revision).');
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain('1 secret value.');
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '-v']);
  expect(stdout).toContain('the secret of step key (a new value is sent only with a new revision)');
});

test('a secret that the cloud returns is a failure if the run lacks its value', async () => {
  const cloud = await openProject();
  const containers = [{ image: 'gcr.io/shop/api', env: [{ name: 'DSN', value: '{{ env.DSN | secret }}' }] }];
  const name = `${PROJECT}/locations/europe-west1/services/api`;
  cloud.write({
    steps: [google('api', 'run.services.ensure', { name, template: { containers } })],
    defaults: { stack: 'prod' },
  });
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [DSN]');
  const env = { DSN: 'a-long-dsn' };
  const { digest } = JSON.parse((await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], env)).stdout);
  expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', digest], env), 0);
  expect((await cloud.run(['drift', 'playbook.yaml'], env)).stdout).not.toMatch(/secret|Incomplete/);
  await expectFailure(
    cloud,
    ['drift', 'playbook.yaml'],
    'secrets',
    'secret of step api could not be compared.*It needs env.DSN',
  );
});

test('an update names the supplied secret that it does not send, unless the revision is new', async () => {
  const instance = `${PROJECT}/instances/main`;
  const steps = (input: object, keys = {}) => [
    google('db', 'sqladmin.instances.ensure', { name: instance, settings: { tier: 'db-f1-micro' } }),
    google(
      'user',
      'sqladmin.instances.users.ensure',
      { name: `${instance}/users/app`, password: "{{ 'a-password' | secret }}", ...input },
      keys,
    ),
  ];
  const cloud = await openProjectWith([...steps({})]);
  const gapsWith = async (keys: object) => {
    cloud.write({ steps: steps({ passwordPolicy: { allowedFailedAttempts: 3 } }, keys), defaults: { stack: 'prod' } });
    return (await cloud.plan()).plan.not_checked;
  };
  expect(await gapsWith({})).toMatchObject([{ text: expect.stringContaining('step user') }]);
  expect(await gapsWith({ revision: 2 })).toEqual([]);
});

test('drift without the step asks for no revision for a secret that the cloud returns', async () => {
  const containers = [{ image: 'gcr.io/shop/api', env: [{ name: 'DSN', value: "{{ 'a-dsn' | secret }}" }] }];
  const name = `${PROJECT}/locations/europe-west1/services/api`;
  const cloud = await openProjectWith([google('api', 'run.services.ensure', { name, template: { containers } })]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).not.toContain('Not checked');
  cloud.write({ steps: [topic('orders')], defaults: { stack: 'prod' } });
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '-v']);
  expect(stdout).toContain('the secret of step api (this run lacks the value to compare)');
  expect(stdout).not.toContain('Incomplete');
});

test("the README's service has short all-clears, and only JSON counts its generated password", async () => {
  const cloud = await openCloudInside();
  const text = readFileSync(join(ROOT, 'fixtures/playbooks/small-service/playbook.yaml'), 'utf8');
  const { endpoint, auth } = cloud.defaults;
  cloud.writeText('playbook.yaml', text.replace('{ type: gcp_adc }', `${JSON.stringify(auth)}, endpoint: ${endpoint}`));
  const { digest } = await cloud.json('plan', 'playbook.yaml');
  expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', digest]), 0);
  const endings = {
    'plan playbook.yaml': /^Nothing to do: \d+ unchanged.$/,
    'drift playbook.yaml': /^No drift: \d+ in sync. Not checked: IAM \(--grants\).$/,
    'drift --stack shop --grants': /^No drift: \d+ in sync.$/,
  };
  for (const [line, ending] of Object.entries(endings)) {
    const { stdout } = await cloud.run([...line.split(' '), '--out', 'json=out.json']);
    const lines = stdout.trimEnd().split('\n');
    expect(lines.length, stdout).toBe(2);
    expect(lines.at(-1)).toMatch(ending);
    expect(JSON.parse(cloud.readText('out.json')).not_checked[0]).toMatchObject({ reason: 'secrets', routine: true });
  }
});

test('a check of a stack is incomplete without an event log, and keeps its exit code', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [topic('orders')], defaults: { stack: 'prod' } });
  await expectFailure(cloud, ['orphans', 'playbook.yaml'], 'no_log', 'no event log');
  cloud.writeText('.infra/eventlog.jsonl', '');
  await expectFailure(cloud, ['drift', '--stack', 'prod'], 'no_log', 'no event log');
});

test('drift without --grants says that it read no grants', async () => {
  await expectGap(await openProjectWith([topic('orders')]), ['drift', 'playbook.yaml'], 'grants', '--grants');
});

test("NDJSON's summary has the gaps of an apply, and what a search covered", async () => {
  const cloud = await openProjectWith([topic('orders')]);
  cloud.write({ steps: [topic('orders'), topic('refunds')], defaults: { stack: 'prod' } });
  const run = async (line: string, format: string) =>
    (await cloud.run([...line.split(' '), '--format', format])).stdout;
  const { digest } = JSON.parse(await run('plan playbook.yaml --target refunds', 'json'));
  expect(summaryIn(await run(`apply playbook.yaml --target refunds --confirm ${digest}`, 'ndjson'))).toMatchObject({
    type: 'summary',
    not_checked: [{ reason: 'unselected_steps' }],
  });
  const search = 'orphans playbook.yaml --unmanaged';
  const { managed, left_out, not_searched, not_checked } = JSON.parse(await run(search, 'json'));
  expect(summaryIn(await run(search, 'ndjson'))).toMatchObject({ managed, left_out, not_searched, not_checked });
});
