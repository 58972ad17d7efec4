import type { Hint } from '../../core/command-hints.ts';
import type { Code } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { UnprotectOffer } from '../../core/steps/hold-reasons.ts';
import type { Phrase } from '../../core/steps/reason-phrases.ts';
import type { User } from '../uses/use-graph.ts';
import type { Protection } from './protection.ts';

/** The protection that keeps a resource, beyond its own `protect`. */
export type ProtectionObstacle =
  | { readonly sort: 'guard'; readonly guard: string; readonly isManaged: boolean; readonly needsRelease: boolean }
  /** The delete would take `other` along. */
  | { readonly sort: 'attached'; readonly other: Owned; readonly staysDeclared: boolean }
  | { readonly sort: 'content'; readonly other: Owned; readonly protection: Protection }
  /** `other` contains it. */
  | { readonly sort: 'lock'; readonly other: Owned; readonly protection: Protection }
  | { readonly sort: 'key' };

export type PlainObstacle = 'auto-delete' | 'mutual use' | 'other playbook' | 'contents in other playbook';
type Obstacle = ProtectionObstacle | PlainObstacle;

/** Why a resource is kept from deletion. */
export interface Reason {
  /**
   * The class of the reason. `shared` means that the resource stays only because another stack claims it, so this stack
   * may give up its own claim. A `holder` would take along a resource that stays.
   */
  readonly kind:
    | 'shared'
    | 'protected'
    | 'found'
    | 'declared'
    | 'undeletable'
    | 'contained'
    | 'part'
    | 'needed'
    | 'holder';
  /** The reason as data. The plan shows it as the step's `held`. */
  readonly why: Phrase;
  /** Set if applying `protect: false` to the resource would not get it deleted. plan/advice has the way past it. */
  readonly obstacle?: Obstacle;
  /** For `needed`: the resource that uses this one, unless that is a candidate too. */
  readonly user?: User | undefined;
  /** For a further `needed`: it holds only while the resource's account or container is kept. No edit of `user` ends it. */
  readonly isIndirect?: boolean;
  /** For `needed`: the resource whose open edit has a former value that needs this one. */
  readonly openEditOf?: User;
  /** For `protected`: the resource's own protection. */
  readonly protection?: Protection;
  /** For `contained`: the protected container. */
  readonly shield?: { readonly container: Owned; readonly protection: Protection };
  /** Reasons that would keep the resource once this one has ended. Only hints name them. */
  readonly further?: readonly Reason[];
  /** For a database or secret that a mistyped name may have left without a step: where to look. Hints start with it. */
  readonly nameToCheck?: Hint | undefined;
  /**
   * For hints: whether `unprotect` would free it by its own entry, by others' entries, or not at all. The plan prints
   * no block for a `withheld` entry, because a name may be mistyped.
   */
  readonly withConsent?:
    | { readonly kind: 'offered'; readonly offer: UnprotectOffer }
    | { readonly kind: 'withheld'; readonly offer: UnprotectOffer }
    | { readonly kind: 'follows' }
    | { readonly kind: 'follows_withheld' }
    | { readonly kind: 'stays'; readonly reason: Reason }
    | undefined;
}

/** The code of the diagnostic that has a reason's own hint. */
export function codeOf({ kind }: Reason): Code {
  if (kind === 'holder') return 'IN_USE';
  return kind === 'declared' ? 'OTHER_PLAYBOOK' : 'PROTECTED';
}
