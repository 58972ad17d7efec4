import { readdir, readFile, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { sha256Hex } from '../../../src/core/values/value.ts';
import type { LogState } from '../../../src/eventlog/event-log.ts';
import type { CheckpointCache } from '../../../src/eventlog/file/checkpoint-file.ts';
import type { JsonlLog } from '../../../src/eventlog/file/jsonl-file.ts';
import { context, factRow } from './facts.ts';
import { plain } from './histories.ts';
import { openLog, temporaryFolder } from './log.ts';

export interface Case {
  readonly folder: string;
  readonly path: string;
  readonly cache: CheckpointCache;
  readonly log: JsonlLog;
  /** What a reader without the cache sees. */
  cold(): Promise<LogState>;
}

export async function freshCase(more: Partial<CheckpointCache> = {}): Promise<Case> {
  const folder = await temporaryFolder();
  const path = join(folder, 'eventlog.jsonl');
  const cache = { folder: join(folder, 'cache', 'infra'), version: '1', minBytes: 1, ...more };
  return { folder, path, cache, log: openLog(path, { cache }), cold: () => openLog(path).read('cloud') };
}

/** A log with a forged checkpoint: a read that uses the checkpoint reports the stack `evil`. */
export async function keptCase(): Promise<Case & { readonly kept: string }> {
  const made = await freshCase();
  await made.log.append(context(), [factRow('a'), factRow('b')]);
  await made.log.read('cloud');
  const [name = ''] = await readdir(made.cache.folder);
  const kept = join(made.cache.folder, name);
  const lines = (await readFile(kept, 'utf8')).replaceAll('"prod"', '"evil"').split('\n').slice(0, -2);
  const body = `${lines.join('\n')}\n`;
  await writeFile(kept, `${body}${sha256Hex(body)}\n`);
  return { ...made, kept };
}

/** Edits a row of the prefix in place, which a reader that trusts the checkpoint misses. */
export async function forgePrefix({ path }: Case): Promise<void> {
  const { atime, mtime } = await stat(path);
  const text = await readFile(path, 'utf8');
  await writeFile(path, text.replace('"stack":"prod"', '"stack":"fake"'));
  await utimes(path, atime, mtime);
}

export const stacksOf = ({ model }: LogState) => [...model.owned.values()].map(({ stack }) => stack);
export const seenBy = (state: LogState) => ({
  ...plain(state.model),
  marks: new Map(state.marks),
  applies: state.lastApplies,
  open: state.openIntents,
  targets: state.targets,
  head: state.head,
});
