// Reads the sources of `--from-terraform` for `drift`, `orphans --unmanaged` and `import --unmanaged`.
import { createHash } from 'node:crypto';
import { quoteArgument } from '../../core/command-hints.ts';
import {
  type Diagnostic,
  DiagnosticError,
  diagnostic,
  diagnosticsOf,
  failure,
  onePerCause,
  shortList,
  throwErrors,
} from '../../core/diagnostics.ts';
import { type Gap, judgedGap, namedGap } from '../../core/documents/unchecked-reasons.ts';
import { decodeText, NOT_TEXT } from '../../core/text/text-encoding.ts';
import { MAX_BYTES } from '../../playbook/files/read-bytes.ts';
import type { Call } from '../run/call.ts';
import { readTerraformState, type StateVersion, type TerraformState } from '../wiring/catalogues.ts';
import type { Readers } from '../wiring/providers.ts';
import { openStateBuckets, type StateBuckets } from '../wiring/state-bucket.ts';
import { hasLogOnStdin, type Workspace } from '../workspace/workspace.ts';
import { copiesAmong, type Version } from './backups-and-copies.ts';
import { namesState } from './excluded-states.ts';
import { isInBucket, localFiles, STATE_SUFFIX, type StateFile, stdinFile } from './state-files.ts';

export interface ReadStates<T> {
  /** One for each state that counts, in the order of the sources. */
  readonly taken: readonly T[];
  /** Warnings that name the older copies, the files of zero bytes, and the objects that a prefix skips. */
  readonly skipped: readonly Diagnostic[];
  /** The errors of the states that could not be read. Only `drift` goes on after one. */
  readonly failures: readonly Diagnostic[];
  /** The states that are unread, excluded or skipped. */
  readonly gaps: readonly Gap[];
  /** The values of `--exclude` that name no state. */
  readonly excludes: readonly string[];
}

/** What is kept of a state while the next ones are read. */
interface Taken<T> extends Version {
  readonly value: T;
}

/** Downloads overlap, so that many small states don't cost a round trip each. Together they fit the limit of one. */
const MOST_AHEAD = 24;
const SKIPS = {
  other_name: {
    rule: `Below a prefix, infra reads only *${STATE_SUFFIX}.`,
    hint: 'give each state of another name its own --from-terraform',
  },
  workspace: {
    rule: "infra does not read a prefix's workspaces, which lie outside it.",
    hint: 'give each workspace its own --from-terraform, or --exclude it',
  },
};
const GIVE_A_STATE = "give a .tfstate, the backend's gs:// or s3:// URL, or the output of `terraform state pull`";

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
  const buckets = sources.some(isInBucket) ? openStateBuckets(call, workspace, readers) : null;
  try {
    const { files, excluded, excludes } = await filesOf(call, buckets);
    const all: Taken<T>[] = [];
    const unread = new Map<string, readonly Diagnostic[]>();
    for (const { file, bytes } of contentsOf(files.filter(isToRead))) {
      const { name, isLocked, isListed } = file;
      try {
        const content = await bytes;
        const { document, ...version } = await stateIn(content, name);
        const hash = createHash('sha256').update(content).digest('hex');
        all.push({ ...version, name, hash, value: await take({ name, isLocked, document }) });
      } catch (error) {
        if (!isListed || call.command === 'import') throw error;
        const reasons = diagnosticsOf(error).map((why) => withWayToExclude(why, name));
        // A search would take the resources of that state for unmanaged.
        if (call.command !== 'drift') throw new DiagnosticError(reasons);
        unread.set(name, reasons);
      }
    }
    const failures = onePerCause([...unread.values()].flat());
    if (all.length === 0) throwErrors(failures);
    const copies = copiesAmong(all);
    const placeholders = files.filter(isPlaceholder).map(({ name }) => name);
    const others = files.filter(({ skippedAs }) => skippedAs).map(({ name }) => name);
    const older = [...copies].flatMap(([copy, { serial }]) => (copy.serial < serial ? copy : []));
    const taken = all.filter((state) => !copies.has(state));
    const skipped = [...placeholders, ...older.map(({ name }) => name), ...others];
    // Zero bytes may be all that is left of a state that moved to a backend, or of a failed download.
    const mayHideResources = placeholders.length + others.length > 0 || hasFurtherResources(older, taken);
    const reasons = [
      ...placeholders.map((name) => `${name} has zero bytes.`),
      ...all.flatMap((state) => whySkipped(state, copies.get(state))),
    ];
    return {
      taken: taken.map(({ value }) => value),
      skipped: [...reasons.map((reason) => diagnostic('STATE_SKIPPED', reason)), ...skipWarnings(files)],
      failures,
      gaps: [
        ...namedGap('unread_states', [...unread.keys()]),
        ...namedGap('excluded_states', excluded),
        ...judgedGap('skipped_states', skipped, mayHideResources),
      ],
      excludes,
    };
  } finally {
    await buckets?.close();
  }
}

function hasFurtherResources(copies: readonly Version[], taken: readonly Version[]): boolean {
  if (copies.length === 0) return false;
  const read = new Set(taken.flatMap(({ resources }) => [...resources]));
  return copies.some(({ resources }) => [...resources].some((one) => !read.has(one)));
}

/** Terraform leaves an empty `terraform.tfstate` behind when it moves the state to a backend. */
function isPlaceholder({ isListed, size, skippedAs }: StateFile): boolean {
  return isListed && size === 0 && !skippedAs;
}

function isToRead(file: StateFile): boolean {
  return !isPlaceholder(file) && !file.skippedAs;
}

function namesSkippedAs(reason: string, files: readonly StateFile[]): readonly string[] {
  return files.filter(({ skippedAs }) => skippedAs === reason).map(({ name }) => name);
}

function skipWarnings(files: readonly StateFile[]): readonly Diagnostic[] {
  return Object.entries(SKIPS).flatMap(([reason, { rule, hint }]) => {
    const names = namesSkippedAs(reason, files);
    return names.length === 0
      ? []
      : diagnostic('STATE_SKIPPED', `${rule} It has skipped ${shortList(names)}.`, { hint });
  });
}

/** No message quotes a URL, which may have a password. */
function checkSources(sources: readonly string[], workspace: Workspace): void {
  if (sources.includes(''))
    throw failure('USAGE', '--from-terraform is empty.', 'give a file, a folder, or a gs:// or s3:// URL');
  if (sources.includes('-') && hasLogOnStdin(workspace))
    throw failure('USAGE', "A state and an event log can't both be on stdin.", 'give one of them as a file');
  const [scheme] = sources.flatMap((source) => (isInBucket(source) ? [] : (/^\w{2,20}:\/\//.exec(source) ?? [])));
  if (scheme === undefined) return;
  const hint = 'pipe `terraform state pull` into --from-terraform -, or copy the states to a folder';
  throw failure('USAGE', `--from-terraform reads gs://, s3:// and local files, but not ${scheme}.`, hint);
}

async function filesOf({ host, flags }: Call, buckets: StateBuckets | null) {
  const [files, excluded] = [new Map<string, StateFile>(), new Map<string, string>()];
  const excludes = new Set(flags.excludes);
  const exclude = ({ name, identity }: Pick<StateFile, 'name' | 'identity'>, source: string) => {
    for (const word of flags.excludes.filter((one) => namesState(one, name, source, host.cwd))) {
      excludes.delete(word);
      excluded.set(identity, name);
    }
  };
  for (const source of flags.fromTerraform) {
    // To look for an object is to download it.
    if (isInBucket(source) && source.endsWith(STATE_SUFFIX)) exclude({ name: source, identity: source }, source);
    if (excluded.has(source)) continue;
    const found =
      buckets !== null && isInBucket(source)
        ? await buckets.filesOf(source)
        : source === '-'
          ? [stdinFile(host)]
          : localFiles(host, source);
    if (!found.some(isToRead)) throw noStatesIn(source, found);
    for (const file of found) {
      exclude(file, source);
      const known = files.get(file.identity);
      if (!file.isListed || known === undefined || known.skippedAs === 'workspace') files.set(file.identity, file);
    }
  }
  return {
    files: [...files.values()].filter(({ identity }) => !excluded.has(identity)),
    excluded: [...excluded.values()],
    excludes: [...excludes],
  };
}

function noStatesIn(source: string, skipped: readonly StateFile[]): Error {
  for (const [reason, { hint }] of Object.entries(SKIPS)) {
    const others = namesSkippedAs(reason, skipped);
    const detail = `There is no Terraform state named *${STATE_SUFFIX} in ${source}, only ${shortList(others)}.`;
    if (others.length > 0) return failure('FILE_UNREADABLE', detail, hint);
  }
  const only = skipped.length === 0 ? '' : `, only zero bytes in ${shortList(skipped.map(({ name }) => name))}`;
  return failure('FILE_UNREADABLE', `There is no Terraform state in ${source}${only}.`, GIVE_A_STATE);
}

function* contentsOf(files: readonly StateFile[]) {
  const ahead: { readonly file: StateFile; readonly bytes: Promise<Buffer> }[] = [];
  const hasRoomFor = ({ size }: StateFile) =>
    ahead.length < MOST_AHEAD && ahead.reduce((sum, { file }) => sum + file.size, size) <= MAX_BYTES;
  for (const file of files) {
    while (ahead.length > 0 && !hasRoomFor(file)) yield* ahead.splice(0, 1);
    const bytes = file.read();
    // A failure is thrown at the file's turn.
    bytes.catch(() => {});
    ahead.push({ file, bytes });
  }
  yield* ahead;
}

async function stateIn(bytes: Buffer, name: string): Promise<StateVersion> {
  try {
    const text = decodeText(bytes);
    if (text === null) throw failure('FILE_UNREADABLE', `${name} ${NOT_TEXT}.`);
    if (text.trim() === '') throw failure('FILE_UNREADABLE', `${name} is empty.`);
    return await readTerraformState(text, name);
  } catch (error) {
    throw new DiagnosticError(diagnosticsOf(error).map((one) => ({ ...one, hint: GIVE_A_STATE })));
  }
}

function withWayToExclude(why: Diagnostic, name: string): Diagnostic {
  const hint = `if nobody uses it any more, add --exclude ${quoteArgument(name)}`;
  return why.hint === GIVE_A_STATE ? { ...why, hint } : why;
}

function whySkipped({ name, serial }: Version, original: Version | undefined): string | [] {
  if (original === undefined) return [];
  return original.serial === serial
    ? `${name} is a copy of ${original.name}.`
    : `${name} is an older copy of ${original.name}: it has the same lineage, and the serial ${serial} instead of ${original.serial}.`;
}
