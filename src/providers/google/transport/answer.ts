import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { REDACTED } from '../../../core/redaction.ts';
import { isJsonObject, type Json, type JsonObject } from '../../../core/value.ts';
import type { ApiCall, ApiFailure, ApiResult } from './client.ts';
import type { Exchange, Trouble } from './exchange.ts';
import { bareFailure, decodeFailure, type FailureContext } from './failures.ts';
import { maybeOwnEffect, retryAfterMs, type Try } from './retry.ts';

/** Google's own limit for protobuf messages. A deeper answer could overflow the stack. */
const MAX_DEPTH = 100;
/** Shorter tokens could be ordinary words, so they are not redacted from bodies. */
const MIN_SECRET_IN_BODY = 12;

/** Decodes an exchange. `secrets` are redacted from the body. */
export function readExchange(exchange: Exchange, context: FailureContext, secrets: readonly string[]): Try {
  if (exchange.kind === 'unsent') return exchange;
  if (exchange.kind === 'lost')
    return { kind: 'lost', trouble: exchange.trouble, passing: exchange.trouble.kind !== 'invalid' };
  const { status, headers } = exchange;
  const body = parseBody(exchange.body, secrets);
  if (status >= 200 && status < 300) return success(status, body);
  if (status >= 300 && status < 400) return redirected(status, context);
  const floor = retryAfterMs(headerText(headers['retry-after']), Date.now);
  const decoded = body === null ? null : decodeFailure(status, body, context);
  if (decoded !== null) {
    return { kind: 'refused', failure: decoded.failure, floorMs: Math.max(floor, decoded.retryDelayMs ?? 0) };
  }
  if (status >= 500 || status === 401 || status === 408 || status === 429) {
    return {
      kind: 'refused',
      failure: bareFailure(status, 'the answer is not a Google error', context),
      floorMs: floor,
    };
  }
  return notTheApi(`HTTP ${status} whose body is not a Google error: a proxy or another server answered`);
}

function success(status: number, body: JsonObject | null): Try {
  if (body !== null || status === 204) return { kind: 'ok', body: body ?? {} };
  const text = `HTTP ${status} whose body is not a JSON object (cut short, empty, or not from the API)`;
  return { kind: 'lost', trouble: { kind: 'invalid', text }, passing: true };
}

/** A redirect is never followed: it would take the credential, and a body, elsewhere. */
function redirected(status: number, context: FailureContext): Try {
  const failure = bareFailure(status, 'a redirect', context);
  const why = diagnostic(
    'INVALID_RESPONSE',
    `HTTP ${status}: the address answers with a redirect, which is never followed.`,
    { retryable: false },
  );
  return { kind: 'refused', failure: { ...failure, diagnostic: why }, floorMs: 0 };
}

/** An error page from a proxy or a wrong host must not be read as "the resource does not exist". */
function notTheApi(text: string): Try {
  return { kind: 'lost', trouble: { kind: 'invalid', text }, passing: false };
}

function headerText(value: string | readonly string[] | undefined): string | undefined {
  return typeof value === 'object' ? value[0] : value;
}

/** Null unless the body is a complete JSON object of acceptable depth. */
function parseBody(body: Buffer, secrets: readonly string[]): JsonObject | null {
  if (tooDeep(body)) return null;
  const text = body.toString('utf8');
  try {
    const value: unknown = JSON.parse(text);
    return isJsonObject(value) ? withoutSecrets(value, text, secrets) : null;
  } catch {
    return null;
  }
}

/** Searches the parsed strings, because the raw body may hide a secret behind escapes. */
function withoutSecrets(value: JsonObject, body: string, secrets: readonly string[]): JsonObject {
  const long = secrets.filter((secret) => secret.length >= MIN_SECRET_IN_BODY);
  if (!long.some((secret) => body.includes(secret)) && (long.length === 0 || !body.includes('\\'))) return value;
  const clean = (text: string) => long.reduce((rest, secret) => rest.replaceAll(secret, REDACTED), text);
  const walk = (item: Json): Json => {
    if (typeof item === 'string') return clean(item);
    if (Array.isArray(item)) return item.map((entry: Json) => walk(entry));
    return isJsonObject(item) ? walkObject(item) : item;
  };
  const walkObject = (object: JsonObject): JsonObject =>
    Object.fromEntries(Object.entries(object).map(([key, entry]) => [clean(key), walk(entry)]));
  return walkObject(value);
}

const [QUOTE, BACKSLASH, OPEN_LIST, CLOSE_LIST, OPEN_MAP, CLOSE_MAP] = [0x22, 0x5c, 0x5b, 0x5d, 0x7b, 0x7d];

function tooDeep(body: Buffer): boolean {
  let depth = 0;
  let inString = false;
  for (let index = 0; index < body.length; index += 1) {
    const byte = body[index];
    if (inString) {
      if (byte === BACKSLASH) index += 1;
      else if (byte === QUOTE) inString = false;
    } else if (byte === QUOTE) inString = true;
    else if (byte === OPEN_LIST || byte === OPEN_MAP) depth += 1;
    else if (byte === CLOSE_LIST || byte === CLOSE_MAP) depth -= 1;
    if (depth > MAX_DEPTH) return true;
  }
  return false;
}

/**
 * The result of a call after its last attempt. If an earlier attempt is `uncertain`, neither "nothing was sent" nor
 * a conflict proves that the write did not happen.
 */
export function conclude(call: ApiCall, last: Try, uncertain: Try | null): ApiResult {
  const earlier = uncertain === null ? null : reasonOf(uncertain);
  switch (last.kind) {
    case 'ok':
      return { kind: 'ok', body: last.body };
    case 'lost':
      return lost(call, last.trouble.text, last.trouble);
    case 'unsent':
      if (earlier !== null) return lost(call, `${earlier}, then ${last.trouble.text}`, last.trouble);
      return { kind: 'unsent', diagnostic: unsent(last.trouble) };
    case 'unusable':
      if (earlier !== null) return lost(call, `${earlier}, then ${last.diagnostic.detail}`, null);
      return { kind: 'unsent', diagnostic: last.diagnostic };
    case 'refused':
      return resultOfRefusal(call, last.failure, earlier);
  }
}

function reasonOf(outcome: Try): string {
  if (outcome.kind === 'lost') return outcome.trouble.text;
  return outcome.kind === 'refused' ? `HTTP ${outcome.failure.status}` : 'no answer';
}

function resultOfRefusal(call: ApiCall, failure: ApiFailure, earlier: string | null): ApiResult {
  if (call.repeatability === 'read') return { kind: 'refused', failure };
  if (failure.status >= 500 && failure.status !== 501)
    return lost(call, `HTTP ${failure.status}: ${failure.message}`, null);
  if (earlier !== null && maybeOwnEffect(failure))
    return lost(call, `${earlier}, then ${failure.diagnostic.detail}`, null);
  return { kind: 'refused', failure };
}

function lost(call: ApiCall, why: string, trouble: Trouble | null): ApiResult {
  if (call.repeatability !== 'read') {
    const detail = `The write was sent, and it is not known whether it was carried out (${why}).`;
    return { kind: 'lost', diagnostic: diagnostic('OUTCOME_UNKNOWN', detail, { retryable: null }) };
  }
  return { kind: 'lost', diagnostic: troubleDiagnostic(trouble ?? { kind: 'connection', text: why }) };
}

function unsent(trouble: Trouble): Diagnostic {
  if (trouble.kind === 'interrupted')
    return diagnostic('INTERRUPTED', 'The run was interrupted before the request was sent.');
  return diagnostic('UNAVAILABLE', `The service can't be reached: ${trouble.text}. Nothing was sent.`, {
    hint: trouble.hint ?? null,
    retryable: trouble.isPermanent !== true,
  });
}

function troubleDiagnostic(trouble: Trouble): Diagnostic {
  const detail = `No usable answer: ${trouble.text}.`;
  switch (trouble.kind) {
    case 'timeout':
      return diagnostic('TIMEOUT', detail, { retryable: true });
    case 'interrupted':
      return diagnostic('INTERRUPTED', 'The run was interrupted while it waited for an answer.');
    case 'invalid':
      return diagnostic('INVALID_RESPONSE', detail, { retryable: false });
    case 'connection':
      return diagnostic('UNAVAILABLE', detail, { retryable: true });
  }
}
