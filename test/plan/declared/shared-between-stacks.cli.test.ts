import { expect, test } from 'vitest';
import { ended } from '../../support/ci/pull.ts';
import { OF_ORG, openOrgAndApp, owned } from '../../support/scenes/org-and-app.ts';
import { changes, FOLDER, factsOf, OUTPUTS, openOrganisation, topic } from '../../support/scenes/several-stacks.ts';

const API = {
  step: 'api',
  action: 'google.serviceusage.services.enable',
  input: { project_id: 'acme-dev', service: 'dns.googleapis.com' },
};
const GRANT = {
  step: 'grant',
  action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
  input: { project_id: 'acme-dev', role: 'roles/viewer', member: 'user:ann@acme.example' },
};

test('stacks share an API, a grant and a topic as they would alone', async () => {
  const app = [API, GRANT, { ...OF_ORG, step: 'shared' }];
  const [together, alone] = [await openOrganisation(app), await openOrganisation(app)];
  for (const { cloud } of [together, alone]) cloud.letStacksShare();
  await together.confirmFlat('apply --all');
  for (const stack of ['org', 'dev', 'prod']) await alone.confirmFlat(`apply --stack ${stack}`);
  expect(factsOf(together)).toEqual(factsOf(alone));
  for (const selection of ['--all', '--stack dev', '--stack prod'])
    expect(await together.runFlat(`plan ${selection} --detailed-exitcode`)).toMatchObject({ code: 0 });
  await together.confirmFlat('destroy --all');
  expect(await owned(together)).toEqual([]);
});

test('a shared grant is removed when its last stack gives it up', async () => {
  const stacks = await openOrgAndApp([GRANT, topic('events')], [FOLDER, GRANT]);
  const urn = (await owned(stacks)).find((one) => one.includes('viewer')) ?? '';
  stacks.writeWorkflow([topic('events')]);
  await stacks.confirmFlat('apply --all --prune');
  expect(stacks.cloud.requests.filter((request) => request.includes('setIamPolicy'))).toEqual([]);
  for (const stack of ['dev', 'prod'])
    expect((await stacks.cloud.json(`plan --stack ${stack}`)).undeclared).toEqual([]);

  stacks.writeWorkflow([GRANT, topic('events')]);
  await stacks.confirmFlat('apply --all');
  stacks.writeWorkflow([topic('events')]);
  stacks.writeWorkflow([FOLDER], OUTPUTS, 'org.yaml');
  expect(changes(await stacks.cloud.json('plan --all --prune'))).toEqual({ [urn]: 'delete' });
  await stacks.confirmFlat('apply --all --prune');
  expect(await owned(stacks)).not.toContain(urn);
});

test('two stacks that want different values for one resource are refused', async () => {
  const stacks = await openOrganisation([
    { ...OF_ORG, input: { ...OF_ORG.input, labels: { of: '{{ infra.stack }}' } } },
  ]);
  stacks.cloud.letStacksShare();
  expect(await stacks.runFlat('plan --all')).toMatchObject(ended(3, 'DUPLICATE_URN'));
});
