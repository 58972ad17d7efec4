import { expect, test } from 'vitest';
import { nameWarningsOf } from '../../../support/cloud/emulated-life.ts';
import { stepAt } from '../../../support/cloud/google.ts';
import { FOLDER, OTHER_FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { NETWORK } from '../../../support/yandex-services/documented.ts';
import { declareServices, openServices, SUBNET } from '../../../support/yandex-services/steps.ts';

function declareSubnet(cloud: YcCloud, id: string, keys = {}): void {
  const input = { name: 'it', zone_id: SUBNET.zone_id, ipv4_cidr: '10.7.0.0/24', network_id: id };
  declareServices(cloud, { ...NETWORK, it: ['vpc.subnet', input, keys] });
}

test('a literal id that does not exist is warned of, with the step whose id is near', async () => {
  const cloud = await openServices(NETWORK, { operationPolls: 0 });
  const id: string = (await cloud.json('plan playbook.yaml')).steps[0].resource_id;
  declareSubnet(cloud, `${id.slice(0, -2)}zz`);
  const { code, plan } = await cloud.plan();
  expect(code).toBe(0);
  expect(stepAt(plan, 'it').diagnostics).toMatchObject([
    { code: 'REFERENCE_NOT_FOUND', hint: expect.stringContaining('did you mean step "net"') },
  ]);

  declareSubnet(cloud, id);
  expect(nameWarningsOf((await cloud.plan()).plan)).toEqual([]);
});

test("validate warns of a step's name in place of an id", async () => {
  const cloud = await openServices(NETWORK, { operationPolls: 0 });
  declareSubnet(cloud, 'net');
  expect(await cloud.report('validate playbook.yaml')).toMatchObject({
    code: 0,
    diagnostics: [{ code: 'REFERENCE_NOT_FOUND' }],
  });
});

test('an id is not read under a guard, since it may lie in any folder', async () => {
  const cloud = await openServices(NETWORK, { operationPolls: 0 });
  declareSubnet(cloud, 'enpgone', { guard: { require_folder: FOLDER } });
  expect(nameWarningsOf((await cloud.plan()).plan)).toEqual([]);
});

test('a plan says that a disk in another folder starts empty, and that a skipped grant stays', async () => {
  const disk = { name: 'data', zone_id: SUBNET.zone_id, size_gib: 10, blank: true };
  const grant = { role: 'viewer', subject: 'userAccount:ajeann', folder_id: FOLDER };
  const cloud = await openServices({ data: ['compute.disk', disk], ann: ['iam.grant', grant] }, { operationPolls: 0 });
  declareServices(cloud, {
    data: ['compute.disk', disk, { settings: { folder_id: OTHER_FOLDER } }],
    ann: ['iam.grant', grant, { when: false }],
  });
  const { steps, diagnostics } = await cloud.json('plan playbook.yaml');
  expect(steps[0]).toMatchObject({
    dangers: ['starts-empty'],
    diagnostics: [{ code: 'OTHER_RESOURCE' }],
  });
  expect(diagnostics).toContainEqual(expect.objectContaining({ code: 'SKIPPED_BUT_OWNED', severity: 'warning' }));
});
