import { createHash } from 'node:crypto';
import { fingerprint } from '../changes/baseline.ts';
import { LONGEST_LOGIN_MS } from '../changes/ignored-by-drift.ts';
import { objectOf, textAt } from '../values/value.ts';

/** `sshKeys` is the older name, which guests still read. */
export const SSH_ITEMS = ['ssh-keys', 'sshKeys'];

/** `USER:TYPE KEY google-ssh {"userName":…,"expireOn":…}` */
const EXPIRING = /^\S+\s+\S+\s+google-ssh\s+(\{.*\})$/;

const PUBLIC_KEY = /(?:^|[:\s])(?:ssh|ecdsa|sk)-[\w@.-]+\s+(\S+)/;

/** OpenSSH's fingerprint of the line's public key. Any other line may be a secret, and gets none. */
export function sshFingerprint(line: string): string | null {
  const key = PUBLIC_KEY.exec(line)?.[1];
  if (key === undefined) return null;
  const bytes = Buffer.from(key, 'base64');
  // Decoding drops a part of a malformed key.
  const hash = createHash('sha256').update(bytes.toString('base64') === key ? bytes : key);
  return `SHA256:${hash.digest('base64').replace('=', '')}`;
}

/** A mark for each line of the metadata item `ssh-keys`. */
export function sshKeyMarks(lines: string): readonly string[] {
  return lines
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => sshFingerprint(line) ?? fingerprint(line.trim()));
}

/** The lines of a metadata item's value that never expire, or later than a login's key would. */
export function lastingKeysIn(value: string, now: number): readonly string[] {
  return linesOf(value).filter((line) => (expiryOf(line) ?? Number.POSITIVE_INFINITY) > now + LONGEST_LOGIN_MS);
}

export function linesOf(value: string): readonly string[] {
  return value
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

/** The expiry time of an SSH key's line. Null unless the line has one in the form that the guest agent reads. */
export function expiryOf(line: string): number | null {
  try {
    const time = Date.parse(textAt(objectOf(JSON.parse(EXPIRING.exec(line)?.[1] ?? '{}')), 'expireOn'));
    return Number.isNaN(time) ? null : time;
  } catch {
    return null;
  }
}
