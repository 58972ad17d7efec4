import { expect, test } from 'vitest';
import { PLAIN } from '../../support/plans.ts';
import { renderOrphans } from '../../support/render.ts';
import { orphanEntry, orphansReport } from '../../support/reports.ts';

test('orphans are listed with the start of their ownership and any reason to keep them', () => {
  const report = orphansReport({ orphans: [orphanEntry()], conflicts: [{ urn: 'u:c', stacks: ['a', 'b'] }] });
  expect(
    renderOrphans(
      report,
      { command: 'infra plan gone.yaml', file: 'x.yaml', steps: 0, kept: [{ urn: 'u:k', why: 'protected' }] },
      PLAIN,
    ),
  ).toBe(`Orphans of stack prod on the real cloud

Orphaned: no longer in a playbook (1)
  google:cloudresourcemanager:project:acme-old
      managed since 2026-01-01T00:00:00.000Z, run 7, protected

Owned by several stacks (1)
  u:c: a, b

1 orphaned (1 protected), 1 conflict.
Not to be deleted:
  u:k: protected
All of these stay, so x.yaml was not written.
`);
  expect(renderOrphans(orphansReport(), null, PLAIN)).toContain('No orphans.');
});
