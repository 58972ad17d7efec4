import type { Diagnostic } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import type { Claims, Leaving, OwnershipModel } from '../core/log/fold.ts';
import type { StackRow } from '../core/log/stack-rows.ts';

/** The writer of a row or holder of a lock. `--actor` overrides the user. */
export interface Actor {
  readonly user: string;
  readonly host: string;
}

export const OPERATIONS = ['create', 'update', 'move', 'undelete', 'delete'] as const;
export const STATUSES = ['done', 'failed', 'uncertain', 'pending', 'abandoned'] as const;

/** A request that is about to be sent. */
export interface IntentBody {
  readonly type: 'provider.intent';
  readonly address: string;
  readonly urn: string;
  readonly stack: string;
  readonly operation: (typeof OPERATIONS)[number];
  /** The nonce: 32 hex digits. */
  readonly operation_id: string;
  readonly digest: string | null;
  /** The update stops a running resource, so whoever resumes it has to start the resource. */
  readonly restarts?: true | undefined;
  /** The URNs or cloud ids of other resources that the request deletes, such as a machine's disks or old keys. */
  readonly also_deletes?: readonly string[] | undefined;
  /** The paths of the fields whose drift the request overwrites. A row may lack it. */
  readonly repairs?: readonly string[] | undefined;
  /** Enough to re-read the resource and record it after a crash. */
  readonly provider_fact: ProviderFact;
}

/** Closes an intent; `uncertain` and `pending` leave it open. */
export interface OutcomeBody {
  readonly type: 'provider.outcome';
  readonly intent_sequence: number;
  readonly status: (typeof STATUSES)[number];
  readonly code: string | null;
  readonly operation_name: string | null;
  /** The error that the cloud returned for an uncertain write: its code and usual cause. */
  readonly answer?: string | undefined;
}

export interface FactBody {
  readonly type: 'provider.fact';
  readonly provider_fact: ProviderFact;
}

export interface NoteBody {
  readonly type: 'log.note';
  readonly note: string;
  readonly detail: Readonly<Record<string, string | number | boolean>>;
}

/** A shared log's lock on stacks. Only `take` has the optional fields. */
export interface LeaseBody {
  readonly type: 'log.lease';
  readonly action: 'take' | 'renew' | 'release' | 'break';
  /** 12 hex digits. */
  readonly id: string;
  readonly stacks?: readonly string[];
  readonly ttl_ms?: number;
  readonly digest?: string | null;
}

export type RowBody = IntentBody | OutcomeBody | FactBody | NoteBody | LeaseBody | StackRow;

/**
 * The rows of an append, or a function that chooses them. The log calls the function once its `Follower` has had all
 * earlier rows, and lets no row in between. After a lost race it calls the function again, and the last result counts.
 */
export type Rows = readonly RowBody[] | (() => readonly RowBody[]);

export type RowItem =
  /** `dropped`: fields of another tool's `desired` that infra does not know. */
  | { readonly kind: 'fact'; readonly fact: ProviderFact; readonly dropped?: readonly string[] }
  | { readonly kind: 'intent'; readonly intent: IntentBody }
  | { readonly kind: 'outcome'; readonly outcome: OutcomeBody }
  | { readonly kind: 'stack'; readonly row: StackRow }
  /** A note, or an event without a fact. */
  | { readonly kind: 'nothing' };

/** A row that another writer appended after a read. */
export interface LaterRow {
  readonly sequence: number | null;
  /** Null: the row counts for every target. */
  readonly target: string | null;
  readonly item: RowItem;
}

/** Gets each row that other writers append after a read, once and in order, before the reader's own next append. */
export type Follower = (row: LaterRow) => void;

/** The fields that all rows of a run share. */
export interface RowContext {
  readonly execution_id: number;
  readonly actor: Actor;
  /** Version of infra. */
  readonly infra: string;
  /** `cloud`, `emulator` or an endpoint's origin. */
  readonly target: string;
}

/** A row as stored in the log. */
export interface LogRow {
  readonly global_sequence: number;
  readonly recorded_at: string;
  readonly prev: string;
  readonly hash: string;
}

/** An intent whose outcome is still unknown. */
export interface OpenIntent {
  readonly sequence: number;
  readonly intent: IntentBody;
  readonly target: string;
  /** In milliseconds. A recording may lack it. */
  readonly loggedAt?: number | null;
  /** A crash can separate a `done` outcome from its fact. This says which of the two the log has. */
  readonly recorded: 'outcome' | 'fact' | null;
  /** The cloud operation of a pending outcome. The next run resumes it. */
  readonly operationName: string | null;
  /** The cloud operation of an uncertain outcome. It may be looked up, but is never resumed. */
  readonly namedOperation: string | null;
  /** The `answer` of an uncertain outcome. */
  readonly answer?: string | undefined;
  /** Another run holds the lock or lease of the intent's stack, so only that run may settle the intent. */
  readonly isRunning?: true;
}

/** Times and claims of a URN in one log. Merging several logs needs them. */
export interface Mark extends Claims {
  /** When the current owner took it, in milliseconds. Null if unowned or unknown. */
  readonly ownedSince: number | null;
  /** The time of the fact that decides the URN's owner, in milliseconds. Null if unknown. */
  readonly decidedAt: number | null;
  /** When `protect` was last recorded. */
  readonly protectedAt: number | null;
  /** Whether a fact of this log gave the URN an owner. */
  readonly asserted: boolean;
  /** Whether ownership ended in this log, which overrides older logs. */
  readonly ended: boolean;
  /** Whether a stack created it in this log although others claimed it. Their claims may be in an older log. */
  readonly remade: boolean;
  /** Stacks that forgot the resource before this log knew an owner. An older log may name one of them as the owner. */
  readonly forgottenBy: readonly string[];
  /** The facts that gave up one stack's claim. That claim may be in an older log. */
  readonly left: readonly Leaving[];
  /** Former URNs. The resource inherits the protection of the first one that an older log knows. */
  readonly protectedLike: readonly string[];
}

export type Marks = ReadonlyMap<string, Mark>;

/** A confirmed plan under which steps of a playbook wrote facts. */
export interface LoggedApply {
  readonly stack: string;
  readonly playbook: string;
  readonly digest: string;
  /** The time of the last of those facts. */
  readonly recordedAt: string | null;
}

/** The result of reading the whole log. */
export interface LogState {
  readonly model: OwnershipModel;
  readonly openIntents: readonly OpenIntent[];
  /** The published outputs, and the values that stacks were applied with. */
  readonly stackRows: readonly StackRow[];
  /** All targets in the log, sorted, whichever one was read. */
  readonly targets: readonly string[];
  /**
   * The facts written under a digest. They prove which steps of that plan are done. Empty for a read-only log. If the
   * whole plan was applied anew, the facts from before that may be left out.
   */
  factsOf(digest: string): Promise<readonly ProviderFact[]>;
  /** `<sequence>:<hash>`; null while the log is empty. */
  readonly head: string | null;
  readonly diagnostics: readonly Diagnostic[];
  /** Times and claims per URN. Absent if the store does not track them. */
  readonly marks?: Marks;
  /** The last applies of each stack's playbooks, oldest first. Absent if the store does not track them. */
  readonly lastApplies?: readonly LoggedApply[];
}

/** The run that asks for a lock. A lease records it. */
export interface LockingRun {
  readonly context: RowContext;
  readonly digest: string | null;
  /** Ends the wait for another run's lease. */
  readonly stop: AbortSignal;
}

/** A resource that a step would delete. `id` is the cloud's, if the resource was read. */
export interface DeletionTarget {
  readonly urn: string;
  readonly id: string | null;
}

export interface HeldLocks {
  release(): Promise<void>;
  /** Where a release is an append, this saves a request. A failure is not thrown. */
  releaseWith?(last: readonly NoteBody[]): Promise<void>;
}

/** The append-only log. Reading never writes; appending is durable when it returns. */
export interface EventLog {
  /** As given by the caller, without secrets. */
  readonly url: string;
  readonly writable: boolean;
  /** Folds the log; `target` narrows it to rows of this target. Throws DiagnosticError (LOG_INVALID) on a broken line. */
  read(target: string, follower?: Follower): Promise<LogState>;
  /** Checks the chain; throws DiagnosticError (CHAIN_BROKEN) naming the first row that does not fit. */
  verify(): Promise<void>;
  /** Takes the locks of the stacks in sorted order; throws DiagnosticError (LOCK_HELD, LOCK_STALE) when one is held. */
  lock(stacks: readonly string[], timeoutMs: number, run?: LockingRun): Promise<HeldLocks>;
  /** Appends rows in one go, fsynced; returns them with sequence and hash. Throws DiagnosticError (LOG_WRITE). */
  append(context: RowContext, rows: Rows): Promise<readonly LogRow[]>;
  head(): Promise<string | null>;
  /** Whether a run holds the lock of any stack, also of one that has no row yet. */
  isLocked?(): Promise<boolean>;
  /** Whether deleting this resource would delete rows of the log. */
  isStoredIn?(resource: DeletionTarget): Promise<boolean>;
}
