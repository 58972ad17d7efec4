import type { Diagnostic } from '../diagnostics.ts';
import type { PlainReason } from '../documents/unchecked-reasons.ts';

/** The classes of fields that `drift` ignores on purpose. Each text completes the line "Left out: ...". */
export const LEFT_OUT = {
  login_keys: "expiring SSH and Windows keys of Google's own logins",
  moved_fields: 'fields that Google moves by itself',
  create_only: 'fields under create_only',
  unknown_fields: 'fields that this version of infra does not know',
  shared_elements: 'list elements that Google or other steps may add',
} as const;

/**
 * The console's SSH keys expire within minutes. Anybody can give a key a distant expiry, to make it pass for one of
 * those.
 */
export const LONGEST_LOGIN_MS = 24 * 60 * 60 * 1000;

/**
 * A part of a live resource that `drift` does not compare. The report lists it as a gap if its reason is a
 * `PlainReason`, and otherwise under "Left out".
 */
export interface Omission {
  readonly reason: keyof typeof LEFT_OUT | PlainReason;
  readonly path: string;
  /**
   * The cloud id of another resource that has this part, such as the policy around a rule. It is counted once, and not
   * at all if a stack owns that resource.
   */
  readonly of?: string | undefined;
  /** For a part whose read has failed. */
  readonly why?: Diagnostic | undefined;
  /** For an expiring login key: the time at which it expires, in milliseconds since the epoch. */
  readonly expiresAt?: number;
}
