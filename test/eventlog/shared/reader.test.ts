import { expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import type { HasHistory } from '../../../src/eventlog/history.ts';
import { segmentName } from '../../../src/eventlog/shared/segments.ts';
import type { SharedLog } from '../../../src/eventlog/shared/shared-log.ts';
import { findRuns } from '../../../src/verbs/history.ts';
import { context, factRow, intentRow, outcomeRow } from '../support/facts.ts';
import { memoryBucket } from '../support/memory-bucket.ts';

const digestOf = (run: number) => sha256Hex(String(run));
const runsOf = (log: HasHistory, limit: number | null) =>
  findRuns([log], { stack: null, since: null, until: null, limit, hide: (values) => values, warn: () => {} });

async function update(log: SharedLog, run: number, name: string, digest = digestOf(run), stack = 'prod') {
  const fact = factRow(name, { desired: { run }, execution_id: run, digest, stack });
  const own = context({ execution_id: run });
  const [intent] = await log.append(own, [
    intentRow(name, { operation: 'update', stack, provider_fact: fact.provider_fact }),
  ]);
  await log.append(own, [outcomeRow(intent?.global_sequence ?? 0, 'done'), fact]);
}

/** Takes four segments. */
async function apply(log: SharedLog, run: number, name = 'web', digest = digestOf(run)) {
  const stop = new AbortController().signal;
  const held = await log.lock(['prod'], 0, { context: context({ execution_id: run }), digest, stop });
  await log.plans.save({ digest, savedAt: '2026', by: 'apply', document: {} });
  await update(log, run, name, digest);
  await held.release();
}

/** The newest checkpoint covers 100 of the 104 segments. Only the first run has written `rare`. */
async function oldLog() {
  const bucket = memoryBucket();
  const log = bucket.open();
  for (let run = 1; run <= 26; run += 1) await apply(log, run, run === 1 ? 'rare' : 'web');
  bucket.gets.length = 0;
  return { ...bucket, log };
}

test('the newest runs take one batch of older segments, and equal those of a full pass', async () => {
  const { open, gets } = await oldLog();
  const newest = await runsOf(open(), 5);
  expect(gets.filter((name) => name.startsWith('log/')).sort()[0]).toBe(segmentName(68));
  const whole = open();
  expect(newest).toEqual((await runsOf({ history: (onRow) => whole.history(onRow) }, null)).slice(0, 5));
});

test('history goes back as far as an earlier value lies', async () => {
  const { open, log } = await oldLog();
  await apply(log, 34, 'rare');
  expect(await runsOf(open(), 1)).toMatchObject([{ changes: [{ fields: [{ before: 1, after: 34 }] }] }]);
});

test('an adoption has earlier values only if the stack owned the resource before', async () => {
  const { open, log, gets, clocks } = await oldLog();
  const adopt = async (run: number, name: string) => {
    clocks.wall += 1000;
    const fields = { verb: 'adopt', outcome: 'adopted', origin: 'adopted', step: name, desired: { run } } as const;
    await log.append(context({ execution_id: run }), [factRow(name, fields)]);
    return (await runsOf(open(), 1))[0]?.changes[0]?.fields;
  };
  expect(await adopt(34, 'new')).toEqual([]);
  expect(gets).not.toContain(segmentName(99));
  expect(await adopt(35, 'rare')).toMatchObject([{ before: 1, after: 35 }]);
});

test('history has all of a run that began before the runs of another stack', async () => {
  const log = memoryBucket().open();
  await update(log, 1, 'slow', digestOf(1), 'data');
  for (const run of [2, 3]) await apply(log, run);
  await log.append(context({ execution_id: 1 }), [
    factRow('old', { stack: 'data', verb: 'delete', outcome: 'deleted', step: 'old' }),
  ]);
  expect((await runsOf(log, 1))[0]?.changes).toHaveLength(2);
});

const resealed = (text: string) =>
  text
    .replace('tester', 'forger')
    .replace(/^(.*),"hash":"\w+"/, (_, open) => `${open},"hash":"${sha256Hex(`${open}}`)}"`);

test.each<[string, (text: string) => string | null]>([
  ['missing', () => null],
  ['empty', () => ''],
  ['edited', (text) => text.replace('tester', 'forger')],
  ['edited and sealed again', resealed],
  ['cut short', (text) => text.slice(0, -1)],
  ['without its last row', (text) => text.replace(/.*\n$/, '')],
])('a segment that is %s breaks the chain for each reader that fetches it', async (_, damage) => {
  const { open, put, objects, bytesOf } = await oldLog();
  for (const name of [98, 99, 100].map(segmentName)) {
    const whole = bytesOf(name);
    const damaged = damage(String(whole));
    if (damaged === null) objects.delete(name);
    else put(name, damaged);
    await expect(runsOf(open(), 5), name).rejects.toThrow('CHAIN_BROKEN');
    const facts = open()
      .read('cloud')
      .then((state) => state.factsOf(digestOf(25)));
    await expect(facts, name).rejects.toThrow('CHAIN_BROKEN');
    put(name, whole);
  }
});

test('the facts of a plan of long ago take only its own segments, and those of a new plan none', async () => {
  const { open, gets } = await oldLog();
  const state = await open().read('cloud');
  gets.length = 0;
  expect(await state.factsOf(digestOf(99))).toEqual([]);
  expect(await state.factsOf(digestOf(2))).toMatchObject([{ execution_id: 2 }]);
  expect(gets).toEqual([6, 7, 8].map(segmentName));
});

test('the facts of a plan include those of a run that resumed it, and begin anew with the whole plan', async () => {
  const { open, log } = await oldLog();
  const runs = async () => (await (await open().read('cloud')).factsOf(digestOf(2))).map((fact) => fact.execution_id);
  await update(log, 34, 'rest', digestOf(2));
  for (let run = 35; run < 60; run += 1) await apply(log, run);
  expect(await runs()).toEqual([2, 34]);
  await apply(log, 60, 'web', digestOf(2));
  expect(await runs()).toEqual([60]);
});
