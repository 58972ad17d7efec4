import { expect, test } from 'vitest';
import { labelRemoval, withoutReverted } from '../../../src/core/changes/reverts.ts';

test('the members and elements that a revert has added are not recorded as declared', () => {
  const declared = { settings: { tier: 'small' }, flags: ['a'] };
  const reverting = { settings: { tier: 'small', backups: true }, flags: ['a', 'b'], note: 'former' };
  const revert = { declared, reverting, fields: {}, dropped: [] };
  expect(withoutReverted({ ...reverting, id: 7 }, revert)).toEqual({ ...declared, id: 7 });
});

test('only a label that somebody has added is put back by its removal', () => {
  const added = { path: 'labels.by', keys: ['labels', 'by'], value: null };
  expect(labelRemoval(added)).toEqual({ paths: ['labels.by'], removes: ['labels.by'] });
  expect(labelRemoval({ ...added, value: 'ann' })).toBeNull();
  expect(labelRemoval({ ...added, keys: ['annotations', 'by'] })).toBeNull();
});
