import { describe, expect, test } from 'vitest';
import type { RecoverEntry } from '../../../src/core/documents/reports.ts';
import { report } from '../../../src/core/documents/schemas/reports.ts';
import * as json from '../../../src/views/json/reports.ts';
import { fact } from '../../core/support/facts.ts';
import { driftEntry, driftReport, orphanEntry, orphansReport, uncoveredGrant, violation } from '../support/reports.ts';

/** A field of the engine's own, which no document may print. */
const INNER = { inner: 'canary' };
const COMMON = { format_version: '1.0', target: 'cloud', stack: 'prod', diagnostics: [], ...INNER } as const;

const AUTHOR = { who: 'ann', via: null, time: '2026-01-01T00:00:00Z', method: 'patch', tool: null };
const GRANT = uncoveredGrant({ changed_by: [{ ...AUTHOR, ...INNER }], ...INNER });
const SEARCH = {
  resources: [{ urn: null, name: 'stray', kind: null, ...INNER }],
  managed: 4,
  leftOut: [{ why: 'defaults', what: ['a', 'b'] }],
  notSearched: ['dns.zones'],
};
const FORGET = { ...COMMON, digest: 'd'.repeat(64), head: null, command: 'infra forget', already: false };
const OWNED = { urn: 'u', stack: 'prod', resourceType: 'topic', resourceId: 'id', lastDesired: {}, lastExecutionId: 7 };

const request = (address: string): RecoverEntry => ({
  ...INNER,
  urn: 'u',
  address,
  operation_id: 'a',
  verdict: 'found',
  resource_id: null,
  hint: null,
  operation: 'create',
  happened: true,
});

describe.each<[string, object, object]>([
  [
    'drift',
    json.driftDocument(
      driftReport([driftEntry({ drift: 'unchecked', ...INNER })], { grants: [GRANT], violations: [violation()] }),
    ),
    {
      resources: [{ drift: 'unchecked' }],
      summary: { unchecked: 1, undeclared: 0 },
      grants: [{ role: 'roles/viewer', changed_by: [AUTHOR] }],
      violations: [violation()],
      not_checked: [{ reason: 'unread', count: 1 }],
    },
  ],
  [
    'orphans',
    json.orphansDocument(orphansReport({ orphans: [orphanEntry({ changed_by: null, ...INNER })], unmanaged: SEARCH })),
    {
      orphans: [{ ...orphanEntry(), changed_by: null }],
      unmanaged: [{ name: 'stray' }],
      managed: 4,
      left_out: [{ reason: 'defaults', count: 2 }],
      not_searched: ['dns.zones'],
      not_checked: [{ reason: 'not_searched' }],
    },
  ],
  [
    'log verify',
    json.verifyDocument({
      ...COMMON,
      ok: false,
      rows: 3,
      unsealed: 1,
      firstBad: { line: 4, sequence: null, why: 'edited', ...INNER },
      head: null,
      headFound: true,
    }),
    { ok: false, rows: 3, unsealed: 1, first_bad: { line: 4, why: 'edited' }, head_found: true },
  ],
  [
    'log copy',
    json.copiedDocument({ ...COMMON, from: 'a', to: 'b', rows: 3, copied: 2, head: null }),
    { from: 'a', to: 'b', rows: 3, copied: 2 },
  ],
  [
    'why',
    json.whyDocument({
      ...COMMON,
      member: 'user:ann',
      roles: [],
      memberships: [],
      searched: null,
      unsearchedGroups: ['admins'],
      gaps: [],
    }),
    { urn: 'user:ann', history: [], member: 'user:ann', unsearched_groups: ['admins'], not_checked: [] },
  ],
  [
    'forget',
    json.forgetDocument({ ...FORGET, owned: OWNED, fact: null }, []),
    { urn: 'u', resource_type: 'topic', resource_id: 'id', forgotten: false, provider_fact: null },
  ],
  [
    'forget',
    json.forgetStackDocument({ ...FORGET, urns: ['u'], facts: [fact('a')] }, []),
    { urn: null, urns: ['u'], forgotten: true, provider_fact: null, provider_facts: [fact('a')] },
  ],
  [
    'recover',
    json.recoverDocument({
      ...COMMON,
      command: 'recover',
      head: null,
      resolved: [request('a')],
      unresolved: [request('b')],
      rolled_back: [request('c')],
      abandoned: [],
    }),
    { resolved: [{ address: 'a' }], unresolved: [{ address: 'b' }], rolled_back: [{ address: 'c' }], abandoned: [] },
  ],
  [
    'import',
    json.importDocument({ ...SEARCH, provider: 'google', scope: 'projects/a', text: 'a: b', steps: 1, warnings: [] }),
    { playbook: 'a: b', steps: 1, left_out: SEARCH.leftOut, not_searched: ['dns.zones'] },
  ],
  ['output', json.outputDocument({ ...COMMON, outputs: { id: 7 } }), { outputs: { id: 7 } }],
])('the document of %s', (command, document, keys) => {
  test("has the report's values under the published keys", () => {
    expect(document).toMatchObject({ format_version: '1.0', command, ...keys, diagnostics: [] });
  });

  test('fits its schema, and has no inner field', () => {
    expect(report.safeParse(document).error).toBeUndefined();
    expect(JSON.stringify(document)).not.toContain('canary');
  });
});

test('a key that only a flag asks for is missing without that flag', () => {
  const keys = [json.driftDocument(driftReport([])), json.grantDocument(uncoveredGrant())].flatMap(Object.keys);
  expect(keys.filter((key) => ['grants', 'violations', 'stacks', 'states', 'changed_by'].includes(key))).toEqual([]);
  expect(json.orphansDocument(orphansReport())).not.toHaveProperty('unmanaged');
});
