import { describe, expect, it } from 'vitest';
import { hintText } from '../../../../../src/core/command-hints.ts';
import { REDACTED } from '../../../../../src/core/values/redaction-marks.ts';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { explain } from '../../../../../src/providers/google/describe/explain.ts';
import { parseStep } from '../../../../../src/providers/google/generic/input/parse.ts';
import type { Collection } from '../../../../../src/providers/google/generic/model/collections.ts';
import { Field } from '../../../../../src/providers/google/generic/model/field.ts';
import { Resource } from '../../../../../src/providers/google/generic/model/resource.ts';
import { withoutLiveSecrets } from '../../../../../src/providers/google/generic/secrets/live-secrets.ts';
import { lockOf } from '../../../../../src/providers/google/generic/write/locks.ts';
import { applied, merging } from '../../support/merging.ts';
import { apiOf } from '../support/kinds.ts';

function collectionOf(kind: string, word = ''): Collection {
  const found = apiOf(kind)
    .collections()
    .find(({ pattern }) => pattern.includes(word));
  if (found === undefined) throw new Error(`${kind} has no collection with ${word}`);
  return found;
}

const edit = (kind: string | Collection, live: JsonObject, declared: JsonObject) =>
  merging(kind, declared, live, applied(live));

describe('a field that the provider calls immutable', () => {
  const POOLS = 'container.clusters.nodePools';

  it('is updated with a warning that names it, and without a promise', async () => {
    const { seen, leaves, sent } = await edit('compute.routers', { nccGateway: 'a' }, { nccGateway: 'b' });
    expect(seen.warnings).toMatchObject([
      { code: 'FIELD_MAY_BE_FIXED', detail: expect.stringContaining('nccGateway') },
    ]);
    expect(leaves).toMatchObject([{ changeable: 'unknown' }]);
    expect([seen.change.refusals, seen.change.fixed, sent.length]).toEqual([[], [], 1]);
  });

  it('shares one "may refuse" with an unlisted field', async () => {
    const live = { runtimeVersion: 'a', networkConfig: { network: 'a' } };
    const { seen, codes } = await edit('tpu.nodes', live, { runtimeVersion: 'b', networkConfig: null });
    expect(codes).toEqual(['FIELD_UNLISTED', 'FIELD_MAY_BE_FIXED']);
    expect(seen.warnings.filter(({ detail }) => hintText(detail).includes('may refuse'))).toHaveLength(1);
  });

  it('is named although a method writes the object around it', async () => {
    const [live, declared] = ['a', 'b'].map((subnetwork) => ({ networkConfig: { subnetwork } }));
    const { codes, leaves } = await edit(collectionOf(POOLS, 'locations'), live ?? {}, declared ?? {});
    expect([codes, leaves[0]?.changeable]).toEqual([['FIELD_MAY_BE_FIXED'], 'unknown']);
  });

  it('is named when the object around it is cleared', async () => {
    const live = { networkConfig: { subnetwork: 'a' } };
    const { seen } = await edit(collectionOf(POOLS, 'locations'), live, { networkConfig: null });
    expect(seen.warnings).toMatchObject([{ detail: expect.stringContaining('networkConfig.subnetwork') }]);
  });

  it("gets no warning where Google's method for that very field changes it", async () => {
    const { codes, leaves } = await edit('compute.images', { family: 'a' }, { family: 'b' });
    expect([codes, leaves[0]?.changeable]).toEqual([[], 'yes']);
  });

  it('is judged by its own collection', async () => {
    const codesIn = async (word: string) => {
      const collection = collectionOf('compute.backendServices', word);
      return (await edit(collection, { loadBalancingScheme: 'EXTERNAL' }, { loadBalancingScheme: 'EXTERNAL_MANAGED' }))
        .codes;
    };
    expect([await codesIn('global'), await codesIn('regions')]).toEqual([[], ['FIELD_MAY_BE_FIXED']]);
  });

  it('blocks where no read could confirm the update, and is no reason to replace', async () => {
    const tagged = (value: string) => ({ params: { resourceManagerTags: { 'tagKeys/1': value } } });
    const { seen, leaves } = await merging(
      'compute.networks',
      tagged('tagValues/3'),
      {},
      applied(tagged('tagValues/2')),
    );
    expect(seen.change.refusals).toMatchObject([{ detail: expect.stringContaining('params.resourceManagerTags') }]);
    expect([seen.change.fixed, leaves[0]?.changeable]).toEqual([[], 'no']);
  });

  it('is named when a new revision sends it again, also inside an unanswered object', async () => {
    const sslConfig = { serverAndClientVerification: { clientKey: REDACTED } };
    const step = (revision: number) => ({
      '@revision': revision,
      postgresqlProfile: { password: REDACTED, sslConfig },
    });
    const live = { postgresqlProfile: { sslConfig: {} } };
    const { seen } = await merging('datastream.connectionProfiles', step(2), live, applied(step(1)));
    const warning = seen.warnings.find(({ code }) => code === 'FIELD_MAY_BE_FIXED');
    expect([seen.change.refusals, warning?.detail]).toEqual([[], expect.stringContaining('Verification.clientKey')]);
  });

  it('is marked by explain', () => {
    expect(explain('google.compute.routers.nccGateway').fields[0]?.traits).toContain('Google may refuse a change');
  });
});

it.each([
  ['ackDeadlineSeconds', 20, 'yes'],
  ['detached', true, 'unknown'],
])("promises a change of a subscription's %s only with evidence", async (key, value, changeable) => {
  expect((await edit('pubsub.subscriptions', {}, { [key]: value })).leaves).toMatchObject([{ changeable }]);
});

describe('a field that the provider does not read', () => {
  const KIND = 'networksecurity.gatewaySecurityPolicies';
  const inspected = (tlsInspectionPolicy: string) => ({ tlsInspectionPolicy });

  it('is quiet after its create', async () => {
    expect((await merging(KIND, inspected('applied'), {}, applied(inspected('applied')))).changes).toEqual({});
  });

  it.each([
    ['the last applied value', {}, 'applied'],
    ['the answer, if there is one', inspected('live'), 'live'],
  ])('is compared with %s', async (_, live, before) => {
    const { changes } = await merging(KIND, inspected('new'), live, applied(inspected('applied')));
    expect(changes).toEqual({ tlsInspectionPolicy: [before, 'new'] });
  });
});

it('hides a sensitive field wherever its type is used, and shows a certificate', () => {
  const hidden = (kind: string, live: JsonObject) =>
    JSON.stringify(withoutLiveSecrets(live, new Field(collectionOf(kind))));
  const primitiveTransformation = { cryptoHashConfig: { cryptoKey: { unwrapped: { key: 'c2VjcmV0' } } } };
  const deidentifyConfig = { infoTypeTransformations: { transformations: [{ primitiveTransformation }] } };
  expect(hidden('dlp.deidentifyTemplates', { deidentifyConfig })).not.toContain('c2VjcmV0');
  expect(hidden('compute.sslCertificates', { certificate: 'public' })).toContain('public');
});

it.each([
  ['redis.clusters', { crossClusterReplicationConfig: { clusterRole: 'SECONDARY' } }, []],
  ['alloydb.clusters', { clusterType: 'SECONDARY' }, ['UNKNOWN_KEY']],
])('takes an output-only field of %s only if a request sets it', (kind, fields, codes) => {
  const { problems } = parseStep(apiOf(kind), 'ensure', {
    input: { name: 'projects/p/locations/l/clusters/c', ...fields },
  });
  expect(problems.map(({ code }) => code)).toEqual(codes);
});

it("fills no output-only field from a playbook's defaults", () => {
  const [ensure] = GENERIC_KINDS.named('datafusion.instances')?.actions ?? [];
  const keys = ensure?.input.map(({ key }) => key);
  expect([keys?.includes('labels'), keys?.includes('accelerators')]).toEqual([true, false]);
});

it("gives a router and its NAT the provider's lock", () => {
  const router = 'projects/p/regions/r/routers/a';
  const lockFor = (kind: string, name: string) => lockOf(new Resource(collectionOf(kind), { name }));
  const locks = [lockFor('compute.routers', router), lockFor('compute.routers.nats', `${router}/nats/n`)];
  expect(locks).toEqual([`compute:routers:${router}`, `compute:routers:${router}`]);
});

it('has no hand-written rule that the facts make redundant', () => {
  const { refinements } = GENERIC_KINDS;
  const redundant = refinements.flatMap(({ kind, changes, compare, secrets, lock }) => {
    const collections = apiOf(kind)
      .collections()
      .filter((one) => one.type !== undefined && `${one.service}.${one.kind}` === kind);
    const holdsInAll = (test: (collection: Collection) => unknown) => collections.length > 0 && collections.every(test);
    const without = (collection: Collection, path: string) => {
      const rules = { ...collection.rules, changes: { ...changes, uncertain: [], changeable: [] }, secrets: {} };
      const step = (field: Field, key: string) => (field.type === 'list' ? field.item : field).at(key);
      return path.split('.').reduce(step, new Field({ ...collection, rules }));
    };
    const repeated = (paths: readonly string[] = [], says: (field: Field, collection: Collection) => unknown) =>
      paths.filter((path) => holdsInAll((collection) => says(without(collection, path), collection)));
    const isShared = refinements.some((other) => other.lock?.with === kind.replace(/.*\./, ''));
    const hasLock = holdsInAll(({ facts }) => facts.lock?.per === lock?.per && facts.lock?.with === lock?.with);
    return [
      ...repeated(changes.uncertain, (field) => !field.isKnownChangeable),
      // The provider's updates count only for a kind that is known in depth.
      ...repeated(
        changes.changeable,
        (field, { facts }) => changes.knownInDepth && facts.updatable?.includes(field.path),
      ),
      ...repeated(compare.notReturned, (field, { facts }) => facts.notReturned?.includes(field.path)),
      ...repeated(secrets.mayBeLiteral, (field) => field.isSecret),
      ...(lock !== undefined && hasLock && !isShared ? ['its lock'] : []),
    ].map((rule) => `${kind}: ${rule}`);
  });
  expect(redundant).toEqual([]);
});
