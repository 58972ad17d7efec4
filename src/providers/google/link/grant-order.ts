import { append } from '../../../core/graph.ts';
import type { Draft } from './drafts.ts';
import type { Edges } from './edges.ts';
import { declaredTree, type Places } from './places.ts';

export interface Surroundings {
  readonly places: Places;
  readonly edges: Edges;
  /** The step that ensures this step's project. */
  projectOf(draft: Draft): Draft | null;
  /** The steps that this one already depends on: its container, and the previous stage in its project. */
  neededAnyway(draft: Draft): readonly Draft[];
}

/**
 * The caller may need a grant on an organisation, folder or billing account to act below it. So the grant runs before
 * the later steps below that resource, and its removal runs after the earlier deletes there.
 */
export function orderGrants(drafts: readonly Draft[], around: Surroundings): void {
  const holders = new Map<Draft, string>();
  for (const draft of drafts) {
    const holder = grantHolder(draft, around.places);
    if (holder !== null) holders.set(draft, holder);
  }
  if (holders.size === 0) return;
  const ancestors = new Ancestors(around);
  const grants = new Map<string, Draft[]>();
  const gone = new Map<string, Draft[]>();
  for (const draft of drafts) {
    const holder = holders.get(draft);
    const above = ancestors.of(draft).filter((name) => name !== (holder ?? editedPolicy(draft, around.places)));
    for (const name of above) needGrants(draft, grants.get(name) ?? [], around);
    if (draft.spec.kind === 'delete') for (const name of above) append(gone, name, draft);
    if (holder === undefined) continue;
    if (draft.spec.kind === 'ensure') append(grants, holder, draft);
    else for (const earlier of gone.get(holder) ?? []) around.edges.needUnlessContrary(draft, earlier);
  }
}

/** Skips the grants that a dependency of the step already waits for. */
function needGrants(draft: Draft, grants: readonly Draft[], around: Surroundings): void {
  if (grants.length === 0) return;
  const needed = around.neededAnyway(draft).filter((before) => before.spec.kind === 'ensure');
  const inherited = Math.max(...needed.map((before) => before.step.index), Number.NEGATIVE_INFINITY);
  for (let at = grants.length - 1; at >= 0; at -= 1) {
    const grant = grants[at];
    if (grant === undefined || grant.step.index < inherited) return;
    around.edges.needUnlessContrary(draft, grant);
  }
}

/** The resource of a grant above projects, as `Ancestors` names it. Null for other steps. */
function grantHolder(draft: Draft, places: Places): string | null {
  const order = draft.resource?.order;
  const resource = order?.policy?.(draft.desired);
  if (resource === undefined || draft.spec.kind === 'read' || order?.project?.(draft.desired)) return null;
  return places.nameOf(draft) ?? resource;
}

/** A step's folders, organisation and billing account, the nearest first. */
class Ancestors {
  private readonly around: Surroundings;
  private readonly known = new Map<Draft, readonly string[]>();

  constructor(around: Surroundings) {
    this.around = around;
  }

  of(draft: Draft): readonly string[] {
    if (draft.resource === null) return [];
    const project = this.around.projectOf(draft);
    const names = project === null ? this.enclosing(draft, draft) : this.enclosing(project, draft);
    const account = draft.resource.order.needsAccessTo?.(draft.desired) ?? '';
    return account === '' ? names : [...names, account];
  }

  private enclosing(start: Draft, draft: Draft): readonly string[] {
    const known = this.known.get(start);
    if (known !== undefined) return known;
    const { places } = this.around;
    const names = [start, ...places.around(start)].map((at) => places.nameOf(at)).filter((name) => name !== null);
    const tree = places.treeOf(start) ?? declaredTree(draft);
    const all = tree === null || names.includes(tree) ? names : [...names, tree];
    this.known.set(start, all);
    return all;
  }
}

/** Other edits of a policy don't wait for its grants, so that they share one write. */
function editedPolicy(draft: Draft, places: Places): string | null {
  return draft.resource?.policyEdit === undefined || draft.spec.kind === 'read' ? null : places.nameOf(draft);
}
