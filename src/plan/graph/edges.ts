// A step gets `dependsOn` and `after` before any read. All further order is in its `edges`.

import { DiagnosticError } from '../../core/diagnostics.ts';
import { junctionsIn, topologicalOrder } from '../../core/graph.ts';
import type { Step } from '../../core/steps/step.ts';
import { cycles } from '../prepare/checks.ts';

interface SortRules {
  /** What the earlier step must have reached. A failed step has `ended` too, and a `ready` one has succeeded. */
  readonly until: 'ended' | 'succeeded' | 'ready';
  /** Whether an edge that would close a cycle is left out, or fails the plan with CYCLE. */
  readonly onCycle: 'drop' | 'refuse';
}

export const SORTS = {
  /** Order alone, such as of a prune after the playbook's own writes. */
  order: { until: 'ended', onCycle: 'drop' },
  /** To another step for the same resource, mostly another stack's, whose write this step then finds done. */
  sharedResource: { until: 'ended', onCycle: 'refuse' },
  /** From the removal of a grant that the run itself may be using, to the deletes that may need it. */
  callersGrant: { until: 'ended', onCycle: 'refuse' },
  /** From a removal, to a write after which the resource or the access is no longer needed. */
  user: { until: 'succeeded', onCycle: 'drop' },
  /** From a removal, to the other steps of its stack and of the stacks that need it. */
  phaseOne: { until: 'ready', onCycle: 'refuse' },
  /** From a write, to phase one of the environments that go before its own. */
  earlierEnvironment: { until: 'ready', onCycle: 'refuse' },
} as const satisfies Record<string, SortRules>;

export type Sort = keyof typeof SORTS;

export interface Edge {
  readonly sort: Sort;
  /**
   * A step's address, or a group of them. Give the same array to all steps that wait for a group: it is one junction,
   * so the graph stays linear in the number of steps.
   */
  readonly to: string | readonly string[];
}

export interface StepNode {
  readonly step: Step;
  /** The addresses of the steps that must succeed before this step runs, sorted. */
  readonly dependsOn: readonly string[];
  /** The addresses of the steps that must have ended before this step runs, even if they failed, sorted. */
  readonly after: readonly string[];
  /** No digest covers these, no plan shows them, and `--target` does not follow them. */
  readonly edges?: readonly Edge[];
}

/** A copy of the step with further edges. Use it only for a step that is in no `StepGraph` yet. */
export function withEdges<T extends StepNode>(node: T, added: readonly Edge[]): T {
  return added.length === 0 ? node : { ...node, edges: [...(node.edges ?? []), ...added] };
}

export function hasEdge({ edges = [] }: StepNode, sort: Sort): boolean {
  return edges.some((edge) => edge.sort === sort);
}

export function edgesUntil({ edges = [] }: StepNode, until: SortRules['until']): readonly Edge[] {
  return edges.filter(({ sort }) => SORTS[sort].until === until);
}

/** The addresses of the steps that must succeed before this one, beside its dependencies. */
export function awaitedSteps(node: StepNode): readonly string[] {
  return edgesUntil(node, 'succeeded').flatMap(({ to }) => to);
}

/** For each of these steps, the steps among them and the junctions that it waits for. */
export function graphOf(nodes: readonly StepNode[]): Map<string, string[]> {
  const graph = new Map(nodes.map(({ step }): [string, string[]] => [step.address, []]));
  const nodeFor = junctionsIn(graph);
  for (const { step, dependsOn, after, edges = [] } of nodes) {
    const linked = [...dependsOn, ...after].filter((other) => graph.has(other));
    for (const { to } of edges) linked.push(...nodeFor(to));
    graph.set(step.address, linked);
  }
  return graph;
}

/** The steps' addresses, each after all that it waits for. Throws DiagnosticError (CYCLE). */
export function orderOf(nodes: readonly StepNode[]): readonly string[] {
  const ordering = topologicalOrder(graphOf(nodes));
  if (ordering.kind === 'ordered') return ordering.order;
  throw new DiagnosticError(cycles(ordering, nodes));
}
