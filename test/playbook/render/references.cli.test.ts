import { expect, test } from 'vitest';
import { expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { confirmed } from '../../support/cloud/ownership.ts';
import { enable, folder, grant, project, type Step } from '../../support/cloud/playbooks.ts';
import { errorsOf, openPlaybook, SHARED } from '../../support/scenes/language.ts';

const WEB = project('web', { project_id: 'acme-web', parent: ORG }, { protect: false });
const ID = '{{ steps.web.resource.projectId }}';
const agent = (number: string) => `serviceAccount:service-${number}@compute-system.iam.gserviceaccount.com`;
const member = agent('{{ steps.web.resource.projectNumber }}');
const role = 'roles/compute.serviceAgent';

test('a declared id or name works in identities, filters and loops, and gives order', async () => {
  const loop = { in: '{{ [steps.shared.resource.displayName | upper] }}', iterator: 'x' };
  const steps = [
    enable('api', { project_id: '{{ steps.logs.resource.projectId }}', service: 'dns.googleapis.com' }),
    project('logs', { project_id: `${ID}-logs`, parent: ORG, labels: { of: ID } }),
    folder('f', { parent: ORG, display_name: '{{ iter.x }}-2' }, {}, { loop }),
  ];
  const { plan } = await (await openPlaybook({ steps: [...steps, WEB, SHARED] })).plan();
  expect(stepAt(plan, 'api').urn).toBe('google:serviceusage:service:acme-web-logs/dns.googleapis.com');
  expect(stepAt(plan, 'logs')).toMatchObject({
    depends_on: ['web'],
    unknown: [],
    desired: { labels: { of: 'acme-web' } },
  });
  expect(stepAt(plan, 'f[SHARED]').depends_on).toEqual(['shared']);
});

test.each([
  ['CYCLE', [project('web', { project_id: ID, parent: ORG })]],
  ['STATIC_REQUIRED', [WEB, folder('f', { parent: ORG, display_name: '{{ steps.web.resource.displayName }}' })]],
  ['STATIC_REQUIRED', [WEB, grant('g', { project_id: ID, role, member: '{{ steps.web.resource.etag }}' })]],
  ['INVALID_VALUE', [WEB, grant('g', { project_id: ID, role, member: member.replace('serviceAccount:', '') })]],
])('%s: %#', async (code, steps) => {
  expect(await errorsOf({ steps })).toContain(code);
});

test("a member takes a project's number, from create to destroy", async () => {
  const steps = [
    WEB,
    grant('own', { project_id: ID, role, member }),
    grant('org', { organization: ORG, role, members: [member] }),
  ];
  const cloud = await openPlaybook({ steps });
  const { plan } = await cloud.plan();
  const unknown = { member: agent('(known after apply: web.resource.projectNumber)') };
  expect(stepAt(plan, 'own')).toMatchObject({ change: 'create', urn: null, unknown: ['member'], desired: unknown });
  expectExit(await cloud.apply(plan.digest), 0);
  expectExit(await cloud.apply(plan.digest), 0);

  const { plan: next } = await cloud.plan('--prune');
  const number = Object.values(cloud.state.projects)[0]?.name.replace('projects/', '') ?? '';
  expect(stepAt(next, 'own').urn).toBe(`google:iam:binding:projects/acme-web/${role}/${agent(number)}`);
  expect(next.steps.map(({ address, change }) => [address, change])).toEqual(
    plan.steps.map(({ address }) => [address, 'none']),
  );
  expect((await cloud.plan('--offline')).plan.undeclared).toEqual([]);
  for (const verb of ['drift', 'orphans']) expectExit(await cloud.run([verb, 'playbook.yaml']), 0);
  await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(JSON.stringify(await cloud.outOfBand('POST', `/v3/${ORG}:getIamPolicy`, {}))).not.toContain(role);
});

test.each([true, false])("exec takes a project's number with dry_run: %s", async (dry_run) => {
  const cloud = await openPlaybook({
    steps: [WEB, grant('own', { project_id: ID, role, member })],
    defaults: { dry_run },
  });
  const ended = await cloud.exec();
  expectExit(ended, 0);
  expect(ended.stdout).toMatch(dry_run ? /service-\(known after apply: web.resource.projectNumber\)@/ : /service-\d+@/);
});

const NAMED = [
  project('web', { project_id: 'acme-web', display_name: 'Web shop', parent: ORG }),
  project('logs', {
    project_id: 'acme-logs',
    parent: ORG,
    displayName: '{{ steps.web.resource.displayName }} logs',
    labels: { n: 1, of: ID },
  }),
];

test('an apply that stopped halfway resumes under the same digest', async () => {
  const [web, logs] = NAMED as [Step, Step];
  const cloud = await openPlaybook({
    steps: [web, grant('own', { project_id: ID, role, member }), { ...logs, depends_on: 'own' }],
  });
  const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'no' } };
  cloud.emulator.addFault({
    method: 'POST',
    path: '/v3/projects/acme-web:setIamPolicy',
    times: 1,
    action: { kind: 'respond', status: 400, body },
  });
  const { plan } = await cloud.plan();
  expect((await cloud.apply(plan.digest)).report.summary).toMatchObject({ changed: 1, failed: 1 });
  expect((await cloud.apply(plan.digest)).report.summary).toMatchObject({ changed: 2, failed: 0 });
});

test("two steps can't grant one role to a member with the same future project number", async () => {
  const to = (step: string, input = {}, tool = {}) => grant(step, { organization: ORG, role, member, ...input }, tool);
  expect(await errorsOf({ steps: [WEB, to('one'), to('two')] })).toMatch(/DUPLICATE_URN one at .* and two at /);
  const steps = [
    WEB,
    project('logs', { project_id: 'acme-logs', parent: ORG }),
    to('one'),
    to('held', {}, { dry_run: true }),
    to('role', { role: 'roles/browser' }),
    to('number', { member: member.replace('web', 'logs') }),
    to('condition', { condition: { title: 'always', expression: 'true' } }),
  ];
  expectExit(await (await openPlaybook({ steps })).plan(), 0);
});
