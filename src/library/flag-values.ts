import { millisecondsIn } from '../core/text/durations.ts';
// Reads the values of flags and options.

/** Its message says how to write the value. The caller names the flag or the option. */
export class InvalidFlagValue extends Error {}

export function wholeNumber(least: number, most: number): (value: string) => number {
  return (value) => {
    const parsed = /^\d{1,9}$/.test(value) ? Number(value) : Number.NaN;
    if (!(parsed >= least && parsed <= most))
      throw new InvalidFlagValue(`Write a whole number from ${least} to ${most}.`);
    return parsed;
  };
}

export function digest(value: string): string {
  if (!/^[0-9a-fA-F]{64}$/.test(value))
    throw new InvalidFlagValue('A digest has 64 hex digits; give it whole, as the plan printed it.');
  return value.toLowerCase();
}

export function stackName(text: string): string {
  if (text.trim() === '') throw new InvalidFlagValue('Name a stack, or leave --stack out.');
  return text;
}

/** For a flag that takes names with commas between them, and can be repeated. */
export function nameList(what: string, example: string) {
  return (text: string, previous: readonly string[] = []): readonly string[] => {
    const names = text.split(',').map((name) => name.trim());
    if (names.includes('')) throw new InvalidFlagValue(`Name the ${what} with commas between them, as in ${example}.`);
    return [...previous, ...names];
  };
}

export function serviceAccounts(value: string): string {
  if (value.split(',').every((account) => /^[a-z0-9-]+@[a-z0-9.-]+$/.test(account.trim()))) return value;
  throw new InvalidFlagValue('Expected the e-mail addresses of service accounts, separated by commas.');
}

const DURATION = /^\d{1,9}(\.\d{1,3})?(ms|s|m|h|d)?$/;
const LONGEST_MS = 365 * 86_400_000;

/** Milliseconds of `250ms`, `30s`, `5m`, `1h`, `7d` or a bare number of seconds. */
export function parseDuration(text: string): number {
  const milliseconds = millisecondsIn(text);
  if (DURATION.test(text.trim()) && milliseconds <= LONGEST_MS) return milliseconds;
  throw new InvalidFlagValue('Write a duration such as 30s, 5m or 1h.');
}
