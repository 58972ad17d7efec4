import { expect, test } from 'vitest';
import { openStacks, topic } from '../../support/cloud/stacks.ts';
import { infraInside } from '../../support/program/cli-host.ts';

test.each(['adopt', 'destroy'])('%s refuses --offline before it opens a playbook', async (verb) => {
  const { code, stderr } = await infraInside([verb, 'missing.yaml', '--offline']);
  expect([code, stderr]).toEqual([3, expect.stringContaining('has to read the live resources')]);
});

test('an ephemeral stack is destroyed from the log, whatever its playbook says by now', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('old')]);
  await stacks.confirmFlat('apply --stack pr-1');
  stacks.writeWorkflow([topic('new')]);
  await stacks.confirmFlat('destroy --stack pr-1');
  expect((await stacks.cloud.json('log owned')).owned).toEqual([]);
});
