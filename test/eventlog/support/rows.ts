import { type JsonObject, sha256Hex } from '../../../src/core/values/value.ts';
import type { RowBody } from '../../../src/eventlog/event-log.ts';
import { encodeRow } from '../../../src/eventlog/rows/encode.ts';
import type { Line } from '../../../src/eventlog/rows/lines.ts';
import { context } from './facts.ts';

export const PLACE = { sequence: 3, prev: 'e'.repeat(64), recordedAt: '2026-01-01T00:00:00.000Z' };

/** The sealed row at `PLACE`, without its line end. */
export function rowText(body: RowBody): string {
  return encodeRow(context(), body, PLACE).line.trimEnd();
}

/** The text as a line in the middle of a buffer. */
export function lineOf(text: string): Line {
  const buffer = Buffer.from(`\n${text}\n`);
  return { buffer, start: 1, end: buffer.length - 1, number: 2, offset: 1, terminated: true };
}

/** A sealed row of format 2, with its line end, that continues the rows `before` it. */
export function newerRow(before: string, { prev: _prev, hash: _hash, infra: _infra, ...keys }: JsonObject): string {
  const last = JSON.parse(before.trimEnd().split('\n').at(-1) ?? '');
  const row = { infra_format: 2, infra: '1.4.0', global_sequence: last.global_sequence + 1, ...keys, prev: last.hash };
  return `${JSON.stringify({ ...row, hash: sha256Hex(JSON.stringify(row)) })}\n`;
}
