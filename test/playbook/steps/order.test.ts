import { describe, expect, it } from 'vitest';
import { errors, playbook } from '../support.ts';
import { order, step } from './support/order.ts';

describe('order', () => {
  it.each([
    ['next: [{ step: b }]'],
    ['next: b'],
    ['next: [b]'],
    ['next: { step: b }'],
    ['next: { arcs: [{ step: b }] }'],
    ['next: { spec: { mode: exclusive }, arcs: [{ step: b, when: true }] }'],
    ['next: { arcs: [b] }'],
  ])('comes from %s', async (next) => {
    expect(await order(step('a', next) + step('b'))).toEqual({ a: '', b: 'a' });
  });

  it('comes from depends_on: a name means all instances, an address one', async () => {
    const loop = step('l', 'loop: { in: [x, y], iterator: i }');
    expect(await order(`${loop}${step('a', 'depends_on: [l]')}${step('b', 'depends_on: "l[y]"')}`)).toEqual({
      'l[x]': '',
      'l[y]': '',
      a: 'l[x] l[y]',
      b: 'l[y]',
    });
  });

  it('survives steps that are not run', async () => {
    const workflow =
      step('a', 'next: r') +
      step('r', 'next: [s]', '') +
      step('s', 'next: b', 'tool: { kind: http, url: x }') +
      step('b') +
      step('c', 'depends_on: r');
    expect(await order(`${step('start', 'next: [a, c]', '')}${workflow}`)).toEqual({
      start: 'routing',
      a: '',
      r: 'routing',
      s: 'not_provider',
      b: 'a',
      c: 'a',
    });
  });

  it('does not hang on cyclic routes', async () => {
    expect(
      await order(step('a', 'next: r') + step('r', 'next: q', '') + step('q', 'next: [r, b]', '') + step('b')),
    ).toMatchObject({ b: 'a' });
    expect(await order(step('a', 'next: b') + step('b', 'next: a'))).toEqual({ a: 'b', b: 'a' });
  });

  it.each([
    [
      step('a', 'depends_on: [aa, bb]') + step('bbb'),
      ['UNKNOWN_STEP: depends_on of "a": There is no step "aa"', 'did you mean "bbb"?'],
    ],
    [step('a', 'next: [{ step: c }]') + step('b'), ['UNKNOWN_STEP: next of "a" names a step "c"', '']],
    [step('a', 'depends_on: { x: 1 }'), ['INVALID_VALUE: depends_on must be', '']],
    [step('a', 'next: { arc: [] }'), ['UNKNOWN_KEY: next has no key "arc". (did you mean "arcs"?)', '']],
    [step('a', 'next: { arcs: x }'), ['INVALID_VALUE: next.arcs must be a list', '']],
    [step('a', 'next: [{ stp: b }]'), ['UNKNOWN_KEY: An arc of next has no key "stp"', '']],
    [step('a', 'next: [[a]]'), ['INVALID_VALUE: An arc of next must be a mapping', '']],
  ])('is refused: %#', async (workflow, expected) => {
    const found = (await errors(playbook(workflow))).join('\n');
    for (const part of expected) expect(found).toContain(part);
  });

  it('may route to an implicit end step', async () => {
    expect(await order(step('a', 'next: end'))).toEqual({ a: '' });
  });
});
