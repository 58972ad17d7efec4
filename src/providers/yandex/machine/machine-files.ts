// Reads, fills and checks a machine's user data and Compose file.
import { isUtf8 } from 'node:buffer';
import { type Diagnostic, diagnostic, isError, throwErrors } from '../../../core/diagnostics.ts';
import type { Declaration, InputProblem } from '../../../core/steps/action-spec.ts';
import { mapAt, omit, sha256Hex, textAt, type ValueObject } from '../../../core/values/value.ts';
import { problem } from '../../kit/inputs.ts';
import { SPEC_LABEL } from '../live-resource.ts';
import { FileError, readLocalFile } from '../local-files.ts';
import type { CopyPlace } from '../private-copy.ts';
import { withSpec } from '../read/spec.ts';
import { cloudConfig } from './cloud-config.ts';
import { composeFile } from './compose.ts';
import { type CheckedText, type Flaw, inLines, linesWith } from './file-checks.ts';
import { COMPOSE_OFFSETS, filled, offsetsOf, VARIABLES, versionOf } from './file-variables.ts';
import { sendsUserData } from './logins.ts';

export interface MachineFile {
  readonly noun: string;
  /** The keys of its path and of its digest. */
  readonly input: string;
  readonly digest: string;
  isSent(desired: ValueObject): boolean;
  check(text: string, desired: ValueObject): CheckedText;
}

export const USER_DATA: MachineFile = {
  noun: 'user data',
  input: 'user_data_file',
  digest: 'user_data_sha256',
  isSent: sendsUserData,
  check: cloudConfig,
};

export const COMPOSE: MachineFile = {
  noun: 'Compose file',
  input: 'docker_compose_file',
  digest: 'docker_compose_sha256',
  isSent: (desired) => 'docker_compose_sha256' in desired,
  check: composeFile,
};

export const FILES = [USER_DATA, COMPOSE];

/** The declaration has the digests as the playbook wrote them, and `desired` has the results that are known by now. */
interface Machine {
  readonly declaration: Pick<Declaration, 'desired' | 'options'> & { readonly address?: string };
  readonly desired: ValueObject;
}

/** The cloud's limit for one value of metadata. */
const MAX_BYTES = 256 * 1024;
const TOO_LARGE: Flaw = {
  detail: `has more than ${MAX_BYTES / 1024} KiB, counting what infra adds to it.`,
  hint: 'Let the machine download its large parts.',
};

/** Characters that `--metadata-from-file` treats as syntax, or might: its quoting is undocumented. */
const SEPARATORS = /[,=[\]{}"'`$\\\p{C}\p{Zl}\p{Zp}]/u;

/** All errors and warnings of a machine's files. Without a place, as for an untrusted playbook, none is opened. */
export async function machineFileProblems(machine: Machine, place: CopyPlace | null): Promise<readonly InputProblem[]> {
  if (place === null)
    return FILES.filter(({ input }) => input in machine.declaration.options).map((file) =>
      problem([file.input], `${subjectOf(file, machine)} is not opened for an untrusted playbook.`, 'FILE_NOT_READ'),
    );
  const checked = FILES.filter((file) => file.isSent(machine.desired)).map((file) => check(file, machine, place));
  return (await Promise.all(checked)).flatMap(({ problems }) => problems);
}

/** The errors that no check without the cloud can find: those of the variables' present values, and of a new machine. */
export async function writeErrors(machine: Machine, place: CopyPlace, isNew: boolean): Promise<readonly Diagnostic[]> {
  const isFilled = VARIABLES in machine.desired;
  const isDue = (file: MachineFile) => file.isSent(machine.desired) && (isFilled || (isNew && file === USER_DATA));
  const checked = await Promise.all(FILES.filter(isDue).map((file) => check(file, machine, place)));
  return errorsAmong([
    ...(isFilled ? checked.flatMap(({ problems }) => problems) : []),
    ...(isNew ? checked.flatMap(({ ofCreate }) => ofCreate) : []),
  ]);
}

/** The text for the file's private copy. Throws DiagnosticError, which never quotes the file. */
export async function contentToSend(file: MachineFile, machine: Machine, place: CopyPlace): Promise<string> {
  const { content, problems, ofCreate } = await check(file, machine, place);
  throwErrors(errorsAmong([...problems, ...ofCreate]));
  return content;
}

/** Adds to each file's digest the variables that the file uses. A fact has them already. Throws DiagnosticError. */
export async function withFileVersions(
  declaration: Declaration,
  desired: ValueObject,
  place: CopyPlace,
): Promise<ValueObject> {
  const files = FILES.filter(({ input }) => input in declaration.options);
  if (!(VARIABLES in desired) || files.length === 0) return desired;
  const [variables, versioned] = [mapAt(desired, VARIABLES), { ...desired }];
  for (const file of files) {
    const { text = '', problems } = await read(file, { declaration, desired }, place);
    throwErrors(errorsAmong(problems));
    versioned[file.digest] = versionOf(textAt(declaration.desired, file.digest), text, variables);
    const offsets = file === COMPOSE ? offsetsOf(text, variables) : '';
    if (offsets !== '') versioned[COMPOSE_OFFSETS] = offsets;
  }
  const labels = mapAt(desired, 'labels');
  return SPEC_LABEL in labels ? withSpec(declaration, { ...versioned, labels: omit(labels, [SPEC_LABEL]) }) : versioned;
}

async function check(file: MachineFile, machine: Machine, place: CopyPlace) {
  const { text, problems } = await read(file, machine, place);
  if (SEPARATORS.test(place.tempFolder)) {
    const detail = `The ${file.noun} is copied to TMPDIR, whose path has a character that yc reads as a separator.`;
    problems.push(problem([file.input], detail, 'UNSAFE_FILE', 'TMPDIR=/tmp'));
  }
  if (text === undefined) return { content: '', problems, ofCreate: [] };
  const { content, flaws } = file.check(filled(text, mapAt(machine.desired, VARIABLES)), machine.desired);
  const all = [...flaws, ...(Buffer.byteLength(content) > MAX_BYTES ? [TOO_LARGE] : []), ...unfilledResults(text)];
  const among = (wanted: boolean) =>
    all.filter(({ isOfCreate = false }) => isOfCreate === wanted).map((flaw) => problemOf(flaw, file, machine));
  return { content, problems: [...problems, ...among(false)], ofCreate: among(true) };
}

/** Gives the text despite a wrong mode or digest, so that one run tells all problems. */
async function read(
  file: MachineFile,
  machine: Machine,
  place: CopyPlace,
): Promise<{ text?: string; problems: InputProblem[] }> {
  const { options, desired, address } = machine.declaration;
  // `ssh_public_keys` make user data without a file.
  if (!(file.input in options)) return { text: '{}', problems: [] };
  const wanted = {
    file: textAt(options, file.input),
    input: file.input,
    noun: file.noun,
    maxBytes: MAX_BYTES,
    isRunAsRoot: true,
  } as const;
  const found = await readLocalFile(wanted, address, place).catch((error: unknown) =>
    error instanceof FileError ? error : Promise.reject(error),
  );
  if (found instanceof FileError) return { problems: [found.problem] };
  const [{ content }, problems] = [found, [...found.problems]];
  const unusable = (flaw: Flaw) => ({ problems: [...problems, problemOf(flaw, file, machine)] });
  if (content.length > MAX_BYTES) return unusable(TOO_LARGE);
  const [text, digest] = [content.toString(), textAt(desired, file.digest)];
  if (sha256Hex(content) !== digest)
    problems.push({ ...problemOf(otherDigest(file, text, digest), file, machine), path: [file.digest] });
  return isUtf8(content) ? { text, problems } : unusable({ detail: 'is not UTF-8 text.', hint: 'Save it as UTF-8.' });
}

function otherDigest({ digest: key }: MachineFile, text: string, digest: string): Flaw {
  const ends = Object.entries({ lf: '\n', crlf: '\r\n' });
  const [former] = ends.find(([, end]) => sha256Hex(text.replace(/\r?\n/g, end)) === digest) ?? [];
  if (former === undefined)
    return {
      detail: `has another digest than ${key}.`,
      hint: `Review the file, then set ${key} to what sha256sum prints for it.`,
    };
  return {
    detail: `has another digest than ${key}: only its line ends have changed, as git or an editor may do.`,
    hint: `Save it with ${former.toUpperCase()} line ends, and give it "text eol=${former}" in .gitattributes.`,
  };
}

function unfilledResults(text: string): readonly Flaw[] {
  const lines = linesWith(text, /\{\{-?\s*steps[.[]/);
  const detail = `has a template for a step's result${inLines(lines)}, which reaches the machine unfilled: only file_variables are filled.`;
  const hint = `Write \${NAME} there, and give NAME that template in file_variables.`;
  return lines.length === 0 ? [] : [{ detail, hint, code: 'TEMPLATE_NOT_FILLED' }];
}

function subjectOf({ noun, input }: MachineFile, { declaration: { options } }: Machine): string {
  return input in options ? `The ${noun} ${JSON.stringify(options[input])}` : `The ${noun}`;
}

function problemOf({ detail, hint, code }: Flaw, file: MachineFile, machine: Machine): InputProblem {
  return problem([file.input], `${subjectOf(file, machine)} ${detail}`, code, hint);
}

function errorsAmong(problems: readonly InputProblem[]): readonly Diagnostic[] {
  return problems.map(({ code, detail, hint = null }) => diagnostic(code, detail, { hint })).filter(isError);
}
