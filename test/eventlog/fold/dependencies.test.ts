import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { context, factRow } from '../support/facts.ts';
import { openLog, temporaryFolder } from '../support/log.ts';

test("the newest fact's dependencies pass through the log and through a checkpoint", async () => {
  const folder = await temporaryFolder();
  const cache = { folder: join(folder, 'cache'), version: '1', minBytes: 1 };
  const log = openLog(join(folder, 'log.jsonl'), { cache });
  await log.append(context(), [
    factRow('a', { origin: 'created', depends_on: ['old'] }),
    factRow('a', { origin: 'created', depends_on: ['new'] }),
    factRow('b', { origin: 'created', depends_on: ['old'] }),
    factRow('b', { origin: 'created' }),
  ]);
  for (const _read of ['the rows', 'the checkpoint']) {
    const { model } = await log.read('cloud');
    expect([...model.owned.values()].map(({ dependsOn }) => dependsOn)).toEqual([['new'], undefined]);
  }
  expect(await readdir(cache.folder)).toHaveLength(1);
});
