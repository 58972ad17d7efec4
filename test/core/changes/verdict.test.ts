import { expect, test } from 'vitest';
import { verdictOfField } from '../../../src/core/changes/verdict.ts';

test('a dangerous change is drift, even if the provider finds no changed value', () => {
  expect([verdictOfField([], true), verdictOfField([], false)]).toEqual(['drift', null]);
});
