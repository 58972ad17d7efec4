import { describe, expect, test } from 'vitest';
import { ended } from '../../support/ci/pull.ts';
import { bucket, expectNoWrite, openStacks, topic } from '../../support/cloud/stacks.ts';

describe('a destroy from the log', () => {
  test('needs none of the inputs that the branch had', async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topic('{{ workload.branch }}')], {
      inputs: { project: { type: 'string' }, branch: { type: 'string' } },
    });
    await stacks.confirmFlat('apply --stack pr-1 --set branch=login');
    expect(await stacks.confirmFlat('destroy --stack pr-1')).toContain('1 deleted');
    await expectNoWrite(stacks, 'destroy --stack pr-1', 0);
  });

  test('deletes a resource whose create was never recorded', async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topic('events')]);
    await stacks.confirmFlat('apply --stack pr-1');
    stacks.cutAfterCreateIntent();
    expect(await stacks.confirmFlat('destroy --stack pr-1')).toContain('1 deleted');
  });

  test('goes on under its digest after a failure', async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topic('events'), bucket()]);
    await stacks.confirmFlat('apply --stack pr-1');
    await stacks.upload('acme-pr-1', 'held.csv');
    const body = { error: { code: 403, message: 'The object is under a hold.' } };
    stacks.cloud.emulator.addFault({
      method: 'DELETE',
      path: '/storage/v1/b/acme-pr-1/o/held.csv',
      times: 1,
      action: { kind: 'respond', status: 403, body },
    });
    const line = `destroy --stack pr-1 --confirm ${(await stacks.cloud.json('destroy --stack pr-1')).digest}`;
    expect((await stacks.runFlat(line)).output).toContain('under a hold');
    expect(await stacks.runFlat(line)).toMatchObject(ended(0, '1 deleted'));
  });
});
