import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { expandGlobs } from '../../../src/playbook/files/globs.ts';
import { folderWithPlaybook } from '../../support/program/playbook-folder.ts';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

describe('globs', () => {
  const files = ['a.yaml', 'b.yml', 'x/a.yaml', 'x/y/c.yaml', 'x/node_modules/d.yaml', '.hidden/e.yaml', 'x/.f.yaml'];
  const expand = (...globs: readonly string[]) => expandGlobs(cwd, globs);
  beforeEach(() => {
    for (const file of files) {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), '');
    }
    symlinkSync('/', join(cwd, 'root'));
    symlinkSync(join(cwd, 'a.yaml'), join(cwd, 'link.yaml'));
  });

  it.each([
    [['*.yaml'], ['a.yaml', 'p.yaml']],
    [['**/*.yaml'], ['a.yaml', 'p.yaml', 'x/a.yaml', 'x/y/c.yaml']],
    [
      ['x/**/?.yaml', './a.yaml'],
      ['a.yaml', 'x/a.yaml', 'x/y/c.yaml'],
    ],
    [
      ['x/*/c.yaml', 'b.y*l', 'x/'],
      ['b.yml', 'x/y/c.yaml'],
    ],
    [['.hidden/*.yaml'], ['.hidden/e.yaml']],
    [['root/**', 'link.yaml', '**'], []],
    [['none/*.yaml'], []],
    [['link.yaml', 'root/etc/passwd'], []],
    [
      ['a.yaml', 'A.yaml', 'a.yaml/b', 'x', 'x/y/c.yaml'],
      ['a.yaml', 'x/y/c.yaml'],
    ],
  ])('%j', async (globs, expected) => {
    expect(await expand(...globs)).toEqual(expected);
  });

  it.each(['/etc/*', '../*.yaml', 'x/../../*', '', '.'])('%j leaves the folder or matches nothing', async (glob) => {
    await expect(expand(glob)).rejects.toThrow(/CONFIG_INVALID/);
  });

  it('handles a pattern with many stars', async () => {
    writeFileSync(join(cwd, 'a'.repeat(200)), '');
    expect(await expand(`${'*a'.repeat(100)}b`)).toEqual([]);
    expect(await expand(`${'**/'.repeat(30)}c.yaml`)).toEqual(['x/y/c.yaml']);
  });
});
