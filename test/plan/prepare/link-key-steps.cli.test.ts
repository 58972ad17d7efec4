import { expect, test } from 'vitest';
import { account, key, secret, storedKey, version } from '../../support/cloud/keys.ts';
import { openProject } from '../../support/cloud/resources.ts';

test('a key is made only after the secret that its version step needs', async () => {
  const cloud = await openProject();
  cloud.declare(storedKey(1));
  const refusal = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({
    method: 'POST',
    path: '/secrets',
    action: { kind: 'respond', status: 400, body: refusal },
  });
  await cloud.converge();
  expect(cloud.writes.filter((write) => /secrets|keys/.test(write))).toEqual([expect.stringContaining('/secrets')]);
});

test('one version step stores the secret of only one key', async () => {
  const cloud = await openProject();
  const both = version('{{ steps.key.resource.privateKeyData }}{{ steps.second.resource.privateKeyData }}');
  cloud.declare([account, secret, key(1), { ...key(1), step: 'second' }, both]);
  expect((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics).toContainEqual(
    expect.objectContaining({
      code: 'SECRET_MISPLACED',
      address: 'version',
      detail: expect.stringContaining('only one key'),
    }),
  );
});
