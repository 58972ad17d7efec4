// The cases of access that the small worlds lack: holds in the plan, protection, tags, logins and ACLs.
import { describe, expect, it } from 'vitest';
import { type Cloud, ORG } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { AGENT, ANN, access, BO, BROWSER, byHand, EDITOR, live, one, removal } from '../../support/scenes/authority.ts';
import { at, group, member, membersOf } from '../../support/scenes/groups.ts';
import { confirmRemoval, declareOrNothing, remove } from '../../support/scenes/removing.ts';

const VENDOR = 'serviceAccount:vendor@partner-prod.iam.gserviceaccount.com';
const ROBOT = 'robot-one@acme-logs.iam.gserviceaccount.com';
const SITE = `${PROJECT}/locations/europe-west1/services/site`;
const REPORT = { reconcile: 'report' };

const robot = google('robot', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'robot-one' });
const site = (version: string, more = {}) => {
  const template = {
    revision: `site-${version}`,
    serviceAccount: ROBOT,
    containers: [{ image: `gcr.io/a/${version}` }],
  };
  return google('site', 'run.services.ensure', { name: SITE, template, ...more });
};
const files = (input = {}, keys = {}) =>
  google(
    'files',
    'storage.buckets.ensure',
    { project: 'acme-logs', name: 'acme-files', location: 'US', ...input },
    keys,
  );
const onFiles = (members: readonly string[], role = 'roles/storage.objectViewer') =>
  google('readers', 'iam.bindings.ensure', { resource: 'gs://acme-files', role, members });
const granted = (cloud: Cloud) => JSON.stringify(cloud.state.policies);

function refuse({ emulator }: Cloud, method: string, path: string): void {
  const body = { error: { code: 400, message: 'The test refuses this.' } };
  emulator.addFault({ method, path, action: { kind: 'respond', status: 400, body } });
}

describe('a revocation', () => {
  it("is held with its member's gain, and the printed plan sends it", async () => {
    const cloud = await openProjectWith([one('wide', EDITOR, ANN)]);
    const { sent, said } = await remove(cloud, 'prune', [one('narrow', BROWSER, ANN, REPORT)]);
    expect(sent).toEqual([]);
    expect(said).toContain(`${EDITOR} for ann@acme.example on ${PROJECT} waits for narrow, which is held`);
    await confirmRemoval(cloud, 'apply', ...(/`infra plan ([^`]+)`/.exec(said)?.[1]?.split(' ') ?? []));
    expect(granted(cloud)).not.toContain(ANN);
  });

  it('waits for a move to a new group, and the printed plan sends it', async () => {
    const cloud = await openProjectWith([group('ops'), member('ann', 'ops')]);
    declareOrNothing(cloud, [group('ops'), group('dev'), member('ann', 'dev')]);
    refuse(cloud, 'POST', '/groups');
    const { stdout } = await cloud.converge('--prune');
    expect(membersOf(cloud, 'ops')).toEqual(['ann']);
    await confirmRemoval(cloud, 'apply', ...(/`infra plan ([^`]+)`/.exec(stdout)?.[1]?.split(' ') ?? []));
    expect(membersOf(cloud, 'ops')).toEqual([]);
  });

  it('goes although its former step is held for another member', async () => {
    const cloud = await openProjectWith([one('editor', EDITOR, ANN)]);
    await remove(cloud, 'prune', [one('editor', EDITOR, BO, REPORT)]);
    expect(granted(cloud)).not.toContain(ANN);
  });

  it.each([
    ['a delete step', removal(EDITOR, ANN)],
    ['an authoritative step', access({ [EDITOR]: [] })],
  ])('by %s waits for a gain elsewhere, and the printed plan sends it', async (_, step) => {
    const cloud = await openProjectWith([files()]);
    await byHand(cloud, [[EDITOR, ANN]]);
    declareOrNothing(cloud, [files(), onFiles([ANN]), step]);
    refuse(cloud, 'PUT', '/iam');
    const { stdout } = await cloud.converge();
    expect(live(cloud)).toContain(`${EDITOR} ${ANN}`);
    await confirmRemoval(cloud, 'apply', ...(/`infra plan ([^`]+)`/.exec(stdout)?.[1]?.split(' ') ?? []));
    expect(granted(cloud)).not.toContain(ANN);
  });

  it('by an authoritative step goes although the deployment of its resource fails', async () => {
    const input = { resource: `//run.googleapis.com/${SITE}`, role: 'roles/run.developer', authoritative: 'roles' };
    const developer = (who: string) => google('developer', 'iam.bindings.ensure', { ...input, member: who });
    const cloud = await openProjectWith([robot, site('one'), developer(ANN)]);
    refuse(cloud, 'PATCH', 'services/site');
    await remove(cloud, 'prune', [robot, site('two'), developer(BO)]);
    expect(granted(cloud)).not.toContain(ANN);
  });

  it.each([
    ['roles/resourcemanager.organizationAdmin', ['ann']],
    [BROWSER, []],
  ])('of the last member of a group with %s leaves %j if the joiner is refused', async (role, left) => {
    const staying = [group('ops'), grant('role', { organization: ORG, role, member: `group:${at('ops')}` })];
    const cloud = await openProjectWith([...staying, member('ann', 'ops')]);
    const policy = { bindings: [{ role, members: [`group:${at('ops')}`] }] };
    await cloud.outOfBand('POST', `/v3/${ORG}:setIamPolicy`, { policy });
    refuse(cloud, 'POST', '/memberships');
    await remove(cloud, 'prune', [...staying, member('bo', 'ops')]);
    expect(membersOf(cloud, 'ops')).toEqual(left);
  });
});

describe('protection', () => {
  const members = [ANN, VENDOR, 'allUsers', AGENT, `serviceAccount:${ROBOT}`];
  const guarded = files({}, { protect: true });

  it.each([
    ['prune', [guarded], members.slice(3)],
    ['prune', [], members.slice(2)],
    ['destroy', [], members],
  ] as const)('keeps only the grants that something runs on: %s, %#', async (way, staying, kept) => {
    const cloud = await openProjectWith([robot, site('one'), guarded, onFiles(members)]);
    await remove(cloud, way, [robot, site('one'), ...staying]);
    expect(members.filter((who) => granted(cloud).includes(who))).toEqual(kept);
  });

  it("keeps a workload's login and a built-in user, but not a leaver's, whatever else fails", async () => {
    const name = `${PROJECT}/instances/main`;
    const secret = `${PROJECT}/secrets/db`;
    const settings = { deletionProtectionEnabled: true };
    const staying = [
      robot,
      google('main', 'sqladmin.instances.ensure', { name, databaseVersion: 'POSTGRES_16', settings }),
      google('secret', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
      google('password', 'secretmanager.secrets.versions.ensure', { secret, generate: { length: 32 } }),
    ];
    const types = {
      'ann@acme.example': 'CLOUD_IAM_USER',
      'robot-one@acme-logs.iam': 'CLOUD_IAM_SERVICE_ACCOUNT',
      app: 'BUILT_IN',
    };
    const users = Object.entries(types).map(([id, type]) =>
      google(type.toLowerCase(), 'sqladmin.instances.users.ensure', {
        name: `${name}/users/${id}`,
        type,
        ...(type === 'BUILT_IN' && { password: '{{ steps.password.value }}' }),
      }),
    );
    const cloud = await openProjectWith([...staying, site('one'), ...users]);
    refuse(cloud, 'PATCH', 'services/site');
    const { said } = await remove(cloud, 'prune', [...staying, site('two')]);
    expect(JSON.parse(said).summary).toMatchObject({ delete: 1, held: 2 });
    expect(JSON.stringify(cloud.state.resources)).not.toContain('ann@');
  });
});

it("a revision's tag keeps the roles of its project's accounts and a deny rule, and no way in for others", async () => {
  const network = google('net', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/net` });
  const rule = (effect: string) =>
    google(effect, 'compute.firewalls.ensure', {
      name: `${PROJECT}/global/firewalls/${effect}`,
      network: `${PROJECT}/global/networks/net`,
      sourceRanges: ['0.0.0.0/0'],
      [effect]: [{ IPProtocol: 'tcp' }],
    });
  const going = [
    one('vendor', EDITOR, VENDOR),
    one('own', EDITOR, `serviceAccount:${ROBOT}`),
    rule('allowed'),
    rule('denied'),
  ];
  const cloud = await openProjectWith([robot, network, site('one'), ...going]);
  const traffic = [
    { type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 },
    { type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'site-one', tag: 'previous' },
  ];
  const { sent } = await remove(cloud, 'prune', [robot, network, site('two', { traffic })]);
  expect(sent.filter((name) => /allowed|denied/.test(name))).toEqual(['allowed']);
  expect([VENDOR, ROBOT].filter((who) => granted(cloud).includes(who))).toEqual([ROBOT]);
});

it("an entry moves from a bucket's ACL to a grant step and back without a revocation", async () => {
  const entry = (name: string) => ({ entity: `user-${at(name)}`, role: 'READER' });
  const listed = [files({ acl: [entry('bo'), entry('ann')] })];
  const cloud = await openProjectWith(listed);
  await applySteps(cloud, [files({ acl: [entry('cy')] }), onFiles([ANN], 'roles/storage.legacyBucketReader')]);
  expect(
    JSON.stringify(cloud.state.resources)
      .match(/user-\w+(?=@acme)/g)
      ?.sort(),
  ).toEqual(['user-ann', 'user-cy']);
  const { said } = await remove(cloud, 'prune', listed);
  expect(JSON.parse(said).summary).toMatchObject({ delete: 0, held: 0 });
});
