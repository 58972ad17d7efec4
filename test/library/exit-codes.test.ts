import { describe, expect, it } from 'vitest';
import { diagnostic } from '../../src/core/diagnostics.ts';
import { type ExitCode, exitOfDiagnostics, strongest } from '../../src/library/exit-codes.ts';

describe('precedence', () => {
  it.each<[ExitCode[], ExitCode]>([
    [[], 0],
    [[0, 2], 2],
    [[2, 8], 8],
    [[8, 3], 3],
    [[3, 6], 6],
    [[6, 4], 4],
    [[4, 5], 5],
    [[5, 130], 130],
    [[5, 143], 143],
    [[130, 7], 7],
    [[7, 1], 1],
  ])('of %j, exit code %i wins', (codes, expected) => {
    expect(strongest(codes)).toBe(expected);
    expect(strongest(codes.toReversed())).toBe(expected);
  });
});

describe('diagnostics', () => {
  it.each([
    ['USAGE', 3],
    ['YAML_INVALID', 3],
    ['AUTH_REQUIRED', 4],
    ['NOT_VISIBLE', 4],
    ['DIGEST_STALE', 5],
    ['LOCK_HELD', 5],
    ['CHAIN_BROKEN', 5],
    ['LOG_WRITE', 6],
    ['UNAVAILABLE', 6],
    ['OUTCOME_UNKNOWN', 7],
    ['BUG', 1],
  ] as const)('%s exits with %i', (code, expected) => {
    expect(exitOfDiagnostics([diagnostic(code, 'x')])).toBe(expected);
  });

  it('warnings and notes do not affect the exit code', () => {
    expect(exitOfDiagnostics([diagnostic('INLINE_TOKEN', 'x'), diagnostic('KEY_IGNORED', 'x')])).toBe(0);
  });

  it("an interrupt exits with its signal's code, unless an outcome is unknown", () => {
    expect(exitOfDiagnostics([diagnostic('INTERRUPTED', 'x')], 'SIGTERM')).toBe(143);
    expect(exitOfDiagnostics([diagnostic('OUTCOME_UNKNOWN', 'x')], 'SIGINT')).toBe(7);
  });
});
