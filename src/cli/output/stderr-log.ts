import { hintText } from '../../core/command-hints.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { EngineEvent } from '../../core/documents/events.ts';
import type { Flags } from '../../library/flags.ts';
import { renderDiagnostics } from '../../views/human/diagnostics.ts';
import { fitted } from '../../views/human/wrap-lines.ts';
import type { View } from '../../views/model/view.ts';
import { block, escapeText } from '../../views/text.ts';
import { type Host, styleOf } from '../host/host.ts';

/** Progress and diagnostics on stderr. */
export interface StderrLog {
  /** `text` is the event's line, already escaped. Suppressed by --quiet. */
  progress(event: EngineEvent, text: string): void;
  diagnostics(diagnostics: readonly Diagnostic[]): void;
  /** Suppressed by --quiet. */
  note(text: string): void;
}

/** Shows on stderr what a command is doing. */
export interface Progress {
  /** The command prints through this host, so that no text lands between live lines. */
  readonly host: Host;
  readonly log: StderrLog;
  show(event: EngineEvent): void;
  /** The number of findings that wait for an author has changed by so many. */
  awaitAuthors(change: number): void;
  /** The part of a report that the same terminal has not shown yet. */
  unseen(view: View): View;
  stop(): void;
}

/** Text for people, or JSON lines for machines (`--log-format json`). */
export async function openStderrLog(host: Host, flags: Flags): Promise<StderrLog> {
  if (flags.logFormat === 'json') return openJsonLog(host, flags);
  const style = styleOf(host.stderr, host.env, flags);
  const say = (line: string): void => {
    if (!flags.quiet) host.stderr.write(fitted(block([line]), style));
  };
  return {
    progress: (_event, text) => say(text),
    diagnostics: (diagnostics) => host.stderr.write(renderDiagnostics(diagnostics, style)),
    note: (text) => say(escapeText(text)),
  };
}

const LEVELS = { error: 'error', warning: 'warn', note: 'info' } as const;

async function openJsonLog(host: Host, flags: Flags): Promise<StderrLog> {
  const { pino } = await import('pino');
  const logger = pino(
    { level: flags.quiet ? 'warn' : 'info', base: null, timestamp: pino.stdTimeFunctions.isoTime },
    { write: (line: string) => host.stderr.write(line) },
  );
  return {
    progress: (event, text) => logger.info({ type: event.type, ...loggedFields(event) }, text),
    diagnostics: (diagnostics) => {
      for (const { severity, code, summary, detail, address, urn, hint } of diagnostics) {
        const fields = { code, detail: hintText(detail), address, urn, hint: hint && hintText(hint) };
        logger[LEVELS[severity]]({ type: 'diagnostic', ...fields }, summary);
      }
    },
    note: (text) => logger.info(text),
  };
}

/** Only selected fields are logged, because a whole event may contain sensitive data. */
function loggedFields(event: EngineEvent): object {
  switch (event.type) {
    case 'step_start':
    case 'step_progress':
      return { address: event.address };
    case 'operation':
      return { address: event.address, operation: event.operation };
    case 'step_outcome':
      return { address: event.step.address, outcome: event.step.outcome, duration_ms: event.step.duration_ms };
    case 'lock_acquired':
      return { stacks: event.stacks };
    default:
      return {};
  }
}
