import { endsWithSeal } from './hash-chain.ts';
import { bytesOf, type Line } from './lines.ts';
import { tryParse } from './lossless-json.ts';

/** The part of a row of ours that can be read without parsing it. */
export interface RowHead {
  readonly sequence: number;
  readonly type: string;
  readonly recordedAt: string;
  readonly executionId: string;
  /** Of a fact or an intent. Null for any other row. */
  resource(): { readonly urn: string; readonly stack: string } | null;
  /** In a shared log, a run does that before all else. */
  takesLease(): boolean;
}

const HEAD_BYTES = 160;
const HEAD = /^\{"global_sequence":(\d+),"type":"([a-z.]+)","recorded_at":"([^"]*)","execution_id":(\d+),/;
const TEXT = String.raw`"([^"\\]*(?:\\.[^"\\]*)*)"`;
const RESOURCE = new RegExp(String.raw`"provider_fact":\{"urn":${TEXT}.*?,"stack":${TEXT}`, 's');

/** Null unless the line is a whole row as infra writes it. The head is valid only until the next line is read. */
export function headOf(line: Line): RowHead | null {
  const { buffer, start, end } = line;
  const found = HEAD.exec(buffer.toString('latin1', start, Math.min(end, start + HEAD_BYTES)));
  if (found === null || !endsWithSeal(line, end)) return null;
  const { 1: sequence, 2: type = '', 3: recordedAt = '', 4: executionId = '' } = found;
  let resource: ReturnType<RowHead['resource']> | undefined;
  return {
    sequence: Number(sequence),
    type,
    recordedAt,
    executionId,
    resource: () => {
      if (resource === undefined) resource = resourceOf(line);
      return resource;
    },
    takesLease: () => type === 'log.lease' && bytesOf(line).includes('"action":"take"'),
  };
}

function resourceOf({ buffer, start, end }: Line): ReturnType<RowHead['resource']> {
  const found = RESOURCE.exec(buffer.toString('utf8', start, end));
  return found && { urn: unescaped(found[1]), stack: unescaped(found[2]) };
}

function unescaped(text = ''): string {
  return text.includes('\\') ? String(tryParse(`"${text}"`)) : text;
}
