import { expect, it } from 'vitest';
import { openStacks } from '../../support/cloud/stacks.ts';

const DATASET = 'projects/acme-dev/datasets/sales';
const OWNER = { role: 'OWNER', groupByEmail: 'data@acme.example' };
const ANN = { role: 'READER', userByEmail: 'ann@acme.example' };
const EVERYBODY = { role: 'READER', specialGroup: 'allAuthenticatedUsers' };

async function datasetWith(...access: readonly object[]) {
  const stacks = await openStacks();
  const api = { project_id: 'acme-dev', services: ['bigquery.googleapis.com'] };
  stacks.writeWorkflow([
    { step: 'api', action: 'google.serviceusage.services.enable', input: api },
    {
      step: 'sales',
      action: 'google.bigquery.datasets.ensure',
      input: { name: DATASET, location: 'EU', access: [OWNER, ANN] },
    },
  ]);
  stacks.cloud.writeText('infra.yaml', 'playbooks: [app.yaml]\nstacks: { dev: {} }\n');
  await stacks.confirmFlat('apply --stack dev');
  await stacks.cloud.outOfBand('PATCH', `/bigquery/v2/${DATASET}`, { access });
  return stacks;
}

it('names the danger of a grant that it writes into the playbook', async () => {
  const stacks = await datasetWith(OWNER, ANN, EVERYBODY);
  const { write } = await stacks.cloud.json('adopt --stack dev --write');
  expect(write.values).toMatchObject([{ left_alone: null, dangers: ['public-access'] }]);
});

it('removes no member whose successor it cannot write, so the next apply restores the grant', async () => {
  const stacks = await datasetWith(OWNER, { role: 'READER', groupByEmail: 'analysts@acme.example' });
  const before = stacks.cloud.readText('app.yaml');
  await stacks.confirmFlat('adopt --stack dev --write');
  expect(stacks.cloud.readText('app.yaml')).toBe(before);
  await stacks.confirmFlat('apply --stack dev');
  expect(await stacks.cloud.outOfBand('GET', `/bigquery/v2/${DATASET}`)).toMatchObject({ access: [OWNER, ANN] });
});

it('drift lists a public grant once, although it is a declared and an undeclared difference', async () => {
  const stacks = await datasetWith(OWNER, EVERYBODY);
  expect((await stacks.runFlat('drift --stack dev')).output).toContain('Public access (1)');
});
