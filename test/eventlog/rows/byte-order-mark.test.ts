import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { newestRows } from '../../../src/eventlog/history.ts';
import { context, DIGEST, factOf, factRow } from '../support/facts.ts';
import { openLog, temporaryFolder } from '../support/log.ts';

const row = (project: string) => JSON.stringify({ provider_fact: factOf(project) });

test.each([
  ['one row', row('a')],
  ['rows', `${row('a')}\n${row('b')}\n`],
  ['a list on one line', `[${row('a')}]\n`],
  ['a document', `{\n "records": [\n${row('a')},\n${row('b')}\n]}\n`],
])('a byte order mark before %s is skipped', async (_, text) => {
  const path = join(await temporaryFolder(), 'log');
  await writeFile(path, `\ufeff${text}`);
  const log = openLog(path);
  expect((await log.read('cloud')).model.owned.has(factOf('a').urn)).toBe(true);
  expect((await newestRows([log], 5))[0]?.entry.item).toMatchObject({ kind: 'fact' });
});

test('our own log with a byte order mark keeps its chain and accepts appends', async () => {
  const path = join(await temporaryFolder(), 'log');
  const log = openLog(path);
  await log.append(context(), [factRow('a')]);
  await writeFile(path, `\ufeff${await readFile(path, 'utf8')}`);
  await log.append(context(), [factRow('b')]);
  await log.verify();
  expect((await log.read('cloud')).model.owned.size).toBe(2);
});

test('a fact behind a byte order mark is found by its digest', async () => {
  const path = join(await temporaryFolder(), 'log');
  const fact = factOf('a', { digest: DIGEST });
  await writeFile(path, `\ufeff${JSON.stringify({ provider_fact: fact })}\n`);
  const { factsOf } = await openLog(path).read('cloud');
  expect(await factsOf(DIGEST)).toEqual([fact]);
});
