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

/** The services that share the pools. */
const SERVICES = ['compute', 'container', 'redis', 'sqladmin'];

/** The pool's first address that no resource has been given. */
export function freeAddress(request: StoreRequest, pool: keyof typeof POOLS): string {
  return firstFree(request, POOLS[pool]);
}

/** Google keeps the first two addresses of a subnet. Without a range, the address comes from the internal pool. */
export function freeAddressIn(request: StoreRequest, range: string | undefined): string {
  const [first, ...rest] =
    /^(\d+)\.(\d+)\.(\d+)\.(\d+)\//
      .exec(range ?? '')
      ?.slice(1)
      .map(Number) ?? [];
  const start = rest.reduce((sum, byte) => sum * 256 + byte, 0);
  return firstFree(request, first === undefined ? POOLS.internal : (n) => dotted(first, start + 2 + n));
}

function firstFree(request: StoreRequest, nth: (n: number) => string): string {
  const resources = SERVICES.map((service) => storedBelow({ ...request, service }, ''));
  const taken = new Set(JSON.stringify(resources).match(/(?<=")\d+[.:][\da-f.:]+(?=")/g));
  let n = 0;
  while (taken.has(nth(n))) n += 1;
  return nth(n);
}
