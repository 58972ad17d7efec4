import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { everythingIn, FOLDER, YcCloud } from '../../../support/cloud/yandex.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  stored,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { runnerInside } from '../../../support/yc-inside.ts';
import { WITH_KEY } from '../support/services.ts';

const CANARY = 'canary-9f41c07d2b';
const BY_HAND = 'by-hand-77ac01';

const STEPS = {
  ...only(
    EVERYTHING,
    'net',
    'gateway',
    'routes',
    'sub',
    'account',
    'kms',
    'secret',
    'password',
    'reader',
    'key',
    'pg',
    'owner',
    'container',
  ),
  given: ['lockbox.version', { lockbox_dependency: 'secret', key: 'api', data: '{{ env.CANARY }}' }],
  direct: [
    'postgresql.user',
    { cluster_dependency: 'pg', name: 'direct', password: '{{ env.CANARY }}' },
    { revision: 1 },
  ],
} as const;

test('no secret is in an argument, the environment, an output or a stored file', { timeout: 60_000 }, async () => {
  // Without whoami, a user whose create lost its answer gets its password by an update.
  const plain = await openYcWithKnobs({ services: { unknownCommand: 'iam whoami' } });
  const seen: unknown[] = [];
  const withStdin: string[] = [];
  const cloud = new YcCloud(plain.folder, plain.tools, plain.executable, plain.fake, async (argv, options) => {
    const ended = await infraInside(argv, {
      ...options,
      env: { ...options?.env, CANARY },
      runnerOf: (program) => ({
        run(command, seconds, secret) {
          seen.push(command, program.environment);
          if (secret !== undefined) withStdin.push(command.slice(0, 3).join(' '));
          return runnerInside(program).run(command, seconds, secret);
        },
      }),
    });
    seen.push(ended);
    return ended;
  });
  cloud.writeText('.config/infra/config.yaml', `${cloud.readText('.config/infra/config.yaml')}expose_env: [CANARY]\n`);
  declareServices(cloud, STEPS);
  // An error of yc may quote its input.
  cloud.fake.addFaults({
    match: 'managed-postgresql user create',
    argv: 'direct',
    nth: 1,
    action: { kind: 'exit', when: 'after', stderr: `ERROR: bad ${CANARY}` },
  });
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--verbose']), 0);
  expectExit(await cloud.converge('--verbose'), 7);
  await cloud.applied();
  cloud.fake.change(({ services }) => {
    for (const { parts } of Object.values(services['serverless container'] ?? {}))
      Object.assign(parts['deployments']?.[0]?.['image'] ?? {}, { environment: { DB_HOST: BY_HAND, EXTRA: BY_HAND } });
  });
  for (const format of ['human', 'json', 'markdown']) await cloud.run(['plan', 'playbook.yaml', '--format', format]);
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--record', 'recording.json']), 0);
  expectExit(await cloud.run(['drift', '--credential', 'sandbox']), 2);
  expectExit(await cloud.run(['log', 'show']), 0);

  const entries = objectsAt(theOne(cloud, 'lockbox secret').parts['versions']?.at(-1) ?? {}, 'entries');
  const secrets = entries.filter(({ key }) => key !== 'access_key_id').map((entry) => String(entry['text_value']));
  expect(secrets).toEqual(
    expect.arrayContaining([CANARY, expect.stringMatching(/^YC/), expect.stringMatching(/^\w{32}$/)]),
  );
  const direct = theOne(cloud, 'managed-postgresql cluster').parts['user']?.find(({ name }) => name === 'direct');
  expect(direct?.['password_sha256']).toBe(createHash('sha256').update(CANARY).digest('hex'));
  const everything = JSON.stringify(seen) + everythingIn(cloud.folder);
  expect([...secrets, BY_HAND].filter((secret) => everything.includes(secret))).toEqual([]);
  expect(new Set(withStdin)).toEqual(
    new Set(['lockbox secret add-version', 'managed-postgresql user create', 'managed-postgresql user update']),
  );
});

test.each([
  ['a variable named like a secret', { container: { environment: { DB_PASSWORD: CANARY } } }],
  ['a password in an argument', { container: { args: [`--db-password=${CANARY}`] } }],
  ['a payload in a variable', { container: { environment: { X: '{{ steps.password.value }}' } } }],
  ['a payload in a description', { account: { description: '{{ steps.password.value }}' } }],
])('%s is refused before any command', async (_, edits) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, edited(EVERYTHING, edits));
  const { code, failure, stdout } = await cloud.fail(['plan', 'playbook.yaml']);
  expect([code, failure.diagnostics.map((one) => one.code)]).toEqual([3, ['SECRET_MISPLACED']]);
  expect([stdout.includes(CANARY), cloud.commands]).toEqual([false, []]);
});

test('an import leaves out a container with a secret in its variables', async () => {
  const cloud = await openServices({
    other: ['serverless.container', { name: 'other', image: 'cr.yandex/x/app:1' }],
    app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }],
  });
  const { id = '' } = stored(cloud, 'serverless container')[0] ?? {};
  await cloud.yc(
    'serverless',
    'container',
    'revision',
    'deploy',
    '--container-id',
    id,
    '--image',
    'cr.yandex/x/app:1',
    '--environment',
    `API_TOKEN=${BY_HAND}`,
  );
  const { stdout, stderr } = await cloud.run([
    'import',
    '--no-short',
    '--provider',
    'yandex',
    '--folder',
    FOLDER,
    '--credential',
    'sandbox',
    '--kind',
    'serverless.container',
  ]);
  expect(stdout + stderr).toContain('may hold a secret');
  expect(stdout + stderr).not.toContain(BY_HAND);
});

test('a yc without --password-from-stdin stops the plan', async () => {
  const cloud = await openYcWithKnobs({ version: '1.34.0' });
  declareServices(
    cloud,
    only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'kms', 'secret', 'password', 'pg', 'owner'),
  );
  const { plan } = await cloud.plan();
  expect(plan.steps.find(({ address }) => address === 'owner')).toMatchObject({
    change: 'blocked',
    diagnostics: expect.arrayContaining([
      expect.objectContaining({ detail: expect.stringContaining('yc 1.34.0 is too old: infra needs 1.35.0') }),
    ]),
  });
  expect(writesOf(cloud)).toEqual([]);
});

test("a user's password refuses a literal, and a version's data takes one, as on Google", async () => {
  const cloud = await openYcWithKnobs();
  const password = 'hunter2hunter2';
  declareServices(cloud, { it: ['postgresql.user', { cluster_id: 'c9q1selbstdapcu2l9s7', name: 'app', password }] });
  const { code, stdout, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, cloud.commands]).toEqual([3, []]);
  expect(stderr).toContain('must come from the environment or from a secret version');
  expect(stdout + stderr).not.toContain(password);
  declareServices(cloud, {
    ...only(WITH_KEY, 'secret'),
    it: ['lockbox.version', { lockbox_dependency: 'secret', key: 'a', data: password }],
  });
  expect(await changes(cloud)).toHaveProperty('it', 'create');
});
