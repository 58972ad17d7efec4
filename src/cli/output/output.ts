import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { enablingIn } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, failure, messageOf } from '../../core/diagnostics.ts';
import { FORMAT_VERSION } from '../../core/documents/enums.ts';
import type { Difference, EngineEvent, StreamEvent } from '../../core/documents/events.ts';
import type { ApplyReport, Plan } from '../../core/documents/plan.ts';
import type { Listener } from '../../library/caller.ts';
import { StepNames } from '../../library/run/step-names.ts';
import { checkWritable, isSameFile, refuseExisting, replaceFile, writeNew } from '../../library/system/output-files.ts';
import { VERSION } from '../../library/version.ts';
import { renderRefusal } from '../../views/human/diagnostics.ts';
import { withFailuresFolded } from '../../views/human/fold-entries.ts';
import { renderText } from '../../views/human/render.ts';
import type { HumanOptions } from '../../views/human/style.ts';
import { failureDocument, withDiagnostics } from '../../views/json/diagnostic.ts';
import { failureEvents, ndjsonLine } from '../../views/json/events.ts';
import { renderJson } from '../../views/json/render.ts';
import { notQuotedBy } from '../../views/model/danger-kinds.ts';
import { saidOnce } from '../../views/model/drop-repeats.ts';
import { failureView } from '../../views/model/failure.ts';
import { namedDiagnostics, resourceNames, withStepNames } from '../../views/model/resource-names.ts';
import { verbatimView } from '../../views/model/verbatim.ts';
import { withoutWarningsOf, withPlannedDangersCounted } from '../../views/model/verbs/apply.ts';
import type { Detail, ResourceNames, View } from '../../views/model/view.ts';
import type { Invocation } from '../command.ts';
import { type Format, formatsOf, PICTURE_FORMATS, parseFormat } from '../formats.ts';
import { type StreamTraits, styleOf } from '../host/host.ts';
import { type OutputFile, parseOut } from './out-flag.ts';
import { isReplaceable, sealed } from './partial-import.ts';
import { openProgress } from './progress.ts';
import type { Progress, StderrLog } from './stderr-log.ts';

type ViewOf = (detail: Detail) => View;

/** A result in each form. `human` is for plain text, such as a playbook. NDJSON is written as events. */
type Renderers = { json(): object; terraform?(): Promise<string>; readonly forJob?: ForJob } & Viewed;
type Viewed = { readonly view: ViewOf } | { human(options: HumanOptions): string };

/** A plan or its apply, and its view without the digest and the confirming command. */
type ForJob = { readonly report: Plan | ApplyReport; readonly unconfirmed: ViewOf };

type Diagnosed = { readonly diagnostics: readonly Diagnostic[]; readonly steps?: readonly Diagnosed[] };

type Result = Renderers & Pick<View, 'diagnostics'>;

/** A test report also lists what passed, and a picture has the unchanged steps that others depend on. */
const WITH_UNCHANGED: readonly Format[] = ['junit', ...PICTURE_FORMATS];

/** Programs match their findings from run to run, so a resource keeps its URN there. */
const WITH_URNS: readonly Format[] = ['junit', 'sarif'];

const FILE: StreamTraits = { isTTY: false, columns: null };

/** Checks `--format` and `--out`. Throws DiagnosticError. */
export async function openOutput(invocation: Invocation, command: string): Promise<Output> {
  const { host, flags } = invocation;
  const formats = formatsOf(command);
  // `human` stands for the command's default, which is DOT for `graph`.
  const given = flags.format === 'human' ? 'human' : parseFormat(flags.format, formats);
  const files = flags.out.map((value) => parseOut(value, given, formats));
  const asked = given === 'human' ? (formats[0] ?? given) : given;
  // `exec` prints its own JSON lines in every format.
  const format = command === 'exec' && asked === 'ndjson' ? 'human' : asked;
  if (!flags.unmanaged && [format, ...files.map((file) => file.format)].includes('terraform'))
    throw failure('USAGE', "Terraform's import blocks are written only for unmanaged resources.", 'add --unmanaged');
  const isPlaybook = command === 'import';
  for (const { path } of files) {
    if (isPlaybook && !(await isReplaceable(path, invocation))) await refuseExisting(host.cwd, path, '--out');
    await checkWritable(resolve(host.cwd, path), `--out ${path}`);
  }
  const progress = await openProgress(invocation, command, format === 'ndjson' || command === 'exec');
  return new Output({ ...invocation, host: progress.host, command, format, files, isPlaybook }, progress);
}

interface OutputSettings extends Invocation {
  readonly command: string;
  readonly format: Format;
  readonly files: readonly OutputFile[];
  /** A report may overwrite a file. A playbook may not, because the file may have been edited. */
  readonly isPlaybook: boolean;
}

/** Sends a command's result to stdout and the `--out` files, and everything else to stderr. */
export class Output implements Listener {
  readonly progress: Progress;
  readonly log: StderrLog;
  /** Whether stdout or a file takes NDJSON. */
  readonly isStreaming: boolean;
  readonly names = new StepNames();
  readonly #shownNames: ResourceNames;
  /** An `--out` file could not be written. The error is already printed. */
  hasUnwrittenFile = false;
  /** The `--out` file that has got an import's text. */
  writtenPlaybook: string | null = null;
  readonly #settings: OutputSettings;
  /** Null if no `--out` file takes NDJSON. */
  readonly #lines: string[] | null;
  /** They were printed before the result, which has them only in the formats that are read without stderr. */
  readonly #earlyWarnings: Diagnostic[];
  /** The plan that was shown before the prompt. */
  #previewed: View | null = null;

  constructor(settings: OutputSettings, progress: Progress) {
    this.progress = progress;
    this.log = progress.log;
    this.#settings = settings;
    this.#shownNames = resourceNames(this.names, settings.flags.verbose);
    this.#earlyWarnings = [...settings.flagWarnings];
    this.#lines = settings.files.some(({ format }) => format === 'ndjson') ? [] : null;
    this.isStreaming = settings.format === 'ndjson' || this.#lines !== null;
    this.stream({ type: 'version', infra: VERSION, format_version: FORMAT_VERSION });
    for (const diagnostic of settings.flagWarnings) this.stream({ type: 'diagnostic', diagnostic });
  }

  /** Writes the event to the NDJSON stream and as a progress line. */
  emit(event: EngineEvent): void {
    this.stream(event);
    this.progress.show(event);
  }

  note(text: string): void {
    this.log.note(text);
  }

  readonly awaitAuthors = (change: number): void => this.progress.awaitAuthors(change);

  /** Prints a warning that can't wait for the result, also under `--quiet`. */
  warnNow(diagnostic: Diagnostic): void {
    this.#earlyWarnings.push(diagnostic);
    this.stream({ type: 'diagnostic', diagnostic });
    this.#logDiagnostics([diagnostic]);
  }

  stream(event: StreamEvent): void {
    if (!this.isStreaming) return;
    const { host, format } = this.#settings;
    const line = ndjsonLine(event, new Date(host.now()).toISOString());
    if (format === 'ndjson') host.stdout.write(line);
    this.#lines?.push(line);
  }

  /** Shows a plan before the prompt. With a machine format it goes to stderr. */
  preview(view: ViewOf): void {
    const { host, format } = this.#settings;
    const stream = format === 'human' ? host.stdout : host.stderr;
    const options = this.#optionsFor(stream);
    this.#previewed = view({ ...options, isBeforePrompt: true });
    stream.write(renderText(this.#previewed, options));
  }

  async result(report: Diagnosed, renderers: Renderers): Promise<void> {
    const { host, format, files, isPlaybook } = this.#settings;
    const result = { ...renderers, diagnostics: report.diagnostics };
    this.progress.stop();
    for (const diagnostic of report.diagnostics) this.stream({ type: 'diagnostic', diagnostic });
    const isInFileOnly = isPlaybook && format === 'human' && files.some((file) => file.format === 'human');
    if (format !== 'ndjson' && !isInFileOnly) host.stdout.write(await this.#render(result, format, host.stdout));
    // Nobody may be reading a result that goes to a program or a file, so its problems go to stderr too.
    // A playbook is no report, and has no hints.
    if (format !== 'human' || isPlaybook || !(host.stdout.isTTY || host.areStreamsMerged)) {
      const repeated = format === 'human' && !('error' in report) ? ['warning'] : ['warning', 'error'];
      const all = [report, ...(report.steps ?? [])].flatMap(({ diagnostics }) => diagnostics);
      // A picture has no place for this note, which every format must give.
      const isUntold = (code: string) => code === 'SKIPPED_BUT_OWNED' && PICTURE_FORMATS.some((one) => one === format);
      const problems = all.filter(({ severity, code }) => repeated.includes(severity) || isUntold(code));
      this.#logDiagnostics(problems);
    }
    await this.#handToJob(result);
    const lacksApis = isPlaybook && report.diagnostics.some(enablingIn);
    await this.writeFiles(async (wanted) => {
      const text = await this.#render(result, wanted);
      return lacksApis && wanted === 'human' ? sealed(text, this.#settings) : text;
    });
  }

  /** The reasons go to stderr in every format. */
  async failure(reasons: readonly Diagnostic[], differences: readonly Difference[] | null = null): Promise<void> {
    const { host, flags, format, command, isPlaybook } = this.#settings;
    this.progress.stop();
    for (const event of failureEvents(reasons, differences)) this.stream(event);
    const result: Result = {
      diagnostics: reasons,
      human: (options) => renderRefusal(namedDiagnostics(reasons, this.#shownNames), differences ?? [], options),
      json: () => failureDocument(command, reasons, differences),
      view: () => failureView(command, reasons, differences ?? []),
    };
    if (format !== 'human' && format !== 'ndjson') host.stdout.write(await this.#render(result, format));
    if (flags.logFormat === 'json') this.log.diagnostics(reasons);
    else host.stderr.write(await this.#render(result, 'human', host.stderr));
    await this.#handToJob(result);
    await this.writeFiles(async (wanted, path) => {
      // An error in place of the playbook, or of the known report, would block the next attempt.
      const isKnown = flags.known !== null && (await isSameFile(host.cwd, path, flags.known));
      return isKnown || (isPlaybook && wanted === 'human') ? null : this.#render(result, wanted);
    });
  }

  /** Writes the `--out` files, skipping those without content. A failure is printed, not thrown: the run's changes remain. */
  async writeFiles(render: (format: Format, path: string) => Promise<string | null> | string | null): Promise<void> {
    const { host, files, isPlaybook } = this.#settings;
    for (const { format, path } of files) {
      const text = await render(format, path);
      if (text === null) continue;
      try {
        if (!isPlaybook) await writeFile(resolve(host.cwd, path), text);
        else if (await isReplaceable(path, this.#settings)) await replaceFile(resolve(host.cwd, path), text);
        else await writeNew(host.cwd, path, '--out', text);
        if (isPlaybook && format === 'human') this.writtenPlaybook ??= path;
      } catch (error) {
        this.hasUnwrittenFile = true;
        const detail = `The result can't be written to ${path}: ${messageOf(error)}.`;
        this.log.diagnostics([diagnostic('OUTPUT_WRITE', detail)]);
      }
    }
  }

  async #handToJob(result: Result): Promise<void> {
    const { watch } = this.#settings;
    if (watch === undefined) return;
    const { forJob, diagnostics } = result;
    const comment = async (shown: Result, reserved = 0) => {
      if (this.#settings.command !== 'plan') return this.#render(shown, 'markdown');
      const { renderForPipeline } = await import('./pipeline-formats.ts');
      const { asComment } = await import('../../views/model/plan/for-comment.ts');
      return renderForPipeline('markdown', asComment(this.viewIn('markdown', shown)), this.#settings, reserved);
    };
    watch.take({
      diagnostics: [...diagnostics, ...this.#earlyWarnings],
      report: forJob?.report ?? null,
      markdown: await comment(result),
      annotations: await this.#render(result, 'github'),
      unconfirmed: (reserved) => comment(forJob ? { ...result, view: forJob.unconfirmed } : result, reserved),
    });
  }

  #logDiagnostics(items: readonly Diagnostic[]): void {
    this.log.diagnostics(this.#settings.flags.logFormat === 'json' ? items : namedDiagnostics(items, this.#shownNames));
  }

  async #render(result: Result, format: Format, stream = FILE): Promise<string> {
    if (format === 'json') return renderJson(withDiagnostics(result.json(), this.#earlyWarnings));
    if (format === 'ndjson') return this.#lines?.join('') ?? '';
    if (format === 'human') {
      const options = this.#optionsFor(stream);
      if ('human' in result) return result.human(options);
      return renderText(this.#unseen(result.view(options), stream), options);
    }
    if (format === 'terraform') {
      // A failure becomes comments, because Terraform reads every file of its folder.
      const { hclComments } = await import('../../views/terraform/hcl.ts');
      return result.terraform?.() ?? hclComments((await this.#render(result, 'human')).trimEnd().split('\n'));
    }
    const { renderForPipeline } = await import('./pipeline-formats.ts');
    return renderForPipeline(format, this.viewIn(format, result), this.#settings);
  }

  /** The result as a format other than text and JSON shows it. */
  viewIn(format: Format, result: Viewed & Diagnosed): View {
    const options = this.#optionsFor(FILE);
    const names = WITH_URNS.includes(format) ? undefined : this.#shownNames;
    const verbose = options.verbose || WITH_UNCHANGED.includes(format);
    const detail = {
      ...options,
      names,
      color: false,
      verbose,
      startsWithDangers: format === 'markdown' || format === 'html',
      isAnnotated: format === 'github' || names === undefined,
    };
    const view = 'view' in result ? result.view(detail) : verbatimView(result.human(detail));
    // These formats are read without stderr, so they carry its warnings too.
    const diagnostics = [...notQuotedBy(result.diagnostics, view.dangers), ...this.#earlyWarnings];
    const once = names?.showsUrns === false ? saidOnce(view) : view;
    const shown = format === 'markdown' && !verbose ? withFailuresFolded(once) : once;
    return withStepNames({ ...shown, diagnostics }, names);
  }

  /** The part of a report that the stream does not show yet. */
  #unseen(report: View, stream: StreamTraits): View {
    const rest = stream === FILE ? report : this.#withoutPlanned(report);
    return stream.isTTY ? this.progress.unseen(rest) : rest;
  }

  #withoutPlanned(report: View): View {
    if (this.#previewed !== null) return withoutWarningsOf(this.#previewed, report);
    return this.#settings.flags.verbose ? report : withPlannedDangersCounted(report);
  }

  #optionsFor(stream: StreamTraits): HumanOptions {
    const { host, flags, operands } = this.#settings;
    // A file's lines do not depend on COLUMNS.
    const env = stream === FILE ? {} : host.env;
    const { verbose, showReads, brief } = flags;
    const detail = { verbose, showReads, brief, namesPlaybooks: operands.length > 0, names: this.#shownNames };
    return { ...styleOf(stream, env, flags), ...detail };
  }
}
