import { createHash } from 'node:crypto';
import { fingerprint } from '../../core/changes/baseline.ts';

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
