import type { Code } from '../../../core/diagnostics.ts';
import type { ApiCall, ApiFailure, GoogleService } from './client.ts';

/** The parsed parts of a refusal. All texts are safe to print. */
export interface FailureParts extends Omit<ApiFailure, 'diagnostic'> {
  /** BadRequest.fieldViolations. */
  readonly fields: readonly { readonly field: string; readonly description: string }[];
  /** A QuotaFailure is among the details. */
  readonly quotaFailure: boolean;
  /** RetryInfo.retryDelay in milliseconds; null where there is none. */
  readonly retryDelayMs: number | null;
}

/** Everything that a decoding may look at. */
export interface FailureFacts extends FailureParts {
  readonly service: GoogleService;
  /** Null for an operation's error. */
  readonly call: Pick<ApiCall, 'method' | 'path'> | null;
  /** The x-goog-user-project that was sent. */
  readonly quotaProject: string | null;
}

/** A failure's cause, its remedy, and whether a plain retry may succeed. */
export interface Meaning {
  readonly code: Code;
  readonly cause: string;
  readonly hint: string | null;
  readonly retryable: boolean;
}

/** Every given field must match; in a list, any one entry. Use `text` only for failures without structured details. */
interface Match {
  readonly service?: GoogleService;
  readonly status?: readonly number[];
  readonly canonical?: readonly string[];
  readonly reason?: readonly string[];
  /** Type of a PreconditionFailure or QuotaFailure violation (QUOTA where it has none). */
  readonly violation?: RegExp;
  readonly text?: RegExp;
  readonly also?: (facts: FailureFacts) => boolean;
}

/** The first rule that matches decides. */
export interface Rule {
  readonly when: Match;
  readonly means: (facts: FailureFacts) => Meaning;
}

function admits<T>(allowed: readonly T[] | undefined, value: T | null): boolean {
  return allowed === undefined || (value !== null && allowed.includes(value));
}

export function matches(when: Match, facts: FailureFacts): boolean {
  const { violation, text } = when;
  return (
    (when.service === undefined || when.service === facts.service) &&
    admits(when.status, facts.status) &&
    admits(when.canonical, facts.canonical) &&
    admits(when.reason, facts.reason) &&
    (violation === undefined || facts.violations.some((item) => violation.test(item.type))) &&
    (text === undefined || text.test(facts.message)) &&
    (when.also === undefined || when.also(facts))
  );
}

/** A failure that a retry won't fix. */
export function final(code: Code, cause: string, hint: string | null = null): Meaning {
  return { code, cause, hint, retryable: false };
}

/** A failure that may go away by itself. */
export function passing(code: Code, cause: string, hint: string | null = null): Meaning {
  return { code, cause, hint, retryable: true };
}

/** A parameter of a violation's subject: `?error_code=390001&project=1&services=a&services=b`. */
export function subjectValues(facts: FailureFacts, key: string): readonly string[] {
  return facts.violations
    .filter((item) => item.subject.startsWith('?'))
    .flatMap((item) => new URLSearchParams(item.subject).getAll(key));
}

export function servicesNamed(facts: FailureFacts): readonly string[] {
  const listed =
    facts.metadata['services']?.split(',') ?? subjectValues(facts, 'services').flatMap((item) => item.split(','));
  const fromText = /service\(s\)[:\s]+'?([a-z0-9.,\s-]+\.[a-z]+)/i.exec(facts.message)?.[1]?.split(',') ?? [];
  const names = listed.length > 0 ? listed : fromText;
  return [...new Set(names.map((name) => name.trim()).filter((name) => name !== ''))];
}

/** The first violation of a type. */
export function violationOf(facts: FailureFacts, type: RegExp) {
  return facts.violations.find((item) => type.test(item.type));
}
