import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { INNER, openNested } from '../support/scenes/nested-folders.ts';

const LOG = '.infra/emulator/eventlog.jsonl';

describe('log', () => {
  it('filters rows by stack, subject and count', async () => {
    const { run, jsonOnEmulator, applyForHead } = openNested();
    await applyForHead();
    const all = (await jsonOnEmulator(['log', 'show'])).document.rows;
    expect((await jsonOnEmulator(['log', 'show', '--stack', 'prod'])).document.rows.length).toBeGreaterThan(0);
    expect((await jsonOnEmulator(['log', 'show', '--stack', 'nobody'])).document.rows).toEqual([]);
    expect((await jsonOnEmulator(['log', 'show', '--limit', '2'])).document.rows).toEqual(all.slice(-2));
    const inner = (await jsonOnEmulator(['log', 'show', '--target', 'inner'])).document.rows;
    expect(inner.length).toBeGreaterThan(0);
    expect((await jsonOnEmulator(['log', 'show', '--target', INNER])).document.rows).toEqual(inner);
    expect((await run(['log', 'show', '--limit', '2'])).stdout).toMatch(/row \d+ is done/);
    expect((await run(['log', 'shwo'])).stderr).toContain('did you mean "show"');
  });

  it('is verified, also against a head that was kept', async () => {
    const { cwd, run, jsonOnEmulator, applyForHead } = openNested();
    const head = await applyForHead();
    expect(await jsonOnEmulator(['log', 'verify', '--head', head])).toMatchObject({ code: 0, document: { ok: true } });
    const other = `${head.split(':')[0]}:${'0'.repeat(64)}`;
    const failed = await jsonOnEmulator(['log', 'verify', '--head', other]);
    expect([failed.code, failed.document.ok ?? false]).toEqual([5, false]);
    expect((await run(['log', 'verify', '--head', 'nonsense'])).code).toBe(3);
    const text = readFileSync(join(cwd, LOG), 'utf8');
    writeFileSync(join(cwd, LOG), text.replace('"display_name":"inner"', '"display_name":"iNner"'));
    const broken = await run(['log', 'verify']);
    expect(broken.code).toBe(5);
    expect(broken.stdout + broken.stderr).toContain('row');
  });

  it('lists the resources owned at a given time', async () => {
    const { run, jsonOnEmulator, applyForHead } = openNested();
    await applyForHead();
    expect((await jsonOnEmulator(['log', 'owned', '--at', '2000-01-01'])).document.owned).toEqual([]);
    expect((await jsonOnEmulator(['log', 'owned', '--at', '2999-01-01'])).document.owned).toHaveLength(3);
    expect((await run(['log', 'owned', '--at', 'yesterday'])).code).toBe(3);
    expect((await run(['log', 'owned', '--stack', 'prod'])).stdout).toContain('3 resources owned');
  });
});
