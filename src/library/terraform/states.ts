// Reads the sources of `--from-terraform` for `drift`, `orphans --unmanaged` and `import --unmanaged`.
import { createHash } from 'node:crypto';
import {
  type Diagnostic,
  DiagnosticError,
  diagnostic,
  diagnosticsOf,
  failure,
  shortList,
} from '../../core/diagnostics.ts';
import { decodeText } from '../../core/text/text-encoding.ts';
import { MAX_BYTES } from '../../playbook/files/read-bytes.ts';
import type { Call } from '../run/call.ts';
import { readTerraformState, type StateVersion, type TerraformState } from '../wiring/catalogues.ts';
import type { Readers } from '../wiring/providers.ts';
import { openStateBuckets, type StateBuckets } from '../wiring/state-bucket.ts';
import { hasLogOnStdin, type Workspace } from '../workspace/workspace.ts';
import { localFiles, type StateFile, stdinFile } from './state-files.ts';

export interface ReadStates<T> {
  /** One for each state that counts, in the order of the sources. Never empty. */
  readonly taken: readonly T[];
  /** Warnings that name the older copies and the files of zero bytes. */
  readonly skipped: readonly Diagnostic[];
}

/** What is kept of a state while the next ones are read. */
interface Taken<T> extends Omit<StateVersion, 'document'> {
  readonly name: string;
  readonly hash: string;
  readonly value: T;
}

/** Downloads overlap, so that many small states don't cost a round trip each. Together they fit the limit of one. */
const MOST_AHEAD = 24;
const GIVE_A_STATE = "give a .tfstate, the backend's gs://bucket/prefix, or the output of `terraform state pull`";

/**
 * Parses the states one after another, and keeps only what `take` makes of each. It also gets a state that later proves
 * to be an older copy, and that result is dropped: so it must report nothing itself. Throws DiagnosticError.
 */
export async function readStates<T>(
  call: Call,
  workspace: Workspace,
  readers: Readers,
  take: (state: TerraformState) => T | Promise<T>,
): Promise<ReadStates<T>> {
  const sources = call.flags.fromTerraform;
  checkSources(sources, workspace);
  const buckets = sources.some(isInBucket) ? await openStateBuckets(call, workspace, readers) : null;
  try {
    const files = await filesOf(call, sources, buckets);
    const all: Taken<T>[] = [];
    for await (const { file, bytes } of contentsOf(files.filter((one) => !isPlaceholder(one)))) {
      const { name, isLocked } = file;
      const { document, ...version } = await stateIn(bytes, name);
      const hash = createHash('sha256').update(bytes).digest('hex');
      all.push({ ...version, name, hash, value: await take({ name, isLocked, document }) });
    }
    const copies = new Map(all.map((state) => [state, whyCopy(state, all)]));
    const reasons = [
      ...files.filter(isPlaceholder).map(({ name }) => `${name} has zero bytes.`),
      ...[...copies.values()].filter((reason) => reason !== null),
    ];
    return {
      taken: all.filter((state) => copies.get(state) === null).map(({ value }) => value),
      skipped: reasons.map((reason) => diagnostic('STATE_SKIPPED', reason)),
    };
  } finally {
    await buckets?.close();
  }
}

const isInBucket = (source: string) => source.startsWith('gs://');

/** Terraform leaves an empty `terraform.tfstate` behind when it moves the state to a backend. */
function isPlaceholder({ isListed, size }: StateFile): boolean {
  return isListed && size === 0;
}

/** No message quotes a URL, which may have a password. */
function checkSources(sources: readonly string[], workspace: Workspace): void {
  if (sources.includes(''))
    throw failure('USAGE', '--from-terraform is empty.', 'give a file, a folder or a gs:// URL');
  if (sources.includes('-') && hasLogOnStdin(workspace))
    throw failure('USAGE', "A state and an event log can't both be on stdin.", 'give one of them as a file');
  const [scheme] = sources.flatMap((source) => (isInBucket(source) ? [] : (/^\w{2,20}:\/\//.exec(source) ?? [])));
  if (scheme === undefined) return;
  const hint = 'pipe `terraform state pull` into --from-terraform -, or copy the states to a folder';
  throw failure('USAGE', `--from-terraform reads gs:// and local files, but not ${scheme}.`, hint);
}

async function filesOf({ host }: Call, sources: readonly string[], buckets: StateBuckets | null): Promise<StateFile[]> {
  const files = new Map<string, StateFile>();
  for (const source of sources) {
    const found =
      buckets !== null && isInBucket(source)
        ? await buckets.filesOf(source)
        : source === '-'
          ? [stdinFile(host)]
          : localFiles(host, source);
    if (found.every(isPlaceholder)) throw noStatesIn(source, found);
    for (const file of found) if (!file.isListed || !files.has(file.identity)) files.set(file.identity, file);
  }
  return [...files.values()];
}

function noStatesIn(source: string, empty: readonly StateFile[]): Error {
  const only = empty.length === 0 ? '' : `, only zero bytes in ${shortList(empty.map(({ name }) => name))}`;
  return failure('FILE_UNREADABLE', `There is no Terraform state in ${source}${only}.`, GIVE_A_STATE);
}

async function* contentsOf(files: readonly StateFile[]) {
  const ahead: { readonly file: StateFile; readonly bytes: Promise<Buffer> }[] = [];
  const hasRoomFor = ({ size }: StateFile) =>
    ahead.length < MOST_AHEAD && ahead.reduce((sum, { file }) => sum + file.size, size) <= MAX_BYTES;
  for (const file of files) {
    while (ahead.length > 0 && !hasRoomFor(file))
      for (const first of ahead.splice(0, 1)) yield { ...first, bytes: await first.bytes };
    const bytes = file.read();
    // A failure is thrown at the file's turn.
    bytes.catch(() => {});
    ahead.push({ file, bytes });
  }
  for (const { file, bytes } of ahead) yield { file, bytes: await bytes };
}

async function stateIn(bytes: Buffer, name: string): Promise<StateVersion> {
  try {
    const decoded = decodeText(bytes);
    if (decoded.kind !== 'text') throw failure('FILE_UNREADABLE', `${name} ${decoded.problem}.`);
    if (decoded.text.trim() === '') throw failure('FILE_UNREADABLE', `${name} is empty.`);
    return await readTerraformState(decoded.text, name);
  } catch (error) {
    throw new DiagnosticError(diagnosticsOf(error).map((one) => ({ ...one, hint: GIVE_A_STATE })));
  }
}

/** Null if the state counts. Two states of the highest serial both count if they differ. */
function whyCopy(state: Taken<unknown>, all: readonly Taken<unknown>[]): string | null {
  const { name, lineage, serial, hash } = state;
  if (lineage === null) return null;
  const family = all.filter((other) => other.lineage === lineage).sort((a, b) => b.serial - a.serial);
  const [newest = state] = family;
  if (newest.serial > serial)
    return `${name} is an older copy of ${newest.name}: it has the same lineage, and the serial ${serial} instead of ${newest.serial}.`;
  const first = family.find((other) => other.hash === hash) ?? state;
  return first === state ? null : `${name} is a copy of ${first.name}.`;
}
