import { expect, it } from 'vitest';
import { expectExit, ORG } from '../../support/cloud/google.ts';
import { folder, google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { CANARY, container, openWatched, service } from '../../support/scenes/secrets.ts';

const SECRET = '{{ env.DB_PASSWORD }}';
const topic = (id: string, tool = {}, beside = {}) =>
  google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` }, tool, beside);

it('computes with secrets as with other values', async () => {
  const { write, applyWatched, liveVariables, leaks } = await openWatched();
  write([
    topic('events'),
    service({
      A: "{{ (env.DB_PASSWORD | split('-'))[0] + '!' }}",
      B: "{{ {'p': env.DB_PASSWORD} | tojson }}",
      C: "{{ 'long' if env.DB_PASSWORD | length > 8 else 'short' }}",
      D: "{{ env.DB_PASSWORD | default('x', true) }}",
      E: `${SECRET}@{{ steps.topic.resource.name }}`,
    }),
  ]);
  await applyWatched();
  expect(await liveVariables()).toEqual({
    A: 'canary!',
    B: `{"p":"${CANARY}"}`,
    C: 'long',
    D: CANARY,
    E: `${CANARY}@${PROJECT}/topics/events`,
  });
  expect(leaks(/canary|"long"/)).toEqual([]);
});

it('makes a variable secret everywhere once a secret place uses it, and leaves the others visible', async () => {
  const { run, write, leaks } = await openWatched();
  const env = [
    { name: 'COPY', value: '{{ env.PLAIN }}' },
    { name: 'SHA', value: '{{ env.CI_COMMIT_SHA }}' },
    { name: 'X-Api-Key', value: "{{ env.PLAIN | trim if env.CI_COMMIT_SHA != '' else 'x' }}" },
  ];
  write([service({}, { env: "{{ workload.env | sort(attribute='name') }}" })], { env });
  const { text } = await run('plan', 'playbook.yaml');
  expect(text).toContain('abcdef012345');
  expect(text).toContain('SECRET_USED');
  expect(text).toContain('template.containers[app].env[COPY].value: secret from env.PLAIN');
  expect(leaks()).toEqual([]);
});

it('shows the name of a secret, and stores its plan', async () => {
  const { run, plan, write } = await openWatched();
  const env = [{ name: 'DB_PASSWORD', valueSource: { secretKeyRef: { secret: 'db-password', version: '1' } } }];
  write([service({}, { env })]);
  const planned = await plan();
  expect(JSON.stringify(planned)).not.toContain('redacted');
  expectExit(await run('apply', '--confirm', planned.digest), 0);
  expect((await run('log', 'show', '--format', 'json')).text).toContain('db-password');
});

it.each([
  ['a name', topic(SECRET)],
  ['a name, though only a later step makes it secret', topic('{{ env.PLAIN }}')],
  ['a key', google('it', 'monitoring.alertPolicies.ensure', { parent: PROJECT, displayName: SECRET })],
  ['a folder', folder('it', { parent: ORG, display_name: SECRET })],
  ['a stack', topic('one', { stack: SECRET })],
  ['a revision', topic('one', { revision: SECRET })],
  ['when', topic('one', {}, { when: "{{ env.DB_PASSWORD == 'x' }}" })],
  ['a loop', topic('one', {}, { loop: { in: [SECRET], iterator: 'it' } })],
  ['a loop over its parts', topic('one', {}, { loop: { in: '{{ env.DB_PASSWORD | split }}', iterator: 'it' } })],
  [
    "yc's arguments",
    {
      step: 'it',
      tool: { kind: 'provider', action: 'yandex.vpc.network.ensure', input: { name: 'n', description: SECRET } },
    },
  ],
])('refuses a secret in %s', async (_where, step) => {
  const { run, write, leaks } = await openWatched();
  write([step, service({ TOKEN: '{{ env.PLAIN }}' })]);
  const ended = await run('plan', 'playbook.yaml', '--offline');
  expectExit(ended, 3);
  expect(ended.text).toContain('SECRET_MISPLACED');
  expect(leaks()).toEqual([]);
});

it.each([
  { DSN: `x ${SECRET}` },
  { TOKEN: 'Bearer {{ env.PLAIN }}' },
  { DSN: 'x {{ env.PLAIN | secret }}' },
  { TOKEN: "{{ env.UNSET | default('') }}" },
])('refuses the empty secret in %j', async (variables) => {
  const { env, run, write } = await openWatched();
  Object.assign(env, { DB_PASSWORD: '', PLAIN: '' });
  write([service(variables)]);
  const ended = await run('plan', 'playbook.yaml');
  expectExit(ended, 3);
  expect(ended.text).toContain('is a secret, and it is empty');
});

it('compares an answered secret in memory, under a digest that does not depend on it', async () => {
  const { env, run, plan, write, applyWatched, api, leaks } = await openWatched();
  write([service({ DSN: SECRET })]);
  await applyWatched();
  await api('PATCH', { template: { containers: [container({ DSN: 'canary-by-hand' })] } });
  expectExit(await run('drift', 'playbook.yaml'), 2);
  expect((await run('plan', 'playbook.yaml')).text).toMatch(/env\[DSN\]\.value: .*differs/);
  const { digest } = await plan();
  env['DB_PASSWORD'] = 'canary-rotated';
  expect((await applyWatched()).digest).toBe(digest);
  expect(leaks()).toEqual([]);
});

it('sees a rotated secret in a list of texts', async () => {
  const { env, write, applyWatched, api, leaks } = await openWatched();
  write([service({}, { args: ['--port', SECRET] })]);
  await applyWatched();
  env['DB_PASSWORD'] = 'canary-rotated';
  await applyWatched();
  expect((await api('GET')).template.containers[0].args).toEqual(['--port', 'canary-rotated']);
  expect(leaks()).toEqual([]);
});

it('checks drift without the secrets, and names them', async () => {
  const { env, run, write, applyWatched, leaks } = await openWatched();
  write([
    service({
      DSN: '{{ env.DB_PASSWORD | upper }}',
      TOKEN: 'Bearer {{ env.PLAIN }}',
      MARKED: '{{ env.CI_COMMIT_SHA | secret }}',
    }),
  ]);
  await applyWatched();
  expect((await run('drift', 'playbook.yaml', '-v')).text).not.toContain('not compared');
  for (const name of Object.keys(env)) delete env[name];
  const ended = await run('drift', 'playbook.yaml', '-v');
  expectExit(ended, 0);
  expect(ended.text).toMatch(/SECRET_NOT_COMPARED.*env\[DSN\].*env\[TOKEN\].*env\[MARKED\]/s);
  expect(leaks()).toEqual([]);
});

it('refuses a reference to a hidden value of another step', async () => {
  const { run, write, applyWatched, leaks } = await openWatched();
  write([service({ DSN: SECRET })]);
  await applyWatched();
  const labels = { copy: '{{ steps.web.resource.template.containers[0].env[0].value }}' };
  write([service({ DSN: SECRET }), google('it', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/one`, labels })]);
  expect((await run('plan', 'playbook.yaml')).text).toContain('SECRET_MISPLACED');
  expect(leaks()).toEqual([]);
});

it('hides a short password that a row holds under an ordinary name', async () => {
  const { env, run, write, applyWatched } = await openWatched();
  write([service({ DSN: 'app/hunter2' })]);
  await applyWatched();
  env['DB_PASSWORD'] = 'hunter2';
  const { text } = await run('log', 'show', '--format', 'json');
  expect(text).toContain('DSN');
  expect(text).not.toContain('hunter2');
});
