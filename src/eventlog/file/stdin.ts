import { tmpdir } from 'node:os';
import type { Readable } from 'node:stream';
import type { InspectableLog } from '../history.ts';
import { refuseWriting } from '../problems.ts';
import type { LogFile } from '../rows/lines.ts';
import type { ReadOptions } from '../rows/read-log.ts';
import { FileLog } from './file-log.ts';
import { spool } from './spool.ts';

export interface StreamLogOptions extends ReadOptions {
  /** Read to its end once, when the log is first asked for. */
  readonly input: Readable;
  /** The folder for a copy of the input; the system's temporary folder by default. */
  readonly spoolFolder?: string;
}

const NAME = 'standard input';

/** A log from a stream (`--eventlog -`), of any shape that a file may have. It can only be read. */
export function openStreamLog(options: StreamLogOptions): StreamLog {
  return new StreamLog(options);
}

export class StreamLog extends FileLog<StreamLogOptions> implements InspectableLog {
  readonly url = '-';
  readonly writable = false;
  readonly lock: InspectableLog['lock'] = () => refuseWriting(`An event log on ${NAME}`);
  readonly append: InspectableLog['append'] = () => refuseWriting(`An event log on ${NAME}`);
  #spool: Promise<LogFile> | null = null;

  async close(): Promise<void> {
    const spool = this.#spool;
    this.#spool = null;
    (await spool)?.handle.close();
  }

  async withFile<T>(_missing: T, body: (file: LogFile) => Promise<T>): Promise<T> {
    this.#spool ??= spool(this.options.input, this.options.spoolFolder ?? tmpdir(), NAME);
    return body(await this.#spool);
  }
}
