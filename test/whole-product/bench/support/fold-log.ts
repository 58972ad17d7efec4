import { readFileSync } from 'node:fs';
import { openJsonlLog } from '../../../../src/eventlog/file/jsonl-file.ts';
import { generateLog, MILLION_ROWS } from './generate-log.ts';

// A program of its own: `generate PATH [ROWS]` writes the log, `fold PATH CACHE` reads it once; one JSON line on stdout.
const [, , verb, path = '', last] = process.argv;
if (verb === 'generate') {
  const rows = Number(last ?? MILLION_ROWS.rows);
  const shape = { ...MILLION_ROWS, rows, owned: (rows * MILLION_ROWS.owned) / MILLION_ROWS.rows };
  process.stdout.write(`${JSON.stringify(await generateLog(path, shape))}\n`);
} else {
  const start = performance.now();
  const log = openJsonlLog({
    path,
    infraFolder: null,
    actor: { user: 'bench', host: 'bench.example' },
    ...(last === undefined ? {} : { cache: { folder: last, version: 'bench' } }),
  });
  const { model } = await log.read('cloud');
  const ms = performance.now() - start;
  process.stdout.write(`${JSON.stringify({ ms, owned: model.owned.size, mb: peakMegabytes() })}\n`);
}

/** Of this program alone: a child's own maxRSS starts at what its parent had. */
function peakMegabytes(): number {
  const peak = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1];
  return Number(peak) / 1024;
}
