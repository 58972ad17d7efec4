import { describe, expect, test } from 'vitest';
import { objectsAt } from '../../../src/emulator/json.ts';
import { openInstance } from '../../../src/library/instance.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { expectExit } from '../../support/cloud/google.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { openStacks, topic } from '../../support/cloud/stacks.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { declareServices, openYcWithKnobs, theOne } from '../../support/yandex-services/steps.ts';

const CONFIG = '.config/infra/config.yaml';
const DATA = '{{ env.VENDOR }}';
const VALUE = 'madeup-4f9a1c';
const GIVEN = { VENDOR: VALUE };
const SECRET = 'projects/acme-dev/secrets/vendor';

interface Declared {
  readonly data?: string;
  readonly revision?: number;
  /** The name of a resource that is written after the version. */
  readonly later?: string;
  readonly outputs?: object;
}

/** A secret with a version from the variable. */
interface Vault {
  readonly cloud: AnyCloud;
  declare(declared?: Declared): void;
  /** The values that the cloud has got, oldest first. */
  values(): readonly string[];
  refuseOnce(what: 'version' | 'later'): void;
}

const secretSteps = (data: string, revision = 1) => [
  {
    step: 'secret',
    action: 'google.secretmanager.secrets.ensure',
    input: { name: SECRET, replication: { automatic: {} } },
  },
  {
    step: 'version',
    action: 'google.secretmanager.secrets.versions.ensure',
    revision,
    input: { secret: '{{ steps.secret.resource.name }}', data },
  },
];

async function openGoogle(): Promise<Vault> {
  const { cloud } = await openStacks();
  cloud.writeText(CONFIG, 'expose_env: [VENDOR]\n');
  cloud.writeText('infra.yaml', 'stack: shop\n');
  const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'no' } };
  return {
    cloud,
    declare({ data = DATA, revision, later, outputs } = {}) {
      const workflow = [...secretSteps(data, revision), ...(later ? [topic(later, { depends_on: ['version'] })] : [])];
      const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults: cloud.defaults, workflow };
      cloud.writeText('playbook.yaml', yamlText({ ...playbook, ...(outputs && { outputs }) }));
    },
    values: () =>
      cloud.emulator.requests
        .filter(({ path }) => path.endsWith(':addVersion'))
        .map((request) => atob((request.body as { payload: { data: string } }).payload.data)),
    refuseOnce(what) {
      const request = what === 'version' ? { path: ':addVersion' } : { path: '/topics/', method: 'PUT' };
      cloud.emulator.addFault({ ...request, nth: 1, action: { kind: 'respond', status: 400, body } });
    },
  };
}

async function openYandex(inputOf = (data: string): object => ({ key: 'api', data })): Promise<Vault> {
  const cloud = await openYcWithKnobs();
  cloud.writeText(CONFIG, `${cloud.readText(CONFIG)}expose_env: [VENDOR]\n`);
  return {
    cloud,
    declare: ({ data = DATA, revision = 1, later, outputs } = {}) =>
      declareServices(
        cloud,
        {
          secret: ['lockbox.secret', { name: 'vendor' }, { protect: false }],
          version: ['lockbox.version', { lockbox_dependency: 'secret', ...inputOf(data) }, { revision }],
          ...(later && { later: ['vpc.network', { name: later }, { depends_on: ['version'] }] }),
        },
        { outputs },
      ),
    values: () =>
      (theOne(cloud, 'lockbox secret').parts['versions'] ?? []).flatMap((version) =>
        objectsAt(version, 'entries').flatMap((entry) => (entry['key'] === 'api' ? String(entry['text_value']) : [])),
      ),
    refuseOnce(what) {
      const match = what === 'version' ? 'lockbox secret add-version' : 'vpc network create';
      cloud.fake.addFaults({ match, nth: 1, action: { kind: 'fail', failure: 'unknown_flag' } });
    },
  };
}

async function runWith(cloud: AnyCloud, line: string, env: Record<string, string> = {}) {
  const { code, stdout } = await cloud.run([...line.split(' '), '--format', 'json'], env);
  const document = JSON.parse(stdout);
  const diagnostics: { code: string; severity: string; detail: string }[] = document.diagnostics;
  return {
    code,
    stdout,
    digest: document.digest,
    missing: diagnostics.filter((one) => one.code === 'PAYLOAD_MISSING'),
  };
}

/** The apply of a plan that was made without the variable. */
async function applying(cloud: AnyCloud, selection = 'playbook.yaml'): Promise<string> {
  return `apply ${selection} --confirm ${await cloud.digestOf(`apply ${selection}`)}`;
}

async function expectRefused(cloud: AnyCloud, line: string, env: Record<string, string> = {}): Promise<void> {
  const records = () => cloud.rows.filter(({ type }) => !String(type).includes('lease'));
  const writes = () => cloud.writes.filter((one) => !one.endsWith('list-versions'));
  const before = [records(), writes()];
  expect(await runWith(cloud, line, env)).toMatchObject({ code: 3, missing: [{ severity: 'error' }] });
  expect([records(), writes()]).toEqual(before);
}

const warning = (words: string) => [{ severity: 'warning', detail: expect.stringContaining(words) }];

describe.each([
  ['Secret Manager', openGoogle],
  ['Lockbox', () => openYandex()],
  [
    'Lockbox with entries',
    () =>
      openYandex((data) => ({
        entries: [
          { key: 'own', generate: {} },
          { key: 'api', data },
        ],
      })),
  ],
])('%s', (_, open) => {
  test('a plan has one digest with and without the variable, and says how it is missing', async () => {
    const { cloud, declare } = await open();
    declare();
    const plan = (env = {}, flag = '') => runWith(cloud, `plan playbook.yaml${flag}`, env);
    const { digest, missing, stdout } = await plan(GIVEN);
    expect([digest, missing, stdout]).toEqual([expect.any(String), [], expect.not.stringContaining(VALUE)]);
    expect(await plan()).toMatchObject({ code: 0, digest, missing: warning('is not set') });
    expect(await plan({ VENDOR: ' ' })).toMatchObject({ code: 0, digest, missing: warning('is empty') });
    expect(await plan({}, ' --offline')).toMatchObject({ code: 0, missing: warning('is not set') });
    expect(await plan(GIVEN, ' --untrusted')).toMatchObject({ code: 0, missing: warning('--untrusted hides') });
    cloud.writeText(CONFIG, cloud.readText(CONFIG).replace('[VENDOR]', '[]'));
    expect(await plan(GIVEN)).toMatchObject({ code: 0, digest, missing: warning('not under expose_env') });
  });

  test('only an apply that adds a version needs the variable', async () => {
    const { cloud, declare, values } = await open();
    declare();
    const first = await applying(cloud);
    await expectRefused(cloud, first);
    await expectRefused(cloud, first, { VENDOR: '' });
    expect(await runWith(cloud, first, GIVEN)).toMatchObject({ code: 0 });
    expect(await runWith(cloud, 'plan playbook.yaml --detailed-exitcode')).toMatchObject({ code: 0, missing: [] });

    declare({ later: 'later' });
    expect(await runWith(cloud, await applying(cloud))).toMatchObject({ code: 0, missing: [] });
    declare({ later: 'later', revision: 2 });
    await expectRefused(cloud, await applying(cloud));
    for (const flags of ['--exclude version', '--reconcile report'])
      expect(await runWith(cloud, `plan playbook.yaml ${flags}`), flags).toMatchObject({ code: 0, missing: [] });
    expect(values()).toEqual([VALUE]);
  });

  test.each([
    ['version', true],
    ['later', false],
  ] as const)('an apply that failed at the step %s is resumed', async (step, needsVariable) => {
    const { cloud, declare, values, refuseOnce } = await open();
    declare({ later: 'later' });
    await cloud.applied('--target', 'secret');
    const line = await applying(cloud, 'playbook.yaml --no-rollback');
    refuseOnce(step);
    expect((await runWith(cloud, line, GIVEN)).code).not.toBe(0);
    if (needsVariable) await expectRefused(cloud, line);
    expect(await runWith(cloud, line, needsVariable ? GIVEN : {})).toMatchObject({ code: 0 });
    expect(new Set(values())).toEqual(new Set([VALUE]));
  });

  test.each([
    ['in a longer template', { data: '{{ env.VENDOR | trim }}' }],
    ['that something else reads too', { outputs: { other: DATA } }],
    ['that something else could do without', { outputs: { other: "{{ env.VENDOR | default('x') }}" } }],
  ])('a plan still needs a variable %s', async (_, declared) => {
    const { cloud, declare } = await open();
    declare(declared);
    const { code, stdout } = await runWith(cloud, 'plan playbook.yaml');
    expect([code, stdout]).toEqual([3, expect.stringContaining('env.VENDOR is not set')]);
  });
});

test('exec needs the variable before its first step', async () => {
  const { cloud, declare } = await openGoogle();
  declare();
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('reconcile: enforce', 'dry_run: false'));
  const { code, stdout, stderr } = await cloud.run(['exec', 'playbook.yaml']);
  expect([code, stdout + stderr, cloud.writes]).toEqual([3, expect.stringContaining('env.VENDOR is not set'), []]);
});

test('a rollback without the variable leaves the version alone, and one that undid it makes the variable needed again', async () => {
  const { cloud, declare, values, refuseOnce } = await openYandex();
  declare({ later: 'later' });
  const line = await applying(cloud);
  refuseOnce('later');
  expect((await runWith(cloud, line, GIVEN)).stdout).toContain('"outcome": "rolled_back"');
  await expectRefused(cloud, await applying(cloud));

  declare();
  await runWith(cloud, await applying(cloud), GIVEN);
  declare({ later: 'later' });
  const playbook = JSON.parse(cloud.readText('playbook.yaml'));
  playbook.workflow.push({ step: 'account', action: 'yandex.iam.service_account.ensure', input: { name: 'app' } });
  playbook.workflow[2].depends_on.push('account');
  cloud.writeText('playbook.yaml', JSON.stringify(playbook));
  refuseOnce('later');
  expect((await runWith(cloud, await applying(cloud))).stdout).toContain('"outcome": "rolled_back"');
  expect(values()).toEqual([VALUE]);
});

test('a killed apply is not settled by a run that is refused', async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  cloud.writeText(CONFIG, 'expose_env: [VENDOR]\n');
  stacks.writeWorkflow(secretSteps(DATA));
  const line = await applying(cloud, '--stack dev');
  cloud.emulator.addFault({ path: ':addVersion', nth: 1, action: { kind: 'respond', status: 400, body: 'no' } });
  await runWith(cloud, line, GIVEN);
  stacks.cutAfterCreateIntent();
  await expectRefused(cloud, line);
  expect(await runWith(cloud, line, GIVEN)).toMatchObject({ code: 0 });
});

test("one stack's missing variable stops all stacks of the run", async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  cloud.writeText(CONFIG, 'expose_env: [VENDOR]\n');
  const layout = 'base: { playbooks: [base.yaml] }, app: { playbooks: [app.yaml], needs: [base] }';
  cloud.writeText('infra.yaml', `stacks: { ${layout} }\n`);
  stacks.writeWorkflow([topic('first')], { outputs: { team: 'blue' } }, 'base.yaml');
  stacks.writeWorkflow(secretSteps(DATA));
  const line = await applying(cloud, '--all');
  await expectRefused(cloud, line);
  expectExit(await cloud.run(line.split(' '), GIVEN), 0);
});

test('the library plans without the variable, and refuses to apply', async () => {
  const { cloud, declare, values } = await openGoogle();
  declare({ later: 'later' });
  const open = (env = {}) =>
    openInstance(fakeHost({ home: cloud.folder, env: cloud.env(env), uid: process.getuid?.() ?? 0 }), {
      cwd: cloud.folder,
    });
  const infra = await open();
  const { digest: confirm } = await infra.plan({ playbooks: ['playbook.yaml'] });
  await expect(infra.apply({ confirm })).rejects.toMatchObject({ diagnostics: [{ code: 'PAYLOAD_MISSING' }] });
  expect(cloud.writes).toEqual([]);
  await (await open(GIVEN)).apply({ confirm });
  expect(values()).toEqual([VALUE]);
});
