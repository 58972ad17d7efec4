import { describe, expect, it } from 'vitest';
import { error, load, playbook } from '../support.ts';
import { order, step, TOOL } from './support/order.ts';

describe('an unreachable step', () => {
  it('does not occur in a playbook without routes', async () => {
    expect(await order(step('a') + step('b'))).toEqual({ a: '', b: '' });
    expect(await order(step('a') + step('start') + step('b'))).toEqual({ a: '', start: '', b: '' });
    expect(await order(step('start', '', '') + step('b'))).toEqual({ start: 'routing', b: '' });
  });

  it('is not run because only a `case` of start leads to it', async () => {
    const start = step('start', 'case: [{ when: "{{ false }}", then: [{ step: a }] }]', 'tool: { kind: shell }');
    expect(await order(start + step('a'))).toEqual({ start: 'not_provider', a: 'unreachable' });
  });

  it('is determined from start, else from the first step, and noted', async () => {
    const { playbook: loaded, diagnostics } = await load(
      playbook(step('z') + step('start', 'next: a', '') + step('a') + step('b')),
    );
    expect(loaded?.steps.map((item) => item.skip?.kind ?? 'run')).toEqual([
      'unreachable',
      'routing',
      'run',
      'unreachable',
    ]);
    expect(diagnostics.map((item) => [item.code, item.severity, item.address])).toEqual([
      ['STEP_SKIPPED', 'note', 'z'],
      ['STEP_SKIPPED', 'note', 'b'],
    ]);
    expect(await order(step('a', 'next: b') + step('b') + step('c'))).toEqual({ a: '', b: 'a', c: 'unreachable' });
  });

  it('has no result to refer to', async () => {
    const text = playbook(
      step('a', 'next: b') + step('b', '', TOOL.replace('p }', '"{{ steps.c.id }}" }')) + step('c'),
    );
    expect(await error(text)).toContain('UNKNOWN_STEP: The step "c" has no result here: no `next` leads to it');
  });
});

describe('a condition on a route', () => {
  const admitted = (admit: string) => step('a', `spec: { policy: { admit: ${admit} } }`);
  const DEV = `"{{ workload.env == 'dev' }}"`;
  const PROD = `"{{ workload.env == 'prod' }}"`;
  const running = async (workflow: string) => {
    const loaded = await load(playbook(workflow), { sets: ['env=dev', 'flag="False"'] });
    expect(loaded.diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
    return loaded.playbook?.steps.flatMap(({ skip, name }) => (skip === null ? [name] : [])).join(' ');
  };

  it.each([
    [`next: { arcs: [{ step: b, when: ${PROD} }, { step: c, when: ${DEV} }] }`, 'a c'],
    [`next: [{ step: b, when: ${DEV} }, c]`, 'a b'],
    [`next: [{ step: end, when: ${DEV} }, c]`, 'a'],
    [`next: { spec: { mode: inclusive }, arcs: [{ step: b, when: ${DEV} }, c] }`, 'a b c'],
    ['next: { spec: { mode: exclusive }, arcs: [b, c] }', 'a b'],
    ['next: [b, c]\n    spec: { next_mode: exclusive }', 'a b'],
    ['next: [b, c]', 'a b c'],
    [`when: ${PROD}`, 'b c'],
    [`when: ${PROD}\n    next: b`, ''],
    [`when: ${DEV}\n    next: b`, 'a b'],
    ["when: workload.env == 'prod'", 'b c'],
    ['when: "{{ workload.flag }}"', 'b c'],
    ['when: false', 'b c'],
    [
      `spec: { policy: { admit: { rules: [{ when: ${DEV}, then: { allow: true } }, { else: { then: { allow: false } } }] } } }`,
      'a b c',
    ],
    [
      `spec: { policy: { admit: { rules: [{ when: ${PROD}, then: { allow: true } }, { else: { then: { allow: false } } }] } } }`,
      'b c',
    ],
  ])('with env dev, %s runs "%s"', async (keys, expected) => {
    expect(await running(step('a', keys) + step('b') + step('c'))).toBe(expected);
  });

  it.each([
    ['next: [{ step: b, when: "{{ a.data.x }}" }]', 'needs the result of a step'],
    ['next: [{ step: end, when: "{{ a.data.x | default(false) }}" }, b]', 'needs the result of a step'],
    ['when: "{{ ctx.go | default(true) }}"', 'no variable "ctx"'],
    ['when: "{{ workload.missing }}"', 'missing'],
    ['when: "{{ 1 }} == 2"', 'text outside'],
    ['when: [x]', 'not a quoted expression'],
    ['spec: { policy: { admit: { mode: x } } }', 'has no `allow`'],
    ['next: { spec: { mode: exclusiv }, arcs: [b, end] }', 'exclusive or inclusive'],
  ])('%s is refused', async (keys, reason) => {
    expect(await error(playbook(step('a', keys) + step('b')))).toContain(reason);
  });

  it('is refused as a `case` that can bypass a provider step', async () => {
    const router = step('a', 'next: b\n    case: [{ when: x, then: [{ step: end }] }]', 'tool: { kind: shell }');
    expect(await error(playbook(router + step('b')))).toContain('`case` can override');
  });

  it('is not evaluated where no provider step depends on it', async () => {
    const notify = step('notify', 'when: "{{ ctx.x }}"', 'tool: { kind: http }');
    expect(await running(step('a', 'next: [{ step: notify, when: "{{ a.data.changed }}" }]') + notify)).toBe('a');
  });

  it('gives no order where it is false', async () => {
    expect(await order(step('a', 'next: b') + step('b', 'next: [{ step: a, when: false }]'))).toEqual({
      a: '',
      b: 'a',
    });
  });

  it.each(['true', '', '{}', '{ rules: [] }', '{ rules: [{ then: { allow: true } }] }', '[{ allow: true }]', '[true]'])(
    'admission %s: open',
    async (admit) => {
      expect(await order(admitted(admit))).toEqual({ a: '' });
    },
  );

  it("in the rest of spec is NoETL's: a note", async () => {
    const { diagnostics } = await load(playbook(step('a', 'spec: { mode: x, policy: { lifecycle: y } }')));
    expect(diagnostics.map((item) => item.code)).toEqual(['KEY_IGNORED', 'KEY_IGNORED']);
  });
});
