// See docs/decisions/0021-archives-by-fflate.md. Other bytes for the same files would deploy every function again.
import { zipSync } from 'fflate';

export interface ZipEntry {
  readonly name: string;
  readonly isExecutable: boolean;
  /** The next entry's read may overwrite the result. */
  read(): Promise<Buffer>;
}

const UNIX = 3;
const [PLAIN_FILE, EXECUTABLE_FILE] = [0o100644, 0o100755];

// A ZIP has its files, then a directory with a record for each file, and then an end record.
const END_LENGTH = 22;
/** The positions of the numbers in the end record. */
const IN_END = { filesOnDisk: 8, files: 10, directoryLength: 12, directoryStart: 16 };
const FILE_START_IN_RECORD = 42;

/**
 * The archive in parts. Its bytes depend only on the entries, and on their order. Each file is packed alone, because
 * `zipSync` holds all that it is given three times in memory.
 */
export async function zipOf(entries: readonly ZipEntry[]): Promise<readonly Buffer[]> {
  const files: Buffer[] = [];
  const records: Buffer[] = [];
  let position = 0;
  for (const entry of inArchiveOrder(entries)) {
    const { file, record } = await packAlone(entry);
    record.writeUInt32LE(position, FILE_START_IN_RECORD);
    files.push(file);
    records.push(record);
    position += file.length;
  }
  const directory = Buffer.concat(records);
  const end = Buffer.from(zipSync({}));
  end.writeUInt16LE(files.length, IN_END.filesOnDisk);
  end.writeUInt16LE(files.length, IN_END.files);
  end.writeUInt32LE(directory.length, IN_END.directoryLength);
  end.writeUInt32LE(position, IN_END.directoryStart);
  return [...files, directory, end];
}

/**
 * The order of an object's keys, in which a name such as `404` comes first. The archives that lie in a cloud have this
 * order, and another checksum would deploy them again.
 */
function inArchiveOrder(entries: readonly ZipEntry[]): readonly ZipEntry[] {
  return Object.values(Object.fromEntries(entries.map((entry) => [entry.name, entry])));
}

async function packAlone({ name, isExecutable, read }: ZipEntry): Promise<{ file: Buffer; record: Buffer }> {
  // A ZIP has the fields of local time, so only a local date gives the same ones in each time zone.
  const mtime = new Date(2000, 0, 1, 12);
  const attrs = (isExecutable ? EXECUTABLE_FILE : PLAIN_FILE) * 2 ** 16;
  const { buffer, byteOffset, length } = zipSync({ [name]: await read() }, { level: 6, mtime, os: UNIX, attrs });
  const zip = Buffer.from(buffer, byteOffset, length);
  const recordStart = zip.subarray(-END_LENGTH).readUInt32LE(IN_END.directoryStart);
  return { file: zip.subarray(0, recordStart), record: zip.subarray(recordStart, -END_LENGTH) };
}
