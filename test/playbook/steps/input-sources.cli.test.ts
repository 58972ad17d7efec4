import { expect, test } from 'vitest';
import { openNeeds, writeBase } from '../../support/scenes/needs.ts';
import { SHARED, sources, TOPICS } from '../../support/scenes/result-sources.ts';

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
