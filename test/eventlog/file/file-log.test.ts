import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { HistoryRow, OnRow } from '../../../src/eventlog/history.ts';
import { context, factOf, factRow } from '../support/facts.ts';
import { openLog, temporaryFolder } from '../support/log.ts';

/** A log with a fact for each of the projects a, b and c. `edit` changes its lines. */
async function threeRows(edit = (lines: string[]) => lines) {
  const path = join(await temporaryFolder(), 'eventlog.jsonl');
  await openLog(path).append(
    context(),
    [...'abc'].map((project) => factRow(project, { origin: 'created' })),
  );
  await writeFile(path, edit((await readFile(path, 'utf8')).split(/(?<=\n)/)).join(''));
  return { path, log: openLog(path) };
}

const projectOf = ({ json }: HistoryRow) => /project:(\w)/.exec(JSON.stringify(json))?.[1];

async function projectsOf(read: (add: OnRow) => Promise<unknown>) {
  const rows: HistoryRow[] = [];
  return { result: await read((row) => rows.push(row)), projects: rows.map(projectOf).join('') };
}

const foreignRow = (project: string) => `${JSON.stringify({ provider_fact: factOf(project) })}\n`;

test("history and search skip infra's unwanted rows, and never another tool's", async () => {
  const { log } = await threeRows((lines) => [...lines, foreignRow('d')]);
  const isOfB = (text: string) => text.includes('project:b');
  expect(await projectsOf((add) => log.history(add))).toMatchObject({ projects: 'abcd' });
  expect(await projectsOf((add) => log.history(add, isOfB))).toMatchObject({ projects: 'bd' });
  expect(await projectsOf((add) => log.search(add, isOfB))).toMatchObject({ projects: 'bd' });
});

test('the newest rows come in their stored order, and not from a log whose end is unreadable', async () => {
  expect((await (await threeRows()).log.newest(2))?.map(projectOf)).toEqual(['b', 'c']);
  expect(await (await threeRows((lines) => [...lines, 'no JSON\n'])).log.newest(2)).toBeNull();
});

test('reading backwards gives the wanted rows newest first, and passes over a torn last line', async () => {
  const { path, log } = await threeRows();
  await appendFile(path, '{"global_sequence":4,"ty');
  const read = await projectsOf((add) =>
    log.backwards({ hasEnoughAfter: () => false, wants: ({ sequence }) => sequence !== 2, add }),
  );
  expect(read).toEqual({ result: true, projects: 'ca' });
});

test.each<[string, (lines: string[]) => string[]]>([
  ['rows out of order', (lines) => lines.toReversed()],
  ["another tool's row", (lines) => [...lines, foreignRow('d')]],
])('reading backwards gives up on %s', async (_, edit) => {
  const { log } = await threeRows(edit);
  expect(await log.backwards({ hasEnoughAfter: () => false, wants: () => true, add: () => undefined })).toBe(false);
});

test('a walk finds a head, counts unsealed rows, and names the first bad line', async () => {
  const walked = async (edit: (lines: string[]) => string[]) => (await threeRows(edit)).log.walk(null);
  const { log } = await threeRows();
  expect(await log.walk(await log.head())).toMatchObject({ rows: 3, headFound: true, firstBad: null, diagnostics: [] });
  expect(await walked(() => [foreignRow('a'), foreignRow('b')])).toMatchObject({ rows: 2, unsealed: 2 });
  expect(await walked(() => [foreignRow('a'), 'no JSON\n'])).toMatchObject({ firstBad: { line: 2 } });
  expect(await walked((lines) => lines.toSpliced(1, 1))).toMatchObject({
    firstBad: { line: 2 },
    diagnostics: [{ code: 'CHAIN_BROKEN' }],
  });
});
