import { expect, test } from 'vitest';
import { withValueFor } from '../../src/core/stack-choices.ts';

test.each([
  ['omit', 'false', "false if infra.stack == 'prod' else omit"],
  ["(80 if infra.stack == 'prod' else 50)", '120', "120 if infra.stack == 'prod' else 50"],
  ["(80 if infra.stack == 'prod' else 50)", '50', '50'],
  ['(80 if infra.stack=="prod" else 50)', '120', "120 if infra.stack == 'prod' else 50"],
  ["(50 if infra.stack != 'prod' else 80)", '120', "120 if infra.stack == 'prod' else 50"],
  ["(false if infra.stack == 'dev' else omit)", 'false', "false if infra.stack in ['dev', 'prod'] else omit"],
  ["(infra.stack != 'dev')", 'false', "false if infra.stack in ['dev', 'prod'] else true"],
  ["(infra.stack == 'prod')", 'false', 'false'],
  [
    "(2 if infra.stack in ['dev', 'prod'] else 1)",
    '3',
    "2 if infra.stack == 'dev' else 3 if infra.stack == 'prod' else 1",
  ],
  ["(3 if infra.stack == 'prod' else (2 if infra.stack == 'prod' else 1))", '4', "4 if infra.stack == 'prod' else 1"],
  [
    "(3 if infra.stack == 'dev' else 2 if infra.stack == 'dev' else 1)",
    '3',
    "3 if infra.stack in ['dev', 'prod'] else 1",
  ],
  ['(a) ~ (b)', "'c'", "'c' if infra.stack == 'prod' else (a) ~ (b)"],
  ["(2 if infra.stack in 'devops' else 1)", '3', "3 if infra.stack == 'prod' else 2 if infra.stack in 'devops' else 1"],
  ["f(2 if infra.stack == 'dev' else 1)", '3', "3 if infra.stack == 'prod' else f(2 if infra.stack == 'dev' else 1)"],
])('%s, where prod gets %s', (present, value, extended) => {
  expect(withValueFor(present, "'prod'", value)).toBe(extended);
});
