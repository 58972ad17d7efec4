import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { project } from '../../support/cloud/playbooks.ts';
import { RENAME, SEED } from '../../support/scenes/renamed-project.ts';

const factsOf = (cloud: Cloud) =>
  cloud.rows.flatMap((row) =>
    row['type'] === 'provider.fact' ? [row['provider_fact'] as Record<string, unknown>] : [],
  );

it.concurrent('adopt in a playbook: covered by the digest, a fact and no cloud write', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({ defaults: { stack: 'prod' }, steps: [project('web', RENAME, { reconcile: 'adopt' })] });
  const { plan, code } = await cloud.plan('--detailed-exitcode');
  expect(code).toBe(2);
  expect(stepAt(plan, 'web')).toMatchObject({
    change: 'adopt',
    diff: { display_name: { desired: 'Acme Web', actual: 'Old Web' } },
    plan_digest: expect.stringMatching(/^[0-9a-f]{64}$/),
  });
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 0);
  expect(applied.report.steps[0]?.outcome).toBe('adopted');
  expect(cloud.writes).toEqual([]);
  expect(factsOf(cloud)).toMatchObject([
    {
      verb: 'adopt',
      outcome: 'adopted',
      stack: 'prod',
      desired: { display_name: 'Old Web' },
      resource_id: 'projects/555',
    },
  ]);
});

it.concurrent('adopt is refused when the resource changed since the plan', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({ steps: [project('web', RENAME, { reconcile: 'adopt' })] });
  const { plan } = await cloud.plan();
  await cloud.outOfBand('PATCH', '/v3/projects/acme-web?updateMask=displayName', { displayName: 'Other' });
  const refused = await cloud.fail(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  expect([refused.code, codesOf(refused.failure.diagnostics)]).toEqual([5, ['DIGEST_STALE']]);
});
