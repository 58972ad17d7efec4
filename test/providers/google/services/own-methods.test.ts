import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';
import { applied, merging } from '../support/merging.ts';

/** Applies a step and then its edit, each to a clean plan, and gives the edit's writes. */
async function writesOfEdit(kind: string, input: JsonObject, edit: JsonObject) {
  const cloud = await openProject();
  await applySteps(cloud, [google('it', `${kind}.ensure`, input)]);
  return (await applySteps(cloud, [google('it', `${kind}.ensure`, { ...input, ...edit })])).writes;
}

it("commits a revision of a schema's definition", async () => {
  const schema = { name: `${PROJECT}/schemas/orders`, type: 'AVRO' };
  expect(await writesOfEdit('pubsub.schemas', { ...schema, definition: 'one' }, { definition: 'two' })).toMatchObject([
    { method: 'POST', path: `/v1/${schema.name}:commit`, body: { schema: { ...schema, definition: 'two' } } },
  ]);
});

it('resizes a reservation', async () => {
  const input = { name: `${PROJECT}/zones/europe-west1-b/reservations/batch`, specificReservation: { count: '1' } };
  expect(await writesOfEdit('compute.reservations', input, { specificReservation: { count: '3' } })).toMatchObject([
    { path: `/compute/v1/${input.name}/resize`, body: { specificSkuCount: '3' } },
  ]);
});

it('creates a metric descriptor again, once for all of its edits', async () => {
  const type = 'custom.googleapis.com/orders';
  const input = { name: `${PROJECT}/metricDescriptors/${type}`, metricKind: 'GAUGE', unit: '1', description: 'a' };
  expect(await writesOfEdit('monitoring.metricDescriptors', input, { unit: 's', description: 'b' })).toMatchObject([
    { path: `/v3/${PROJECT}/metricDescriptors`, body: { type, metricKind: 'GAUGE', unit: 's', description: 'b' } },
  ]);
});

it('leaves a metric descriptor that somebody has made since the plan, although Google would overwrite it', async () => {
  const cloud = await openProject();
  const type = 'custom.googleapis.com/orders';
  const input = { name: `${PROJECT}/metricDescriptors/${type}`, metricKind: 'GAUGE', description: 'ours' };
  cloud.write({ steps: [google('it', 'monitoring.metricDescriptors.ensure', input)] });
  const { plan } = await cloud.plan();
  const theirs = { type, metricKind: 'GAUGE', description: 'theirs' };
  await cloud.outOfBand('POST', `/v3/${PROJECT}/metricDescriptors`, theirs, 'monitoring');
  // `apply` plans again, and that read comes before the other create.
  const absent = { kind: 'respond', status: 404, body: { error: { code: 404, status: 'NOT_FOUND' } } } as const;
  cloud.emulator.addFault({ method: 'GET', path: 'metricDescriptors', nth: 1, action: absent });
  cloud.resetRequests();
  const { report } = await cloud.apply(plan.digest);
  expect(report.steps).toMatchObject([{ outcome: 'failed', diagnostics: [{ code: 'ALREADY_EXISTS' }] }]);
  expect(cloud.emulator.requests.filter(({ method }) => method !== 'GET')).toEqual([]);
});

it("adds a member's roles, removes others, and changes an expiry, each in a request", async () => {
  const member = (expireTime: string) => ({ name: 'MEMBER', expiryDetail: { expireTime } });
  const live = { roles: [member('2200-01-01T00:00:00Z'), { name: 'OWNER' }] };
  const declared = { roles: [member('2300-01-01T00:00:00Z'), { name: 'MANAGER' }] };
  const { sent } = await merging('cloudidentity.groups.memberships', declared, live, applied(live));
  expect(sent).toMatchObject([
    {
      path: 'v1/groups/p/memberships/p:modifyMembershipRoles',
      body: { addRoles: [{ name: 'MANAGER' }], removeRoles: [] },
    },
    { body: { addRoles: [], removeRoles: ['OWNER'] } },
    { body: { updateRolesParams: [{ membershipRole: declared.roles[0] }] } },
  ]);
});

it('moves a global forwarding rule to the managed load balancer', async () => {
  const input = { name: `${PROJECT}/global/forwardingRules/https`, loadBalancingScheme: 'EXTERNAL' };
  const edit = { loadBalancingScheme: 'EXTERNAL_MANAGED' };
  expect(await writesOfEdit('compute.forwardingRules', input, edit)).toMatchObject([{ method: 'PATCH', body: edit }]);
});

it.each([
  ['a regional rule', { region: 'europe-west1' }, 'EXTERNAL_MANAGED'],
  ['an internal scheme', {}, 'INTERNAL_MANAGED'],
])('blocks that move for %s', async (_, place, loadBalancingScheme) => {
  const live = { ...place, loadBalancingScheme: 'EXTERNAL' };
  const { seen } = await merging('compute.forwardingRules', { loadBalancingScheme }, live);
  expect(seen.change.fixed).toEqual(['loadBalancingScheme']);
});

it('keeps the target of a Private Service Connect endpoint', async () => {
  const target = (id: string) => ({ target: `${PROJECT}/regions/europe-west1/serviceAttachments/${id}` });
  const { seen } = await merging('compute.forwardingRules', target('new'), target('old'));
  expect(seen.change.fixed).toEqual(['target']);
});

it.each([
  ['INTERNAL', true, 0],
  ['INTERNAL_MANAGED', true, 1],
  ['INTERNAL_MANAGED', null, 1],
])('changes global access in place only without a proxy: %s to %s', async (scheme, allowGlobalAccess, refusals) => {
  const live = { loadBalancingScheme: scheme, allowGlobalAccess: !allowGlobalAccess };
  const { seen } = await merging('compute.forwardingRules', { allowGlobalAccess }, live);
  expect(seen.change.refusals).toHaveLength(refusals);
});

it.each([
  [false, 0],
  [true, 1],
])('changes the additive DNS scope of a cluster only without Autopilot: %s', async (enabled, refusals) => {
  const networkConfig = { dnsConfig: { additiveVpcScopeDnsDomain: 'gke.acme.example' } };
  const { seen } = await merging('container.clusters', { networkConfig }, { autopilot: { enabled } });
  expect(seen.change.refusals).toHaveLength(refusals);
});

it("changes the description of a log metric's label, and not the type of its values", async () => {
  const metric = (valueType: string, description: string) => ({
    metricDescriptor: { valueType, labels: [{ key: 'zone', description }] },
  });
  const { seen } = await merging('logging.metrics', metric('DISTRIBUTION', 'new'), metric('INT64', 'old'));
  expect(seen.change.fixed).toEqual(['metricDescriptor.valueType']);
});

it.each([
  [{}, ['timePartitioning.type']],
  [{ timePartitioning: { type: 'HOUR' } }, []],
])('partitions no table that exists: %j', async (live, fixed) => {
  const { seen } = await merging('bigquery.datasets.tables', { timePartitioning: { type: 'DAY' } }, live);
  expect(seen.change.fixed).toEqual(fixed);
});

describe('the patch of a firewall policy rule names what it clears', () => {
  const policy = { name: `${PROJECT}/global/firewallPolicies/base` };
  const rule = { action: 'deny', disabled: true, description: 'old', match: { srcIpRanges: ['10.0.0.0/8'] } };
  const edit = { disabled: null, description: null, match: { srcIpRanges: null, srcFqdns: ['acme.example'] } };
  const body = { disabled: false, description: null, match: { srcIpRanges: [], srcFqdns: ['acme.example'] } };

  it('in the step of the policy', async () => {
    const rules = (fields: JsonObject) => ({ rules: [{ priority: 10, ...rule, ...fields }] });
    expect(await writesOfEdit('compute.firewallPolicies', { ...policy, ...rules({}) }, rules(edit))).toMatchObject([
      { body },
    ]);
  });

  it('in a step of its own', async () => {
    const cloud = await openProject();
    const steps = (fields: JsonObject) => [
      google('policy', 'compute.firewallPolicies.ensure', policy),
      google('rule', 'compute.firewallPolicies.rules.ensure', { name: `${policy.name}/rules/10`, ...rule, ...fields }),
    ];
    await applySteps(cloud, steps({}));
    expect((await applySteps(cloud, steps(edit))).writes).toMatchObject([{ body }]);
  });
});

it("prints no workforce provider's client secret, and sends it", async () => {
  const name = 'locations/global/workforcePools/staff/providers/okta';
  const oidc = { issuerUri: 'https://acme.example', clientSecret: { value: { plainText: 'made-up-value' } } };
  const step = google('okta', 'iam.workforcePools.providers.ensure', { name, oidc });
  const { plan, writes } = await applySteps(await openProject(), [step]);
  expect(writes).toMatchObject([{ body: { oidc } }]);
  expect(JSON.stringify(plan)).not.toContain('made-up-value');
});

it('creates an instance group with its network, which Google calls output only', async () => {
  const input = {
    name: `${PROJECT}/zones/europe-west1-b/instanceGroups/web`,
    network: `${PROJECT}/global/networks/main`,
  };
  const network = google('main', 'compute.networks.ensure', { name: input.network });
  const { writes } = await applySteps(await openProject(), [
    network,
    google('web', 'compute.instanceGroups.ensure', input),
  ]);
  expect(writes.at(-1)).toMatchObject({ method: 'POST', body: { name: 'web', network: input.network } });
});

it('takes a secret in bytes for the same when Google pads it', async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/locations/global/parameters/mode/versions/one`;
  const steps = [google('one', 'parametermanager.parameters.versions.ensure', { name, payload: { data: 'b24' } })];
  await applySteps(cloud, steps);
  await cloud.outOfBand('PATCH', `/v1/${name}`, { payload: { data: 'b24=' } }, 'parametermanager');
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }]);
});
