import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FLAG_GROUPS } from '../../../src/cli/flag-groups.ts';
import { REMEDIES } from '../../../src/core/codes/remedies.ts';
import { RETIRED_CODES } from '../../../src/core/codes/retired.ts';
import { CODES } from '../../../src/core/diagnostics.ts';
import { FLAGS } from '../../../src/library/flags.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const HEAD = 'apiVersion: infra/v1\nmetadata: { name: shop }\n';
const step = (input: string, action = 'google.pubsub.topics.ensure') =>
  `workflow:\n  - step: one\n    action: ${action}\n    input:${input}\n`;
const TOPIC = step(' { name: projects/acme-shop/topics/orders }');

function plan(files: Record<string, string>, ...flags: string[]) {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, 'data'));
  for (const [path, text] of Object.entries(files)) writeFileSync(join(cwd, path), text);
  return runInfra(['plan', 'p.yaml', '--offline', ...flags], { cwd });
}

describe("an error's source line", () => {
  const misspelt = HEAD + step(' { name: projects/acme-shop/topics/orders, lables: { team: web } }');

  test.each(['\n', '\r\n'])('has a caret under the column, with lines that end in %j', async (ending) => {
    const { stderr } = await plan({ 'p.yaml': misspelt.replaceAll('\n', ending) });
    expect(stderr).toContain(
      `  --> p.yaml:6:54
  6 |     input: { name: projects/acme-shop/topics/orders, lables: { team: web } }
    |                                                      ^
`,
    );
  });

  test('is not in the JSON', async () => {
    const { stdout } = await plan({ 'p.yaml': misspelt }, '--format', 'json');
    expect(JSON.parse(stdout).diagnostics[0].source).toEqual({ file: 'p.yaml', line: 6, column: 54 });
    expect(stdout).not.toContain('team: web');
  });

  test('comes from the data file that has the value, without the values that the error does not quote', async () => {
    const project = step(' { project_id: "{{ data.shop.id }}" }', 'google.cloudresourcemanager.projects.ensure');
    const { stderr } = await plan({
      'p.yaml': `${HEAD}data: { shop: data/shop.yaml }\n${project}`,
      'data/shop.yaml': '{ owner: ann, id: Acme_Shop }\n',
    });
    expect(stderr).toContain('  1 | { owner: …, id: Acme_Shop }\n    |                 ^\n');
  });

  test('is cut around the caret where it is too long', async () => {
    const long = misspelt.replace('orders,', `orders${'x'.repeat(150)},`);
    const [line = '', caret = ''] = (await plan({ 'p.yaml': long })).stderr
      .split('\n')
      .filter((one) => / \| /.test(one));
    expect(line.length).toBeLessThanOrEqual(100);
    expect(line.slice(caret.indexOf('^'))).toMatch(/^lables/);
  });

  test('is whole, and alone, for a misspelt input of a project that enables Secret Manager', async () => {
    const { stderr } = await plan({
      'p.yaml': `${HEAD}workflow:
  - step: project
    use: infra/project
    with:
      projcet: acme-shop
      parent: organizations/123456789012
      billing_account: 0A1B2C-3D4E5F-6A7B8C
      services: [run, secretmanager]
`,
    });
    expect(stderr).toContain('7 |       projcet: acme-shop\n');
    expect(stderr.match(/ --> /g)).toHaveLength(1);
  });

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

test.each([
  [['apply', 'p.yaml', '--dry-run'], '`infra plan <playbook>` is the dry run'],
  [['lint', 'p.yaml'], '`infra validate` checks playbooks'],
])('%j gets a pointer', async (argv, pointer) => {
  expect(await runInfra(argv)).toMatchObject({ code: 3, stderr: expect.stringContaining(pointer) });
  expect((await runInfra([...argv, '--format', 'json'])).stdout).not.toContain(pointer);
});

// biome-ignore-start lint/suspicious/noTemplateCurlyInString: this is Terraform's syntax
test("Terraform's interpolation gets a pointer, with or without an error", async () => {
  const refused = await plan({ 'p.yaml': HEAD + step('\n      name: ${var.topic}') });
  expect(refused.stderr).toContain('A template is written "{{ workload.name }}"');
  const bucket = step(
    '\n      name: projects/acme-shop/serviceAccounts/app-one@acme-shop.iam.gserviceaccount.com\n      description: For ${var.team}',
    'google.iam.serviceAccounts.ensure',
  );
  expect((await plan({ 'p.yaml': HEAD + bucket })).stdout).toContain('A template is written "{{ workload.name }}"');
});
// biome-ignore-end lint/suspicious/noTemplateCurlyInString: this is Terraform's syntax

test('every code has a remedy, and explain prints it', async () => {
  expect(Object.keys(REMEDIES).sort()).toEqual(Object.keys({ ...CODES, ...RETIRED_CODES }).sort());
  expect(Object.values(REMEDIES).filter((remedy) => !/^[A-Z].{10,}\.$/.test(remedy))).toEqual([]);
  expect((await runInfra(['explain', 'LOCK_STALE'])).stdout).toContain(`Remedy: ${REMEDIES.LOCK_STALE}`);
});

test('every flag has one group', () => {
  expect(Object.values(FLAG_GROUPS).flat().sort()).toEqual(Object.keys(FLAGS).sort());
});

test("a verb's help has the common flags first", async () => {
  const { stdout } = await runInfra(['apply', '--help']);
  expect(stdout).toMatch(/^Options:\n {2}--confirm .*\n {2}--stack /m);
  expect(stdout).toMatch(/^Lifting a safeguard:\n {2}--allow-endpoint /m);
});

test("plan's help leads with ten flags", async () => {
  const [, first = ''] = /^Options:\n(.*?)\n\n/ms.exec((await runInfra(['plan', '--help'])).stdout) ?? [];
  expect(first.match(/(?<=^ {2}--)[a-z-]+/gm)?.join(' ')).toBe(
    'stack all env set target prune brief emulator format out',
  );
});

test('infra alone lists the verbs, and fails', async () => {
  const { code, stdout, stderr } = await runInfra([]);
  expect([code, stdout]).toEqual([3, '']);
  expect(stderr).toMatch(/^Make a change:\n {2}plan +show what apply would do/m);
});
