import type { JsonObject } from '../json.ts';

export type LifecycleState = 'ACTIVE' | 'DELETE_REQUESTED';

export interface OrganizationSeed {
  /** Digits only. */
  readonly id: string;
  readonly displayName: string;
  readonly directoryCustomerId?: string;
}

export interface FolderSeed {
  /** Digits only. */
  readonly id: string;
  readonly displayName: string;
  /** `organizations/N` or `folders/N`. */
  readonly parent: string;
  readonly state?: LifecycleState;
}

export interface ProjectSeed {
  readonly projectId: string;
  /** The project number; allocated when absent. */
  readonly number?: string;
  readonly displayName?: string;
  readonly parent?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly state?: LifecycleState;
  /** `billingAccounts/X`. */
  readonly billingAccountName?: string;
  readonly services?: readonly string[];
  /** It also has the APIs that the console and gcloud enable in a new project. Google's API itself enables none. */
  readonly defaultApis?: boolean;
}

export interface BillingAccountSeed {
  /** `XXXXXX-XXXXXX-XXXXXX`. */
  readonly id: string;
  readonly displayName?: string;
  /** True when absent. */
  readonly open?: boolean;
  readonly parent?: string;
  readonly masterBillingAccount?: string;
  /** The most projects that may be linked. Default: the knob `billingProjectCap`. */
  readonly projectCap?: number;
}

export interface PolicySeed {
  /** `organizations/N`, `folders/N`, `projects/ID-or-NUMBER`, `billingAccounts/X`, or a key of `resources`. */
  readonly resource: string;
  /** `{bindings, auditConfigs?}`; stored as given, unchecked. */
  readonly policy: JsonObject;
}

export interface EmulatorSeed {
  readonly organizations?: readonly OrganizationSeed[];
  readonly billingAccounts?: readonly BillingAccountSeed[];
  readonly folders?: readonly FolderSeed[];
  readonly projects?: readonly ProjectSeed[];
  readonly policies?: readonly PolicySeed[];
  /** The resources of all other APIs, by `//service/name`. They are stored as given, with their output fields. */
  readonly resources?: Readonly<Record<string, JsonObject>>;
  /** Services that exist in addition to Google's. */
  readonly knownServices?: readonly string[];
}

/** Behaviours of the real services that vary or could not be verified, and limits worth lowering in a test. */
export const KNOBS = {
  /** Google's delays, quotas and organisation policies. It also sets the knobs of `REALISTIC_KNOBS`. */
  realistic: 'boolean',
  /** With `realistic`: how long a new grant has no effect. */
  grantSeconds: 'number',
  /** With `realistic`: how long a resource stays in its state of progress after the operation has ended. */
  readySeconds: 'number',
  /** With `realistic`: how long a new service account is unknown. Reads find it after half of that. */
  accountSeconds: 'number',
  /** With `realistic`: how long Monitoring does not find a new log-based metric. */
  metricSeconds: 'number',
  /** With `realistic`: how long an API is refused after the operation that enabled it. */
  apiSeconds: 'number',
  /** With `realistic`: how long an API's agent lacks its role after that operation. */
  agentSeconds: 'number',
  /** With `realistic`: a project's first private connection fails inside its operation, with code 16. */
  firstConnectionFails: 'boolean',
  /** With `realistic`: how long the sessions of a Cloud Run service outlive it. 0: it opens none. */
  sessionSeconds: 'number',
  /** With `realistic`: how long Cloud Run keeps its address in a subnet that it has left. 0: it reserves none. */
  subnetHoldSeconds: 'number',
  /** With `realistic`: how long a deleted Cloud SQL instance keeps its private connection in use. */
  connectionHoldSeconds: 'number',
  /** How long the asset search misses a new resource. */
  assetSeconds: 'number',
  /** With `realistic`: a project's SSD and balanced disks in one region. */
  diskQuotaGb: 'number',
  /** Refuse a call whose quota project lacks the API, or whose caller may not use that project. */
  enforceQuotaProject: 'boolean',
  /** Application kinds get more of Google's refusals and additions. See docs/maintainers/realistic-emulator.md. */
  strictWorkloads: 'boolean',
  /** A resource needs its API enabled in its project, and its parent and network to exist. */
  strictResources: 'boolean',
  /** Projects that one billing account may pay for. */
  billingProjectCap: 'number',
  /** Project creations beyond this many projects (deleted ones included) end in an operation error. */
  projectQuota: 'number',
  /** batchEnable refuses a list of one. */
  rejectSingleBatchEnable: 'boolean',
  /** Disabling a service that is not enabled fails instead of returning the no-op operation. */
  strictDisable: 'boolean',
  /** `projects/ID/services/NAME` entries that `checkIfServiceHasUsage: CHECK` refuses to disable. */
  servicesInUse: 'texts',
  /** Members (`serviceAccount:x@y`) that do not exist, so that a policy naming one is refused. */
  missingMembers: 'texts',
  /** Pairs `alias@y=primary@y`. Policies and datasets store the primary address in place of the alias. */
  addressAliases: 'texts',
  /** Roles that no policy may grant. */
  unknownRoles: 'texts',
  /** Services of Google's form that no project can enable. */
  unknownServices: 'texts',
  rejectEmptyProjectPolicy: 'boolean',
  /** The number of searches that miss a new or changed folder or project. */
  searchLagReads: 'number',
  /** The number of reads of a changed billing link that still show the previous account. */
  billingLagReads: 'number',
  /** The number of reads after an enable or disable that still show the previous state. */
  serviceLagReads: 'number',
  caseInsensitiveFolderNames: 'boolean',
  deletedFoldersBlockNames: 'boolean',
  /** 10 when absent. */
  folderDepth: 'number',
  /** 300 when absent. */
  folderFanOut: 'number',
} as const;

type KnobValues = { boolean: boolean; number: number; texts: readonly string[] };
export type EmulatorKnobs = { readonly [Name in keyof typeof KNOBS]?: KnobValues[(typeof KNOBS)[Name]] };

/** The knobs that `realistic` sets, unless they are given. */
export const REALISTIC_KNOBS = {
  strictResources: true,
  strictWorkloads: true,
  enforceQuotaProject: true,
  billingProjectCap: 5,
  diskQuotaGb: 250,
  apiSeconds: 60,
  agentSeconds: 180,
  accountSeconds: 120,
  grantSeconds: 120,
  metricSeconds: 120,
  assetSeconds: 120,
  firstConnectionFails: true,
  sessionSeconds: 30,
  subnetHoldSeconds: 2 * 3600,
  connectionHoldSeconds: 4 * 86_400,
} as const satisfies EmulatorKnobs;

/** The identity behind a bearer token. */
export interface Principal {
  /** An IAM member, such as `user:viewer@example.com`. */
  readonly name: string;
  /** Permissions everywhere; a trailing `*` matches a prefix. */
  readonly permissions: readonly string[] | '*';
  /** Exceptions to `permissions` and `resources`. A role in an IAM policy can still give them. */
  readonly lacks?: readonly string[];
  /** Permissions on a resource and all below it, instead of `permissions`. */
  readonly resources?: Readonly<Record<string, readonly string[] | '*'>>;
  /** Resources (exact names; projects by id or number) that this principal has no permission on at all. */
  readonly hidden?: readonly string[];
  /** The token is from `gcloud auth application-default login`, so some APIs need a quota project. */
  readonly login?: boolean;
}

/** google.rpc.Status, as an operation carries it: `code` is the gRPC number. */
export type RpcStatus = {
  readonly code: number;
  readonly message: string;
  readonly details?: readonly JsonObject[];
};

export type FaultAction =
  /** A response instead of handling the request: an object or list goes out as JSON, a string as HTML. */
  | {
      readonly kind: 'respond';
      readonly status: number;
      readonly body?: unknown;
      readonly headers?: Readonly<Record<string, string>>;
    }
  /** The socket is destroyed before the request is handled. */
  | { readonly kind: 'reset' }
  /** The request is handled, then the socket is destroyed: a lost response. */
  | { readonly kind: 'resetAfter' }
  /** Not handled, and no response is sent; the socket stays open until the emulator closes. */
  | { readonly kind: 'hang' }
  /** Handled, but no response is sent. */
  | { readonly kind: 'hangAfter' }
  /** Handled; half the body goes out, then the socket is destroyed. */
  | { readonly kind: 'truncate' }
  /** Handled after a wait; combines with any other fault. */
  | { readonly kind: 'delay'; readonly delayMs: number }
  /** The write's operation ends in this error and changes nothing. */
  | { readonly kind: 'lroError'; readonly error: RpcStatus }
  /**
   * A stored resource is created or updated, and left in its service's failed state; the operation ends in this error.
   * For a delete, a project, a folder or an API, it is `lroError`.
   */
  | { readonly kind: 'lroErrorAfter'; readonly error: RpcStatus };

export interface Fault {
  /** Any method when absent. */
  readonly method?: string;
  /** Source of a regular expression, searched in the path with its query; any when absent. */
  readonly path?: string;
  /** The first matching request to affect, counted from 1. */
  readonly nth?: number;
  /** The number of matching requests to affect. Default: 1 if `nth` is given, else all. */
  readonly times?: number;
  readonly action: FaultAction;
}

export interface RecordedRequest {
  readonly method: string;
  /** The request's path, without its query. */
  readonly path: string;
  readonly query: Readonly<Record<string, readonly string[]>>;
  /** Parsed JSON, the raw text when it is not JSON, undefined when empty. */
  readonly body: unknown;
  /** 0 until the response is sent. */
  status: number;
  readonly headers: {
    readonly authorized: boolean;
    /** First 12 hex digits of the SHA-256 of the Authorization header. */
    readonly authorizationDigest: string | undefined;
    readonly 'x-goog-user-project': string | undefined;
    readonly 'user-agent': string | undefined;
  };
}
