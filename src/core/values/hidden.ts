// The mark of a hidden value. It takes the place of the whole value, and is never a part of a longer string.

/** The placeholder that stands for a secret in all printed and stored data. */
export const REDACTED = '***redacted***';

/** The placeholder for a live secret whose value differs from the declared secret. */
export const OTHER_SECRET = `${REDACTED} (differs)`;

/** Whether the value has been taken out, because it is a secret or may be one. */
export function isHidden(value: unknown): boolean {
  return value === REDACTED;
}

/** Whether the value, or any member of it, is hidden. A string that only contains the mark is an ordinary string. */
export function holdsHidden(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return isHidden(value) || value === OTHER_SECRET;
  return Object.values(value).some(holdsHidden);
}
