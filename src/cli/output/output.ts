import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { type Diagnostic, diagnostic, messageOf } from '../../core/diagnostics.ts';
import type { Difference, EngineEvent, StreamEvent } from '../../core/events.ts';
import { FORMAT_VERSION } from '../../core/plan.ts';
import { renderRefusal } from '../../views/human/diagnostics.ts';
import type { HumanOptions } from '../../views/human/style.ts';
import { failureDocument, withDiagnostics } from '../../views/json/diagnostic.ts';
import { ndjsonLine } from '../../views/json/events.ts';
import { renderJson } from '../../views/json/render.ts';
import { failureMarkdown } from '../../views/markdown/diagnostics.ts';
import type { Invocation } from '../command.ts';
import { type ExitCode, exitOfDiagnostics } from '../exit-codes.ts';
import { type Format, parseFormat } from '../flag-values.ts';
import { type StreamTraits, styleOf } from '../host/host.ts';
import { VERSION } from '../version.ts';
import { checkWritable, type OutputFile, parseOut, refuseExisting, writeNew } from './files.ts';
import { openStderrLog, type StderrLog } from './stderr-log.ts';

/** A verb's result in each format. NDJSON is written as events instead. */
interface Renderers {
  human(options: HumanOptions): string;
  json(): object;
  markdown?(): string;
}

type Diagnosed = { readonly diagnostics: readonly Diagnostic[]; readonly steps?: readonly Diagnosed[] };

/** Checks `--format` and `--out`. Throws DiagnosticError. */
export async function openOutput(invocation: Invocation, command: string, formats: readonly Format[]): Promise<Output> {
  const { host, flags } = invocation;
  const asked = parseFormat(flags.format, formats);
  const files = flags.out.map((value) => parseOut(value, asked, formats));
  // `exec` prints its own JSON lines in every format.
  const format = command === 'exec' && asked === 'ndjson' ? 'human' : asked;
  const isPlaybook = command === 'import';
  for (const { path } of files) {
    if (isPlaybook) await refuseExisting(host.cwd, path, '--out');
    await checkWritable(resolve(host.cwd, path), path);
  }
  return new Output({ ...invocation, command, format, files, isPlaybook }, await openStderrLog(host, flags));
}

interface OutputSettings extends Invocation {
  readonly command: string;
  readonly format: Format;
  readonly files: readonly OutputFile[];
  /** A report may overwrite a file. A playbook may not, because the file may have been edited. */
  readonly isPlaybook: boolean;
}

/** Sends a verb's result to stdout and the `--out` files, and everything else to stderr. */
export class Output {
  readonly log: StderrLog;
  /** Whether stdout or a file takes NDJSON. */
  readonly isStreaming: boolean;
  /** An `--out` file could not be written. The error is already printed. */
  hasUnwrittenFile = false;
  readonly #settings: OutputSettings;
  /** Null if no `--out` file takes NDJSON. */
  readonly #lines: string[] | null;

  constructor(settings: OutputSettings, log: StderrLog) {
    this.log = log;
    this.#settings = settings;
    this.#lines = settings.files.some(({ format }) => format === 'ndjson') ? [] : null;
    this.isStreaming = settings.format === 'ndjson' || this.#lines !== null;
    this.stream({ type: 'version', infra: VERSION, format_version: FORMAT_VERSION });
    for (const diagnostic of settings.flagWarnings) this.stream({ type: 'diagnostic', diagnostic });
  }

  /** Writes the event to the NDJSON stream and as a progress line. */
  emit(event: EngineEvent): void {
    this.stream(event);
    this.log.progress(event);
  }

  stream(event: StreamEvent): void {
    if (!this.isStreaming) return;
    const { host, format } = this.#settings;
    const line = ndjsonLine(event, new Date(host.now()).toISOString());
    if (format === 'ndjson') host.stdout.write(line);
    this.#lines?.push(line);
  }

  /** Streams a summary that has the length of each list. */
  streamCounts(lists: Readonly<Record<string, readonly unknown[]>>): void {
    const counts = Object.entries(lists).map(([key, { length }]) => [key, length]);
    this.stream({ type: 'summary', summary: Object.fromEntries(counts) });
  }

  /** Shows a plan before the prompt. With a machine format it goes to stderr. */
  preview(human: Renderers['human']): void {
    const { host, format } = this.#settings;
    const stream = format === 'human' ? host.stdout : host.stderr;
    stream.write(human(this.#optionsFor(stream)));
  }

  async result(report: Diagnosed, renderers: Renderers): Promise<void> {
    const { host, format } = this.#settings;
    for (const diagnostic of report.diagnostics) this.stream({ type: 'diagnostic', diagnostic });
    if (format !== 'ndjson') host.stdout.write(this.#render(renderers, format, host.stdout));
    // Nobody may be reading a result that goes to a program or a file, so its problems go to stderr too.
    if (format !== 'human' || !host.stdout.isTTY) {
      const repeated = format === 'human' ? ['warning'] : ['warning', 'error'];
      const all = [report, ...(report.steps ?? [])].flatMap(({ diagnostics }) => diagnostics);
      this.log.diagnostics(all.filter(({ severity }) => repeated.includes(severity)));
    }
    await this.writeFiles((wanted) => this.#render(renderers, wanted));
  }

  /** The reasons go to stderr in every format. Returns their exit code. */
  async failure(reasons: readonly Diagnostic[], differences: readonly Difference[] | null = null): Promise<ExitCode> {
    const { host, flags, format, command, isPlaybook } = this.#settings;
    for (const [index, diagnostic] of reasons.entries()) {
      const extra = index === 0 && differences !== null && differences.length > 0 ? { differences } : {};
      this.stream({ type: 'diagnostic', diagnostic, ...extra });
    }
    const renderers: Renderers = {
      human: (options) => renderRefusal(reasons, differences ?? [], options),
      json: () => failureDocument(command, reasons, differences),
      markdown: () => failureMarkdown(command, reasons),
    };
    if (format === 'json' || format === 'markdown') host.stdout.write(this.#render(renderers, format));
    if (flags.logFormat === 'json') this.log.diagnostics(reasons);
    else host.stderr.write(this.#render(renderers, 'human', host.stderr));
    // A failed import writes no playbook file, which would block the next attempt.
    await this.writeFiles((wanted) => (isPlaybook && wanted === 'human' ? null : this.#render(renderers, wanted)));
    return exitOfDiagnostics(reasons);
  }

  /** Writes the `--out` files, skipping null texts. A failure is printed, not thrown: the run's changes remain. */
  async writeFiles(render: (format: Format) => string | null): Promise<void> {
    const { host, files, isPlaybook } = this.#settings;
    for (const { format, path } of files) {
      const text = render(format);
      if (text === null) continue;
      try {
        await (isPlaybook ? writeNew(host.cwd, path, '--out', text) : writeFile(resolve(host.cwd, path), text));
      } catch (error) {
        this.hasUnwrittenFile = true;
        const detail = `The result can't be written to ${path}: ${messageOf(error)}.`;
        this.log.diagnostics([diagnostic('OUTPUT_WRITE', detail)]);
      }
    }
  }

  #render(renderers: Renderers, format: Format, stream: StreamTraits = { isTTY: false, columns: null }): string {
    if (format === 'human') return renderers.human(this.#optionsFor(stream));
    if (format === 'json') return renderJson(withDiagnostics(renderers.json(), this.#settings.flagWarnings));
    return (format === 'markdown' ? renderers.markdown?.() : this.#lines?.join('')) ?? '';
  }

  #optionsFor(stream: StreamTraits): HumanOptions {
    const { host, flags } = this.#settings;
    return { ...styleOf(stream, host.env, flags), verbose: flags.verbose, showReads: flags.showReads };
  }
}
