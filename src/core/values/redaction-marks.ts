// The mark of a hidden value. It takes the place of the whole value, in the form that facts and plans store. Only this
// file tests for it, and a string that merely contains its text is an ordinary string.

/** The placeholder that stands for a secret in all printed and stored data. */
export const REDACTED = '***redacted***';

/** The placeholder for a live secret whose value differs from the declared secret. */
export const OTHER_SECRET = namedMark('differs');

export function isOtherSecret(value: unknown): boolean {
  return value === OTHER_SECRET;
}

/** A fact may have this among the sources of a secret: a value that may be a secret result. */
export const HIDDEN_SOURCE = namedMark('a result');

export function isHiddenSource(value: unknown): boolean {
  return value === HIDDEN_SOURCE;
}

/** In a policy's view of a resource: a hidden live value that the write does not send. */
export const KEPT_SECRET = namedMark('kept');

export function isKeptSecret(value: unknown): boolean {
  return value === KEPT_SECRET;
}

/** The mark with a remark, such as the place of the secret that a recording leaves out. */
export function namedMark(remark: string): string {
  return `${REDACTED} (${remark})`;
}

export function isNamedMark(value: unknown): boolean {
  return typeof value === 'string' && value.startsWith(`${REDACTED} (`) && value.endsWith(')');
}

/** Whether the value has been taken out, because it is a secret or may be one. */
export function isHidden(value: unknown): boolean {
  return value === REDACTED;
}

/** Whether the value, or any member of it, is hidden. A string that only contains the mark is an ordinary string. */
export function holdsHidden(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return isHidden(value) || value === OTHER_SECRET;
  return Object.values(value).some(holdsHidden);
}

/** An argument whose option is shown, and whose value is not: `--port=***redacted***`. */
export function hiddenOption(option: string): string {
  return `${option}=${REDACTED}`;
}

/** Like `holdsHidden`, for the undeclared fields of a live resource, whose arguments are hidden by `hiddenOption`. */
export function holdsHiddenSetting(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.values(value).some(holdsHiddenSetting);
  return (
    holdsHidden(value) || (typeof value === 'string' && value === hiddenOption(/^--[\w-]+/.exec(value)?.[0] ?? ''))
  );
}

/** For text that was joined from values, such as a URN or a row of the log: how many of them may have been hidden. */
export function countMarks(text: string): number {
  return text.split(REDACTED).length - 1;
}

/** For such a text: its start, up to the first hidden value. */
export function beforeMarks(text: string): string {
  return text.split(REDACTED)[0] ?? '';
}
