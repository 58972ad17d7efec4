import { describe, expect, it } from 'vitest';
import { display, type Json, resolveValue, undecidedIn } from '../../../src/core/values/value.ts';
import { error, playbook, projectStep, steps } from '../support.ts';
import { noteOf, noting, template } from './support/notes.ts';

const resolved = async (note: string, result: Json) =>
  resolveValue(
    await noteOf(note),
    () => result,
    (later) => later.evaluate(() => result),
  );

it('`omit` leaves a member out, and is no value', async () => {
  expect(await noteOf(template("{'a': omit, 'b': [1, workload.x | default(omit)]}"))).toEqual({ b: [1] });
  expect(await error(noting(template("'a' ~ omit")))).toContain('`omit` is not a value');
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
