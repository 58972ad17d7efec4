import { expect, test } from 'vitest';
import { withoutPlaceholders } from '../../../src/core/changes/unloggable.ts';
import { OTHER_SECRET, REDACTED } from '../../../src/core/values/redaction-marks.ts';
import type { Json } from '../../../src/core/values/value.ts';

const pair = (name: string, value: string) => ({ name, value });
const FROM_STORE = { name: 'A', valueSource: { secret: 'a' } };

test.each<[string, Json, Json, Json]>([
  ['a member', { a: '1', b: '1' }, { a: OTHER_SECRET, b: '2', c: REDACTED }, { a: '1', b: '2' }],
  ['a secret', { a: REDACTED }, { a: OTHER_SECRET }, { a: REDACTED }],
  ['an argument', ['-a', 'x'], ['-a', 'x', REDACTED], ['-a', 'x']],
  [
    'a moved variable',
    [pair('A', '1'), pair('B', '1')],
    [pair('B', '2'), pair('A', REDACTED)],
    [pair('B', '2'), pair('A', '1')],
  ],
  ['a variable that has lost its source', [FROM_STORE], [pair('A', REDACTED)], [FROM_STORE]],
  ['a new sidecar', [{ image: '1' }], [{ image: '2' }, { name: 'side', args: [REDACTED] }], [{ image: '2' }]],
  ['elements that nothing pairs', [{ run: 'a' }], [{ run: 'b' }, { run: REDACTED }], [{ run: 'a' }]],
])('no placeholder stays for %s', (_, applied, live, recorded) => {
  const known = { logged: { field: applied }, declared: { field: applied } };
  expect(withoutPlaceholders({ field: live }, known, {})).toEqual({ field: recorded });
});

test('the logged value takes its place, and not a pending edit', () => {
  const known = { logged: { script: 'applied' }, declared: { script: 'edited' } };
  expect(withoutPlaceholders({ script: REDACTED }, known, {})).toEqual({ script: 'applied' });
});
