import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { objectOf, sha256Hex } from '../../core/values/value.ts';
import { writeAtomically } from '../file/safe-file.ts';
import { tryParse } from '../rows/lossless-json.ts';
import type { ObjectStore } from '../stores/object-store.ts';
import type { Head } from './replica.ts';

/** A log that lost its end is still a whole chain. Only a machine that saw more can tell. */
export type SeenHead = Pick<Head, 'segment' | 'checksum'>;

export function seenHeadPath(cacheFolder: string, { url, endpoint }: ObjectStore): string {
  return join(cacheFolder, `head-${sha256Hex(`${endpoint}\0${url}`).slice(0, 32)}.json`);
}

export async function readSeenHead(path: string): Promise<SeenHead | null> {
  const { segment, checksum } = objectOf(tryParse(await readFile(path, 'utf8').catch(() => '')));
  return typeof segment === 'number' && typeof checksum === 'string' ? { segment, checksum } : null;
}

export async function rememberHead(path: string, { segment, checksum }: SeenHead): Promise<void> {
  if (segment <= ((await readSeenHead(path))?.segment ?? 0)) return;
  try {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    writeAtomically(path, [JSON.stringify({ segment, checksum })]);
  } catch {
    // A machine without a writable cache works like a fresh one.
  }
}
