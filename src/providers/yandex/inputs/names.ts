// The names that each service takes. A kind without a `naming.rule` has `plainName`.
import { matches } from './formats.ts';

export const plainName = matches(
  /^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/,
  'The name %s must have 1 to 63 lower-case letters, digits and hyphens, start with a letter and not end with a hyphen.',
  /[-a-z0-9]/,
);

export function longName(name: string): string | null {
  return plainName(name) ?? (name.length < 3 ? 'The name needs at least 3 characters.' : null);
}

export function logGroupName(name: string): string | null {
  return plainName(name) ?? (name.length === 2 ? "A log group's name can't have two characters." : null);
}

export const computeName = matches(
  /^[a-z]([-_a-z0-9]{0,61}[a-z0-9])?$/,
  'The name %s must have 1 to 63 lower-case letters, digits, "-" and "_", start with a letter and end with a letter or digit.',
  /[-_a-z0-9]/,
);

export const vpcName = matches(
  /^[a-zA-Z]([-\w]{0,61}[a-zA-Z0-9])?$/,
  'The name %s must have 1 to 63 letters, digits, "-" and "_", start with a letter and end with a letter or digit.',
  /[-\w]/,
);

/** For secrets and KMS keys, whose API limits only the length. */
export const freeName = matches(
  /^(?![-\s])[^\p{C}\p{Zl}\p{Zp}]{1,100}$/u,
  'The name %s must have 1 to 100 characters on one line, and not start with "-" or a blank.',
  /[^\p{C}\p{Zl}\p{Zp}]/u,
);
