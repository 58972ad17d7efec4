import { chmodSync, lstatSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  checkReplaceable,
  checkWritable,
  refuseExisting,
  replaceFile,
  writeNew,
} from '../../../src/library/system/output-files.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a new file is readable only by its owner, and is not written twice', async () => {
  const cwd = temporaryFolder();
  await writeNew(cwd, 'new.yaml', '--write', 'first');
  await expect(writeNew(cwd, 'new.yaml', '--write', 'second')).rejects.toThrow('--write new.yaml already exists');
  expect(readFileSync(join(cwd, 'new.yaml'), 'utf8')).toBe('first');
  expect(statSync(join(cwd, 'new.yaml')).mode & 0o777).toBe(0o600);
});

test('a link to a missing file counts as a file, and is not followed', async () => {
  const cwd = temporaryFolder();
  symlinkSync('missing.yaml', join(cwd, 'link.yaml'));
  await expect(refuseExisting(cwd, 'link.yaml', '--write')).rejects.toThrow('already exists');
  await expect(writeNew(cwd, 'link.yaml', '--write', 'text')).rejects.toThrow('already exists');
  expect(readdirSync(cwd)).toEqual(['link.yaml']);
});

test('a replaced file keeps its mode and its link, and no copy is left', async () => {
  const cwd = temporaryFolder();
  const [file, link] = [join(cwd, 'file.yaml'), join(cwd, 'link.yaml')];
  writeFileSync(file, 'old');
  chmodSync(file, 0o640);
  symlinkSync(file, link);
  await checkReplaceable(link, '--write');
  await replaceFile(link, 'new');
  expect([readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual(['new', 0o640]);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(readdirSync(cwd).sort()).toEqual(['file.yaml', 'link.yaml']);
});

test.each(['.', 'missing/plan.json'])('the path %s is refused before the run', async (path) => {
  await expect(checkWritable(join(temporaryFolder(), path), '--out')).rejects.toThrow("--out can't be written");
});
