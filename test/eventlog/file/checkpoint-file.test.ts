import {
  chmod,
  copyFile,
  mkdir,
  readdir,
  readFile,
  rename,
  stat,
  symlink,
  truncate,
  writeFile,
} from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Case, forgePrefix, freshCase, keptCase, seenBy, stacksOf } from '../support/checkpoints.ts';
import { context, factOf, factRow } from '../support/facts.ts';
import { openLog } from '../support/log.ts';

test('each target has a checkpoint of its own', async () => {
  const { log, cache } = await freshCase();
  await log.append(context(), [factRow('a')]);
  await log.append(context({ target: 'emulator' }), [factRow('b')]);
  for (let read = 0; read < 2; read += 1) {
    expect([...(await log.read('cloud')).model.owned.keys()]).toEqual([factOf('a').urn]);
    expect([...(await log.read('emulator')).model.owned.keys()]).toEqual([factOf('b').urn]);
  }
  expect(await readdir(cache.folder)).toHaveLength(2);
});

test('the folder is 0700 and the file 0600, and nothing else is left', async () => {
  const { cache, kept } = await keptCase();
  expect((await stat(cache.folder)).mode & 0o777).toBe(0o700);
  expect((await stat(kept)).mode & 0o777).toBe(0o600);
  expect(await readdir(cache.folder)).toHaveLength(1);
});

test.each<[string, (made: Case & { readonly kept: string }) => Promise<unknown>]>([
  [
    'was changed in one byte',
    async ({ kept }) => writeFile(kept, (await readFile(kept, 'utf8')).replace('"evil"', '"mean"')),
  ],
  ['was cut short', async ({ kept }) => truncate(kept, (await stat(kept)).size - 70)],
  ['is empty', ({ kept }) => truncate(kept, 0)],
  ['can be read by others', ({ kept }) => chmod(kept, 0o644)],
  ['lies in a folder that others can write', ({ cache }) => chmod(cache.folder, 0o777)],
  [
    'is a symbolic link',
    async ({ kept, folder }) => {
      await rename(kept, join(folder, 'elsewhere'));
      await symlink(join(folder, 'elsewhere'), kept);
    },
  ],
  [
    'lies behind a symbolic link',
    async ({ cache, folder }) => {
      await rename(cache.folder, join(folder, 'elsewhere'));
      await symlink(join(folder, 'elsewhere'), cache.folder);
    },
  ],
])('a checkpoint that %s is not trusted', async (_, spoil) => {
  const made = await keptCase();
  await spoil(made);
  expect(stacksOf(await made.log.read('cloud'))).toEqual(['prod', 'prod']);
});

test("a checkpoint in the user's own cache is trusted, even if forged", async () => {
  const { log } = await keptCase();
  expect(stacksOf(await log.read('cloud'))).toEqual(['evil', 'evil']);
});

test('a checkpoint of another user or version is not trusted', async () => {
  const made = await keptCase();
  for (const change of [{ uid: 4711 }, { version: '2' }]) {
    const cache = { ...made.cache, ...change };
    expect(seenBy(await openLog(made.path, { cache }).read('cloud'))).toEqual(seenBy(await made.cold()));
  }
});

test.each<[string, (made: Case) => Promise<unknown>]>([
  ['cut short', async ({ path }) => truncate(path, (await readFile(path, 'utf8')).indexOf('\n') + 1)],
  ['emptied', ({ path }) => truncate(path, 0)],
  ['changed in place without a trace in its times', forgePrefix],
  [
    'replaced by a copy with other content',
    async ({ path }) => {
      await copyFile(path, `${path}.copy`);
      await writeFile(path, (await readFile(path, 'utf8')).replaceAll('"stack":"prod"', '"stack":"test"'));
      await rename(`${path}.copy`, path);
    },
  ],
  [
    'replaced by another, longer one',
    async ({ path, folder }) => {
      await openLog(join(folder, 'other')).append(context(), [factRow('x'), factRow('y'), factRow('z')]);
      await rename(join(folder, 'other'), path);
    },
  ],
  [
    'changed near its end and grown',
    async ({ path, log }) => {
      const text = await readFile(path, 'utf8');
      await writeFile(path, text.replaceAll('"stack":"prod"', '"stack":"test"'));
      await log.append(context(), [factRow('c')]);
    },
  ],
])('a log that was %s is read from its start', async (_, change) => {
  const made = await keptCase();
  await change(made);
  expect(seenBy(await made.log.read('cloud'))).toEqual(seenBy(await made.cold()));
});

test('an unwritable cache is not an error', async () => {
  const { log, folder } = await freshCase();
  await writeFile(join(folder, 'cache'), 'a file in its place');
  await log.append(context(), [factRow('a')]);
  expect((await log.read('cloud')).model.owned.size).toBe(1);
  expect(await readFile(join(folder, 'cache'), 'utf8')).toBe('a file in its place');
});

test('a folder of the same name as the checkpoint does no harm', async () => {
  const { log, cache, kept } = await keptCase();
  await rename(kept, `${kept}.old`);
  await mkdir(kept);
  expect((await log.read('cloud')).model.owned.size).toBe(2);
  expect((await readdir(cache.folder)).filter((name) => name.endsWith('.new'))).toEqual([]);
});
