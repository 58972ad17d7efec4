// The source is tested as ES modules, which are strict. The bundle must behave the same.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { builtCli } from '../../support/program/built-cli.ts';

it('every file of the bundle starts in strict mode', async () => {
  const dist = dirname(await builtCli());
  const files = readdirSync(dist).filter((name) => name.endsWith('.cjs'));
  expect(files).toEqual(expect.arrayContaining(['entry.cjs', 'library.cjs', 'cel.cjs', 'fake-yc.cjs']));
  const isStrict = (name: string) => /^(\/\/.*\n)*"use strict";/.test(readFileSync(join(dist, name), 'utf8'));
  expect(files.filter((name) => !isStrict(name))).toEqual([]);
});
