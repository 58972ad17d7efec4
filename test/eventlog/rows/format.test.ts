import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { openStreamLog } from '../../../src/eventlog/file/stdin.ts';
import { checkpointName } from '../../../src/eventlog/shared/checkpoints.ts';
import { segmentName } from '../../../src/eventlog/shared/segments.ts';
import { startEhdbServer, tierRow } from '../../support/ehdb/server.ts';
import { openServerLog, refusalOf } from '../support/ehdb.ts';
import { context, factOf, factRow } from '../support/facts.ts';
import { openLog, temporaryFolder } from '../support/log.ts';
import { memoryBucket } from '../support/memory-bucket.ts';
import { newerRow, rowText } from '../support/rows.ts';

const TOO_NEW = { code: 'LOG_TOO_NEW', hint: 'upgrade infra to 1.4.0 or later' };
const FACT = JSON.parse(rowText(factRow('b')));

const streamOf = (text: string, skipInvalid = false) =>
  openStreamLog({ input: Readable.from([Buffer.from(text)]), skipInvalid });

async function logFile() {
  const path = join(await temporaryFolder(), 'log');
  const log = openLog(path);
  await log.append(context(), [factRow('a')]);
  return { path, log, text: () => readFileSync(path, 'utf8') };
}

test("a row after a log's first one names no format", () => {
  expect(FACT).not.toHaveProperty('infra_format');
});

test.each<[string, (before: string) => string]>([
  ['a fact', (before) => newerRow(before, { ...FACT, global_sequence: 2 })],
  ['a row of an unknown type', (before) => newerRow(before, { type: 'stack.moved' })],
  ['a fact of another shape', (before) => newerRow(before, { type: 'provider.fact', provider_fact: [1] })],
  ['a row that looks like a reply', () => '{"infra_format":2,"infra":"1.4.0","records":[]}\n'],
  ['a row with another seal', (before) => newerRow(before, {}).replace('"prev":"', '"prev":"v2:')],
  ['an unfinished row', (before) => newerRow(before, {}).slice(0, 50)],
  ['a row before one of format 1', (before) => `${newerRow(before, {})}${rowText(factRow('c'))}\n`],
])('%s of a higher format is refused by each reader, and nothing is appended', async (_name, rowAfter) => {
  const { path, log, text } = await logFile();
  await log.read('cloud', () => undefined);
  appendFileSync(path, rowAfter(text()));
  const before = text();
  const [other, skipping] = [openLog(path), openLog(path, { skipInvalid: true })];
  for (const use of [
    () => other.read('cloud'),
    () => other.read('emulator'),
    () => other.readAt('cloud', new Date(0)),
    () => skipping.read('cloud'),
    () => other.verify(),
    () => other.walk(null),
    () => other.newest(5),
    () =>
      other.history(
        () => undefined,
        () => false,
      ),
    () =>
      other.search(
        () => undefined,
        () => false,
      ),
    () => streamOf(before).read('cloud'),
    () => log.append(context(), [factRow('d')]),
  ])
    expect(await refusalOf(use()), String(use)).toMatchObject(TOO_NEW);
  expect(text()).toBe(before);
  expect(readdirSync(dirname(path)).filter((name) => name.includes('torn'))).toEqual([]);
});

test('a writer that has not read the log appends nothing after such a row', async () => {
  const { path, log, text } = await logFile();
  appendFileSync(path, newerRow(text(), {}));
  expect(await refusalOf(log.append(context(), [factRow('b')]))).toMatchObject({
    detail: `Row 2 of ${path} has format 2, which infra 1.4.0 wrote. This release reads only format 1.`,
  });
});

const EXPORTED = { ...FACT, infra: '1.4.0', infra_format: 2 };

test.each([
  ['reordered keys', JSON.stringify({ type: 'provider.fact', ...EXPORTED })],
  ['numbers as text', JSON.stringify({ infra_format: '2', infra: '1.4.0', provider_fact: factOf('b') })],
  ['a list', JSON.stringify([FACT, EXPORTED], null, 2)],
  ['the output of log show', JSON.stringify({ format_version: '1.0', command: 'log show', rows: [EXPORTED] }, null, 2)],
  ['a payload', JSON.stringify(tierRow(1, JSON.stringify(EXPORTED)))],
  ['only an unfinished row', '{"infra_format":2,"infra":"1.4.0","glo'],
])('an export with %s is refused too', async (_name, text) => {
  expect(await refusalOf(streamOf(text, true).read('cloud'))).toMatchObject(TOO_NEW);
  expect(await refusalOf(streamOf(text).walk(null))).toMatchObject(TOO_NEW);
});

test("so is a server's log", async () => {
  const { origin } = await startEhdbServer({ rows: [tierRow(1, JSON.stringify(EXPORTED))] });
  expect(await refusalOf(openServerLog(origin, { skipInvalid: true }).log.read('cloud'))).toMatchObject(TOO_NEW);
});

test.each([
  { infra_format: 2 },
  { infra_format: 2, infra: 'production' },
  { infra_format: 'hcl', infra: '1.4.0' },
  { infra_format: 1, infra: '1.4.0' },
  { format: 2, infra: '1.4.0' },
])('a row with %j is read', async (keys) => {
  const log = streamOf(`${JSON.stringify({ ...keys, provider_fact: factOf('a') })}\n`);
  expect((await log.read('cloud')).model.owned.size).toBe(1);
  expect((await log.walk(null)).firstBad).toBeNull();
});

test("the same keys among a resource's values mean nothing", async () => {
  const { log } = await logFile();
  await log.append(context(), [factRow('b', { desired: { infra_format: 2, infra: '1.4.0' } })]);
  expect((await log.read('cloud')).model.owned.size).toBe(2);
});

test('a shared log takes no row after a newer one: no lease, fact or release', async () => {
  const { open, put, bytesOf, objects } = memoryBucket();
  const running = open();
  const held = await running.lock(['prod'], 0);
  const [{ id = '' } = {}] = await running.leases();
  put(segmentName(2), newerRow(String(bytesOf(segmentName(1))), { type: 'log.lease', action: 'share' }));
  const before = new Map(objects);
  expect(await refusalOf(running.append(context(), [factRow('a')]))).toMatchObject(TOO_NEW);
  await held.release();
  for (const use of [
    () => open().read('cloud'),
    () => open().lock(['dev'], 0),
    () => open().breakLease(id, true),
    () => open().walk(null),
  ])
    expect(await refusalOf(use()), String(use)).toMatchObject(TOO_NEW);
  expect(objects).toEqual(before);
});

test('a checkpoint that ends with a newer row is not passed over', async () => {
  const { open, put, bytesOf, gets } = memoryBucket();
  const log = open();
  for (const name of 'ab') await log.append(context(), [factRow(name)]);
  put(segmentName(3), newerRow(String(bytesOf(segmentName(2))), {}));
  put(checkpointName(3), 'of another form');
  gets.length = 0;
  expect(await refusalOf(open().read('cloud'))).toMatchObject(TOO_NEW);
  expect(gets).not.toContain(segmentName(1));
});
