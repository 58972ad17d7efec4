import { describe, expect, test } from 'vitest';
import { HEAD, plan, step } from '../../support/scenes/offline-plan.ts';

const TOPIC = step(' { name: projects/acme-shop/topics/orders }');

describe("an error's source line", () => {
  const USES_DATA = `${HEAD}data: { db: data/db.yaml }\n${step(' { name: projects/acme-shop/topics/orders, labels: { a: "{{ data.db.v | secret }}" } }')}`;
  const inWorkload = (lines: string) => ({ 'p.yaml': `${HEAD}workload:\n  ${lines}\n${TOPIC}` });

  test.each<[string, Record<string, string>, ...string[]]>([
    ['beside an unknown key', { 'p.yaml': HEAD + step(' { nme: x, password: CANARY }') }],
    ['in a pair', { 'p.yaml': HEAD + step(' { nme: x, env: [{ value: CANARY, name: DB_PASS }] }') }],
    ['in a URL', { 'p.yaml': HEAD + step(' { nme: x, url: "postgres://app:CANARY@db/shop" }') }],
    ['in a template', { 'p.yaml': HEAD + step(` { nme: "{{ 'CANARY' | secret }}" }`) }],
    [
      'under a misspelt key',
      {
        'p.yaml':
          HEAD +
          step(
            '\n      name: projects/acme-shop/instances/db/users/app\n      pasword: CANARY',
            'google.sqladmin.instances.users.ensure',
          ),
      },
    ],
    ['in a comment', { 'p.yaml': HEAD + step(' { nme: x } # the token was: CANARY') }],
    ['in a token', { 'p.yaml': `${HEAD}defaults: { auth: { typ: x, token: CANARY } }\n${TOPIC}` }],
    ['with a colon', inWorkload('password: CANARY: x')],
    ['with a comma', inWorkload('db: { password: a,CANARY: x, a: 1, a: 2 }')],
    ['with a comma in an input', { 'p.yaml': HEAD + step(' { password: a,CANARY: x, a: 1, a: 2 }') }],
    [
      'that a comma splits',
      {
        'p.yaml':
          HEAD +
          step(
            ' { name: projects/acme-shop/instances/db/users/app, password: a,CANARY }',
            'google.sqladmin.instances.users.ensure',
          ),
      },
    ],
    [
      "that a comma splits in a version's data",
      {
        'p.yaml':
          HEAD +
          step(
            ' { secret: projects/acme-shop/secrets/a, data: a,CANARY }',
            'google.secretmanager.secrets.versions.ensure',
          ),
      },
    ],
    ['with an open quote', inWorkload('password: "CANARY')],
    ['in a block of text', inWorkload('private_key: |\n      first\n    CANARY: x')],
    ['in a quoted text of two lines', inWorkload('password: "first\n    CANARY: \\q"')],
    [
      'under a plain name',
      { 'p.yaml': `${HEAD}workload: { v: CANARY, a: 1, a: 2 }\n${step(' { name: "{{ workload.v | secret }}" }')}` },
    ],
    ['in a data file', { 'p.yaml': USES_DATA, 'data/db.yaml': '{ v: CANARY, a: 1, a: 2 }' }],
    ['in a data file that does not parse', { 'p.yaml': USES_DATA, 'data/db.yaml': 'a: 1\n v: CANARY: x\n' }],
    ['in JSON', { 'p.yaml': USES_DATA, 'data/db.yaml': '{"v":"CANARY","a":1,"a":2}' }],
    [
      'in a workload file',
      { 'p.yaml': HEAD + TOPIC, 'w.yaml': 'db: { v: CANARY, a: 1, a: 2 }' },
      '--workload',
      'w.yaml',
    ],
    ['in --set', { 'p.yaml': `${HEAD}inputs: { v: { type: integer, secret: true } }\n${TOPIC}` }, '--set', 'v=CANARY'],
  ])('shows no secret %s', async (_, files, ...flags) => {
    const { code, stdout, stderr } = await plan(files, ...flags);
    expect(code).toBe(3);
    expect(stdout + stderr).not.toContain('CANARY');
  });
});
