import { expect, it } from 'vitest';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { startFold } from '../../../src/core/log/fold.ts';
import { Ownership } from '../../../src/ownership/identity/resource-index.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { factOf } from '../../eventlog/support/facts.ts';
import { ORG } from '../../support/cloud/google.ts';

const empty = (catalogue = googleCatalogue) => new Ownership(new Map([['google', catalogue]]), startFold().model);

const service = (project_id: string) =>
  factOf(project_id, {
    urn: `google:serviceusage:service:${project_id}/dns.googleapis.com`,
    service: 'serviceusage',
    resource_type: 'service',
    desired: { project_id, service_name: 'dns.googleapis.com' },
  });
const folder = (display_name: string) =>
  factOf('', {
    urn: `google:cloudresourcemanager:folder:${ORG}/${display_name}`,
    resource_type: 'folder',
    resource_id: 'folders/9',
    desired: { parent: ORG, display_name },
  });
const RESOURCES = [
  factOf('acme-a'),
  factOf('acme-a', { resource_id: 'projects/1' }),
  factOf('acme-b', { resource_id: 'projects/2' }),
  factOf('acme-b', { resource_id: 'projects/3' }),
  factOf('1', { resource_id: 'projects/1' }),
  ...['acme-a', '1', 'acme-b'].map(service),
  ...['old', 'new'].map(folder),
];
const CHANGES: readonly Partial<ProviderFact>[] = [
  {},
  { protect: true },
  { protect: false },
  { verb: 'delete', outcome: 'deleted' },
];
const FACTS = RESOURCES.flatMap((fact) => CHANGES.map((change) => ({ ...fact, ...change })));

function answers(ownership: Ownership) {
  return RESOURCES.map(({ urn, resource_type: resourceType, resource_id }) => [
    ownership.keyOf(urn),
    ownership.model.protection.get(urn),
    ownership.atPlace(urn)?.urn,
    [
      ownership.ownedAs(urn),
      ownership.withBareId(resource_id),
      ownership.deletedWith({ provider: 'google', resourceType }, urn),
    ].map((all) => all.map((one) => one.urn).sort()),
  ]);
}

it.each([1, 2, 3, 4, 5])('ownership updated fact by fact matches a fresh index (seed %i)', (seed) => {
  let [advanced, rebuilt, random] = [empty(), empty(), seed];
  for (let round = 0; round < 100; round += 1) {
    random = (random * 48_271) % 2_147_483_647;
    const fact = FACTS[random % FACTS.length] ?? expect.unreachable();
    advanced = advanced.advance(fact);
    rebuilt = rebuilt.withFacts([fact]);
    expect(answers(advanced)).toEqual(answers(rebuilt));
  }
});

it("only a project's newest number, or one that a read has shown, is an alias of its id", () => {
  const learned = new Map([['projects/1', [factOf('acme-b').urn]]]);
  const ownership = new Ownership(empty().catalogues, { ...startFold().model, learned })
    .advance(factOf('acme-b', { resource_id: 'projects/1' }))
    .advance(factOf('acme-b', { resource_id: 'projects/2' }))
    .advance(factOf('acme-b', { resource_id: 'projects/3' }));
  const isAlias = (number: string) => ownership.keyOf(service(number).urn) === ownership.keyOf(service('acme-b').urn);
  expect(['1', '2', '3'].filter(isAlias)).toEqual(['1', '3']);
});

it("a resource is a preview's own only if every claim says so, under each of its URNs", () => {
  const made = { stack: 'pr-1', origin: 'created', ephemeral: true } as const;
  const old = { ...folder('old'), ...made };
  const lasting = { ...folder('new'), stack: 'pr-1', origin: 'created' } as const;
  const ofProd = { ...old, stack: 'prod', shared: true } as const;
  const standing = (...facts: ProviderFact[]) => {
    const model = { ...startFold().model, isEphemeral: () => true };
    const ownership = new Ownership(empty().catalogues, model).withFacts([old, ...facts]);
    if (ownership.isDisposable(old.urn)) return 'disposable';
    return ownership.whyNotOwnCreation(old.urn, 'pr-1') === null ? 'created' : 'not created';
  };
  expect(standing({ ...lasting, ...made })).toBe('disposable');
  expect(standing(lasting)).toBe('created');
  expect(standing({ ...lasting, origin: 'adopted' })).toBe('not created');
  expect(standing({ ...lasting, origin: 'found' })).toBe('not created');
  expect(standing(ofProd)).toBe('not created');
  expect(standing(ofProd, { ...ofProd, verb: 'delete', outcome: 'absent', forgotten: true })).toBe('not created');
});

it('a new fact indexes only its own resource', () => {
  const indexed: string[] = [];
  const canonicalUrn = (urn: string) => {
    indexed.push(urn);
    return urn;
  };
  let ownership = empty({
    ...googleCatalogue,
    aliases: googleCatalogue.aliases && { ...googleCatalogue.aliases, canonicalUrn },
  });
  for (let at = 0; at < 100; at += 1)
    ownership = ownership.advance(factOf(`acme-${at}`, { resource_id: `projects/${at}` }));
  expect(indexed).toHaveLength(100);
});
