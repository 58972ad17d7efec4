import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { enable, folder, google, grant, project, type Step } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';

const ANN = 'user:ann@acme.example';
const FREE = { protect: false };
const IN_MEDIA = '{{ steps.media.resource.name }}';
const admins = (role: string, tool = {}) => grant('admins', { organization: ORG, role, member: ANN }, tool);
const OLD_GRANT = `google:iam:binding:${ORG}/roles/editor/${ANN}`;
const OLD_PROJECT = 'google:cloudresourcemanager:project:acme-old';
const old = (tool = {}) => project('old', { project_id: 'acme-old', parent: ORG }, tool);
const APIS = enable('apis', { project_id: 'acme-old', services: ['iam.googleapis.com'] });

async function edited(before: readonly Step[], after: readonly Step[], defaults = {}): Promise<Cloud> {
  const cloud = await openCloudInside();
  cloud.write({ defaults: { stack: 'prod' }, steps: before });
  await cloud.applied();
  cloud.write({ defaults: { stack: 'prod', ...defaults }, steps: after });
  cloud.resetRequests();
  return cloud;
}

const lowered = rewinding(() => edited([admins('roles/editor')], [admins('roles/viewer')]));

it('after five edits the cloud matches the new playbook exactly', async () => {
  const steps = (role: string, name: string, title: string, labels: object) => [
    admins(role),
    folder('media', { parent: ORG, display_name: name }, FREE),
    grant('readers', { folder: IN_MEDIA, role: 'roles/browser', member: ANN }),
    project('web', { project_id: 'acme-web', parent: IN_MEDIA, labels }),
    grant('oncall', {
      project_id: 'acme-web',
      role: 'roles/browser',
      member: ANN,
      condition: { title, expression: 'true' },
    }),
  ];
  const cloud = await edited(
    [...steps('roles/editor', 'media', 'days', { team: 'web', tier: 'a' }), old(FREE), APIS],
    steps('roles/viewer', 'video', 'nights', { team: 'web' }),
  );
  const planned = await cloud.plan('--prune', '--detailed-exitcode');
  expectExit(planned, 2);
  expect(stepAt(planned.plan, OLD_PROJECT)).toMatchObject({ step: 'old', change: 'delete', held: null });
  const confirm = ['--confirm', planned.plan.digest ?? ''];
  expectExit(await cloud.run(['apply', 'playbook.yaml', ...confirm]), 5);
  expectExit(await cloud.run(['apply', ...confirm]), 0);
  // Each old role of Ann's waits for her new one in the other policy, so one policy is written twice.
  expect(cloud.writes.filter((request) => /(organizations|projects).*:setIamPolicy/.test(request))).toHaveLength(3);
  expect(cloud.writes.join()).not.toContain('disable');
  // A revocation belongs to no phase, so it may come between the deletes.
  const ofResources = cloud.writes.filter((request) => !request.endsWith(':setIamPolicy'));
  expect(ofResources.slice(-2).join()).toMatch(/^DELETE.*,DELETE/);
  expect([cloud.membersOf(ORG, 'roles/editor'), cloud.membersOf(ORG, 'roles/viewer')]).toEqual([[], [ANN]]);
  expect(() => cloud.folderNamed('media')).toThrow();
  expect(cloud.projectOf('acme-web').parent).toBe(cloud.folderNamed('video').name);
  expect(cloud.projectOf('acme-web').labels).toEqual({ team: 'web' });
  expect(cloud.projectOf('acme-old').state).toBe('DELETE_REQUESTED');
  expect(cloud.policyOf('projects/acme-web')?.bindings.flatMap(({ condition }) => condition ?? [])).toMatchObject([
    { title: 'nights' },
  ]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('Nothing to do');
  expectExit(await cloud.run(['apply', ...confirm]), 0);
});

it('replaces the last owner of a referenced folder in one policy write', async () => {
  const steps = (member: string) => [
    folder('media', { parent: ORG, display_name: 'media' }),
    grant('admins', { folder: IN_MEDIA, role: 'roles/resourcemanager.folderAdmin', member }),
  ];
  const cloud = await edited(steps(ANN), steps('user:bob@acme.example'));
  await cloud.applied('--prune');
  expect(cloud.writes).toHaveLength(1);
  expect(cloud.membersOf(cloud.folderNamed('media').name, 'roles/resourcemanager.folderAdmin')).not.toContain(ANN);
});

it('keeps the old grant when Google refuses the new one, and resumes under the same digest', async () => {
  const cloud = await lowered();
  const body = {
    error: { code: 400, status: 'INVALID_ARGUMENT', message: 'Role roles/viewer is not supported for this resource.' },
  };
  cloud.emulator.addFault({
    method: 'POST',
    path: `/v3/${ORG}:setIamPolicy`,
    times: 1,
    action: { kind: 'respond', status: 400, body },
  });
  const refused = await cloud.converge('--prune');
  expectExit(refused, 6);
  expect(stepAt(refused.report, OLD_GRANT).diagnostics[0]?.detail).toContain('stays');
  expect(cloud.membersOf(ORG, 'roles/editor')).toEqual([ANN]);
  expectExit(await cloud.apply(refused.report.digest, '--prune'), 0);
});

it.each([
  ['dry_run', { dry_run: true }, [old()]],
  ['reconcile is report', { reconcile: 'report' }, [old()]],
  ['dry_run', {}, [old(), admins('roles/viewer', { dry_run: true })]],
])('holds the deletion: %s, defaults %o', async (held, defaults, steps) => {
  const cloud = await edited([old(), admins('roles/editor')], steps, defaults);
  const applied = await cloud.converge('--prune');
  expectExit(applied, 2);
  expect(stepAt(applied.report, OLD_GRANT).held).toBe(held);
  expect(cloud.writes).toEqual([]);
});

it('holds a protected project with its contents, also when only those are targeted', async () => {
  const cloud = await edited([old(), APIS, admins('roles/viewer')], [admins('roles/viewer')]);
  const applied = await cloud.converge('--prune');
  expectExit(applied, 2);
  expect(stepAt(applied.report, OLD_PROJECT).diagnostics).toMatchObject([
    { code: 'NOT_PRUNED', hint: expect.stringContaining('protect: false') },
  ]);
  cloud.switchToNoetl();
  expectExit(await cloud.converge('--prune', '--target', 'apis'), 2);
  expect(cloud.writes).toEqual([]);
});

it.each([['prod'], ['other']])('holds a project in which stack %s still has a service', async (stack) => {
  const apis = enable('apis', { project_id: 'acme-old', services: ['iam.googleapis.com'] }, { stack });
  const cloud = await edited([old(FREE), apis], [admins('roles/viewer'), ...(stack === 'prod' ? [apis] : [])]);
  expect(stepAt((await cloud.plan('--prune')).plan, OLD_PROJECT).held).toContain('needed by');
});

it('holds found resources, and those without a recorded playbook until infra.yaml lists the playbooks', async () => {
  const cloud = await lowered();
  const facts = cloud.rows
    .filter(({ type }) => type === 'provider.fact')
    .map((row) => ({ ...Object(row['provider_fact']), playbook: undefined, origin: 'found' }));
  cloud.writeText('.infra/eventlog.jsonl', facts.map((fact) => `${JSON.stringify(fact)}\n`).join(''));
  const step = async (...flags: string[]) => stepAt((await cloud.plan('--prune', ...flags)).plan, OLD_GRANT);
  expect((await step('--include-found')).diagnostics[0]?.hint).toContain('playbooks: [playbook.yaml]');
  cloud.writeText('infra.yaml', 'playbooks: ["*.yaml"]\n');
  expect((await step()).held).toContain('found');
  expect((await step('--include-found')).held).toBeNull();
  cloud.writeText('broken.yaml', 'workflow: [');
  expect(codesOf((await cloud.fail(['plan', 'playbook.yaml', '--prune'])).failure.diagnostics)).toContain(
    'YAML_INVALID',
  );
});

it('defaults.prune prunes, and --no-prune overrides it', async () => {
  const cloud = await edited([admins('roles/editor')], [admins('roles/viewer')], { prune: true });
  expect((await cloud.plan()).plan.summary.delete).toBe(1);
  expect((await cloud.plan('--no-prune')).plan.summary).toMatchObject({ delete: 0, undeclared: 1 });
  cloud.write({ steps: [admins('roles/viewer', { prune: true })] });
  expectExit(await cloud.run(['plan', 'playbook.yaml']), 3);
});

it('prunes by the defaults when no step is left, and records resources that are already gone', async () => {
  const cloud = await edited(
    [admins('roles/editor'), old(FREE)],
    [{ ...admins('{{ iter.role }}'), loop: { in: [], iterator: 'role' } }],
  );
  await cloud.outOfBand('DELETE', '/v3/projects/acme-old');
  const { report } = await cloud.converge('--prune', '--target', 'old');
  expect(report.steps).toMatchObject([{ address: OLD_PROJECT, change: 'none', outcome: 'absent' }]);
  expectExit(await cloud.apply(report.digest, '--prune', '--target', 'old'), 0);
  await cloud.applied('--prune');
  expect(cloud.membersOf(ORG, 'roles/editor')).toEqual([]);
});

it('prunes resources of any kind, dependants first, and removes their labels', async () => {
  const parent = 'projects/acme-old';
  const base = [old(), enable('apis', { project_id: 'acme-old', services: ['pubsub.googleapis.com'] })];
  const topic = (name: string, more = {}) =>
    google(name, 'pubsub.topics.ensure', { name: `${parent}/topics/${name}`, ...more });
  const reader = google('reader', 'pubsub.subscriptions.ensure', {
    name: `${parent}/subscriptions/reader`,
    topic: `${parent}/topics/events`,
  });
  const cloud = await edited(
    [...base, topic('kept', { labels: { a: 'b' } }), topic('events'), reader],
    [...base, topic('kept')],
  );
  await cloud.applied('--prune');
  expect(cloud.writes).toEqual([
    `PATCH /v1/${parent}/topics/kept`,
    `DELETE /v1/${parent}/subscriptions/reader`,
    `DELETE /v1/${parent}/topics/events`,
  ]);
});

it("keeps a grant whose member has a project's number, also when its step is not read", async () => {
  const member = 'serviceAccount:service-{{ steps.old.resource.projectNumber }}@compute-system.iam.gserviceaccount.com';
  const steps = [old(), grant('agent', { organization: ORG, role: 'roles/browser', member })];
  const cloud = await edited(steps, steps);
  for (const flags of [['--prune'], ['--offline']]) expect((await cloud.plan(...flags)).plan.undeclared).toEqual([]);
  for (const verb of ['drift', 'orphans']) expectExit(await cloud.run([verb, 'playbook.yaml']), 0);
  expect((await cloud.run(['destroy', 'playbook.yaml'])).stdout).toContain('1 to delete');
});

const PUBSUB = enable('apis', { project_id: 'acme-old', services: ['pubsub.googleapis.com'] });
const events = (tool = {}) =>
  google('events', 'pubsub.topics.ensure', { name: 'projects/acme-old/topics/events' }, tool);
const ROBOT = google('robot', 'iam.serviceAccounts.ensure', { project: 'acme-old', account_id: 'deployer' });
const ROBOT_READS = grant('reads', {
  organization: ORG,
  role: 'roles/browser',
  member: 'serviceAccount:deployer@acme-old.iam.gserviceaccount.com',
});

it.each([
  ['the API of a declared topic', [PUBSUB, events()], [events()]],
  ['the API of a protected topic', [PUBSUB, events({ protect: true })], []],
  ['the account of a declared grant', [APIS, ROBOT, ROBOT_READS], [ROBOT_READS]],
])("holds %s in NoETL's playbook", async (_what, before, after) => {
  const cloud = await edited([old(), ...before], [old(), ...after]);
  cloud.switchToNoetl();
  const applied = await cloud.converge('--prune');
  expect(cloud.writes).toEqual([]);
  expectExit(applied, 2);
});

it('prunes a topic in the plan that points its user elsewhere', async () => {
  const steps = (name: string) => {
    const topic = `projects/acme-old/topics/${name}`;
    const sink = { parent: ORG, name: 'audit', destination: `pubsub.googleapis.com/${topic}` };
    return [
      old(),
      PUBSUB,
      google('topic', 'pubsub.topics.ensure', { name: topic }),
      google('sink', 'logging.sinks.ensure', sink),
    ];
  };
  const cloud = await edited(steps('first'), steps('second'));
  await cloud.applied('--prune');
  expect(cloud.writes.at(-1)).toBe('DELETE /v1/projects/acme-old/topics/first');
});

it('deletes a tag binding before the value that it names by id', async () => {
  const media = folder('media', { parent: ORG, display_name: 'media' });
  const key = google('key', 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: 'env' });
  const value = google(
    'value',
    'cloudresourcemanager.tagValues.ensure',
    { parent: '{{ steps.key.resource.name }}', shortName: 'prod' },
    FREE,
  );
  const bound = google('bound', 'cloudresourcemanager.tagBindings.ensure', {
    parent: `//cloudresourcemanager.googleapis.com/${IN_MEDIA}`,
    tagValue: '{{ steps.value.resource.name }}',
  });
  const { plan } = await (await edited([media, key, value, bound], [media, key])).plan('--prune');
  expect(plan.steps.find(({ step }) => step === 'value')?.depends_on).toEqual([expect.stringContaining('tagBindings')]);
});

it.each(['taems/*.yaml', 'link.yaml', '*.yaml'])('refuses when %s of playbooks: misses a playbook', async (entry) => {
  const cloud = await lowered();
  cloud.write({ name: 'team', steps: [admins('roles/editor')] }, 'teams/web.yaml');
  symlinkSync('teams/web.yaml', join(cloud.folder, 'link.yaml'));
  cloud.writeText('infra.yaml', `playbooks: [playbook.yaml, "${entry}"]\n`);
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--prune']), 3);
  expect(codesOf((await cloud.plan()).plan.diagnostics)).toContain('OTHER_PLAYBOOK_INVALID');
});

it.each([
  ['reconcile is adopt', { reconcile: 'adopt' }, {}],
  ['dry_run', {}, { dry_run: true }],
])('holds a role that left a list: %s', async (held, defaults, tool) => {
  const steps = (roles: string[], more = {}) => [grant('admins', { organization: ORG, roles, member: ANN }, more)];
  const cloud = await edited(steps(['roles/viewer', 'roles/editor']), steps(['roles/viewer'], tool), defaults);
  expect(stepAt((await cloud.plan('--prune')).plan, OLD_GRANT).held).toBe(held);
});

it("is not misled by another playbook's skipped step of the same name", async () => {
  const cloud = await lowered();
  cloud.write({ name: 'team', steps: [{ ...admins('roles/browser'), when: '{{ false }}' }] }, 'team.yaml');
  expect((await cloud.plan('team.yaml')).plan.undeclared).toMatchObject([{ urn: OLD_GRANT }]);
  cloud.writeText('infra.yaml', 'playbooks: ["*.yaml"]\n');
  expect((await cloud.plan()).plan.undeclared).toMatchObject([{ urn: OLD_GRANT }]);
});

it('names the flags that keep a deletion from happening', async () => {
  const cloud = await edited([old(FREE), APIS], [admins('roles/viewer')]);
  const targeted = stepAt((await cloud.plan('--prune', '--target', 'old')).plan, OLD_PROJECT);
  expect(targeted.held).toContain('which this run does not prune');
  expect(targeted.diagnostics[0]?.hint).toContain('--target');
  const { digest } = (await cloud.plan('--prune')).plan;
  expect((await cloud.run(['apply', 'playbook.yaml', '--confirm', digest ?? ''])).stderr).toContain('--prune');
});
