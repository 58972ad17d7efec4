import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { blockedBy, writesOfEdit } from '../../support/edits.ts';

describe('the patch of a firewall policy rule names what it clears', () => {
  const policy = { name: `${PROJECT}/global/firewallPolicies/base` };
  const rule = { action: 'deny', disabled: true, description: 'old', match: { srcIpRanges: ['10.0.0.0/8'] } };
  const edit = { disabled: null, description: null, match: { srcIpRanges: null, srcFqdns: ['acme.example'] } };
  const body = { disabled: false, description: null, match: { srcIpRanges: [], srcFqdns: ['acme.example'] } };

  it('in the step of the policy', async () => {
    const rules = (fields: JsonObject) => ({ rules: [{ priority: 10, ...rule, ...fields }] });
    expect(await writesOfEdit('compute.firewallPolicies', { ...policy, ...rules({}) }, rules(edit))).toMatchObject([
      { body },
    ]);
  });

  it('in a step of its own', async () => {
    const cloud = await openProject();
    const steps = (fields: JsonObject) => [
      google('policy', 'compute.firewallPolicies.ensure', policy),
      google('rule', 'compute.firewallPolicies.rules.ensure', { name: `${policy.name}/rules/10`, ...rule, ...fields }),
    ];
    await applySteps(cloud, steps({}));
    expect((await applySteps(cloud, steps(edit))).writes).toMatchObject([{ body }]);
  });
});

describe("a policy's ingress rule that allows needs a source", () => {
  const name = `${PROJECT}/global/firewallPolicies/base`;
  const rule = (srcIpRanges: readonly string[]) => ({
    action: 'allow',
    match: { srcIpRanges, layer4Configs: [{ ipProtocol: 'tcp' }] },
  });
  const inPolicy = (ranges: readonly string[]) => [
    google('it', 'compute.firewallPolicies.ensure', { name, rules: [{ priority: 10, ...rule(ranges) }] }),
  ];
  const inOwnStep = (ranges: readonly string[]) => [
    google('policy', 'compute.firewallPolicies.ensure', { name }),
    google('it', 'compute.firewallPolicies.rules.ensure', { name: `${name}/rules/10`, ...rule(ranges) }),
  ];

  it.each([inPolicy, inOwnStep])('in a create and in an update: %o', async (steps) => {
    const cloud = await openProject();
    const expectRefusal = async () => {
      cloud.declare(steps([]));
      expect((await cloud.plan()).plan.steps.at(-1)).toMatchObject(blockedBy('srcIpRanges: [0.0.0.0/0]'));
    };
    await expectRefusal();
    await applySteps(cloud, steps(['203.0.113.0/24']));
    await expectRefusal();
    await applySteps(cloud, steps(['0.0.0.0/0']));
  });
});
