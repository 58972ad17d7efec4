import { expect, test } from 'vitest';
import { openNeeds, topicNamed, writeBase } from '../../support/scenes/needs.ts';
import { labelled, nameOf, SHARED, sources, TOPICS } from '../../support/scenes/result-sources.ts';

test('each grant of a list has the source of its own member', async () => {
  const stacks = await openNeeds();
  const member = (step: string) => `group:{{ steps.${step}.resource.name | replace('/', '-') }}@acme.example`;
  writeBase(stacks, { red: member('red'), blue: member('blue') }, TOPICS);
  const members = [`{{ ${SHARED}.red }}`, `{{ ${SHARED}.blue }}`];
  const input = { project_id: 'acme-dev', role: 'roles/viewer', members };
  stacks.writeWorkflow([{ step: 'grant', action: 'google.cloudresourcemanager.projects.iam.ensure_binding', input }]);
  for (const stack of ['base', 'app']) await stacks.confirmFlat(`apply --stack ${stack}`);
  expect(Object.values(sources(stacks)).sort()).toEqual(['blue', 'red']);
});

test('each step that reads a map of the workload depends on the step whose result it takes', async () => {
  const stacks = await openNeeds();
  writeBase(stacks, { red: nameOf('red'), blue: nameOf('blue') }, TOPICS);
  const readers = ['first', 'second'].map((step) => topicNamed(step, step, { labels: '{{ workload.labels }}' }));
  stacks.writeWorkflow(readers, { workload: labelled(`${SHARED}.blue`) });
  // An unknown output would carry the dependency itself.
  await stacks.confirmFlat('apply --stack base');
  const digests: string[] = [];
  for (const steps of [readers, readers.toReversed()]) {
    stacks.writeWorkflow(steps, { workload: labelled(`${SHARED}.blue`) });
    const plan = await stacks.cloud.report('plan --all');
    for (const address of ['app:first', 'app:second'])
      expect(plan.steps).toContainEqual(expect.objectContaining({ address, depends_on: ['base:blue'] }));
    digests.push(plan.digest);
  }
  expect(digests[1]).toBe(digests[0]);
});
