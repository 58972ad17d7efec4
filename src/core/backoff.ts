/** How the pauses between retries or polls grow. */
export interface BackoffCurve {
  readonly firstMs: number;
  readonly longestMs: number;
  /** The factor by which each pause's upper bound exceeds the previous bound. Default: 2. */
  readonly growth?: number;
  /**
   * Each pause is a random length between these two fractions of its upper bound. The default, `[0, 1]`, spreads the
   * retries of many clients best.
   */
  readonly jitter?: readonly [least: number, most: number];
  readonly shortestMs?: number;
}

const HTTP_RETRIES: BackoffCurve = { firstMs: 500, longestMs: 30_000 };

/** The length of the next pause in milliseconds, with random jitter. `earlier` is the number of pauses so far. */
export function backoff(earlier: number, random: () => number, curve = HTTP_RETRIES): number {
  const { jitter: [least, most] = [0, 1], shortestMs = 0 } = curve;
  const bound = steadyBackoff(earlier, curve);
  const shortest = Math.max(shortestMs, least * bound);
  return shortest + random() * (most * bound - shortest);
}

/**
 * The length of the next pause without jitter, as for polling one resource. `earlier` is the number of pauses so far.
 */
export function steadyBackoff(earlier: number, { firstMs, longestMs, growth = 2 }: BackoffCurve): number {
  return Math.min(longestMs, firstMs * growth ** earlier);
}

/** The longest pause in a wait that has lasted `elapsedMs`: a tenth of that, from 1 to 10 seconds. */
export function promptPause(elapsedMs: number): number {
  return Math.min(10_000, Math.max(1000, elapsedMs / 10));
}
