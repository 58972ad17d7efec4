import { expect, test } from 'vitest';
import { nameSourceInStack, stackInSource } from '../../../src/library/system/source-mapped-stack.ts';

// The frames of the build need its source maps: source-mapped-stack.e2e.test.ts reads those.
const STACK = 'Error: no\n    at main (/elsewhere/program.cjs:1:2)\n    at a (without-a-map.cjs:1:2)';

test("another program's frames stay as they are, and so do those whose map is gone", () => {
  expect(stackInSource(STACK)).toBe(STACK);
});

test("an error's stack can still be read, and replaced before and after that", () => {
  const [read, unread] = [Object.assign(new Error(), { stack: STACK }), new Error()];
  for (const error of [read, unread]) nameSourceInStack(error);
  expect(read.stack).toBe(STACK);
  for (const error of [read, unread]) error.stack = 'replaced';
  expect([read.stack, unread.stack]).toEqual(['replaced', 'replaced']);
});
