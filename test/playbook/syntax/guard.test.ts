import { describe, expect, it } from 'vitest';
import { parseProjectConfig } from '../../../src/playbook/config/project.ts';
import { error, NO_GUARD, playbook, projectStep, steps, withDefaults } from '../support.ts';

describe('guards', () => {
  const guarded = (guard: string) => projectStep('{}', 'p', `, guard: ${guard}`);

  it('add up from step, defaults, infra.yaml and caller', async () => {
    const { config } = await parseProjectConfig('/x/infra.yaml', 'guard: { require_org_display_name: acme }\n');
    const text = withDefaults(
      '{ guard: { require_billing_account: billingAccounts/0A } }',
      guarded('{ require_org: organizations/12 }'),
    );
    const [step] = await steps(text, {
      project: config,
      callerGuard: { ...NO_GUARD, requireCloudId: 'c', requireOrg: '12' },
    });
    expect(step?.guard).toEqual({
      requireOrg: '12',
      requireOrgDisplayName: 'acme',
      requireBillingAccount: '0A',
      requireCloudId: 'c',
      requireFolder: null,
    });
  });

  it('take ids with or without prefix, as numbers too', async () => {
    for (const written of ['12', '"12"', 'organizations/12']) {
      const [step] = await steps(playbook(guarded(`{ require_org: ${written}, require_folder: b1g }`)));
      expect(step?.guard).toEqual({ ...NO_GUARD, requireOrg: '12', requireFolder: 'b1g' });
    }
  });

  it('that contradict each other are an error that names both', async () => {
    const text = withDefaults('{ guard: { require_org: 1 } }', guarded('{ require_org: 2 }'));
    expect(await error(text)).toMatch(
      /GUARD_CONTRADICTION: guard.require_org: the step says 2, defaults \(playbook.yaml:4:\d+\) says 1/,
    );
    const caller = await error(playbook(guarded('{ require_org: 2 }')), {
      callerGuard: { ...NO_GUARD, requireOrg: '3' },
    });
    expect(caller).toContain('the step says 2, the caller says 3');
    const { config } = await parseProjectConfig('/x/infra.yaml', 'guard: { require_org: "1" }\n');
    expect(
      await error(playbook(projectStep('{}')), { project: config, callerGuard: { ...NO_GUARD, requireOrg: '3' } }),
    ).toContain('infra.yaml says 1, the caller says 3');
  });

  it.each([
    ['{ require_org: "{{ workload.x }}" }', 'must be a literal'],
    ['{ require_org: acme }', 'guard.require_org must be an organisation number'],
    ['{ require_org: folders/1 }', 'guard.require_org must be an organisation number'],
    ['{ require_billing_account: "a/b" }', 'guard.require_billing_account must be'],
    ['{ require_org: }', 'guard.require_org must be a string, not nothing'],
    ['{ require_organization: 1 }', 'UNKNOWN_KEY: guard has no key'],
    ['[1]', 'guard must be a mapping'],
    ['"{{ workload.guard }}"', 'guard must be a mapping'],
  ])('are literals of the right shape: %s', async (guard, expected) => {
    expect(await error(playbook(guarded(guard)))).toContain(expected);
  });
});
