import { describe, expect, it } from 'vitest';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

describe('a security policy', () => {
  const match = { versionedExpr: 'SRC_IPS_V1', config: { srcIpRanges: ['*'] } };
  const rule = (priority: number, more = {}) => ({ priority, action: 'allow', match, ...more });
  const open = (...rules: object[]) =>
    openWorkload('compute.securityPolicies', 'global/securityPolicies/edge', { rules });

  it('adds, patches and removes single rules', async () => {
    const policy = await open(rule(0), rule(2), rule(3));
    const byExpression = rule(2, { match: { expr: { expression: 'true' } } });
    const { calls, queries, bodies } = await policy.apply({
      rules: [rule(4), rule(3), byExpression],
      description: 'x',
    });
    expect(calls).toEqual(['addRule', 'patchRule', 'removeRule', 'PATCH']);
    expect(queries.slice(1, 3)).toEqual([{ priority: ['2'], updateMask: ['match'] }, { priority: ['0'] }]);
    expect(bodies[3]).not.toHaveProperty('rules');
  });

  it('never removes the default rule', async () => {
    const policy = await open(rule(1), rule(2_147_483_647));
    expect((await policy.plan({ rules: [rule(1)] })).diagnostics[0]?.hint).toContain('default rule');
  });
});
