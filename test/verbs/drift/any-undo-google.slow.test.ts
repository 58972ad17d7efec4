import { test } from 'vitest';
import { expectEachUndo, FIXTURES } from './support/any-undo.ts';

test.each(FIXTURES.google)(
  'in $name ($part of $parts), the undo of a change ends it or says why not, and writes only listed resources',
  { timeout: 1_800_000 },
  expectEachUndo,
);
