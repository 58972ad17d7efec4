import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { heldByCloud, isHeldByCloud, type Occupant, occupiedBy } from '../../../src/core/steps/blocking-contents.ts';

function occupant(relation: Occupant['relation'], name: string, remedy: string): Occupant {
  return { relation, name, remedy, id: null, urn: null };
}

test('contents make one NOT_EMPTY and users one IN_USE, with each name and remedy once', () => {
  const occupants = [
    occupant('contents', 'a', 'Empty it.'),
    occupant('user', 'vm', 'Detach it.'),
    occupant('contents', 'b', 'Move b.'),
    occupant('contents', 'a', 'Empty it.'),
  ];
  expect(occupiedBy(occupants)).toMatchObject([
    { code: 'NOT_EMPTY', detail: "It can't be deleted while it contains a, b.", hint: 'Empty it. Move b.' },
    { code: 'IN_USE', detail: "It can't be deleted while it is used by vm.", hint: 'Detach it.' },
  ]);
  expect(occupiedBy([])).toEqual([]);
});

test('only a use by the cloud itself ends by waiting', () => {
  const others = [...occupiedBy([occupant('user', 'vm', '')]), diagnostic('UNAVAILABLE', '', { retryable: true })];
  expect(isHeldByCloud(heldByCloud('Cloud Run uses it.', 'Wait.'))).toBe(true);
  expect(others.filter(isHeldByCloud)).toEqual([]);
});
