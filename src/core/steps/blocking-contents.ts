import { distinctHints, type Hint, joinHints } from '../command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../diagnostics.ts';

/** Something inside a resource, or using it, that makes the cloud refuse to delete that resource. */
export interface Occupant {
  readonly relation: 'contents' | 'user';
  /** The occupant's name in messages. */
  readonly name: string;
  /** The occupant's cloud id and URN, by which a plan finds the step that removes it. Null if no step can remove it. */
  readonly id: string | null;
  readonly urn: string | null;
  /** The kind that `id` belongs to. Default: that of the resource to delete. */
  readonly resourceType?: string;
  readonly remedy: Hint;
  /** The remedies of the other occupants would destroy it, so they are not shown. */
  readonly mustSurvive?: boolean;
}

/**
 * The errors for a delete that these `occupants` prevent: at most one `NOT_EMPTY`, which names the contents, and one
 * `IN_USE`, which names the users. A plan and a refused apply use the same words.
 */
export function occupiedBy(occupants: readonly Occupant[]): readonly Diagnostic[] {
  return [...Map.groupBy(occupants, ({ relation }) => relation)].map(([relation, group]) => {
    const names = shortList([...new Set(group.map(({ name }) => name))]);
    const precious = group.filter(({ mustSurvive }) => mustSurvive);
    const hint = joinHints(distinctHints((precious.length > 0 ? precious : group).map(({ remedy }) => remedy)), ' ');
    return relation === 'contents'
      ? diagnostic('NOT_EMPTY', `It can't be deleted while it contains ${names}.`, { hint })
      : diagnostic('IN_USE', `It can't be deleted while it is used by ${names}.`, { hint });
  });
}

/**
 * The error for a delete that is refused because the cloud itself still uses the resource, as Cloud Run holds a subnet.
 * The cloud lets go after hours or days, so the error is retryable.
 */
export function heldByCloud(detail: string, hint: Hint): Diagnostic {
  return diagnostic('IN_USE', detail, { hint, retryable: true });
}

export function isHeldByCloud({ code, retryable }: Diagnostic): boolean {
  return code === 'IN_USE' && retryable === true;
}
