import { expect, test } from 'vitest';
import { expectExit, stepAt, TOKEN } from '../../support/cloud/google.ts';
import { google, yamlText } from '../../support/cloud/playbooks.ts';
import { GENERATED, openWatched, service } from '../../support/scenes/secrets.ts';

const OTHERS = [
  google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', name: 'runner' }),
  ...GENERATED,
];
const RESULT = 'steps.account.resource.uniqueId';

/** The digests of a service whose variable has the template, with each of the words in place of `WORD`. */
async function digestsWith(name: string, template: string, words: readonly string[]) {
  const { cloud, plan } = await openWatched();
  const digests = [];
  for (const word of words) {
    const workflow = [...OTHERS, service({ [name]: template.replace(/\bWORD/, word) })];
    const head = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults: { ...cloud.defaults, stack: 'prod' } };
    cloud.writeText('start.sh', `#!/bin/sh\nrun ${word} {{ token }} {{ id }}\n`);
    cloud.writeText('playbook.yaml', yamlText({ ...head, files: { start: 'start.sh' }, workload: { word }, workflow }));
    const planned = await plan();
    expect(planned.digest, JSON.stringify(planned)).toBeTypeOf('string');
    expect(stepAt(planned, 'web')).toHaveProperty('desired.template.containers.0.env.0.value', '***redacted***');
    digests.push(planned.digest);
  }
  return digests;
}

test.each([
  ['COMMAND', 'run --WORD {{ env.DB_PASSWORD }}'],
  ['COMMAND', 'run --WORD {{ env.PLAIN | secret }}'],
  ['COMMAND', 'run --{{ workload.word }} {{ env.DB_PASSWORD }}'],
  ['COMMAND', "{{ ('run --WORD ' ~ env.DB_PASSWORD) | b64encode }}"],
  ['COMMAND', "{{ {'mode': 'WORD', 'login': env.DB_PASSWORD} | tojson }}"],
  ['COMMAND', "{{ env.DB_PASSWORD | replace('a', 'WORD') }}"],
  ['COMMAND', "{{ 'run --WORD' if env.DB_PASSWORD == 'x' else 'stop' }}"],
  ['COMMAND', "{{ 'stop' if env.DB_PASSWORD == 'x' else 'run --WORD' }}"],
  ['COMMAND', 'run --WORD {{ steps.made.value }}'],
  ['COMMAND', `run --WORD {{ env.PLAIN | secret }} {{ ${RESULT} }}`],
  ['COMMAND', `run --{{ workload.word }} {{ env.DB_PASSWORD }} {{ ${RESULT} | upper }}`],
  ['COMMAND', `run {{ env.DB_PASSWORD }} {{ ${RESULT} | default('WORD') }}`],
  ['COMMAND', `run {{ env.DB_PASSWORD }} {{ 'WORD' if ${RESULT} is defined else '' }}`],
  ['COMMAND', `run {{ env.DB_PASSWORD }} {{ 'WORD' if ${RESULT} == '1' else '' }}`],
  ['COMMAND', `{{ files.start | render({'token': env.DB_PASSWORD, 'id': ${RESULT}}) }}`],
  ['DATABASE', 'postgres://app:hunter2@WORD/shop'],
  ['DATABASE', 'postgres://app:hunter2@WORD/{{ env.DB_PASSWORD }}'],
  ['DATABASE', `postgres://app:hunter2@{{ ${RESULT} }}/WORD`],
  ['API_TOKEN', 'WORD {{ env.DB_PASSWORD }}'],
  ['DB_CREDENTIALS', 'postgres://app:hunter2@WORD/shop'],
  ['COMMAND', 'export API_TOKEN={{ env.PLAIN }};./WORD'],
  ['COMMAND', '--set-env-vars=DB_PASSWORD={{ env.PLAIN }},MODE=WORD'],
  ['COMMAND', 'mysql --password={{ env.PLAIN }}<WORD.sql'],
  ['COMMAND', 'export API_TOKEN="{{ env.PLAIN }}$(WORD)"'],
  ['COMMAND', 'export DB_PASSWORD=Hunter2x9;WORD'],
  ['COMMAND', 'DB_PASSWORD=Hunter2x9&&/bin/WORD'],
  ['COMMAND', 'export DB_PASSWORD="Hunter2x9$(WORD)"; run'],
  ['COMMAND', 'curl https://hooks.slack.com/services/T000/B000/MadeUp7Zq2Lm9XcV4bN8sT1w|WORD'],
])('covers the text around a secret in %s: %s', async (name, template) => {
  const [first, again, edited] = await digestsWith(name, template, ['safe', 'safe', 'wipe']);
  expect(again).toBe(first);
  expect(edited).not.toBe(first);
});

test.each([
  ['API_TOKEN', 'WORD'],
  ['API_TOKEN', 'WORD-{{ env.DB_PASSWORD }}'],
  ['API_TOKEN', "{{ ('WORD' ~ env.DB_PASSWORD) | hash }}"],
  ['COMMAND', "run {{ 'WORD' | secret }}"],
  ['COMMAND', `run {{ 'WORD' | secret }} {{ ${RESULT} }}`],
  ['COMMAND', "{{ {'password': 'WORD', 'login': env.DB_PASSWORD} | tojson }}"],
  ['DATABASE', 'postgres://app:WORD@db/shop'],
  ['DATABASE', 'postgres://app:a;b|WORD@db/shop'],
  ['COMMAND', "export DB_PASSWORD='a;b&&WORD'; run"],
  ['DATABASE', 'postgres://app:{{ workload.word }}@db/shop'],
  ['DATABASE', 'postgres://app:WORD@db/{{ env.DB_PASSWORD }}'],
  ['DATABASE', 'postgres://app:WORD{{ env.DB_PASSWORD }}@db/shop'],
  ['DATABASE', `postgres://app:WORD@{{ ${RESULT} }}/shop`],
  ['DATABASE', "{{ ('postgres://app:WORD@db/' ~ env.DB_PASSWORD) | b64encode }}"],
])('covers no part of a secret that is written out in %s: %s', async (name, template) => {
  const [first, edited] = await digestsWith(name, template, ['hunter2', 'Other9word']);
  expect(edited).toBe(first);
});

test("covers a variable's name, and not its value", async () => {
  const { write, plan, env } = await openWatched();
  write([service({ COMMAND: "{{ 'run' if env.DB_PASSWORD == 'x' else 'stop' }} {{ env.PLAIN | secret }}" })]);
  const { digest } = await plan();
  Object.assign(env, { DB_PASSWORD: 'x', PLAIN: 'another' });
  expect((await plan()).digest).toBe(digest);
  write([service({ API_TOKEN: '{{ env.PLAIN }}' })]);
  const ofOne = (await plan()).digest;
  write([service({ API_TOKEN: '{{ env.DB_PASSWORD }}' })]);
  expect((await plan()).digest).not.toBe(ofOne);
});

test('an edit around a secret after the review is refused, and the refusal names its field', async () => {
  const { cloud, write, plan, run, leaks } = await openWatched();
  write([service({}, { args: ['run --safe {{ env.DB_PASSWORD }}'] })]);
  const { digest } = await plan();
  write([service({}, { args: ['run --wipe {{ env.DB_PASSWORD }}'] })]);
  const refused = await run('apply', 'playbook.yaml', '--confirm', digest);
  expectExit(refused, 5);
  expect(refused.text).toContain('around_secret.template.containers[app].args[0]');
  expect(JSON.stringify(cloud.emulator.requests)).not.toContain('--wipe');
  expect(leaks()).toEqual([]);
});

test.each([
  ['a result', `{{ ${RESULT} }}`, ['playbook.yaml']],
  ["another stack's output", '{{ needs.shared.outputs.id }}', ['--all']],
  ["a filter of another stack's output", '{{ needs.shared.outputs.id | upper }}', ['--all']],
])('an apply resumes although %s beside a secret has become known', async (_, result, operands) => {
  const { cloud, write, run, watchedJson, liveVariables } = await openWatched();
  const web = service({ COMMAND: `run {{ env.PLAIN }} ${result}` });
  const book = (name: string, keys: object) =>
    cloud.writeText(
      `${name}.yaml`,
      yamlText({ apiVersion: 'infra/v1', metadata: { name }, defaults: cloud.defaults, ...keys }),
    );
  write([...OTHERS, web]);
  book('base', { workflow: OTHERS, outputs: { id: `{{ ${RESULT} }}` } });
  book('app', { workflow: [web] });
  if (operands[0] === '--all')
    cloud.writeText(
      'infra.yaml',
      'stacks: { base: { playbooks: [base.yaml] }, app: { playbooks: [app.yaml], needs: { shared: base } } }',
    );
  const { digest } = await watchedJson('plan', ...operands);
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({
    method: 'POST',
    path: 'europe-west1/services',
    action: { kind: 'respond', status: 400, body },
  });
  expect((await run('apply', '--confirm', digest)).text).toContain('1 failed');
  cloud.emulator.clearFaults();
  expectExit(await run('apply', '--confirm', digest), 0);
  expect((await liveVariables())['COMMAND']).toMatch(/^run canary\S+ \d+$/);
});

test('a stored plan has no text of a template that waits for a result', async () => {
  const { cloud, plan, leaks } = await openWatched();
  const waiting = `{{ ${RESULT} | default('unused-word') }}`;
  const head = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults: { ...cloud.defaults, stack: 'prod' } };
  cloud.writeText(
    'playbook.yaml',
    yamlText({ ...head, workflow: [...OTHERS, service({ ID: waiting })], outputs: { id: waiting } }),
  );
  expect((await plan()).digest).toBeTypeOf('string');
  expect(leaks(/unused-word/)).toEqual(['playbook.yaml']);
});

test("a step's token is refused in the text around a secret", async () => {
  const { write, run } = await openWatched();
  write([...OTHERS, service({ COMMAND: `run ${TOKEN} {{ env.PLAIN }} {{ ${RESULT} }}` })]);
  const refused = await run('plan', 'playbook.yaml');
  expect([refused.code, refused.text.includes(TOKEN)]).toEqual([3, false]);
});
