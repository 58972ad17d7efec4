import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { INNER, openNested, outerWith } from '../../support/scenes/nested-folders.ts';

describe('orphans', () => {
  it('of a part of the playbook are written as a playbook that removes them', async () => {
    const { cwd, run, jsonOnEmulator, applyForHead } = openNested();
    await applyForHead();
    writeFileSync(join(cwd, 'part.yaml'), outerWith(''));
    const found = await jsonOnEmulator(['orphans', 'part.yaml', '--plan-destroy', 'removal.yaml']);
    expect(found).toMatchObject({ code: 2, document: { orphans: [{ urn: INNER }, { resource_type: 'binding' }] } });
    const again = await jsonOnEmulator(['orphans', 'part.yaml', '--plan-destroy', 'removal.yaml']);
    expect(again).toMatchObject({ code: 3, document: { diagnostics: [{ code: 'USAGE' }] } });
    const { document } = await jsonOnEmulator(['plan', 'removal.yaml']);
    expect(document.summary).toMatchObject({ delete: 2, blocked: 0 });
    expect((await run(['apply', 'removal.yaml', '--confirm', document.digest])).code).toBe(0);
    expect(await jsonOnEmulator(['orphans', 'part.yaml'])).toMatchObject({ code: 0, document: { orphans: [] } });
    const nothing = await run(['orphans', 'part.yaml', '--plan-destroy', 'none.yaml']);
    expect(nothing.code).toBe(0);
    expect(existsSync(join(cwd, 'none.yaml'))).toBe(false);
  });
});
