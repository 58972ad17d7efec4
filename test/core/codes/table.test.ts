import { expect, test } from 'vitest';
import { CODES, type Code, diagnostic, faultOf } from '../../../src/core/diagnostics.ts';

test.each(Object.keys(CODES) as Code[])('%s has a summary without a full stop and an explanation with one', (code) => {
  expect(CODES[code].summary).toMatch(/^[A-Z].*[^.]$/);
  expect(CODES[code].explanation).toMatch(/^\S.*\.$/);
  expect(faultOf(diagnostic(code, ''))).toBe(CODES[code].fault);
});
