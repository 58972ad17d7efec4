import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { phrase } from '../../../src/core/steps/reason-phrases.ts';
import { digestOf } from '../../../src/core/values/value.ts';
import { startPlanning } from '../../../src/plan/context.ts';
import { prepareWithReads } from '../../../src/plan/decide/resolve-identities.ts';
import { digestInputOf } from '../../../src/plan/digest/digest-input.ts';
import { planVerb } from '../../../src/verbs/plan.ts';
import { boxFact, House, requestOf } from '../../support/in-memory/house.ts';
import { box, playbookOf } from '../../support/in-memory/playbooks.ts';
import { casesOf } from '../../support/soak.ts';

/** A plan with a step that is held for each of several reasons, skipped, blocked, created and replaced. */
async function planned() {
  const house = new House();
  for (const [name, protect] of Object.entries({ kept: true, waiting: false, replaced: false }))
    house.log.remember(boxFact(name, { resource_id: house.cloud.addBox(name).id, playbook: 'org', protect }));
  const playbook = playbookOf([
    box('dry', {}, { dryRun: true }),
    box('reported', {}, { reconcile: 'report' }),
    box('excluded'),
    box('absent', {}, { reconcile: 'adopt' }),
    box('created'),
    box('replaced'),
  ]);
  const request = requestOf(playbook, { options: { prune: true, excludes: ['excluded'], replaces: ['replaced'] } });
  const ports = house.ports();
  const prepared = await prepareWithReads(ports, request);
  const planning = await startPlanning(ports, prepared, await ports.log.read(prepared.target));
  return { prepared: planning.prepared, ...(await planVerb(planning, 'plan')) };
}

test('no wording of a reason or a diagnostic, and no inferred order, moves the digest', async () => {
  const { prepared, steps, plan } = await planned();
  const sorts = plan.steps.map(({ change, held }) => (held === null ? change : 'held'));
  expect(sorts.sort()).toEqual(['blocked', 'create', 'held', 'held', 'held', 'held', 'replace', 'skipped']);
  const addresses = [...steps.keys()];
  const orders = fc.shuffledSubarray(addresses, { minLength: addresses.length });
  const property = fc.property(fc.lorem(), orders, (words, order) => {
    const reason = { reason: 'retained', why: phrase('verbatim', words) } as const;
    const runs = order.flatMap((address) => steps.get(address) ?? []);
    for (const [at, run] of runs.entries()) {
      if (run.held !== null) Object.assign(run.decision, { held: reason });
      for (const one of [run, run.deletion]) one?.diagnostics.splice(0, Infinity, diagnostic('GRANTS_LOST', words));
      run.item = { ...run.item, dependsOn: order.slice(0, at), after: order.slice(at + 1) };
    }
    const skipped = prepared.skipped.map(({ step }) => ({ step, why: { reason: 'held', hold: reason } as const }));
    const reworded = digestInputOf({ ...prepared, skipped }, new Map(runs.map((run) => [run.address, run])));
    expect(digestOf(reworded)).toBe(plan.digest);
  });
  await fc.assert(property, { seed: 36, numRuns: casesOf(200) });
});
