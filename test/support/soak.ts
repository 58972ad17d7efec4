const PERCENT = Number(process.env['INFRA_TEST_PERCENT'] ?? 10);
if (!(PERCENT > 0)) throw new Error('INFRA_TEST_PERCENT must be a positive number.');

/** How many cases a seeded test tries: all of them in `.ci/release`, and by default a tenth. */
export function casesOf(all: number): number {
  return Math.ceil((all * PERCENT) / 100);
}
