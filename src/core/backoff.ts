/** How the pauses between attempts grow. */
export interface BackoffCurve {
  readonly firstMs: number;
  readonly longestMs: number;
  /** Default 2. */
  readonly growth?: number;
  /** A pause lies between these shares of its bound. Default: from none to all of it, which spreads clients best. */
  readonly jitter?: readonly [least: number, most: number];
  readonly shortestMs?: number;
}

const HTTP_RETRIES: BackoffCurve = { firstMs: 500, longestMs: 30_000 };

/** The next pause in milliseconds, after `earlier` ones. */
export function backoff(earlier: number, random: () => number, curve = HTTP_RETRIES): number {
  const { jitter: [least, most] = [0, 1], shortestMs = 0 } = curve;
  const bound = steadyBackoff(earlier, curve);
  const shortest = Math.max(shortestMs, least * bound);
  return shortest + random() * (most * bound - shortest);
}

/** The same without jitter, for a wait on one resource. */
export function steadyBackoff(earlier: number, { firstMs, longestMs, growth = 2 }: BackoffCurve): number {
  return Math.min(longestMs, firstMs * growth ** earlier);
}
