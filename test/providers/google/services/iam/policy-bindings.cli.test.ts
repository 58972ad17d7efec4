import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { BINDING, OF_PROJECT } from '../support/inputs.ts';
import { dangersOf, ensure, openStrict } from '../support/one-step.ts';

const GLOBAL = `${PROJECT}/locations/global`;

it('says whose access a policy binding changes', async () => {
  const cloud = await openStrict();
  const access = { ...BINDING, policy: `${GLOBAL}/accessPolicies/readers`, target: { resource: OF_PROJECT } };
  expect(await dangersOf(cloud, ensure('iam.policyBindings', access))).toMatch(/role-gained.*readers apply to/);
  expect(await dangersOf(cloud, ensure('iam.policyBindings', BINDING))).toMatch(/role-lost.*lose access outside/);
  await applySteps(cloud, ensure('iam.policyBindings', BINDING));
  expect(await dangersOf(cloud, ensure('iam.policyBindings', { ...BINDING, displayName: 'Fence' }))).toMatch(/^\[\]/);
  const removal = [google('it', 'iam.policyBindings.delete', { name: BINDING.name })];
  expect(await dangersOf(cloud, removal)).toMatch(/protection-off.*no longer limits/);
});

it("lists an access policy's permissions as gained", async () => {
  const rule = { effect: 'ALLOW', principals: ['principal://goog/subject/ann@acme.example'] };
  const rules = [{ ...rule, operation: { permissions: ['eventarc.googleapis.com/messageBuses.publish'] } }];
  const steps = ensure('iam.accessPolicies', { name: `${GLOBAL}/accessPolicies/readers`, details: { rules } });
  expect(await dangersOf(await openStrict(), steps)).toMatch(/role-gained.*ann@acme.example.*messageBuses.publish/);
});
