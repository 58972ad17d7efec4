import { describe, expect, it } from 'vitest';
import { ACCOUNT, ACCOUNT_ID, expectExit, ORG } from '../../../support/cloud/google.ts';
import { enable, folder, google, grant, link, project, type Step } from '../../../support/cloud/playbooks.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { atEndpoint } from '../../../support/program/quoted-output.ts';
import { applyAsAdmin, ME, openAs, PROJECT, preflight, questionsOf, refuse, topic } from './support/preflight.ts';

const CREATE = 'pubsub.topics.create';
const onProject = (step: string, role: string, member = ME) => grant(step, { project_id: 'acme-web', role, member });
const account = google('robot', 'iam.serviceAccounts.ensure', { project: 'acme-web', account_id: 'the-robot' });
const ROBOT = 'the-robot@acme-web.iam.gserviceaccount.com';

describe('a caller who lacks one permission', () => {
  const steps = [topic('audit'), folder('team', { parent: ORG, display_name: 'team' })];

  it('learns it from the plan, with the role and the command', async () => {
    const found = await preflight(await openAs({ lacks: [CREATE] }), steps);
    expectExit(found, 4);
    expect(found.answers).toEqual({ audit: 'no', team: 'yes' });
    expect(found.first).toMatchObject({ missing: [CREATE], role: 'roles/pubsub.editor' });
    expect(found.hints).toEqual([
      atEndpoint('gcloud projects add-iam-policy-binding acme-web --member=MEMBER --role=roles/pubsub.editor'),
    ]);
  });

  it('writes nothing with apply --preflight, and applies the same digest once the role is granted', async () => {
    const cloud = await openAs({ lacks: [CREATE] });
    const { digest } = (await preflight(cloud, steps)).plan;
    expect((await cloud.plan()).plan.digest).toBe(digest);
    const refused = await cloud.fail(['apply', '--confirm', digest ?? '', '--preflight']);
    expectExit(refused, 4);
    expect(refused.failure.diagnostics).toMatchObject([{ code: 'PREFLIGHT_REFUSED', address: 'audit' }]);
    expect(cloud.writes).toEqual([]);
    const policy = { bindings: [{ role: 'roles/pubsub.editor', members: [ME] }] };
    await cloud.outOfBand('POST', `/v3/${PROJECT}:setIamPolicy`, { policy });
    const applied = await cloud.apply(digest, '--preflight');
    expectExit(applied, 0);
    expect(applied.report.steps.map(({ preflight }) => preflight?.answer)).toEqual(['yes', 'yes']);
  });

  it.each([
    [
      'resourcemanager.folders.create',
      'resourcemanager.folderCreator',
      folder('it', { parent: ORG, display_name: 'new' }),
    ],
    [
      'resourcemanager.folders.update',
      'resourcemanager.folderEditor',
      folder('it', { parent: ORG, display_name: 'films', was: { display_name: 'media' } }),
    ],
    [
      'resourcemanager.projects.create',
      'resourcemanager.projectCreator',
      project('it', { project_id: 'acme-new', parent: ORG }),
    ],
    [
      'resourcemanager.projects.move',
      'resourcemanager.projectMover',
      project('it', { project_id: 'acme-web', parent: ORG }),
    ],
    ['resourcemanager.projects.setIamPolicy', 'resourcemanager.projectIamAdmin', onProject('it', 'roles/owner')],
    [
      'serviceusage.services.enable',
      'serviceusage.serviceUsageAdmin',
      enable('it', { project_id: 'acme-web', service_name: 'dns.googleapis.com' }),
    ],
    ['iam.serviceAccounts.create', 'iam.serviceAccountCreator', account],
    [
      'storage.buckets.create',
      'storage.editor',
      google('it', 'storage.buckets.ensure', { project: 'acme-web', name: 'acme-files', location: 'US' }),
    ],
    [CREATE, 'pubsub.editor', topic('audit')],
    [
      'compute.networks.create',
      'compute.networkAdmin',
      google('it', 'compute.networks.ensure', { project: 'acme-web', name: 'main' }),
    ],
    [
      'monitoring.groups.create',
      'monitoring.editor',
      google('it', 'monitoring.groups.ensure', { parent: PROJECT, displayName: 'web' }),
    ],
  ])('is told of %s, and the apply would indeed fail', async (permission, role, step) => {
    const cloud = await openAs({ lacks: [permission] });
    const { first, plan } = await preflight(cloud, [step]);
    expect(first).toMatchObject({ answer: 'no', missing: [permission], role: `roles/${role}` });
    expect((await cloud.apply(plan.digest)).report.steps).toMatchObject([{ outcome: 'failed' }]);
  });

  it('needs to act as the account that a service runs as', async () => {
    const cloud = await openAs({ lacks: ['iam.serviceAccounts.actAs'] });
    await applyAsAdmin(cloud, [account]);
    const template = { serviceAccount: ROBOT, containers: [{ image: 'gcr.io/acme/web' }] };
    const name = `${PROJECT}/locations/europe-west1/services/web`;
    const { first } = await preflight(cloud, [google('web', 'run.services.ensure', { name, template })]);
    expect(first).toMatchObject({ missing: ['iam.serviceAccounts.actAs'], role: 'roles/iam.serviceAccountUser' });
  });
});

describe('the questions', () => {
  it('never take a read permission for a yes', async () => {
    const permissions = [
      'resourcemanager.projects.get',
      'resourcemanager.projects.getIamPolicy',
      'pubsub.topics.get',
      'serviceusage.services.list',
    ];
    const { answers } = await preflight(await openAs({ permissions }), [
      topic('audit'),
      onProject('grant', 'roles/viewer'),
    ]);
    expect(answers).toEqual({ audit: 'no', grant: 'no' });
  });

  it('go to each container once, for all its steps and batched grants', async () => {
    const cloud = await openAs();
    const grants = ['roles/viewer', 'roles/browser'].map((role, index) => onProject(`grant${index}`, role));
    const found = await preflight(cloud, [topic('one'), topic('two'), account, ...grants]);
    expectExit(found, 0);
    expect(Object.values(found.answers)).toEqual(Array(5).fill('yes'));
    expect(questionsOf(cloud)).toEqual([`POST /v3/${PROJECT}:testIamPermissions`]);
  });

  it('are not asked for unchanged, held and read steps, nor without the flag', async () => {
    const cloud = await openAs();
    await applyAsAdmin(cloud, [topic('same')]);
    const read = google('read', 'cloudresourcemanager.projects.describe', { project_id: 'acme-web' });
    const { answers } = await preflight(cloud, [topic('same'), topic('dry', {}, { dry_run: true }), read]);
    expect(answers).toEqual({ same: null, dry: null, read: null });
    await applyAsAdmin(cloud, [topic('other')]);
    expect(questionsOf(cloud)).toEqual([]);
  });

  it.each([
    ['topic', topic('it'), topic('it', { labels: { a: 'b' } }), 'pubsub'],
    [
      'bucket',
      ...[{}, { labels: { a: 'b' } }].map((more) =>
        google('it', 'storage.buckets.ensure', { project: 'acme-web', name: 'acme-files', location: 'US', ...more }),
      ),
      'storage',
    ],
  ] as [string, Step, Step, string][])('find a grant on the %s itself', async (_, before, after, service) => {
    const cloud = await openAs({ lacks: ['pubsub.topics.update', 'storage.buckets.update'] });
    await applyAsAdmin(cloud, [before]);
    expect((await preflight(cloud, [after])).answers).toEqual({ it: 'no' });
    const own = { resource: '{{ steps.it.resource }}', role: `roles/${service}.admin`, member: ME };
    const granting = google('own', 'iam.bindings.ensure', own);
    await applyAsAdmin(cloud, [before, granting]);
    expect((await preflight(cloud, [after, granting])).answers).toEqual({ it: 'yes', own: null });
  });
});

describe('deletes', () => {
  const lacking = rewinding(async () => {
    const cloud = await openAs({ lacks: ['pubsub.topics.delete'] });
    await applyAsAdmin(cloud, [topic('old')]);
    return cloud;
  });
  const NO = { answer: 'no', missing: ['pubsub.topics.delete'] };

  it('are checked in a replacement', async () => {
    expect((await preflight(await lacking(), [topic('old')], '--replace', 'old')).first).toMatchObject(NO);
  });

  it('are checked under --prune', async () => {
    const { plan } = await preflight(await lacking(), [topic('new')], '--prune');
    expect(plan.steps).toMatchObject([{ preflight: { answer: 'yes' } }, { change: 'delete', preflight: NO }]);
  });

  it('stop destroy --confirm', async () => {
    const cloud = await lacking();
    const planned = await cloud.run(['destroy', 'playbook.yaml', '--preflight', '--format', 'json']);
    const { digest, steps } = JSON.parse(planned.stdout);
    expect([planned.code, steps[0].preflight]).toMatchObject([4, NO]);
    cloud.resetRequests();
    expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest, '--preflight']), 4);
    expect(cloud.writes).toEqual([]);
  });
});

describe('what the plan itself changes', () => {
  const tree = [
    folder('team', { parent: ORG, display_name: 'team' }),
    folder('inner', { parent: '{{ steps.team.resource.name }}', display_name: 'inner' }),
    project('app', { project_id: 'acme-app', parent: '{{ steps.inner.resource.name }}' }),
    link('paid', { project_id: 'acme-app', billing_account: ACCOUNT_ID }),
    enable('api', { project_id: 'acme-app', service_name: 'pubsub.googleapis.com' }),
    topic('events', { name: 'projects/acme-app/topics/events' }),
    grant('readers', {
      folder: '{{ steps.inner.resource.name }}',
      role: 'roles/viewer',
      member: 'group:a@acme.example',
    }),
  ];
  const CREATOR = [
    'resourcemanager.folders.create',
    'resourcemanager.folders.list',
    'resourcemanager.projects.list',
    'resourcemanager.projects.create',
    'billing.*',
  ];

  it('counts the roles that a creator gets, and asks the nearest ancestor that exists for the rest', async () => {
    const cloud = await openAs({ permissions: CREATOR });
    const { answers, plan } = await preflight(cloud, tree);
    expect(Object.values(answers)).toEqual(Array(tree.length).fill('yes'));
    expect(questionsOf(cloud)).toEqual([
      `POST /v1/${ACCOUNT}:testIamPermissions`,
      `POST /v3/${ORG}:testIamPermissions`,
    ]);
    expectExit(await cloud.apply(plan.digest), 0);
  });

  it('says no to what neither the creator nor the ancestor has', async () => {
    const policy = google('policy', 'orgpolicy.policies.ensure', {
      name: 'projects/acme-app/policies/compute.vmExternalIpAccess',
      spec: { rules: [{ denyAll: true }] },
    });
    const cloud = await openAs({ lacks: ['resourcemanager.projects.create', 'orgpolicy.policies.create'] });
    const { reasons } = await preflight(cloud, [...tree, policy]);
    expect(reasons).toEqual([
      `resourcemanager.projects.create is missing on ${ORG}. roles/resourcemanager.projectCreator has it.`,
      `orgpolicy.policies.create is missing on ${ORG}. roles/orgpolicy.policyAdmin has it.`,
    ]);
  });

  it.each([
    ['unknown', 'its project', onProject('grant', 'roles/pubsub.editor')],
    ['unknown', 'a folder above', grant('grant', { folder: 'folders/10', role: 'roles/editor', member: ME })],
    ['unknown', 'a custom role', onProject('grant', `${ORG}/roles/mine`)],
    ['no', 'a role without the permission', onProject('grant', 'roles/pubsub.viewer')],
    ['no', 'an account that does not exist yet', onProject('grant', 'roles/editor', `serviceAccount:${ROBOT}`)],
    [
      'no',
      'another folder',
      grant('grant', { folder: '{{ steps.team.resource.name }}', role: 'roles/editor', member: ME }),
    ],
  ])('answers %s beside a grant of or on %s', async (answer, _, step) => {
    const { answers } = await preflight(await openAs({ lacks: [CREATE] }), [
      ...tree.slice(0, 1),
      account,
      step,
      topic('audit'),
    ]);
    expect(answers).toMatchObject({ grant: 'yes', audit: answer });
  });
});

describe("a server that does not answer is can't tell", () => {
  it.each([
    [404, { error: { code: 404, message: 'no such method' } }],
    [404, '<html>Not Found</html>'],
    [501, { error: { code: 501, message: 'not implemented' } }],
    [403, { error: { code: 403, message: 'The caller does not have permission' } }],
    [400, { error: { code: 400, message: 'Request contains an invalid argument.' } }],
    [200, { name: PROJECT }],
    [200, { permissions: 'all' }],
  ])('%i %j', async (status, body) => {
    const cloud = await openAs();
    cloud.emulator.addFault({ path: 'testIamPermissions', action: { kind: 'respond', status, body } });
    const found = await preflight(cloud, [topic('audit'), account]);
    expectExit(found, 0);
    expect(found.answers).toEqual({ audit: 'unknown', robot: 'unknown' });
    expect(found.plan.steps[0]?.diagnostics).toMatchObject([{ code: 'PREFLIGHT_UNKNOWN', severity: 'warning' }]);
    expectExit(await cloud.apply(found.plan.digest, '--preflight'), 0);
  });

  it('and so is a resource whose own grants are hidden', async () => {
    const cloud = await openAs({ lacks: ['pubsub.topics.update'] });
    await applyAsAdmin(cloud, [topic('it')]);
    const changed = [topic('it', { labels: { a: 'b' } })];
    refuse(cloud, 'topics/it:testIamPermissions', 404, 'no such method');
    expect((await preflight(cloud, changed)).answers).toEqual({ it: 'no' });
    refuse(cloud, 'topics/it:getIamPolicy', 403, 'no');
    expect((await preflight(cloud, changed)).answers).toEqual({ it: 'unknown' });
  });
});
