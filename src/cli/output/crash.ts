import { stackInSource } from '../../library/system/source-mapped-stack.ts';
import { VERSION } from '../../library/version.ts';
import { block, escapeText } from '../../views/text.ts';

/** The message, stack trace and versions, ready to paste into a bug report. */
export function crashReport(command: string, message: string, error: unknown): string {
  // Relative paths keep the user's folders out of the report.
  const stack = error instanceof Error ? stackInSource(error.stack ?? '', '.') : '';
  const frames = stack.split('\n').filter((line) => /^\s+at /.test(line));
  return block([
    `infra: a bug in infra: ${escapeText(message)}.`,
    ...frames.map((frame) => escapeText(frame)),
    `infra ${VERSION}, Node ${process.version}, ${process.platform} ${process.arch}`,
    `Please report it with this output${command === 'plan' ? ', and with the file that --record writes' : ''}.`,
  ]);
}
