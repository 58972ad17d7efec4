import { expect, test } from 'vitest';
import { expectExit, ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const DATASET = `projects/${project}/datasets/sales`;
const FULL_NAME = `//bigquery.googleapis.com/${DATASET}`;
const role = 'roles/bigquery.metadataViewer';
const MEMBERS = [
  ['projectOwners', `projectOwner:${project}`],
  ['projectWriters', `projectEditor:${project}`],
  ['projectReaders', `projectViewer:${project}`],
];

async function openDataset(grant: object, verb = 'ensure') {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG }] } });
  const write = (input: object) => {
    const steps = [
      google('sales', 'bigquery.datasets.ensure', { name: DATASET }),
      google('files', 'storage.buckets.ensure', { project, name: 'acme-files', location: 'US' }),
      google('grant', `iam.bindings.${verb}`, { role, ...input }),
    ];
    cloud.write({ defaults: { stack: 'data' }, steps });
  };
  write(grant);
  return { cloud, write };
}

test.each([FULL_NAME, '{{ steps.sales.resource }}'])('on %s, both spellings are one grant', async (name) => {
  const { cloud, write } = await openDataset({ resource: name, members: MEMBERS.map(([theirs]) => theirs) });
  await cloud.applied();
  const dataset = await cloud.outOfBand('GET', `/bigquery/v2/${DATASET}`, undefined, 'bigquery');
  const entries = MEMBERS.map(([specialGroup]) => ({ role, specialGroup }));
  expect(dataset).toMatchObject({ access: expect.arrayContaining(entries) });
  write({ resource: name, members: MEMBERS.map(([, ours]) => ours) });
  const { plan } = await cloud.plan('--prune');
  expect(plan.steps.map(({ change }) => change)).toEqual(Array(5).fill('none'));
});

test("a removal takes Terraform's name too", async () => {
  const { cloud } = await openDataset({ resource: FULL_NAME, member: 'projectReaders' }, 'delete');
  const { plan } = await cloud.plan('--offline');
  expect(plan.steps.find(({ address }) => address === 'grant')?.urn).toContain(`projectViewer:${project}`);
});

test('a bucket has no such member', async () => {
  const { cloud, write } = await openDataset({ resource: '{{ steps.files.resource }}', member: 'projectOwners' });
  expect((await cloud.plan()).plan.steps.find(({ address }) => address === 'grant')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'INVALID_VALUE', detail: expect.stringContaining('only on a BigQuery dataset') }],
  });
  write({ resource: 'gs://acme-files', member: 'projectOwners' });
  expectExit(await cloud.fail(['plan', 'playbook.yaml', '--offline']), 3);
});

test.each(MEMBERS)('an import brings %s over as %s', async (theirs, ours) => {
  const grant = resource('bigquery_dataset_iam_member.one', { project, dataset_id: 'sales', role, member: theirs });
  const { inputs, held } = await translate(state(grant));
  expect([inputs['one'], held]).toEqual([{ resource: FULL_NAME, role, member: ours }, []]);
});
