import { describe, expect, it } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import type { RecoverEntry, RecoverReport } from '../../../../src/core/documents/reports.ts';
import { renderJson } from '../../../../src/views/json/render.ts';
import { recoverDocument } from '../../../../src/views/json/reports.ts';
import { HOSTILE_CASES, whyUnprintable } from '../../support/hostile.ts';
import { PLAIN } from '../../support/plans.ts';
import { renderRecovery } from '../../support/render.ts';

function entry(change: Partial<RecoverEntry> = {}): RecoverEntry {
  return {
    urn: 'yandex:vpc:network:f/p/s/n',
    address: 'network',
    operation_id: 'a'.repeat(32),
    verdict: 'found',
    resource_id: 'enp1',
    hint: null,
    operation: 'create',
    happened: true,
    ...change,
  };
}

function report(change: Partial<RecoverReport> = {}): RecoverReport {
  return {
    format_version: '1.0',
    command: 'recover',
    target: 'cloud',
    resolved: [],
    unresolved: [],
    rolled_back: [],
    abandoned: [],
    head: null,
    diagnostics: [],
    ...change,
  };
}

const FULL = report({
  resolved: [
    entry(),
    entry({ address: 'subnet', verdict: 'not_found', resource_id: null, happened: false }),
    entry({ address: 'disk', verdict: 'not_found', operation: 'delete' }),
    entry({ address: 'group', verdict: 'found', operation: 'delete', happened: false, hint: 'Ask again.' }),
  ],
  unresolved: [
    entry({ verdict: 'not_found', resource_id: null, hint: 'To look: yc vpc network list.', happened: null }),
  ],
  rolled_back: [entry()],
  abandoned: [entry({ verdict: 'unreadable', resource_id: null, happened: null })],
  head: `7:${'b'.repeat(64)}`,
});

describe('recover', () => {
  it("shows each request's outcome", () => {
    expect(renderRecovery(FULL, PLAIN)).toBe(`Recovery on the real cloud

Settled (4)
  network  yandex:vpc:network:f/p/s/n
      the request took effect; the log now records it (enp1)
  subnet  yandex:vpc:network:f/p/s/n
      the request had no effect and is closed
  disk  yandex:vpc:network:f/p/s/n
      deleted; the log now records it (enp1)
  group  yandex:vpc:network:f/p/s/n
      not deleted; the request is closed (enp1)
      Ask again.

Rolled back (1)
  network  yandex:vpc:network:f/p/s/n
      undone (enp1)

Abandoned (1)
  network  yandex:vpc:network:f/p/s/n
      closed by hand; the resource was not read

Unfinished (1)
  network  yandex:vpc:network:f/p/s/n
      the resource was not found, but the request may still take effect
      To look: yc vpc network list.

4 settled, 1 rolled back, 1 abandoned, 1 unfinished request.
Last log row: 7:${'b'.repeat(64)}
`);
    expect(renderRecovery(report(), PLAIN)).toContain('No request is unfinished.');
  });

  it("has exactly the contract's JSON keys", () => {
    const document: unknown = JSON.parse(renderJson(recoverDocument(FULL)));
    expect(Object.keys(document as object)).toEqual([
      'format_version',
      'command',
      'target',
      'resolved',
      'unresolved',
      'rolled_back',
      'abandoned',
      'head',
      'diagnostics',
    ]);
    expect(document).toMatchObject({ abandoned: [{ verdict: 'unreadable' }], unresolved: [{ verdict: 'not_found' }] });
  });

  it.each(HOSTILE_CASES)('prints no terminal control sequence: %j', (_start, name) => {
    const hostile = entry({ urn: name, address: name, resource_id: name, hint: name });
    const diagnostics = [diagnostic('CONFLICT', name, { hint: name, urn: name })];
    const shown = report({ resolved: [hostile], unresolved: [hostile], rolled_back: [hostile], diagnostics });
    expect(whyUnprintable(renderRecovery(shown, PLAIN))).toBeNull();
    expect(whyUnprintable(renderJson(recoverDocument(shown)))).toBeNull();
  });
});
