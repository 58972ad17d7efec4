// Puts a worker behind loopback-only.cjs. Each worker has its own copy, so a refusal fails the test that caused it.
import { chmodSync, copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OPEN_TO_ALL } from './run-folder.ts';

const GUARD = 'loopback-only.cjs';
const folder = mkdtempSync(join(tmpdir(), 'guard-'));
chmodSync(folder, OPEN_TO_ALL);
copyFileSync(new URL(GUARD, import.meta.url), join(folder, GUARD));
createRequire(import.meta.url)(join(folder, GUARD));

/** Throws if this worker or one of its processes was refused a host since the last call, whoever caught that error. */
export function expectNoRefusedHost(): void {
  const notes = join(folder, 'refused');
  if (!existsSync(notes)) return;
  const hosts = new Set(readFileSync(notes, 'utf8').trim().split('\n'));
  rmSync(notes);
  throw new Error(`A test tried to reach ${[...hosts].join(', ')}. Give it an emulator or a server on loopback.`);
}
