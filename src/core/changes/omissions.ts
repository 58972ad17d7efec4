import type { GapReason } from '../documents/gaps.ts';

/** The things that `drift` leaves out on purpose. Each text completes "Left out: ...". */
export const LEFT_OUT = {
  login_keys: "expiring SSH and Windows keys of Google's own logins",
  moved_fields: 'fields that Google moves by itself',
  create_only: 'fields under create_only',
  unknown_fields: 'fields that this version of infra does not know',
  shared_elements: 'list elements that Google or other steps may add',
} as const;

/** A part of a live resource that is not compared. With a gap's reason it is "not checked", else it is "left out". */
export interface Omission {
  readonly reason: keyof typeof LEFT_OUT | GapReason;
  readonly path: string;
  /** Of a login's key, in milliseconds since the epoch. */
  readonly expiresAt?: number;
}
