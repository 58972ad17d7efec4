import { expect, test } from 'vitest';
import { undeclaredValues } from '../../../src/core/secrets/env-and-header-values.ts';
import type { Json } from '../../../src/core/values/value.ts';

const CANARY = 'canary';

const hidden = (live: Json, declared: Json = {}) => undeclaredValues(live, declared, null).map(({ text }) => text);

test.each<Json>([
  { spec: { containerArgs: [CANARY] } },
  { buildArgs: { A: CANARY } },
  { entrypoint: { shell: CANARY } },
  { job: { command: CANARY } },
  { args: { login: { as: [CANARY] } } },
  { apiServerArgs: [{ value: CANARY }] },
  { terraformVariables: { a: { inputValue: CANARY } } },
  { variables: [CANARY] },
  { partnerMetadata: { space: { entries: { a: CANARY } } } },
  { metadata: { a: { b: CANARY }, labels: { team: 'web' } } },
])('an undeclared value is hidden at any depth: %j', (live) => {
  expect(hidden(live)).toEqual([CANARY]);
  expect(hidden(live, live)).toEqual([]);
});

test('a plain word in the place of a declared argument is shown', () => {
  const declared = { args: ['serve', '--port=80', '--mode=a'] };
  expect(hidden({ args: ['work', '--port=81', '--pw=word', '--debug', 'word'] }, declared)).toEqual([
    '--pw=word',
    'word',
  ]);
});
