// A log's first row states its format as `infra_format`, and a row without that key has format 1. Each row of a higher
// format begins with the key and then `infra`:
//   {"infra_format":2,"infra":"1.4.0",...
// The readers' shortcuts expect `global_sequence` first, so none of them passes over such a row.

import { causeOf, type DiagnosticError, failure } from '../../core/diagnostics.ts';
import type { Line } from './lines.ts';
import { integerOf, isLosslessObject, type LosslessJson, sequenceIn, sequenceOf } from './lossless-json.ts';

/** The format that this release reads and writes. Raise `CHECKPOINT_FORMAT` with it, or a checkpoint hides the rows. */
export const FORMAT = 1;

const VERSION = /^\d+\.\d+\.\d+[\w.+-]{0,64}$/;
const START = /^\{"infra_format":(\d+),"infra":"([^"]*)"/;
const START_BYTES = 128;
const LETTER_I = 0x69;

/** Thrown where the log's name is not known. No reader may skip such a row, not even with `--skip-invalid`. */
export class NewerRow extends Error {
  readonly #format: number;
  readonly #release: string;
  readonly #row: string;

  constructor(format: number, release: string, sequence: number | null) {
    super(`infra ${release} wrote a row in format ${format}, and this release reads only format ${FORMAT}`);
    this.#format = format;
    this.#release = release;
    this.#row = sequence === null ? 'A row' : `Row ${sequence}`;
  }

  refusal(log: string): DiagnosticError {
    const detail = `${this.#row} of ${log} has format ${this.#format}, which infra ${this.#release} wrote. This release reads only format ${FORMAT}.`;
    return failure('LOG_TOO_NEW', detail, `upgrade infra to ${this.#release} or later`);
  }
}

/** Throws NewerRow. An export may have reordered the keys. Another tool's row does not name a version of infra. */
export function refuseNewerRow(row: LosslessJson | undefined): void {
  if (!isLosslessObject(row) || row['infra_format'] === undefined) return;
  const [format, release] = [Number(integerOf(row['infra_format'])), row['infra']];
  if (isNewer(format, release)) throw new NewerRow(format, release, sequenceOf(row));
}

/** For a line that is not parsed, or can't be: it may be unfinished. Throws DiagnosticError (LOG_TOO_NEW). */
export function refuseNewerLine(line: Line, log: string): void {
  const { buffer, start, end } = line;
  if (buffer[start + 2] !== LETTER_I) return;
  const [, digits, release] = START.exec(buffer.toString('latin1', start, Math.min(end, start + START_BYTES))) ?? [];
  const format = Number(digits);
  if (isNewer(format, release)) throw new NewerRow(format, release, sequenceIn(line) ?? null).refusal(log);
}

/** For a caller that does not read the log's rows. It throws only LOG_TOO_NEW, and lets a damaged log pass. */
export async function refuseNewerLog(log: { verify(): Promise<void> }): Promise<void> {
  await log.verify().catch((error: unknown) => {
    if (causeOf(error).code === 'LOG_TOO_NEW') throw error;
  });
}

function isNewer(format: number, release: LosslessJson | undefined): release is string {
  return format > FORMAT && typeof release === 'string' && VERSION.test(release);
}
