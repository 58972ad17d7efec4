// Vitest's global set-up: all temporary files of a run go into one folder, which the run's end removes.
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Like /tmp, since some tests run the program as another user. */
export const OPEN_TO_ALL = 0o1777;

export function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'infra-'));
  chmodSync(folder, OPEN_TO_ALL);
  process.env['TMPDIR'] = folder;
  return () => rmSync(folder, { recursive: true, force: true });
}
