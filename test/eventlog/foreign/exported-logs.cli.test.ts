import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sendJson, startEhdbServer } from '../../support/ehdb/server.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { made, SNOWFLAKE } from '../support/ehdb.ts';
import { context, factOf, factRow } from '../support/facts.ts';
import { openLog } from '../support/log.ts';

function saved(content: string | Buffer): string {
  const path = join(temporaryFolder(), 'log.jsonl');
  writeFileSync(path, content);
  return path;
}

async function run(command: string, log: string) {
  const { code, stdout } = await infraInside([...command.split(' '), '--eventlog', log, '--format', 'json']);
  return { code, stdout, ...JSON.parse(stdout) };
}

const line = (changes: object = {}) => `${JSON.stringify({ provider_fact: { ...factOf('a'), ...changes } })}\n`;
const rows = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, at) => made(first + at));
const page = (first: number, last: number, record_count?: number) => ({
  outcome: 'served',
  result: { records: rows(first, last), record_count },
});
const saying = (words: string) => [{ detail: expect.stringContaining(words) }];

test.each([`"${SNOWFLAKE}"`, `${SNOWFLAKE}.0`, `"${SNOWFLAKE}.0"`])('the id %s is read exactly', async (id) => {
  const { stdout } = await run('log owned', saved(line().replace('"execution_id":7', `"execution_id":${id}`)));
  expect(stdout).toContain(SNOWFLAKE);
});

test.each([
  line({ verb: 'ENSURE', outcome: 'Changed' }),
  line({ urn: factOf('a').urn.toUpperCase() }),
  line({ provider: 'Google', resource_type: 'PROJECT', urn: factOf('a').urn.replace('google', 'GOOGLE') }),
  line().replace('provider_fact', 'providerFact').replace('resource_type', 'ResourceType').replace('stack', 'STACK'),
  JSON.stringify({ provider_fact: JSON.stringify(factOf('a')) }),
  JSON.stringify({ ...factOf('a'), execution_id: '7' }),
])('another spelling is the same fact: %#', async (text) => {
  expect(await run('log owned', saved(text))).toEqual(await run('log owned', saved(line())));
});

test('a fact without a stack is unscoped, with a warning', async () => {
  const result = await run('log owned', saved(line({ stack: undefined })));
  expect(result).toMatchObject({ owned: [{ stack: '<unscoped>' }], diagnostics: saying('no stack') });
});

test.each(['log owned', 'log show', 'log verify', 'why x'])('%s names a fact that it cannot use', async (command) => {
  const { diagnostics } = await run(command, saved(line() + line({ verb: 'destroy' })));
  expect(diagnostics).toMatchObject([
    { code: 'FACT_INVALID', severity: 'warning', detail: expect.stringMatching(/Line 2 .*verb/) },
  ]);
});

test.each([
  ['merge conflict', `${line()}<<<<<<< HEAD\n${line()}`, 2],
  ['not JSON', 'urn,stack\na,b\n', 1],
  ['UTF-16', Buffer.from(`\ufeff${line()}`, 'utf16le'), 1],
  ['carriage return', (line() + line()).replaceAll('\n', '\r'), 1],
  ['not UTF-8', Buffer.from(line({ stack: 'caf\u00e9' }), 'latin1'), 1],
  ['output of another', '{"format_version":"1.0","command":"log owned","owned":[]}', 1],
  ['2 of 5 rows', JSON.stringify(page(1, 2, 5)), 1],
  ['2 of 5 rows', JSON.stringify(page(1, 2, 5), null, 2), 1],
  ['2 of 4 rows', `${JSON.stringify(page(1, 2, 4))}\n`.repeat(2), 1],
])('every reader refuses and says "%s"', async (words, content, number) => {
  const path = saved(content);
  for (const command of ['log owned', 'log show --limit 2'])
    expect(await run(command, path)).toMatchObject({ code: 6, diagnostics: saying(words) });
  expect(await run('log verify', path)).toMatchObject({
    ok: false,
    first_bad: { line: number },
    diagnostics: saying(words),
  });
});

test.each([0, 2])('all pages of a reply are a log (indent %i)', async (indent) => {
  const path = saved([page(1, 2, 3), page(3, 3, 1)].map((one) => JSON.stringify(one, null, indent)).join('\n'));
  expect(await run('log verify', path)).toMatchObject({ ok: true, rows: 3, diagnostics: [] });
  expect((await run('log show', path)).rows).toEqual(rows(1, 3));
});

test.each(['', '[{"a":"'])('a row over the limit is refused: %j', async (start) => {
  const path = saved(start);
  truncateSync(path, 65 << 20);
  expect(await run('log show --limit 1', path)).toMatchObject({ code: 6, diagnostics: saying('64 MiB') });
});

test('the chain survives a change of line ends in both directions', async () => {
  const path = saved(line().replace('\n', '\r\n'));
  for (const end of ['\r\n', '\n', '\r\n']) {
    await openLog(path).append(context(), [factRow('b')]);
    const before = await run('log verify', path);
    writeFileSync(path, readFileSync(path, 'utf8').replace(/\r?\n/g, end));
    expect(await run('log verify', path)).toMatchObject({ ok: true, unsealed: 1, head: before.head });
  }
});

test('the JSON of log show is a log', async () => {
  const path = saved(`${JSON.stringify(made(1))}\n`);
  await openLog(path).append(context(), [factRow('a'), factRow('b')]);
  const { stdout } = await run('log show', path);
  for (const text of [stdout, JSON.stringify(JSON.parse(stdout))])
    expect(await run('log owned', saved(text))).toEqual(await run('log owned', path));
});

async function answering(body: object): Promise<string> {
  const { origin, faults } = await startEhdbServer();
  for (let count = 0; count < 9; count += 1)
    faults.push((_, response) => sendJson(response, 200, JSON.stringify(body)));
  return origin;
}

test.each([250, undefined])('a server stuck on its first 100 of %s rows is refused', async (total) => {
  const result = await run('log owned', await answering(page(1, 100, total)));
  expect(result).toMatchObject({ code: 6, diagnostics: saying('ignores `after`') });
});

test.each([
  ['one worker', { ...page(1, 3, 3), tier_query_source: 'local' }],
  ['starts at row 101', page(101, 103, 3)],
])('a reply that may be partial is a warning: %s', async (words, body) => {
  for (const log of [await answering(body), saved(JSON.stringify(body))])
    for (const command of ['log owned', 'log show --limit 1', 'why x'])
      expect(await run(command, log)).toMatchObject({
        code: 0,
        diagnostics: [{ code: 'LOG_INCOMPLETE', ...saying(words)[0] }],
      });
});

test('a masked member comes from the URN, and a masked account is unknown', async () => {
  const grant = { urn: 'google:iam:binding:organizations/1/roles/viewer/user:a@example.com', resource_type: 'binding' };
  const link = { urn: 'google:cloudbilling:billing-link:a', resource_type: 'billing-link' };
  const text =
    line({ ...grant, desired: { member: '<masked>' } }) + line({ ...link, desired: { billing_account: '<masked>' } });
  const { owned, stdout } = await run('log owned', saved(text));
  expect(owned).toMatchObject([link, { ...grant, last_desired: { member: 'user:a@example.com' } }]);
  expect(stdout).not.toContain('masked');
});

test.each([
  ['several facts', { events: ['a', 'b'].map((name) => ({ provider_fact: factOf(name) })) }],
  ['inside a string', { result: line() }],
])('facts that are not read are reported: %s', async (words, row) => {
  expect((await run('log owned', saved(`${JSON.stringify(row)}\n`))).diagnostics).toMatchObject(saying(words));
});

test('the NDJSON of log show keeps each fact with its target', async () => {
  const log = saved(`${JSON.stringify({ target: 'emulator', provider_fact: factOf('a') })}\n`);
  const { stdout } = await infraInside(['log', 'show', '--eventlog', log, '--format', 'ndjson']);
  expect(await run('log owned', saved(stdout))).toMatchObject({
    target: 'emulator',
    owned: [{ urn: factOf('a').urn }],
  });
});

test.each([{ has_more: true }, { hasMore: true }, { truncated: true }, { next_cursor: 2 }, { nextPageToken: 'x' }])(
  'a page marked %j is a log only together with the last page',
  async (mark) => {
    const first = { ...page(1, 2), ...mark };
    const nested = { outcome: 'served', result: { records: rows(1, 2), ...mark } };
    for (const text of [JSON.stringify(first), JSON.stringify(nested, null, 2)])
      expect((await run('log owned', saved(`${text}\n`))).diagnostics).toMatchObject(saying('one page of a longer'));
    const last = { ...page(3, 4), has_more: false, next_cursor: 4 };
    for (const pages of [
      [first, last],
      [last, first],
      [first, page(3, 2)],
    ])
      expect((await run('log owned', saved(pages.map((one) => `${JSON.stringify(one)}\n`).join('')))).code).toBe(0);
  },
);
