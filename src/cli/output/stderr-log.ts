import type { Diagnostic } from '../../core/diagnostics.ts';
import type { EngineEvent } from '../../core/events.ts';
import { renderDiagnostics } from '../../views/human/diagnostics.ts';
import { progressLine } from '../../views/human/progress.ts';
import { block, escapeText } from '../../views/text.ts';
import type { Flags } from '../flags.ts';
import { type Host, styleOf } from '../host/host.ts';

/** Progress and diagnostics on stderr. */
export interface StderrLog {
  progress(event: EngineEvent): void;
  diagnostics(diagnostics: readonly Diagnostic[]): void;
  /** Suppressed by --quiet. */
  note(text: string): void;
}

/** Text for people, or JSON lines for machines (`--log-format json`). */
export async function openStderrLog(host: Host, flags: Flags): Promise<StderrLog> {
  if (flags.logFormat === 'json') return openJsonLog(host, flags);
  const style = styleOf(host.stderr, host.env, flags);
  return {
    progress: (event) => {
      if (!flags.quiet) host.stderr.write(progressLine(event, flags) ?? '');
    },
    diagnostics: (diagnostics) => host.stderr.write(renderDiagnostics(diagnostics, style)),
    note: (text) => {
      if (!flags.quiet) host.stderr.write(block([escapeText(text)]));
    },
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
    progress: (event) => {
      const text = progressLine(event, flags)?.trimEnd();
      if (text !== undefined) logger.info({ type: event.type, ...loggedFields(event) }, text);
    },
    diagnostics: (diagnostics) => {
      for (const { severity, code, summary, detail, address, urn, hint } of diagnostics) {
        logger[LEVELS[severity]]({ type: 'diagnostic', code, detail, address, urn, hint }, summary);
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
