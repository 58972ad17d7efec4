import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { JsonlLog } from '../../../src/eventlog/file/jsonl-file.ts';
import { ended } from '../../support/ci/pull.ts';
import { openOrganisation, topic } from '../../support/scenes/several-stacks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.each(['drift', 'orphans', 'destroy', 'graph'])('%s --all refuses the flags of one stack', async (verb) => {
  const stacks = await openOrganisation();
  for (const flag of ['--stack dev', '--set a=1', '--workload envs/dev.yaml'])
    expect(await stacks.runFlat(`${verb} --all ${flag}`)).toMatchObject(ended(3, "can't be used with --all"));
});

test('a plan folds the log once, although it plans the outputs of a needed stack ahead', async () => {
  const stacks = await openOrganisation();
  await stacks.confirmFlat('apply --all');
  const read = vi.spyOn(JsonlLog.prototype, 'read');
  onTestFinished(() => read.mockRestore());
  expect(await stacks.runFlat('plan --all --detailed-exitcode')).toMatchObject({ code: 0 });
  expect(read).toHaveBeenCalledTimes(1);
});

test('a plan whose digest is not enough names the flag that confirms it', async () => {
  const stacks = await openOrganisation([topic('events')]);
  const outside = join(temporaryFolder(), 'dev.yaml');
  writeFileSync(outside, 'project: acme-dev\ndb_password: correct-horse-battery\n');
  const linkOutside = () => {
    rmSync(join(stacks.cloud.folder, 'envs/dev.yaml'));
    symlinkSync(outside, join(stacks.cloud.folder, 'envs/dev.yaml'));
  };
  for (const [line, next] of [
    ['plan --all', 'apply --all'],
    ['destroy --stacks org,dev', 'destroy --stacks org,dev'],
  ]) {
    rmSync(join(stacks.cloud.folder, 'envs/dev.yaml'));
    stacks.cloud.writeText('envs/dev.yaml', readFileSync(outside, 'utf8'));
    const { digest } = await stacks.cloud.json(line ?? '');
    linkOutside();
    expect((await stacks.runFlat(`apply --confirm ${digest}`)).output).toContain(`infra ${next} --confirm ${digest}`);
    expect(stacks.cloud.readText(`.infra/plans/${digest}.json`)).not.toContain('correct-horse');
  }
});
