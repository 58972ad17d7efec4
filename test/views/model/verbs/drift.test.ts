import { expect, test } from 'vitest';
import { PLAIN } from '../../support/plans.ts';
import { renderDrift, VERBOSE } from '../../support/render.ts';
import { driftEntry, driftReport } from '../../support/reports.ts';

test('drift is grouped by verdict, and lists in-sync resources only on request', () => {
  const report = driftReport([
    driftEntry(),
    driftEntry({ urn: 'u:gone', drift: 'missing', purge_time: '2026-02-01T00:00:00Z', actual: null }),
    driftEntry({ urn: 'u:changed', drift: 'modified', fields: ['a'], diff: { a: { desired: 'x', actual: 'y' } } }),
    driftEntry({ urn: 'u:dark', drift: 'unchecked', why: 'The caller has no permission.', actual: null }),
    driftEntry({ urn: 'u:known', drift: 'modified', ignored: 'cost centre' }),
  ]);
  expect(renderDrift(report, PLAIN)).toBe(`Drift of stack prod on the real cloud

Missing: owned, but gone (1)
  u:gone
      deleted; it can be restored until 2026-02-01T00:00:00Z

Modified: last applied → live (1)
  u:changed
      a: x → y

Not read (1)
  u:dark
      The caller has no permission.

Ignored (1)
  u:known
      modified: cost centre

warning: 1 resource could not be read.

Drift: 1 modified, 1 missing, 1 in sync, 1 not read, 1 ignored. Incomplete.
`);
  expect(renderDrift(report, VERBOSE)).toContain('In sync (1)');
  expect(renderDrift(driftReport([]), PLAIN)).toContain('Nothing compared: nothing is owned here.');
});
