import { describe, expect, test } from 'vitest';
import { expectExit, ORG } from '../../support/cloud/google.ts';
import { folder, google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { errorsOf } from '../../support/scenes/language.ts';
import { CANARY, GENERATED, openWatched, service } from '../../support/scenes/secrets.ts';

test('a hidden environment variable says how to expose it', async () => {
  expect(await errorsOf({ steps: [folder('f', { parent: ORG, display_name: '{{ env.TEAM }}' })] })).toContain(
    'expose_env',
  );
});

const CONFIG = '.config/infra/config.yaml';
const ACCOUNT = google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', name: 'runner' });
const topic = (input: object, beside = {}) =>
  google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders`, ...input }, {}, beside);

async function withLists(lists: string, variables: Record<string, string> = { PLAIN: CANARY }) {
  const scene = await openWatched();
  scene.cloud.writeText(CONFIG, lists);
  Object.assign(scene.env, variables);
  return scene;
}

describe('an unmarked variable', () => {
  test.each([
    ['an image', [service({}, { image: 'shop/app:{{ env.PLAIN }}' })], 'no review would see this setting'],
    ['a label', [topic({ labels: { team: '{{ env.PLAIN }}' } })], 'no review would see this setting'],
    ['a name', [topic({ name: `${PROJECT}/topics/{{ env.PLAIN }}` })], 'no review would see this setting'],
    ['an image beside a secret', [service({}, { image: '{{ env.DB_PASSWORD }}{{ env.PLAIN }}' })], 'env.PLAIN in'],
    ['default', [service({ MODE: "{{ env.PLAIN | default('a') }}" })], 'under `default`'],
    ['default, by a key', [service({ MODE: "{{ env['PL' ~ 'AIN'] | default('a') }}" })], 'under `default`'],
    ['is defined', [topic({}, { when: 'env.PLAIN is defined' })], 'under `default`'],
    [
      'default, after a result',
      [ACCOUNT, service({ MODE: "{{ steps.account.resource.uniqueId | upper }}{{ env.PLAIN | default('a') }}" })],
      'under `default`',
    ],
    ['a condition', [topic({}, { when: "env.PLAIN == 'a'" })], "can't use the secret"],
    [
      "a list's condition",
      [service({}, { args: [{ $when: '{{ env.PLAIN }}', $value: 'a' }] })],
      "can't use the secret",
    ],
    ['a string with a payload', [...GENERATED, service({ DB: '{{ steps.made.value }}@{{ env.PLAIN }}' })], 'no plan'],
  ])('is refused in %s, with or without its value, and works once it is public', async (_, steps, why) => {
    const { cloud, env, write, run, leaks } = await withLists('expose_env: [PLAIN, DB_PASSWORD]');
    write(steps);
    const refusals = [await run('plan', 'playbook.yaml'), await run('validate', 'playbook.yaml')];
    const withoutValue = await cloud.run(['validate', 'playbook.yaml']);
    for (const refused of [...refusals, withoutValue]) {
      expectExit(refused, 3);
      expect(refused.stderr.replace(/\s+/g, ' ')).toContain(why);
      expect(refused.stderr.replace(/\s+/g, ' ')).toContain('if PLAIN is no secret, add it to public_env in');
    }
    expect(leaks()).toEqual([]);
    cloud.writeText(CONFIG, 'expose_env: [PLAIN, DB_PASSWORD]\npublic_env: [PLAIN]');
    env['PLAIN'] = 'shop';
    expectExit(await run('plan', 'playbook.yaml'), 0);
  });

  test.each([
    ['the filter', [service({}, { image: 'app:{{ env.PLAIN | secret }}' })], {}],
    ['the filter after default', [service({}, { image: "app:{{ env.PLAIN | default('a') | secret }}" })], {}],
    [
      'the filter on a variable',
      [service({}, { image: 'app:{{ workload.tag | secret }}' })],
      { tag: '{{ env.PLAIN }}' },
    ],
    [
      'a later secret field',
      [topic({ labels: { a: '{{ env.PLAIN }}' } }), service({ API_TOKEN: '{{ env.PLAIN }}' })],
      {},
    ],
    ['a secret field with default', [service({ API_TOKEN: "{{ env.PLAIN | default('a') }}" })], {}],
    ["a variable's key", [service({}, { image: 'app:{{ workload.password }}' })], { password: '{{ env.PLAIN }}' }],
  ])('is marked by %s, and then hidden in any field', async (_, steps, workload) => {
    const { write, run, leaks } = await withLists('expose_env: [PLAIN]');
    write(steps, workload);
    const planned = await run('plan', 'playbook.yaml');
    expectExit(planned, 0);
    expect(planned.text).toContain('***redacted***');
    expect(planned.text).not.toContain('public_env');
    expect(leaks()).toEqual([]);
  });

  test('is refused if it is empty', async () => {
    const { write, run } = await withLists('expose_env: [PLAIN]', { PLAIN: '' });
    write([service({ MODE: '{{ env.PLAIN }}' })]);
    for (const verb of ['plan', 'validate']) {
      const refused = await run(verb, 'playbook.yaml');
      expectExit(refused, 3);
      expect(refused.text).toMatch(/is a secret, and it is empty.*public_env/s);
    }
  });

  test('is not offered the filter in a name, which takes no secret', async () => {
    const { write, run } = await withLists('expose_env: [PLAIN]');
    write([topic({ name: `${PROJECT}/topics/{{ env.PLAIN }}` })]);
    expect((await run('plan', 'playbook.yaml')).text).toMatch(/public_env(?!.*secret }})/s);
  });

  test('has its name in the plan, which says once that the digest does not cover it', async () => {
    const { write, run, applyWatched, liveVariables, leaks } = await withLists('expose_env: [PLAIN, DB_PASSWORD]');
    const variables = { HOOK: '{{ env.PLAIN }}', BOTH: '{{ env.PLAIN }} and {{ env.DB_PASSWORD }}' };
    write([
      service({ ...variables, URL: 'db://app:written@{{ env.PLAIN }}' }, { args: ['run --safe {{ env.PLAIN }}'] }),
    ]);
    for (const format of ['text', 'markdown', 'json']) {
      const { text } = await run('plan', 'playbook.yaml', ...(format === 'text' ? [] : ['--format', format]));
      expect(text).toContain('run --safe {{ env.PLAIN }}');
      expect(text).not.toMatch(/ and \{\{|written/);
      expect(text.match(/does not cover the value of env.PLAIN/g)).toHaveLength(1);
      expect(text).toMatch(/VALUES(_|&#95;)NOT(_|&#95;)COVERED.*public(_|&#95;)env/s);
    }
    await applyWatched();
    expect(await liveVariables()).toMatchObject({ HOOK: CANARY });
    expect((await run('plan', 'playbook.yaml')).text).not.toContain('VALUES_NOT_COVERED');
    write([service({ ...variables, ADDED: 'x-{{ env.PLAIN }}' }, { args: ['run --wipe {{ env.PLAIN }}'] })]);
    expect((await run('plan', 'playbook.yaml')).text).toMatch(/x-\{\{ env.PLAIN }}.*run --wipe \{\{ env.PLAIN }}/s);
    expect(leaks()).toEqual([]);
  });
});

describe('a public variable', () => {
  test.each([
    ['public_env: [TAG]', 'TAG'],
    ['public_env: [CACHE_TOKEN]', 'CACHE_TOKEN'],
    ['expose_env: [GITHUB_SHA]', 'GITHUB_SHA'],
    ['expose_env: [CI_COMMIT_TAG]', 'CI_COMMIT_TAG'],
  ])('under %s is shown, and the digest covers it', async (lists, name) => {
    const { env, write, run, plan } = await withLists(lists, { [name]: 'v17' });
    write([service({}, { image: `shop/app:{{ env.${name} | default('none') }}` })]);
    expect((await run('plan', 'playbook.yaml')).text).toContain('shop/app:v17');
    const { digest } = await plan();
    env[name] = 'v18';
    expect((await plan()).digest).not.toBe(digest);
  });

  test("of a forge can't be read unless a list has it", async () => {
    const { write, run } = await withLists('expose_env: [PLAIN]', { GITHUB_SHA: 'abc' });
    write([service({ RELEASE: '{{ env.GITHUB_SHA }}' })]);
    expect((await run('plan', 'playbook.yaml')).text).toContain('list GITHUB_SHA under expose_env in');
  });

  test.each([
    ['the filter', CANARY, { A: '{{ env.PLAIN | secret }}' }],
    ['a secret field', CANARY, { A: '{{ env.PLAIN }}', API_TOKEN: '{{ env.PLAIN }}' }],
    ['its form', `postgres://app:${CANARY}@db`, { A: "{{ env.PLAIN | replace(':', ' ') }}" }],
  ])('becomes secret by %s', async (_, value, variables) => {
    const { write, applyWatched, leaks } = await withLists('public_env: [PLAIN]', { PLAIN: value });
    write([service(variables)]);
    await applyWatched();
    expect(leaks()).toEqual([]);
  });

  test.each(['infra.yaml', 'playbook.yaml'])("can't be listed in %s", async (file) => {
    const { cloud, write, run } = await withLists('expose_env: [PLAIN]');
    write([service({ A: '{{ env.PLAIN }}' })]);
    cloud.writeText(file, `${file === 'playbook.yaml' ? cloud.readText(file) : ''}public_env: [PLAIN]\n`);
    const ended = await run('plan', 'playbook.yaml');
    expectExit(ended, 3);
    expect(ended.text).not.toContain(CANARY);
  });
});

test.each([
  ['public_env: [PLAIN]', 'expose_env: [PLAIN]', []],
  ['expose_env: [PLAIN]', 'public_env: [PLAIN]', []],
  ['public_env: [PLAIN]', 'expose_env: [PLAIN]', ['--no-save']],
])('after a plan under %s, an apply under %s is stale, and names public_env (%j)', async (ofPlan, ofApply, flags) => {
  const { cloud, write, plan, run } = await withLists(ofPlan, { PLAIN: 'debug' });
  write([service({ LEVEL: '{{ env.PLAIN }}' })]);
  const { digest } = await plan(...flags);
  cloud.writeText(CONFIG, ofApply);
  const refused = await run('apply', 'playbook.yaml', '--confirm', digest);
  expectExit(refused, 5);
  expect(refused.text.replace(/\s+/g, ' ')).toContain('need the same public_env for env.PLAIN');
});

test('a --set is stored if the plan shows it beside an unmarked variable', async () => {
  const { write, plan, run } = await withLists('expose_env: [PLAIN]');
  write([service({ COMMAND: 'run {{ workload.tag }} {{ env.PLAIN }}' })]);
  expectExit(await run('apply', '--confirm', (await plan('--set', 'tag=v2')).digest), 0);
});

test('reports work without a variable that only the form of its value marks', async () => {
  const { cloud, write, applyWatched } = await withLists('expose_env: [PLAIN]', { PLAIN: `db://app:${CANARY}@db` });
  write([service({}, { workingDir: '{{ env.PLAIN }}' })]);
  await applyWatched();
  for (const verb of ['drift', 'orphans', 'destroy']) expectExit(await cloud.run([verb, 'playbook.yaml']), 0);
});

test("an unmarked variable may stand in the path of an uptime check's URL", async () => {
  const { write, run } = await withLists('expose_env: [PLAIN]');
  const monitoredResource = { type: 'uptime_url', labels: { host: 'shop.example' } };
  const input = { project: 'acme-logs', displayName: 'Up', monitoredResource, httpCheck: { path: '/{{ env.PLAIN }}' } };
  write([google('check', 'monitoring.uptimeCheckConfigs.ensure', { ...input, timeout: '10s' })]);
  expect((await run('plan', 'playbook.yaml')).text).toContain('path: "/{{ env.PLAIN }}"');
});
