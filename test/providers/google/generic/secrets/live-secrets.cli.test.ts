import { expect, it } from 'vitest';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensure } from '../../services/support/one-step.ts';

it('does not print a secret that Google issues', async () => {
  const cloud = await openProject();
  const keys = `${PROJECT}/locations/global/keys`;
  const body = { name: `${keys}/k`, keyString: 'issued-by-google' };
  cloud.emulator.addFault({ method: 'GET', path: `/v2/${keys}/k`, action: { kind: 'respond', status: 200, body } });
  cloud.write({ steps: ensure('apikeys.keys', { name: `${keys}/k` }) });
  const applied = await cloud.converge();
  expect(applied.stdout).toContain('keyString');
  expect(applied.stdout).not.toContain('issued-by-google');
});
