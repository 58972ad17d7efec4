import { describe, expect, it } from 'vitest';
import type { Json } from '../../../src/core/values/value.ts';
import { error, inputOf } from '../support.ts';
import { noting } from './support/notes.ts';

describe.each([
  ['an input', (value: string) => noting(value)],
  ['the workload', (value: string) => noting('"{{ workload.built }}"', `{ built: ${value} }`)],
])('in %s', (_, written) => {
  it.each<[string, Json]>([
    ['[0, { $loop: { in: [1, 1, 2], iterator: n }, $value: ["{{ iter.n }}"] }, 9]', [0, [1], [1], [2], 9]],
    ['[{ $when: false, $value: "{{ workload.no }}" }, { $when: "{{ 1 }}", $value: a }, { $value: b }]', ['a', 'b']],
    [
      '[{ $loop: { in: { a: 0, b: 1 }, iterator: e }, $when: iter.e.value, $value: "{{ iter.e.key }}{{ iter.index }}" }]',
      ['b1'],
    ],
    [
      '[{ $loop: [{ in: [[1], [2]], iterator: a }, { in: "{{ iter.a }}", iterator: b }], $value: "{{ iter.b }}" }]',
      [1, 2],
    ],
    ['{ a: "{{ workload.no | default(omit) }}", b: ["{{ omit }}", null] }', { b: [null] }],
  ])('builds %s', async (value, built) => expect((await inputOf(written(value)))['note']).toStrictEqual(built));

  it.each([
    ['[{ $when: true }]', 'lacks the key "$value"'],
    ['[{ $when: true, $vaule: 1 }]', 'did you mean'],
    ['{ $when: true, $value: 1 }', 'only on an element of a list'],
    ['[{ $when: "{{ 1 }} == 2", $value: 1 }]', 'outside of {{ }}'],
    ['[{ $when: typo, $value: 1 }]', 'no variable "typo"'],
    ['[{ $when: "1 | secret", $value: 1 }]', 'SECRET_MISPLACED'],
    ['[{ $loop: { in: a, iterator: n }, $value: 1 }]', 'a list or a map'],
    [
      '[{ $loop: [{ in: "{{ range(999) }}", iterator: a }, { in: "{{ range(199900) }}", iterator: b }], $value: 1 }]',
      'TEMPLATE_LIMIT',
    ],
  ])('refuses %s', async (value, words) => expect(await error(written(value))).toContain(words));
});
