import { expect, test } from 'vitest';
import { Secret } from '../../../src/core/secrets/secret.ts';
import { ExposedEnv } from '../../../src/playbook/render/environment-variables.ts';
import { Missing } from '../../../src/playbook/template/path-lookup.ts';

const EXPOSED = { DB_PASSWORD: 'made-up-word', TEAM: 'shop', API_TOKEN: '' };

function secretNames(environment: ExposedEnv, isTracing = false) {
  return Object.entries(environment.values(isTracing)).flatMap(([name, one]) => (one instanceof Secret ? name : []));
}

test('a variable is secret by its name, or once a secret place uses it', () => {
  const environment = new ExposedEnv(EXPOSED, true);
  expect(secretNames(environment)).toEqual(['DB_PASSWORD', 'API_TOKEN']);
  environment.markSecret(['env.TEAM', 'env.DB_PASSWORD', 'steps.key.value']);
  expect([...environment.usedAsSecret]).toEqual(['TEAM']);
  expect(environment.secretTexts).toEqual(expect.arrayContaining(['made-up-word', 'shop']));
});

test('a trace takes every variable for a secret', () => {
  expect(secretNames(new ExposedEnv(EXPOSED, true), true)).toEqual(Object.keys(EXPOSED));
});

test('an empty secret is missing only for a command that sends secrets', () => {
  expect(new ExposedEnv(EXPOSED, true).standIn('API_TOKEN', false)).toBeInstanceOf(Missing);
  expect(new ExposedEnv(EXPOSED, false).standIn('API_TOKEN', false)).toBeInstanceOf(Secret);
  for (const name of ['DB_PASSWORD', 'TEAM', 'REGION'])
    expect(new ExposedEnv(EXPOSED, false).standIn(name, false)).toBeNull();
});

test.each([
  ['{{ env.API_TOKEN }}', ['env.API_TOKEN']],
  ['a {{ env.API_TOKEN }}', undefined],
  ['{{ env.DB_PASSWORD }}', undefined],
  ['{{ env.REGION }}', undefined],
])('%s is an unset secret from %j', (template, sources) => {
  expect(new ExposedEnv(EXPOSED, true).unsetSecret(template)?.sources).toEqual(sources);
});

test("only a variable's whole value is traced back to it", () => {
  const environment = new ExposedEnv(EXPOSED, true);
  expect(['shop', 'shops', ''].map((text) => environment.sourceOf(text))).toEqual(['env.TEAM', null, null]);
});
