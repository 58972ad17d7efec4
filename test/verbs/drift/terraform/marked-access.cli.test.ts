// A sensitive mark also hides the live ranges and members. They are still found, judged, and news.
import { expect, test } from 'vitest';
import { OTHER_SECRET, REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import { openNights, openNightsOf, readable } from '../../../support/ci/nights.ts';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import {
  ANN,
  bucket,
  editFirewall,
  firewall,
  grant,
  membersOf,
  openStoredShop,
  sensitive,
  setPolicy,
} from '../../../support/scenes/terraform-shop.ts';
import { beside, reportBeside, stateOf } from '../../../support/scenes/terraform-states.ts';

const DRIFT = 'drift --from-terraform tf';
const HIDDEN = /10\.0\.0\.0|203\.0\.113|2001:db8|canary/i;
const role = 'roles/secretmanager.viewer';
const shop = rewinding(openStoredShop);

type Run = (line: string) => ReturnType<AnyCloud['run']>;

async function expectHiddenDrift(run: Run): Promise<void> {
  for (const format of ['human', 'json', 'ndjson', 'markdown', 'html', 'sarif']) {
    const { code, stdout, stderr } = await run(`${DRIFT} --grants --who -v --format ${format}`);
    expect(code, stderr).toBe(2);
    expect(readable(stdout + stderr)).not.toMatch(HIDDEN);
  }
}

/** Gives the posts of one more night, and checks all that the nights have left. */
function nightly({ night, forge, log }: Awaited<ReturnType<typeof openNightsOf>>) {
  return async () => {
    const { told } = await night();
    expect([log(), ...told, ...forge.issues.map(({ body }) => readable(body))].join()).not.toMatch(HIDDEN);
    return told;
  };
}

test.each([[['10.0.0.0/8']], [[]]])("a firewall's marked ranges %j hide the live ones", async (source_ranges) => {
  const cloud = await shop();
  cloud.writeText('tf/a.tfstate', stateOf([firewall({ source_ranges }, sensitive('source_ranges'))]));
  const night = nightly(await openNights('github', cloud));
  const add = (...ranges: string[]) => editFirewall(cloud, { sourceRanges: [...source_ranges, ...ranges] });
  await add('203.0.113.7/32');
  await expectHiddenDrift((line) => beside(cloud, line));
  expect(await night()).toEqual([expect.stringContaining('sourceRanges')]);
  expect(await night()).toEqual([]);
  await add('203.0.113.7/32', '203.0.113.9');
  expect(await night()).toHaveLength(1);
  await add('203.0.113.7/32', '0.0.0.0/0');
  expect(await night()).toEqual([expect.stringMatching(/Public access.*0\.0\.0\.0\/0|0\.0\.0\.0\/0.*Public access/s)]);
});

test('a mark on an IPv6 range hides the live ones, and a mark on another field does not', async () => {
  const cloud = await shop();
  const source_ranges = ['2001:db8:1::/48'];
  await editFirewall(cloud, { sourceRanges: ['2001:db8:2::/48', '2001:db8::7'] });
  cloud.writeText('tf/a.tfstate', stateOf([firewall({ source_ranges }, sensitive('source_ranges'))]));
  await expectHiddenDrift((line) => beside(cloud, line));
  cloud.writeText(
    'tf/a.tfstate',
    stateOf([firewall({ source_ranges, description: 'Office' }, sensitive('description'))]),
  );
  expect((await beside(cloud, DRIFT)).stdout).toContain('2001:db8:2::/48');
});

test.each([[[ANN]], [[]]])("a binding's marked members %j hide the extra ones", async (members) => {
  const cloud = await shop();
  cloud.writeText('tf/a.tfstate', stateOf([bucket(), grant('binding', { role, members }, sensitive('members'))]));
  const night = nightly(await openNights('github', cloud));
  const add = (...extra: string[]) => setPolicy(cloud, { role, members: [...members, ...extra] });
  const [eve, sam] = ['user:Canary-eve@else.example', 'group:canary-sam@else.example'];
  await add(eve);
  await expectHiddenDrift((line) => beside(cloud, line));
  expect((await beside(cloud, DRIFT)).stdout).not.toContain('ignore:');
  expect(await night()).toEqual([expect.stringContaining('by bob@')]);
  expect(await night()).toEqual([]);
  await add(eve, sam);
  expect(await night()).toHaveLength(1);
  await add(eve, sam, 'allUsers');
  expect(await night()).toEqual([expect.stringMatching(/Public access.*allUsers/s)]);
  expect(membersOf(await reportBeside(cloud, DRIFT))?.sort()).toEqual([`${REDACTED} (2)`, OTHER_SECRET, 'allUsers']);
  await add('allUsers');
  expect(await night()).toEqual([expect.stringContaining("can't tell whether")]);
});

test('a member that an earlier night has shown does not end when it becomes hidden', async () => {
  const cloud = await shop();
  const { night } = await openNights('github', cloud);
  await setPolicy(cloud, { role, members: [ANN, 'user:canary@else.example'] });
  cloud.writeText('tf/a.tfstate', stateOf([grant('binding', { role, members: [ANN] })]));
  await night();
  cloud.writeText('tf/a.tfstate', stateOf([grant('binding', { role, members: [ANN] }, sensitive('members'))]));
  expect((await night()).told.join()).not.toMatch(/Ended|canary/);
});

test.each(['inline', 'separate'])('on Yandex, marks on an %s rule and on a binding do the same', async (form) => {
  const cloud = await openYcCloudInside();
  const create = async (line: string) => ((await cloud.yc(...line.split(' '))) as { id: string }).id;
  const network_id = await create('vpc network create --name main');
  const rules = ['203.0.113.7/32', '0.0.0.0/0'].map(
    (range) => `--rule direction=ingress,protocol=tcp,port=22,v4-cidrs=${range}`,
  );
  const id = await create(`vpc security-group create --name db --network-id ${network_id} ${rules.join(' ')}`);
  cloud.fake.change(({ grants }) => {
    grants[FOLDER] = ['ajeours', 'ajecanary'].map((user) => ({ role: 'viewer', subject: `userAccount:${user}` }));
  });
  const yandex = (type: string, attributes: object, ...marked: string[]) => ({
    mode: 'managed',
    type: `yandex_${type}`,
    name: 'it',
    instances: [{ attributes, ...sensitive(...marked) }],
  });
  const group = { id, folder_id: FOLDER, name: 'db', network_id };
  const rule = { protocol: 'TCP', port: 22, from_port: -1, to_port: -1, v4_cidr_blocks: ['10.0.0.0/8'] };
  const part = { ...rule, id: 'enprule', security_group_binding: id, direction: 'ingress' };
  const binding = { id: 'b', folder_id: FOLDER, role: 'viewer', members: ['userAccount:ajeours'] };
  const state = stateOf([
    ...(form === 'inline'
      ? [yandex('vpc_security_group', { ...group, ingress: [rule] }, 'ingress')]
      : [yandex('vpc_security_group', group), yandex('vpc_security_group_rule', part, 'v4_cidr_blocks')]),
    yandex('resourcemanager_folder_iam_binding', binding, 'members'),
  ]);
  cloud.writeText('tf/a.tfstate', state);
  await expectHiddenDrift((line) => cloud.run(`${line} --credential yc_profile`.split(' ')));
  const night = nightly(await openNightsOf('github', cloud, '--from-terraform tf --credential yc_profile'));
  const stranger = form === 'separate' ? /tcp 22 \S+ \(.*not in the state/ : /rules: /;
  const [told] = await night();
  expect(told).toMatch(/1 unmanaged grant.*Public access/s);
  expect(told).toMatch(stranger);
  expect(await night()).toEqual([]);
});
