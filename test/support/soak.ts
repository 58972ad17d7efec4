const IS_SOAK = process.env['INFRA_TEST_SOAK'] === '1';

/** How many cases a seeded test tries: all of them under `npm run test:soak`, and a tenth otherwise. */
export function casesOf(soakLength: number): number {
  return IS_SOAK ? soakLength : Math.ceil(soakLength / 10);
}
