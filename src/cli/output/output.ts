import { access, constants, lstat, open, stat, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { type Diagnostic, DiagnosticError, diagnostic, messageOf } from '../../core/diagnostics.ts';
import type { Difference, EngineEvent, StreamEvent } from '../../core/events.ts';
import { FORMAT_VERSION } from '../../core/plan.ts';
import { renderRefusal } from '../../views/human/apply.ts';
import type { HumanOptions } from '../../views/human/style.ts';
import { failureDocument } from '../../views/json/diagnostic.ts';
import { renderJson } from '../../views/json/render.ts';
import { failureMarkdown } from '../../views/markdown/diagnostics.ts';
import { ndjsonLine } from '../../views/ndjson/events.ts';
import type { Format, OutputFlags } from '../flags.ts';
import { type Host, styleOf } from '../host/host.ts';
import { VERSION } from '../version.ts';
import { openStderrLog, type StderrLog } from './stderr-log.ts';

export interface Addition {
  human(options: HumanOptions): string;
  document(): object;
}

/** A verb's result, with a renderer for each format. */
export interface Result {
  readonly diagnostics: readonly Diagnostic[];
  readonly steps?: readonly { readonly diagnostics: readonly Diagnostic[] }[];
  human(options: HumanOptions): string;
  document(): object;
  /** For reports that people post in pull requests and issues. */
  markdown?(): string;
}

type Forms = Readonly<Record<Exclude<Format, 'ndjson'>, () => string>>;

const FILE_WIDTH = 100;

export async function openOutput(host: Host, flags: OutputFlags, command: string): Promise<Output> {
  for (const file of flags.files) {
    if (writesPlaybook(command)) await refuseExisting(host.cwd, file.path, '--out');
    await checkWritable(resolve(host.cwd, file.path), file.path);
  }
  return new Output(host, flags, command, await openStderrLog(host, flags));
}

/** A report may be overwritten, but not a playbook, which may have been edited. */
function writesPlaybook(command: string): boolean {
  return command === 'import';
}

/** Sends a verb's result to stdout and the `--out` files, and everything else to stderr. */
export class Output {
  readonly log: StderrLog;
  readonly #host: Host;
  readonly #flags: OutputFlags;
  readonly #command: string;
  readonly #stream: string[] = [];
  #unwritten = false;

  constructor(host: Host, flags: OutputFlags, command: string, log: StderrLog) {
    this.#host = host;
    this.#flags = flags;
    this.#command = command;
    this.log = log;
    this.#push({ type: 'version', infra: VERSION, format_version: FORMAT_VERSION });
  }

  /** Writes the event to the NDJSON stream and as a progress line. */
  emit(event: EngineEvent): void {
    this.#push(event);
    this.log.progress(event);
  }

  stream(event: StreamEvent): void {
    this.#push(event);
  }

  /** Writes part of the result while the verb is running. */
  write(text: string): void {
    this.#host.stdout.write(text);
  }

  /** An `--out` file could not be written. The error is already printed. */
  get unwritten(): boolean {
    return this.#unwritten;
  }

  /** The options for human output on stdout. */
  get human(): HumanOptions {
    const style = styleOf(this.#host.stdout, this.#host.env, this.#flags);
    return { ...style, verbose: this.#flags.verbose, showReads: this.#flags.showReads };
  }

  /** Shows a plan before the prompt. With a machine format it goes to stderr. */
  preview(result: Result): void {
    if (this.#flags.format === 'human') this.write(result.human(this.human));
    else
      this.#host.stderr.write(
        result.human({ ...this.human, ...styleOf(this.#host.stderr, this.#host.env, this.#flags) }),
      );
  }

  async result(result: Result): Promise<void> {
    for (const item of result.diagnostics) this.#push({ type: 'diagnostic', diagnostic: item });
    const forms: Forms = {
      json: () => renderJson(result.document()),
      markdown: () => result.markdown?.() ?? '',
      human: () => result.human({ ...this.human, color: false, width: FILE_WIDTH }),
    };
    this.#answer({ ...forms, human: () => result.human(this.human) });
    this.#repeatOnStderr(result);
    await this.#writeFiles(forms);
  }

  /** Nobody may be reading a result that goes to a program or a file, so its warnings and errors go to stderr too. */
  #repeatOnStderr(result: Result): void {
    if (this.#flags.format === 'human' && this.#host.stdout.isTTY) return;
    const all = [result, ...(result.steps ?? [])].flatMap(({ diagnostics }) => diagnostics);
    const isRepeated = ({ severity }: Diagnostic) =>
      severity === 'warning' || (severity === 'error' && this.#flags.format !== 'human');
    this.log.diagnostics(all.filter(isRepeated));
  }

  /** The reasons go to stderr in every format. */
  async failure(diagnostics: readonly Diagnostic[], differences: readonly Difference[] | null = null): Promise<void> {
    const document = failureDocument(this.#command, diagnostics, differences);
    for (const [index, diagnostic] of diagnostics.entries()) {
      const extra = index === 0 && differences !== null && differences.length > 0 ? { differences } : {};
      this.#push({ type: 'diagnostic', diagnostic, ...extra });
    }
    const forms: Forms = {
      json: () => renderJson(document),
      markdown: () => failureMarkdown(this.#command, diagnostics),
      human: () => renderRefusal(diagnostics, differences ?? [], { ...this.human, color: false, width: FILE_WIDTH }),
    };
    this.#answer({ ...forms, human: () => '' });
    if (differences === null || this.#flags.logFormat === 'json') this.log.diagnostics(diagnostics);
    else
      this.#host.stderr.write(
        renderRefusal(diagnostics, differences, {
          ...this.human,
          ...styleOf(this.#host.stderr, this.#host.env, this.#flags),
        }),
      );
    await this.#writeFiles(forms, writesPlaybook(this.#command));
  }

  #answer(forms: Forms): void {
    const { format } = this.#flags;
    if (format !== 'ndjson') this.write(forms[format]());
  }

  #push(event: StreamEvent): void {
    const wanted = this.#flags.format === 'ndjson';
    const kept = this.#flags.files.some(({ format }) => format === 'ndjson');
    if (!wanted && !kept) return;
    const line = ndjsonLine(event, new Date(this.#host.now()).toISOString());
    if (wanted) this.write(line);
    if (kept) this.#stream.push(line);
  }

  /** A failed import writes no playbook file, which would block the next attempt. */
  async #writeFiles(forms: Forms, isWithoutPlaybook = false): Promise<void> {
    await this.keep((format) => {
      if (format === 'human' && isWithoutPlaybook) return null;
      return format === 'ndjson' ? this.#stream.join('') : forms[format]();
    });
  }

  /**
   * Writes the `--out` files, skipping null texts. A failure is printed, not thrown, because the run's changes remain.
   */
  async keep(textOf: (format: Format) => string | null): Promise<void> {
    for (const { format, path } of this.#flags.files) {
      const text = textOf(format);
      if (text === null) continue;
      const written = writesPlaybook(this.#command)
        ? writeNew(this.#host.cwd, path, '--out', text)
        : writeFile(resolve(this.#host.cwd, path), text);
      const error = await written.catch((thrown: unknown) => thrown);
      if (error === undefined) continue;
      this.#unwritten = true;
      this.log.diagnostics([
        diagnostic('OUTPUT_WRITE', `The result can't be written to ${path}: ${messageOf(error)}.`),
      ]);
    }
  }
}

/** Fails before the run, so that its result is not lost. */
async function checkWritable(path: string, given: string): Promise<void> {
  try {
    const stats = await stat(path).catch(() => null);
    if (stats?.isDirectory() === true) throw new Error('it is a folder');
    await access(stats === null ? dirname(path) : path, constants.W_OK);
  } catch (error) {
    throw unwritable(given, error);
  }
}

function unwritable(path: string, error: unknown): DiagnosticError {
  return new DiagnosticError([diagnostic('USAGE', `--out ${path} can't be written: ${messageOf(error)}.`)]);
}

const CREATE_ONLY = constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL | constants.O_NOFOLLOW;

/** Fails early, before any work is done. Throws DiagnosticError (USAGE). */
export async function refuseExisting(cwd: string, file: string, flag: string): Promise<void> {
  const stats = await lstat(resolve(cwd, file)).catch(() => null);
  if (stats !== null) throw alreadyExists(file, flag);
}

/** Never overwrites a file or follows a symlink. Throws DiagnosticError (USAGE). */
export async function writeNew(cwd: string, file: string, flag: string, text: string): Promise<void> {
  try {
    const handle = await open(resolve(cwd, file), CREATE_ONLY, 0o600);
    try {
      await handle.writeFile(text);
    } finally {
      await handle.close();
    }
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') throw alreadyExists(file, flag);
    throw new DiagnosticError([diagnostic('USAGE', `${flag} ${file} can't be written: ${messageOf(error)}.`)]);
  }
}

function alreadyExists(file: string, flag: string): DiagnosticError {
  const detail = `${flag} ${file} already exists, and a playbook is never written over another file.`;
  return new DiagnosticError([
    diagnostic('USAGE', detail, { hint: 'choose another name, or move that file away first' }),
  ]);
}
