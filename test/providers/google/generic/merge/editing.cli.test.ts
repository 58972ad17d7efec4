import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';

const TOPIC = `${PROJECT}/topics/audit`;
const topic = (fields = {}) => [google('it', 'pubsub.topics.ensure', { name: TOPIC, ...fields })];
const declareWithTwoPolls = (cloud: Cloud, steps: ReturnType<typeof topic>) =>
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1, max_attempts: 2 } } });
const plan = (cloud: Cloud, ...flags: string[]) => cloud.run(['plan', 'playbook.yaml', ...flags]);

/** Applies the playbook. Every read after the one of the apply's own plan gets this answer. */
async function applyAnswered(cloud: Cloud, fields: object, ...flags: string[]) {
  const { digest } = (await cloud.plan(...flags)).plan;
  const action = { kind: 'respond', status: 200, body: { name: TOPIC, ...fields } } as const;
  cloud.emulator.addFault({ method: 'GET', path: TOPIC, nth: 2, times: 100, action });
  return await cloud.apply(digest, ...flags);
}

it('names a dropped field in every plan and drift, until a prune clears it', async () => {
  const cloud = await openProject();
  await applySteps(cloud, topic({ messageRetentionDuration: '900s' }));
  await applySteps(cloud, topic());
  await applySteps(cloud, topic({ labels: { a: 'b' } }));
  const dropped = [{ path: 'messageRetentionDuration', actual: '900s' }];
  expect(JSON.parse((await plan(cloud, '--format', 'json')).stdout).steps[0].dropped).toEqual(dropped);
  expect(JSON.parse((await cloud.drift('--format', 'json')).stdout).resources[0].dropped).toEqual(dropped);
  for (const ended of [await plan(cloud, '--detailed-exitcode'), await cloud.drift()]) {
    expectExit(ended, 0);
    expect(ended.stdout).toMatch(/messageRetentionDuration left the\s+playbook[\s\S]*900s/);
  }
  const pruned = await cloud.converge('--prune');
  expectExit(pruned, 0);
  expect(stepAt(pruned.report, 'it').diff).toEqual({ messageRetentionDuration: { desired: null, actual: '900s' } });
  expect((await plan(cloud, '--prune', '--format', 'json')).stdout).not.toContain('900s');
});

it('accepts the default that Google gives a pruned field', async () => {
  const cloud = await openProject();
  await applySteps(cloud, topic({ messageRetentionDuration: '900s' }));
  declareWithTwoPolls(cloud, topic());
  expectExit(await applyAnswered(cloud, { messageRetentionDuration: '600s' }, '--prune'), 0);
  expectExit(await plan(cloud, '--prune', '--detailed-exitcode'), 0);
});

it('accepts a pruned string that was the default, and warns', async () => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', '/_emulator/knobs', { strictWorkloads: true });
  const service = (limits: object) => [
    google('it', 'run.services.ensure', {
      name: `${PROJECT}/locations/europe-west1/services/web`,
      template: { containers: [{ name: 'app', image: 'gcr.io/acme/web:1', resources: { limits } }] },
    }),
  ];
  await applySteps(cloud, service({ cpu: '2', memory: '512Mi' }));
  declareWithTwoPolls(cloud, service({ cpu: '2' }));
  cloud.resetRequests();
  const pruned = await cloud.converge('--prune');
  expectExit(pruned, 0);
  expect(cloud.writes).toHaveLength(1);
  expect(stepAt(pruned.report, 'it').diagnostics).toContainEqual(
    expect.objectContaining({ code: 'VALUE_NOT_KEPT', detail: expect.stringContaining('limits.memory was cleared') }),
  );
  expectExit(await plan(cloud, '--prune', '--detailed-exitcode'), 0);
});

it('takes no removed label for a default, and names the value that differs', async () => {
  const cloud = await openProject();
  await applySteps(cloud, topic({ labels: { a: 'b', c: 'd' } }));
  declareWithTwoPolls(cloud, topic({ labels: { a: 'b' } }));
  const { report } = await applyAnswered(cloud, { labels: { a: 'b', c: 'd' } });
  expect(stepAt(report, 'it')).toMatchObject({
    outcome: 'failed',
    diagnostics: [
      { code: 'VALUE_NOT_KEPT', detail: expect.stringContaining('labels.c (d in place of none)') },
      { code: 'PARTLY_DONE' },
    ],
  });
});

it.each([
  ['a revert', {}, ['--revert']],
  ['a step that begins to declare it', { messageRetentionDuration: '700s' }, []],
])("marks %s over somebody's value as an outside change", async (_, fields, flags) => {
  const cloud = await openProject();
  await applySteps(cloud, topic());
  const edit = { topic: { messageRetentionDuration: '900s' }, updateMask: 'messageRetentionDuration' };
  await cloud.outOfBand('PATCH', `/v1/${TOPIC}`, edit, 'pubsub');
  declareWithTwoPolls(cloud, topic(fields));
  const [step] = JSON.parse((await plan(cloud, '--format', 'json', ...flags)).stdout).steps;
  expect(step.danger_details).toContainEqual(
    expect.objectContaining({ name: 'outside-change', path: 'messageRetentionDuration' }),
  );
});

it('takes the first declaration of a billing account for no outside change, but an edit by hand since', async () => {
  const [first, second] = ['0A1B2C-3D4E5F-6A7B8C', '1A1B2C-3D4E5F-6A7B8C'];
  const billingAccounts = [first, second].map((id) => ({ id, parent: ORG }));
  const projects = [{ projectId: 'acme-logs', parent: ORG, billingAccountName: `billingAccounts/${first}` }];
  const cloud = await openCloudInside({ seed: { billingAccounts, projects } });
  const link = google('it', 'cloudbilling.projects.link', { project_id: 'acme-logs', billing_account: second });
  expect(stepAt((await applySteps(cloud, [link])).plan, 'it')).toMatchObject({ change: 'update', dangers: [] });
  const byHand = { billingAccountName: `billingAccounts/${first}` };
  await cloud.outOfBand('PUT', `/v1/${PROJECT}/billingInfo`, byHand, 'cloudbilling');
  expect(stepAt((await cloud.plan()).plan, 'it').dangers).toEqual(['outside-change']);
});

it('tells a cleared field once, and names no --prune, under dropped_fields: clear', async () => {
  const cloud = await openProject();
  const [clear, storage] = [{ dropped_fields: 'clear' }, { allowedPersistenceRegions: ['europe-west1'] }];
  await applySteps(cloud, topic({ kmsKeyName: 'key', messageStoragePolicy: storage }));
  await applySteps(cloud, topic());
  cloud.write({ steps: topic(), defaults: { stack: 'prod', ...clear } });
  const [planned, drifted] = [(await plan(cloud)).stdout, (await cloud.drift()).stdout];
  expect(planned.match(/messageStoragePolicy/g)).toHaveLength(1);
  expect(planned).toMatch(/kmsKeyName left the\s+playbook/);
  expect(drifted.replace(/\s+/g, ' ')).toContain('The next apply clears it.');
  expect(planned + drifted).not.toContain('--prune');
});

it("learns Google's spelling of a text, and warns once", async () => {
  const cloud = await openProject();
  declareWithTwoPolls(cloud, topic({ kmsKeyName: 'Key' }));
  const { report } = await applyAnswered(cloud, { kmsKeyName: 'key' });
  expect(stepAt(report, 'it')).toMatchObject({ outcome: 'changed', diagnostics: [{ code: 'SPELLING_LEARNED' }] });
  for (const ended of [await plan(cloud, '--detailed-exitcode', '-v'), await cloud.drift('-v')]) {
    expectExit(ended, 0);
    expect(ended.stdout).toMatch(/Google normalises Key to key[\s\S]*1 normalised value/);
  }
  declareWithTwoPolls(cloud, topic({ kmsKeyName: 'other' }));
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe('update');
});

const withOldKey = rewinding(async () => {
  const cloud = await openProject();
  await applySteps(cloud, topic({ kmsKeyName: 'old' }));
  return cloud;
});

it.each([
  ['the old value', { kmsKeyName: 'new' }, { kmsKeyName: 'old' }],
  ['a longer name', { kmsKeyName: 'new' }, { kmsKeyName: 'new-2' }],
  ['an absent answer', { kmsKeyName: 'new' }, {}],
  ['a duration', { messageRetentionDuration: '900s' }, { messageRetentionDuration: '600s' }],
])('does not learn %s', async (_, declared, answered) => {
  const cloud = await withOldKey();
  declareWithTwoPolls(cloud, topic(declared));
  const { report } = await applyAnswered(cloud, answered);
  expect(codesOf(stepAt(report, 'it').diagnostics)).toContain('VALUE_NOT_KEPT');
});

it('prints one line for a changed image, and the changed lines of a long text', async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/locations/europe-west1/services/web`;
  const fields = (image: string) => ({
    description: `one\n${image}\nthree\n`,
    template: { containers: [{ name: 'app', image, args: ['serve'] }] },
  });
  const service = (image: string) => [google('it', 'run.services.ensure', { name, ...fields(image) })];
  await applySteps(cloud, service('a'));
  declareWithTwoPolls(cloud, service('b'));
  const planned = await plan(cloud);
  expect(Object.keys(stepAt((await cloud.plan()).plan, 'it').diff)).toEqual(['description', 'template']);
  await fetch(`${cloud.emulator.url}/v2/${name}`, {
    method: 'PATCH',
    headers: { authorization: 'Bearer pipeline', 'x-forwarded-host': 'run.googleapis.com' },
    body: JSON.stringify(fields('b')),
  });
  for (const { stdout } of [planned, await cloud.drift()]) {
    expect(stdout).toMatch(/description:\n +- 2 \| a\n +\+ 2 \| b\n +template.containers\[app\].image: a → b\n/);
    expect(stdout).not.toMatch(/serve|three/);
  }
});
