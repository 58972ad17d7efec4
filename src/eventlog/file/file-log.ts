import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Diagnostic, DiagnosticError } from '../../core/diagnostics.ts';
import type { LogState } from '../event-log.ts';
import { type FoldOptions, LogFold } from '../fold/fold-log.ts';
import {
  type HistoryRow,
  historyRow,
  lineFeeder,
  type NewestFirstReader,
  type OnRow,
  type WantsUrn,
  type Warn,
} from '../history.ts';
import { UnreadableLog } from '../problems.ts';
import { brokenChain, type ChainReport, emptyChain, OWN_ROW_START, readTail, walkChain } from '../rows/hash-chain.ts';
import { type Line, type LogFile, linesFromEnd } from '../rows/lines.ts';
import { scanFact } from '../rows/parse-own-rows.ts';
import { isDocument, type ReadOptions, RowReader, tornNote } from '../rows/read-log.ts';
import { headOf } from '../rows/row-head.ts';
import { type CheckpointCache, foldCached } from './checkpoint-file.ts';

/** After so many rows, signals and timers get a turn. */
const ROWS_IN_A_TURN = 10_000;
/** A merge or an edit may have left rows out of order or broken. Checking this many costs no time that anybody notices. */
const LEAST_CHECKED_ROWS = 10_000;

export interface FileLogOptions extends ReadOptions {
  readonly cache?: CheckpointCache;
}

export interface CheckedLog extends ChainReport {
  /** The error for `firstBad`, else warnings and notes. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Every way to read a log that is in a file: a named one, or a spooled copy of another log. */
export abstract class FileLog<Options extends FileLogOptions> {
  protected readonly options: Options;

  constructor(options: Options) {
    this.options = options;
  }

  /** Runs `body` on the open file. Returns `missing` when the file does not exist. */
  abstract withFile<T>(missing: T, body: (file: LogFile) => Promise<T>): Promise<T>;

  protected async fold(file: LogFile, options: FoldOptions): Promise<LogState> {
    return { ...(await foldCached(file, options, this.options.cache)), head: readHead(file) };
  }

  read(target: string): Promise<LogState> {
    return this.readAt(target);
  }

  readAt(target: string, until?: Date): Promise<LogState> {
    const options = { ...this.options, target, until };
    return this.withFile(new LogFold(options).finish(''), (file) => this.fold(file, options));
  }

  head(): Promise<string | null> {
    return this.withFile(null, async (file) => readHead(file));
  }

  verify(): Promise<void> {
    return this.withFile(undefined, async (file) => {
      const { firstBad } = await walkChain(file);
      if (firstBad !== null) throw new DiagnosticError([brokenChain(firstBad, file.path)]);
    });
  }

  /** Checks the chain and that every row can be read. Looks for `head` (`<sequence>:<hash>`) on the way. */
  walk(head: string | null): Promise<CheckedLog> {
    let chain = emptyChain(head);
    return this.withFile<CheckedLog>({ ...chain, diagnostics: [] }, async (file) => {
      try {
        const hasChain = !isDocument(file);
        if (hasChain) chain = await walkChain(file, head);
        if (chain.firstBad !== null) return { ...chain, diagnostics: [brokenChain(chain.firstBad, file.path)] };
        if (hasChain && chain.unsealed === 0) return { ...chain, diagnostics: tornNote(chain.torn, file.path) };
        return await this.#parseAll(file, chain);
      } catch (error) {
        if (!(error instanceof UnreadableLog)) throw error;
        const { line, why, diagnostics } = error;
        return { ...chain, firstBad: { line, sequence: null, why }, diagnostics };
      }
    });
  }

  /** The chain says nothing about unsealed lines: they may hold many rows, or not be JSON at all. */
  async #parseAll(file: LogFile, chain: ChainReport): Promise<CheckedLog> {
    const reader = new RowReader(file, this.options);
    let rows = 0;
    await reader.each((line) => {
      rows += reader.parse(line).length;
    });
    return { ...chain, rows, unsealed: rows - (chain.rows - chain.unsealed), diagnostics: reader.diagnostics() };
  }

  history(onRow: OnRow, wants?: WantsUrn, warn?: Warn): Promise<void> {
    const isWanted = (line: Line): boolean => {
      const scanned = wants === undefined ? null : scanFact(line);
      return scanned === null || wants?.(scanned.urn, scanned.stack) !== false;
    };
    return this.#eachRow(onRow, isWanted, warn);
  }

  search(onRow: OnRow, mayMatter: (text: string) => boolean): Promise<void> {
    return this.#eachRow(onRow, ({ buffer, start, end }) => {
      const text = buffer.toString('latin1', start, end);
      return !OWN_ROW_START.test(text) || mayMatter(text);
    });
  }

  #eachRow(onRow: OnRow, isWanted: (line: Line) => boolean, warn?: Warn): Promise<void> {
    return this.withFile(undefined, async (file) => {
      const reader = new RowReader(file, this.options);
      await reader.each((line) => {
        if (!isWanted(line)) return;
        for (const row of reader.parse(line)) onRow(historyRow(line.number, row));
      });
      for (const item of reader.diagnostics()) warn?.(item);
    });
  }

  /** Gives up unless infra wrote every row that it reads, in order. The last line may be torn. */
  backwards(taker: NewestFirstReader, warn?: Warn): Promise<boolean> {
    return this.withFile(true, async (file) => {
      if (isDocument(file)) return false;
      const reader = new RowReader(file, this.options);
      try {
        if (!(await feedFromEnd(file, reader, taker))) return false;
      } catch (error) {
        if (error instanceof UnreadableLog) return false;
        throw error;
      }
      for (const item of reader.diagnostics()) warn?.(item);
      return true;
    });
  }

  /** Reads backwards. Gives up on any problem, because only a pass from the start knows line numbers. */
  newest(limit: number): Promise<readonly HistoryRow[] | null> {
    return this.withFile<readonly HistoryRow[] | null>([], async (file) => {
      if (isDocument(file)) return null;
      const reader = new RowReader(file, this.options);
      const rows: HistoryRow[] = [];
      try {
        for (const line of linesFromEnd(file)) {
          for (const row of reader.parse(line).toReversed()) rows.push(historyRow(line.number, row));
          if (rows.length >= limit) break;
        }
      } catch (error) {
        if (error instanceof UnreadableLog) return null;
        throw error;
      }
      const hasWarnings = reader.diagnostics().some(({ severity }) => severity === 'warning');
      return rows.length === 0 || reader.hasReplies || hasWarnings ? null : rows.slice(0, limit).reverse();
    });
  }
}

/** False if a line is unfit, or if the file has no row. */
async function feedFromEnd(file: LogFile, reader: RowReader, taker: NewestFirstReader): Promise<boolean> {
  const feed = lineFeeder(taker, (line) => reader.parse(line).map((row) => historyRow(line.number, row)));
  let checked = 0;
  for (const line of linesFromEnd(file)) {
    const isTorn = !line.terminated && headOf(line) === null && reader.parse(line).length === 0;
    if (isTorn) continue;
    const outcome = feed(line);
    if (outcome === 'unfit') return false;
    checked += 1;
    if (outcome === 'enough' && checked >= LEAST_CHECKED_ROWS) break;
    if (checked % ROWS_IN_A_TURN === 0) await nextTurn();
  }
  return checked > 0;
}

/** `<sequence>:<hash>` of a log's last row; null for a log without rows, and for a document, which has no chain. */
function readHead(file: LogFile): string | null {
  if (isDocument(file)) return null;
  const { lastRow, sequence, prev } = readTail(file, false);
  return lastRow === null ? null : `${sequence}:${prev}`;
}
