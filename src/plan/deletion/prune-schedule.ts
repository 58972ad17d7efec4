import { hasPendingWrite } from '../../core/documents/plan.ts';
import { displayObject, isUnknown, once } from '../../core/values/value.ts';
import type { Planning } from '../context.ts';
import { type Edge, hasEdge } from '../graph/edges.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import { isByAuthority, type PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { revokedFirst } from './pipeline-grants-last.ts';
import { neededByWrites } from './wait-for-users.ts';

/**
 * Schedules the pruned resources' deletes after the playbook's own writes, with two exceptions. A delete that one of
 * those writes waits for stays ahead of that write. And a removed grant that waits for no other step goes in the same
 * request that adds the new grants of its IAM policy. This changes only the steps' order, successors and batch keys,
 * which the digest does not cover.
 */
export async function schedulePruning(context: Planning, graph: StepGraph): Promise<void> {
  const writes = graph.runs.filter(hasPendingWrite);
  const own = writes.filter(({ item }) => !item.isPruned);
  const early = neededByWrites(graph);
  // A prune that one of the playbook's writes or delete steps waits for can't wait for them in turn.
  const awaited = graph.upTo(own);
  const late = graph.from(
    writes.filter(({ item, address }) => hasEdge(item, 'phaseOne') || (goesLast(item) && !awaited.has(address))),
  );
  const revoked = (await revokedFirst(context, writes)).filter((address) => !late.has(address));
  const first = [...own.map(({ address }) => address), ...revoked];
  for (const run of writes.filter(({ item, address }) => item.isPruned && early.has(address)))
    run.item = { ...run.item, declaration: { ...run.item.declaration, successors: [] } };
  const last = writes.filter(({ item, address }) => goesLast(item) && !awaited.has(address));
  graph.add(last, [{ sort: 'order', to: first }]);
  const sharing = writePoliciesOnce(
    writes.filter(({ item, address }) => !goesLast(item) && !late.has(address)),
    graph,
  );
  const alone = writes.filter((run) => run.kind === 'delete' && !sharing.has(run));
  for (const [to, deletes] of Map.groupBy(alone, ({ item }) => item.declaration.successors))
    if (to !== undefined) graph.add(deletes, [{ sort: 'order', to }]);
}

/**
 * Makes all the grants of a policy that loses a grant wait for the same steps. They then become ready together, and the
 * apply sends them in one request. Returns the grants that share one.
 */
function writePoliciesOnce(writes: readonly StepRun[], graph: StepGraph): ReadonlySet<StepRun> {
  const sharing = new Set<StepRun>();
  const setOf = once((list: readonly string[]) => new Set(list));
  for (const [batchKey, grants] of grantsByPolicy(writes)) {
    if (!grants.some(({ item }) => item.isPruned || item.declaration.authority || item.declaration.successors))
      continue;
    const members = new Set(grants.map(({ address }) => address));
    const hasMember = (list: readonly string[]) => grants.some(({ address }) => setOf(list).has(address));
    const elsewhere = successorLists(grants).map((list) =>
      hasMember(list) ? list.filter((address) => !members.has(address)) : list,
    );
    const linked = grants.flatMap(({ item }) => [...item.dependsOn, ...item.after]);
    const added = grants.flatMap(({ item }) => item.edges ?? []).map(({ to }) => to);
    const edges = [linked, ...new Set(added), ...elsewhere].map((to): Edge => ({ sort: 'order', to }));
    // A grant that another grant of the policy waits for can't be in the shared request. It is written earlier, on its
    // own.
    for (const run of graph.add(grants, edges)) {
      sharing.add(run);
      run.item = { ...run.item, declaration: { ...run.item.declaration, batchKey } };
    }
  }
  return sharing;
}

/** The steps' lists of successors. Steps with the same successors share one array, which is returned once. */
function successorLists(runs: readonly StepRun[]): readonly (readonly string[])[] {
  return [...new Set(runs.map(({ item }) => item.declaration.successors))].filter((list) => list !== undefined);
}

/**
 * Whether the step is a prune that runs only after all the playbook's own writes. True for every pruned resource that
 * is not a grant. True for a pruned grant only if it waits for another step, such as the update of a resource that
 * needed the grant. False for a grant that an authoritative step removes.
 */
function goesLast(item: PreparedStep): boolean {
  const { isPruned, spec, dependsOn } = item;
  if (isByAuthority(item)) return false;
  return isPruned === true && (!spec.isGrant || dependsOn.length > 0 || hasEdge(item, 'user'));
}

/**
 * Groups the grant steps among `runs` by the IAM policy that they edit. The map's key is the `batchKey`, which names
 * that policy, with all references filled in. So it equals the `batchKey` of a delete step that was built from the log.
 */
function grantsByPolicy(runs: readonly StepRun[]): ReadonlyMap<string | null, readonly StepRun[]> {
  const grants = runs.filter(({ item }) => item.spec.isGrant);
  return Map.groupBy(grants, ({ item: { catalogue, spec, declaration }, urn, desired }) => {
    const shown = displayObject(desired);
    // The member does not affect which policy the grant is in. So if only the member is unknown, its placeholder is
    // good enough for the URN.
    const name = urn ?? (isUnknown(desired['member']) ? catalogue.urnOf(declaration, shown) : null);
    const resolved = name === null ? null : catalogue.declarationOf(spec.resourceType, name, shown);
    return (resolved ?? declaration).batchKey;
  });
}
