// The log readers of 0.5.0, taken from git, on a log with the rows that `needs` writes.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openJsonlLog } from '../../../src/eventlog/file/jsonl-file.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { LOG, openNeeds } from '../../support/scenes/needs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const RELEASE = '7da3683';
const hasHistory = spawnSync('git', ['cat-file', '-e', RELEASE], { cwd: ROOT }).status === 0;

function releasedSource(): string {
  const folder = temporaryFolder();
  const input = execFileSync('git', ['archive', RELEASE, 'src/core', 'src/eventlog'], {
    cwd: ROOT,
    maxBuffer: 1 << 24,
  });
  execFileSync('tar', ['-x', '-C', folder], { input });
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  return join(folder, 'src/eventlog');
}

test.runIf(hasHistory)(
  '0.5.0 reads a log with published outputs, as a file and as a segment of a shared log',
  async () => {
    const { cloud } = await openNeeds('base', 'app');
    const path = join(cloud.folder, LOG);
    expect(cloud.readText(LOG)).toMatch(/"stack\.outputs".*"stack\.needs"/s);
    const options = { path, infraFolder: null, actor: { user: 'u', host: 'h' } };
    const owned = [...(await openJsonlLog(options).read(cloud.emulator.url)).model.owned.keys()];
    expect(owned).toHaveLength(2);

    const source = releasedSource();
    const file = (await import(join(source, 'file/jsonl-file.ts'))).openJsonlLog(options);
    expect(await file.walk(null)).toMatchObject({ firstBad: null, unsealed: 0, diagnostics: [] });
    const replica = new (await import(join(source, 'shared/replica.ts'))).Replica('gs://acme-log/infra', {});
    replica.add(readFileSync(path));
    for (const state of [await file.read(cloud.emulator.url), replica.stateOf(cloud.emulator.url)])
      expect([[...state.model.owned.keys()], state.diagnostics]).toEqual([owned, []]);
  },
);
