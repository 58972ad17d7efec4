// The upgrade alone sends nothing to a cloud, and shows no false drift.
import { globSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FIXTURES } from './fixtures.ts';
import { changesOf, openLeft, RELEASED, tableOf } from './left-folder.ts';

test('each folder with an emulator is in the table', () => {
  const folders = globSync('**/stored/emulator', { cwd: RELEASED }).map((path) => dirname(dirname(path)));
  expect(Object.keys(FIXTURES).sort()).toEqual(folders.sort());
});

describe.each(Object.entries(FIXTURES))('%s', (fixture, parts) => {
  const {
    settled = [],
    drifted = [],
    open = [],
    holding = [],
    keeping = [],
    inClear = [],
    lackingSafeguard = [],
  } = parts;
  test('the log verifies, and owns what its release said', async () => {
    const { run } = await openLeft(fixture);
    expect(await run('log verify')).toMatchObject({ code: 0, document: { ok: true, diagnostics: [] } });
    const { code, document } = await run('log owned');
    expect([code, document.diagnostics]).toEqual([0, []]);
    const owned = document.owned.map(({ stack, urn }: Record<string, string>) => [stack, urn]);
    expect(owned).not.toEqual([]);
    // A killed run may have added more.
    expect(owned).toEqual(expect.arrayContaining([...tableOf(fixture, 'owned.tsv')]));
  });

  const selections = [...settled, ...drifted, ...open];
  if (selections.length === 0) return;
  const unsettled = [...open, ...holding, ...keeping];

  test('no plan or apply sends a write, and drift finds nothing new', async () => {
    const { run, confirm } = await openLeft(fixture);
    const expectAsLeft = async (selection: string, isFirst: boolean) => {
      const [unrecorded, opened] = [isFirst ? [...inClear, ...lackingSafeguard] : [], isFirst ? [] : keeping];
      const drift = await run(`drift ${selection.replace(' --prune', '')}`);
      expect
        .soft([drift.code, drift.writes], `drift ${selection}`)
        .toEqual([settled.includes(selection) && !opened.includes(selection) ? 0 : 2, []]);
      const { code, document, writes } = await run(`plan ${selection} --detailed-exitcode`);
      const changes = changesOf(document).filter((one) => !(holding.includes(selection) && one.endsWith(': held')));
      const planned = [code, changes, writes];
      expect
        .soft(planned, `plan ${selection}`)
        .toEqual([[...unsettled, ...unrecorded].includes(selection) ? 2 : 0, [], []]);
      return document.digest;
    };
    for (const selection of selections) {
      const { code, writes } = await confirm(`plan ${selection}`, await expectAsLeft(selection, true));
      expect.soft([code, writes], `apply ${selection}`).toEqual([unsettled.includes(selection) ? 2 : 0, []]);
    }
    // The log now has rows of both releases.
    for (const selection of selections) await expectAsLeft(selection, false);
    expect((await run('log verify')).code).toBe(0);
  });
});
