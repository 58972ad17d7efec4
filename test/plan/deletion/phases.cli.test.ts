import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { declareAfresh, deletes, topic, topicUrn } from '../../support/scenes/users-of-topics.ts';

it('holds all removals in the plan while a step is blocked, until that step only reports', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('old'), topic('older'), topic('broken')]);
  const drop = google('drop', 'pubsub.topics.delete', { name: `${PROJECT}/topics/older` });
  cloud.deny('/topics/broken');
  declareAfresh(cloud, [topic('broken'), drop]);
  const { report } = await cloud.converge('--prune');
  for (const address of [topicUrn('old'), 'drop'])
    expect(stepAt(report, address)).toMatchObject({
      outcome: 'held',
      held: 'broken is blocked',
      diagnostics: [{ hint: expect.stringMatching(`--target ${address}.*reconcile: report`) }],
    });
  expect(cloud.writes).toEqual([]);

  declareAfresh(cloud, [topic('broken', { reconcile: 'report' }), drop]);
  await cloud.converge('--prune');
  expect(deletes(cloud)).toEqual(['older', 'old']);
});

it('takes a dataset with an access list for no revocation, and keeps it while a step is blocked', async () => {
  const cloud = await openProject();
  const input = { name: `${PROJECT}/datasets/sales`, access: [{ role: 'OWNER', userByEmail: 'ann@acme.example' }] };
  await applySteps(cloud, [google('sales', 'bigquery.datasets.ensure', input, { protect: false }), topic('broken')]);
  cloud.deny('/topics/broken');
  declareAfresh(cloud, [topic('broken')]);
  await cloud.converge('--prune');
  expect(cloud.writes).toEqual([]);
});

it('sends a delete first only if the step that depends on it writes', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('first'), topic('last'), topic('same')]);
  const drop = (id: string) => google(id, 'pubsub.topics.delete', { name: `${PROJECT}/topics/${id}` });
  declareAfresh(cloud, [
    drop('first'),
    drop('last'),
    { ...topic('new'), depends_on: ['first'] },
    { ...topic('same'), depends_on: ['last'] },
  ]);
  await cloud.applied();
  expect(cloud.writes.map((one) => one.split('/').at(-1))).toEqual(['first', 'new', 'last']);
});
