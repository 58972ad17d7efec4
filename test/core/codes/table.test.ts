import { expect, test } from 'vitest';
import { CODES, type Code, diagnostic, faultOf } from '../../../src/core/diagnostics.ts';

test.each(Object.keys(CODES) as Code[])('%s has a summary without a full stop and an explanation with one', (code) => {
  expect(CODES[code].summary).toMatch(/^[A-Z].*[^.]$/);
  expect(CODES[code].explanation).toMatch(/^\S.*\.$/);
});

test.each<[Code, string]>([
  ['USAGE', 'usage'],
  ['AUTH_REQUIRED', 'auth'],
  ['DIGEST_STALE', 'refused'],
  ['GUARD', 'refused'],
  ['BLOCKED', 'refused'],
  ['UNAVAILABLE', 'provider'],
  ['OPERATION_PENDING', 'uncertain'],
  ['BUG', 'bug'],
])('%s is a failure of the class %s, which decides the exit code', (code, fault) => {
  expect(faultOf(diagnostic(code, ''))).toBe(fault);
});
