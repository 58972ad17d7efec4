import { deepStrictEqual, equal, ok } from 'node:assert/strict';
import { DiagnosticError } from '../../../src/core/diagnostics.ts';
import type { LogState } from '../../../src/eventlog/event-log.ts';
import { FileLog, type FileLogOptions } from '../../../src/eventlog/file/file-log.ts';
import type { HistoryRow } from '../../../src/eventlog/history.ts';
import type { OpenFile } from '../../../src/eventlog/open-file.ts';
import type { LogFile } from '../../../src/eventlog/rows/lines.ts';
import { ProviderCatalogues } from '../../../src/library/wiring/catalogues.ts';
import { damaged, failedOn, someLines, textsIn } from './damage.ts';
import { type Draw, drawFrom, pick } from './expressions.ts';
import { JSON_SNIPPETS, jsonFrom } from './json.ts';

const OURS = textsIn('fixtures/released', /eventlog\.jsonl$/);
const FOREIGN = textsIn('fixtures/eventlogs', /(log\.jsonl|reply\.json)$/);
const SNIPPETS = [...JSON_SNIPPETS, '<<<<<<< HEAD', '"records":[', '"result":{', '"rows":[', '/', 'projects/'];
const VALUES = ['"delete"', '"adopt"', '"deleted"', '"provider.fact"', '"provider.intent"', '"yandex"', '"google"'];
/** A key with its number, text or word. */
const MEMBER = /("\w+": ?)("(?:[^"\\]|\\.)*"|[\w.-]+|(?=[[{]))/g;

const { toOurs } = await new ProviderCatalogues().loadAll();

/** The file stays open from one seed to the next. */
class ScratchLog extends FileLog<FileLogOptions & { readonly handle: OpenFile }> {
  withFile<T>(_missing: T, body: (file: LogFile) => Promise<T>): Promise<T> {
    const { handle } = this.options;
    return body({ handle, size: handle.stat().size, path: 'log.jsonl' });
  }
}

/** Throws unless each way to read the seed's log gives its rows or a diagnostic, and the ways agree. */
export async function tryLog(seed: number, scratch: OpenFile): Promise<void> {
  const draw = drawFrom(seed);
  const whole = logFrom(draw);
  const text = draw(2) === 0 ? damaged(draw, whole, SNIPPETS) : withOtherValues(draw, whole);
  const bytes = Buffer.from(text);
  scratch.truncate(0);
  scratch.write(bytes);
  const open = (skipInvalid: boolean) => new ScratchLog({ mapForeign: toOurs, skipInvalid, handle: scratch });
  try {
    // Without --skip-invalid, plain facts are scanned and not parsed.
    const [scanned, parsed] = [
      await answerOf(open(false).read('emulator')),
      await answerOf(open(true).read('emulator')),
    ];
    ok(scanned === null || parsed !== null, '--skip-invalid must read what is read without it.');
    if (scanned !== null && parsed !== null && !hasSkipped(parsed)) deepStrictEqual(foldOf(scanned), foldOf(parsed));

    const rows: HistoryRow[] = [];
    const isWhole = (await answerOf(open(false).history((row) => void rows.push(row)))) !== null;
    const newest = await answerOf(open(false).newest(2));
    if (isWhole && newest !== null) deepStrictEqual(newest.map(withoutLine), rows.slice(-2).map(withoutLine));

    const head = headOf(whole);
    const { firstBad, headFound, unsealed } = await open(false).walk(head);
    if (firstBad === null && headFound === true && unsealed === 0)
      equal(rowsOf(text).startsWith(rowsOf(whole)), true, 'The chain must notice a changed row.');
  } catch (cause) {
    throw failedOn(text, cause);
  }
}

function logFrom(draw: Draw): string {
  if (draw(2) === 0) return pick(draw, FOREIGN);
  const log = pick(draw, OURS);
  // Only the first rows of a log are a whole chain.
  if (draw(3) === 0) return `${log.split('\n', 1 + draw(4)).join('\n')}\n`;
  const rows = someLines(draw, log, 5);
  if (draw(4) > 0) return rows;
  const list = rows.trim().replaceAll('\n', pick(draw, [',', ',\n']));
  return pick(draw, ['[@]', '{"records":[@]}', '{\n"command":"log show","rows":[@]}']).replace('@', () => list);
}

/** Keeps the text JSON, so that the checks of a row's fields are reached. */
function withOtherValues(draw: Draw, text: string): string {
  const odds = 1 + ((text.match(MEMBER)?.length ?? 0) >> 1);
  return text.replace(MEMBER, (member, key: string, value: string) => {
    if (draw(odds) > 0) return member;
    const other = draw(3) === 0 ? pick(draw, VALUES) : jsonFrom(draw, 2).replace(/[\r\n]/g, '');
    return value === '' ? `${key}${other},"former":` : key + other;
  });
}

/** Null for a diagnostic. Any other error is a bug. */
function answerOf<T>(reading: Promise<T>): Promise<T | null> {
  return reading.catch((error: unknown) => (error instanceof DiagnosticError ? null : Promise.reject(error)));
}

function hasSkipped({ diagnostics }: LogState): boolean {
  return diagnostics.some(({ code }) => code === 'LOG_INVALID');
}

function foldOf({ model, marks, openIntents, targets, head }: LogState) {
  return { model, marks, openIntents, targets, head };
}

/** Reading from the end knows no line numbers. */
function withoutLine(row: HistoryRow) {
  return { ...row, line: 0 };
}

function headOf(log: string): string | null {
  return /"global_sequence":(\d+),.*"hash":"(\w+)"\}\n$/.exec(log)?.slice(1).join(':') ?? null;
}

/** Line ends, blank lines and a byte order mark are no part of a row. */
function rowsOf(log: string): string {
  return log
    .replace(/^\ufeff/, '')
    .split(/\r?\n|\r$/)
    .filter((line) => /[^ \t\r]/.test(line))
    .join('\n');
}
