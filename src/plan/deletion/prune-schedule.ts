import { hasPendingWrite } from '../../core/documents/plan.ts';
import { closureOf, groupBy } from '../../core/graph.ts';
import { displayObject, isUnknown } from '../../core/values/value.ts';
import { graphOf, isByAuthority, type PreparedStep } from '../prepare/link.ts';
import type { StepRun } from '../step-run.ts';

/**
 * Schedules the pruned resources' deletes after the playbook's own writes, with two exceptions. A delete that one of
 * those writes waits for stays ahead of that write. And a removed grant that waits for no other step goes in the same
 * request that adds the new grants of its IAM policy. This changes only the steps' `after`, successors and batch keys,
 * which the digest does not cover.
 */
export function schedulePruning(planned: readonly StepRun[]): void {
  const edges = graphOf(planned.map(({ item }) => item));
  const writes = planned.filter(hasPendingWrite);
  const own = writes.flatMap(({ item, address }) => (item.isPruned ? [] : [address]));
  const revoking = writes.flatMap(({ item, address }) => (isByAuthority(item) ? [address] : []));
  // One of the playbook's writes may wait for a delete that makes way for it (see delete-first.ts). That delete can't
  // wait for the writes in turn.
  const awaited = closureOf(own, edges);
  for (const run of writes.filter(({ item }) => item.isPruned)) {
    const { item } = run;
    if (awaited.has(run.address)) run.item = { ...item, declaration: { ...item.declaration, successors: [] } };
    else if (goesLast(item)) run.item = { ...item, after: [...item.after, ...own, ...revoking] };
  }
  for (const [batchKey, grants] of grantsByPolicy(writes.filter(({ item }) => !goesLast(item)))) {
    if (!grants.some(({ item }) => item.isPruned || item.declaration.authority !== undefined)) continue;
    // Give all the grants of this policy the same `after`. They then become ready together, and the apply sends them in
    // one request.
    const members = new Set(grants.map(({ address }) => address));
    const successors = grants.flatMap(({ item }) => item.declaration.successors ?? []);
    const elsewhere = successors.filter((address) => !members.has(address));
    const after = [...new Set([...elsewhere, ...grants.flatMap(({ address }) => edges.get(address) ?? [])])];
    // A grant that another grant of the policy waits for can't be in the shared request. It is written earlier, on its
    // own.
    const earlier = closureOf(after, edges);
    for (const run of grants.filter(({ address }) => !earlier.has(address))) {
      edges.set(run.address, after);
      run.item = { ...run.item, after, declaration: { ...run.item.declaration, batchKey } };
    }
  }
}

/**
 * Whether the step is a prune that runs only after all the playbook's own writes. True for every pruned resource that
 * is not a grant. True for a pruned grant only if it waits for another step, such as the update of a resource that
 * needed the grant. False for a grant that an authoritative step removes.
 */
function goesLast(item: PreparedStep): boolean {
  const { isPruned, spec, dependsOn, awaits } = item;
  if (isByAuthority(item)) return false;
  return isPruned === true && (!spec.isGrant || dependsOn.length > 0 || awaits !== undefined);
}

/**
 * Groups the grant steps among `runs` by the IAM policy that they edit. The map's key is the `batchKey`, which names
 * that policy, with all references filled in. So it equals the `batchKey` of a delete step that was built from the log.
 */
export function grantsByPolicy(runs: readonly StepRun[]): ReadonlyMap<string | null, readonly StepRun[]> {
  const grants = runs.filter(({ item }) => item.spec.isGrant);
  return groupBy(grants, ({ item: { catalogue, spec, declaration }, urn, desired }) => {
    const shown = displayObject(desired);
    // The member does not affect which policy the grant is in. So if only the member is unknown, its placeholder is
    // good enough for the URN.
    const name = urn ?? (isUnknown(desired['member']) ? catalogue.urnOf(declaration, shown) : null);
    const resolved = name === null ? null : catalogue.declarationOf(spec.resourceType, name, shown);
    return (resolved ?? declaration).batchKey;
  });
}
