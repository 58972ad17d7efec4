import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { destroyAll, openProjectWith, PROJECT } from '../../../support/cloud/resources.ts';
import { findings, policy, setPolicies } from '../../../support/scenes/policies.ts';

const STEPS = [
  google('queue', 'cloudtasks.queues.ensure', { name: `${PROJECT}/locations/europe-west1/queues/mail` }),
  google('plain', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/plain` }),
  google('retaining', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/audit` }),
  google('reader', 'pubsub.subscriptions.ensure', { name: `${PROJECT}/subscriptions/reader`, topic: 'plain' }),
];

it('shows the delete of waiting or retained messages as a loss, by the live topic, and protects none', async () => {
  const cloud = await openProjectWith(STEPS);
  const edit = { topic: { messageRetentionDuration: '86400s' }, updateMask: 'messageRetentionDuration' };
  await cloud.outOfBand('PATCH', `/v1/${PROJECT}/topics/audit`, edit, 'pubsub');
  const plan = await cloud.json('destroy playbook.yaml');
  const dangers = ['queue', 'plain', 'retaining', 'reader'].map(
    (address) => stepAt<{ address: string; dangers: string[] }>(plan, address).dangers,
  );
  expect(dangers).toEqual([['data-loss'], ['deletion'], ['data-loss'], ['data-loss']]);
  const text = (await cloud.run(['destroy', 'playbook.yaml'])).stdout.replace(/\s+/g, ' ');
  for (const loss of ['its waiting tasks', 'the messages that it retains', 'the messages that it has not delivered'])
    expect(text).toContain(`Deleting it also deletes ${loss}.`);
  expect((await destroyAll(cloud)).code).toBe(0);
  expect((await cloud.plan()).plan.steps.map(({ change }) => change)).toEqual(STEPS.map(() => 'create'));
});

it("shows a workflow's delete as the loss of its executions", async () => {
  const name = `${PROJECT}/locations/europe-west1/workflows/refunds`;
  const cloud = await openProjectWith([
    google('it', 'workflows.workflows.ensure', { name, sourceContents: 'main: {}' }),
  ]);
  const { steps } = await cloud.json('destroy playbook.yaml');
  expect(steps[0].danger_details).toMatchObject([{ name: 'data-loss', text: expect.stringContaining('executions') }]);
});

it("refuses a queue's delete and a new TTL by the guide's policy, and lets a TTL be removed", async () => {
  const guide = readFileSync(new URL('../../../../docs/guides/policies.md', import.meta.url), 'utf8');
  const [, methods = '', condition = ''] =
    /No data is deleted\.\n.*\nmethodTypes: \[(.*)\]\ncondition: "(.*)"/.exec(guide) ?? [];
  const name = `${PROJECT}/databases/main`;
  const database = google('db', 'firestore.databases.ensure', { name, locationId: 'eur3', type: 'FIRESTORE_NATIVE' });
  const ttl = (step: string, ttlConfig: object | null) =>
    google(step, 'firestore.databases.collectionGroups.fields.ensure', {
      name: `${name}/collectionGroups/${step}/fields/time`,
      ttlConfig,
    });
  const cloud = await openProjectWith([...STEPS.slice(0, 2), database, ttl('carts', {})]);
  cloud.declare([database, ttl('carts', null), ttl('orders', {})]);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout.replace(/\s+/g, ' ')).toContain('deletes each document whose time has passed');
  setPolicies(cloud, [policy('keep', '*', condition, { methodTypes: methods.split(', ') })]);
  const { plan } = await cloud.plan('--prune');
  expect(findings(plan)).toEqual([expect.stringMatching(/queues\/mail VIOLATED keep$/), 'orders VIOLATED keep']);
  expect(stepAt(plan, 'carts')).toMatchObject({ change: 'update', dangers: [] });
});

it('reports a TTL that somebody has turned on as dangerous drift', async () => {
  const name = `${PROJECT}/databases/main`;
  const field = `${name}/collectionGroups/orders/fields/time`;
  const cloud = await openProjectWith([
    google('db', 'firestore.databases.ensure', { name, locationId: 'eur3', type: 'FIRESTORE_NATIVE' }),
    google('field', 'firestore.databases.collectionGroups.fields.ensure', {
      name: field,
      indexConfig: { indexes: [{ queryScope: 'COLLECTION', fields: [{ fieldPath: 'time', order: 'ASCENDING' }] }] },
    }),
  ]);
  await cloud.outOfBand('PATCH', `/v1/${field}?updateMask=ttlConfig`, { ttlConfig: {} }, 'firestore');
  const { code, stdout } = await cloud.drift();
  expect(stdout.replace(/\s+/g, ' ')).toContain('ttlConfig: (not set) → {} (not declared; dangerous: data-expiry)');
  expect(code).toBe(2);
});
