import { expect, it } from 'vitest';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it("names an OS policy's cancelled roll-out, until an edit starts another", async () => {
  const name = 'locations/us-east1-b/osPolicyAssignments/agents';
  const policies = (id: string) => ({ osPolicies: [{ id, mode: 'ENFORCEMENT' }] });
  const { cloud, plan, apply } = await openWorkload('osconfig.osPolicyAssignments', name, {
    ...policies('one'),
    instanceFilter: { all: true },
    rollout: { disruptionBudget: { fixed: 1 }, minWaitDuration: '60s' },
  });
  await cloud.outOfBand('PATCH', `/v1/${PROJECT}/${name}`, { rolloutState: 'CANCELLED' }, 'osconfig');
  expect(await plan({})).toMatchObject({ change: 'none', diagnostics: [{ code: 'ACTION_NEEDED' }] });
  const drift = await cloud.run(['drift', 'playbook.yaml']);
  expect(drift.stdout + drift.stderr).toContain('ACTION_NEEDED');
  expect((await plan(policies('two'))).diagnostics.map(({ code }) => code)).not.toContain('ACTION_NEEDED');
  await apply(policies('two'));
  expect((await plan(policies('two'))).diagnostics).toEqual([]);
});
