const PERCENT = Number(process.env['INFRA_TEST_PERCENT'] ?? 10);
if (!(PERCENT > 0)) throw new Error('INFRA_TEST_PERCENT must be a positive number.');

/** True under `npm run test:soak`. */
export const IS_SOAK = PERCENT >= 100;

/** How many cases a seeded test tries: all of them under `npm run test:soak`, and by default a tenth. */
export function casesOf(soakLength: number): number {
  return Math.ceil((soakLength * PERCENT) / 100);
}

/** The cases that a sweep tries: all of them under `npm run test:soak`, and by default one in `step`, from `offset` on. */
export function sampleOf<T>(cases: readonly T[], step: number, offset = 0): readonly T[] {
  return IS_SOAK ? cases : cases.filter((_, index) => index % step === offset % step);
}
