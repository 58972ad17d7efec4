import { expect, test } from 'vitest';
import { mention, sentence } from '../../../src/core/command-hints.ts';
import type { DraftedScope } from '../../../src/core/documents/inventory.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { draftsWithoutSecrets, withoutStateSecrets } from '../../../src/verbs/watching/state-secrets.ts';

const SECRET = 'made up "word"';

test.each([SECRET, 'made%20up%20%22word%22', 'made up \\"word\\"', btoa(SECRET)])('the copy %s is hidden', (copy) => {
  expect(withoutStateSecrets({ notes: [`a ${copy} b`, 1] }, [SECRET])).toEqual({ notes: [`a ${REDACTED} b`, 1] });
});

test('a secret that spans two parts of a sentence is hidden, and one inside a part leaves the parts', () => {
  const detail = sentence`It needs ${mention('google:storage:buckets:b/logs')}.`;
  expect(withoutStateSecrets({ detail }, ['needs google'])).toEqual({
    detail: `It ${REDACTED}:storage:buckets:b/logs.`,
  });
  expect(withoutStateSecrets({ detail }, ['logs']).detail).toContainEqual({
    urn: `google:storage:buckets:b/${REDACTED}`,
  });
});

test('secrets that overlap leave no rest', () => {
  expect(withoutStateSecrets('<abcdefghij>', ['abcd', 'abcdefg', 'efghij'])).toBe(`<${REDACTED}>`);
});

test("the report's own words stay, but neither a key nor a value of the cloud", () => {
  expect(withoutStateSecrets({ kind: 'modified', actual: { state: 'modified', modified: 1 } }, ['modified'])).toEqual({
    kind: 'modified',
    actual: { state: REDACTED, [REDACTED]: 1 },
  });
});

test('a drafted step with a copy is left out, unless the user has typed that text as the scope', () => {
  const steps = [
    { key: 'topics:copy', input: { note: 'made-up-word' } },
    { key: 'topics:plain', input: { project: 'acme-shop' } },
  ];
  const found = {
    scope: 'projects/acme-shop',
    steps,
    leftOut: [],
    remarks: ['made-up-word'],
  } as unknown as DraftedScope;
  expect(draftsWithoutSecrets(found, ['made-up-word', 'acme-shop'])).toMatchObject({
    steps: [{ key: 'topics:plain' }],
    leftOut: [{ what: ['copy'] }],
    remarks: [REDACTED],
  });
});
