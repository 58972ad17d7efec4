import { afterEach, expect, test, vi } from 'vitest';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { openStacks } from '../../support/cloud/stacks.ts';
import { FOLDER } from '../../support/scenes/several-stacks.ts';

afterEach(() => vi.restoreAllMocks());

const PROJECT = 'acme-far';
const ensure = (step: string, kind: string, input: object) => ({ step, action: `google.${kind}.ensure`, input });
const topic = (id: string, labels = {}) =>
  ensure('own', 'pubsub.topics', { name: `projects/${PROJECT}/topics/${id}`, labels });
const FIRST = `projects/${PROJECT}/topics/first`;

/** Each stack needs the one before it. The later ones use the first ones by their names alone. */
const CHAIN = [
  [
    { ...FOLDER, step: 'own' },
    ensure('project', 'cloudresourcemanager.projects', {
      project_id: PROJECT,
      parent: '{{ steps.own.resource.name }}',
    }),
    {
      step: 'apis',
      action: 'google.serviceusage.services.enable',
      input: { project_id: PROJECT, services: ['pubsub.googleapis.com'] },
    },
  ],
  [topic('first')],
  [topic('second', { after: '{{ needs.before.outputs.name | length }}' })],
  [ensure('own', 'pubsub.subscriptions', { name: `projects/${PROJECT}/subscriptions/all`, topic: FIRST })],
  [{ step: 'own', action: 'google.pubsub.topics.describe', input: { name: FIRST } }],
  [topic('last', { after: '{{ needs.before.outputs.name | length }}' })],
];

test('a chain gets the plan and the reads that it would get if each level linked all earlier steps', async () => {
  const stacks = await openStacks();
  const entries = CHAIN.map((steps, level) => {
    stacks.writeWorkflow(steps, { outputs: { name: '{{ steps.own.resource.name }}' } }, `s${level}.yaml`);
    return [`s${level}`, { playbooks: [`s${level}.yaml`], ...(level > 0 && { needs: { before: `s${level - 1}` } }) }];
  });
  stacks.cloud.writeText('infra.yaml', JSON.stringify({ stacks: Object.fromEntries(entries) }));
  const planned = async () => {
    stacks.cloud.resetRequests();
    return { plan: await stacks.cloud.json('plan --all'), reads: stacks.cloud.requests.toSorted() };
  };
  const compared = async () => {
    const narrow = await planned();
    const spy = vi.spyOn(googleCatalogue, 'bearingOf').mockReturnValue(null);
    expect(narrow).toEqual(await planned());
    spy.mockRestore();
    return narrow.plan;
  };

  expect(await compared()).toMatchObject({ summary: { create: 7, blocked: 0 }, deferred: [] });
  await stacks.confirmFlat('apply --all');
  expect(await compared()).toMatchObject({ summary: { none: 7, blocked: 0 }, deferred: [] });
});
