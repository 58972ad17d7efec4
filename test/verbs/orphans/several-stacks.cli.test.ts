import { expect, test } from 'vitest';
import { ended } from '../../support/ci/pull.ts';
import {
  FOLDER,
  OUTPUTS,
  openOrganisation,
  PROJECT,
  stackAndName,
  topic,
} from '../../support/scenes/several-stacks.ts';

test('orphans lists those of each stack', async () => {
  const stacks = await openOrganisation([PROJECT, topic('events'), topic('old')]);
  await stacks.confirmFlat('apply --all');
  expect(await stacks.runFlat('orphans --all')).toMatchObject(ended(0, 'No orphans'));
  stacks.writeWorkflow([PROJECT, topic('events')]);
  expect((await stacks.cloud.json('orphans --all')).orphans.map(stackAndName)).toEqual(['dev old', 'prod old']);
  expect(await stacks.runFlat('orphans --all --unmanaged')).toMatchObject(
    ended(2, 'dev: 1 orphaned org: 0 orphaned prod: 1 orphaned'),
  );
  expect(await stacks.runFlat('orphans --all --plan-destroy x.yaml')).toMatchObject(ended(3, 'one stack at a time'));
});

test('a report of unmanaged resources does not end in a count of no orphans', async () => {
  const stacks = await openOrganisation();
  await stacks.confirmFlat('apply --all');
  await stacks.cloud.outOfBand('PUT', '/v1/projects/acme-prod/topics/by-hand', {});
  const { output } = await stacks.runFlat('orphans --all --unmanaged');
  expect(output).toContain('by-hand');
  expect(output).not.toContain('0 orphaned');
});

test('orphans needs no published output for a stack that owns nothing', async () => {
  const looped = topic(
    'each',
    '{{ iter.one }}',
    {},
    { loop: { in: ['{{ needs.org.outputs.team }}'], iterator: 'one' } },
  );
  const below = {
    ...FOLDER,
    input: { display_name: 'of {{ infra.stack }}', parent: '{{ needs.org.outputs.folder }}' },
  };
  const stacks = await openOrganisation([PROJECT, looped, below]);
  expect(await stacks.runFlat('orphans --all')).toMatchObject({ code: 0 });
  await stacks.confirmFlat('apply --all');
  await stacks.confirmFlat('destroy --all');
  expect(await stacks.runFlat('orphans --all --unmanaged')).toMatchObject(ended(0, 'No orphans'));
});

test('orphans does not guess at a stack that owns resources and lacks an output', async () => {
  const stacks = await openOrganisation();
  await stacks.confirmFlat('apply --all');
  stacks.writeWorkflow([FOLDER], { outputs: { ...OUTPUTS.outputs, later: 'events' } }, 'org.yaml');
  stacks.writeWorkflow([PROJECT, topic('events', '{{ needs.org.outputs.later }}')]);
  expect(await stacks.runFlat('orphans --all')).toMatchObject(ended(3, 'OUTPUT_NOT_PUBLISHED'));
});

test("the advice on orphans keeps the run's stack and selection, and offers no prune that would miss them", async () => {
  const stacks = await openOrganisation([PROJECT, topic('stays'), topic('old'), topic('older')]);
  const { cloud } = stacks;
  await stacks.confirmFlat('apply --all');
  stacks.writeWorkflow([PROJECT, topic('stays')]);
  const { stdout } = await cloud.run(['orphans', '--stack', 'prod', '--target', 'old']);
  expect(stdout).toContain('To keep it, and stop managing it:\n  infra forget old --stack prod');
  await cloud.confirm(`apply ${/To delete it, apply this plan:\s+infra plan (.*)/.exec(stdout)?.[1]}`);
  expect((await cloud.json('orphans --all')).orphans.map(stackAndName)).toEqual(['dev old', 'dev older', 'prod older']);

  stacks.writeWorkflow([PROJECT, topic('stays')], { metadata: { name: 'renamed' } });
  expect(await stacks.runFlat('orphans --stack prod')).toMatchObject(
    ended(2, 'To delete it, rerun orphans with: --plan-destroy'),
  );
});
