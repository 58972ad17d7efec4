// Cases for the source, and for the built program.
import { CelScalar, isCelError, run } from '@bufbuild/cel';
import { strings } from '@bufbuild/cel/ext';
import { NO_DEFAULTS } from '../../../src/core/policies/catalogue.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';

const isAgent = (account: string) =>
  `MemberTypeMatches('serviceAccount:${account}.iam.gserviceaccount.com', ['iam.googleapis.com/ServiceAgent'])`;

export const LATE = '(known after apply: ip.resource.address)/32';

/** The answer of the library's own interpreter. */
export function libraryAnswer(condition: string): unknown {
  const answer = run(condition, { int: CelScalar.INT }, { funcs: strings });
  return isCelError(answer) ? 'failed' : answer;
}

export const STANDARD: readonly string[] = [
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
];

export const TRUE_OF_TEXTS: readonly string[] = [
  "'a/b'.replace('_', '-') == 'a/b' && 'a/b/c'.replace('/', '$&') == 'a$&b$&c'",
  "'a/b/c'.replace('/', '-', 1) == 'a-b/c' && 'a/b'.replace('/', '-', 0) == 'a/b' && 'a/b'.replace('/', '', 9) == 'ab'",
  "'a/b/c'.replace('/', '-', -1) == 'a-b-c'",
  "'a😀'.replace('', '_') == '_a_😀_' && 'ab'.replace('', '_', 2) == '_a_b' && ''.replace('', '_') == '_'",
  "'a/b/c'.split('/', 2) == ['a', 'b/c']",
  "'a/b'.split('/', 1) == ['a/b'] && 'a/b'.split('/', 0) == [] && 'a/b'.split('/', -1) == ['a', 'b']",
  "'a/b'.split('/', 3) == ['a', 'b'] && ''.split('/') == [''] && 'a😀b'.split('') == ['a', '😀', 'b']",
  "'abc'.substring(0) == 'abc' && 'abc'.trim() == 'abc' && 'abc'.charAt(1) == 'b' && 'aba'.lastIndexOf('a') == 2",
  String.raw`strings.quote('a"b\n') == r'"a\"b\n"' && ['x'].all(strings, strings.size() == 1)`,
  "'a.`b`'.size() == 5 && r'\\'.size() == {'`': {'a.b': 1}}['`'].`a.b` && '''it's .`b`'''.endsWith('`')",
  "'( )'.size( ) == 3 && ['trueName'].all(trueName, trueName.startsWith('trueN')) && {'falsely': true}.falsely",
];

/** The kinds that have the cases' fields. */
export const FIREWALL = 'google.compute.firewalls';
export const SUBSCRIPTION = 'google.pubsub.subscriptions';
export const SQL_INSTANCE = 'google.sqladmin.instances';

type Answer = boolean | 'failed' | 'unknown';

const on = <Row extends unknown[]>(kind: string, rows: Row[]) => rows.map((row): [...Row, string] => [...row, kind]);

export const OF_RESOURCES: readonly [condition: string, fields: JsonObject, Answer, kind: string][] = [
  ...on<[string, JsonObject, Answer]>(SUBSCRIPTION, [
    [
      "resource.filter == '' && !resource.cloudStorageConfig.avroConfig.writeMetadata && size(resource.labels) == 0",
      {},
      true,
    ],
    [
      "resource.cloudStorageConfig.maxBytes > 999 && resource.messageRetentionDuration > duration('1h')",
      { cloudStorageConfig: { maxBytes: '1000' }, messageRetentionDuration: '7200s' },
      true,
    ],
    ["resource.labels == {'a': 'b'} && 'a' in resource.labels", { labels: { a: 'b' } }, true],
    ["resource.labels.env == 'prod'", {}, 'failed'],
    ["resource.labels.`cost-center` == 'a' && !has(resource.labels.`in`)", { labels: { 'cost-center': 'a' } }, true],
    ['[7, 8][1u] == 8 && [7, 8][dyn(1.0)] == 8', {}, true],
    ['[7, 8][dyn(0.5)] == 7', {}, 'failed'],
    ["{'a': 1, 'a': 2}.a == 2", {}, 'failed'],
    ['size({1: 1, 1u: 2}) == 2', {}, 'failed'],
    ["size({1: 1, '1': 2, true: 3}) == 3", {}, true],
    ["'constructor' in resource.labels", {}, false],
    ["resource.labels == {'a': 'b'}", { labels: { a: LATE } }, 'unknown'],
  ]),
  ['has(resource.rootPassword)', { rootPassword: REDACTED }, true, SQL_INSTANCE],
  ...on<[string, JsonObject, Answer]>(FIREWALL, [
    ["resource.direction == 'INGRESS' && !has(resource.direction) && !has(resource.logConfig.enable)", {}, true],
    [
      'has(resource.logConfig.enable) && !has(resource.sourceTags)',
      { logConfig: { enable: false }, sourceTags: [] },
      true,
    ],
    ["resource.nope == ''", {}, 'failed'],
    ["resource.description != 'x'", { description: LATE }, 'unknown'],
    ['has(resource.description)', { description: LATE }, 'unknown'],
    ["resource.description == 'x' && resource.priority < 0", { description: LATE }, false],
    ["resource.sourceRanges.exists(one, one == 'a')", { sourceRanges: [LATE, 'a'] }, true],
    ["resource.sourceRanges.exists(one, one == 'a')", { sourceRanges: [LATE, 'b'] }, 'unknown'],
    ["'a' in resource.sourceRanges", { sourceRanges: [LATE] }, 'unknown'],
    ["resource.sourceRanges == ['a']", { sourceRanges: [LATE] }, 'unknown'],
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
    [isAgent('p1-abc@gcp-sa-cloud-sql'), {}, true],
    [isAgent('service-1@partner-lab'), {}, 'failed'],
    [isAgent('deploy@partner-lab'), {}, false],
  ]),
];

const TEN = '[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]';
const nested = (depth: number, wrap: (inner: string) => string, core: string) =>
  Array.from({ length: depth }).reduce<string>((inner) => wrap(inner), core);

/** Each needs more than the budget. */
export const ENDLESS: readonly [string, string][] = [
  ['loops', `${nested(12, (inner) => `${TEN}.all(x, ${inner})`, 'true')} || true`],
  ['a growing text', `['aaaaaaaa']${".map(x, x.replace('a', x))".repeat(10)} == []`],
  ['a growing list', `[[1]]${'.map(x, x + x)'.repeat(40)} == []`],
  ['shared lists', `[1]${'.map(x, [x, x])'.repeat(60)} == []`],
  ['shared maps', `[1]${'.map(x, {1: x, 2: x})'.repeat(60)}.all(x, x == x)`],
];

export const FIELD_CHECKS: readonly [condition: string, problem: string | null, kind: string][] = [
  ...on<[string, string | null]>(SUBSCRIPTION, [
    ['has(resource.lables.team)', 'resource has no field "lables"; did you mean "labels"?'],
    [
      "'a' in resource.labels && resource.labels.any == '' && resource.labels.all(key, key != '') && [1].all(resource, resource > 0)",
      null,
    ],
  ]),
  ...on<[string, string | null]>(FIREWALL, [
    [
      'resource.allowed.filter(x, true).exists(x, has(x.port))',
      'resource.allowed[] has no field "port"; did you mean "ports"?',
    ],
    ["false && oldResource['logConfig'].on", 'oldResource.logConfig has no field "on".'],
    [
      '(resource.allowed + oldResource.allowed).exists(x, has(x.port))',
      'resource.allowed[] has no field "port"; did you mean "ports"?',
    ],
    ...[
      'resource.allowed.map(x, x).exists(y, has(y.port))',
      'has(resource.allowed.map(x, true, x)[0].port)',
      'resource.sourceRanges.map(x, resource.allowed[0]).filter(y, true).all(y, has(y.port))',
      'resource.sourceRanges.map(x, resource.allowed).exists(y, y.exists(z, has(z.port)))',
      'has(resource.sourceRanges.map(x, has(resource.allowed[0].port), resource)[0].logConfig.enable)',
      '[resource, oldResource].exists(x, has(x.allowed[0].port))',
    ].map((condition): [string, string] => [
      condition,
      'resource.allowed[] has no field "port"; did you mean "ports"?',
    ]),
    [
      'resource.allowed.map(x, x.IPProtocol).exists(y, y == 6)',
      'resource.allowed[].IPProtocol is never 6: it is a string.',
    ],
    [
      "resource.allowed.map(x, {'port': x.ports}).exists(y, has(y.port)) && resource.allowed.map(x, x.ports) == []",
      null,
    ],
    ['[resource.logConfig, resource.allowed[0]].exists(x, has(x.ports))', null],
    ["'sourceRange' in resource", 'resource has no field "sourceRange"; did you mean "sourceRanges"?'],
    ['resource.allowed.exists(x, 22 in x.ports)', 'resource.allowed[].ports[] is never 22: it is a string.'],
    ['resource.sourceRanges == [22]', 'resource.sourceRanges[] is never 22: it is a string.'],
    ["resource.sourceRanges == '::/0'", 'resource.sourceRanges is never "::/0": it is a list; search it with "in".'],
    ["'name' in resource && 'a' in resource.sourceRanges && resource.sourceRanges != ['a']", null],
    ["resource.sourceRanges in [['a'], ['b']]", null],
    ["step.stak == ''", 'step has no field "stak"; did you mean "stack"?'],
    ["resouce.name == ''", 'there is no variable resouce, only resource, oldResource and step.'],
  ]),
];

/** A live resource without defaults or unknown values. */
export const PLAIN_READING = {
  defaultOf: NO_DEFAULTS,
  absence: 'response',
  resource: {},
  onDependentDefault: () => undefined,
  isUnknown: null,
  isUnread: false,
  isPartial: false,
} as const;
