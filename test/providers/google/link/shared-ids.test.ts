import { expect, it } from 'vitest';
import { startFold } from '../../../../src/core/log/fold.ts';
import { Ownership } from '../../../../src/ownership/identity/resource-index.ts';
import { googleCatalogue } from '../../../../src/providers/google/catalogue.ts';
import { sharedIds } from '../../../../src/providers/google/link/shared-ids.ts';
import { kindsOfPath } from '../../../../src/providers/google/tables/names.ts';
import { serviceNames, tableOf, versionsOf } from '../../../../src/providers/google/tables/tables.ts';
import { factOf } from '../../../eventlog/support/facts.ts';

const COLLECTIONS = serviceNames().flatMap((service) =>
  versionsOf(service)
    .flatMap((version) => Object.entries(tableOf(service, version).collections))
    .flatMap(([path, { type }]) => (type ? { path, kind: `${service}.${kindsOfPath(path)[0]}` } : [])),
);

/** Each two kinds whose names have one pattern, in both orders. */
const PAIRS = [...Map.groupBy(COLLECTIONS, ({ path }) => path)].flatMap(([path, all]) => {
  const kinds = [...new Set(all.map(({ kind }) => kind))];
  const id = path.replaceAll('*', 'main');
  return kinds.flatMap((kind) => kinds.flatMap((other) => (other === kind ? [] : { id, kind, other })));
});

it("finds a resource by another kind's id only if both kinds name one real resource", () => {
  const found = PAIRS.filter(({ id, kind, other }) => {
    const fold = startFold();
    fold.add(factOf('', { urn: `google:${kind.replace('.', ':')}:${id}`, resource_type: kind, resource_id: id }));
    const ownership = new Ownership(new Map([['google', googleCatalogue]]), fold.model);
    expect(ownership.withId({ provider: 'google', resourceType: kind }, id)).toHaveLength(1);
    return ownership.withId({ provider: 'google', resourceType: other }, id).length > 0;
  });
  expect([...new Set(found.map(({ kind, other }) => [kind, other].sort().join(' = ')))].sort()).toMatchInlineSnapshot(`
    [
      "admin.customers = reseller.customers",
      "admin.groups = cloudidentity.groups",
      "adsense.accounts.adclients.adunits = adsensehost.accounts.adclients.adunits",
      "androidenterprise.enterprises.webApps = androidmanagement.enterprises.webApps",
      "authorizedbuyersmarketplace.curators.curatedPackages = curationpartners.curators.curatedPackages",
      "authorizedbuyersmarketplace.curators.dataSegments = curationpartners.curators.dataSegments",
      "content.accounts.labels = css.accounts.labels",
    ]
  `);
});

it("lets neither a resource's contents, its grants nor its URL lead to a namesake in its project", () => {
  const pairs = PAIRS.filter(({ id }) => id.startsWith('projects/main/'));
  expect(pairs.length).toBeGreaterThan(300);
  for (const { id, kind, other } of pairs) {
    const resource = `//${kind.split('.')[0]}.googleapis.com/${id}`;
    const leadsTo = (outer: string) => [
      sharedIds.mayContain(outer, { urn: '', resourceType: `${kind}.parts`, lastDesired: {} }),
      sharedIds.mayContain(outer, { urn: '', resourceType: 'binding', lastDesired: { resource } }),
      sharedIds.mayMean(resource, outer),
    ];
    expect(leadsTo(kind), kind).not.toContain(false);
    expect(leadsTo(other), `${kind} beside ${other}`).not.toContain(true);
  }
});

it.each([
  ['project', 'pubsub.topics', {}],
  ['folder', 'logging.sinks', {}],
  ['compute.networks', 'servicenetworking.services.connections', {}],
  ['storage.buckets', 'binding', { resource: '//storage.googleapis.com/projects/_/buckets/logs' }],
  [
    'bigtableadmin.instances',
    'cloudresourcemanager.tagBindings',
    { parent: '//bigtable.googleapis.com/projects/p/instances/main' },
  ],
])('%s may contain %s of another service', (outer, resourceType, lastDesired) => {
  expect(sharedIds.mayContain(outer, { urn: '', resourceType, lastDesired })).toBe(true);
});
