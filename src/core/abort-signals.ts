/**
 * Returns a signal that aborts when either signal does. It avoids `AbortSignal.any`, because Node may garbage-collect
 * a timeout signal that only it refers to.
 */
export function firstOf(one: AbortSignal, other: AbortSignal): AbortSignal {
  const joined = new AbortController();
  for (const signal of [one, other]) {
    if (signal.aborted) joined.abort(signal.reason);
    signal.addEventListener('abort', () => joined.abort(signal.reason), { once: true, signal: joined.signal });
  }
  return joined.signal;
}
