// A value may be hidden in one report and shown in the next, as when a state marks it sensitive. Its finding's hash differs.

import { expect, test } from 'vitest';
import type { DriftEntry } from '../../../src/core/documents/reports.ts';
import { livesOf } from '../../../src/core/news/finding-lifecycle.ts';
import { nightOfDrift } from '../../../src/core/news/nightly-report.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import type { Json } from '../../../src/core/values/value.ts';
import { driftEntry, driftReport } from '../../views/support/reports.ts';

function changed(path: string, fieldWith: (value: Json) => Json, before: Json, after: Json, address = 'a.b') {
  const [desired, actual] = [fieldWith(before), fieldWith(after)];
  return driftEntry({
    drift: 'modified',
    diff: { field: { desired, actual } },
    leaves: [{ field: 'field', path, desired: before, actual: after, changeable: 'yes' }],
    desired: { field: desired },
    actual: { field: actual },
    live: { field: actual },
    terraform: { state: 'tf.json', address },
  });
}

function statesAfter(earlier: DriftEntry, tonight: DriftEntry) {
  const nightOf = (entry: DriftEntry) => nightOfDrift(driftReport([entry]), false);
  return livesOf(nightOf(earlier).findings, nightOf(tonight)).map(({ state }) => state);
}

const whole = (before: Json, after: Json, address?: string) =>
  changed('field', (value) => value, before, after, address);
const element = (name: string) => changed(`field[${name}].size`, (size) => [{ name, size }], 1, 2);
const KEYED = ['a.b["https://acme.example/T0k"]', `a.b["https://acme.example/${REDACTED}"]`] as const;

test.each([
  ['a value that is hidden now', whole('/a/T0k', '/b/T0k'), whole(REDACTED, REDACTED)],
  ['an element whose name is hidden now', element('/a/T0k'), element(REDACTED)],
])('the finding of %s goes on as another', (_, earlier, tonight) => {
  expect(statesAfter(earlier, tonight)).toEqual(['new', 'superseded']);
});

test('the end of a hidden finding is told, since its record may have changed', () => {
  expect(statesAfter(whole(REDACTED, REDACTED), whole('512Mi', '2Gi'))).toEqual(['new', 'unknown']);
});

test('a finding under a key that is hidden now lasts', () => {
  expect(statesAfter(whole(1, 2, KEYED[0]), whole(1, 2, KEYED[1]))).toEqual(['lasting']);
});

test('a resource under such a key that has a new id is not said to have left the check', () => {
  const remade = driftEntry({ urn: 'new', terraform: { state: 'tf.json', address: KEYED[1] } });
  expect(statesAfter(whole(1, 2, KEYED[0]), remade)).toEqual(['unknown']);
});
