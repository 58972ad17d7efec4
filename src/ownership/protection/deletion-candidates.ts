// What a way of deleting tells the planner of deletions: its candidates, and all that stays.
import type { Owned } from '../../core/log/fold.ts';
import type { Phrase } from '../../core/steps/reason-phrases.ts';
import type { Ownership, Placed, ResourceKey } from '../identity/resource-index.ts';
import type { Containment } from '../uses/containment.ts';
import type { UseGraph, User } from '../uses/use-graph.ts';
import type { Way } from './deletion-waivers.ts';
import type { LiveResources } from './live-protection.ts';

/** A resource that the run deletes, unless a rule keeps it. */
export interface Candidate {
  readonly owned: Owned;
  /** The resource's name in messages and in the order: its step's address, or its URN if it has no step. */
  readonly name: string;
  /** Undefined for a resource that no playbook declares any more. */
  readonly step?: CandidateStep | undefined;
  /** A playbook of its stack lists it under `unprotect`. consent.ts decides whether that counts. */
  readonly isListed?: boolean | undefined;
  /** The run is the prune or destroy of a NoETL playbook, and that playbook has declared the resource. */
  readonly isOfNoetl?: boolean | undefined;
  /** This prune would destroy a value's only copy, or an edited queue's messages. So it is protected like data. */
  readonly needsConsent?: boolean | undefined;
  /** For a database or table: its parent, if the stack still declares that and only the cloud's own protection is on. */
  readonly guardedParent?: Owned | undefined;
  /** The resource's owner is another stack than the step's. */
  readonly isForeign?: boolean;
  /** The step's stack has already given up its claim, and another stack still owns the resource. */
  readonly isLeft?: boolean;
  /** Why the resource can't be deleted at all. Undefined if it can be deleted. */
  readonly whyUndeletable?: Phrase | undefined;
}

/** What a candidate's step says, in addition to the candidate's facts. */
export interface CandidateStep {
  readonly protect: boolean | null;
  readonly hasOwnRelease?: boolean | undefined;
  /** For a delete step, whose resource the log may lack: the owned resources that it is a part of. */
  readonly enclosing?: readonly Owned[];
  readonly isAuthoritative?: boolean;
  /** The owned resources that the step needs. */
  readonly needs?: readonly ResourceKey[];
  /** The resources of the steps that it lies in, if the stack owns them or has owned them. */
  readonly containers?: readonly Container[];
}

/** A resource whose delete, in this run or an earlier one, may take its contents along. */
export interface Container extends Pick<Owned, 'urn' | 'provider' | 'resourceType' | 'resourceId'> {
  readonly name: string;
}

/** A resource that stays. It keeps what it uses, with the reason "needed by <name>". */
export interface Keeper {
  /**
   * - `declared`: as it will be after the apply.
   * - `outdated`: as it is now. It lags behind its step, and this run does not update it.
   * - `pinned`: its earlier revisions, if one has traffic.
   * - `kept`: a candidate that stays.
   * - `logged`: any other resource in the log, by its fact.
   */
  readonly standing: 'declared' | 'outdated' | 'pinned' | 'kept' | 'logged';
  readonly resource: User;
  readonly name: Phrase;
  /** The address of its step, if a playbook of the run has one. */
  readonly address?: string;
}

/** Edges that no value shows, from something that may be no resource yet: a deferred stack, or an uncertain write. */
export interface Dependant {
  readonly name: Phrase;
  readonly needs: readonly ResourceKey[];
}

/** An owned resource that a destroy leaves behind, because the destroy has no step for it. */
export interface Leftover extends Dependant {
  readonly resource: Placed;
  /** The candidates that the cloud refuses to delete while this leftover exists. */
  readonly blocks: readonly ResourceKey[];
}

export interface Staying {
  /** The resources that a playbook declares, as they will be after the apply. */
  readonly declared?: readonly Placed[];
  /** The undeclared resources that the run leaves out. */
  readonly excluded?: readonly Placed[];
  /** Says why the `excluded` resources stay, if `--exclude` is not the only cause. */
  readonly whyExcluded?: 'user_not_pruned';
  /** The URNs of the resources that the run updates or replaces. Their facts no longer say what they use. */
  readonly updated?: ReadonlySet<string | null>;
  /** The resources of which the run knows more than their facts. */
  readonly keepers?: readonly Keeper[];
  readonly users?: readonly Dependant[];
  /** A leftover keeps nothing if it is deleted together with its container, unless another playbook declares it. */
  readonly leftovers?: readonly Leftover[];
  /** By cloud id, the resources that a candidate would take along although a step declares them. */
  readonly declaredAlong?: ReadonlyMap<string, Phrase> | undefined;
  /** Says why a resource stays for another playbook of the stack. Undefined if it does not. */
  readonly elsewhere?: ((resource: Placed) => Phrase | undefined) | undefined;
}

/** A step of the playbook that takes a resource out of its container, by a move or by a delete. */
export interface Leaving {
  readonly name: string;
  readonly isDelete: boolean;
}

export interface Deletion {
  readonly way: Way;
  readonly ownership: Ownership;
  readonly graph: UseGraph;
  readonly candidates: readonly Candidate[];
  readonly staying?: Staying;
  readonly leaving?: ReadonlyMap<ResourceKey, Leaving>;
  readonly live?: LiveResources;
  /** The owned resources that earlier reads of this plan have shown to be gone. */
  readonly absent?: ReadonlySet<ResourceKey>;
  /** What becomes of a resource that the stack only found: it is kept, or deleted, or the stack gives up its claim. */
  readonly found?: 'keep' | 'delete' | 'release';
  /** Set for the prune of an apply: see revocable-access.ts. A destroy revokes nothing early. */
  readonly revokesAccess?: boolean;
}

/** A deletion, with the relations between its resources that the rules ask for. */
export interface Related extends Deletion {
  /** The `leaving` resources count as having no containers. */
  readonly containment: Containment;
}
