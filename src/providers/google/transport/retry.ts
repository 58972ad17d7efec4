import { type BackoffCurve, backoff } from '../../../core/backoff.ts';
import { type Diagnostic, detailText, diagnostic } from '../../../core/diagnostics.ts';
import { isTimeUp, type Unanswered } from '../../../http/client.ts';
import type { ApiCall, ApiFailure, ApiResult } from './client.ts';
import { isActivationBusy, isAllocationQuota, isZeroQuota, quotaOf } from './failure-details.ts';

/** The outcome of sending a call once. */
export type Attempt =
  | Extract<ApiResult, { kind: 'ok' | 'refused' }>
  | Unanswered
  /** There is no token, or no lease. */
  | { readonly kind: 'withheld'; readonly why: Diagnostic };

const MAX_TRIES = 6;
/** For the small quotas: six folder creates and moves a minute, and 60 pages of the audit log. */
const SMALL_QUOTA_FLOOR_MS = 10_000;
const WHILE_BUSY: BackoffCurve = { firstMs: 10_000, longestMs: 60_000, shortestMs: 5_000 };

/** Decides when one call is sent again, and what its overall result is. */
export class Retries {
  readonly #call: ApiCall;
  readonly #random: () => number;
  /** The waits so far, by cause. Faults are lost responses, server errors and failed connections. */
  readonly #waits = { fault: 0, rateLimit: 0, busy: 0, token: 0, unavailable: 0 };
  /** Describes an earlier attempt of a write that may have taken effect. */
  #uncertain: string | null = null;

  constructor(call: ApiCall, random: () => number) {
    this.#call = call;
    this.#random = random;
  }

  /** Milliseconds until the next attempt. Null: this one is final. */
  delayAfter(attempt: Attempt): number | null {
    if (attempt.kind === 'ok' || attempt.kind === 'withheld') return null;
    if (attempt.kind === 'refused') return this.#afterRefusal(attempt.failure);
    const { kind, isPermanent } = attempt.trouble;
    const wouldRecur = kind === 'invalid' || kind === 'error-page';
    const isFinal = attempt.kind === 'unsent' ? isPermanent : wouldRecur || this.#call.repeatability === 'once';
    return isFinal || kind === 'interrupted' ? null : this.#afterFault(0);
  }

  #afterRefusal(failure: ApiFailure): number | null {
    const { status, retryDelayMs } = failure;
    const { repeatability } = this.#call;
    const waits = this.#waits;
    if (isQuotaUsedUp(failure)) return null;
    // No count of attempts bounds this: `Stall` ends the wait when the API makes no progress.
    if (isRateLimit(failure)) {
      const isLogQuota = isLogRead(this.#call) && /minute/i.test(quotaOf(failure));
      const floor = isFolderQuota(this.#call) || isLogQuota ? SMALL_QUOTA_FLOOR_MS : 0;
      return Math.max(retryDelayMs, floor, backoff(waits.rateLimit++, this.#random));
    }
    // One retry, at once: the client refreshes the token first.
    if (status === 401) return waits.token++ === 0 ? 0 : null;
    if (status === 400 && isActivationBusy(failure))
      return Math.max(retryDelayMs, backoff(waits.busy++, this.#random, WHILE_BUSY));
    if (status === 408 || (isCollision(failure) && ['read', 'idempotent'].includes(repeatability)))
      return this.#afterFault(retryDelayMs);
    if (repeatability !== 'once') return [500, 502, 503, 504].includes(status) ? this.#afterFault(retryDelayMs) : null;
    return this.#afterUnrepeatable(failure);
  }

  /**
   * After 503 UNAVAILABLE the request most likely never ran, so a custom verb (`:move`) is sent once more. A create
   * is not: if it did run, the retry's "already exists" would look like someone else's resource.
   */
  #afterUnrepeatable({ status, canonical, retryDelayMs }: ApiFailure): number | null {
    const { path } = this.#call;
    const isCustomVerb = path.includes(':') && !path.endsWith(':addVersion');
    const mayRepeat = status === 503 && canonical === 'UNAVAILABLE' && isCustomVerb;
    return mayRepeat && this.#waits.unavailable++ === 0 ? this.#afterFault(retryDelayMs) : null;
  }

  #afterFault(floorMs: number): number | null {
    if (this.#call.hasFallback === true) return null;
    const earlier = this.#waits.fault++;
    return earlier + 1 < MAX_TRIES ? Math.max(floorMs, backoff(earlier, this.#random)) : null;
  }

  /** Call this for every attempt but the last. */
  remember(attempt: Attempt): void {
    if (this.#call.repeatability === 'read') return;
    if (attempt.kind === 'lost') this.#uncertain = attempt.trouble.text;
    if (attempt.kind === 'refused' && attempt.failure.status >= 500) this.#uncertain = `HTTP ${attempt.failure.status}`;
  }

  /** After an uncertain attempt, neither "nothing was sent" nor a conflict proves that the write did not happen. */
  result(last: Attempt): ApiResult {
    const isRead = this.#call.repeatability === 'read';
    const unlessUncertain = (result: ApiResult, why: string) =>
      this.#uncertain === null ? result : outcomeUnknown(`${this.#uncertain}, then ${why}`);
    switch (last.kind) {
      case 'ok':
        return last;
      case 'lost':
        if (!isRead) return outcomeUnknown(last.trouble.text);
        return { kind: 'lost', diagnostic: this.#explain(last), isErrorPage: last.trouble.kind === 'error-page' };
      case 'unsent':
        return unlessUncertain({ kind: 'unsent', diagnostic: this.#explain(last) }, last.trouble.text);
      case 'withheld':
        return unlessUncertain({ kind: 'unsent', diagnostic: last.why }, detailText(last.why));
      case 'refused': {
        const { status, canonical, message } = last.failure;
        if (!isRead && status >= 500 && status !== 501)
          return outcomeUnknown(`HTTP ${status}: ${message}`, `HTTP ${status} (a fault or an outage of the API)`);
        const mayBeOwnEffect = [404, 409, 412].includes(status) || canonical === 'FAILED_PRECONDITION';
        return mayBeOwnEffect ? unlessUncertain(last, detailText(last.failure.diagnostic)) : last;
      }
    }
  }

  #explain({ kind, trouble }: Unanswered): Diagnostic {
    if (trouble.kind === 'interrupted') {
      const when = kind === 'lost' ? 'while it waited for a response' : 'before the request was sent';
      return isTimeUp(this.#call.signal)
        ? diagnostic('TIMEOUT', 'The time given by --timeout was over before the response came.', { retryable: true })
        : diagnostic('INTERRUPTED', `The run was interrupted ${when}.`);
    }
    if (kind === 'unsent') {
      const detail = `The API can't be reached: ${trouble.text}. Nothing was sent.`;
      return diagnostic('UNAVAILABLE', detail, { hint: trouble.hint ?? null, retryable: !trouble.isPermanent });
    }
    const detail = `No usable response: ${trouble.text}.`;
    if (trouble.kind === 'timeout') return diagnostic('TIMEOUT', detail, { retryable: true });
    if (trouble.kind === 'connection') return diagnostic('UNAVAILABLE', detail, { retryable: true });
    return diagnostic('INVALID_RESPONSE', detail, { retryable: false });
  }
}

function outcomeUnknown(why: string, answer?: string): ApiResult {
  const detail = `The write was sent, and it is not known whether it was carried out (${why}).`;
  return { kind: 'lost', diagnostic: diagnostic('OUTCOME_UNKNOWN', detail, answer ? { response: { answer } } : {}) };
}

function isQuotaUsedUp(failure: ApiFailure): boolean {
  return failure.diagnostic.code === 'PROJECT_QUOTA' || isZeroQuota(failure) || isAllocationQuota(failure);
}

export function isRateLimit(failure: ApiFailure): boolean {
  if (isQuotaUsedUp(failure)) return false;
  return failure.status === 429 || (failure.diagnostic.code === 'THROTTLED' && failure.status < 500);
}

/** Whether Google refused because of a concurrent change. */
export function isCollision({ status, canonical }: ApiFailure): boolean {
  return status === 409 && canonical === 'ABORTED';
}

/** Reads of the audit log have a small quota of their own. */
export function isLogRead({ path }: ApiCall): boolean {
  return path.endsWith('entries:list');
}

/** Folder creates and moves have a small quota of their own. */
export function isFolderQuota(call: ApiCall): boolean {
  return call.service === 'crm' && call.method === 'POST' && /^folders(\/[^/]+:move)?$/.test(call.path);
}

/** Retry-After in milliseconds: seconds or an HTTP date, at most an hour; 0 where there is none. */
export function retryAfterMs(header: string | undefined, wallClock: () => number): number {
  if (header === undefined) return 0;
  const wait = /^\d{1,9}$/.test(header) ? Number(header) * 1000 : Date.parse(header) - wallClock();
  return Number.isFinite(wait) ? Math.min(3_600_000, Math.max(0, wait)) : 0;
}
