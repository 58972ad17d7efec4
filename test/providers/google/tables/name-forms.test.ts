import { expect, it } from 'vitest';
import { foldFacts } from '../../../../src/core/log/fold.ts';
import { coOwnersOf } from '../../../../src/ownership/claims.ts';
import { Ownership } from '../../../../src/ownership/identity/resource-index.ts';
import { isProtected, protectionOf } from '../../../../src/ownership/protection/protection.ts';
import { googleCatalogue } from '../../../../src/providers/google/catalogue.ts';
import { mainName } from '../../../../src/providers/google/tables/name-forms.ts';
import { kindsOfPath } from '../../../../src/providers/google/tables/names.ts';
import { serviceNames, tableOf, versionsOf } from '../../../../src/providers/google/tables/tables.ts';

/** A log of release 0.6.0, in which another stack owns each name. Only the first stack protects its resource. */
function logOf(kind: string, names: readonly string[]) {
  const service = kind.replace(/:.*/, '');
  const facts = names.map((name, index) => ({
    urn: `google:${kind}:${name}`,
    provider: 'google',
    service,
    resource_type: kind.replace(':', '.'),
    resource_id: name,
    verb: 'ensure' as const,
    outcome: 'changed' as const,
    stack: `stack-${index}`,
    desired: { name },
    protect: index === 0,
    execution_id: index,
  }));
  return new Ownership(new Map([['google', googleCatalogue]]), foldFacts(facts));
}

function keysOf(kind: string, names: readonly string[]) {
  const ownership = logOf(kind, names);
  return new Set(names.map((name) => ownership.keyOf(`google:${kind}:${name}`)));
}

it('two stacks that have logged one form each share the resource, and neither lifts the protection of the other', () => {
  const ownership = logOf('container:clusters', ['projects/p/locations/z/clusters/a', 'projects/p/zones/z/clusters/a']);
  const entries = [...ownership.model.owned.values()];
  expect(entries.map((owned) => coOwnersOf(ownership, owned).map(({ stack }) => stack))).toEqual([
    ['stack-1'],
    ['stack-0'],
  ]);
  expect(entries.map((owned) => isProtected(protectionOf(ownership, owned)))).toEqual([true, true]);
});

it.each([
  ['container:clusters', 'zones/z/clusters/a', 'locations/z/clusters/a'],
  ['container:clusters.nodePools', 'zones/z/clusters/a/nodePools/b', 'locations/z/clusters/a/nodePools/b'],
  ['dataproc:workflowTemplates', 'regions/r/workflowTemplates/a', 'locations/r/workflowTemplates/a'],
  ['cloudbuild:triggers', 'triggers/a', 'locations/global/triggers/a'],
  ['dlp:jobTriggers', 'jobTriggers/a', 'locations/global/jobTriggers/a'],
  ['dns:managedZones', 'managedZones/a', 'locations/global/managedZones/a'],
])('%s has one key under %s and %s', (kind, one, other) => {
  expect(keysOf(kind, [`projects/p/${one}`, `projects/p/${other}`]).size).toBe(1);
});

it.each([
  ['container:clusters', 'zones/y/clusters/a', 'locations/z/clusters/a'],
  ['cloudbuild:triggers', 'triggers/a', 'locations/r/triggers/a'],
  ['compute:disks', 'zones/z/disks/a', 'regions/z/disks/a'],
  ['secretmanager:secrets', 'secrets/a', 'locations/r/secrets/a'],
])('%s has two keys under %s and %s', (kind, one, other) => {
  expect(keysOf(kind, [`projects/p/${one}`, `projects/p/${other}`]).size).toBe(2);
});

it("a grant has one key under both forms of its resource's name", () => {
  const grantIn = (word: string) =>
    `//dataproc.googleapis.com/projects/p/${word}/r/workflowTemplates/a/roles/viewer/user:ann@acme.example`;
  expect(keysOf('iam:binding', ['regions', 'locations'].map(grantIn)).size).toBe(1);
});

/** Whether a kind that can be written has two paths in a project that are not known as forms of one name. */
function hasSeparatePaths(service: string): boolean {
  const paths = versionsOf(service)
    .flatMap((version) => Object.entries(tableOf(service, version).collections))
    .filter(([path, table]) => path.startsWith('projects/') && (table.create ?? table.update ?? table.delete))
    .map(([path]) => path);
  const names = new Set(paths.map((path) => mainName(service, path.replaceAll('*', 'global'))));
  return names.size > new Set(paths.map((path) => kindsOfPath(path)[0])).size;
}

it('every API with several paths for one kind has been considered', () => {
  const withSeparateResources = ['compute', 'containeranalysis', 'healthcare', 'iap', 'secretmanager'];
  const withUnknownDefaultLocation = ['bigquerydatatransfer', 'dataflow', 'securitycenter'];
  expect(serviceNames().filter(hasSeparatePaths)).toEqual(
    [...withSeparateResources, ...withUnknownDefaultLocation].sort(),
  );
});
