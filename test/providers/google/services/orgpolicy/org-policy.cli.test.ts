import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { writesOfEdit } from '../../support/edits.ts';
import { ensure } from '../support/one-step.ts';

it("never sends a policy's rules together with reset", async () => {
  const cloud = await openProject();
  const apply = async (spec: object) => {
    const { writes } = await applySteps(cloud, ensure('orgpolicy.policies', { name: `${PROJECT}/policies/a.b`, spec }));
    return writes[0]?.body;
  };
  await apply({ rules: [{ enforce: true }] });
  expect(await apply({ reset: true })).not.toHaveProperty('spec.rules');
  expect(await apply({ rules: [{ enforce: false }] })).not.toHaveProperty('spec.reset');
});

it("repeats a policy's enforced spec beside its changed dry run", async () => {
  const [spec, off] = [true, false].map((enforce) => ({ rules: [{ enforce }] }));
  const policy = { name: `${PROJECT}/policies/compute.requireOsLogin`, spec, dryRunSpec: spec } as JsonObject;
  expect(await writesOfEdit('orgpolicy.policies', policy, { dryRunSpec: off ?? null })).toMatchObject([
    { query: { updateMask: ['policy.dryRunSpec'] }, body: { spec, dryRunSpec: off } },
  ]);
});
