import { expect, test } from 'vitest';
import { kindsOf } from '../../support/dangers.ts';

const old = { action: 'DELETE', condition: { olderThan: '86400s' } };
const newest = (keepCount: number) => ({ action: 'KEEP', mostRecentVersions: { keepCount } });
const tagged = (...tagPrefixes: string[]) => ({ action: 'KEEP', condition: { tagState: 'TAGGED', tagPrefixes } });

test.each([
  [{ old, keep: newest(5) }, { old }, true],
  [{ old, keep: newest(5) }, { old, keep: null }, true],
  [{ old, keep: newest(5) }, { old, keep: newest(2) }, true],
  [{ old, keep: newest(5) }, { old, renamed: newest(9) }, false],
  [{ old, keep: tagged('v', 'release') }, { old, keep: tagged('v') }, true],
  [{ old, keep: tagged('v') }, { old, keep: tagged('v', 'release') }, false],
  [{ old, keep: newest(5) }, {}, false],
])('a cleanup that goes from %j to %j keeps less: %s', (before, after, keepsLess) => {
  const kinds = kindsOf('artifactregistry.repositories', { cleanupPolicies: before }, { cleanupPolicies: after });
  expect(kinds).toEqual(keepsLess ? ['data-expiry'] : []);
});
