import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { plain } from '../../eventlog/support/histories.ts';
import { openLog, temporaryFolder } from '../../eventlog/support/log.ts';
import { generateLog, MILLION_ROWS } from './support/generate-log.ts';

const shape = { ...MILLION_ROWS, rows: 12_000, owned: 500 };

test('the benchmark log is a valid infra log, and is deterministic', async () => {
  const folder = await temporaryFolder();
  const [path, again] = [join(folder, 'a'), join(folder, 'b')];
  const made = await generateLog(path, shape);
  await generateLog(again, shape);
  expect(sha256Hex(await readFile(path))).toBe(sha256Hex(await readFile(again)));
  expect((await stat(path)).size).toBe(made.bytes);
  const log = openLog(path);
  await log.verify();
  const { model, openIntents } = await log.read('cloud');
  expect(openIntents).toEqual([]);
  expect(model.owned.size).toBe(made.owned);
  expect(model.tombstones.size).toBeGreaterThan(0);
});

test('a log of several megabytes reads the same warm and cold', async () => {
  const folder = await temporaryFolder();
  const path = join(folder, 'log');
  await generateLog(path, shape);
  const cache = { folder: join(folder, 'cache'), version: '1' };
  const cold = await openLog(path, { cache }).read('cloud');
  const warm = await openLog(path, { cache }).read('cloud');
  expect(plain(warm.model)).toEqual(plain(cold.model));
  expect(warm.marks).toEqual(cold.marks);
  expect(await stat(join(folder, 'cache'))).toBeDefined();
});
