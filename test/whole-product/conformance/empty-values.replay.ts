// Run by scripts/checks/conformance.mjs. Each empty value and each removed object must be sent, or named in the plan.
import { afterAll, expect, inject, test } from 'vitest';
import { serviceNames } from '../../../src/providers/google/tables/tables.ts';
import { FATES, TRIALS, type Tried, tryEmptyValues } from './support/empty-probes.ts';

declare module 'vitest' {
  interface ProvidedContext {
    services: readonly string[];
  }
}

const chosen = inject('services');
const all: Tried[] = [];

for (const service of chosen.length > 0 ? chosen : serviceNames())
  test(`the empty values of ${service}`, async () => {
    const tried = await tryEmptyValues(service);
    all.push(...tried);
    const lines = tried.filter(({ fate }) => fate === 'passed over').map(({ trial, place }) => `${place} (${trial})`);
    if (lines.length > 0) expect.fail(lines.join('\n'));
  });

afterAll(() => {
  const rows = Object.entries(TRIALS).map(([trial, words]) => {
    const counts = FATES.map((fate) => all.filter((one) => one.trial === trial && one.fate === fate).length);
    return `| ${words} | ${counts.join(' | ')} |`;
  });
  process.stdout.write(`\n${[`| tried | ${FATES.join(' | ')} |`, '|---|---|---|---|', ...rows].join('\n')}\n`);
});
