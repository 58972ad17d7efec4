import { createReadStream, existsSync, mkdtempSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { compare, inTurn, median, round, run } from './measure.mjs';

const THIS_CHECKOUT = fileURLToPath(new URL('../../../..', import.meta.url));
/** A checkout of release 0.8.0 or older has the second. */
const READERS = ['test/whole-product/bench/support/fold-log.ts', 'test/bench/support/fold-log.ts'];
const COLD_ROUNDS = 5;
const WARM_ROUNDS = 15;

/** A log of a million rows: read cold, read on from the checkpoint, and beside it the file itself. */
export async function fold({ folder, checkout }) {
  const program = await bundleReader(folder, checkout);
  const log = join(folder, 'eventlog.jsonl');
  const cache = join(folder, 'cache');
  const { bytes, owned } = await writeLog(log);
  const cold = await rounds(COLD_ROUNDS, [program, 'fold', log]);
  await run([program, 'fold', log, cache]);
  const warm = await rounds(WARM_ROUNDS, [program, 'fold', log, cache]);
  const reading = median(await inTurn(() => timesOf(COLD_ROUNDS, () => readThrough(log))));
  const against = 'reading the file';
  const size = `${round(bytes / 1e6, 0)} MB, ${owned} owned`;
  return [
    {
      name: 'folding 1,000,000 rows, cold',
      value: round(cold.ms, 0),
      unit: 'ms',
      against,
      ratio: round(cold.ms / reading),
      memory: round(cold.mb, 0),
      atMost: { value: 2500, memory: 150 },
      note: size,
    },
    {
      name: 'the same from a checkpoint',
      value: round(warm.ms, 0),
      unit: 'ms',
      against,
      ratio: round(warm.ms / reading),
      memory: round(warm.mb, 0),
      atMost: { value: 200 },
    },
  ];
}

/** The newest runs of the same log. Both times are those of whole processes. */
export async function history({ folder, checkout, cli }) {
  const program = await bundleReader(folder, checkout);
  const log = join(folder, 'eventlog.jsonl');
  await writeLog(log);
  const newest = [cli, 'history', '--limit', '20', '--eventlog', log];
  const figure = await compare(newest, [program, 'fold', log], COLD_ROUNDS, { cwd: folder });
  const atMost = { ratio: 1, memory: 200 };
  return [{ name: 'history --limit 20 of 1,000,000 rows', unit: 'ms', against: 'a cold fold', atMost, ...figure }];
}

/** Both checkouts read the log that this one writes. It has a million rows, unless `rows` says otherwise. */
export async function writeLog(path, rows) {
  const program = await bundleReader(mkdtempSync(join(dirname(path), 'writer-')), THIS_CHECKOUT);
  return JSON.parse((await run([program, 'generate', path, ...(rows ? [String(rows)] : [])])).stdout);
}

async function bundleReader(folder, checkout) {
  const build = await rolldown({
    cwd: checkout,
    input: { reader: READERS.find((path) => existsSync(join(checkout, path))) },
    platform: 'node',
  });
  await build.write({ dir: folder, format: 'esm', entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' });
  await build.close();
  return join(folder, 'reader.mjs');
}

async function rounds(count, args) {
  const results = [];
  for (let index = 0; index < count; index += 1) results.push(JSON.parse((await run(args)).stdout));
  return { ms: median(results.map(({ ms }) => ms)), mb: Math.max(...results.map(({ mb }) => mb)) };
}

async function timesOf(count, work) {
  const times = [];
  for (let index = 0; index < count; index += 1) {
    const start = performance.now();
    await work();
    times.push(performance.now() - start);
  }
  return times;
}

function readThrough(path) {
  return new Promise((done, fail) => {
    createReadStream(path, { highWaterMark: 1 << 20 })
      .on('data', () => undefined)
      .on('end', done)
      .on('error', fail);
  });
}
