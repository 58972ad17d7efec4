import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { definitionOf } from '../../../../src/providers/google/actions.ts';
import { ingressIndex, upkeepIndex } from '../../../../src/providers/google/link/indirect-needs.ts';
import type { Known } from '../../../../src/providers/google/link/runtime-needs.ts';

const P = 'projects/acme-shop';
const [MAIN, OTHER] = [`${P}/global/networks/main`, `${P}/global/networks/other`];
const ROUTER = `${P}/regions/us-east1/routers/egress`;

function known(type: string, desired: JsonObject): Known {
  const resource = definitionOf(type, '');
  const urn = resource?.urn(desired);
  if (urn == null) throw new Error(`no URN for ${type}`);
  return { resource, desired, urn };
}

const billing = (project_id: string) => known('billing-link', { project_id, billing_account: 'billingAccounts/0A' });
const rule = (id: string, network: string, more: JsonObject) =>
  known('compute.firewalls', {
    name: `${P}/global/firewalls/${id}`,
    network,
    allowed: [{ IPProtocol: 'tcp', ports: ['443'] }],
    ...more,
  });
const urns = (found: readonly Known[]) => found.map(({ urn }) => urn).sort();

const machine = known('compute.instances', {
  name: `${P}/zones/us-east1-b/instances/vm`,
  tags: { items: ['web'] },
  networkInterfaces: [{ network: MAIN }],
});
const router = known('compute.routers', { name: ROUTER, network: MAIN });
const NEEDED = [
  billing('acme-shop'),
  router,
  known('compute.routers.nats', { name: `${ROUTER}/nats/all` }),
  rule('out', MAIN, { direction: 'EGRESS', targetTags: ['web'] }),
];
const ALL = [
  ...NEEDED,
  machine,
  billing('acme-other'),
  rule('elsewhere', OTHER, { direction: 'EGRESS' }),
  rule('of-others', MAIN, { direction: 'EGRESS', targetTags: ['db'] }),
];

test("a machine needs its project's billing, and the routers, NATs and rules of its network that apply to it", () => {
  expect(urns(upkeepIndex(ALL, () => ALL)(machine))).toEqual(urns(NEEDED));
});

test('only candidates are returned', () => {
  expect(upkeepIndex([router], () => ALL)(machine)).toEqual([router]);
});

test.each<[string, JsonObject, string[]]>([
  ['its own network', { network: MAIN }, ['main']],
  [
    'any network, if the log lacks its subnet',
    { subnetwork: `${P}/regions/us-east1/subnetworks/web` },
    ['main', 'other'],
  ],
])("a template's machines need the ingress rules for their tags in %s", (_, nic, ids) => {
  const properties = { tags: { items: ['web'] }, networkInterfaces: [nic] };
  const template = known('compute.instanceTemplates', { name: `${P}/global/instanceTemplates/web`, properties });
  const rules = [
    rule('main', MAIN, { targetTags: ['web'] }),
    rule('other', OTHER, { targetTags: ['web'] }),
    rule('db', MAIN, { targetTags: ['db'] }),
  ];
  expect(ingressIndex(rules, () => rules)(template).map(({ urn }) => urn.replace(/.*\//, ''))).toEqual(ids);
});
