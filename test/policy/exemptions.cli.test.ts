import { expect, it } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { EU_ONLY, policy, setPolicies } from '../support/scenes/policies.ts';
import { withBucket } from './support/bucket.ts';

it('shows an exemption, which ends, and never holds against --policy', async () => {
  const exemption = { policy: 'eu-only', urn: '*:b/acme-logs', reason: 'It moves in May.' };
  const cloud = await withBucket([EU_ONLY], { exempt: [exemption] });
  expect(await cloud.run(['plan', 'playbook.yaml'])).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/POLICY_EXEMPTED.*It moves in May/s),
  });
  expectExit(await cloud.plan('--policy', 'policies/all.yaml'), 5);
  for (const other of [{ until: '2020-01-01' }, { urn: '*:b/other' }, { policy: 'other' }]) {
    setPolicies(cloud, [EU_ONLY], { exempt: [{ ...exemption, ...other }] });
    expectExit(await cloud.plan(), 5);
  }
});

it.each([
  ['eu-onyl', ['did you mean "eu-only"?']],
  ['organizations/1/customConstraints/custom.eu-only', ['did you mean "eu-only"?']],
  ['of-prdo', ['did you mean "of-prod"?']],
  ['of-caller', [expect.stringContaining('--policy')]],
  ['other', [expect.stringContaining('remove')]],
  ['eu-only', []],
  ['of-prod', []],
])('warns of an exemption from %s only if no stack has that policy', async (name, hints) => {
  const exempt = [{ policy: name, urn: '*', reason: 'It moves in May.' }];
  const cloud = await withBucket([EU_ONLY], { exempt, stacks: { dev: {}, 'prod-*': { policies: ['prod.yaml'] } } });
  cloud.writeText('prod.yaml', policy('of-prod', '*', 'false'));
  cloud.writeText('caller.yaml', policy('of-caller', '*', 'false'));
  const { plan } = await cloud.plan('--offline', '--stack', 'dev', '--policy', 'caller.yaml');
  expect(plan.diagnostics.filter(({ code }) => code === 'POLICY_UNUSED').map(({ hint }) => hint)).toEqual(hints);
});

it("is not stopped by another stack's broken policy, which an exemption may name", async () => {
  const exempt = [{ policy: 'of-prod', urn: '*', reason: 'It moves in May.' }];
  const stacks = { dev: {}, prod: { policies: ['prod.yaml'] } };
  const cloud = await withBucket([policy('lax', '*', 'false')], { exempt, stacks });
  cloud.writeText('prod.yaml', policy('of-prod', '*', '=='));
  const { code, stdout } = await cloud.plan('--offline', '--stack', 'dev');
  expect([code, stdout.includes('POLICY_')]).toEqual([0, false]);
});
