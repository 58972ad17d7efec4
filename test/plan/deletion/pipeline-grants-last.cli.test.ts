// A stack may hold the role with which its pipeline works. That grant goes after the deletes that may need it.
import { describe, expect, it } from 'vitest';
import { PERSON } from '../../../src/emulator/yc/world/access.ts';
import { mayBeCaller } from '../../../src/providers/google/iam/own-grants.ts';
import { type Cloud, expectExit, ORG } from '../../support/cloud/google.ts';
import { confirmed } from '../../support/cloud/ownership.ts';
import { google, grant, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import * as yandex from '../../support/yandex-services/steps.ts';

const PIPELINE = 'serviceAccount:ci@acme-admin.iam.gserviceaccount.com';
const LEAVER = 'user:leaver@acme.example';
const NETWORK = `${PROJECT}/global/networks/main`;
const RESOURCES = [
  google('network', 'compute.networks.ensure', { name: NETWORK }),
  google('subnet', 'compute.subnetworks.ensure', {
    name: `${PROJECT}/regions/us-west2/subnetworks/apps`,
    network: NETWORK,
    ipCidrRange: '10.0.0.0/24',
  }),
];
const onProject = (member: string) => grant('admin', { project_id: 'acme-logs', role: 'roles/compute.admin', member });
const onOrganization = (member: string) => grant('browser', { organization: ORG, role: 'roles/browser', member });

async function openNetworkWith(...grants: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, [...grants, ...RESOURCES]);
  cloud.resetRequests();
  return cloud;
}

const WAYS = {
  destroy: async (cloud: Cloud) => (await confirmed(cloud, 'destroy', 'playbook.yaml')).done,
  '--prune': (cloud: Cloud) => {
    cloud.write({ steps: [{ step: 'end' }], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
    return cloud.converge('--prune');
  },
};

/** The collection of each resource that was written, in order. */
const written = (cloud: Cloud) => cloud.writes.map((request) => request.split('/').at(-2));

describe.each(Object.entries(WAYS))('%s', (_way, remove) => {
  it.each([PIPELINE, 'group:deployers@acme.example', 'user:ann@acme.example'])(
    'removes the grants of %s last, outwards',
    async (member) => {
      const cloud = await openNetworkWith(onOrganization(member), onProject(member));
      expectExit(await remove(cloud), 0);
      expect(written(cloud)).toEqual(['subnetworks', 'networks', 'projects', 'organizations']);
    },
  );
});

it('removes the role of a pipeline last if an authoritative step takes it away', async () => {
  const cloud = await openNetworkWith(onProject(PIPELINE));
  const input = { project_id: 'acme-logs', role: 'roles/compute.admin', member: LEAVER, authoritative: 'roles' };
  await cloud.run([
    'forget',
    (await cloud.plan()).plan.steps.find(({ address }) => address === 'admin')?.urn ?? '',
    '--yes',
  ]);
  cloud.write({ steps: [grant('admins', input)], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  await cloud.applied('--prune');
  expect(written(cloud).slice(-2)).toEqual(['networks', 'projects']);
  expect(cloud.membersOf(PROJECT, 'roles/compute.admin')).toEqual([LEAVER]);
});

it("removes a leaver's grant although a delete that it waits for fails", async () => {
  const cloud = await openNetworkWith(onProject(LEAVER));
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({ method: 'DELETE', path: '/subnetworks/', action: { kind: 'respond', status: 400, body } });
  cloud.write({ steps: [{ step: 'end' }], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  const { plan } = await cloud.plan('--prune');
  expectExit(await cloud.apply(plan.digest, '--prune'), 7);
  expect(cloud.membersOf(PROJECT, 'roles/compute.admin')).toEqual([]);
});

it('leaves the old role to a pipeline whose new role is refused', async () => {
  const cloud = await openNetworkWith(onProject(PIPELINE));
  const viewer = grant('admin', { project_id: 'acme-logs', role: 'roles/compute.viewer', member: PIPELINE });
  cloud.write({ steps: [viewer], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({ path: 'setIamPolicy', times: 1, action: { kind: 'respond', status: 400, body } });
  await cloud.converge('--prune');
  expect(cloud.membersOf(PROJECT, 'roles/compute.viewer')).toEqual([]);
  expect(cloud.membersOf(PROJECT, 'roles/compute.admin')).toEqual([PIPELINE]);
});

it('removes the grants of a Yandex folder last', async () => {
  const cloud = await yandex.openServices(
    yandex.only(yandex.EVERYTHING, 'account', 'editor', 'net', 'gateway', 'routes'),
  );
  await yandex.destroy(cloud);
  const removals = yandex.writesOf(cloud).filter((words) => /delete|remove/.test(words));
  expect(removals.slice(-2)).toEqual([expect.stringContaining('remove-access-binding'), 'iam service-account delete']);
});

describe('a prune under a yc profile', () => {
  const STAYING = yandex.only(yandex.EVERYTHING, 'account');
  const NETWORK_STEPS = yandex.only(yandex.EVERYTHING, 'net', 'gateway', 'routes');
  const editor = (subject: string): yandex.Steps => ({
    editor: ['iam.grant', { role: 'editor', subject, folder_id: FOLDER }],
  });
  async function pruned(subject: string, staying: yandex.Steps, knobs = {}) {
    const cloud = await yandex.openServices({ ...STAYING, ...NETWORK_STEPS, ...editor(subject) }, knobs);
    yandex.declareServices(cloud, staying);
    const { plan } = await cloud.plan('--prune');
    const asked = cloud.commands.filter((words) => words === 'iam whoami').length;
    expectExit(await cloud.apply(plan.digest, '--prune'), 0);
    return { asked, isLast: yandex.writesOf(cloud).at(-1)?.includes('remove-access-binding') };
  }

  it.each([
    [`userAccount:${PERSON.id}`, { asked: 1, isLast: true }],
    [`federatedUser:${PERSON.id}`, { asked: 1, isLast: true }],
    ['userAccount:ajeleaver00000000001', { asked: 1, isLast: false }],
    ['serviceAccount:ajepipeline000000001', { asked: 0, isLast: true }],
  ])('revokes the role of %s: %j', async (subject, expected) => {
    expect(await pruned(subject, STAYING)).toEqual(expected);
  });

  it('does not ask who you are if no grant goes', async () => {
    const subject = `userAccount:${PERSON.id}`;
    expect(await pruned(subject, { ...STAYING, ...editor(subject) })).toEqual({ asked: 0, isLast: false });
  });

  it('revokes last if yc has no whoami', async () => {
    const knobs = { services: { unknownCommand: 'iam whoami' } };
    expect(await pruned('userAccount:ajeleaver00000000001', STAYING, knobs)).toMatchObject({ isLast: true });
  });
});

it.each([
  [PIPELINE, { account: 'ci@acme-admin.iam.gserviceaccount.com' }, true],
  [PIPELINE, { account: 'other@acme-admin.iam.gserviceaccount.com' }, false],
  [PIPELINE, { isPerson: true }, false],
  [PIPELINE, {}, true],
  [LEAVER, { account: 'ci@acme-admin.iam.gserviceaccount.com' }, false],
  [LEAVER, { isPerson: true }, true],
  [LEAVER, {}, true],
  ['domain:acme.example', { isPerson: true }, true],
  [`deleted:${PIPELINE}?uid=1`, {}, false],
])('whether %s may be the caller %j: %s', (member, caller, answer) => {
  expect(mayBeCaller(member, caller)).toBe(answer);
});
