import { expect, test } from 'vitest';
import { objectOf } from '../../../../src/core/values/value.ts';
import { codesOf, ORG } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps } from '../../../support/cloud/resources.ts';
import { exempt } from '../../../support/scenes/exemptions.ts';
import { adopt, byHand, openShop, revert, SHOP, STEPS, unmanagedPaths } from '../../../support/scenes/watching.ts';

const rule = (priority: number, action: string, range = '0.0.0.0/0') => ({
  priority,
  action,
  direction: 'INGRESS',
  match: { srcIpRanges: [range], layer4Configs: [{ ipProtocol: 'tcp', ports: ['22'] }] },
});
const POLICIES = {
  hierarchical: (more: object) =>
    google(
      'policy',
      'compute.firewallPolicies.ensure',
      { shortName: 'common', ...more },
      { options: { parentId: ORG } },
    ),
  network: (more: object) =>
    google('policy', 'compute.firewallPolicies.ensure', { project: 'acme-shop', name: 'all', ...more }),
};
const ruleStep = google('deny', 'compute.firewallPolicies.rules.ensure', {
  policy: '{{ steps.policy.resource.selfLink }}',
  ...rule(2000, 'deny'),
});

test.each([
  ['hierarchical', {}],
  ['hierarchical', { rules: [rule(1000, 'deny')] }],
  ['network', {}],
] as const)('a rule that somebody adds to a %s policy with %j is drift and unmanaged', async (sort, inline) => {
  const cloud = await openShop([POLICIES[sort](inline), ruleStep]);
  expect(await cloud.report('drift playbook.yaml --strict')).toMatchObject({ code: 0 });
  const policy = (await cloud.report('plan playbook.yaml')).steps[0].resource_id;
  for (const added of [rule(100, 'allow'), rule(200, 'allow', '10.0.0.0/8'), rule(3000, 'allow', '10.0.0.0/8')])
    await byHand(cloud, 'ann', `POST compute compute/v1/${policy}/addRule`, added);

  const { code, resources } = await cloud.report('drift playbook.yaml');
  expect([code, resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields)]).toMatchObject([
    2,
    [
      { path: 'rules[100]', danger: 'public-access' },
      { path: 'rules[200]', danger: 'protection-off' },
      { path: 'rules[3000]', danger: null },
    ],
  ]);
  for (const flags of ['--who', `--from ${ORG}`]) {
    const { unmanaged } = await cloud.report(`orphans playbook.yaml --unmanaged ${flags}`);
    const names = unmanaged
      .map(({ name }: { name: string }) => name)
      .filter((name: string) => name.includes('/rules/'));
    expect(names).toEqual([100, 200, 3000].map((priority) => `${policy}/rules/${priority}`));
  }
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  const imported = await cloud.report(
    `import --no-short --from ${ORG} --unmanaged --credential reader --endpoint ${cloud.emulator.url}`,
  );
  expect(imported.playbook.match(/firewallPolicies.rules.ensure/g)).toHaveLength(3);

  await revert(cloud);
  expect(await cloud.report('drift playbook.yaml --strict')).toMatchObject({ code: 0 });
  expect(await cloud.report('plan playbook.yaml --detailed-exitcode')).toMatchObject({ code: 0 });
});

const audit = (service: string, log: object = {}) =>
  google(service.replace(/\W/g, '_'), 'iam.auditConfigs.ensure', {
    resource: SHOP,
    service,
    auditLogConfigs: [{ logType: 'DATA_READ', ...log }],
  });

const [EVE, BOB] = ['user:eve@acme.example', 'user:bob@acme.example'];

test.each([
  ['allServices', 'storage.googleapis.com'],
  ['storage.googleapis.com', 'allServices'],
])('the audit configuration of %s drifts by an exemption under %s', async (declared, other) => {
  const cloud = await openShop([audit(declared)]);
  await exempt(cloud, other, EVE);
  const path = `exemptedMembers.${other}.DATA_READ[${EVE}]`;
  expect(await cloud.report('drift playbook.yaml --grants')).toMatchObject({
    code: 2,
    resources: [{ drift: 'modified', unmanaged_fields: [{ path, danger: 'protection-off' }] }],
  });
  expect(codesOf((await cloud.report('plan playbook.yaml')).steps[0].diagnostics)).toEqual(['DANGEROUS_DRIFT']);
  await revert(cloud);
  expect(JSON.stringify(objectOf(cloud.emulator.snapshot())['policies'])).not.toContain(EVE);
  expect(await cloud.report('plan playbook.yaml --detailed-exitcode')).toMatchObject({ code: 0 });
  await exempt(cloud, other, BOB);
  await adopt(cloud);
  expect(await unmanagedPaths(cloud)).toEqual([]);
});

test('an exemption that was there before, or that another step declares, is no drift', async () => {
  const cloud = await openShop(STEPS.slice(0, 1));
  await exempt(cloud, 'storage.googleapis.com', EVE);
  const steps = [...STEPS.slice(0, 1), audit('allServices')];
  await applySteps(cloud, steps);
  await applySteps(cloud, [...steps, audit('bigquery.googleapis.com', { exemptedMembers: [BOB] })]);
  expect(await unmanagedPaths(cloud)).toEqual([]);
});

test.each(['network', 'hierarchical'] as const)(
  "the removal of a %s policy's undeclared rule is drift, unless a step has deleted it",
  async (sort) => {
    const cloud = await openShop([POLICIES[sort]({})]);
    const policy = (await cloud.report('plan playbook.yaml')).steps[0].resource_id;
    for (const added of [rule(100, 'deny'), rule(200, 'deny')])
      await byHand(cloud, 'ann', `POST compute compute/v1/${policy}/addRule`, added);
    await adopt(cloud);
    const removal = google('old', 'compute.firewallPolicies.rules.delete', { policy, priority: 200 });
    await applySteps(cloud, [POLICIES[sort]({}), removal]);
    expect(await cloud.report('drift playbook.yaml --strict')).toMatchObject({ code: 0 });
    expect((await cloud.report('plan playbook.yaml')).steps[0].diagnostics).toEqual([]);

    await byHand(cloud, 'ann', `POST compute compute/v1/${policy}/removeRule?priority=100`);
    // An update of another field does not accept the removal.
    await applySteps(cloud, [POLICIES[sort]({ description: 'for all' })]);
    expect(await cloud.report('drift playbook.yaml')).toMatchObject({
      code: 2,
      resources: [{ unmanaged_fields: [{ path: 'rules[100]', actual: null, danger: 'protection-off' }] }],
    });
    await adopt(cloud);
    expect(await cloud.report('drift playbook.yaml --strict')).toMatchObject({ code: 0 });
  },
);

test("others' rules in a policy that no stack owns are named as not checked", async () => {
  const cloud = await openShop(STEPS.slice(0, 1));
  const policy = `${SHOP}/global/firewallPolicies/all`;
  await byHand(cloud, 'ann', `POST compute compute/v1/${SHOP}/global/firewallPolicies`, { name: 'all' });
  const rules = [2000, 2001].map((priority) =>
    google(`deny_${priority}`, 'compute.firewallPolicies.rules.ensure', { policy, ...rule(priority, 'deny') }),
  );
  const steps = [...STEPS.slice(0, 1), ...rules];
  await applySteps(cloud, steps);
  const gaps = async () => (await cloud.report('drift playbook.yaml --grants')).not_checked;
  expect(await gaps()).toEqual([]);
  await byHand(cloud, 'ann', `POST compute compute/v1/${policy}/addRule`, rule(100, 'allow'));
  expect(await gaps()).toMatchObject([{ reason: 'added_rules', count: 1 }]);
  await applySteps(cloud, [POLICIES.network({}), ...steps]);
  expect(await gaps()).toEqual([]);
});
