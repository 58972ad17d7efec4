import { type StoreRequest, storedBelow } from './request.ts';

const dotted = (first: number, rest: number) => [first, rest >> 16, (rest >> 8) & 255, rest & 255].join('.');

/** The nth address of each pool. */
const POOLS = {
  external: (n: number) => dotted(203, 113 * 256 + 10 + n),
  internal: (n: number) => dotted(10, 128 * 65536 + 2 + n),
  /** Inside the first of `range`. */
  peered: (n: number) => dotted(10, 64 * 65536 + 3 + n),
  range: (n: number) => dotted(10, (64 + n) * 65536),
  ipv6: (n: number) => `2001:db8:${(n + 1).toString(16)}::`,
};

/** The pool's first address that no resource of this service has been given. */
export function freeAddress(request: StoreRequest, pool: keyof typeof POOLS): string {
  const taken = new Set(JSON.stringify(storedBelow(request, '')).match(/(?<=")\d+[.:][\da-f.:]+(?=")/g));
  let n = 0;
  while (taken.has(POOLS[pool](n))) n += 1;
  return POOLS[pool](n);
}
