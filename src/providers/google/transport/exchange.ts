import type { IncomingHttpHeaders } from 'node:http';
import { textHider } from '../../../core/secrets/text-hider.ts';
import { exceededLimit } from '../../../core/text/json-limits.ts';
import { isJsonObject, type Json, type JsonObject, orNull } from '../../../core/values/value.ts';
import { type Answered, HttpClient, type Limits, type Unanswered } from '../../../http/client.ts';
import type { HttpProxy } from '../../../http/proxy.ts';
import type { ApiCall } from './client.ts';

/** Google's own limit for protobuf messages. A deeper response could overflow the stack. */
const MAX_DEPTH = 100;
/** Shorter tokens could be ordinary words, so they are not redacted from bodies. */
const MIN_SECRET_IN_BODY = 12;

export type JsonAnswer = Answered<JsonObject | null>;

/** Exchanges JSON with Google, and removes tokens from the responses. */
export class Transport {
  readonly #http: HttpClient;
  readonly #secrets: () => readonly string[];

  constructor(limits: Partial<Limits>, proxy: HttpProxy | null, secrets: () => readonly string[]) {
    this.#http = new HttpClient(limits, proxy);
    this.#secrets = secrets;
  }

  async send(call: ApiCall, base: URL, headers: IncomingHttpHeaders): Promise<JsonAnswer | Unanswered> {
    const query = new URLSearchParams();
    for (const [key, values] of Object.entries(call.query ?? {}))
      for (const value of [values].flat()) query.append(key, value);
    const url = new URL(base.origin + base.pathname + (query.size === 0 ? '' : `?${query}`));
    const body = call.media?.bytes ?? (call.body === undefined ? null : JSON.stringify(call.body));
    const result = await this.#http.send({ url, method: call.method, headers, body, signal: call.signal });
    return result.kind === 'answered' ? { ...result, body: parseBody(result.body, this.#secrets()) } : result;
  }

  /** Aborts the requests that are still in flight. */
  close(): Promise<void> {
    return this.#http.close();
  }
}

/** Null unless the body is a complete JSON object of acceptable depth. */
function parseBody(body: Buffer, secrets: readonly string[]): JsonObject | null {
  if (exceededLimit(body, { levels: MAX_DEPTH }) !== null) return null;
  const text = body.toString('utf8');
  const long = secrets.filter((secret) => secret.length >= MIN_SECRET_IN_BODY);
  const hide = textHider(long, MIN_SECRET_IN_BODY);
  // Escapes may hide a secret in the raw text, so the parsed strings and keys are scrubbed.
  const mayHoldSecret = long.length > 0 && (text.includes('\\') || hide(text) !== text);
  const clean = (value: Json): Json => {
    if (typeof value === 'string') return hide(value);
    if (Array.isArray(value)) return value.map(clean);
    if (!isJsonObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [hide(key), clean(item)]));
  };
  const value: Json = orNull(() => (mayHoldSecret ? clean(JSON.parse(text)) : JSON.parse(text)));
  return isJsonObject(value) ? value : null;
}
