// A stack may hold the very role with which its pipeline works. If that grant went first, the remaining deletes would
// fail, and the pipeline could not even try again. A grant that is known to be somebody else's goes at once.
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { append, closureOf } from '../../core/graph.ts';
import { objectOf } from '../../core/values/value.ts';
import type { Ownership, Placed } from '../../ownership/identity/resource-index.ts';
import { Containment } from '../../ownership/uses/containment.ts';
import type { Planning } from '../context.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import { isByAuthority } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { PlannedRemovals, resourceOfStep } from './steps-that-remove.ts';

/**
 * Makes each removal of a grant that the run may be using wait until the other deletes inside the grant's container
 * have ended, whether or not they succeed. It does not wait for a delete that waits for it. No digest covers this order.
 */
export async function awaitDeletesInScope({ ownership }: Planning, graph: StepGraph): Promise<void> {
  const deletes = graph.runs.filter((run) => run.change === 'delete' && hasPendingWrite(run));
  const own = await callersAmong(deletes);
  if (own.length === 0) return;
  const inside = deletesByContainer(ownership, deletes);
  for (const { grants, container } of widestFirst(ownership, own)) {
    const { provider } = grants[0]?.item.step ?? {};
    const policy = grants[0]?.item.declaration.batchKey ?? null;
    const later = graph.from(grants);
    const first = (container === null ? deletes : (inside.get(ownership.canonicalUrn(container)) ?? []))
      .filter(({ address, item }) => item.step.provider === provider && !later.has(address))
      .filter(({ item }) => policy === null || item.declaration.batchKey !== policy)
      .map(({ address }) => address);
    if (first.length > 0) graph.add(grants, [{ sort: 'callersGrant', to: first }]);
  }
}

/**
 * The addresses of the authoritative steps' removals that go before all prunes. A grant that the run may be using is
 * left out, unless its account is pruned too: a run does not act as an account that it deletes.
 */
export async function revokedFirst(context: Planning, writes: readonly StepRun[]): Promise<readonly string[]> {
  const removals = writes.filter(({ item }) => isByAuthority(item));
  if (removals.length === 0) return [];
  const pruned = new PlannedRemovals(
    context,
    writes.filter(({ item, owned }) => item.isPruned && owned !== undefined),
  );
  const own = new Set(await callersAmong(removals));
  const goesFirst = (run: StepRun) => !own.has(run) || pruned.usedBy(resourceOfStep(run), ['reference']).length > 0;
  return removals.filter(goesFirst).map(({ address }) => address);
}

async function callersAmong(removals: readonly StepRun[]): Promise<readonly StepRun[]> {
  const answers = await Promise.all(removals.map(mayBeCallers));
  return removals.filter((_, at) => answers[at]);
}

/** Whether the step removes a grant that the run itself may be using. */
async function mayBeCallers(run: StepRun): Promise<boolean> {
  const { item, provider } = run;
  if (!run.ownership.hasTrait(item.spec, 'isGrant')) return false;
  const [grant] = item.catalogue.grantsIn(item.spec.resourceType, objectOf(resourceOfStep(run).lastDesired));
  return grant !== undefined && (await provider?.mayBeCaller(grant.member)) === true;
}

/** The grants by container. An outer container comes first, so that its grants wait for those of the inner ones. */
function widestFirst(ownership: Ownership, own: readonly StepRun[]) {
  const containment = new Containment(ownership);
  const scoped = own.map((run) => {
    const scope = run.item.catalogue.access.scopeOf(resourceOfStep(run));
    const ancestors = containment.ancestorsOf(ownership.keyOf(run.urn ?? '')).length;
    return { run, ancestors, ...scope };
  });
  scoped.sort((one, other) => one.depth - other.depth || one.ancestors - other.ancestors);
  const groups = Map.groupBy(scoped, ({ run, container, depth }) =>
    JSON.stringify([run.item.step.provider, run.item.declaration.batchKey, container, depth]),
  );
  return [...groups.values()].map((group) => ({
    grants: group.map(({ run }) => run),
    container: group[0]?.container ?? null,
  }));
}

/** The deletes under the name of each container that they lie in, at any depth. */
function deletesByContainer(ownership: Ownership, deletes: readonly StepRun[]): ReadonlyMap<string, StepRun[]> {
  const around = (resource: Placed) => ownership.containersOf(resource).map((name) => ownership.canonicalUrn(name));
  const inside = new Map<string, StepRun[]>();
  for (const run of deletes) {
    const inner = resourceOfStep(run);
    const get = (name: string) =>
      [...ownership.containerWithId(inner, name), ...ownership.ownedAs(name)].flatMap(around);
    for (const name of closureOf(around(inner), { get })) append(inside, name, run);
  }
  return inside;
}
