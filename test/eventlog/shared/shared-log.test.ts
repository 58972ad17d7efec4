import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { checkpointName } from '../../../src/eventlog/shared/checkpoints.ts';
import { segmentName } from '../../../src/eventlog/shared/segments.ts';
import { context, DIGEST, factRow, intentRow } from '../support/facts.ts';
import { memoryBucket, TTL_MS } from '../support/memory-bucket.ts';

test('racing writers make one chain, and each learns where its rows are', async () => {
  const { open } = memoryBucket();
  const write = async (name: string) => {
    const log = open();
    const rows = [];
    for (let index = 0; index < 20; index += 1) rows.push(...(await log.append(context(), [factRow(name + index)])));
    return rows.map((row) => row.global_sequence);
  };
  expect(new Set((await Promise.all([...'abcde'].map(write))).flat()).size).toBe(100);
  expect(await open().walk(null)).toMatchObject({ rows: 100, diagnostics: [] });
  expect((await open().read('cloud')).model.owned.size).toBe(100);
});

test('waiting appends share a segment, and leave an earlier read as it was', async () => {
  const { open, objects } = memoryBucket();
  const log = open();
  await log.append(context(), [factRow('first')]);
  const before = await log.read('cloud');
  await Promise.all([...'abc'].map((name) => log.append(context(), [factRow(name)])));
  expect([...objects.keys()]).toEqual(['probe', segmentName(1), segmentName(2)]);
  expect([(await log.read('cloud')).model.owned.size, before.model.owned.size]).toEqual([4, 1]);
});

test('a store that ignores the condition gets no row', async () => {
  const { open, put, objects } = memoryBucket();
  const log = open({ create: async (name, bytes) => put(name, bytes).has(name) });
  await expect(log.lock(['prod'], 0)).rejects.toThrow('ignores conditional writes');
  expect([...objects.keys()]).toEqual(['probe']);
});

test('the lease of any stack locks the log, until it is released or has expired', async () => {
  const { open, clocks } = memoryBucket();
  const held = await open().lock(['without-rows'], 0);
  expect(await open().isLocked()).toBe(true);
  await held.release();
  expect(await open().isLocked()).toBe(false);
  await open().lock(['killed'], 0);
  clocks.store += TTL_MS + 1;
  expect(await open().isLocked()).toBe(false);
});

async function withCheckpoint() {
  const it = memoryBucket();
  const log = it.open();
  const held = await log.lock(['prod'], 0);
  await log.plans.save({ digest: DIGEST, savedAt: '2026', by: 'apply', document: {} });
  for (let index = 0; index < 96; index += 1) await log.append(context(), [factRow(`p${index}`, { digest: DIGEST })]);
  await log.append(context({ target: 'emulator' }), [factRow('played'), intentRow('open')]);
  await it.open().lock(['other'], 0);
  await held.release();
  it.gets.length = 0;
  return { ...it, log, name: checkpointName(100) };
}

test("a checkpoint has every target's fold, the open intents and the leases", async () => {
  const { open, log, gets, name } = await withCheckpoint();
  const fresh = open();
  for (const target of ['cloud', 'emulator'])
    expect({ ...(await fresh.read(target)), factsOf: null }).toEqual({ ...(await log.read(target)), factsOf: null });
  expect(gets).toEqual([name, segmentName(100)]);
  await expect(fresh.lock(['other'], 0)).rejects.toThrow('LOCK_HELD');
  expect(await (await fresh.read('cloud')).factsOf(DIGEST)).toHaveLength(96);
  expect((await fresh.walk(null)).diagnostics).toEqual([]);
});

test('a row that causes a warning prevents no checkpoint, and later readers are still warned', async () => {
  const { open, put, gets } = memoryBucket();
  put(segmentName(1), `${JSON.stringify({ provider_fact: { urn: 'incomplete' } })}\n`);
  const log = open();
  const held = await log.lock(['prod'], 0);
  for (let index = 0; index < 97; index += 1) await log.append(context(), [factRow(`p${index}`)]);
  await held.release();
  gets.length = 0;
  const fresh = open();
  expect((await fresh.read('cloud')).diagnostics).toMatchObject([
    { code: 'FACT_INVALID', unread: { hidesFacts: true } },
  ]);
  expect(gets).toEqual([checkpointName(100), segmentName(100)]);
  expect((await fresh.walk(null)).diagnostics).toMatchObject([{ code: 'FACT_INVALID' }]);
});

test('a damaged checkpoint is skipped, and log verify finds a false one', async () => {
  const { open, put, bytesOf, name } = await withCheckpoint();
  const body = String(gunzipSync(bytesOf(name)))
    .replace(/\n.*$/, '')
    .replace('"prod"', '"mine"');
  put(name, bytesOf(name).subarray(0, 100));
  expect((await open().read('cloud')).model.owned.size).toBe(96);
  expect((await open().walk(null)).diagnostics).toMatchObject([{ severity: 'warning' }]);
  put(name, gzipSync(`${body}\n"${sha256Hex(body)}"`));
  expect((await open().walk(null)).diagnostics).toMatchObject([{ code: 'CHAIN_BROKEN' }]);
});

test('only log verify sees an edit before the checkpoint; every reader sees a lost end there', async () => {
  const { open, put, bytesOf, objects } = await withCheckpoint();
  put(segmentName(5), String(bytesOf(segmentName(5))).replace('prod', 'mine'));
  await open().verify();
  expect((await open().walk(null)).firstBad).toMatchObject({ sequence: 5 });
  objects.delete(segmentName(100));
  await expect(open().verify()).rejects.toThrow('CHAIN_BROKEN');
});

test.each(['', 'garbage\n', '{"global_sequence":2,'])('no lease is taken after the segment %j', async (text) => {
  const { open, put } = memoryBucket();
  await open().append(context(), [factRow('a')]);
  put(segmentName(2), text);
  await expect(open().lock(['prod'], 0)).rejects.toThrow('CHAIN_BROKEN');
});
