import { expect, test } from 'vitest';
import { planSchema } from '../support/cloud/contract.ts';
import { fixturePath } from '../support/cloud/fixtures.ts';
import { runInfra } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

test.each([
  ['fast-grants', { grants: 43 }],
  ['common-services', { projects: 3, apis: 8 }],
  ['project-files', { folders: 19, projects: 266, apis: 38, grants: 19 }],
])('%s plans from its data as it stands', async (name, expected) => {
  const ended = await runInfra(['plan', fixturePath(name), '--emulator', '--format', 'json'], {
    cwd: temporaryFolder(),
  });
  expect(ended.code, ended.stderr).toBe(0);
  const creates: Record<string, number> = {};
  for (const { step, change } of planSchema.parse(JSON.parse(ended.stdout)).steps)
    if (change === 'create') creates[step] = (creates[step] ?? 0) + 1;
  expect(creates).toEqual(expected);
});
