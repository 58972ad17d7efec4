// Reads the `file` and the `archive` of steps. All paths and sizes are checked before the first file is opened.

import { resolve } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { type Diagnostic, DiagnosticError, diagnosticsOf, failure, throwErrors } from '../../core/diagnostics.ts';
import { compareText } from '../../core/graph.ts';
import type { AllowedFolder, InputFile } from '../../core/steps/local-files.ts';
import type { Step } from '../../core/steps/step.ts';
import { type ByteParts, md5OfParts, sha256OfParts, sizeOfParts } from '../../core/values/bytes.ts';
import { type JsonObject, once, sha256Hex } from '../../core/values/value.ts';
import { confinement } from './allowed-paths.ts';
import { fileInfo, readBytes } from './read-bytes.ts';

/** An archive is packed in memory. */
const MOST_PACKED_BYTES = 256 * 2 ** 20;
/** A ZIP counts its files in 16 bits. */
const MOST_PACKED_FILES = 65_535;
const BASE64_SLICE = 2 ** 16;
const SHARED_ROOM = 4 * 2 ** 20;
const OWNER_EXECUTES = 0o100;

export interface FileAccess {
  readonly allowedFolders: readonly AllowedFolder[];
  /** The bearer tokens of the run, which no file may carry away. */
  readonly tokens: ReadonlySet<string>;
}

export interface FileRequest {
  readonly step: Step;
  /** A path, or the paths by their names in an archive. */
  readonly named: string | JsonObject;
  readonly place: Pick<Diagnostic, 'address' | 'source'>;
  readonly playbookFolder: string;
  /** See `ListedFiles.paths`. */
  readonly listed: ReadonlySet<string> | undefined;
}

/** A file that may be read. */
interface Located {
  /** As the step has it. */
  readonly path: string;
  readonly fullPath: string;
  readonly size: number;
  readonly isExecutable: boolean;
  readonly isOfFileset: boolean;
}

/** With its name in an archive. */
type Member = Located & { readonly name: string };

/** Throws DiagnosticError with every file that can't be used. */
export async function readInputFiles(
  requests: readonly FileRequest[],
  { allowedFolders, tokens }: FileAccess,
): Promise<ReadonlyMap<Step, InputFile>> {
  const confinementOf = once((folder) => confinement(folder, allowedFolders));
  const locate = ({ step, playbookFolder, listed }: FileRequest, path: string): Located => {
    const isOfFileset = listed?.has(path) === true;
    const folder = isOfFileset ? playbookFolder : (step.module?.folder ?? playbookFolder);
    // A fileset's files were confined when they were listed, to the folders of the playbook or module that has it.
    if (!isOfFileset) confinementOf(folder)(path);
    const fullPath = resolve(folder, path);
    const { size, mode } = fileInfo(fullPath, path);
    return { path, fullPath, size, isExecutable: (mode & OWNER_EXECUTES) !== 0, isOfFileset };
  };
  const sources = await forEach(requests, (request) => {
    const { named } = request;
    return typeof named === 'string' ? locate(request, named) : membersOf(named, (path) => locate(request, path));
  });
  // A buffer for each of thousands of files would leave the process that much larger.
  const room = Buffer.allocUnsafe(SHARED_ROOM);
  const read = new Map<string, Promise<InputFile>>();
  return forEach(requests, ({ step }) => {
    const source = sources.get(step) ?? [];
    const key = JSON.stringify(source);
    return read.getOrInsertComputed(key, () =>
      'path' in source ? readFile(source, tokens, room) : pack(source, tokens),
    );
  });
}

/** One at a time, so that only one file is in memory. Throws the errors of all, each at its step. */
async function forEach<T>(requests: readonly FileRequest[], work: (request: FileRequest) => T | Promise<T>) {
  const results = new Map<Step, T>();
  const errors: Diagnostic[] = [];
  for (const request of requests) {
    try {
      results.set(request.step, await work(request));
    } catch (error) {
      errors.push(...diagnosticsOf(error).map((problem) => ({ ...problem, ...request.place })));
    }
  }
  throwErrors(errors);
  return results;
}

/** Sorted, so that the order of a map's keys does not change the archive. */
function membersOf(archive: JsonObject, locate: (path: string) => Located): readonly Member[] {
  const names = Object.keys(archive).sort(compareText);
  if (names.length === 0) throw failure('INVALID_VALUE', 'The archive has no file.', ARCHIVE_FORM);
  if (names.length > MOST_PACKED_FILES)
    throw failure('INVALID_VALUE', `The archive has more than ${MOST_PACKED_FILES} files.`, 'leave some out');
  const members = names.map((name) => {
    const path = archive[name];
    refuseBadName(name, archive);
    if (typeof path === 'string' && path !== '') return { ...locate(path), name };
    throw failure('INVALID_VALUE', `${JSON.stringify(name)} of the archive has no path as its value.`, ARCHIVE_FORM);
  });
  if (members.reduce((sum, { size }) => sum + size, 0) <= MOST_PACKED_BYTES) return members;
  throw failure('FILE_UNREADABLE', 'The files of the archive are together larger than 256 MiB.', 'leave some out');
}

const ARCHIVE_FORM = 'write "{{ filesets.NAME }}", or a map such as { index.js: build/index.js }';

/** Such a name would be unpacked outside the target folder, or not at all. */
function refuseBadName(name: string, archive: JsonObject): void {
  const parts = name.split('/');
  const quoted = JSON.stringify(name);
  if (/[\\\p{Cc}]|^[a-z]:/iu.test(name) || parts.some((part) => ['', '.', '..'].includes(part)))
    throw failure('INVALID_VALUE', `${quoted} can't be a name in an archive.`, 'write a plain path, as in lib/a.js');
  const folder = parts.map((_, at) => parts.slice(0, at).join('/')).find((one) => Object.hasOwn(archive, one));
  if (folder === undefined) return;
  throw failure('INVALID_VALUE', `The archive has both ${quoted} and a file "${folder}".`, 'rename one of them');
}

async function checkedBytes({ path, fullPath }: Located, tokens: ReadonlySet<string>, room?: Buffer): Promise<Buffer> {
  const bytes = await readBytes(fullPath, path, room);
  if (![...tokens].some((token) => bytes.includes(token))) return bytes;
  throw failure('UNSAFE_FILE', `${path} contains an auth token of this run.`, 'take the token out of the file');
}

async function readFile(file: Located, tokens: ReadonlySet<string>, room: Buffer): Promise<InputFile> {
  if (file.isOfFileset) return onDisk(file, await checkedBytes(file, tokens, room));
  return { ...inMemory([await checkedBytes(file, tokens)]), fullPaths: [file.fullPath] };
}

async function pack(members: readonly Member[], tokens: ReadonlySet<string>): Promise<InputFile> {
  const { zipOf } = await import('./zip.ts');
  const largest = members.reduce((most, { size }) => Math.max(most, size), 0);
  // The further byte shows that a file has ended.
  const room = Buffer.allocUnsafe(largest + 1);
  const parts = await zipOf(members.map((member) => ({ ...member, read: () => checkedBytes(member, tokens, room) })));
  return {
    ...inMemory(parts),
    fullPaths: members.map(({ fullPath }) => fullPath),
    packedNames: members.map(({ name }) => name),
  };
}

/** The fingerprint is that of an equal `content`. */
function inMemory(parts: ByteParts): Omit<InputFile, 'fullPaths'> {
  return {
    size: sizeOfParts(parts),
    md5: md5OfParts(parts),
    sha256: sha256OfParts(parts),
    fingerprint: sha256OfParts(inBase64(parts)),
    read: async () => parts,
  };
}

function* inBase64(parts: ByteParts): Iterable<string> {
  const encoder = new StringDecoder('base64');
  for (const part of parts)
    for (let at = 0; at < part.length; at += BASE64_SLICE) yield encoder.write(part.subarray(at, at + BASE64_SLICE));
  yield encoder.end();
}

/** Keeps only the checksums: a fileset may be larger than the memory, and most of its files need no upload. */
function onDisk({ path, fullPath }: Located, bytes: Buffer): InputFile {
  const sha256 = sha256Hex(bytes);
  const read = async () => {
    const now = await readBytes(fullPath, path).catch((error: unknown) =>
      error instanceof DiagnosticError ? null : Promise.reject(error),
    );
    return now !== null && sha256Hex(now) === sha256 ? [now] : null;
  };
  return { size: bytes.length, md5: md5OfParts([bytes]), sha256, fingerprint: sha256, fullPaths: [fullPath], read };
}
