import { describe, expect, it } from 'vitest';
import { type Json, sha256Hex } from '../../../src/core/values/value.ts';
import { noteOf, noting, template } from '../render/support/notes.ts';
import { error } from '../support.ts';

describe('filters and functions that build values', () => {
  it.each<[string, Json]>([
    ["'abc' | hash(8)", 'ba7816bf'],
    ["{'b': 1, 'a': [2]} | hash", sha256Hex('{"a":[2],"b":1}')],
    ["{'a': {'x': 1}, 'b': 1} | combine({'a': {'y': 2}})", { a: { y: 2 }, b: 1 }],
    ["{'a': {'x': 1, 'l': [1]}} | combine({'a': {'l': [2]}}, recursive=true)", { a: { x: 1, l: [2] } }],
    ["'né' | b64encode", 'bsOp'],
    ["'bs\\nOp' | b64decode", 'né'],
    ['(\'{"a": [1]}\' | fromjson).a', [1]],
    ["{'a': ['yes', '0644', 1]} | toyaml", 'a:\n  - "yes"\n  - "0644"\n  - 1\n'],
    ["['a😀cd'[:2], 'abcd'[-2:], 'abcd'[::-1], 'ab'[:20], 'ab'[3:], 'ab'[:]]", ['a😀', 'cd', 'dcba', 'ab', '', 'ab']],
    ['range(6)[1:-1:2]', [1, 3]],
    ['[range(0), range(1, 3), range(4, 0, -2)]', [[], [1, 2], [4, 2]]],
    ["'10.0.0.0/16' | cidrsubnet(8, 2)", '10.0.2.0/24'],
    ["'192.168.7.9/16' | cidrsubnet(4, 15)", '192.168.240.0/20'],
    ["'fd00:1::/48' | cidrsubnet(16, 255)", 'fd00:1:0:ff::/64'],
    [
      "['10.0.2.0/24' | cidrhost(5), '10.0.2.0/24' | cidrhost(-2), '::/0' | cidrhost(1)]",
      ['10.0.2.5', '10.0.2.254', '::1'],
    ],
    ["'{{ port }}\\n' | render({'port': 80})", '80\n'],
    ["'{#a} {%s} {{ a | upper }}{{ b | default(1) }}' | render(a='{{ x }}')", '{#a} {%s} {{ X }}1'],
  ])('%s', async (expression, value) => expect(await noteOf(template(expression))).toEqual(value));

  it.each([
    ["'a' | hash(65)", '1 to 64'],
    ["{'a': 1} | combine([1])", 'needs a map'],
    ["'a!' | b64decode", 'not base64'],
    ["'/w==' | b64decode", 'not UTF-8'],
    ["'[1,' | fromjson", 'not valid JSON'],
    ["'12345678901234567890' | fromjson", '2^53'],
    ['\'{"__proto__": 1}\' | fromjson', '__proto__'],
    ["'ab'[::0]", "can't be 0"],
    ['range(1000000000)', 'TEMPLATE_LIMIT'],
    ["'10.0.0.0/16' | cidrsubnet(8, 256)", '0 to 255'],
    ["'10.0.0.0/30' | cidrsubnet(3, 0)", '0 to 2 bits'],
    ["'10.0.0.256/24' | cidrhost(1)", 'needs a range'],
    ["'10.0.0.0/24' | cidrhost(256)", '0 to 255'],
    ["'{{ env.HOME }}' | render", 'uses "env", which render was not given'],
    ["'{% if a %}' | render", 'Statements'],
    ["'{{ t | render(t=t) }}' | render(t='{{ t | render(t=t) }}')", 'render itself'],
  ])('refuses %s', async (expression, words) => expect(await error(noting(template(expression)))).toContain(words));
});
