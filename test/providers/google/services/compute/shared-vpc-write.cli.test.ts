import { expect, test } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';

test('the stack owns a Shared VPC host that a failed operation has enabled', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-net', parent: ORG }] } });
  cloud.write({ steps: [google('host', 'compute.sharedVpcHosts.ensure', { project_id: 'acme-net' })] });
  const action = { kind: 'lroErrorAfter', error: { code: 9, message: 'It fails late.' } } as const;
  cloud.emulator.addFault({ path: 'enableXpnHost', action });
  expect(stepAt((await cloud.converge()).report, 'host').outcome).toBe('failed');
  const owned = await cloud.run(['log', 'owned', '-v']);
  expectExit(owned, 0);
  expect(owned.stdout).toContain('sharedVpcHosts');
});
