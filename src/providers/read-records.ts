// The arguments and results of a `ReadSession`.

import type { FieldDiff, FieldHistory } from '../core/changes/change.ts';
import type { Diagnostic } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import type { OwnershipModel } from '../core/log/fold.ts';
import type { Declaration } from '../core/steps/action-spec.ts';
import type { Json, ValueObject } from '../core/values/value.ts';

/** A declaration with the desired values that are known so far. */
export interface Target {
  readonly declaration: Declaration;
  readonly desired: ValueObject;
  /** The id in the log, which finds the resource even after a rename. */
  readonly resourceId: string | null;
  /** Addresses of dependencies that are yet to be created, and so have no contents. */
  readonly pending: ReadonlySet<string>;
  /**
   * What follows from the read:
   * - `enforce`: an apply would create the resource if it is absent, and nothing else follows from its absence.
   * - `adopt`: the step accepts the live resource as it is, and writes nothing.
   * - `delete`: the resource is to be deleted.
   * - `compare`: any other read, as for a report or just before a write.
   */
  readonly purpose: 'enforce' | 'adopt' | 'delete' | 'compare';
  /** Null unless a plan is asking: the reads around a write, a rollback and a recovery have none. */
  readonly plan: AskingPlan | null;
  /** Null if the log has an outcome for every write of the resource, or if the read disregards the open one. */
  readonly interrupted: InterruptedWrite | null;
  /** Read the resource itself: no other step would share a list, or a write is about to rely on the response. */
  readonly readsAlone?: boolean | undefined;
  /** For the read before a write: the resource as the plan found it. What has not changed needs no second check. */
  readonly readByPlan?: Json | undefined;
  /**
   * All the declarations that the session will read, in one shared array. With many in one parent, a list is cheaper
   * than single reads.
   */
  readonly peers?: readonly Declaration[] | undefined;
  /** The last desired state, if the log owns the resource. */
  readonly recorded?: Json | undefined;
  readonly history?: FieldHistory | undefined;
  /** Drift, an adoption or a first baseline needs the undeclared fields, even where they take a read of their own. */
  readonly checksUndeclared?: boolean | undefined;
  /** `desired` has the values of an apply that has succeeded, so each one-time command among them has run. */
  readonly isApplied?: boolean | undefined;
  /** Accepts the changed values of variables and arguments that need no hiding. A plan has none: its digest covers them. */
  readonly mayShow?: ((text: string) => boolean) | undefined;
  /**
   * The desired values of the grants and list elements that a stack owns or the playbook declares. `former` asks for
   * those that the log records as deleted or given up.
   */
  readonly entries?: ((sort?: 'former') => readonly ValueObject[]) | undefined;
  /** The live entries of the resource's access list that other steps declare. An update keeps them. */
  readonly sparedEntries?: { readonly list: string; readonly entries: readonly Json[] } | undefined;
  /** The id that the resource had when the log recorded its deletion. */
  readonly deletedId?: string | undefined;
  /** The URNs that the log has for a cloud id. */
  readonly urnsOf?: ((id: string) => readonly string[]) | undefined;
  /** The URNs of the resources of the step's stack. They tell where the users of its resource may lie. */
  readonly stackUrns?: (() => readonly string[]) | undefined;
  /** This run makes a key whose secret the step stores. So the step writes, whatever is live. */
  readonly storesNewKey?: boolean | undefined;
  /**
   * The resource may hold an earlier secret version of the same name as the declared one, so it must get that again.
   * Has their creation times, as far as they are known.
   */
  readonly remadeVersion?: FieldDiff | undefined;
  /** The resource is a built-in part that has never got its step's write-only values. So the step sends them. */
  readonly isUnwrittenPart?: boolean | undefined;
  /**
   * How to judge a declared empty value that the resource lacks, and that the log says nothing about. It is `unsent` if
   * the resource was there before its step, and was sent if a step has `created` it. `exec` leaves them `untracked`.
   */
  readonly emptyValues?: 'unsent' | 'created' | 'untracked' | undefined;
  /** The ensure steps that this one depends on, as they were planned. */
  readonly dependencies?: (() => readonly Dependency[]) | undefined;
}

/** The plan that a read belongs to. */
interface AskingPlan {
  /** The ownership model of all stacks. */
  readonly logged: OwnershipModel;
  /** The kind of the plan's step for the owned resource of a cloud id. A prune counts. */
  stepFor(id: string): Declaration['action']['kind'] | undefined;
  /** Whether infra.yaml lists the stack, by name or by pattern. */
  isListed(stack: string): boolean;
}

/** An earlier run's write whose intent is still open. */
export interface InterruptedWrite {
  /** The fact that a create or an update intended. A delete has none. */
  readonly fact?: ProviderFact | undefined;
  /** When the intent was logged, in milliseconds. */
  readonly loggedAt?: number | undefined;
  /** The write was to stop the resource and start it again. */
  readonly wasRestarting?: boolean | undefined;
  /** The operation of a create. Until it is done, the resource counts as absent. */
  readonly pendingCreate?: string | null | undefined;
  /** The state of the write's operation, if the provider can ask for it. */
  readonly operationState?: OperationState | null | undefined;
}

/** With fewer declared resources, only a resource's own read shows that it is absent. */
export const FEWEST_FOR_ABSENCE = 8;

export type OperationState = 'running' | 'succeeded' | 'failed';

export interface Dependency {
  readonly address: string;
  readonly desired: ValueObject;
  /** Its last desired state, or null. */
  readonly recorded: Json;
  /** Its live resource before the run, or null. */
  readonly resource: Json;
  /** The keys of `desired` that the run sends. */
  readonly writes: readonly string[];
}

export type Resolution =
  { readonly kind: 'resolved'; readonly desired: ValueObject } | { readonly kind: 'failed'; readonly why: Diagnostic };

export type ReadResult =
  { readonly kind: 'done'; readonly resource: Json } | { readonly kind: 'failed'; readonly why: Diagnostic };
