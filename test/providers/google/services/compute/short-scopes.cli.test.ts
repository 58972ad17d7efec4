import { expect, test } from 'vitest';
import { openCloudInside } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';

const AUTH = 'https://www.googleapis.com/auth';
const scopes = ['cloud-platform', 'storage-ro', `${AUTH}/drive`];
const machine = { machineType: 'e2-medium', serviceAccounts: [{ email: 'default', scopes }], tags: { items: ['sql'] } };
const config = { oauthScopes: scopes };
const CLUSTER = `${PROJECT}/locations/europe-west1/clusters/apps`;

test.each([
  ['compute.instances', { name: `${PROJECT}/zones/europe-west1-b/instances/web`, ...machine }],
  ['compute.instanceTemplates', { name: `${PROJECT}/global/instanceTemplates/web`, properties: machine }],
  ['container.clusters', { name: CLUSTER, nodePools: [{ name: 'main', initialNodeCount: 1, config }] }],
  ['container.clusters.nodePools', { name: `${CLUSTER}/nodePools/main`, config }],
])("%s warns of gcloud's short names of scopes, and says what Google takes", async (kind, input) => {
  const cloud = await openCloudInside();
  cloud.write({ steps: [google('it', `${kind}.ensure`, input)] });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  expect(code, stdout).toBe(0);
  expect([...stdout.matchAll(/hint: Write (\S+)/g)].map(([, full]) => full).sort()).toEqual([
    `${AUTH}/cloud-platform`,
    `${AUTH}/devstorage.read_only`,
  ]);
});
