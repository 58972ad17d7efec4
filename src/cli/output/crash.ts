import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { VERSION } from '../../library/version.ts';
import { block, escapeText } from '../../views/text.ts';

/** `at name (file:line:column)` or `at file:line:column`, in a bundled file. */
const FRAME = /^\s+at (?:async )?(?:(.*?) \()?(.+\.cjs):(\d+):(\d+)\)?$/;

/** The message, stack trace and versions, ready to paste into a bug report. */
export function crashReport(command: string, message: string, error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const frames = stack.split('\n').filter((line) => /^\s+at /.test(line));
  return block([
    `infra: a bug in infra: ${escapeText(message)}.`,
    ...frames.map((frame) => escapeText(inSource(frame))),
    `infra ${VERSION}, Node ${process.version}, ${process.platform} ${process.arch}`,
    `Please report it with this output${command === 'plan' ? ', and with the file that --record writes' : ''}.`,
  ]);
}

/** The build leaves a source map beside each file. Only a crash reads it, so it costs no start-up time. */
function inSource(frame: string): string {
  const [, name = '', file, line, column] = FRAME.exec(frame) ?? [];
  if (file === undefined) return frame;
  try {
    const map = new SourceMap(JSON.parse(readFileSync(`${file}.map`, 'utf8')));
    const [row, offset] = [Number(line) - 1, Number(column) - 1];
    const place = map.findEntry(row, offset);
    if (!('originalSource' in place)) return frame;
    const code = readFileSync(file, 'latin1').split('\n')[row] ?? '';
    const declaredAt = code.lastIndexOf(`function ${name}(`, offset);
    const declared = declaredAt < 0 ? {} : map.findEntry(row, declaredAt + 'function '.length);
    // The minifier renames functions and classes, but not methods.
    const original = 'name' in declared ? declared.name : /\.(\w{3,})$/.exec(name)?.[1];
    const where = `${place.originalSource}:${place.originalLine + 1}:${place.originalColumn + 1}`;
    return original ? `    at ${original} (${where})` : `    at ${where}`;
  } catch {
    return frame;
  }
}
