import type { DeclaredStep } from '../step-run.ts';

/** A loop that depends on a loop would otherwise fill the log. */
const MOST_RECORDED = 200;

/**
 * The URNs that a fact lists in `depends_on`, so that `--prune` still knows the order when the steps are gone.
 * Containers are left out, and so is the order among built-in kinds: the providers infer those from any fact.
 */
export function recordedDependencies({ kind, item, dependencies }: DeclaredStep): readonly string[] {
  if (kind !== 'ensure' || dependencies.length === 0) return [];
  const isGeneric = item.spec.generic !== undefined;
  const stated = new Set([...item.step.dependsOn, ...(item.declaration.recordedOrder ?? [])]);
  const isRecorded = ({ address, item: { spec } }: DeclaredStep) => {
    if (item.declaration.needs.includes(address)) return false;
    if (isGeneric) return stated.has(address) || spec.waitsLong === true;
    // A grant that waits can't share its policy's one write, so it waits only for generic kinds.
    return stated.has(address) && spec.isGrant !== true;
  };
  const found = new Set(dependencies.filter(isRecorded));
  for (const run of found) if (run.kind === 'read') for (const behind of run.dependencies) found.add(behind);
  const urns = [...found].flatMap((run) => (run.kind === 'ensure' ? (run.urn ?? []) : []));
  return urns.sort().slice(0, MOST_RECORDED);
}
