import { expect, test } from 'vitest';
import { ended } from '../support/ci/pull.ts';
import { openOrganisation } from '../support/scenes/several-stacks.ts';

test('graph draws the stacks and their needs, before any is applied', async () => {
  const stacks = await openOrganisation();
  expect(await stacks.runFlat('graph --all')).toMatchObject(ended(0, 'n_org -> n_dev; n_org -> n_prod;'));
  expect(await stacks.runFlat('graph --all --format mermaid')).toMatchObject(ended(0, 'n_org --> n_dev'));
  expect((await stacks.cloud.json('graph --all')).stacks).toContainEqual({
    stack: 'dev',
    needs: ['org'],
    playbooks: ['app.yaml'],
  });
  expect(stacks.cloud.requests).toEqual([]);
});
