import { expect, it } from 'vitest';
import { shapeOf } from '../../../src/core/policies/catalogue.ts';
import { KEPT_SECRET, REDACTED } from '../../../src/core/values/redaction-marks.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';
import { Budget, OverBudget } from '../../../src/policy/condition/budget.ts';
import { Compiler } from '../../../src/policy/condition/compile.ts';
import { readsOf, wrongRead } from '../../../src/policy/condition/field-check.ts';
import { Functions } from '../../../src/policy/condition/functions.ts';
import { parseExpression } from '../../../src/policy/condition/parse.ts';
import { Failure, Fields, UNKNOWN } from '../../../src/policy/condition/values.ts';
import { googlePolicies } from '../../../src/providers/google/policies/catalogue.ts';
import {
  ENDLESS,
  FIELD_CHECKS,
  libraryAnswer,
  OF_RESOURCES,
  PLAIN_READING,
  STANDARD,
  TRUE_OF_TEXTS,
} from '../support/conditions.ts';

/** The fields that the cases read, of all their kinds. */
const SHAPE = shapeOf({
  name: 'text',
  filter: 'text',
  cloudStorageConfig: { maxBytes: 'int64', avroConfig: { writeMetadata: 'boolean' } },
  messageRetentionDuration: 'duration',
  labels: 'map',
  rootPassword: 'text',
  description: 'text',
  priority: 'integer',
  sourceRanges: ['text'],
  sourceTags: ['text'],
  direction: 'text',
  logConfig: { enable: 'boolean' },
  allowed: [{ IPProtocol: 'text', ports: ['text'] }],
});

function evaluate(condition: string, json: JsonObject = {}) {
  const budget = new Budget();
  const functions = new Functions(budget, googlePolicies.functions ?? {});
  const { convert } = functions;
  const resource = new Fields(json, SHAPE, {
    ...PLAIN_READING,
    defaultOf: ({ path }) => (path === 'direction' ? 'INGRESS' : undefined),
    isUnknown: (text) => text.includes('(known after apply'),
    convert,
  });
  const value = new Compiler(budget, functions).compile(parseExpression(condition))((name) =>
    name === 'resource' ? resource : undefined,
  );
  if (value === UNKNOWN) return 'unknown';
  return value instanceof Failure ? (value.doubt?.outcome ?? 'failed') : value;
}

it.each([
  ["resource.description == ''", 'undecided'],
  ["resource.filter == ''", 'warned'],
  ['has(resource.description) && has(resource.filter) && size(resource.labels) == 1', true],
  ["resource.description == '' && resource.name == 'other'", false],
  ["'web' in [resource.description, resource.name]", true],
  ["'10.0.0.0/8' in resource.sourceRanges", true],
  ["'0.0.0.0/0' in resource.sourceRanges", 'undecided'],
  ["resource.allowed.containsFirewallPort('tcp', '22')", 'undecided'],
  ['resource.filter == resource.description', 'undecided'],
  ["resource.description == '' || resource.filter == ''", 'undecided'],
  ["resource.filter == '' || resource.description == ''", 'undecided'],
  ["resource.nope == '' || resource.filter == ''", 'failed'],
])('a hidden value makes %s %s', (condition, expected) => {
  const resource = {
    name: 'web',
    description: REDACTED,
    filter: KEPT_SECRET,
    labels: { token: REDACTED },
    sourceRanges: [REDACTED, KEPT_SECRET, '10.0.0.0/8'],
    allowed: [{ IPProtocol: REDACTED }],
  };
  expect(evaluate(condition, resource)).toBe(expected);
});

it.each(STANDARD)("agrees with the library's own interpreter on %s", (condition) => {
  expect(evaluate(condition)).toBe(libraryAnswer(condition));
});

it.each(TRUE_OF_TEXTS)('%s is true', (condition) => {
  expect(evaluate(condition)).toBe(true);
});

it.each(OF_RESOURCES)('%s of %j is %s', (condition, json, expected) => {
  expect(evaluate(condition, json)).toBe(expected);
});

it.each(ENDLESS)('ends %s at the budget', (_, condition) => {
  expect(() => evaluate(condition)).toThrow(OverBudget);
});

it('matches a pattern in linear time', () => {
  expect(evaluate("resource.name.matches('^(a+)+$')", { name: `${'a'.repeat(5000)}b` })).toBe(false);
});

it.each(FIELD_CHECKS)('checks the fields of %s', (condition, problem) => {
  expect(wrongRead(readsOf(parseExpression(condition)), () => [SHAPE])).toBe(problem);
});

it('refuses a condition whose operations nest more than 250 deep', () => {
  expect(evaluate(`1${' + 1'.repeat(249)} == 250`)).toBe(true);
  expect(() => parseExpression(`1${' + 1'.repeat(251)}`)).toThrow('it nests too deep');
});
