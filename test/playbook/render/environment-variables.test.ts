import { expect, test } from 'vitest';
import { Secret } from '../../../src/core/secrets/secret.ts';
import { ExposedEnv } from '../../../src/playbook/render/environment-variables.ts';
import { Missing } from '../../../src/playbook/template/path-lookup.ts';

const EXPOSED = { DB_PASSWORD: 'made-up-word', TEAM: 'shop', API_TOKEN: '' };

function secretNames(environment: ExposedEnv, isTracing = false) {
  return Object.entries(environment.values(isTracing)).flatMap(([name, one]) => (one instanceof Secret ? name : []));
}

const LISTING = { file: 'config.yaml', names: [...Object.keys(EXPOSED), 'UNSET'], publicNames: ['TEAM'] };

test('a variable is secret unless it is public, and a secret place makes a public one secret', () => {
  const environment = new ExposedEnv({ ...EXPOSED, HOOK: 'made-up-hook', GITHUB_SHA: 'abc' }, true, LISTING);
  expect(secretNames(environment)).toEqual(['DB_PASSWORD', 'API_TOKEN', 'HOOK']);
  environment.markFiltered(['env.TEAM']);
  expect(environment.secretTexts).not.toContain('shop');
  environment.markSecret(['env.TEAM', 'env.DB_PASSWORD', 'steps.key.value']);
  expect(environment.secretTexts).toEqual(expect.arrayContaining(['made-up-word', 'shop']));
});

test('a secret variable is unmarked until its name, its value or a template marks it', () => {
  const exposed = { ...EXPOSED, HOOK: 'a', OTHER: 'b', DATABASE: 'postgres://app:word@db' };
  const environment = new ExposedEnv(exposed, true, LISTING);
  const unmarked = () => [...Object.keys(exposed), 'UNSET', 'UNLISTED'].filter((name) => environment.isUnmarked(name));
  expect(unmarked()).toEqual(['HOOK', 'OTHER', 'UNSET']);
  environment.markFiltered(['env.HOOK']);
  environment.markSecret(['env.OTHER']);
  expect(unmarked()).toEqual(['UNSET']);
});

test('a trace takes every variable for a secret', () => {
  expect(secretNames(new ExposedEnv(EXPOSED, true, LISTING), true)).toEqual(Object.keys(EXPOSED));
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
