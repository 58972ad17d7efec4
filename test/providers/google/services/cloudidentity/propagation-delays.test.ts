import { expect, test } from 'vitest';
import { answer, explains } from '../../support/propagation-delays.ts';

const MADE = [['cloudidentity.groups', { groupKey: { id: 'Web@acme.example' } }, 'groups/01a']] as const;
const WORDS = 'the new group web@acme.example';

test.each([
  ['web', WORDS],
  ['wbe', null],
])('a grant to the unknown group %s waits for %s', (group, words) => {
  expect(explains(answer('cloudresourcemanager', 400, `Group ${group}@acme.example does not exist.`), MADE)).toBe(
    words,
  );
});

test.each([
  ['v1/groups/01a', true, WORDS],
  ['v1/groups/01a/memberships', false, WORDS],
  ['v1/groups/01a/memberships/7', true, null],
  ['v1/groups/01b', true, null],
])('a 404 for %s (a read: %s) waits for %s', (path, isRead, words) => {
  expect(explains(answer('cloudidentity', 404, 'Not found.', { path, isRead }), MADE)).toBe(words);
});
