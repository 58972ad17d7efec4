import type { Diagnostic } from '../../../core/diagnostics.ts';
import { hostOfService } from '../../../core/steps/service-short-names.ts';
import type { ByteParts } from '../../../core/values/bytes.ts';
import type { Json, JsonObject } from '../../../core/values/value.ts';
import type { EarlyRequest } from '../../kit/prefetched-responses.ts';

/** A short name from `core/steps/service-short-names.ts`, or a host such as `pubsub.googleapis.com`. */
export type GoogleService = string;

/** The API that a service belongs to: `aiplatform` for `europe-west1-aiplatform.googleapis.com`. */
export function apiAt(service: GoogleService): string {
  return hostOfService(service).replace(/\..*/, '').replace(/.*-/, '');
}

/** Requests in flight to one API, unless `parallelism` is set or a rate limit has lowered the number. */
export const MOST_AT_ONCE = 50;

/**
 * When a call may be resent. `read` and `idempotent`: after a lost response or a conflict. `decided`: after a lost
 * response only, because it is based on a read. `once`: never after a lost response; the caller reads and decides.
 */
export type Repeatability = 'read' | 'idempotent' | 'decided' | 'once';

export interface ApiCall {
  readonly service: GoogleService;
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Below the service's base URL, slashes kept, each segment already encoded: `projects/p1:move`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string | readonly string[]>> | undefined;
  readonly body?: Json | undefined;
  /** Bytes to send instead of a JSON body. */
  readonly media?: { readonly type: string; readonly bytes: ByteParts };
  /** An etag, for APIs that take it in the If-Match header. */
  readonly ifMatch?: string;
  readonly repeatability: Repeatability;
  /** Other calls can stand in for this one, so a failure is not retried. A rate limit is still waited out. */
  readonly hasFallback?: boolean;
  /** Leave x-goog-user-project out (calls on a project created in this run). */
  readonly omitQuotaProject?: boolean;
  readonly signal?: AbortSignal | undefined;
  /** The call is a read made ahead. Its drop ends the call, beside the client's own signal. */
  readonly early?: EarlyRequest;
  /** Milliseconds for the call with all its retries. The default, 120,000, leaves out the waits for a rate limit. */
  readonly budgetMs?: number | undefined;
  readonly renew?: Renew | undefined;
}

/**
 * Called after each wait before a write is sent again. Returns the request as built from a new read, or why it must not
 * be sent any more.
 */
export type Renew = () => Promise<ApiRequest | Diagnostic>;

/** A request that a kind asks for. The provider sends it and the plan shows it. */
export interface ApiRequest extends Pick<ApiCall, 'ifMatch'> {
  readonly service: GoogleService;
  readonly method: ApiCall['method'];
  /** Below the service's base URL, with encoded segments. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string | readonly string[]>>;
  readonly body?: Json;
  /** Enters the digest in place of the request, to keep etags and other people's data out of it. */
  readonly logical?: Json;
  /** Only in a plan: see `PlannedRequest.repeats`. */
  readonly repeats?: readonly Pick<ApiRequest, 'service' | 'method' | 'path' | 'query' | 'body'>[];
  /**
   * Only in a plan: the query parameters and body members, by dotted path, that are neither the resource's name nor its
   * planned fields. Default: the whole query.
   */
  readonly added?: Readonly<Record<string, Json>>;
  /** The service that has the request's operation. Default: `service`. */
  readonly polledAt?: GoogleService;
}

/**
 * Whom a refusal is about. Only one about the `resource` can mean that it is absent, or that a list is empty. The
 * `caller` has a bad token, is over a rate limit or outside a perimeter. Its `quota project` lacks the API, or can't be
 * used.
 */
export type Concern = 'caller' | 'quota project' | 'resource';

/** A decoded refusal of the API. */
export interface ApiFailure {
  readonly concerns: Concern;
  /** HTTP status; for an operation's error the status its gRPC code maps to. */
  readonly status: number;
  /** Canonical status: PERMISSION_DENIED, ABORTED, ...; null where the body is not Google's. */
  readonly canonical: string | null;
  /** ErrorInfo.reason, null where there is none. */
  readonly reason: string | null;
  /** The reason in the older form, `errors[0].reason`: `operationInProgress`. */
  readonly legacyReason?: string;
  /** Google accepted the request, and its operation failed. */
  readonly isOfOperation?: boolean;
  readonly message: string;
  readonly metadata: Readonly<Record<string, string>>;
  /** PreconditionFailure and QuotaFailure violations. */
  readonly violations: readonly { readonly type: string; readonly subject: string; readonly description: string }[];
  /** The wait that RetryInfo or Retry-After asks for, else 0. */
  readonly retryDelayMs: number;
  /** The caller adds the step's address. */
  readonly diagnostic: Diagnostic;
}

export type ApiResult =
  | { readonly kind: 'ok'; readonly body: JsonObject }
  | { readonly kind: 'refused'; readonly failure: ApiFailure }
  /** The request was sent, but no complete response came. The outcome of a `once` or `idempotent` call is unknown. */
  | { readonly kind: 'lost'; readonly diagnostic: Diagnostic; readonly isErrorPage?: boolean }
  /** Nothing was sent: no connection, no token, a refused target, aborted before sending. */
  | { readonly kind: 'unsent'; readonly diagnostic: Diagnostic };

export interface GoogleClient {
  call(call: ApiCall): Promise<ApiResult>;
  /** The requests that an API may have in flight now, by the name that `apiAt` gives. A rate limit lowers the number. */
  shareOf?(api: string): number;
  /** Whether the responses come from an emulator whose changes take effect at once. */
  isInstant?(): boolean;
  close(): Promise<void>;
}
