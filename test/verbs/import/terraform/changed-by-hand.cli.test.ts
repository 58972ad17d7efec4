import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Cloud, openCloudInside } from '../../../support/cloud/google.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { fixture } from '../../../support/scenes/terraform.ts';
import { importPart } from '../../../support/scenes/terraform-parts.ts';
import { ANN, BOB, editFirewall, grant, openStoredShop, setPolicy } from '../../../support/scenes/terraform-shop.ts';
import { READER, reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { FIREWALL } from '../../../support/scenes/watching.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { madeByTerraform } from '../../../support/yandex-services/terraform.ts';

const IMPORT = 'import --no-short --from-terraform - --live --stack prod';
const ROLE = 'roles/secretmanager.secretAccessor';

async function warningsOf(cloud: Cloud, state: string, flags = ''): Promise<string[]> {
  const report = await reportBeside(cloud, `${IMPORT} ${flags}`.trim(), state);
  expect(report.code).toBe(0);
  return (report.diagnostics as { code: string; detail: string }[])
    .filter(({ code }) => code === 'DIFFERS_FROM_STATE')
    .map(({ detail }) => detail);
}

const RULE = {
  id: FIREWALL,
  project: 'acme-shop',
  name: 'ssh',
  allow: [{ protocol: 'tcp', ports: [] }],
  description: '',
};
const inModule = (module: string, resource: object) => ({ ...resource, module });
const SHOP = stateOf([
  inModule('module.net["eu"]', stored('compute_firewall.ssh', { ...RULE, source_ranges: ['10.0.0.0/8'] })),
  inModule('module.keys', grant('binding', { role: ROLE, members: [ANN] })),
]);

async function changedShop(): Promise<Cloud> {
  const cloud = await openStoredShop();
  await setPolicy(cloud, { role: ROLE, members: [ANN] });
  expect(await warningsOf(cloud, SHOP)).toEqual([]);
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'], description: 'for now' });
  await setPolicy(cloud, { role: ROLE, members: [BOB] });
  return cloud;
}

test.each(['landing-zone', 'web-service', 'back-office'])('an untouched %s gets no warning', async (name) => {
  const stateFile = join(temporaryFolder(), 'world.json');
  writeFileSync(stateFile, fixture(`${name}/world.json`));
  expect(await warningsOf(await openCloudInside({ stateFile }), String(fixture(`${name}/terraform.tfstate`)))).toEqual(
    [],
  );
});

test('a live import names each field and grant that was changed by hand, though infra.yaml ignores it', async () => {
  const cloud = await changedShop();
  cloud.writeText('infra.yaml', 'ignore: [{ urn: module.net, reason: known }]');
  expect((await warningsOf(cloud, SHOP)).sort()).toEqual([
    expect.stringMatching(/^module.keys.*readers: the cloud no longer has .*user:ann@/),
    `module.keys.google_secret_manager_secret_iam_binding.readers: ${BOB} got ${ROLE} outside Terraform. The import keeps that grant.`,
    expect.stringMatching(/^module.net\["eu"\].*ssh: (?=.*sourceRanges)(?=.*description).* changed outside Terraform/),
  ]);
});

test("a part's import, and drift with the same address, name only that part's changes", async () => {
  const cloud = await changedShop();
  expect(await warningsOf(cloud, SHOP, '--target module.net')).toEqual([expect.stringContaining('sourceRanges')]);
  expect(await warningsOf(cloud, SHOP, '--target module.keys')).toHaveLength(2);

  const driftedModules = async (flags: string) => {
    const { resources, grants = [] } = await reportBeside(cloud, `drift --from-terraform - ${flags}`, SHOP);
    return [...resources, ...grants].map(({ terraform }) => terraform.address.split('.google')[0]);
  };
  expect(await driftedModules('--target module.keys')).toEqual(['module.keys', 'module.keys']);
  expect(await driftedModules('--target module.net')).toEqual(['module.net["eu"]']);
  expect(await driftedModules('--exclude module.keys')).toEqual(['module.net["eu"]']);
});

test('a plan is no state to compare with, and the report says so', async () => {
  const cloud = await openStoredShop();
  cloud.writeText('.config/infra/config.yaml', READER);
  const rule = { address: 'google_compute_firewall.ssh', type: 'google_compute_firewall', name: 'ssh', values: RULE };
  const plan = JSON.stringify({ format_version: '1.2', planned_values: { root_module: { resources: [rule] } } });
  expect((await reportBeside(cloud, IMPORT, plan)).not_checked).toMatchObject([{ reason: 'state_of_plan' }]);
});

test('on Yandex, a change is named also in a held step', async () => {
  const cloud = await openYcCloudInside();
  cloud.writeText('tf.json', await madeByTerraform(cloud));
  const importGroup = () => importPart(cloud, ['yandex_vpc_security_group.this'], ['--live']);
  expect((await importGroup())?.report).not.toContain('DIFFERS_FROM_STATE');

  const rule = 'direction=ingress,port=3389,protocol=tcp,v4-cidrs=[0.0.0.0/0]';
  await cloud.yc('vpc', 'security-group', 'update-rules', '--name', 'web', '--add-rule', rule);
  const part = await importGroup();
  expect(part?.steps).toMatchObject([{ dry_run: true }]);
  expect(part?.report).toMatch(/DIFFERS_FROM_STATE.*yandex_vpc_security_group\.this.*rules/s);
});
