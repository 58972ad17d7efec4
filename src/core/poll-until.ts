/** How `pollUntil` waits between two looks. */
export interface Waiting {
  /** The length of each pause in milliseconds. The next one is asked for only when it is needed. */
  readonly pauses: Iterable<number>;
  sleep(ms: number): Promise<void>;
  /** Once it has aborted, no further look starts. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Looks at once, and again after each pause, until a result is enough or the pauses are used up. Returns the last
 * result. `look` gets the number of pauses so far.
 */
export async function pollUntil<Seen>(
  { pauses, sleep, signal }: Waiting,
  look: (paused: number) => Promise<Seen>,
  isEnough: (seen: Seen) => boolean,
): Promise<Seen> {
  let paused = 0;
  let seen = await look(paused);
  if (isEnough(seen)) return seen;
  for (const ms of pauses) {
    if (ms > 0) await sleep(ms);
    if (signal?.aborted === true) break;
    paused += 1;
    seen = await look(paused);
    if (isEnough(seen)) break;
  }
  return seen;
}
