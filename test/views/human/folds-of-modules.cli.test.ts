// Outside its dangers, which have a line each, a report names a resource at most twice.
import { expect, test } from 'vitest';
import { DANGERS } from '../../../src/views/model/danger-kinds.ts';
import { ACCOUNT_ID, type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { google, link, type Step } from '../../support/cloud/playbooks.ts';

const TEAM = `apiVersion: infra/v1
metadata: { name: team }
inputs: { id: { type: string } }
workflow:
  - step: home
    action: google.cloudresourcemanager.projects.ensure
    input: { project_id: "acme-{{ workload.id }}", parent: ${ORG} }
  - step: api
    action: google.serviceusage.services.enable
    input: { project_id: "acme-{{ workload.id }}", service_name: pubsub.googleapis.com }
  - step: queues
    loop: { in: [a, b, c, d], iterator: id }
    action: google.pubsub.topics.ensure
    input: { name: "projects/acme-{{ workload.id }}/topics/queue-{{ iter.id }}" }
  - step: readers
    loop: { in: [a, b], iterator: id }
    action: google.cloudresourcemanager.projects.iam.ensure_binding
    input: { project_id: "acme-{{ workload.id }}", role: roles/browser, member: "group:{{ iter.id }}@acme.example" }
`;
const team = (id: string, more = {}) => ({ step: id, use: './team.yaml', with: { id }, ...more }) as unknown as Step;
const project = google('base', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-base', parent: ORG });
const write = (cloud: Cloud, ...steps: Step[]) => cloud.write({ defaults: { stack: 'shop' }, steps });

async function openTeam(...steps: Step[]) {
  const cloud = await openCloudInside();
  cloud.writeText('team.yaml', TEAM);
  write(cloud, ...steps);
  await cloud.applied();
  return cloud;
}

const TITLES = Object.values(DANGERS).map(({ title }) => title);
const DANGER_LIST = new RegExp(`^(${TITLES.join('|')}) \\(\\d+\\):\\n(  .*\\n)*`, 'gm');

/** Runs the plan and its apply, and checks that neither names a step more than twice, outside a hint. */
async function reports(cloud: Cloud, command: 'plan' | 'destroy', ...flags: string[]) {
  const run = (word: string, ...more: string[]) => cloud.run([word, 'playbook.yaml', ...flags, ...more]);
  const { steps, undeclared, digest } = JSON.parse((await run(command, '--format', 'json')).stdout);
  const plan = (await run(command)).stdout;
  const { stdout: report, stderr: progress } = await run(command === 'plan' ? 'apply' : command, '--confirm', digest);
  const resources: { urn: string; address?: string; step?: string }[] = [...undeclared, ...steps];
  for (const text of [plan, report]) {
    const words = text
      .replace(DANGER_LIST, '')
      .replace(/(infra forget|That message is for) \S+/g, '')
      .split(/[:,.)]*\s+/);
    const isFrequent = ({ urn, address, step }: (typeof resources)[number]) =>
      words.filter((word) => word === urn || word === (address ?? step)).length > 2;
    expect(
      resources.filter(isFrequent).map(({ urn }) => urn),
      text,
    ).toEqual([]);
  }
  return { plan, report, progress };
}

test('a create', async () => {
  const cloud = await openTeam(project);
  write(cloud, project, team('red'));
  await reports(cloud, 'plan');
});

test('a failure', async () => {
  const cloud = await openTeam(project);
  write(cloud, project, team('red'));
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'No.' } };
  cloud.emulator.addFault({ method: 'POST', path: '/v3/projects$', action: { kind: 'respond', status: 400, body } });
  expect((await reports(cloud, 'plan')).report).toContain('It blocks 7 steps');
});

test("a module's use that is no longer declared is one line", async () => {
  const cloud = await openTeam(project, team('red'));
  write(cloud, project);
  const { plan } = await reports(cloud, 'plan', '--no-prune');
  expect(plan).toContain('No longer declared (8):\n  red: 8 resources, 1 of them protected (-v lists them)\n');
  expect((await cloud.run(['plan', 'playbook.yaml', '--no-prune', '-v'])).stdout).toMatch(
    /red\/home: project acme-red.*\n +urn: \S+project:acme-red/,
  );
});

test('a held prune is the protected resource, with those that it keeps', async () => {
  const cloud = await openTeam(project, team('red'));
  write(cloud, project, team('blue'));
  const { plan, report } = await reports(cloud, 'plan', '--prune');
  for (const text of [plan, report]) {
    expect(text).toContain('\nred/home: hint: ');
    expect(text).toContain('5 more resources stay with it: red/queues[a],');
    expect(text).not.toMatch(/google:|no longer declared/i);
    expect(text.match(/NOT_PRUNED/g)).toHaveLength(1);
  }
});

test('a held destroy', async () => {
  const cloud = await openTeam(team('red'), team('blue', { protect: false }));
  const { plan } = await reports(cloud, 'destroy');
  expect(plan).toContain('7 more resources stay with it: red (7 steps)');
  expect(plan).toContain('To delete red/home, write protect: false in the step red (for all the steps of its module)');
});

test('the prune of the contents of a protected project gives its reason once, and says what to write', async () => {
  const topics = [...'abcdef'].map((id) =>
    google(`old_${id}`, 'pubsub.topics.ensure', { name: `projects/acme-red/topics/old-${id}` }),
  );
  const red = team('red', { protect: true });
  const cloud = await openTeam(red, ...topics);
  write(cloud, red, project);
  const plan = (await reports(cloud, 'plan', '--prune')).plan.replace(/\s+/g, ' ');
  expect(plan).toContain('To delete it alone, declare it again with protect: false, apply that');
});

test('the counts of a fold, the summary and the result agree, and progress has the former addresses', async () => {
  const cloud = await openTeam(project, team('red', { protect: false }));
  write(cloud, project);
  const { plan, report, progress } = await reports(cloud, 'plan', '--prune');
  expect(plan).toContain('- red: delete 1 resource, and 7 go with their container (-v lists them)');
  expect(plan).toContain('0 to change, 1 to delete (1 loses data), 7 to go with their container; 1 unchanged.');
  expect(report).toContain('Result: 1 deleted, 7 gone with their container, 1 unchanged.');
  expect(progress).toContain('red/home: deleted');
  expect(progress).not.toMatch(/^google:|already gone/m);
});

test('a step that is only recorded counts alike in the plan and in the result', async () => {
  const cloud = await openTeam(project, team('red'));
  write(cloud, project, team('red', { protect: false }));
  const { plan, report } = await reports(cloud, 'plan');
  expect(plan).toContain('8 to record (no cloud change); 1 unchanged.');
  expect(report).toContain('Result: 8 recorded with no cloud change, 1 unchanged.');
});

test('the dangers name each lost data store once, and -v has the whole warning', async () => {
  const inside = 'projects/acme-red/instances/db';
  const free = { protect: false };
  const settings = { tier: 'db-custom-1-3840', edition: 'ENTERPRISE' };
  const instance = { name: inside, region: 'europe-west1', databaseVersion: 'POSTGRES_16', settings };
  const api = { project_id: 'acme-red', service_name: 'sqladmin.googleapis.com' };
  const red = [
    team('red', free),
    link('pays', { project_id: 'acme-red', billing_account: ACCOUNT_ID }),
    google('sql', 'serviceusage.services.enable', api),
  ];
  const cloud = await openTeam(
    project,
    ...red,
    google('db', 'sqladmin.instances.ensure', instance, free),
    ...['crm', 'ledger'].map((id) =>
      google(id, 'sqladmin.instances.databases.ensure', { name: `${inside}/databases/${id}` }, free),
    ),
  );
  for (const [left, words] of [
    [red, 'also deletes its data: 2 resources of this list.'],
    [[], 'also deletes the data in 3 resources of this list.'],
  ] as const) {
    write(cloud, project, ...left);
    const lost = async (...flags: string[]) => {
      const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune', ...flags]);
      return /^Data lost.*\n( {2}.*\n)*/m.exec(stdout)?.[0].replace(/\s+/g, ' ');
    };
    const short = await lost();
    expect(short?.match(/databases\/crm/g), short).toHaveLength(1);
    expect(short).toContain(words);
    expect(await lost('-v')).not.toContain('of this list');
  }
});

test('the resources that lose their protection stand under their use of the module, and the reason stands once', async () => {
  const both = (protect: boolean) => [team('red', { protect }), team('blue', { protect })];
  const cloud = await openTeam(...both(true));
  write(cloud, ...both(false));
  const { plan } = await reports(cloud, 'plan');
  expect(plan).toContain('Protection turned off (16):');
  for (const id of ['red', 'blue'])
    expect(plan).toMatch(new RegExp(`^  ${id}: 8 resources: protect: false .*\\n( {4}.*acme-${id}.*\\n){8}`, 'm'));
});
