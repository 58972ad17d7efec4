import { append } from '../../../core/graph.ts';
import type { Draft } from './drafts.ts';
import type { Edges } from './edges.ts';

/** A step, or an owned resource with its cloud id. */
export type Named = Pick<Draft, 'resource' | 'desired'> & { readonly resourceId?: string | null };
type Index<T = Draft> = ReadonlyMap<string, readonly T[]>;

/**
 * Orders steps by the names in their inputs: a resource comes after its parent, its API and everything it refers to.
 * Deletes run backwards. Returns the address of the step that ensures each step's parent.
 */
export function orderByNames(drafts: readonly Draft[], edges: Edges): ReadonlyMap<string, string> {
  const parents = new Map<string, string>();
  const ensures = drafts.filter(({ spec }) => spec.kind === 'ensure');
  const deletes = drafts.filter(({ spec }) => spec.kind === 'delete');
  if (ensures.some(({ resource }) => resource?.order.stage === 'resource' || resource?.order.api !== undefined)) {
    const ensured = byName(ensures);
    for (const draft of ensures) {
      const parent = parentOf(draft, ensured);
      if (parent === undefined) continue;
      edges.need(draft, parent);
      parents.set(draft.address, parent.address);
    }
    for (const draft of ensures) for (const used of usedBy(draft, ensured)) edges.needUnlessContrary(draft, used);
  }
  const deleted = byName(deletes);
  for (const draft of deletes) {
    const parent = parentOf(draft, deleted);
    if (parent !== undefined) edges.needUnlessContrary(parent, draft);
    for (const used of usedBy(draft, deleted)) edges.needUnlessContrary(used, draft);
    const dependants = draft.resource?.order.dependants?.(draft.desired) ?? [];
    for (const other of dependants.flatMap((name) => deleted.get(name) ?? [])) edges.needUnlessContrary(draft, other);
  }
  return parents;
}

/** Finds the candidates that a resource uses. A name without a project means one in the user's own project. */
export function usageIndex<T extends Named>(candidates: readonly T[]): (user: Named) => readonly T[] {
  const index = byName(candidates);
  const projectOf = ({ resource, desired }: Named) => resource?.order.project?.(desired) ?? '';
  return (user) =>
    usedBy(user, index).filter(
      (used) => ['', projectOf(user)].includes(projectOf(used)) || usedBy(user, byName([used], false)).length > 0,
    );
}

/** A resource is also listed under its last collection and id (`networks/main`), for references without a project. */
function byName<T extends Named>(drafts: readonly T[], withShortNames = true): Index<T> {
  const index = new Map<string, T[]>();
  for (const draft of drafts) {
    const order = draft.resource?.order;
    const name = order?.name?.(draft.desired) ?? '';
    const short = withShortNames ? name.split('/').slice(-2).join('/') : '';
    const names = new Set([name, short, draft.resourceId ?? '', ...(order?.aliases?.(draft.desired) ?? [])]);
    for (const one of names) if (one !== '') append(index, one, draft);
  }
  return index;
}

function parentOf(draft: Draft, index: Index): Draft | undefined {
  const order = draft.resource?.order;
  if (order?.parent !== undefined) return index.get(order.parent(draft.desired))?.find((other) => other !== draft);
  const segments = (order?.name?.(draft.desired) ?? '').split('/');
  for (let length = segments.length - 1; length > 1; length -= 1) {
    const parent = index
      .get(segments.slice(0, length).join('/'))
      ?.find(({ spec }) => spec.service === draft.spec.service);
    if (parent !== undefined) return parent;
  }
  return undefined;
}

function usedBy<T>({ resource, desired }: Named, index: Index<T>): readonly T[] {
  const order = resource?.order;
  const api = order?.api === undefined ? [] : [`projects/${order.project?.(desired)}/services/${order.api}`];
  const texts = [...api, ...(order?.references?.(desired) ?? [])];
  return texts.flatMap((text) => index.get(text) ?? index.get(relativeName(text)) ?? []);
}

/** Takes scheme, host and version off a link or a full resource name. */
function relativeName(text: string): string {
  return text.replace(/^(?:(?:https:)?\/\/)?[\w.-]+\.googleapis\.com\/(?:(?:\w+\/)?(?:v\d\w*|beta)\/)?|^global\//, '');
}
