import { describe, expect, it } from 'vitest';
import { display, type Json, resolveValue, sha256Hex, undecidedIn } from '../../../src/core/values/value.ts';
import { error, inputOf, playbook, projectStep, steps } from '../support.ts';
import { noting } from './support/notes.ts';

const noteOf = async (note: string, workload?: string) => (await inputOf(noting(note, workload)))['note'] ?? null;
const template = (expression: string) => JSON.stringify(`{{ ${expression} }}`);
const resolved = async (note: string, result: Json) =>
  resolveValue(
    await noteOf(note),
    () => result,
    (later) => later.evaluate(() => result),
  );

describe('expressions', () => {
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
    ["{'a': omit, 'b': [1, workload.x | default(omit)]}", { b: [1] }],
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
    ["'a' ~ omit", '`omit` is not a value'],
  ])('refuses %s', async (expression, words) => expect(await error(noting(template(expression)))).toContain(words));
});

it('falls back to the defaults where a key of the tool is omitted', async () => {
  const step = projectStep('{}', 'a', ', dry_run: "{{ omit }}", protect: "{{ omit }}"');
  expect(await steps(playbook(step, '{}', 'defaults: { dry_run: true }\n'))).toMatchObject([
    { dryRun: true, protect: null },
  ]);
});

describe('a result that is known after apply', () => {
  const each = (value: string) =>
    `[{ $loop: { in: [{ ip: 0 }, "{{ steps.db.at }}"], iterator: n }, $value: ${template(value)} }]`;
  const LATER = '(known after apply: db.at)';

  it.each<[string, Json]>([
    [template("'host {{ at }}' | render({'at': steps.db.at})"), `host ${LATER}`],
    [template("{'a': 1} | combine({'b': steps.db.at})"), { a: 1, b: LATER }],
    [each('iter.n | default(omit)'), [{ ip: 0 }, LATER]],
  ])('passes through %s', async (note, shown) => {
    const value = await noteOf(note);
    expect([display(value), undecidedIn(value)]).toEqual([shown, []]);
  });

  it('is computed with later', async () => {
    expect(await resolved(each('iter.n.ip + 1'), { ip: 4 })).toEqual([1, 5]);
    expect(await resolved(`{ a: ${template('steps.db.at | default(omit, true)')} }`, '')).toStrictEqual({});
  });

  const pairs = (expression: string) =>
    `[{ $loop: { in: ${template(expression)}, iterator: v }, $value: "{{ iter.v.key }}={{ iter.v.value }}" }]`;
  const COMBINED = "{'a': 1, 'b': 1} | combine({'b': steps.db.at | upper, 'c': steps.db.at | length})";

  it.each([COMBINED, `${COMBINED} | dict2items`])(
    'may be computed with in the values of a loop over %s',
    async (map) => {
      const waiting = expect.stringContaining('(known after apply: db.at, expression');
      expect(display(await noteOf(pairs(map)))).toEqual(['a=1', waiting, waiting]);
      expect(await resolved(pairs(map), 'xy')).toEqual(['a=1', 'b=XY', 'c=2']);
    },
  );

  it("may be computed with in the values of a step's loop", async () => {
    const loop = `    loop: { in: ${template(COMBINED)}, iterator: v }\n`;
    const looped = projectStep(`{ note: ${template('iter.v.value')} }`) + loop;
    const addresses = (await steps(playbook(projectStep('{}', 'db') + looped))).map(({ address }) => address);
    expect(addresses).toEqual(['db', 'project[a]', 'project[b]', 'project[c]']);
  });

  it('keeps a whole expression waiting outside of a loop, as the digests of stored plans have it', async () => {
    expect(display(await noteOf(template(COMBINED)))).toMatch(/^\(known after apply: db.at, expression/);
  });

  it.each(["{'a': steps.db.at | default(omit, true)}", '{steps.db.at: 1}', "{'a': 1} | combine(steps.db.at)"])(
    "can't decide on the keys of a loop over %s",
    async (map) => expect(await error(noting(pairs(map)))).toContain('STATIC_REQUIRED'),
  );

  it("can't decide on a list's length", async () => {
    expect(await error(noting('[{ $when: steps.db.at, $value: 1 }]'))).toContain('STATIC_REQUIRED');
  });
});

describe('a map from variables to the names of secrets', () => {
  const named = (map: string) =>
    playbook(
      projectStep('{}', 'a', `, stack: ${template(`workload.${map}.DB_PASSWORD`)}`),
      `{ ${map}: { DB_PASSWORD: db-password } }`,
    );

  it('is refused with the name that makes it public', async () => {
    expect(await error(named('refs'))).toContain('if workload.refs holds the names of secrets, call it secret_refs');
    expect(await steps(named('secret_refs'))).toMatchObject([{ stack: 'db-password' }]);
  });
});
