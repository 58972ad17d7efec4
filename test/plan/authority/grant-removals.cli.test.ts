import { describe, expect, test } from 'vitest';
import { codesOf, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { confirmed, driftDocument, owned } from '../../support/cloud/ownership.ts';
import { folder, google, grant, project } from '../../support/cloud/playbooks.ts';
import { openProject } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import {
  ANN,
  access,
  BO,
  BROWSER,
  byHand,
  EDITOR,
  EVE,
  live,
  OWNER,
  one,
  removals,
  urnOf,
} from '../../support/scenes/authority.ts';

const emptyProject = rewinding(() => openProject());

const NIGHTS = { title: 'nights', expression: 'request.time.getHours() > 20' };
const SET = 'POST /v3/projects/acme-logs:setIamPolicy';

async function withStray() {
  const cloud = await emptyProject();
  await byHand(cloud, [[BROWSER, EVE]]);
  return cloud;
}

describe('an authoritative step', () => {
  test('covers the roles that it names under any condition, in one read and one write', async () => {
    const cloud = await withStray();
    await byHand(cloud, [
      [BROWSER, ANN, NIGHTS],
      [EDITOR, BO],
      ['roles/viewer', EVE],
      [BROWSER, 'deleted:user:old@acme.example?uid=1'],
    ]);
    cloud.declare([access({ [BROWSER]: [ANN], [EDITOR]: [] })]);
    const planned = await cloud.plan();
    expect(removals(planned)).toEqual([
      `${BROWSER} deleted:user:old@acme.example?uid=1`,
      `${BROWSER} ${ANN}`,
      `${BROWSER} ${EVE}`,
      `${EDITOR} ${BO}`,
    ]);
    expect(cloud.requests).toEqual(['POST /v3/projects/acme-logs:getIamPolicy']);
    expect(stepAt(planned.plan, urnOf(EDITOR, BO))).toMatchObject({
      urn: urnOf(EDITOR, BO),
      step: 'access',
      stack: 'prod',
      dangers: ['role-lost'],
    });
    expectExit(await cloud.apply(planned.plan.digest), 0);
    expect(cloud.writes).toEqual([SET]);
    expect(live(cloud)).toEqual([`${BROWSER} ${ANN}`, `roles/viewer ${EVE}`]);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  test.each([[{}], [[]]])('covers every role under policy, even with the members %j', async (members) => {
    const cloud = await withStray();
    cloud.declare([grant('access', { project_id: 'acme-logs', authoritative: 'policy', members })]);
    await cloud.applied();
    expect(live(cloud)).toEqual([]);
  });

  test('changes nothing without the input', async () => {
    const cloud = await withStray();
    cloud.declare([access({ [BROWSER]: [ANN], [EDITOR]: [] }, null)]);
    const { plan } = await cloud.plan();
    expect(plan.steps.map(({ address }) => address)).toEqual([`access[${BROWSER}][${ANN}]`]);
    expect(plan).not.toHaveProperty('kept');
  });

  test.each([
    [{ authoritative: true, role: BROWSER, member: ANN }, 'must be one of roles, policy'],
    [{ authoritative: 'roles', role: BROWSER }, '"member" is missing'],
    [{ authoritative: 'policy' }, 'is missing'],
    [{ authoritative: 'roles', members: { [BROWSER]: null } }, 'where a name is expected'],
    [{ authoritative: 'roles', members: { 'roles/a b': [] } }, 'is not a role'],
  ])('refuses the input %j', async (input, words) => {
    const cloud = await emptyProject();
    cloud.declare([grant('access', { project_id: 'acme-logs', ...input })]);
    const { failure } = await cloud.fail(['plan', 'playbook.yaml', '--emulator']);
    expect(failure.diagnostics[0]?.detail).toContain(words);
  });

  test('removes a grant that left it from a protected project without --prune, and ends its ownership', async () => {
    const cloud = await emptyProject();
    const guarded = project('logs', { project_id: 'acme-logs', parent: ORG }, { protect: true });
    cloud.declare([guarded, access({ [BROWSER]: [ANN, BO] })]);
    await cloud.converge();
    cloud.declare([guarded, access({ [BROWSER]: [ANN] })]);
    expect(removals(await cloud.plan('--prune'))).toEqual([`${BROWSER} ${BO}`]);
    await cloud.applied();
    expect(live(cloud)).toEqual([`${BROWSER} ${ANN}`]);
    expect(JSON.stringify((await owned(cloud)).document.owned)).not.toContain(BO);
  });

  test('leaves the grants of a role that it no longer names to a prune', async () => {
    const cloud = await emptyProject();
    cloud.declare([access({ [BROWSER]: [ANN], [EDITOR]: [BO] })]);
    await cloud.converge();
    cloud.declare([access({ [BROWSER]: [] })]);
    expect(removals(await cloud.plan())).toEqual([`${BROWSER} ${ANN}`, `${EDITOR} ${BO}`]);
    cloud.declare([access({ [BROWSER]: [] })], { prune: false });
    expect(removals(await cloud.plan())).toEqual([`${BROWSER} ${ANN}`]);
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('Plan with --prune');
  });

  test('records that a grant which left it is gone already', async () => {
    const cloud = await emptyProject();
    cloud.declare([access({ [BROWSER]: [BO] })]);
    await cloud.converge();
    await cloud.outOfBand('POST', '/v3/projects/acme-logs:setIamPolicy', { policy: {} });
    cloud.declare([access({ [BROWSER]: [] })]);
    expect(stepAt((await cloud.converge()).report, urnOf(BROWSER, BO))).toMatchObject({
      record: 'tombstone',
      outcome: 'absent',
    });
    expect((await cloud.plan()).plan.undeclared).toEqual([]);
  });

  test('removes a grant before a prune deletes its member', async () => {
    const cloud = await emptyProject();
    const account = google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'worker' });
    cloud.declare([account, access({ [BROWSER]: ['serviceAccount:worker@acme-logs.iam.gserviceaccount.com'] })]);
    await cloud.converge();
    cloud.declare([access({ [BROWSER]: [] })]);
    cloud.resetRequests();
    await cloud.applied('--prune');
    expect(cloud.writes).toEqual([SET, expect.stringMatching(/^DELETE .*worker/)]);
  });

  test('works on a folder that another step makes, and on an organisation under a guard', async () => {
    const cloud = await emptyProject();
    const team = folder('team', { display_name: 'Team', parent: ORG });
    const onFolder = grant('of_team', {
      folder: '{{ steps.team.resource.name }}',
      authoritative: 'policy',
      members: { [BROWSER]: [ANN] },
    });
    const onOrganization = grant('of_all', { organization: ORG, authoritative: 'roles', role: BROWSER, members: [] });
    cloud.declare([team, onFolder, onOrganization], { guard: { require_org: ORG } });
    const first = await cloud.converge();
    expectExit(first, 0);
    expect(codesOf(stepAt(first.report, `of_team[${BROWSER}][${ANN}]`).diagnostics)).toContain('REMOVALS_UNKNOWN');
    const { name } = cloud.folderNamed('Team');
    await byHand(cloud, [[EDITOR, EVE]], name);
    await byHand(
      cloud,
      [[BROWSER, 'principalSet://cloudresourcemanager.googleapis.com/organizations/999/type/ServiceAccount']],
      ORG,
    );
    await cloud.applied();
    expect(live(cloud, name)).toEqual([`${BROWSER} ${ANN}`]);
    expect(cloud.membersOf(ORG, BROWSER)).toEqual([]);
  });

  test('is blocked by a policy that cannot be read, also without members', async () => {
    const cloud = await emptyProject();
    cloud.declare([access({ [EDITOR]: [] })]);
    const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'no' } };
    cloud.emulator.addFault({ path: 'getIamPolicy', action: { kind: 'respond', status: 403, body } });
    expect((await cloud.plan()).plan.steps).toMatchObject([{ address: `access[${EDITOR}]`, change: 'blocked' }]);
    expect((await cloud.run(['drift', 'playbook.yaml'])).code).toBe(4);
  });

  test.each([[[ANN]], [[]]])('says offline that its removals are not known, with the members %j', async (members) => {
    const cloud = await emptyProject();
    cloud.declare([access({ [BROWSER]: members })]);
    const { plan } = await cloud.plan('--offline');
    expect(plan.digest).toBeNull();
    expect(codesOf(plan.steps[0]?.diagnostics ?? [])).toEqual(['UNDECIDED', 'REMOVALS_UNKNOWN']);
  });

  test('is refused by exec before any request', async () => {
    const cloud = await withStray();
    cloud.declare([access({ [EDITOR]: [] }, 'policy', { dry_run: false })]);
    const ended = await cloud.run(['exec', 'playbook.yaml']);
    expectExit(ended, 3);
    expect(ended.stdout + ended.stderr).toContain('exec does not take');
    expect(cloud.requests).toEqual([]);
  });
});

describe('a live grant is allowed', () => {
  const authority = access({ [BROWSER]: [] });

  test.each([
    ['another step', one('other', BROWSER, EVE.toUpperCase().replace('USER', 'user')), []],
    ['a held step', one('other', BROWSER, EVE, { dry_run: true }), []],
    ['a skipped step', { ...one('other', BROWSER, EVE), when: false }, []],
    ['an untargeted step', one('other', BROWSER, EVE), ['--target', 'access']],
    ['a second authoritative step', access({ [BROWSER]: [EVE] }, 'policy', {}, 'other'), []],
  ])('by %s', async (_, other, flags) => {
    const cloud = await withStray();
    cloud.declare([authority, other]);
    expect(removals(await cloud.plan(...flags))).toEqual([]);
  });

  test('by a step that names the project by its number', async () => {
    const cloud = await withStray();
    const number = cloud.projectOf('acme-logs').name.replace('projects/', '');
    cloud.declare([authority, grant('other', { project_id: number, role: BROWSER, member: EVE })]);
    expect(removals(await cloud.plan())).toEqual([]);
  });

  test('by a skipped step, although another skipped step is not valid', async () => {
    const cloud = await withStray();
    const skipped = [one('other', BROWSER, EVE), grant('unset', { project_id: 'acme-logs', role: BROWSER })];
    cloud.declare([authority, ...skipped.map((step) => ({ ...step, when: false }))]);
    expect(removals(await cloud.plan())).toEqual([]);
  });

  test('not by a disabled step', async () => {
    const cloud = await withStray();
    cloud.declare([authority, { ...one('other', BROWSER, EVE), enabled: false }]);
    expect(removals(await cloud.plan())).toEqual([`${BROWSER} ${EVE}`]);
  });

  test('by another playbook of infra.yaml, and is held while that one does not load', async () => {
    const cloud = await withStray();
    cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml, other.yaml]\n');
    cloud.write({ name: 'other', steps: [one('other', BROWSER, EVE)], defaults: { stack: 'prod' } }, 'other.yaml');
    cloud.declare([authority]);
    expect(removals(await cloud.plan())).toEqual([]);
    cloud.writeText('other.yaml', 'workflow: 1\n');
    expect(removals(await cloud.plan())).toEqual([`${BROWSER} ${EVE} (a playbook that may declare it does not load)`]);
    const { document } = await driftDocument(cloud, 'playbook.yaml');
    expect(document['diagnostics']).toMatchObject([{ code: 'OTHER_PLAYBOOK_INVALID' }]);
  });

  test.each([
    ['stack', 'test', 'team'],
    ['playbook', 'other', 'prod'],
  ])('by the log, for another %s', async (_, name, stack) => {
    const cloud = await emptyProject();
    cloud.write({ name, steps: [one('other', BROWSER, EVE)], defaults: { stack } });
    await cloud.converge();
    cloud.declare([authority]);
    expect(removals(await cloud.plan('--prune'))).toEqual([]);
  });
});

describe('a grant whose project or role comes from a read', () => {
  const authority = access({ [BROWSER]: [] });
  const seen = google('seen', 'cloudresourcemanager.projects.describe', { project_id: 'acme-logs' });
  const unseen = google('seen', 'pubsub.topics.describe', { name: 'projects/acme-logs/topics/missing' });
  const byProject = { project_id: '{{ steps.seen.resource.projectId }}', role: BROWSER, member: EVE };
  const byRole = { project_id: 'acme-logs', role: 'roles/{{ steps.seen.resource.labels.role }}', member: EVE };
  const ONLY_BO_GOES = [`${BROWSER} ${BO}`, `${BROWSER} ${EVE} (other may declare it)`];

  async function withTwoStrays() {
    const cloud = await withStray();
    await byHand(cloud, [[BROWSER, BO]]);
    return cloud;
  }

  test.each([
    ['a skipped step', [seen, { ...grant('other', byProject), when: false }]],
    ['a step whose read fails', [unseen, grant('other', byRole)]],
  ])('stays for %s', async (_, steps) => {
    const cloud = await withTwoStrays();
    cloud.declare([authority, ...steps]);
    expect(removals(await cloud.plan())).toEqual(ONLY_BO_GOES);
  });

  test('stays for another playbook', async () => {
    const cloud = await withTwoStrays();
    cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml, other.yaml]\n');
    cloud.write({ name: 'other', steps: [seen, grant('other', byProject)], defaults: { stack: 'prod' } }, 'other.yaml');
    cloud.declare([authority]);
    expect(removals(await cloud.plan())).toEqual(ONLY_BO_GOES);
  });

  test.each([
    ['is no finding of drift', [authority, grant('other', byProject)]],
    ["lets drift find its authority's strangers", [grant('other', { ...byProject, authoritative: 'roles' })]],
  ])('%s', async (_, steps) => {
    const cloud = await withTwoStrays();
    cloud.declare([seen, ...steps]);
    const { code, document } = await driftDocument(cloud, 'playbook.yaml');
    expect([code, document['grants']]).toMatchObject([2, [{ member: BO }]]);
  });
});

describe('a removal', () => {
  test.each([
    [{ reconcile: 'report' }, 'reconcile is report'],
    [{ reconcile: 'adopt' }, 'reconcile is adopt'],
    [{ dry_run: true }, 'dry_run'],
  ])('is held under %j', async (tool, why) => {
    const cloud = await withStray();
    cloud.declare([access({ [BROWSER]: [] }, 'roles', tool)]);
    const planned = await cloud.plan();
    expect(removals(planned)).toEqual([`${BROWSER} ${EVE} (${why})`]);
    expectExit(await cloud.apply(planned.plan.digest), 2);
    expect(cloud.writes).toEqual([]);
  });

  test('is held for a grant that is protected itself', async () => {
    const cloud = await emptyProject();
    cloud.declare([one('bo', BROWSER, BO, { protect: true })]);
    await cloud.converge();
    await byHand(cloud, [[BROWSER, EVE]]);
    cloud.declare([access({ [BROWSER]: [] })]);
    expect(removals(await cloud.plan('--prune'))).toEqual([`${BROWSER} ${BO} (protected)`, `${BROWSER} ${EVE}`]);
  });

  test('is held while part of the log is unreadable', async () => {
    const cloud = await withStray();
    cloud.writeText('other.jsonl', '{"a": 1}\n{"broken\n{"b": 2}\n');
    cloud.declare([access({ [BROWSER]: [] })]);
    const planned = await cloud.plan('--read-eventlog', 'other.jsonl', '--skip-invalid');
    expect(removals(planned)).toEqual([`${BROWSER} ${EVE} (part of the event log is unreadable)`]);
  });

  test('is left out with its step by --target', async () => {
    const cloud = await withStray();
    cloud.declare([access({ [BROWSER]: [] }), one('other', EDITOR, BO)]);
    expect(removals(await cloud.plan('--target', 'other'))).toEqual([]);
  });

  test('never hits a grant that appears after the plan', async () => {
    const cloud = await withStray();
    cloud.declare([access({ [BROWSER]: [ANN] })]);
    const { plan } = await cloud.plan();
    await byHand(cloud, [[BROWSER, BO]]);
    const refused = await cloud.fail(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
    expect(codesOf(refused.failure.diagnostics)).toEqual(['DIGEST_STALE']);
    expect(cloud.writes).toEqual([]);
  });

  test('is judged by the policies, and asked about by the preflight', async () => {
    const cloud = await withStray();
    cloud.declare([access({ [BROWSER]: [] })]);
    expect(stepAt((await cloud.plan('--preflight')).plan, urnOf(BROWSER, EVE)).preflight).toMatchObject({
      answer: 'yes',
    });
    const policy =
      'name: stays\nresourceTypes: [iam.googleapis.com/AllowPolicy]\nmethodTypes: [DELETE]\ncondition: "true"\nactionType: DENY\n';
    cloud.writeText('stays.yaml', policy);
    cloud.writeText('infra.yaml', 'policies: [stays.yaml]\n');
    expectExit(await cloud.plan(), 5);
  });

  test('resumes under its digest after its answer was lost', async () => {
    const cloud = await withStray();
    cloud.declare([access({ [BROWSER]: [ANN] })]);
    const { plan } = await cloud.plan();
    cloud.emulator.addFault({ path: 'setIamPolicy', action: { kind: 'resetAfter' } });
    cloud.emulator.addFault({ path: 'getIamPolicy', nth: 3, times: 100, action: { kind: 'reset' } });
    expectExit(await cloud.apply(plan.digest), 7);
    cloud.emulator.clearFaults();
    cloud.resetRequests();
    expectExit(await cloud.apply(plan.digest), 0);
    expect(cloud.writes).toEqual([]);
    expect((await cloud.plan()).plan).toMatchObject({ diagnostics: [], steps: [{ change: 'none' }] });
  });

  test.each([
    [EVE, [`${BROWSER} ${EVE}`]],
    [ANN, []],
  ])('waits only for its own member, if the new grant of %s is refused', async (member, left) => {
    const cloud = await withStray();
    cloud.declare([access({ [BROWSER]: [], [EDITOR]: [member] })]);
    const message = `User ${member.replace('user:', '')} does not exist.`;
    const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message } };
    cloud.emulator.addFault({ path: 'setIamPolicy', nth: 1, action: { kind: 'respond', status: 400, body } });
    await cloud.converge();
    expect(live(cloud)).toEqual(left);
  });
});

describe('a late member', () => {
  const sink = google('sink', 'logging.sinks.ensure', {
    name: 'projects/acme-logs/sinks/audit',
    destination: 'storage.googleapis.com/acme-audit',
  });
  const steps = [
    sink,
    access({ [BROWSER]: [ANN] }),
    one('writer', BROWSER, '{{ steps.sink.resource.writerIdentity }}'),
  ];

  test('holds the one write back, and is spared', async () => {
    const web = project('web', { project_id: 'acme-web', parent: ORG });
    const accountOf = (number: string) => `serviceAccount:${number}-compute@developer.gserviceaccount.com`;
    // The emulator gives the same number again after it is rewound.
    const rehearsal = await emptyProject();
    rehearsal.declare([web]);
    await rehearsal.converge();
    const account = accountOf(rehearsal.projectOf('acme-web').name.replace('projects/', ''));
    const cloud = await withStray();
    await byHand(cloud, [[BROWSER, account]]);
    cloud.declare([
      web,
      access({ [BROWSER]: [ANN] }),
      one('builder', BROWSER, accountOf('{{ steps.web.resource.projectNumber }}')),
    ]);
    const applied = await cloud.converge();
    expectExit(applied, 0);
    expect(cloud.writes).toEqual(['POST /v3/projects', SET]);
    const spared = stepAt(applied.report, urnOf(BROWSER, account));
    expect([spared.outcome, ...codesOf(spared.diagnostics)]).toEqual(['noop', 'GRANT_SPARED', 'STEP_SKIPPED']);
    expect(live(cloud)).toEqual([`${BROWSER} ${account}`, `${BROWSER} ${ANN}`]);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  test('keeps a grant that somebody gave it before its account was made', async () => {
    const cloud = await withStray();
    const account = google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'worker' });
    const member = 'serviceAccount:worker@acme-logs.iam.gserviceaccount.com';
    await byHand(cloud, [[BROWSER, member]]);
    cloud.declare([account, access({ [BROWSER]: ['serviceAccount:{{ steps.account.resource.email }}'] })]);
    await cloud.applied();
    expect(live(cloud)).toEqual([`${BROWSER} ${member}`]);
  });

  test('that never comes keeps every removal back', async () => {
    const cloud = await withStray();
    cloud.declare(steps);
    const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
    cloud.emulator.addFault({ method: 'POST', path: '/sinks', action: { kind: 'respond', status: 400, body } });
    expect(stepAt((await cloud.converge()).report, urnOf(BROWSER, EVE)).outcome).toBe('blocked');
    expect(live(cloud)).toContain(`${BROWSER} ${EVE}`);
  });

  test('of an untargeted step is looked up, or else holds the grants that it may be', async () => {
    const cloud = await withStray();
    cloud.declare(steps);
    expect(removals(await cloud.plan('--target', 'access'))).toEqual([`${BROWSER} ${EVE} (writer may declare it)`]);
    await cloud.converge('--target', 'sink');
    expect(removals(await cloud.plan('--target', 'access'))).toEqual([`${BROWSER} ${EVE}`]);
  });
});

describe('the lockout', () => {
  test('looks at all removals together, and yields to its flag', async () => {
    const cloud = await emptyProject();
    await byHand(cloud, [
      [OWNER, ANN],
      [OWNER, BO],
    ]);
    cloud.declare([access({ [OWNER]: [] })]);
    const { plan } = await cloud.plan();
    expect(plan.steps.filter(({ change }) => change === 'blocked').map((step) => codesOf(step.diagnostics))).toEqual([
      ['SELF_LOCKOUT'],
      ['SELF_LOCKOUT'],
    ]);
    expectExit(await cloud.apply(plan.digest), 5);
    expect(cloud.writes).toEqual([]);
    await cloud.applied('--allow-self-lockout');
    expect(live(cloud)).toEqual([]);
  });

  test('counts the owner that the same write adds, and warns that the caller is not known', async () => {
    const cloud = await emptyProject();
    await byHand(cloud, [[OWNER, BO]]);
    cloud.declare([access({ [OWNER]: [ANN] })]);
    const { report } = await cloud.converge();
    expect(stepAt(report, urnOf(OWNER, BO))).toMatchObject({
      outcome: 'deleted',
      diagnostics: [{ severity: 'warning', detail: expect.stringContaining('The caller is not known') }],
    });
  });
});

describe('the authority ends', () => {
  async function withEvesGrants() {
    const cloud = await emptyProject();
    cloud.declare([access({ [BROWSER]: [ANN], [EDITOR]: [] })]);
    await cloud.converge();
    await byHand(cloud, [
      [BROWSER, EVE],
      [EDITOR, EVE],
    ]);
    return cloud;
  }

  test('with the input or the step', async () => {
    const cloud = await withEvesGrants();
    cloud.declare([access({ [BROWSER]: [ANN] }, null)]);
    const ending = await cloud.plan('--detailed-exitcode');
    expectExit(ending, 2);
    expect(ending.plan.steps).toMatchObject([{ change: 'none', record: 'protect' }]);
    cloud.declare([one('other', 'roles/viewer', BO)]);
    expect(removals(await cloud.plan('--prune'))).toEqual([`${BROWSER} ${ANN}`]);
  });

  test("with a destroy, which leaves other people's grants", async () => {
    const cloud = await withEvesGrants();
    expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml', '--prune')).done, 0);
    expect(live(cloud)).toEqual([`${BROWSER} ${EVE}`, `${EDITOR} ${EVE}`]);
  });

  test('and is no part of an adoption', async () => {
    const cloud = await withEvesGrants();
    await confirmed(cloud, 'adopt', 'playbook.yaml');
    expect(cloud.writes).toEqual([]);
  });
});
