import type { Json, JsonObject } from '../../json.ts';
import type { LifecycleState, RpcStatus } from '../options.ts';

/** Everything the emulator remembers; plain JSON, because a state file carries it between processes. */
export interface WorldState {
  readonly format: 1;
  /** The source of numbers and etags; survives a reset, so that no id is reused. */
  counter: number;
  /** Microseconds since the epoch of the latest write; policy etags must rise. */
  lastMicros: number;
  organizations: Record<string, Organization>;
  folders: Record<string, Folder>;
  /** Keyed by project number. */
  projects: Record<string, Project>;
  /** `projects/NUMBER` for every project id ever used. */
  projectIds: Record<string, string>;
  billingAccounts: Record<string, BillingAccount>;
  /** Keyed by canonical resource name. */
  policies: Record<string, StoredPolicy>;
  liens: Record<string, Lien>;
  operations: Record<string, Operation>;
  knownServices: string[];
  /** The resources of all other APIs, by `//service/name`. */
  resources: Record<string, JsonObject>;
  /** The changes that have not spread yet in the realistic mode. `until` is in milliseconds since the epoch. */
  lags: Record<string, { readonly until: number }>;
  /** The latest writes, oldest first, by `w` and a rising number. */
  writes: Record<string, LoggedWrite>;
}

export type Table = Exclude<keyof WorldState, 'format' | 'counter' | 'lastMicros' | 'knownServices'>;

/** The entries that were added, changed or deleted since the last save. */
export type Changes = (readonly [Table, string])[] | 'all';

export interface Organization {
  readonly name: string;
  readonly displayName: string;
  readonly directoryCustomerId: string;
  readonly createTime: string;
  readonly updateTime: string;
  readonly etag: string;
}

export interface Folder {
  readonly name: string;
  parent: string;
  displayName: string;
  state: LifecycleState;
  readonly createTime: string;
  updateTime: string;
  deleteTime?: string;
  etag: string;
  /** The number of searches that will still miss this folder. */
  searchLag?: number;
}

export interface Project {
  /** `projects/NUMBER`. */
  readonly name: string;
  readonly projectId: string;
  parent?: string | undefined;
  displayName: string;
  labels: Readonly<Record<string, string>>;
  state: LifecycleState;
  readonly createTime: string;
  updateTime: string;
  deleteTime?: string;
  etag: string;
  /** `billingAccounts/X`, or empty. */
  billingAccountName: string;
  /** The account that the next `reads` reads of the link still show. */
  billingLag?: { readonly shown: string; reads: number };
  services: Record<string, ServiceState>;
  searchLag?: number;
}

export type EnabledState = 'ENABLED' | 'DISABLED';

/** A service that this project has enabled at least once. */
interface ServiceState {
  state: EnabledState;
  /** The stale state that the next `reads` reads return. */
  lag?: { readonly shown: EnabledState | undefined; reads: number };
}

export interface BillingAccount {
  readonly name: string;
  displayName: string;
  open: boolean;
  readonly parent: string;
  readonly masterBillingAccount: string;
  readonly projectCap?: number;
}

export interface StoredPolicy {
  readonly bindings: readonly Binding[];
  readonly auditConfigs: readonly JsonObject[];
  /** The time of the last write. The etag encodes it. */
  readonly micros: number;
}

export type Binding = {
  readonly role: string;
  readonly members: readonly string[];
  readonly condition?: JsonObject;
};

export type Lien = {
  readonly name: string;
  readonly parent: string;
  readonly restrictions: readonly string[];
  readonly reason: string;
  readonly origin: string;
  readonly createTime: string;
};

export interface Operation {
  readonly name: string;
  readonly service: string;
  /** Shown until done. */
  readonly pendingMetadata?: JsonObject;
  readonly doneMetadata?: JsonObject;
  pollsLeft: number;
  /** If given, polls count only from this time on, in milliseconds since the epoch. */
  readonly doneAt?: number;
  readonly response?: Json;
  readonly error?: RpcStatus;
  /** The id that the caller gave its request. */
  readonly requestId?: string;
  /** The resources that are locked while the operation runs: `projects/N/services/x`, `folders/N`. */
  readonly locks: readonly string[];
}

/** A write as the audit log and the asset search need it. */
export interface LoggedWrite {
  /** Milliseconds since the epoch. */
  readonly at: number;
  /** The caller, as an IAM member. */
  readonly by: string;
  readonly agent?: string | undefined;
  readonly service: string;
  /** `create`, `update`, `delete`, a custom method, or the name of an RPC. */
  readonly verb: string;
  readonly name: string;
  /** The project, folder, organisation or billing account whose log has it. */
  readonly container: string;
  /** Set for an operation: the gRPC code that it ends with. */
  readonly ends?: number | undefined;
  /** Set for a write of a policy: the grants that changed. */
  readonly deltas?: readonly JsonObject[] | undefined;
  /** The APIs of a batch. */
  readonly ids?: readonly string[] | undefined;
}

export function emptyState(): WorldState {
  return {
    format: 1,
    counter: 0,
    lastMicros: 0,
    organizations: {},
    folders: {},
    projects: {},
    projectIds: {},
    billingAccounts: {},
    policies: {},
    liens: {},
    operations: {},
    knownServices: [],
    resources: {},
    lags: {},
    writes: {},
  };
}

export function numberOf(project: Project): string {
  return project.name.slice('projects/'.length);
}

export function isEnabled(project: Project, service: string): boolean {
  return project.services[service]?.state === 'ENABLED';
}

export function isActive(resource: Folder | Project): boolean {
  return resource.state === 'ACTIVE';
}
