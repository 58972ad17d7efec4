import { expect, test } from 'vitest';
import type { Code } from '../../../src/core/diagnostics.ts';
import { sourceLine } from '../../../src/core/secrets/redact-quoted-line.ts';

const HEAD = 'apiVersion: infra/v1\nmetadata: { name: shop }\n';
const SECRET_STEP = '  - step: other\n    input: { password: "{{ env.DB_PASSWORD }}" }\n';
const step = (...lines: string[]) => `workflow:\n  - step: one\n${lines.map((line) => `    ${line}\n`).join('')}`;
const input = (...lines: string[]) =>
  step('action: google.run.services.ensure', 'input:', ...lines.map((one) => `  ${one}`));

/** Quotes the line with `MARK`, in a playbook whose last step has a secret. */
function quoted(body: string, code: Code = 'INVALID_VALUE'): string {
  const text = HEAD + body + SECRET_STEP;
  const line = text.split('\n').findIndex((one) => one.includes('MARK')) + 1;
  const found = sourceLine(text, { line, column: 1 }, { code, detail: '', hint: null });
  return found === null ? '' : found.before + found.after;
}

test.each<[string, string, Code?]>([
  ['in a step without secrets', input('image: MARK')],
  ['beside a secret field', input('password: x', 'image: MARK', 'token: x')],
  ['above a secret variable', input('containers:', '  - image: MARK', '    env: [{ name: DB_PASS, value: x }]')],
  ['in a list of services', step('use: infra/project', 'with:', '  services: [secretmanager, MARK]')],
  [
    'before a secret in one line',
    step('action: google.sqladmin.instances.users.ensure', 'input: { name: MARK, password: x }'),
  ],
  ['in a list of several lines', input('args:', '  - MARK')],
  ['in the defaults', `defaults: { stack: MARK, auth: { type: gcp_adc } }\n${step()}`],
  ['that is no valid YAML', input('image: MARK: x'), 'YAML_INVALID'],
])('a value %s is shown', (_, body, code) => {
  expect(quoted(body, code)).toContain('MARK');
  expect(quoted(body.replaceAll('\n', '\r\n'), code)).toContain('MARK');
});

test.each<[string, string, Code?]>([
  ['of a secret field', input('dbPwd: MARK')],
  ['of a misspelt secret field', input('pasword: MARK')],
  ['of a misspelt secret field in one line', input('a: { dbPasswrod: MARK, token: x }')],
  ['below a secret field', input('credentials:', '  json: MARK')],
  ['in a list that is not indented', input('tokens:', '- a: x', '- a: MARK')],
  ['below a secret field in one line', input('a: { credentials: { json: MARK } }')],
  ['of a pair in one line', input('env: [{ value: MARK, name: DB_PASS }]')],
  ['of a quoted key in one line', input('a: { "db password": MARK }')],
  ['below a key with a space before its colon', input('a: { credentials : { json: MARK } }')],
  ['of a pair with another key in one line', input('env: [{ text: MARK, name: DB_PASSWORD }]')],
  ['that a comment calls a secret', input('a: { db: MARK } # the password')],
  ['that may be the rest of a secret', input('a: { value: first,second: MARK }')],
  ['after a flag in one line', input('a: { args: [--password, MARK] }')],
  ['after a flag', input('args:', '  - --password', '  - MARK')],
  ['of a pair whose name follows', input('env:', '  - value: MARK', '    name: DB_PASS')],
  ['of a pair whose name is a template', input('env:', '  - name: "{{ workload.name }}"', '    value: MARK')],
  ['in brackets over several lines', input('a: {', '  credentials: {', '  json: MARK } }')],
  ['in a template of two lines', input(`description: "{{ 'MARK'`, '  | secret }}"')],
  ['in a block of text', input('private_key: |', '  first', '  second: MARK')],
  [
    'for an action that takes a secret',
    step('input:', '  text: MARK', 'action: google.secretmanager.secrets.versions.ensure'),
  ],
  ["for a user's module", step('with:', '  word: MARK', 'use: ./db.yaml')],
  ['in the list of a loop', step('loop:', '  in: [MARK]', 'input: { a: "{{ iter.one | secret }}" }')],
  ['with an anchor', input('description: &word MARK')],
  ['beside an alias', step('<<: *db', 'with:', '  word: MARK')],
  ['of a variable', `workload:\n  word: MARK\n${step()}`],
  ["of an input's default", `inputs:\n  word:\n    default: MARK\n${step()}`],
  ['in an open quote', input('password: "first', 'second', 'third: MARK\\q"'), 'YAML_INVALID'],
  ['that lost its indentation', `${input('password:')}  MARK\n`, 'YAML_INVALID'],
  ['at the margin', `${input('private_key: first')}second\nMARK\n`, 'YAML_INVALID'],
])('a value %s is hidden', (_, body, code) => {
  expect(quoted(body, code)).not.toContain('MARK');
});
