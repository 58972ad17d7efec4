import { expect, test } from 'vitest';
import { openAny, P, status } from './support.ts';

test('a subscription expires after 31 days, unless its policy is empty', async () => {
  const pubsub = (await openAny())('pubsub', `v1/${P}`);
  expect((await pubsub('PUT subscriptions/a', {})).expirationPolicy).toEqual({ ttl: '2678400s' });
  expect((await pubsub('PUT subscriptions/b', { expirationPolicy: {} })).expirationPolicy).toEqual({});
});

test('a deny policy is written by an operation', async () => {
  const iam = (await openAny())('iam', 'v2/policies/cloudresourcemanager.googleapis.com%2Fprojects%2Facme-web');
  const { done, response } = await iam('POST denypolicies?policyId=d', { displayName: 'D' });
  expect(done).toBe(true);
  expect(await iam('GET denypolicies')).toEqual({ policies: [response] });
  expect(await iam('DELETE denypolicies/d')).toMatchObject({ done: true });
});

test("a project's default accounts can be read", async () => {
  const api = await openAny();
  const { defaultServiceAccount } = await api('compute', 'compute/v1')(`GET ${P}`);
  const accounts = api('iam', 'v1/projects/-/serviceAccounts');
  for (const email of [defaultServiceAccount, 'acme-web@appspot.gserviceaccount.com'])
    expect(await accounts(`GET ${email}`)).toMatchObject({ name: `${P}/serviceAccounts/${email}`, email });
  expect(await accounts('GET 1-compute@developer.gserviceaccount.com')).toEqual(status(403));
});

// Terraform stores a zero for a field that the response lacks, and an import would then declare that zero.
test.each([
  ['alloydb', 'clusters', {}, { clusterType: 'PRIMARY' }],
  ['bigqueryconnection', 'connections', { spark: {} }, { spark: { serviceAccountId: expect.stringContaining('@') } }],
  ['bigquerydatapolicy', 'dataPolicies', {}, { dataPolicyId: 'it' }],
  ['networkmanagement', 'vpcFlowLogsConfigs', {}, { flowSampling: 1 }],
  ['memorystore', 'instances', {}, { replicaCount: 0 }],
  ['redis', 'clusters', {}, { replicaCount: 0 }],
])('%s fills in fields of its %s', async (service, collection, sent, added) => {
  const api = (await openAny())(service, `v1/${P}/locations/us-west1`);
  await api(`POST ${collection}`, { name: 'it', ...sent });
  expect(await api(`GET ${collection}/it`)).toMatchObject(added);
});

test("a Kafka ACL's id has a slash", async () => {
  const kafka = (await openAny())('managedkafka', `v1/${P}/locations/us-west1`);
  await kafka('POST clusters?clusterId=main', {});
  const aclEntries = [{ principal: 'User:*' }];
  await kafka('POST clusters/main/acls?aclId=topic%2Forders', { aclEntries });
  const name = `${P}/locations/us-west1/clusters/main/acls/topic/orders`;
  expect(await kafka('GET clusters/main/acls/topic/orders')).toMatchObject({ name, aclEntries });
  expect(await kafka('DELETE clusters/main/acls/topic/orders')).toEqual({});
});
