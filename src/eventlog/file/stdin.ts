import { randomBytes } from 'node:crypto';
import { open, unlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { failure } from '../../core/diagnostics.ts';
import type { InspectableLog } from '../history.ts';
import { reason, refuseWriting } from '../problems.ts';
import type { LogFile } from '../rows/lines.ts';
import type { ReadOptions } from '../rows/read-log.ts';
import { FileLog } from './file-log.ts';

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
    await (await spool)?.handle.close();
  }

  protected async withFile<T>(_missing: T, body: (file: LogFile) => Promise<T>): Promise<T> {
    this.#spool ??= spool(this.options.input, this.options.spoolFolder ?? tmpdir());
    return body(await this.#spool);
  }
}

/** Copies the stream into an unlinked file, which disappears with the process even after a crash. */
async function spool(input: Readable, folder: string): Promise<LogFile> {
  const path = join(folder, `infra-${randomBytes(16).toString('hex')}`);
  const handle = await open(path, 'wx+', 0o600).catch((error: unknown) => {
    throw failure('LOG_INVALID', `${NAME} can't be kept in ${folder}: ${reason(error)}.`);
  });
  try {
    await unlink(path);
    let size = 0;
    for await (const chunk of input) {
      const bytes = Buffer.isBuffer(chunk) ? chunk : Buffer.from(String(chunk), 'utf8');
      await handle.writeFile(bytes);
      size += bytes.length;
    }
    return { handle, size, path: NAME };
  } catch (error) {
    await handle.close();
    throw failure('LOG_INVALID', `${NAME} could not be read to its end: ${reason(error)}.`);
  }
}
