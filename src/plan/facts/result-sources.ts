import { closureOf } from '../../core/graph.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { formerAccountsOf } from '../../core/log/former-service-accounts.ts';
import { hideLike } from '../../core/secrets/secret-keys.ts';
import { jsonEquals, listOf } from '../../core/values/value.ts';
import { withoutProse } from '../../ownership/uses/names-in-text.ts';
import type { DecidedStep, DeclaredStep, StepRun } from '../step-run.ts';
import { newestEntry } from './log-entries.ts';

/**
 * The sorted URNs of the resources whose results the step's input takes, also by way of a read step or of another
 * stack's output. A URN that is unknown until apply is missing until then.
 */
export function resultSources(run: DeclaredStep): readonly string[] {
  const { sources } = run.item.step;
  if (sources === undefined) return [];
  const addresses = new Set(sources.steps);
  const steps = run.dependencies.filter(({ address }) => addresses.has(address));
  return resourcesBehind(steps, sources.urns);
}

/** The sorted URNs of the resources that give these steps their results, together with `published`. */
export function resourcesBehind(steps: readonly StepRun[], published: readonly string[]): readonly string[] {
  const urns = stepsBehind(steps).flatMap(({ kind, urn, item }) => {
    if (kind === 'read') return item.step.sources?.urns ?? [];
    return kind === 'ensure' && urn !== null ? urn : [];
  });
  return [...new Set([...published, ...urns])].sort();
}

/** These steps, and those whose results the read steps among them may pass on. */
export function stepsBehind(steps: readonly StepRun[]): readonly StepRun[] {
  const get = (run: StepRun) => (run.kind === 'read' ? run.dependencies.filter((other) => mayPassOn(run, other)) : []);
  return [...closureOf(steps, { get })];
}

/** Whether the read takes a result of its dependency, or may return that resource. */
function mayPassOn({ item: { step, catalogue, declaration }, desired }: StepRun, other: StepRun): boolean {
  const { item, address, kind, liveId: id } = other;
  if (step.sources?.steps.includes(address)) return true;
  // Its stack alone would not wait for another stack's step, and must record the same.
  if (kind !== 'ensure' || item.step.selectedStack !== step.selectedStack || item.step.provider !== step.provider)
    return false;
  const resource = { declaration: item.declaration, desired: other.desired, id, isMove: false, isStated: false };
  return catalogue.results.overlapOf({ declaration, desired }, resource) !== 'none';
}

/** Adds to the fact the sources and serving values of the `former` one, for a resource that may still run on those. */
export function withFormerSources(fact: ProviderFact, former: Owned | null): ProviderFact {
  const { resultsOf, memory: { serving } = {} } = former ?? {};
  return {
    ...fact,
    ...(resultsOf && { results_of: [...new Set([...(fact.results_of ?? []), ...resultsOf])].sort() }),
    ...(serving !== undefined && { memory: { ...fact.memory, serving } }),
  };
}

/**
 * Notes in the fact the accounts that the resource ran as before an update, so that a retry keeps their grants while it
 * is not ready. A step with `until` carries the list on, because no fact says when that became true.
 */
export function withFormerAccounts(run: DecidedStep, fact: ProviderFact): ProviderFact {
  const hasCondition = run.item.step.until !== undefined;
  const former = hasCondition || run.change === 'update' ? newestEntry(run) : null;
  if (former === null) return fact;
  const earlier = hasCondition ? former.memory?.former_accounts : [];
  const accounts = formerAccountsOf(fact.desired, former.lastDesired, earlier);
  return accounts.length === 0 ? fact : { ...fact, memory: { ...fact.memory, former_accounts: accounts } };
}

/** Notes the former values in the fact of a failed deployment, because the earlier revision still serves with them. */
export function withServingValues(run: DecidedStep, fact: ProviderFact): ProviderFact {
  const former = newestEntry(run);
  if (former === null || run.change !== 'update' || !run.ownership.hasTrait(former, 'hasRevisions')) return fact;
  const serving = hideLike(withoutProse(former.memory?.serving ?? former.lastDesired), [fact.desired]);
  return { ...withFormerSources(fact, former), memory: { ...fact.memory, serving } };
}

/** Notes in a group's fact the values that its old machines keep, over any updates, until a roll-out ends. */
export function withValuesOfOldMachines(run: DecidedStep, fact: ProviderFact): ProviderFact {
  const { catalogue, spec } = run.item;
  const fields = catalogue.traitsOf(spec.resourceType).rolledOutFields;
  if (fields === null || run.live === null) return fact;
  const earlier = catalogue.uses.isRollingOut(run.live.resource) ? listOf(newestEntry(run)?.memory?.serving) : [];
  const isEdited = run.change === 'update' && fields.some((field) => field in run.diff);
  const replaced = Object.entries(run.live.change.normalized).filter(([key]) => key === 'name' || fields.includes(key));
  const latest = hideLike(Object.fromEntries(replaced), [fact.desired]);
  const serving = isEdited ? [...earlier.filter((values) => !jsonEquals(values, latest)), latest] : earlier;
  return serving.length === 0 ? fact : { ...fact, memory: { ...fact.memory, serving } };
}
