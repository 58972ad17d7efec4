import { it } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { openProject, PROJECT } from '../../../support/cloud/resources.ts';
import { ensure } from '../services/support/one-step.ts';

it("does not take Compute's 403 for a used-up quota as a missing permission", async () => {
  const cloud = await openProject();
  const errors = [{ code: 'QUOTA_EXCEEDED', message: "Quota 'NETWORKS' exceeded. Limit: 5.0 globally." }];
  const body = { status: 'DONE', httpErrorStatusCode: 403, error: { errors } };
  const path = `/compute/v1/${PROJECT}/global/networks`;
  cloud.emulator.addFault({ method: 'POST', path, action: { kind: 'respond', status: 200, body } });
  cloud.write({ steps: ensure('compute.networks', { project: 'acme-logs', name: 'n' }) });
  expectExit(await cloud.converge(), 6);
});
