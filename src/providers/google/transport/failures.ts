import { type Code, diagnostic } from '../../../core/diagnostics.ts';
import { lastKey } from '../../../core/text/last-part.ts';
import { isJsonObject, type Json, type JsonObject, mapAt, textAt } from '../../../core/values/value.ts';
import type { ApiFailure, GoogleService } from './client.ts';
import type { Details, FailureSource } from './failure-details.ts';
import { meaningOf } from './failure-table.ts';
import { concernOf } from './refusal-subject.ts';
import { vendorText } from './scrub-error-text.ts';

export interface FailureContext extends FailureSource {
  /** Redacted from Google's messages. */
  readonly secrets: readonly string[];
  /** The pause that the response's Retry-After header asks for. */
  readonly retryAfterMs?: number;
}

const MAX_DETAILS = 20;
const MAX_VIOLATIONS = 20;
const MAX_METADATA = 40;
const MAX_PART = 300;

const RETRYABLE: readonly Code[] = ['CONFLICT', 'THROTTLED', 'TIMEOUT', 'UNAVAILABLE'];

/** The canonical name and HTTP status of each gRPC code (google/rpc/code.proto). */
const GRPC: Readonly<Record<number, readonly [string, number]>> = {
  1: ['CANCELLED', 499],
  2: ['UNKNOWN', 500],
  3: ['INVALID_ARGUMENT', 400],
  4: ['DEADLINE_EXCEEDED', 504],
  5: ['NOT_FOUND', 404],
  6: ['ALREADY_EXISTS', 409],
  7: ['PERMISSION_DENIED', 403],
  8: ['RESOURCE_EXHAUSTED', 429],
  9: ['FAILED_PRECONDITION', 400],
  10: ['ABORTED', 409],
  11: ['OUT_OF_RANGE', 400],
  12: ['UNIMPLEMENTED', 501],
  13: ['INTERNAL', 500],
  14: ['UNAVAILABLE', 503],
  15: ['DATA_LOSS', 500],
  16: ['UNAUTHENTICATED', 401],
};

/** Null unless the body is Google's error envelope. */
export function decodeFailure(status: number, body: unknown, context: FailureContext): ApiFailure | null {
  const error = isJsonObject(body) ? body['error'] : null;
  if (!isJsonObject(error) || !hasCodeOrMessage(error)) return null;
  // Compute and Cloud Storage name a rate limit in an older form, and return it with 403.
  const { errors } = error;
  const isLimited = Array.isArray(errors) && errors.some((one) => /^(userR|r)ateLimitExceeded$/.test(one?.reason));
  const details = isLimited ? [{ '@type': 'google.rpc.ErrorInfo', reason: 'RATE_LIMIT_EXCEEDED' }] : [];
  return failureOf(status, { details, ...error }, context);
}

/** Decodes an operation's error, which has a gRPC code in place of an HTTP status. */
export function failureOfOperationError(service: GoogleService, error: JsonObject): ApiFailure {
  const [status, http] = GRPC[typeof error['code'] === 'number' ? error['code'] : 0] ?? ['UNKNOWN', 500];
  const given = hasCodeOrMessage(error) ? error : { message: 'the operation failed without saying why' };
  return failureOf(http, { ...given, status }, { service, call: null, quotaProject: null, secrets: [] });
}

function hasCodeOrMessage(error: JsonObject): boolean {
  return (Number.isFinite(error['code']) && error['code'] !== 0) || textAt(error, 'message') !== '';
}

/** Decodes a google.rpc.Status. Any member of it may be missing or malformed. */
export function failureOf(status: number, error: JsonObject, context: FailureContext): ApiFailure {
  const { secrets, retryAfterMs = 0, ...source } = context;
  const show = (text: unknown) => (typeof text === 'string' ? vendorText(text, secrets, MAX_PART) : '');
  const entries = (Array.isArray(error['details']) ? error['details'] : []).filter(isJsonObject).slice(0, MAX_DETAILS);
  const entryOf = (type: string) => entries.find((entry) => typeOf(entry) === type);
  const info = entryOf('ErrorInfo') ?? {};
  const metadata = Object.entries(mapAt(info, 'metadata')).slice(0, MAX_METADATA);
  const retrySeconds = /^(\d{1,9}(?:\.\d{1,9})?)s$/.exec(textAt(entryOf('RetryInfo') ?? {}, 'retryDelay'))?.[1];
  const parsed = {
    status,
    canonical: /^[A-Z_]{2,40}$/.exec(textAt(error, 'status'))?.[0] ?? null,
    reason: show(info['reason']) || null,
    legacyReason: show(objectsIn(error['errors'])[0]?.['reason']),
    isOfOperation: source.call === null,
    message: vendorText(textAt(error, 'message'), secrets),
    metadata: Object.fromEntries(metadata.map(([key, value]) => [show(key), show(value)])),
    violations: entries.flatMap((entry) => violationsIn(entry, show)).slice(0, MAX_VIOLATIONS),
    retryDelayMs: Math.max(Number(retrySeconds ?? 0) * 1000, retryAfterMs),
  };
  const fields = entries
    .flatMap(({ fieldViolations }) => objectsIn(fieldViolations))
    .slice(0, MAX_VIOLATIONS)
    .map(({ field, description }) => `${show(field)}: ${show(description)}`);
  const hasQuotaFailure = entryOf('QuotaFailure') !== undefined;
  return { ...explain({ fields, hasQuotaFailure, ...parsed, ...source }), ...parsed };
}

/** Judges a refusal that names a project again, once `source` has the number of the call's own project. */
export function reconsidered(failure: ApiFailure, source: FailureSource): ApiFailure {
  return { ...failure, ...explain({ fields: [], hasQuotaFailure: false, ...failure, ...source }) };
}

function typeOf(entry: JsonObject): string | undefined {
  return lastKey(textAt(entry, '@type'));
}

function objectsIn(list: Json | undefined): readonly JsonObject[] {
  return Array.isArray(list) && list.every(isJsonObject) ? list : [];
}

function violationsIn(entry: JsonObject, show: (text: unknown) => string): ApiFailure['violations'] {
  if (typeOf(entry) === 'ProjectIamPolicyError')
    return [{ type: show(entry['type']), subject: show(entry['member']), description: show(entry['role']) }];
  return objectsIn(entry['violations']).map(({ type, subject, description }) => ({
    type: show(type) || (typeOf(entry) === 'QuotaFailure' ? 'QUOTA' : ''),
    subject: show(subject),
    description: show(description),
  }));
}

/**
 * Quotes the violations, because Google's message alone is often just "Precondition check failed." That of billing is
 * only a query with the project and its APIs, which the cause names.
 */
function explain(details: Details): Pick<ApiFailure, 'diagnostic' | 'concerns'> {
  const { code, cause, hint = null } = meaningOf(details);
  const head = [details.canonical ?? `HTTP ${details.status}`, details.reason].filter(Boolean).join('/');
  const violations = details.violations
    .filter(({ subject }) => code !== 'BILLING_REQUIRED' || !subject.startsWith('?'))
    .map((one) => [one.type, one.subject, one.description].filter(Boolean).join(': '));
  // A list of APIs without spaces can't be wrapped.
  const message = details.message.replaceAll(/(?<=\.googleapis\.com),(?=\w)/g, ', ');
  const quote = [`${head}: ${message}`, ...violations, ...details.fields].join(' | ');
  const quotation = `Google says: ${quote}`.trim();
  const why = diagnostic(code, `${typeof cause === 'function' ? cause(details) : cause} ${quotation}`.trim(), {
    response: { quotation },
    hint: typeof hint === 'function' ? hint(details) : hint,
    retryable: RETRYABLE.includes(code),
  });
  // Google answers INTERNAL for a container that does not start, too. The cloud itself is then available.
  const summary = code === 'UNAVAILABLE' && details.call === null ? 'The operation failed' : why.summary;
  const concerns = concernOf(details, code);
  const isUnbilled = code === 'BILLING_REQUIRED' && concerns === 'resource';
  return { diagnostic: { ...why, summary, ...(isUnbilled && { cause: 'no_billing' }) }, concerns };
}
