import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Flags } from '../../../src/library/flags.ts';
import { allowedFoldersOf } from '../../../src/library/workspace/allowed-folders.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { configured } from '../support/configured.ts';

const cwd = temporaryFolder();
for (const folder of ['site', '.git']) mkdirSync(join(cwd, folder));
symlinkSync(temporaryFolder(), join(cwd, 'outside'));
symlinkSync(join(cwd, '.git'), join(cwd, 'hidden'));
writeFileSync(join(cwd, 'infra.yaml'), 'allow_paths: [site, outside, hidden]');

async function allowed(flags: Partial<Flags>) {
  const { request, config } = await configured(cwd, flags);
  return allowedFoldersOf(request, config);
}

test('a listed folder is allowed without its hidden files, unless it links outside or to a hidden folder', async () => {
  expect(await allowed({})).toEqual([{ path: join(cwd, 'site'), allowsHidden: false }]);
});

test('under --untrusted only --allow-path counts, which allows hidden files too', async () => {
  expect(await allowed({ untrusted: true, allowPaths: ['own'] })).toEqual([
    { path: join(cwd, 'own'), allowsHidden: true },
  ]);
});

test("under --rules-from the other file's list holds, for the folders of this checkout", async () => {
  const rulesFrom = join(temporaryFolder(), 'infra.yaml');
  writeFileSync(rulesFrom, 'allow_paths: [docs]');
  expect(await allowed({ rulesFrom })).toEqual([{ path: join(cwd, 'docs'), allowsHidden: false }]);
});
