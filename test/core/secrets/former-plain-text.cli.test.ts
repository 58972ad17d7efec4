// The log has values in clear, and the playbook now takes them from a secret variable.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { filesBelow } from '../../support/safety/canary.ts';
import { item, MACHINE, NETWORK, ZONE } from '../../support/scenes/scripted-machine.ts';
import { CANARY, openWatched, service } from '../../support/scenes/secrets.ts';

const OLD_VALUE = `${CANARY}-2`;
const MARKED = '{{ env.PLAIN | secret }}';
const LOG = '.infra/eventlog.jsonl';
const ENCODED = Buffer.from(OLD_VALUE).toString('base64');
const SHOWN = new RegExp(`.{0,120}(${CANARY}|${ENCODED})`);

function stepsWith(value: string): readonly Step[] {
  const body = value === MARKED ? '{{ env.PLAIN | secret | b64encode }}' : ENCODED;
  const httpTarget = { uri: `https://hooks.example/${value}`, httpMethod: 'POST', headers: { 'X-Team': value }, body };
  const metadata = { items: [item('startup-script', `#!/bin/sh\njoin ${value}\n`)] };
  return [
    NETWORK,
    service({ UPSTREAM: value, MODE: 'fast' }, { args: ['serve', '--peer', value, `--hook=${value}`] }),
    google('job', 'cloudscheduler.jobs.ensure', {
      name: `${PROJECT}/locations/europe-west1/jobs/ping`,
      schedule: '0 6 * * *',
      httpTarget,
    }),
    google(
      'machine',
      'compute.instances.ensure',
      { name: `${PROJECT}/${ZONE}/instances/app`, ...MACHINE, metadata },
      { protect: false },
    ),
    google('item', 'compute.projects.metadata.ensure', { project: 'acme-logs', ...item('peer', value) }),
    google('bucket', 'storage.buckets.ensure', { name: 'acme-site', project: 'acme-logs', location: 'EU' }),
    google('object', 'storage.buckets.objects.ensure', {
      bucket: 'acme-site',
      name: 'peer.txt',
      content: `peer ${value}`,
    }),
  ];
}
const WITH_SECRETS = ['web', 'job', 'machine', 'item', 'object'];

async function openLogged(now: readonly Step[] = stepsWith(MARKED)) {
  const watched = await openWatched();
  const { cloud, write, run, plan } = watched;
  write(stepsWith(OLD_VALUE));
  const first = await plan();
  expect(first.digest, JSON.stringify(first.diagnostics)).toBeTypeOf('string');
  expectExit(await run('apply', 'playbook.yaml', '--confirm', first.digest), 0);
  const urns: string[] = first.steps.map(({ urn }: { urn: string }) => urn);
  rmSync(join(cloud.folder, '.infra/plans'), { recursive: true });
  const oldRows = cloud.readText(LOG);
  write(now);
  /** Each line's output that shows an old value, and each such file. */
  const leaksOf = async (lines: readonly string[], env = watched.env) => {
    const found: Record<string, string> = {};
    for (const line of lines) {
      const { code, stdout, stderr } = await cloud.run(line.split(' '), env);
      expect(code, `${line}: ${stdout}${stderr}`).toBeLessThan(3);
      found[line] = stdout + stderr;
    }
    const files = {
      ...filesBelow(cloud.folder, [join(cloud.folder, LOG)]),
      [LOG]: cloud.readText(LOG).slice(oldRows.length),
    };
    return Object.entries({ ...found, ...files }).flatMap(([where, text]) =>
      (SHOWN.exec(text) ?? []).slice(0, 1).map((around) => `${where}: ${around}`),
    );
  };
  return { ...watched, urns, leaksOf };
}

const inFormats = (lines: readonly string[], formats = ['human', 'json']) =>
  lines.flatMap((line) => formats.map((format) => `${line} -v --format ${format}`));
const READER = (endpoint: string) => `--credential reader --endpoint ${endpoint}`;

const WITH_PLAYBOOK = [
  ...inFormats(['plan playbook.yaml', 'drift playbook.yaml'], ['human', 'json', 'ndjson', 'markdown', 'html']),
  ...inFormats(['destroy playbook.yaml', 'orphans playbook.yaml', 'plan playbook.yaml --prune']),
  'plan playbook.yaml --record recording.json',
];

function fromLog(urns: readonly string[], endpoint: string): readonly string[] {
  return inFormats([
    'log show',
    'log owned',
    'history',
    `drift ${READER(endpoint)}`,
    ...urns.flatMap((urn) => [`why ${urn}`, `show ${urn} ${READER(endpoint)}`]),
  ]);
}

interface Warned {
  readonly address: string;
  readonly diagnostics: readonly { readonly code: string; readonly detail: string; readonly hint: string }[];
}

function warningsIn({ steps }: { readonly steps: readonly Warned[] }) {
  return Object.fromEntries(
    steps.flatMap(({ address, diagnostics }) =>
      diagnostics.flatMap((found) => (found.code === 'SECRET_IN_LOG' ? [[address, found] as const] : [])),
    ),
  );
}

describe('an unchanged value that is secret now', () => {
  it('is a warning until the next apply, which sends nothing', async () => {
    const { cloud, plan, run, expectClean } = await openLogged();
    const planned = await plan();
    const warnings = warningsIn(planned);
    expect(Object.keys(warnings).sort()).toEqual(WITH_SECRETS.toSorted());
    expect(warnings['web']?.hint).toMatch(/^Rotate it.* list PLAIN under public_env/);
    const sent = cloud.writes.length;
    expectExit(await run('apply', 'playbook.yaml', '--confirm', planned.digest), 0);
    expect(cloud.writes.slice(sent)).toEqual([]);
    expect(warningsIn(await plan())).toEqual({});
    await expectClean();
  });

  it('is in no report before that apply', async () => {
    const { cloud, urns, leaksOf } = await openLogged();
    expect(await leaksOf([...WITH_PLAYBOOK, ...fromLog(urns, cloud.emulator.url)])).toEqual([]);
  });

  it('is in no later report, even without the variable', async () => {
    const { cloud, urns, plan, leaksOf } = await openLogged();
    const apply = `apply playbook.yaml --confirm ${(await plan()).digest} -v --out json=applied.json`;
    expect(await leaksOf([apply, ...WITH_PLAYBOOK])).toEqual([]);
    expect(await leaksOf(fromLog(urns, cloud.emulator.url), {})).toEqual([]);
  });
});

it('a rotated value is sent, and no report has the old one', async () => {
  const { env, plan, leaksOf, liveVariables } = await openLogged();
  env['PLAIN'] = 'another-long-value';
  expect(await leaksOf(WITH_PLAYBOOK)).toEqual([]);
  expect(await leaksOf([`apply playbook.yaml --confirm ${(await plan()).digest} -v --out json=applied.json`])).toEqual(
    [],
  );
  expect(await liveVariables()).toMatchObject({ UPSTREAM: 'another-long-value' });
});

it("no report has a secret variable's value from a step that has left the playbook", async () => {
  const { plan, run, leaksOf } = await openLogged([NETWORK, ...stepsWith('').filter(({ step }) => step === 'bucket')]);
  const refusal = await run('plan', 'playbook.yaml', '-v');
  expect(refusal.text).toContain('MIX_UP');
  expect(refusal.text).not.toMatch(SHOWN);
  const lines = WITH_PLAYBOOK.map((line) => (/^plan (?!.*--prune)/.test(line) ? `${line} --no-prune` : line));
  expect(await leaksOf(lines)).toEqual([]);
  const { digest } = await plan('--prune');
  expect(await leaksOf([`apply playbook.yaml --prune --confirm ${digest} -v --out json=applied.json`])).toEqual([]);
});

it('the warning offers public_env only for a variable', async () => {
  const { plan } = await openLogged([service({ UPSTREAM: `{{ '${OLD_VALUE}' | secret }}` })]);
  expect(warningsIn(await plan('--no-prune'))['web']).toMatchObject({
    detail: expect.stringContaining('env[UPSTREAM].value'),
    hint: expect.not.stringContaining('public_env'),
  });
});

it('the warning also ends for a step that only adopts', async () => {
  const { cloud, plan, run } = await openLogged();
  const adopting = ['--reconcile', 'adopt'];
  const planned = await plan(...adopting);
  expect(Object.keys(warningsIn(planned))).toHaveLength(WITH_SECRETS.length);
  const logged = cloud.readText(LOG).length;
  expectExit(await run('apply', 'playbook.yaml', ...adopting, '--confirm', planned.digest), 0);
  expect(warningsIn(await plan(...adopting))).toEqual({});
  expect(cloud.readText(LOG).slice(logged)).not.toMatch(SHOWN);
});

it("a literal that contains a secret variable's value stays in its step's review", async () => {
  const { plan, expectClean, watchedJson } = await openLogged(stepsWith(OLD_VALUE));
  await expectClean();
  expect(warningsIn(await plan())).toEqual({});
  expect(JSON.stringify(await watchedJson('drift', 'playbook.yaml'))).not.toContain('SECRET_NOT_COMPARED');
});

it('an argument that moves aside for a new secret is no warning', async () => {
  const args = ['serve', '{{ env.DB_PASSWORD }}', '--peer', OLD_VALUE, `--hook=${OLD_VALUE}`];
  const { plan } = await openLogged([service({ UPSTREAM: OLD_VALUE }, { args })]);
  expect(warningsIn(await plan('--no-prune'))).toEqual({});
});
