const SECONDS: Readonly<Record<string, number>> = {
  ns: 1e-9,
  us: 1e-6,
  µs: 1e-6,
  ms: 1e-3,
  s: 1,
  m: 60,
  h: 3600,
  d: 86_400,
};

/**
 * The seconds in `500ms`, `1h30m` or a bare number; NaN for an unknown unit. Each place that takes a duration has its
 * own grammar, which the caller checks first.
 */
export function secondsIn(duration: string): number {
  let total = 0;
  for (const [, amount, unit] of duration.matchAll(/([\d.]+)\s*([^\d.\s]*)/g))
    total += Number(amount) * (SECONDS[unit || 's'] ?? Number.NaN);
  // Without rounding, 700ms would be 0.7000000000000001 seconds.
  return Number(total.toFixed(9));
}

export function millisecondsIn(duration: string): number {
  return Math.round(secondsIn(duration) * 1000);
}
