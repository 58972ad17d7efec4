import { CelScalar, isCelError, run } from '@bufbuild/cel';
import { strings } from '@bufbuild/cel/ext';
import { expect, it } from 'vitest';
import { shapeOf } from '../../src/core/policies/catalogue.ts';
import { REDACTED } from '../../src/core/secrets/redaction.ts';
import type { JsonObject } from '../../src/core/values/value.ts';
import { Budget, OverBudget } from '../../src/policy/condition/budget.ts';
import { Compiler } from '../../src/policy/condition/compile.ts';
import { readsOf, wrongRead } from '../../src/policy/condition/field-check.ts';
import { Functions } from '../../src/policy/condition/functions.ts';
import { parseExpression } from '../../src/policy/condition/parse.ts';
import { Failure, Fields, UNKNOWN } from '../../src/policy/condition/values.ts';
import { googlePolicies } from '../../src/providers/google/policies/catalogue.ts';

const SHAPE = shapeOf({
  name: 'text',
  size: 'int64',
  period: 'duration',
  password: 'text',
  labels: 'map',
  ranges: ['text'],
  mode: 'text',
  backup: { enabled: 'boolean' },
  allowed: [{ IPProtocol: 'text', ports: ['text'] }],
});
const LATE = '(known after apply: ip.resource.address)/32';

function evaluate(condition: string, json: JsonObject = {}) {
  const budget = new Budget();
  const functions = new Functions(budget, googlePolicies.functions ?? {});
  const { convert } = functions;
  const resource = new Fields(json, SHAPE, {
    defaults: { mode: 'INGRESS' },
    hasUnknowns: true,
    isPartial: false,
    convert,
  });
  const value = new Compiler(budget, functions).compile(parseExpression(condition))((name) =>
    name === 'resource' ? resource : undefined,
  );
  if (value === UNKNOWN) return 'unknown';
  return value instanceof Failure ? 'failed' : value;
}

it.each([
  '1 + 2 * 3 == 7 && 7 / 2 == 3 && 1 == 1.0 && 2u > 1',
  '[1, 2, 3].filter(x, x > 1).map(x, x * 2) == [4, 6] && [1, 2].exists_one(x, x == 2)',
  '[[1], [2]].all(x, x.all(x, x > 0) && size(x) == 1)',
  "{'a': [1]}.a[0] == 1 && has({'a': 1}.a) && !('b' in {'a': 1}) && {'a': 1}.all(key, key == 'a')",
  "'a,b'.split(',').join('-').upperAscii() == 'A-B' && 'abc'.matches('^a.c$') && !'abc'.matches('x')",
  '1 / 0 == 1 || true',
  '1 / 0 == 1 && false',
  '1 / 0 == 1 || false',
  '[0, 1].exists(x, 1 / x == 1)',
  '[0, 2].exists(x, 1 / x == 1)',
  "1.0 in [1] && null != 1 && type(1) == int && (true ? 'a' : 1) == 'a'",
  '!1',
  '[1][1] == 1',
  "'a' < 1",
  "duration('90s') > duration('1m') && timestamp('2030-01-01T00:00:00Z').getFullYear() == 2030",
])("agrees with the library's own interpreter on %s", (condition) => {
  const expected = run(condition, { int: CelScalar.INT }, { funcs: strings });
  expect(evaluate(condition)).toBe(isCelError(expected) ? 'failed' : expected);
});

it.each([
  "'a/b'.replace('_', '-') == 'a/b' && 'a/b/c'.replace('/', '$&') == 'a$&b$&c'",
  "'a/b/c'.replace('/', '-', 1) == 'a-b/c' && 'a/b'.replace('/', '-', 0) == 'a/b' && 'a/b'.replace('/', '', 9) == 'ab'",
  "'a/b/c'.replace('/', '-', -1) == 'a-b-c'",
  "'a😀'.replace('', '_') == '_a_😀_' && 'ab'.replace('', '_', 2) == '_a_b' && ''.replace('', '_') == '_'",
  "'a/b/c'.split('/', 2) == ['a', 'b/c']",
  "'a/b'.split('/', 1) == ['a/b'] && 'a/b'.split('/', 0) == [] && 'a/b'.split('/', -1) == ['a', 'b']",
  "'a/b'.split('/', 3) == ['a', 'b'] && ''.split('/') == [''] && 'a😀b'.split('') == ['a', '😀', 'b']",
  "'abc'.substring(0) == 'abc' && 'abc'.trim() == 'abc' && 'abc'.charAt(1) == 'b' && 'aba'.lastIndexOf('a') == 2",
])('%s is true', (condition) => {
  expect(evaluate(condition)).toBe(true);
});

it.each<[string, JsonObject, unknown]>([
  ["resource.name == '' && resource.size == 0 && !resource.backup.enabled && size(resource.labels) == 0", {}, true],
  ["resource.mode == 'INGRESS' && !has(resource.mode) && !has(resource.backup.enabled)", {}, true],
  ['has(resource.backup.enabled) && !has(resource.ranges)', { backup: { enabled: false }, ranges: [] }, true],
  ["resource.size > 999 && resource.period > duration('1h')", { size: '1000', period: '7200s' }, true],
  ["resource.password == '' && has(resource.password)", { password: REDACTED }, true],
  ["resource.labels == {'a': 'b'} && 'a' in resource.labels", { labels: { a: 'b' } }, true],
  ["resource.labels.env == 'prod'", {}, 'failed'],
  ["'constructor' in resource.labels", {}, false],
  ["resource.nope == ''", {}, 'failed'],
  ["resource.name != 'x'", { name: LATE }, 'unknown'],
  ['has(resource.name)', { name: LATE }, 'unknown'],
  ["resource.name == 'x' && resource.size > 0", { name: LATE }, false],
  ["resource.ranges.exists(one, one == 'a')", { ranges: [LATE, 'a'] }, true],
  ["resource.ranges.exists(one, one == 'a')", { ranges: [LATE, 'b'] }, 'unknown'],
  ["'a' in resource.ranges", { ranges: [LATE] }, 'unknown'],
  ["resource.ranges == ['a']", { ranges: [LATE] }, 'unknown'],
  ["resource.labels == {'a': 'b'}", { labels: { a: LATE } }, 'unknown'],
  [
    "resource.allowed.containsFirewallPort('tcp', '22')",
    { allowed: [{ IPProtocol: 'tcp', ports: [LATE] }] },
    'unknown',
  ],
  ["resource.allowed.containsFirewallPort('tcp', '22')", { allowed: [{ IPProtocol: '6', ports: ['20-25'] }] }, true],
  ["resource.allowed.containsFirewallPort('tcp', '22')", { allowed: [{ IPProtocol: 'all' }] }, true],
  ["resource.allowed.containsFirewallPort('tcp', '22')", { allowed: [{ IPProtocol: 'tcp' }] }, true],
  [
    "resource.allowed.containsFirewallPort('tcp', '22')",
    { allowed: [{ IPProtocol: 'udp' }, { IPProtocol: 'tcp', ports: ['222'] }] },
    false,
  ],
  [
    "MemberSubjectEndsWith('user:eve@GMAIL.com', ['@gmail.com']) && RoleNameContains('roles/a.admin', ['admin'])",
    {},
    true,
  ],
  ["MemberTypeMatches('user:eve@acme.example', ['iam.googleapis.com/ServiceAccount'])", {}, false],
  ["MemberTypeMatches('user:eve@acme.example', ['iam.googleapis.com/WorkspacePrincipal'])", {}, 'failed'],
])('%s of %j is %s', (condition, json, expected) => {
  expect(evaluate(condition, json)).toBe(expected);
});

const TEN = '[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]';
const nested = (depth: number, wrap: (inner: string) => string, core: string) =>
  Array.from({ length: depth }).reduce<string>((inner) => wrap(inner), core);

it.each([
  ['loops', `${nested(12, (inner) => `${TEN}.all(x, ${inner})`, 'true')} || true`],
  ['a growing text', `['aaaaaaaa']${".map(x, x.replace('a', x))".repeat(10)} == []`],
  ['a growing list', `[[1]]${'.map(x, x + x)'.repeat(40)} == []`],
  ['shared lists', `[1]${'.map(x, [x, x])'.repeat(60)} == []`],
  ['shared maps', `[1]${'.map(x, {1: x, 2: x})'.repeat(60)}.all(x, x == x)`],
])('ends %s at the budget', (_, condition) => {
  expect(() => evaluate(condition)).toThrow(OverBudget);
});

it('matches a pattern in linear time', () => {
  expect(evaluate("resource.name.matches('^(a+)+$')", { name: `${'a'.repeat(5000)}b` })).toBe(false);
});

it.each([
  ['has(resource.lables.team)', 'resource has no field "lables"; did you mean "labels"?'],
  [
    'resource.allowed.filter(x, true).exists(x, has(x.port))',
    'resource.allowed[] has no field "port"; did you mean "ports"?',
  ],
  ["false && oldResource['backup'].on", 'oldResource.backup has no field "on".'],
  [
    '(resource.allowed + oldResource.allowed).exists(x, has(x.port))',
    'resource.allowed[] has no field "port"; did you mean "ports"?',
  ],
  ...[
    'resource.allowed.map(x, x).exists(y, has(y.port))',
    'has(resource.allowed.map(x, true, x)[0].port)',
    'resource.ranges.map(x, resource.allowed[0]).filter(y, true).all(y, has(y.port))',
    'resource.ranges.map(x, resource.allowed).exists(y, y.exists(z, has(z.port)))',
    'has(resource.ranges.map(x, has(resource.allowed[0].port), resource)[0].backup.enabled)',
    '[resource, oldResource].exists(x, has(x.allowed[0].port))',
  ].map((condition): [string, string] => [condition, 'resource.allowed[] has no field "port"; did you mean "ports"?']),
  [
    'resource.allowed.map(x, x.IPProtocol).exists(y, y == 6)',
    'resource.allowed[].IPProtocol is never 6: it is a text.',
  ],
  ["resource.allowed.map(x, {'port': x.ports}).exists(y, has(y.port)) && resource.allowed.map(x, x.ports) == []", null],
  ['[resource.backup, resource.allowed[0]].exists(x, has(x.ports))', null],
  ["'range' in resource", 'resource has no field "range"; did you mean "ranges"?'],
  ['resource.allowed.exists(x, 22 in x.ports)', 'resource.allowed[].ports[] is never 22: it is a text.'],
  ['resource.ranges == [22]', 'resource.ranges[] is never 22: it is a text.'],
  ["resource.ranges == '::/0'", 'resource.ranges is never "::/0": it is a list; search it with "in".'],
  ["'name' in resource && 'a' in resource.labels && 'a' in resource.ranges && resource.ranges != ['a']", null],
  ["resource.ranges in [['a'], ['b']]", null],
  ["step.stak == ''", 'step has no field "stak"; did you mean "stack"?'],
  ["resouce.name == ''", 'there is no variable resouce, only resource, oldResource and step.'],
  ["resource.labels.any == '' && resource.labels.all(key, key != '') && [1].all(resource, resource > 0)", null],
])('checks the fields of %s', (condition, problem) => {
  expect(wrongRead(readsOf(parseExpression(condition)), () => [SHAPE])).toBe(problem);
});
