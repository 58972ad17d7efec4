import { expect, test } from 'vitest';
import {
  baselineOf,
  changesSince,
  fingerprint,
  type Judge,
  markOfText,
  omissionsOf,
  PRESENT,
  type UndeclaredFields,
  withoutAccepting,
} from '../../../src/core/changes/baseline.ts';
import type { Baseline } from '../../../src/core/log/facts.ts';
import { REDACTED } from '../../../src/core/values/hidden.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';

const JUDGE: Judge = { resourceType: 'topic', catalogue: { dangersOf: () => [], grantsIn: () => [] } };

/** A resource whose step declares none of these fields. */
function undeclared(live: JsonObject, more: Partial<UndeclaredFields> = {}): UndeclaredFields {
  const settings = Object.entries(live).map(([path, value]) => ({
    path,
    keys: [path],
    value,
    mark: typeof value === 'string' ? markOfText(value, false) : value,
  }));
  return { live, settings, skipped: new Set(), elements: new Map(), omitted: [], undo: () => [], ...more };
}

const changedPaths = (baseline: Baseline, now: UndeclaredFields) =>
  changesSince(baseline, now, JUDGE).map(({ path }) => path);

test('a baseline has a choice as it is, a fingerprint of a free text, and nothing of a secret', () => {
  expect(markOfText('STANDARD', true)).toBe('STANDARD');
  expect(markOfText('a note', false)).toMatch(/^#[\da-f]{8}$/);
  expect(baselineOf(undeclared({ size: 3, note: 'a note', password: REDACTED }))).toEqual({
    size: 3,
    note: fingerprint('a note'),
    password: PRESENT,
  });
});

test('a field that was edited, set or cleared has changed', () => {
  const baseline = baselineOf(undeclared({ same: 1, edited: 'a', cleared: 1 }));
  expect(changedPaths(baseline, undeclared({ same: 1, edited: 'b', set: 1 }))).toEqual(['edited', 'set', 'cleared']);
});

test('empty values are all equal, except false for a switch that is on unless it is set', () => {
  const live = { logging: false, count: 0 };
  expect(changedPaths({}, undeclared(live))).toEqual([]);
  expect(changedPaths({}, undeclared(live, { onUnlessSet: ['logging'] }))).toEqual(['logging']);
});

test('a field that the step declares by now does not count as cleared', () => {
  expect(changedPaths({ size: 3 }, undeclared({}, { skipped: new Set(['size']) }))).toEqual([]);
});

test('a field that an older baseline never recorded is named as unchecked, and compared once it is recorded', () => {
  const withTier = (tier: number) => undeclared({ tier }, { lateFields: ['tier'] });
  expect(changedPaths({}, withTier(1))).toEqual([]);
  expect(omissionsOf({}, withTier(1))).toEqual([{ reason: 'unrecorded_fields', path: 'tier' }]);
  expect(changedPaths(baselineOf(withTier(1)), withTier(2))).toEqual(['tier']);
});

test("a secret's value is named as unchecked", () => {
  const now = undeclared({ password: REDACTED });
  expect(omissionsOf(baselineOf(now), now)).toEqual([{ reason: 'undeclared_values', path: 'password' }]);
});

test('a change that is not accepted is still a change against the new baseline', () => {
  const earlier = baselineOf(undeclared({ accepted: 1, edited: 1, cleared: 1 }));
  const now = undeclared({ accepted: 2, edited: 2, set: 2 });
  const refused = ['edited', 'set', 'cleared'];
  expect(changedPaths(withoutAccepting(refused, earlier, now), now)).toEqual(refused);
});
