import { expect, test } from 'vitest';
import { CommandResult } from '../../../../src/providers/command-runner.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { declareServices, intercepted, openServices, type Steps } from '../../../support/yandex-services/steps.ts';

const network = (labels: object): Steps => ({ net: ['vpc.network', { name: 'net', labels }] });
const stderr = 'ERROR: rpc error: code = DeadlineExceeded desc = context deadline exceeded\n';
const TIMED_OUT = new CommandResult({ end: 'exited', exitCode: 1, stdout: '', stderr, elapsedMs: 1 });

test('a label that an unanswered update has removed is no drift', async () => {
  const cloud = await openServices(network({ team: 'shop', tier: 'web' }));
  declareServices(cloud, network({ tier: 'web' }));
  const late = intercepted(cloud, (run) => async (...command) => {
    const result = await run(...command);
    return command[0].includes('remove-labels') ? TIMED_OUT : result;
  });
  expect((await late.apply((await cloud.plan()).plan.digest)).code).toBe(7);
  await cloud.applied();
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});
