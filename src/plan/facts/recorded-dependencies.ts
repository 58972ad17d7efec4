import { closureOf } from '../../core/graph.ts';
import type { DeclaredStep } from '../step-run.ts';

/**
 * The most dependencies that one fact records. Without a limit, a loop of steps that depends on another loop would fill
 * the log.
 */
const MOST_RECORDED = 200;

/**
 * The URNs that an ensure step's fact lists in `depends_on`, so that `--prune` still knows the order of deletion after
 * the steps have left the playbook. Empty for other steps. It lists only the dependencies that a provider can't infer
 * from the fact later: mostly the ensure steps that this step names in `depends_on` or refers to, also by way of a read
 * step.
 * Resources without which this resource can't exist, such as its project, are always left out. An action with the
 * trait `recordsWiderOrder` also lists its inferred dependencies whose writes can take hours. Any other leaves out
 * grants.
 */
export function recordedDependencies({ kind, item, dependencies }: DeclaredStep): readonly string[] {
  if (kind !== 'ensure' || dependencies.length === 0) return [];
  const stated = new Set([...item.step.dependsOn, ...(item.declaration.recordedOrder ?? [])]);
  const isRecorded = ({ address, item: { spec } }: DeclaredStep) => {
    if (item.declaration.needs.includes(address)) return false;
    if (item.spec.traits?.recordsWiderOrder) return stated.has(address) || spec.waitsLong === true;
    // A pruned grant that has to wait can't share the single write of its IAM policy.
    return stated.has(address) && spec.isGrant !== true;
  };
  const found = closureOf(dependencies.filter(isRecorded), {
    get: (run) =>
      run.kind === 'read' ? run.dependencies.filter(({ address }) => !run.item.soft?.includes(address)) : [],
  });
  // The stack alone would not know the steps of another stack.
  const own = [...found].filter((run) => run.item.step.selectedStack === item.step.selectedStack);
  const urns = own.flatMap((run) => (run.kind === 'ensure' ? (run.urn ?? []) : []));
  return urns.sort().slice(0, MOST_RECORDED);
}
