import { isUtf8 } from 'node:buffer';
import { type Code, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { textHider } from '../../core/secrets/text-hider.ts';
import { isLosslessObject, type LosslessJson, type LosslessObject, tryParse } from '../rows/lossless-json.ts';
import type { EhdbServer, Exchange } from './ehdb-transport.ts';
import { countIn, isAnswer, recordsIn } from './replies.ts';

const REDIRECTS = [301, 302, 303, 307, 308];
const STATUS_MEANINGS: Readonly<Record<number, string>> = {
  400: ': it does not know this tier or this request',
  404: ': nothing is served at this address',
  501: ': its relay to the event log is not configured',
};

interface Page {
  readonly reply: LosslessObject;
  readonly records: readonly LosslessJson[];
}

interface Trouble {
  readonly code?: Code;
  readonly hint?: string | null;
  readonly retryable?: boolean;
}

/**
 * Throws DiagnosticError for every refusal, whatever the HTTP status. Only `absent` and an empty list mean "no rows".
 * A reply needs an outcome, except from older servers, which put `records` at the top.
 */
export function readPage(exchange: Exchange, server: EhdbServer): Page {
  if (exchange.kind === 'lost') throw logError(server, `can't be read: ${exchange.why}`, { retryable: true });
  const { status, headers, body } = exchange;
  const json = isUtf8(body) ? tryParse(new TextDecoder().decode(body)) : null;
  if (status !== 200) throw httpRefusal(server, status, isLosslessObject(json) ? json : {});
  if (json == null) throw logError(server, `returned ${describeBody(body, headers['content-type'])}, not with JSON`);
  if (!isLosslessObject(json)) throw logError(server, 'returned JSON that is not a reply of the tier');
  const { outcome } = json;
  if (outcome !== undefined && !isAnswer(outcome))
    throw logError(server, `refused: its outcome is ${quoted(outcome, server.token)}${reasonIn(json, server.token)}`);
  return { reply: json, records: wholeRecords(server, json) };
}

function logError({ endpoint }: EhdbServer, what: string, trouble: Trouble = {}): DiagnosticError {
  const { code = 'LOG_INVALID', hint = null, retryable = false } = trouble;
  return new DiagnosticError([diagnostic(code, `The event log ${endpoint} ${what}.`, { hint, retryable })]);
}

function httpRefusal(server: EhdbServer, status: number, reply: LosslessObject): DiagnosticError {
  const { token } = server;
  const { outcome } = reply;
  const named = outcome === undefined ? '' : ` and the outcome ${quoted(outcome, token)}`;
  const meaning = REDIRECTS.includes(status) ? ', a redirect, which is not followed' : STATUS_MEANINGS[status];
  const what = `refused with HTTP ${status}${named}${meaning ?? ''}${reasonIn(reply, token)}`;
  if (status === 401)
    return logError(server, what, { code: 'AUTHENTICATION', hint: token === null ? 'set INFRA_EVENTLOG_TOKEN' : null });
  if (status === 403 && outcome === undefined) return logError(server, what, { code: 'PERMISSION_DENIED' });
  return logError(server, what, { retryable: status === 429 || (status >= 500 && status !== 501) });
}

function wholeRecords(server: EhdbServer, reply: LosslessObject): Page['records'] {
  const { outcome } = reply;
  const records = recordsIn(reply);
  if (records === null && outcome === 'absent') return [];
  if (records === null) throw logError(server, 'responded without records: that is another protocol, not an empty log');
  if (outcome === undefined && !Array.isArray(reply['records']))
    throw logError(server, 'returned records and without an outcome: it may be a refusal');
  const returned = countIn(reply, 'returned');
  if (returned === null || returned === records.length) return records;
  const what = `says that it returned ${returned} rows and has ${records.length}: the response was cut`;
  throw logError(server, what, { retryable: true });
}

function describeBody(body: Buffer, contentType = ''): string {
  if (body.length === 0) return 'an empty body';
  const type = /^[a-z]+\/[a-z0-9.+-]+/i.exec(String(contentType))?.[0];
  return type === undefined || type === 'application/json' ? 'a broken or unfinished body' : type.toLowerCase();
}

function reasonIn(reply: LosslessObject, token: string | null): string {
  const text = [reply, reply['error']]
    .filter(isLosslessObject)
    .flatMap(({ reason, message, detail, error }) => [reason, message, detail, error])
    .find((value) => typeof value === 'string' && value !== '');
  return text === undefined ? '' : ` (it says ${quoted(text, token)})`;
}

/** A server's text as it can be shown: short, on one line, without control characters or the token. */
function quoted(value: LosslessJson, token: string | null): string {
  const text = typeof value === 'string' ? value : 'of another type';
  const safe = token === null ? text : textHider([token], 1, '***')(text);
  return JSON.stringify(safe.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ').slice(0, 200));
}
