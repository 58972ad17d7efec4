import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { FILTERS } from '../../../src/playbook/template/filters.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { CANARY, container, openWatched, SERVICE, SERVICE_URN, service } from '../../support/scenes/secrets.ts';

const FORMATS = ['human', 'json', 'ndjson'];

it('lets the canary through no filter, as operand or argument, and through no error', async () => {
  const { run, write, leaks } = await openWatched();
  write([service({})], { pairs: [{ name: 'a', value: '{{ env.DB_PASSWORD }}' }] });
  const secret = 'env.DB_PASSWORD';
  const operands = [
    secret,
    `[${secret}]`,
    `[[${secret}, 1]]`,
    `{'a': ${secret}}`,
    'workload.pairs',
    "['a', 'b']",
    "'a'",
  ];
  const calls = ['', `(${secret})`, `('a', ${secret})`, "(attribute='value')", `(attribute=${secret})`];
  const expressions = [...FILTERS.keys(), 'default', 'secret', 'render'].flatMap((filter) =>
    operands.flatMap((operand) => calls.map((call) => `${operand} | ${filter}${call}`)),
  );
  expressions.push(
    ...operands.flatMap((operand) => [`${operand}[0:]`, `${operand}[:${secret}]`, `range(${operand})`]),
    ...['s', 's | int', 's | fromjson', 's.x', '{s: 1}'].map(
      (inner) => `'a {{ ${inner} }}' | render({'s': ${secret}})`,
    ),
    `('{{ ' ~ ${secret}) | render`,
    `{'a': {'b': 1}} | combine({'a': {'c': ${secret}}}, recursive=true) | toyaml`,
    `${secret} | b64encode | b64decode`,
    `'a' | regex_replace('(' ~ ${secret})`,
    `'%s' | format(${secret})`,
    `[{'key': ${secret}, 'value': 1}] | items2dict`,
    `[{'a': 1}] | selectattr(${secret})`,
    `${secret}[0]`,
  );
  const { stdout } = await run('console', 'playbook.yaml', ...expressions, `workload[${secret}]`, `{${secret}: 1}`);
  expect(stdout).toContain('***redacted***');
  expect(leaks()).toEqual([]);
});

it('follows the canary through $loop, $when, omit and a rendered file', async () => {
  const { cloud, env, run, applyWatched, write, liveVariables, leaks } = await openWatched();
  const variables = [
    '{{ env.UNSET | default(omit) }}',
    { $when: 'env.UNSET is defined', $value: { name: 'UNSET', value: '{{ env.UNSET }}' } },
    {
      $loop: { in: { DSN: "{{ files.dsn | render({'word': env.DB_PASSWORD}) }}", MODE: 'fast' }, iterator: 'one' },
      $value: { name: '{{ iter.one.key }}', value: '{{ iter.one.value }}' },
    },
    { name: 'API_KEY', value: '{{ env.PLAIN }}' },
    { name: 'COPY', value: '{{ env.PLAIN }}' },
  ];
  cloud.writeText('dsn.txt', 'app:{{ word }}@db');
  write([service({}, { env: variables })]);
  cloud.writeText('playbook.yaml', yamlText({ ...parse(cloud.readText('playbook.yaml')), files: { dsn: 'dsn.txt' } }));
  expect((await run('plan', 'playbook.yaml', '--format', 'json')).text).toContain('fast');
  await applyWatched();
  expect(await liveVariables()).toEqual({
    DSN: `app:${env['DB_PASSWORD']}@db`,
    MODE: 'fast',
    API_KEY: env['PLAIN'],
    COPY: env['PLAIN'],
  });
  expect(leaks()).toEqual([]);
});

it.each([
  ['--set', `db_password=${CANARY}`, { DSN: 'x {{ workload.db_password }}' }],
  ['--set', `word=${CANARY}`, { API_KEY: '{{ workload.word }}' }],
  ['--set', `word=${CANARY}`, { DSN: '{{ workload.word | secret }}' }],
  ['--workload', 'prod.yaml', { API_KEY: '{{ workload.word }}' }],
])('stores and repeats no secret of %s %s in %j', async (flag, value, variables) => {
  const { cloud, run, write, applyWatched, liveVariables, leaks } = await openWatched();
  cloud.writeText('prod.yaml', `word: ${CANARY}`);
  write([service(variables)]);
  await run('plan', 'playbook.yaml', flag, value);
  await applyWatched(flag, value);
  expect(JSON.stringify(await liveVariables())).toContain(CANARY);
  expect(leaks()).toEqual(['prod.yaml']);
});

it('does not quote a malformed --set of a secret', async () => {
  const { run, write, leaks } = await openWatched();
  write([service({})]);
  expect((await run('plan', 'playbook.yaml', '--set', `db_password=@${CANARY}`)).text).toContain('not valid YAML');
  expect(leaks()).toEqual([]);
});

it("hides other people's secrets in a diff, an import and a refusal", async () => {
  const { cloud, run, plan, write, applyWatched, api, leaks } = await openWatched();
  write([service({ MODE: 'a' })]);
  await applyWatched();
  await api('PATCH', {
    template: { containers: [container({ MODE: 'b', STRIPE_SECRET: CANARY }, { args: [`--api-key=${CANARY}`] })] },
  });
  expect((await run('plan', 'playbook.yaml')).text).toContain('STRIPE_SECRET');
  const imported = await run(
    'import',
    '--provider',
    'google',
    '--from',
    PROJECT,
    '--credential',
    'reader',
    '--kind',
    'run.services',
    '--endpoint',
    cloud.emulator.url,
  );
  expect(imported.text).toContain('env[STRIPE_SECRET].value is secret');
  const body = { error: { code: 400, message: `Bad argument ${CANARY}` } };
  cloud.emulator.addFault({ method: 'PATCH', action: { kind: 'respond', status: 400, body } });
  expect((await run('apply', '--confirm', (await plan()).digest)).text).toMatch(/Bad argument\s+\*{3}redacted/);
  expect(leaks()).toEqual([]);
});

it('hides a dropped secret, also after later facts', async () => {
  const { run, write, applyWatched, leaks } = await openWatched();
  write([service({}, { workingDir: '{{ env.DB_PASSWORD }}' })]);
  await applyWatched();
  write([service({}, { image: 'shop/app:2' })]);
  await applyWatched('--no-prune');
  expect((await run('plan', 'playbook.yaml')).text).toContain('workingDir');
  await run('drift', 'playbook.yaml', '--format', 'json');
  await applyWatched('--prune');
  expect(leaks()).toEqual([]);
});

it('hides what an older row holds', async () => {
  const { cloud, run, write, applyWatched, leaks } = await openWatched();
  write([service({ OLD_TOKEN: '{{ env.PLAIN }}', DSN: 'x {{ env.DB_PASSWORD }}' })]);
  await applyWatched();
  const containers = [container({ OLD_TOKEN: 'canary-of-last-year', DSN: `x ${CANARY}` })];
  const fact = {
    ...Object(cloud.rows.at(-1)?.['provider_fact']),
    desired: { name: SERVICE, template: { containers } },
  };
  cloud.writeText('old.jsonl', `${JSON.stringify({ provider_fact: fact })}\n`);
  cloud.writeText('new.jsonl', '');
  const logs = ['--eventlog', 'new.jsonl', '--read-eventlog', 'old.jsonl'];
  const verbs = [
    ['log', 'show'],
    ['why', SERVICE_URN],
    ['plan', 'playbook.yaml'],
    ['drift', 'playbook.yaml'],
    ['destroy', 'playbook.yaml'],
  ];
  for (const argv of verbs)
    for (const format of FORMATS)
      expect((await run(...argv, ...logs, '--format', format, '-v')).text).toContain('services/web');
  expect(leaks()).toEqual(['old.jsonl']);
});

it.each([
  `{ name: DB_PASSWORD, value:${CANARY} }`,
  `{ name: DB_PASSWORD, value ${CANARY} }`,
  `{ name: DB_PASSWORD, value: a,${CANARY} }`,
  `{ DB_PASSWORD:${CANARY} }`,
])('quotes no secret that a slip has made a key: %s', async (variable) => {
  const { cloud, run, leaks } = await openWatched();
  const input = `{ name: ${SERVICE}, template: { containers: [{ image: web, env: [${variable}] }] } }`;
  const step = `{ step: web, action: google.run.services.ensure, input: ${input} }`;
  cloud.writeText('playbook.yaml', `apiVersion: infra/v1\nmetadata: { name: shop }\nworkflow:\n  - ${step}\n`);
  expect((await run('plan', 'playbook.yaml', '--offline')).text).toContain('YAML_INVALID');
  expect(leaks()).toEqual(['playbook.yaml']);
});
