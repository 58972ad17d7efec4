import type { DiagnosticError } from '../../core/diagnostics.ts';
import { failure } from '../../core/diagnostics.ts';
import type { Answered, HttpClient, HttpRequest } from '../../http/client.ts';
import type { BucketLocation } from './location.ts';
import { TryAgain, unavailable } from './object-store.ts';

export type BucketAnswer = Answered<Buffer>;

/** Throws TryAgain where another attempt may do better. */
export async function askBucket(
  http: HttpClient,
  { url }: BucketLocation,
  request: HttpRequest,
): Promise<BucketAnswer> {
  const answer = await http.send(request);
  if (answer.kind !== 'answered') {
    const { kind, text, hint, isPermanent } = answer.trouble;
    throw isPermanent || kind === 'invalid' ? unavailable(url, text, hint) : new TryAgain(text);
  }
  const { status } = answer;
  if ([408, 409, 429].includes(status) || (status >= 500 && status !== 501)) throw new TryAgain(`HTTP ${status}`);
  return answer;
}

/** This machine's clock plays no part: it may be wrong by more than a lease lasts. */
export function ageIn(listing: BucketAnswer, created: string): number {
  const ageMs = Date.parse(String(listing.headers.date)) - Date.parse(created);
  if (Number.isNaN(ageMs)) throw new TryAgain('a listing has no Date header or no creation time');
  return Math.max(0, ageMs);
}

export function noBucket({ url, bucket }: BucketLocation): DiagnosticError {
  const hint = `create the bucket while the log is still a local file, then: infra log copy .infra/eventlog.jsonl ${url}`;
  return unavailable(url, `there is no bucket ${bucket}`, hint);
}

/** The URL in an environment variable, without a slash at its end; null if it is not set. */
export function endpointIn(env: Readonly<Record<string, string | undefined>>, variable: string): string | null {
  const value = env[variable];
  if (!value) return null;
  if (/^https?:\/\/[^@?#]+$/.test(value) && URL.canParse(value)) return value.replace(/\/+$/, '');
  throw failure('USAGE', `${variable} must be a URL such as http://127.0.0.1:9000, without user or query.`);
}
