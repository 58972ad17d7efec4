/**
 * A value that tells a resource from an earlier or later resource of the same name: a uid, a numeric id or a creation
 * time. It is written as `<field>=<value>`. No digest covers it.
 */
export type CreationMark = string;

export function creationMark(field: string, value: string): CreationMark {
  return `${field}=${value}`;
}

const INSIDE = 'container.';

/** The UID for a resource that has none of its own, such as a Cloud SQL database: its container's mark. */
export function markInside(container: CreationMark | undefined): CreationMark | undefined {
  return container && `${INSIDE}${container}`;
}

export function isMarkInside(mark: CreationMark | undefined): boolean {
  return mark?.startsWith(INSIDE) === true;
}

/**
 * Whether the two marks prove that the live resource is not the known resource. A missing mark proves nothing, and
 * neither do two marks that come from different fields.
 */
export function isOtherMark(known: CreationMark | undefined, live: CreationMark | undefined): boolean {
  if (known === undefined || live === undefined) return false;
  return known !== live && known.split('=')[0] === live.split('=')[0];
}

/** A create makes its resource within this time after it was sent, if it does at all. */
export const LANDING_MINUTES = 5;

/** Our clock and the cloud's may differ by this much. */
export const CLOCK_SKEW_MS = 60_000;

/** The times of the first and the last request of a create, in milliseconds since the epoch. */
export interface Attempts {
  readonly first: number;
  readonly last: number;
}

/** Whether these requests can have made a resource with this creation time. True if the cloud gives no such time. */
export function fitsAttempts(createdAt: number | undefined, { first, last }: Attempts): boolean {
  if (createdAt === undefined) return true;
  return createdAt >= first - CLOCK_SKEW_MS && createdAt <= last + LANDING_MINUTES * 60_000;
}
