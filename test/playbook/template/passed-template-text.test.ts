import { expect, test } from 'vitest';
import { bracedTextsIn, SkippedResult } from '../../../src/playbook/template/passed-template-text.ts';

test('the strings with braces are found at any depth, each once', () => {
  expect(bracedTextsIn({ a: ['{{ x }}', '{ y }', 1], b: { c: '{{ x }}', d: 'a {{' } })).toEqual(['{{ x }}', 'a {{']);
});

test('a default may stand in for a step that is disabled or unreachable', () => {
  const skipped = (kind: 'disabled' | 'unreachable') => new SkippedResult('one', { kind, why: 'it is off' });
  expect(skipped('disabled')).toMatchObject({ isOptional: true, isDisabled: true });
  expect(skipped('unreachable')).toMatchObject({ isOptional: true, isDisabled: false });
});
