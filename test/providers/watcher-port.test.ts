import { expect, test } from 'vitest';
import { diagnostic } from '../../src/core/diagnostics.ts';
import type { UncoveredGrant } from '../../src/core/documents/reports.ts';
import { failedSearch, joinSearches, leftOutGrants, uncheckedGrants } from '../../src/providers/watcher-port.ts';

const WHY = diagnostic('NOT_FOUND', 'It is hidden.', { severity: 'warning' });

test('unchecked grants are an error only where the stack manages access', () => {
  const told = [true, false].flatMap((isRequired) => uncheckedGrants('projects/p', 'urn', WHY, isRequired).diagnostics);
  expect(told).toMatchObject([
    { code: 'NOT_FOUND', severity: 'error', urn: 'urn' },
    { code: 'GRANTS_UNCHECKED', severity: 'warning', urn: 'urn' },
  ]);
});

test('a scope that could not be searched is an error, and is named once', () => {
  const failed = failedSearch('projects/p', WHY);
  expect(failed.diagnostics).toMatchObject([{ severity: 'error' }]);
  expect(joinSearches([failed, failed]).notSearched).toEqual(['projects/p']);
});

test('joined searches add up, and list what they left out by reason', () => {
  const searchOf = (name: string) => ({
    ...failedSearch(name, WHY),
    managed: 2,
    leftOut: [{ why: 'default', what: [name] }],
  });
  expect(joinSearches(['a', 'b'].map(searchOf))).toMatchObject({
    managed: 4,
    leftOut: [{ why: 'default', what: ['a', 'b'] }],
  });
});

test('a grant with a reason to be left out is no finding', () => {
  const all = ['ann', 'agent'].map((urn) => ({ urn }) as UncoveredGrant);
  expect(leftOutGrants(all, ({ urn }) => (urn === 'agent' ? 'agents' : null))).toEqual({
    grants: [{ urn: 'ann' }],
    leftOut: [{ why: 'agents', what: ['agent'] }],
  });
});
