import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { CLAIM_FILE, COPY_FILE, COPY_PREFIX } from '../user-data-copy.ts';
import type { FilePlace } from './local-files.ts';
import type { Yc } from './yc/reads.ts';

/** Where a step's files may be read from, and are copied to. */
export interface CopyPlace extends FilePlace {
  readonly tempFolder: string;
  /** Names this process beside a copy, so that `sweep` can recognise abandoned copies. */
  readonly claim?: () => string;
  /** Removes the copies of killed processes. */
  readonly sweep?: () => Promise<void>;
}

export type YcWithFiles = Yc & { readonly files: CopyPlace };

export interface PrivateCopy {
  readonly path: string;
  /** A copy may hold secrets, so this tries twice. False if the copy is still there. */
  remove(): Promise<boolean>;
}

/** Makes a copy that only the caller can read. Without `content`, `yc` writes the file. Throws DiagnosticError. */
export async function privateCopy(
  content: string | Buffer | null,
  { tempFolder, claim, sweep }: CopyPlace,
  noun: string,
  name = COPY_FILE,
): Promise<PrivateCopy> {
  const noCopy = () => failure('UNSAFE_PATH', `No private copy of the ${noun} could be made.`);
  await sweep?.();
  const folder = await mkdtemp(`${tempFolder}${sep}${COPY_PREFIX}`).catch(() => null);
  if (folder === null) throw noCopy();
  const path = join(folder, name);
  const remove = () =>
    rm(folder, { recursive: true, force: true }).then(
      () => true,
      () => false,
    );
  try {
    if (claim !== undefined) await writeFile(join(folder, CLAIM_FILE), claim(), { mode: 0o600, flag: 'wx' });
    if (content !== null) await writeFile(path, content, { mode: 0o600, flag: 'wx' });
    return { path, remove: async () => (await remove()) || (await remove()) };
  } catch {
    await remove();
    throw noCopy();
  }
}
