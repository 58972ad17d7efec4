import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OpenFile } from '../../../src/eventlog/open-file.ts';
import { encodeRow } from '../../../src/eventlog/rows/encode.ts';
import { FIRST_PREV, walkChain } from '../../../src/eventlog/rows/hash-chain.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const CONTEXT = { execution_id: 7, actor: { user: 'u', host: 'h' }, infra: '0.1.0', target: 'cloud' };

function threeRows(): readonly string[] {
  const lines: string[] = [];
  let prev = FIRST_PREV;
  for (let sequence = 1; sequence <= 3; sequence += 1) {
    const body = { type: 'log.note', note: 'n', detail: { a: sequence } } as const;
    const { line, row } = encodeRow(CONTEXT, body, { sequence, prev, recordedAt: '2026-01-01T00:00:00.000Z' });
    lines.push(line);
    prev = row.hash;
  }
  return lines;
}

test('whichever byte of a row is changed, the chain names that row', async () => {
  const rows = threeRows();
  const path = join(temporaryFolder(), 'log.jsonl');
  const handle = new OpenFile(path, 'a+');
  onTestFinished(() => handle.close());
  const missed: string[] = [];
  // The hash covers every byte except the line feed.
  for (const [index, row] of rows.entries()) {
    for (let at = 0; at < row.length - 1; at += 1) {
      for (const other of ['x', '0', '"']) {
        if (row[at] === other) continue;
        const changed = `${row.slice(0, at)}${other}${row.slice(at + 1)}`;
        handle.truncate(0);
        handle.write(Buffer.from(rows.with(index, changed).join('')));
        const { firstBad } = await walkChain({ handle, size: handle.stat().size, path });
        if (firstBad?.line !== index + 1)
          missed.push(
            `row ${index + 1} of 3, byte ${at} (${row.slice(at - 8, at)}>${row[at]}<${other}): ${JSON.stringify(firstBad)}`,
          );
      }
    }
  }
  expect(missed).toEqual([]);
});
