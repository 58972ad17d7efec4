import { expect, it } from 'vitest';
import { google } from '../support/cloud/playbooks.ts';
import { openStacks } from '../support/cloud/stacks.ts';

function bucketIn(location: string) {
  const { step, tool } = google('files', 'storage.buckets.ensure', {
    name: 'acme-files',
    project: 'acme-dev',
    location,
  });
  return { step, tool: { ...(tool as object), protect: false } };
}

it("the hint for replacing another stack's resource leads past the edit that blocks the take-over", async () => {
  const stacks = await openStacks();
  stacks.cloud.letStacksShare();
  stacks.writeWorkflow([bucketIn('EU')]);
  for (const stack of ['prod', 'dev']) await stacks.confirmFlat(`apply --stack ${stack}`);
  stacks.writeWorkflow([bucketIn('US')]);
  const { output } = await stacks.runFlat('plan --stack prod --replace files');
  expect(output).toContain("--take-over dev --target files first, with the step's fields as they are live");

  stacks.writeWorkflow([bucketIn('EU')]);
  await stacks.confirmFlat('apply --stack prod --take-over dev');
  stacks.writeWorkflow([bucketIn('US')]);
  expect(await stacks.confirmFlat('apply --stack prod --replace files')).toContain('files replaced');
});
