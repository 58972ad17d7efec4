import { expect, test } from 'vitest';
import {
  byPlace,
  CODES,
  causeOf,
  DiagnosticError,
  detailWithUses,
  diagnostic,
  diagnosticsOf,
  failure,
  faultOf,
  hasErrors,
  inOwnFile,
  isError,
  onePerCause,
  type SourcePosition,
  shortList,
  throwErrors,
} from '../../src/core/diagnostics.ts';
import { withTexts } from '../support/with-texts.ts';

test('a diagnostic takes severity and summary from the table; every key is there', () => {
  expect(diagnostic('GUARD', 'why', { urn: 'u' })).toEqual({
    code: 'GUARD',
    severity: 'error',
    summary: CODES.GUARD.summary,
    detail: 'why',
    address: null,
    urn: 'u',
    source: null,
    hint: null,
    operation: null,
    retryable: null,
  });
  expect(diagnostic('LOG_INVALID', 'd', { severity: 'warning' }).severity).toBe('warning');
});

test('a code that is not in the table is a bug', () => {
  expect(faultOf({ ...diagnostic('GUARD', ''), code: 'NO_SUCH_CODE' })).toBe('bug');
});

test('only error severity counts as an error, and a thrown error carries its diagnostics', () => {
  const items = [diagnostic('OTHER_STACK', 'w'), diagnostic('LOG_TORN', 'n')];
  expect([
    hasErrors(items),
    hasErrors([...items, diagnostic('GUARD', 'e')]),
    isError(diagnostic('GUARD', 'e')),
  ]).toEqual([false, true, true]);
  const error = new DiagnosticError(items);
  expect([error.message, error.name, error.diagnostics]).toEqual([
    'OTHER_STACK: w\nLOG_TORN: n',
    'DiagnosticError',
    items,
  ]);
});

test('warnings alone throw nothing, and an error that is no DiagnosticError is thrown again', () => {
  const [warning, error] = [diagnostic('OTHER_STACK', 'w'), diagnostic('GUARD', 'e')];
  expect(() => throwErrors([warning])).not.toThrow();
  expect(() => throwErrors([warning, error])).toThrow('OTHER_STACK: w\nGUARD: e');
  expect(causeOf(failure('GUARD', 'e'))).toEqual(error);
  expect(() => diagnosticsOf(new TypeError('a bug'))).toThrow(TypeError);
});

const at = (file: string, line = 1, column = 1): SourcePosition => ({ file, line, column });

test('diagnostics are sorted by file, line and column, after those without a position', () => {
  const sorted = [null, at('a', 2, 1), at('a', 2, 5), at('a', 10, 1), at('b', 1, 1)];
  const found = sorted.toReversed().map((source) => diagnostic('GUARD', '', { source }));
  expect(byPlace(found).map(({ source }) => source)).toEqual(sorted);
});

test("a problem in a shipped module is shown at its use, and one in the user's module names each use", () => {
  const own = { ...at('db.yaml'), usedAt: { ...at('app.yaml', 2), usedAt: at('playbook.yaml', 3) } };
  const source = { ...at('infra/network'), usedAt: own };
  expect(inOwnFile(source)).toBe(own);
  expect(detailWithUses(diagnostic('GUARD', 'No.', { source }))).toBe(
    'No. (module used at app.yaml:2:1, from playbook.yaml:3:1)',
  );
});

test('diagnostics that differ only in their step become one, which lists the steps', () => {
  const of = (address: string, detail: string) => diagnostic('GUARD', detail, { address, urn: `urn:${address}` });
  expect(onePerCause([of('a', 'Same.'), of('b', 'Same.'), of('c', 'Own.'), of('c', 'Own.')])).toEqual([
    diagnostic('GUARD', 'Same. This affects a, b.'),
    of('c', 'Own.'),
  ]);
});

test('the prunes among those steps stay resources, so that a report can name them', () => {
  const urn = 'google:storage:buckets:b/acme-logs';
  const merged = onePerCause(['a', urn].map((address) => diagnostic('GUARD', 'Same.', { address })));
  expect(withTexts(merged)).toMatchObject([{ detail: `Same. This affects a, ${urn}.` }]);
  expect(merged.flatMap(({ detail }) => detail)).toContainEqual({ urn });
});

test('a list names ten, and counts the rest', () => {
  expect(shortList([...'abcdefghij'])).toBe('a, b, c, d, e, f, g, h, i, j');
  expect(shortList([...'abcdefghijk'])).toBe('a, b, c, d, e, f, g, h, i, j, and 1 more');
});
