import { expect, it } from 'vitest';
import { planSteps } from '../support/cloud/outcomes.ts';
import { google } from '../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../support/cloud/resources.ts';

it('an authoritative step whose loop is empty is named by plan and drift, and its playbook keeps its auth', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` })]);
  const input = { project_id: PROJECT.replace('projects/', ''), authoritative: 'roles', role: 'roles/editor' };
  const editors = google('editors', 'cloudresourcemanager.projects.iam.ensure_binding', {
    ...input,
    member: '{{ iter.one }}',
  });
  await planSteps(cloud, [{ ...editors, loop: { in: [], iterator: 'one' } }], '--no-prune');
  for (const words of [['plan', '--no-prune'], ['drift']]) {
    const { stdout, stderr } = await cloud.run([...words, 'playbook.yaml']);
    expect(stdout + stderr).toContain('COVERS_NOTHING');
    expect(stdout + stderr).not.toMatch(/Nothing to do|AUTH_REQUIRED/);
  }
});

it('a playbook whose only loop is empty keeps the auth and stack of that loop', async () => {
  const cloud = await openProject();
  const input = { name: `${PROJECT}/topics/{{ iter.one }}` };
  const write = (names: readonly string[]) => {
    const topics = google(
      'topics',
      'pubsub.topics.ensure',
      input,
      { ...cloud.defaults, stack: 'shop' },
      { loop: { in: names, iterator: 'one' } },
    );
    cloud.writeText(
      'playbook.yaml',
      JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, workflow: [topics] }),
    );
  };
  write(['orders']);
  await cloud.converge();
  write([]);
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain('1 in sync');
  expect((await cloud.run(['orphans', 'playbook.yaml'])).stdout).toContain('topics/orders');
  expect((await cloud.plan('--prune')).plan.summary.delete).toBe(1);
});
