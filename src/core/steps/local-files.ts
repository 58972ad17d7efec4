// The caller's files that steps send, and the folders that they may come from.

import type { ByteParts } from '../values/bytes.ts';

/** A folder outside its own in which a playbook may read files. */
export interface AllowedFolder {
  /** Absolute. */
  readonly path: string;
  /** True for `--allow-path`, and false for `allow_paths` of infra.yaml, which anyone may have written. */
  readonly allowsHidden: boolean;
}

/** The names in a relative path that start with a dot. A checkout's `.env` and `.git/config` hold credentials. */
export function hiddenNamesIn(path: string): readonly string[] {
  return path.split(/[\\/]/).filter((name) => name.startsWith('.') && name !== '.' && name !== '..');
}

/** The file that a step's `file` names, or the ZIP that its `archive` makes. */
export interface InputFile {
  readonly size: number;
  /** In base64, as Cloud Storage returns it. */
  readonly md5: string;
  /** In hex, as `sha256sum` prints it. */
  readonly sha256: string;
  /** The hash that stands for the bytes in the digest of an upload. */
  readonly fingerprint: string;
  /** The absolute path of the file, or of each file of the archive. */
  readonly fullPaths: readonly string[];
  /** For an archive: the names of its files. */
  readonly packedNames?: readonly string[];
  /** Those of its files that git ignores. Unset if there is none. */
  readonly ignored?: readonly IgnoredFile[];
  /** The bytes that have these checksums. Null if the file has changed since. */
  read(): Promise<ByteParts | null>;
}

/** A file of a fileset that git ignores, and that the fileset does not name. Such a file is often a key. */
export interface IgnoredFile {
  /** Its path inside the fileset's folder, or that of the ignored folder which holds it. */
  readonly name: string;
  readonly by: 'git' | '.gcloudignore';
  /** The lines that leave out, and that take, all such files of its fileset. */
  readonly hint: string;
}

/** An input that names local files: `file` has one path, and `archive` a map of them. */
export type FileInput = 'file' | 'archive';

/** The result of listing the filesets of a playbook and of its modules. */
export interface ListedFiles {
  /** Every value of a fileset. Such a path starts at the playbook's folder, whichever module's step has it. */
  readonly paths: ReadonlySet<string>;
  /** By their absolute paths. */
  readonly ignored: ReadonlyMap<string, IgnoredFile>;
  /** If the run does without the folder of a fileset: the names of the steps whose loops are empty. */
  readonly unlistedLoops: readonly string[];
}
