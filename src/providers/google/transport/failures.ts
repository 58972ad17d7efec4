import * as z from 'zod/mini';
import { diagnostic } from '../../../core/diagnostics.ts';
import { isJsonObject, type JsonObject } from '../../../core/value.ts';
import type { ApiCall, ApiFailure, GoogleService } from './client.ts';
import type { FailureFacts, FailureParts } from './failure-rule.ts';
import { meaningOf } from './failure-table.ts';
import { type Scrub, vendorText } from './vendor-text.ts';

/** Where a failure came from. */
export interface FailureContext {
  readonly service: GoogleService;
  readonly call: Pick<ApiCall, 'method' | 'path'> | null;
  readonly quotaProject: string | null;
  readonly scrub: Scrub;
}

/** gRPC code -> canonical name and the HTTP status it maps to (google/rpc/code.proto). */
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

/** A refusal and how long its RetryInfo asks to wait (milliseconds, null where it doesn't). */
interface DecodedFailure {
  readonly failure: ApiFailure;
  readonly retryDelayMs: number | null;
}

/** Decodes an answer of HTTP `status`; null where the body is not Google's error envelope. */
export function decodeFailure(status: number, body: unknown, context: FailureContext): DecodedFailure | null {
  const wire = readEnvelope(body);
  if (wire === null) return null;
  const canonical = wire.status !== null && /^[A-Z_]{2,40}$/.test(wire.status) ? wire.status : null;
  const parts = takeApart(wire, status, canonical, context.scrub);
  return { failure: withMeaning(parts, context), retryDelayMs: parts.retryDelayMs };
}

/**
 * Decodes the google.rpc.Status inside an operation: a numeric gRPC code, message and details. The HTTP status is the
 * one that the code maps to; an unknown code counts as UNKNOWN.
 */
export function failureOfOperationError(service: GoogleService, status: JsonObject): ApiFailure {
  const wire = readStatus(status) ?? {
    code: 2,
    message: 'the operation failed without saying why',
    status: null,
    details: [],
  };
  const [canonical, http] = GRPC[wire.code] ?? ['UNKNOWN', 500];
  const scrub: Scrub = (text) => text;
  return withMeaning(takeApart(wire, http, canonical, scrub), { service, call: null, quotaProject: null, scrub });
}

/** Decodes a refusal by its HTTP status alone. */
export function bareFailure(status: number, message: string, context: FailureContext): ApiFailure {
  const parts = takeApart({ code: status, message, status: null, details: [] }, status, null, context.scrub);
  return withMeaning(parts, context);
}

function withMeaning(parts: FailureParts, context: FailureContext): ApiFailure {
  const facts: FailureFacts = {
    ...parts,
    service: context.service,
    call: context.call,
    quotaProject: context.quotaProject,
  };
  const { code, cause, hint, retryable } = meaningOf(facts);
  const { status, canonical, reason, message, metadata, violations } = parts;
  return {
    status,
    canonical,
    reason,
    message,
    metadata,
    violations,
    diagnostic: diagnostic(code, `${cause} ${quote(parts)}`.trim(), { hint, retryable }),
  };
}

/** What Google said, with every violation: the message alone is often just "Precondition check failed." */
function quote(parts: FailureParts): string {
  const head = [parts.canonical ?? `HTTP ${parts.status}`, parts.reason].filter((item) => item !== null).join('/');
  const violations = parts.violations.map((item) =>
    [item.type, item.subject, item.description].filter((text) => text !== '').join(': '),
  );
  const fields = parts.fields.map((item) => `${item.field}: ${item.description}`);
  return `Google says: ${[`${head}: ${parts.message}`, ...violations, ...fields].join(' | ')}`;
}

const text = z.catch(z.string(), '');
const list = <T extends z.ZodMiniType>(item: T) => z.catch(z.array(item), []);
const strings = z.catch(z.record(z.string(), z.catch(z.string(), '')), {});

/** google.rpc.Status, from an error response (with `status`) or from an operation (with a numeric `code`). */
const statusSchema = z.object({
  code: z.catch(z.number(), 0),
  message: text,
  status: z.catch(z.nullable(z.string()), null),
  details: z.catch(z.array(z.unknown()), []),
});
type WireStatus = z.infer<typeof statusSchema>;

const detailSchema = z.object({
  '@type': text,
  reason: text,
  metadata: strings,
  violations: list(z.object({ type: text, subject: text, description: text })),
  fieldViolations: list(z.object({ field: text, description: text })),
  retryDelay: text,
  /** ProjectIamPolicyError. */
  type: text,
  member: text,
  role: text,
});
type Detail = z.infer<typeof detailSchema>;

const MAX_DETAILS = 20;
const MAX_VIOLATIONS = 20;
const MAX_METADATA = 40;
const MAX_PART = 300;

/** The `error` of Google's envelope; null where the body isn't that envelope. */
function readEnvelope(body: unknown): WireStatus | null {
  if (!isJsonObject(body) || !isJsonObject(body['error'])) return null;
  const { errors, details } = body['error'];
  // Compute and Cloud Storage name a rate limit in an older form, and answer it with 403.
  const isLimited = Array.isArray(errors) && errors.some((one) => /^(userR|r)ateLimitExceeded$/.test(one?.reason));
  const info = { '@type': 'google.rpc.ErrorInfo', reason: 'RATE_LIMIT_EXCEEDED' };
  return readStatus(isLimited && details === undefined ? { ...body['error'], details: [info] } : body['error']);
}

function readStatus(status: JsonObject): WireStatus | null {
  const parsed = statusSchema.safeParse(status);
  return parsed.success && (parsed.data.code !== 0 || parsed.data.message !== '') ? parsed.data : null;
}

function takeApart(wire: WireStatus, http: number, canonical: string | null, scrub: Scrub): FailureParts {
  const raw = wire.details.filter(isJsonObject).slice(0, MAX_DETAILS);
  const details = raw.map((item) => detailSchema.parse(item));
  const show = (value: string) => vendorText(value, scrub, MAX_PART);
  const info = details.find((item) => typeOf(item) === 'ErrorInfo');
  return {
    status: http,
    canonical,
    reason: info === undefined || info.reason === '' ? null : show(info.reason),
    message: vendorText(wire.message, scrub),
    metadata: showMetadata(info?.metadata ?? {}, show),
    violations: details.flatMap((item) => showViolations(item, show)).slice(0, MAX_VIOLATIONS),
    fields: details
      .flatMap((item) => item.fieldViolations)
      .slice(0, MAX_VIOLATIONS)
      .map((item) => ({
        field: show(item.field),
        description: show(item.description),
      })),
    quotaFailure: details.some((item) => typeOf(item) === 'QuotaFailure'),
    retryDelayMs: retryDelayOf(details),
  };
}

function typeOf(detail: Detail): string {
  return detail['@type'].split('.').at(-1) ?? '';
}

function showMetadata(metadata: Record<string, string>, show: (value: string) => string): Record<string, string> {
  return Object.fromEntries(
    Object.entries(metadata)
      .slice(0, MAX_METADATA)
      .map(([key, value]) => [show(key), show(value)]),
  );
}

function showViolations(detail: Detail, show: (value: string) => string): ApiFailure['violations'] {
  if (typeOf(detail) === 'ProjectIamPolicyError') {
    return [{ type: show(detail.type), subject: show(detail.member), description: show(detail.role) }];
  }
  const fallback = typeOf(detail) === 'QuotaFailure' ? 'QUOTA' : '';
  return detail.violations.map((item) => ({
    type: show(item.type === '' ? fallback : item.type),
    subject: show(item.subject),
    description: show(item.description),
  }));
}

function retryDelayOf(details: readonly Detail[]): number | null {
  const delay = details.find((item) => typeOf(item) === 'RetryInfo')?.retryDelay ?? '';
  const seconds = /^(\d{1,6}(?:\.\d{1,9})?)s$/.exec(delay)?.[1];
  return seconds === undefined ? null : Number(seconds) * 1000;
}
