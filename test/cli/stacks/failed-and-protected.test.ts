import { expect, test } from 'vitest';
import { openStacks } from '../../support/stacks.ts';

const input = { name: 'projects/acme-dev/locations/europe-west1-b/clusters/main', initialNodeCount: 1 };
const CLUSTER = { step: 'main', action: 'google.container.clusters.ensure', input };

test('the hints lead to the replacement of a protected resource that has failed', async () => {
  const stacks = await openStacks();
  stacks.write([CLUSTER]);
  const action = { kind: 'lroErrorAfter', error: { code: 9, message: 'No nodes.' } } as const;
  stacks.cloud.emulator.addFault({ method: 'POST', times: 1, action });
  await stacks.confirm('apply --stack dev', 7);
  const hint = expect.stringContaining('infra adopt --target main --stack dev');
  expect((await stacks.json('plan --stack dev --replace main')).steps).toMatchObject([
    { diagnostics: [{ code: 'PROTECTED', hint }] },
  ]);
  stacks.write([{ ...CLUSTER, protect: false }]);
  await stacks.confirm('adopt --target main --stack dev');
  await stacks.confirm('apply --stack dev --replace main');
  expect((await stacks.json('plan --stack dev')).steps).toMatchObject([{ change: 'none' }]);
});
