import { expect, test } from 'vitest';
import { google, grant, type Step } from '../../support/cloud/playbooks.ts';
import { openProject, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const topic = (tool = {}) => google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` }, tool);
const bucket = (tool = {}) =>
  google('files', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-logs', location: 'EU' }, tool);
const subscription = (more = {}) =>
  google('sub', 'pubsub.subscriptions.ensure', {
    name: `${PROJECT}/subscriptions/worker`,
    topic: `${PROJECT}/topics/orders`,
    ...more,
  });

/** The resources exist before the stack's first apply. */
async function withFound(steps: readonly Step[]) {
  const cloud = await openProject();
  cloud.declare(steps);
  await cloud.applied('--eventlog', 'other.jsonl');
  await cloud.applied();
  return cloud;
}

type Report = {
  readonly steps: readonly { readonly diagnostics: readonly { detail: string; hint: string | null }[] }[];
};
const saidIn = ({ steps }: Report) =>
  steps.flatMap(({ diagnostics }) => diagnostics.map(({ detail, hint }) => `${detail} ${hint}`)).join('\n');

test('the first hint for a bucket that is older than its stack names every guard, and the way to keep it', async () => {
  const cloud = await withFound([topic(), bucket()]);
  const guards = /unprotect.*--include-found.*only if it is empty/;
  expect(saidIn(await cloud.json('destroy playbook.yaml'))).toMatch(guards);
  cloud.declare([topic()]);
  const said = saidIn(await cloud.json('plan --prune'));
  expect(said).toMatch(guards);
  expect(said).toContain('To keep it unmanaged: infra forget');
  expect(saidIn(await cloud.json('plan --prune --include-found'))).not.toContain('pass --include-found');

  cloud.declare([topic(), bucket({ protect: false })]);
  await cloud.applied();
  cloud.declare([topic()]);
  expect(saidIn(await cloud.json('plan --prune'))).toContain('Not deleted: it existed before this stack.');
  expect((await cloud.applied('--prune', '--include-found')).summary.deleted).toBe(1);
});

test("the first hint for the stack's own bucket says that it must be empty", async () => {
  const cloud = await openProjectWith([topic({ protect: true }), bucket()]);
  const guards = /unprotect.*only if it is empty/;
  // The protected topic has no second guard, and so no warning.
  expect(saidIn(await cloud.json('destroy playbook.yaml')).split('\n')).toEqual([expect.stringMatching(guards)]);
  cloud.declare([topic({ protect: true })]);
  expect(saidIn(await cloud.json('plan --prune'))).toMatch(guards);
});

test('the hint for a protected resource names the declared resource that needs it', async () => {
  const cloud = await openProjectWith([topic({ protect: true }), subscription()]);
  cloud.declare([subscription()]);
  expect(saidIn(await cloud.json('plan --prune'))).toMatch(/protect: false.*It is also needed by \S+worker/);
});

test.each([
  ['alone', []],
  ['beside another', [google('spare', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/spare` })]],
])('the hint for a protected resource that is pruned %s names a job that mentions it', async (_, others) => {
  const app = google('app', 'cloudscheduler.jobs.ensure', {
    name: `${PROJECT}/locations/europe-west1/jobs/app`,
    schedule: '0 3 * * *',
    httpTarget: { uri: 'https://shop.acme.example/run', headers: { 'X-Topic': `${PROJECT}/topics/orders` } },
  });
  const cloud = await openProjectWith([topic({ protect: true }), app, ...others]);
  cloud.declare([app]);
  expect(saidIn(await cloud.json('plan --prune'))).toMatch(/It is also needed by \S+app\b.* End that use first\./);
});

test('an edit that needs a new resource names both flags for one that is older than its stack', async () => {
  const cloud = await withFound([topic(), subscription()]);
  cloud.declare([topic(), subscription({ enableMessageOrdering: true })]);
  expect(saidIn(await cloud.json('plan'))).toContain(
    'This change needs a new subscription, unless you keep the live value. It is older than this stack, so plan with --replace sub --include-found.',
  );
});

test.each([
  ['dev', 2],
  ['prod', 1],
])("the guide's disposable dev: a prune of a bucket and a role in %s deletes %i", async (stack, deleted) => {
  const defaults = { stack, protect: "{{ false if infra.stack == 'dev' else omit }}" };
  const role = grant('ann', { project_id: 'acme-logs', role: 'roles/viewer', member: 'user:ann@acme.example' });
  const cloud = await openProject();
  cloud.declare([topic(), bucket(), role], defaults);
  await cloud.applied('--stack', stack);
  cloud.declare([topic()], defaults);
  expect((await cloud.converge('--stack', stack, '--prune')).report.summary.deleted).toBe(deleted);
});

test('the hint for a dataset with deleteContents says that its contents go too', async () => {
  const input = { name: `${PROJECT}/datasets/sales`, location: 'EU' };
  const dataset = google('sales', 'bigquery.datasets.ensure', input, { options: { deleteContents: true } });
  const cloud = await openProjectWith([topic(), dataset]);
  const ofDestroy = saidIn(await cloud.json('destroy playbook.yaml'));
  cloud.declare([topic()]);
  for (const said of [ofDestroy, saidIn(await cloud.json('plan --prune'))]) {
    expect(said).toContain('also delete all its contents');
    expect(said).not.toContain('only if it is empty');
  }
});
