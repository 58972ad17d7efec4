import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OpenFile } from '../../src/eventlog/open-file.ts';
import { temporaryFolder } from './support/log.ts';

function opened(folder: string, name: string): OpenFile {
  const file = new OpenFile(join(folder, name), 'w+');
  onTestFinished(() => file.close());
  return file;
}

test('only its owner can read a new file', async () => {
  expect(opened(await temporaryFolder(), 'log').stat().mode & 0o777).toBe(0o600);
});

test('a read gives the bytes from its position, and is shorter at the end of the file', async () => {
  const file = opened(await temporaryFolder(), 'log');
  file.write(Buffer.from('abcdef'));
  file.truncate(5);
  await file.sync();
  expect([file.read(1, 3), file.read(3, 9)].map(String)).toEqual(['bc', 'de']);
});

test('a closed file never touches the file that got its number', async () => {
  const folder = await temporaryFolder();
  const closed = opened(folder, 'first');
  closed.close();
  const next = opened(folder, 'next');
  closed.close();
  expect(() => closed.write(Buffer.from('a'))).toThrow();
  expect(next.stat().size).toBe(0);
});
