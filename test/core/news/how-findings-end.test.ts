import { expect, test } from 'vitest';
import type { UnmanagedField } from '../../../src/core/changes/change.ts';
import type { DriftEntry, DriftReport } from '../../../src/core/documents/reports.ts';
import type { TrackedFinding } from '../../../src/core/news/finding-lifecycle.ts';
import { findingsOfEntry } from '../../../src/core/news/findings.ts';
import { endsOfDrift, marksOfField } from '../../../src/core/news/how-findings-end.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import type { Json } from '../../../src/core/values/value.ts';

const URN = 'google:run:services:projects/acme-shop/locations/europe-west1/services/web';

function entry(fields: Partial<DriftEntry>): DriftEntry {
  const quiet = { fields: [], diff: {}, unmanaged_fields: [], ignored_fields: {}, ignored: null, why: null };
  return { urn: URN, stack: 'prod', drift: 'in_sync', desired: {}, actual: {}, purge_time: null, ...quiet, ...fields };
}

function undeclared(path: string, before: Json, actual: Json, verdict: UnmanagedField['verdict'] = 'drift') {
  const field = { path, before, actual, verdict, danger: null, why: null, wasSet: before !== null };
  return { drift: verdict === 'drift' ? 'modified' : 'in_sync', unmanaged_fields: [field] } as const;
}

/** How the only finding of the first night's entry has ended, if the next night has the second entry. */
function endOf(first: DriftEntry, second: DriftEntry) {
  const [found, ...others] = findingsOfEntry(first, false);
  if (found === undefined || others.length > 0) throw new TypeError('the first night must have one finding');
  const { hash, path } = found;
  const run = first.last_execution_id ?? undefined;
  const tracked: TrackedFinding = { hash, path, sort: 'modified', subject: URN, run, ...marksOfField(first, found) };
  return endsOfDrift({ resources: [second] } as unknown as DriftReport, false).endOf(tracked);
}

test('a finding whose field the live values lack is not said to have kept its value', () => {
  const changed = entry({ ...undeclared('scaling.mode', 'AUTOMATIC', 'MANUAL'), live: {} });
  expect(endOf(changed, entry({ live: {} }))).toBe('unknown');
});

test('a finding whose path ends inside a hidden value is not said to be undone', () => {
  const desired = { probe: { port: 80 } };
  const diff = { probe: { desired: { port: 80 }, actual: { port: 81 } } };
  const live = { probe: REDACTED };
  expect(endOf(entry({ drift: 'modified', desired, diff, live }), entry({ desired, live }))).toBe('unknown');
});

test('a third value stands for a finding only if it is a finding itself', () => {
  const withMode = (mode: string, verdict?: UnmanagedField['verdict']) =>
    entry({ ...undeclared('mode', null, mode, verdict), live: { mode }, last_execution_id: '1' });
  expect(endOf(withMode('OPEN'), withMode('WIDE_OPEN'))).toBe('superseded');
  expect(endOf(withMode('OPEN'), withMode('LIMITED', 'unsure'))).toBe('unknown');
});

test('a value that is no longer a finding was accepted only if its record has changed', () => {
  const live = { priority: 900 };
  const changed = entry({ ...undeclared('priority', 1000, 900), live, last_execution_id: '1' });
  expect(endOf(changed, entry({ live, last_execution_id: '2' }))).toBe('kept');
  expect(endOf(changed, entry({ live, last_execution_id: '1' }))).toBe('unknown');
});

test("brackets in an element's name do not change the marks of a list inside that element", () => {
  const marksWith = (name: string) => {
    const changed = entry({
      ...undeclared(`conditions[${name}].groups`, ['zone'], ['host']),
      live: { conditions: [{ name, groups: ['host'] }] },
      terraform: { state: 'prod', address: 'google_monitoring_alert_policy.cpu' } as DriftEntry['terraform'],
    });
    return findingsOfEntry(changed, false).map((found) => marksOfField(changed, found));
  };
  expect(marksWith('CPU')).toMatchObject([{ namedBy: ['name'] }]);
  expect(marksWith('CPU [MEAN]')).toEqual(marksWith('CPU'));
});
