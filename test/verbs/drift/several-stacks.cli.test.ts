import { expect, test } from 'vitest';
import { ended } from '../../support/ci/pull.ts';
import { openOrganisation, stackAndName } from '../../support/scenes/several-stacks.ts';

test('drift checks each selected stack against its own playbooks', async () => {
  const stacks = await openOrganisation();
  await stacks.confirmFlat('apply --all');
  expect((await stacks.runFlat('drift --all')).output).toMatch(
    /No drift: 5 in sync. Not checked: IAM \(--grants\).\s*$/,
  );
  expect(await stacks.runFlat('drift --all -v')).toMatchObject(
    ended(0, 'dev: 2 in sync org: 1 in sync prod: 2 in sync'),
  );
  await stacks.cloud.outOfBand('DELETE', '/v1/projects/acme-prod/topics/events');
  expect(await stacks.cloud.json('drift --all')).toMatchObject({
    stack: null,
    stacks: ['dev', 'org', 'prod'],
    summary: { in_sync: 4, missing: 1 },
  });
  expect(await stacks.runFlat('drift --all')).toMatchObject(ended(2, 'prod: 1 missing, 1 in sync'));
  expect(await stacks.runFlat('drift --stacks org,dev')).toMatchObject({ code: 0 });
  expect((await stacks.cloud.json('drift --all --target dev:events')).resources.map(stackAndName)).toEqual([
    'dev events',
  ]);
  expect(await stacks.runFlat('drift --all --target events')).toMatchObject(ended(3, 'UNKNOWN_STEP'));
});
