import { expect, test } from 'vitest';
import {
  asSet,
  baselineOf,
  changesSince,
  dangerousValues,
  fingerprint,
  type Judge,
  markOfText,
  omissionsOf,
  PRESENT,
  type Setting,
  type UndeclaredFields,
  undoOfChanges,
  unrecordedKeys,
  withoutAccepting,
} from '../../../src/core/changes/baseline.ts';
import type { Baseline } from '../../../src/core/log/facts.ts';
import { UNRECORDED } from '../../../src/core/log/facts.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';
import { memoryCatalogue } from '../../support/in-memory/catalogue.ts';

const JUDGE: Judge = { resourceType: 'topic', catalogue: memoryCatalogue };

/** A resource whose step declares none of these fields. */
function undeclared(live: JsonObject, more: Partial<UndeclaredFields> = {}): UndeclaredFields {
  const settings = Object.entries(live).map(([path, value]) => ({
    path,
    keys: [path],
    value,
    mark: typeof value === 'string' ? markOfText(value, false) : value,
  }));
  return {
    live,
    settings,
    skipped: new Set(),
    elements: new Map(),
    omitted: [],
    undo: () => [],
    valueChangesOf: () => [{}],
    ...more,
  };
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
  const withTier = (tier: number) => undeclared({ tier });
  const without = { [UNRECORDED]: ['tier'] };
  expect(changedPaths(without, withTier(1))).toEqual([]);
  expect(omissionsOf(without, withTier(1))).toEqual([{ reason: 'unrecorded_fields', path: 'tier' }]);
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

const withSetting = (setting: Omit<Setting, 'keys'>) =>
  undeclared({}, { settings: [{ keys: [setting.path], ...setting }] });

test('neither the order of a set nor an element that now belongs to another step is a change', () => {
  const now = withSetting({ path: 'ports', value: [443, 80], mark: asSet([443, 80]), ofOthers: [22] });
  expect(changedPaths({ ports: asSet([80, 22, 443]) }, now)).toEqual([]);
  expect(changedPaths({ ports: asSet([80, 23, 443]) }, now)).toEqual(['ports']);
});

test('a new SSH key is a danger, a removed one is not, and keys that no baseline has are only unchecked', () => {
  const now = withSetting({ path: 'ssh', value: 2, mark: ['a', 'b'], isKeyRing: true });
  expect(changesSince({ ssh: ['a'] }, now, JUDGE)).toMatchObject([{ danger: 'public-access', newKeys: 1 }]);
  expect(changesSince({ ssh: ['a', 'b', 'c'] }, now, JUDGE)).toMatchObject([{ danger: null, before: 3 }]);
  expect(changedPaths({}, now)).toEqual([]);
  expect(unrecordedKeys({}, now)).toMatchObject([{ path: 'ssh', newKeys: 2 }]);
  expect(unrecordedKeys({ ssh: 0 }, now)).toEqual([]);
});

test('code that was deployed again is a danger, and code that no baseline has is only unchecked', () => {
  const now = withSetting({ path: 'source', value: 2, mark: 2, isDeployedCode: true });
  expect(changesSince({ source: 1 }, now, JUDGE)).toMatchObject([{ danger: 'new-code' }]);
  expect(changedPaths({}, now)).toEqual([]);
  expect(omissionsOf({}, now)).toEqual([{ reason: 'unrecorded_code', path: 'source' }]);
});

test('a new entry that weakens a guard is a danger, but only against a baseline', () => {
  const now = withSetting({ path: 'exempt', value: 1, mark: 1, weakens: 'it exempts a host' });
  expect(changesSince({}, now, JUDGE)).toMatchObject([{ danger: 'protection-off', wasSet: false }]);
  expect(dangerousValues(now, JUDGE)).toEqual([]);
});

test('a change can be put back only if the baseline has the whole former value', () => {
  const baseline = baselineOf(undeclared({ size: 3, note: 'old', password: REDACTED }));
  const now = undeclared({ size: 4, note: 'new' });
  expect(undoOfChanges(baseline, now, changesSince(baseline, now, JUDGE), [])).toMatchObject({
    known: [{ path: 'size', value: 3 }],
    unknown: [
      { path: 'note', remembered: 'fingerprint' },
      { path: 'password', remembered: 'name' },
    ],
  });
});
