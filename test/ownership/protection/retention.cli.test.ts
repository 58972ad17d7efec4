import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { confirmed, documentOf, verbPlanSchema } from '../../support/cloud/ownership.ts';
import { enable, folder, google, project } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openProd, steps } from '../../support/scenes/nested-project.ts';

const unprotected = rewinding(() => openProd(false));
const protectedByDefault = rewinding(() => openProd(undefined));

it('a protected project is kept and listed with its billing, APIs and grants; the rest is deleted', async () => {
  const cloud = await protectedByDefault();
  const { planned, done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expectExit(planned, 0);
  expectExit(done, 2);
  expect(done.document.summary).toMatchObject({ deleted: 1, held: 7 });
  expect(cloud.writes).toEqual([`POST /v3/${ORG}:setIamPolicy`]);
  expect(cloud.projectOf('acme-web')).toMatchObject({ state: 'ACTIVE' });
  expect(cloud.enabledServices('acme-web')).toEqual(
    expect.arrayContaining(['dns.googleapis.com', 'iam.googleapis.com']),
  );
  expect(cloud.membersOf('projects/acme-web', 'roles/browser')).toEqual(['group:team@example.com']);
  expect(stepAt(done.document, 'billing')).toMatchObject({
    outcome: 'held',
    held: 'kept with web, which is protected',
  });
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--detailed-exitcode']), 2);
});

it('a protected resource keeps only its dependencies', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [
      folder('outer', { parent: ORG, display_name: 'outer' }, { protect: false }),
      project('kept', { project_id: 'acme-kept', parent: '{{ steps.outer.resource.name }}' }, { protect: true }),
      project('goes', { project_id: 'acme-goes', parent: '{{ steps.outer.resource.name }}' }, { protect: false }),
    ],
  });
  await cloud.applied();
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expectExit(done, 2);
  expect(cloud.projectOf('acme-goes').state).toBe('DELETE_REQUESTED');
  expect(cloud.projectOf('acme-kept').state).toBe('ACTIVE');
  expect(stepAt(done.document, 'outer')).toMatchObject({ outcome: 'held' });
  const human = await cloud.run(['destroy', 'playbook.yaml']);
  expect(human.stdout).toContain('protected');
});

it('protection declared without another change is recorded, and outlives its declaration', async () => {
  const cloud = await unprotected();
  cloud.write({ defaults: { stack: 'prod' }, steps: steps(true) });
  const applied = await cloud.converge();
  expectExit(applied, 0);
  expect(stepAt(applied.report, 'web')).toMatchObject({ record: 'protect' });
  cloud.write({ defaults: { stack: 'prod' }, steps: steps(undefined) });
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expectExit(done, 2);
  expect(cloud.projectOf('acme-web').state).toBe('ACTIVE');
});

it('a partial destroy respects protected resources wherever they are declared', async () => {
  const cloud = await openCloudInside();
  const all = steps(false).map((step) =>
    step.step === 'apis'
      ? enable('apis', { project_id: 'acme-web', services: ['dns.googleapis.com'] }, { protect: true })
      : step,
  );
  cloud.write({ defaults: { stack: 'prod' }, steps: all });
  await cloud.applied();
  // The protected service is in no playbook any more, and still keeps its project and the folders around it.
  cloud.write({ defaults: { stack: 'prod' }, steps: all.filter(({ step }) => step !== 'apis') });
  const planned = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
  for (const address of ['web', 'inner', 'outer'])
    expect(stepAt(planned.document, address).held).toContain(
      'needed by google:serviceusage:service:acme-web/dns.googleapis.com, which is protected',
    );
  expect(stepAt(planned.document, 'team').held).toBe('kept with web');
});

it("keeps a protected project's contents when the project is in another playbook", async () => {
  const cloud = await protectedByDefault();
  const inside = ['billing', 'apis', 'team'];
  const project = 'google:cloudresourcemanager:project:acme-web';
  cloud.write({ defaults: { stack: 'prod' }, steps: steps(undefined).filter(({ step }) => inside.includes(step)) });
  const planned = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
  expect(planned.document.summary).toMatchObject({ held: 2, none: 2, delete: 0 });
  expect(stepAt(planned.document, 'team').held).toBe(`kept with ${project}, which is protected`);
  // Another stack may destroy its own resources in the project: default protection covers only the owner's.
  cloud.write({
    defaults: { stack: 'team' },
    steps: [enable('own', { project_id: 'acme-web', service: 'run.googleapis.com' })],
  });
  await cloud.applied();
  cloud.switchToNoetl();
  const theirs = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
  expect(theirs.document.summary).toMatchObject({ held: 0, delete: 1 });
});

it('a clean-up that keeps a project for its protected contents also keeps its link, services and grants', async () => {
  const cloud = await openCloudInside();
  const all = steps(false).map((step) =>
    step.step === 'apis'
      ? enable('apis', { project_id: 'acme-web', services: ['dns.googleapis.com'] }, { protect: true })
      : step,
  );
  const iam = enable('iam', { project_id: 'acme-web', service: 'iam.googleapis.com' });
  const stays = folder('stays', { parent: ORG, display_name: 'stays' });
  cloud.write({ defaults: { stack: 'prod' }, steps: [...all, iam, stays] });
  await cloud.applied();
  cloud.write({ defaults: { stack: 'prod' }, steps: [stays] });
  expectExit(await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'removal.yaml']), 2);
  const { plan } = await cloud.planOf('removal.yaml');
  expect(plan.steps.map(({ urn }) => urn)).toEqual([`google:iam:binding:${ORG}/roles/browser/group:team@example.com`]);
  expect(cloud.readText('removal.yaml')).toContain(
    'billing-link:acme-web: kept with google:cloudresourcemanager:project:acme-web',
  );
});

it('a clean-up leaves a project whose protected service is still declared', async () => {
  const cloud = await openCloudInside();
  const api = enable('api', { project_id: 'acme-web', service: 'dlp.googleapis.com' }, { protect: true });
  const kept = folder('free', { parent: ORG, display_name: 'free' }, { protect: false });
  const web = project('web', { project_id: 'acme-web', parent: ORG }, { protect: false });
  cloud.write({ defaults: { stack: 'prod' }, steps: [web, api, kept] });
  await cloud.applied();
  cloud.write({ defaults: { stack: 'prod' }, steps: [api] });
  expectExit(await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'removal.yaml']), 2);
  const removal = cloud.readText('removal.yaml');
  expect(removal).toContain('google.cloudresourcemanager.folders.delete');
  expect(removal).not.toContain('projects.delete');
  expect(removal).toContain('needed by google:serviceusage:service:acme-web/dlp.googleapis.com, which is protected');
});

const ensure = (step: string, kind: string, input: Record<string, unknown>) =>
  google(step, `cloudresourcemanager.${kind}.ensure`, input);

it('a destroy keeps the tag value of a binding that stays with its protected folder', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [
    ensure('folder', 'folders', { parent: ORG, display_name: 'platform' }),
    ensure('key', 'tagKeys', { parent: ORG, shortName: 'tier' }),
    ensure('value', 'tagValues', { parent: '{{ steps.key.resource.name }}', shortName: 'a' }),
    ensure('binding', 'tagBindings', {
      parent: '//cloudresourcemanager.googleapis.com/{{ steps.folder.resource.name }}',
      tagValue: '{{ steps.value.resource.name }}',
    }),
  ]);
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(stepAt(done.document, 'binding').held).toContain('protected');
  expect(stepAt(done.document, 'value').held).toContain('needed by binding');
  expectExit(done, 2);
});

it("a destroy sends no delete for the tag value of another stack's binding", async () => {
  const cloud = await openProject();
  const tags = [
    ensure('key', 'tagKeys', { parent: ORG, shortName: 'tier' }),
    ensure('value', 'tagValues', { parent: '{{ steps.key.resource.name }}', shortName: 'a' }),
  ];
  await applySteps(cloud, tags);
  const [tagValue] = cloud.readText('.infra/eventlog.jsonl').match(/tagValues\/\d+/) ?? [];
  const parent = `//cloudresourcemanager.googleapis.com/${ORG}`;
  await applySteps(cloud, [ensure('binding', 'tagBindings', { parent, tagValue })], { stack: 'app' });
  cloud.declare(tags);
  cloud.resetRequests();
  expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 2);
  expect(cloud.writes).toEqual([]);
});

it('a destroy keeps the tag value of a binding that has left the playbook', async () => {
  const cloud = await openProject();
  const tags = [
    ensure('key', 'tagKeys', { parent: ORG, shortName: 'tier' }),
    ensure('value', 'tagValues', { parent: '{{ steps.key.resource.name }}', shortName: 'a' }),
  ];
  const parent = `//cloudresourcemanager.googleapis.com/${ORG}`;
  await applySteps(cloud, [
    ...tags,
    ensure('binding', 'tagBindings', { parent, tagValue: '{{ steps.value.resource.name }}' }),
  ]);
  await applySteps(cloud, tags, { prune: false });
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(stepAt(done.document, 'value').held).toMatch(/needed by .*tagBindings.*, which stays/);
  expectExit(done, 2);
});
