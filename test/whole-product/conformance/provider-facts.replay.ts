// Run by scripts/checks/conformance.mjs. Plans an edit of each field in the provider's facts, and prints what became of them.
import { readdirSync } from 'node:fs';
import { afterAll, expect, inject, test } from 'vitest';
import { planProbes } from './support/fact-plans.ts';
import { FACTS, type Probe, probesOf } from './support/fact-probes.ts';
import { contradictionsIn, VERDICTS, verdictOn } from './support/fact-verdicts.ts';
import { readKind } from './support/recorded.ts';

declare module 'vitest' {
  interface ProvidedContext {
    facts: { readonly recordings: readonly string[]; readonly services: readonly string[] };
  }
}

const { recordings, services } = inject('facts');
const all = readdirSync('src/providers/google/tables/provider-facts').map((file) => file.replace(/\.json$/, ''));
const judged: { readonly probe: Probe; readonly verdict: string }[] = [];

for (const service of services.length > 0 ? services : all)
  test(`the facts of ${service}`, async () => {
    expect(all).toContain(service);
    const outcomes = await planProbes(probesOf(service));
    const own = outcomes.map((outcome) => ({ probe: outcome.probe, verdict: verdictOn(outcome) }));
    judged.push(...own);
    const faults = own.filter(({ probe, verdict }) => Object(VERDICTS[probe.fact])[verdict] !== false);
    const lines = faults.map(({ probe, verdict }) => `${probe.kind} ${probe.path} (${probe.fact}): ${verdict}`);
    if (lines.length > 0) expect.fail(lines.join('\n'));
  });

if (recordings.length > 0)
  test('no recording of Google contradicts a fact', () => {
    const found = recordings
      .filter((path) => path.endsWith('.json'))
      .flatMap((path) => contradictionsIn(readKind(path)));
    if (found.length > 0) expect.fail(`Add these to DROPPED:\n${[...new Set(found)].join('\n')}`);
  });

afterAll(() => {
  const count = (probes: readonly Probe[]) => {
    const fields = new Set(probes.map(({ kind, path }) => `${kind} ${path}`));
    return `${fields.size} / ${new Set(probes.map(({ kind }) => kind)).size}`;
  };
  const rows = FACTS.flatMap((fact) =>
    Object.keys(VERDICTS[fact]).map((verdict) => {
      const probes = judged.flatMap((one) => (one.probe.fact === fact && one.verdict === verdict ? one.probe : []));
      const inDepth = probes.filter(({ collection }) => collection.rules.changes.knownInDepth);
      return `| ${fact} | ${verdict} | ${count(probes)} | ${count(inDepth)} |`;
    }),
  );
  const head = ['| the provider | infra | fields / kinds | of them known in depth |', '|---|---|---|---|'];
  process.stdout.write(`\n${[...head, ...rows].join('\n')}\n${judged.length} fields were tried.\n`);
});
