import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { confirmed, driftDocument, owned } from '../../../../support/cloud/ownership.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject } from '../../../../support/cloud/resources.ts';
import {
  at,
  browser,
  changes,
  group,
  joinByHand,
  member,
  membersOf,
  nameOf,
  openGroups,
} from '../../../../support/scenes/groups.ts';

const ANN = member('ann', 'admins');
const OTHER = google('org', 'cloudresourcemanager.organizations.get', { organization: ORG });

async function expectConverged(cloud: Cloud, expected: readonly string[], ...flags: readonly string[]) {
  const planned = await cloud.plan(...flags);
  expect(changes(planned)).toEqual(expected);
  expectExit(await cloud.apply(planned.plan.digest, ...flags), 0);
  expect(changes(await cloud.plan('--prune'))).toEqual([]);
}

describe('a new display name', () => {
  it.each(['Org admins', 'Dev/Ops', '2026'])('is an update under the first URN, from %s too', async (first) => {
    const cloud = await openGroups([group('admins', { displayName: first }, { protect: false }), ANN]);
    const { urn } = stepAt((await cloud.plan()).plan, 'admins');
    cloud.declare([group('admins', { displayName: 'New' }, { protect: false }), ANN]);
    await expectConverged(cloud, ['update admins'], '--prune');
    expect(stepAt((await cloud.plan()).plan, 'admins').urn).toBe(urn);
    expectExit(await driftDocument(cloud, '--stack', 'prod', 'playbook.yaml'), 0);
    cloud.declare([OTHER]);
    await cloud.applied('--prune');
    expect([nameOf(cloud, 'admins'), (await owned(cloud)).document.owned]).toEqual(['', []]);
  });

  it('may be swapped, or go to a new group', async () => {
    const named = (name: string, displayName: string) => group(name, { displayName });
    const cloud = await openGroups([named('a', 'One'), named('b', 'Two')]);
    cloud.declare([named('a', 'Two'), named('b', 'One')]);
    await expectConverged(cloud, ['update a', 'update b']);
    cloud.declare([named('a', 'Old'), named('b', 'One'), named('c', 'One'), named('d', 'New'), named('e', 'New')]);
    await expectConverged(cloud, ['update a', 'create c', 'create d', 'create e']);
  });

  it('is undone if somebody gave it by hand, also for a group that the log lacks', async () => {
    const cloud = await openGroups([group('admins')]);
    await cloud.outOfBand('PATCH', `/v1/${nameOf(cloud, 'admins')}`, { displayName: 'x' }, 'cloudidentity');
    cloud.declare([group('admins', { groupKey: { id: 'Admins@acme.example' } })]);
    expect(changes(await cloud.plan('--eventlog', 'other.jsonl'))).toEqual(['update admins']);
    await expectConverged(cloud, ['update admins']);
  });

  it('leaves an unanswered create with its own group', async () => {
    const cloud = await openCloudInside();
    cloud.declare([group('admins', { displayName: 'Team' })]);
    const { plan } = await cloud.plan();
    cloud.emulator.addFault({ method: 'POST', path: '/groups', action: { kind: 'resetAfter' } });
    cloud.emulator.addFault({ method: 'GET', path: '/groups', nth: 2, times: 100, action: { kind: 'reset' } });
    expectExit(await cloud.apply(plan.digest), 7);
    cloud.emulator.clearFaults();
    const { urn } = stepAt(plan, 'admins');
    cloud.declare([group('staff', { displayName: 'Team' })], { stack: 'other' });
    expect(stepAt((await cloud.plan()).plan, 'staff').urn).not.toBe(urn);
    cloud.declare([group('admins', { displayName: 'Renamed' })]);
    expect(stepAt((await cloud.plan()).plan, 'admins').urn).toBe(urn);
  });

  it('never leads a destroy to another group with that name', async () => {
    const team = (name: string) => group(name, { displayName: 'Team' }, { protect: false });
    const cloud = await openGroups([team('admins')]);
    cloud.declare([team('staff')]);
    expect(changes({ plan: await cloud.json('destroy', 'playbook.yaml') })).toEqual([]);
  });

  it('does not keep a destroy from the group', async () => {
    const cloud = await openGroups([group('admins', { displayName: 'Org admins' }, { protect: false }), ANN]);
    cloud.declare([group('admins', { displayName: 'New' }, { protect: false }), ANN]);
    await cloud.applied();
    expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
    expect((await owned(cloud)).document.owned).toEqual([]);
  });

  it("is an update as an access policy's title", async () => {
    const policy = (title: string) =>
      google('policy', 'accesscontextmanager.accessPolicies.ensure', { parent: ORG, title });
    const level = google('level', 'accesscontextmanager.accessPolicies.accessLevels.ensure', {
      policy: '{{ steps.policy.resource.name }}',
      name: 'office',
      title: 'Office',
      basic: { conditions: [{ regions: ['DE'] }] },
    });
    const cloud = await openGroups([policy('default'), level]);
    cloud.declare([policy('Main policy'), level]);
    await expectConverged(cloud, ['update policy'], '--prune');
    expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
    expect((await owned(cloud)).document.owned).toEqual([]);
  });
});

describe("a group's address", () => {
  it("can't be changed in place", async () => {
    const cloud = await openGroups([group('admins')]);
    cloud.declare([group('admins', { groupKey: { id: at('root') } })]);
    expect(changes(await cloud.plan('--prune'))).toEqual(['blocked admins']);
  });

  it('names a new group if another stack shares the old one, which no replacement could delete', async () => {
    const cloud = await openGroups([group('admins')]);
    cloud.letStacksShare();
    cloud.declare([group('admins')], { stack: 'dev' });
    await cloud.applied();
    cloud.declare([group('admins', { groupKey: { id: at('root') } })], { stack: 'dev' });
    expect(changes(await cloud.plan())).toEqual(['create admins']);
    await cloud.applied();
    expect(changes(await cloud.plan())).toEqual([]);
  });

  it('is declared by one step only', async () => {
    const cloud = await openCloudInside();
    cloud.declare([group('admins'), group('again', { groupKey: { id: at('admins') } })]);
    expect(codesOf((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics)).toEqual(['DUPLICATE_URN']);
  });
});

it('a prune and a destroy keep a group and its members', async () => {
  const cloud = await openGroups([group('admins'), ANN]);
  await confirmed(cloud, 'destroy', 'playbook.yaml');
  cloud.declare([OTHER]);
  expect(changes(await cloud.plan('--prune')).map((one) => one.split(' ')[0])).toEqual(['held', 'held']);
  expect([cloud.writes, membersOf(cloud, 'admins')]).toEqual([[], ['ann']]);
});

it("a member who was removed and added by hand is not pruned as the stack's own", async () => {
  const cloud = await openGroups([group('admins'), ANN]);
  const [membership] = Object.keys(cloud.state.resources).filter((key) => key.includes('/memberships/'));
  await cloud.outOfBand('DELETE', `/v1/${membership?.replace('//cloudidentity/', '')}`, undefined, 'cloudidentity');
  await joinByHand(cloud, 'ann', 'admins');
  cloud.declare([group('admins'), member('ann', 'admins', { roles: [{ name: 'MEMBER' }, { name: 'OWNER' }] })]);
  await cloud.applied();
  cloud.declare([group('admins')]);
  await cloud.converge('--prune');
  expect(membersOf(cloud, 'admins')).toEqual(['ann']);
});

describe('a grant to a group', () => {
  it.each([{}, { guard: { require_org: ORG } }])(
    'waits for the group, wherever it is written: %j',
    async (defaults) => {
      const cloud = await openCloudInside();
      const grants = [browser('one', `group:${at('Admins')}`), browser('two', `group:${at('staff')}`)];
      cloud.declare([...grants, group('admins'), group('staff'), member('admins', 'staff')], defaults);
      const { plan } = await cloud.plan();
      expect(['one', 'two'].map((address) => stepAt(plan, address).depends_on)).toEqual([['admins'], ['staff']]);
      expect(stepAt(plan, 'admins_in_staff').depends_on).toContain('admins');
      expectExit(await cloud.apply(plan.digest), 0);
    },
  );

  it('is sent again while IAM does not know the new group', async () => {
    const cloud = await openCloudInside();
    cloud.declare([group('admins'), browser('grant', `group:${at('admins')}`)]);
    const error = { code: 400, status: 'INVALID_ARGUMENT', message: `Group ${at('admins')} does not exist.` };
    cloud.emulator.addFault({
      path: 'setIamPolicy',
      times: 1,
      action: { kind: 'respond', status: 400, body: { error } },
    });
    await cloud.applied();
    expect(cloud.membersOf(ORG, 'roles/browser')).toEqual([`group:${at('admins')}`]);
  });
});

function importOrganisation(cloud: Cloud) {
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  const flags = ['--credential', 'reader', '--endpoint', cloud.emulator.url, '--format', 'json'];
  return cloud.run(['import', '--no-short', '--from', ORG, ...flags]);
}

it('import writes the groups of an organisation, and their members', async () => {
  const sameName = { displayName: 'Team' };
  const cloud = await openGroups([group('admins', sameName), group('staff', sameName), ANN]);
  const { playbook } = JSON.parse((await importOrganisation(cloud)).stdout);
  expect(playbook).toContain(at('ann'));
  expect(playbook).not.toMatch(/groups\/\d/);
  cloud.writeText('imported.yaml', playbook);
  const imported = await cloud.planOf('imported.yaml');
  expect(changes(imported)).toEqual([]);
  expect(imported.plan.steps.filter(({ action }) => action.includes('cloudidentity'))).toHaveLength(3);
});

describe('import from a server whose response is not one of Google', () => {
  async function importWith(path: string, status: number, body: unknown) {
    const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
    cloud.emulator.addFault({ path, action: { kind: 'respond', status, body } });
    return await importOrganisation(cloud);
  }

  it.each([
    [404, 'Not Found'],
    [404, { message: 'no route' }],
    [404, { error: { code: 404, status: 'NOT_FOUND', message: 'Requested entity was not found.' } }],
    [403, '<h1>Forbidden</h1>'],
  ])('names the groups as not listed after %i %j, and writes the rest', async (status, body) => {
    const ended = await importWith('^/v1/groups', status, body);
    expectExit(ended, 0);
    const { playbook, diagnostics } = JSON.parse(ended.stdout);
    const gap = 'The cloudidentity.groups of customers/C01234567 are not listed';
    expect(diagnostics).toMatchObject([{ severity: 'warning', detail: expect.stringContaining(gap) }]);
    expect(playbook).toContain(gap);
    expect(playbook).toContain('project_id: acme-shop');
  });

  it.each([
    ['^/v1/groups', 200],
    ['^/v1/groups', 502],
    ['^/v3/folders', 404],
  ])('writes nothing if %s returns a page with the status %i', async (path, status) => {
    const ended = await importWith(path, status, '<h1>A page</h1>');
    expectExit(ended, 6);
    expect(JSON.parse(ended.stdout)).not.toHaveProperty('playbook');
  });
});

it("a delete step that names another stack's group by its id is told the URN that this stack can forget", async () => {
  const cloud = await openGroups([group('admins')]);
  const urn = (await owned(cloud)).document.owned[0]?.urn;
  const deletion = google('out', 'cloudidentity.groups.delete', { name: nameOf(cloud, 'admins') });
  cloud.declare([deletion], { stack: 'other' });
  expect((await cloud.plan()).plan.steps[0]?.diagnostics).toMatchObject([
    { code: 'NOT_OURS', hint: expect.stringContaining(`infra forget ${urn} `) },
  ]);
});

it("names a group's security label as permanent", async () => {
  const cloud = await openProject();
  const declareGroup = (...sorts: string[]) => {
    const labels = Object.fromEntries(sorts.map((sort) => [`cloudidentity.googleapis.com/groups.${sort}`, '']));
    const input = { parent: 'customers/C01234567', groupKey: { id: 'admins@acme.example' }, labels };
    cloud.write({ steps: [google('group', 'cloudidentity.groups.ensure', input)] });
  };
  declareGroup('discussion_forum');
  await cloud.applied();
  declareGroup('discussion_forum', 'security');
  expect(stepAt((await cloud.plan()).plan, 'group').dangers).toEqual(['irreversible']);
});
