import { type Diagnostic, diagnostic, messageOf } from '../../core/diagnostics.ts';
import type { Difference, StreamEvent } from '../../core/documents/events.ts';
import { FORMAT_VERSION } from '../../core/documents/plan.ts';
import { failureDocument, withDiagnostics } from '../../views/json/diagnostic.ts';
import { eventDocument, failureEvents } from '../../views/json/events.ts';
import { type ExitCode, exitOfDiagnostics } from '../exit-codes.ts';
import { VERSION } from '../version.ts';
import type { Diagnosed, Renderers, Reporter } from './reporter.ts';

interface Listening {
  readonly command: string;
  readonly onEvent: ((event: object) => unknown) | undefined;
  now(): number;
}

/** Keeps a verb's JSON document for the calling program, and passes on the events of `--format ndjson`. */
export class Collector implements Reporter {
  readonly isStreaming: boolean;
  readonly log = { note: () => {} };
  readonly #listening: Listening;
  readonly #warnings: Diagnostic[] = [];
  #document: object = {};
  #hasListenerFailed = false;

  constructor(listening: Listening) {
    this.#listening = listening;
    this.isStreaming = listening.onEvent !== undefined;
    this.stream({ type: 'version', infra: VERSION, format_version: FORMAT_VERSION });
  }

  /** The result, or the document of a failure. */
  document(): object {
    return detached(withDiagnostics(this.#document, this.#warnings));
  }

  emit(event: StreamEvent): void {
    this.stream(event);
  }

  /** A listener's error must not come between a write and its record, so it only becomes a warning. */
  stream(event: StreamEvent): void {
    const { onEvent, now } = this.#listening;
    if (onEvent === undefined) return;
    const document = detached(eventDocument(event, new Date(now()).toISOString()));
    const listen = async () => onEvent(document);
    listen().catch((error: unknown) => {
      if (this.#hasListenerFailed) return;
      this.#hasListenerFailed = true;
      this.#warnings.push(diagnostic('LISTENER_FAILED', `onEvent failed on ${event.type}: ${messageOf(error)}`));
    });
  }

  warnNow(warning: Diagnostic): void {
    this.#warnings.push(warning);
    this.stream({ type: 'diagnostic', diagnostic: warning });
  }

  preview(): void {}

  async result(report: Diagnosed, { json }: Renderers): Promise<void> {
    for (const item of report.diagnostics) this.stream({ type: 'diagnostic', diagnostic: item });
    this.#document = json();
  }

  async failure(reasons: readonly Diagnostic[], differences: readonly Difference[] | null = null): Promise<ExitCode> {
    for (const event of failureEvents(reasons, differences)) this.stream(event);
    this.#document = failureDocument(this.#listening.command, reasons, differences);
    return exitOfDiagnostics(reasons);
  }
}

/** A copy that the program may change. An integer beyond 2^53 is a string, because a number would lose digits. */
function detached(document: object): object {
  return JSON.parse(JSON.stringify(document, (_key, value) => (typeof value === 'bigint' ? String(value) : value)));
}
