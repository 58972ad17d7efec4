import { expect, test } from 'vitest';
import { verdictOfField } from '../../../src/core/changes/drift-verdict.ts';

test('a dangerous change is drift, even if the provider finds no changed value', () => {
  expect([verdictOfField([], true), verdictOfField([], false)]).toEqual(['drift', null]);
});

test.each([
  [{ onlyDescribes: true }, 'harmless'],
  [{ isOfDeploy: true }, 'harmless'],
  [{ isFirstEnumOrNumber: true }, 'unsure'],
])('a change with %j is %s, but drift if it is dangerous', (change, verdict) => {
  expect([verdictOfField([change], false), verdictOfField([change], true)]).toEqual([verdict, 'drift']);
});
