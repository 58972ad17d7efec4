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

const notes = join(folder, 'refused');
let toldCount = 0;

function refusedHosts(): readonly string[] {
  return existsSync(notes) ? readFileSync(notes, 'utf8').trim().split('\n') : [];
}

function expectNone(hosts: readonly string[]): void {
  if (hosts.length === 0) return;
  const names = [...new Set(hosts)].join(', ');
  throw new Error(`A test tried to reach ${names}. Give it an emulator or a server on loopback.`);
}

/** Throws if this worker or one of its processes was refused a host since the last test, whoever caught that error. */
export function expectNoRefusalInTest(): void {
  const hosts = refusedHosts().slice(toldCount);
  toldCount += hosts.length;
  expectNone(hosts);
}

/** Throws again for the whole file: its hooks may have been refused too, and `test.fails` expects any failure. */
export function expectNoRefusalInFile(): void {
  const hosts = refusedHosts();
  rmSync(notes, { force: true });
  toldCount = 0;
  expectNone(hosts);
}
