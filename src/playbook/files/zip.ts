// See docs/decisions/0021-archives-by-fflate.md. Other bytes for the same files would deploy every function again.
import { type Zippable, zipSync } from 'fflate';

export interface ZipEntry {
  readonly name: string;
  readonly bytes: Buffer;
  readonly isExecutable: boolean;
}

const UNIX = 3;
const [PLAIN_FILE, EXECUTABLE_FILE] = [0o100644, 0o100755];

/** The bytes depend only on the entries, and on their order. */
export function zipOf(entries: readonly ZipEntry[]): Buffer {
  // A ZIP has the fields of local time, so only a local date gives the same ones in each time zone.
  const mtime = new Date(2000, 0, 1, 12);
  const files: Zippable = Object.fromEntries(
    entries.map(({ name, bytes, isExecutable }) => [
      name,
      [bytes, { attrs: (isExecutable ? EXECUTABLE_FILE : PLAIN_FILE) * 2 ** 16 }],
    ]),
  );
  const { buffer, byteOffset, length } = zipSync(files, { level: 6, mtime, os: UNIX });
  return Buffer.from(buffer, byteOffset, length);
}
