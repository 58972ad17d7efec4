import { randomUUID } from 'node:crypto';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { objectOf, sha256Hex } from '../../core/values/value.ts';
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
  const draft = `${path}.${randomUUID()}.new`;
  try {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await writeFile(draft, JSON.stringify({ segment, checksum }), { flag: 'wx', mode: 0o600 });
    await rename(draft, path);
  } catch {
    // A machine without a writable cache works like a fresh one.
  }
}
