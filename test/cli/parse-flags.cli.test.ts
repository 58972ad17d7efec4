import { expect, test } from 'vitest';
import { infraInside } from '../support/program/cli-host.ts';
import { folderWithPlaybook } from '../support/program/playbook-folder.ts';

const plan = (flags: string) =>
  infraInside(`plan p.yaml --emulator ${flags}`.split(' '), { cwd: folderWithPlaybook() });

test.each([
  ['--stack a --stack b', 'Only the last --stack counts'],
  ['--prune --no-prune', 'Only the last --no-prune counts'],
])('%s warns once and goes on', async (flags, warning) => {
  const { code, stderr } = await plan(flags);
  expect(code).toBe(0);
  expect(stderr.split(warning)).toHaveLength(2);
});

test('a repeat of the same value, or of a flag that takes several, does not warn', async () => {
  expect(await plan('--stack a --stack a --allow-path . --allow-path .. -q')).toMatchObject({ code: 0, stderr: '' });
});
