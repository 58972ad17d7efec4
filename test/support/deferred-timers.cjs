// See time-limits.ts. This part is CommonJS, so that a child process can preload it.
const { existsSync } = require('node:fs');

/** Returns a function that brings back the real timers. */
function deferTimers(ms, isReady) {
  const real = globalThis.setTimeout;
  let count = 0;
  globalThis.setTimeout = (expire, delay, ...args) => {
    if (delay !== ms) return real(expire, delay, ...args);
    const nth = ++count;
    let isCounting = isReady(nth);
    const timer = real(() => {
      if (isCounting) return expire(...args);
      isCounting = isReady(nth);
      timer.refresh();
    }, ms);
    return timer;
  };
  const realSignal = AbortSignal.timeout;
  AbortSignal.timeout = (delay) => {
    if (delay !== ms) return realSignal(delay);
    const limit = new AbortController();
    setTimeout(() => limit.abort(new DOMException('The time is up.', 'TimeoutError')), ms).unref();
    return limit.signal;
  };
  return () => {
    globalThis.setTimeout = real;
    AbortSignal.timeout = realSignal;
  };
}

const { DEFERRED_MS, DEFERRED_UNTIL_FILE } = process.env;
if (DEFERRED_MS !== undefined) deferTimers(Number(DEFERRED_MS), () => existsSync(DEFERRED_UNTIL_FILE));

module.exports = { deferTimers };
