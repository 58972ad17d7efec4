import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside } from '../support/cloud/google.ts';
import { folder } from '../support/cloud/playbooks.ts';

it.concurrent('--fail-fast: nothing new starts after a failure', async () => {
  const cloud = await openCloudInside();
  cloud.emulator.addFault({
    method: 'POST',
    path: '^/v3/folders$',
    nth: 1,
    action: { kind: 'respond', status: 400, body: { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } } },
  });
  cloud.write({
    steps: ['aa', 'bb', 'cc'].map((name) => folder(name, { parent: ORG, display_name: `folder ${name}` })),
  });
  const { plan } = await cloud.plan();
  const applied = await cloud.apply(plan.digest, '--fail-fast', '--parallelism', '1');
  expectExit(applied, 6);
  expect(applied.report.summary).toMatchObject({ failed: 1, changed: 0 });
  expect(cloud.writes).toHaveLength(1);
});
