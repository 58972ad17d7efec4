import { expect, it } from 'vitest';
import type { Cloud } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { database, guard, instance, SQL } from '../../support/scenes/locked-database.ts';
import { confirmRemoval, declareOrNothing } from '../../support/scenes/removing.ts';

const ORDERS = `google:sqladmin:instances.databases:${SQL}/databases/orders`;
const UNPRUNED = { prune: false };
const other = (name: string) =>
  google(name, 'sqladmin.instances.databases.ensure', { name: `${SQL}/databases/${name}` });
const kept = google('main', 'sqladmin.instances.ensure', { name: SQL, ...guard(true) }, { protect: true });
const applied = rewinding(() => openProjectWith([instance(), database(), other('reports')]));

async function sentWithEntry(
  cloud: Cloud,
  steps: readonly Step[],
  verb: 'apply' | 'destroy' = 'apply',
  ...flags: string[]
) {
  declareOrNothing(cloud, steps);
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}unprotect: ["${ORDERS}"]\n`);
  return (await confirmRemoval(cloud, verb, 'playbook.yaml', '--prune', ...flags)).sent;
}

it("frees the listed database alone from its instance's own protection", async () => {
  expect(await sentWithEntry(await applied(), [instance()])).toEqual(['orders']);
});

it('offers that entry', async () => {
  const cloud = await applied();
  cloud.declare([instance(), other('reports')]);
  expect((await cloud.run(['plan', 'playbook.yaml', '--prune'])).stdout).toContain(`- ${ORDERS}`);
});

it.each([
  ["the instance's step is gone", [], []],
  ["the instance's step deletes it", [], [google('main', 'sqladmin.instances.delete', { name: SQL })]],
  ["the instance's step has protect: true", [], [kept]],
  ['the instance has an applied protect: true', [kept], [instance()]],
  ['it has an applied protect: true itself', [instance(), database({ protect: true })], [instance()]],
  ['the plan creates another database', [], [instance(), other('ordres')]],
])('keeps the database if %s', async (_case, before, after) => {
  const cloud = await applied();
  if (before.length > 0) await applySteps(cloud, before, UNPRUNED);
  expect(await sentWithEntry(cloud, after)).not.toContain('orders');
});

it('keeps it if its project has protect: true', async () => {
  const project = google(
    'project',
    'cloudresourcemanager.projects.ensure',
    { project_id: 'acme-logs' },
    { protect: true },
  );
  const cloud = await applied();
  await applySteps(cloud, [project, instance(), database()], UNPRUNED);
  expect(await sentWithEntry(cloud, [project, instance()])).toEqual([]);
});

it("keeps it if the instance's step is gone, and --target leaves the instance out", async () => {
  expect(await sentWithEntry(await applied(), [], 'apply', '--target', ORDERS)).toEqual([]);

  // Until it is read, the step of another instance could mean this one.
  const names = google('names', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/names`, labels: { sql: 'second' } });
  const name = `${PROJECT}/instances/{{ steps.names.resource.labels.sql }}`;
  const others = [names, google('second', 'sqladmin.instances.ensure', { name })];
  const cloud = await applied();
  await applySteps(cloud, others, UNPRUNED);
  expect(await sentWithEntry(cloud, others)).toEqual([]);
});

it("keeps it if the instance's step in another playbook has protect: true", async () => {
  const cloud = await applied();
  cloud.write({ name: 'team', defaults: { stack: 'prod' }, steps: [kept] }, 'team.yaml');
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml, team.yaml]\n');
  expect(await sentWithEntry(cloud, [instance()])).not.toContain('orders');
});

it("keeps it if only another stack has applied the instance's step", async () => {
  const cloud = await openProjectWith([instance()], { stack: 'data' });
  await applySteps(cloud, [database()]);
  expect(await sentWithEntry(cloud, [instance()])).toEqual([]);
});

it('frees no user of the instance', async () => {
  const cloud = await applied();
  await applySteps(
    cloud,
    [
      instance(),
      google('app', 'sqladmin.instances.users.ensure', {
        name: `${SQL}/users/app`,
        password: "{{ 'correct-horse-9' | secret }}",
      }),
    ],
    UNPRUNED,
  );
  declareOrNothing(cloud, [instance(), database(), other('reports')]);
  const entry = `google:sqladmin:instances.users:${SQL}/users/app`;
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}unprotect: ["${entry}"]\n`);
  expect((await confirmRemoval(cloud, 'apply', 'playbook.yaml', '--prune')).sent).toEqual([]);
});

it('keeps it in destroy', async () => {
  expect(await sentWithEntry(await applied(), [instance()], 'destroy')).toEqual([]);
});

it('says that the standing entry deletes it in the plan after a create', async () => {
  const [cloud, steps] = [await applied(), [instance(), other('reports'), other('audit')]];
  declareOrNothing(cloud, steps);
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}unprotect: ["${ORDERS}"]\n`);
  const { stdout } = await cloud.plan('--prune');
  expect(stdout).toContain('so the next plan deletes it, with its data');
  expect(stdout).not.toMatch(/UNPROTECT_IGNORED|protect: false/);
  expect(await sentWithEntry(cloud, steps)).not.toContain('orders');
  expect(await sentWithEntry(cloud, steps)).toEqual(['orders']);
});

it('promises no such delete for a database with protect: true', async () => {
  const cloud = await applied();
  await applySteps(cloud, [instance(), database({ protect: true }), other('reports')]);
  declareOrNothing(cloud, [instance(), other('reports'), other('audit')]);
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}unprotect: ["${ORDERS}"]\n`);
  const { stdout } = await cloud.plan('--prune');
  expect(stdout).toContain('protect: false');
  expect(stdout).not.toMatch(/the next plan deletes it|creates no other of its kind/);
});
