// What blocks a create blocks its replacement, unless the obstacle is the resource that is replaced.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { detailText, diagnostic, isError } from '../../src/core/diagnostics.ts';
import type { Catalogues } from '../../src/core/steps/catalogue.ts';
import type { Assessment } from '../../src/core/steps/write-assessment.ts';
import type { ValueObject } from '../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../src/providers/google/actions.ts';
import { googleCatalogue } from '../../src/providers/google/catalogue.ts';
import { createGoogleProvider } from '../../src/providers/google/provider/provider.ts';
import { found } from '../../src/providers/google/read-kit/observations.ts';
import { fixedToken } from '../../src/providers/google/transport/auth.ts';
import { createGoogleClient } from '../../src/providers/google/transport/http-client.ts';
import type { LifecycleProvider, ReadSession } from '../../src/providers/lifecycle-provider.ts';
import { at, House } from '../support/in-memory/house.ts';
import { loadPlaybook, loadRequest } from '../support/load-request.ts';
import { isYandex, KINDS, kindWithId } from '../whole-product/simulation/kinds/catalogue.ts';
import { LOCATION, PROJECT } from '../whole-product/simulation/kinds/google-kind.ts';
import type { Kind } from '../whole-product/simulation/kinds/kind.ts';
import { COMPANIONS, UNDRAWN } from '../whole-product/simulation/kinds/undrawn.ts';
import { FOLDER_ID, SECOND_FOLDER_ID } from '../whole-product/simulation/kinds/yandex.ts';
import { Playbook, type Resource } from '../whole-product/simulation/playbooks.ts';
import { GoogleCloud } from '../whole-product/simulation/world/google.ts';
import { hurriedTiming, targetOf } from './google/support/cloud.ts';
import { linked, stepOf } from './google/support/steps.ts';
import { cloudOf } from './yandex/support/cloud.ts';
import { CATALOGUES } from './yandex/support/house.ts';

/** The simulation's Google behind a port. Each request takes a minute, so that slow resources are soon ready. */
async function openGoogle(): Promise<LifecycleProvider> {
  let now = Date.now();
  const cloud = new GoogleCloud(() => now);
  const server = createServer(async (request, response) => {
    now += 60_000;
    const { method = '', url: path = '' } = request;
    const headers = request.headers as Record<string, string>;
    const { answer } = cloud.request({ method, path, headers, body: await buffer(request) }).serve();
    response.writeHead(answer.status, { 'content-type': answer.contentType }).end(answer.body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { timing } = hurriedTiming();
  const client = createGoogleClient({
    endpoints: { crm: `${url}/v3`, billing: `${url}/v1`, serviceusage: `${url}/v1` },
    credential: fixedToken('anywhere', 'test', 'all'),
    quotaProject: null,
    userAgent: 'infra/test',
    timing,
    limits: {},
  });
  const provider = createGoogleProvider(client, { timing });
  onTestFinished(async () => {
    await provider.close();
    server.close();
  });
  return provider;
}

/** One step of each kind, named like the kind. */
async function playbookWith(kinds: readonly Kind[], catalogues: Catalogues) {
  const written = new Playbook('all.yaml', ['prod']);
  const add = (kind: Kind): Resource => {
    const known = written.resources.find((one) => one.kind === kind);
    if (known !== undefined) return known;
    // Only one step may add versions to a secret.
    const needed = (id: string) =>
      kind.stores && id === 'secret'
        ? { ...kindWithId(id), id: `${kind.id}secret` }
        : (kinds.find((one) => one.id === id) ?? kindWithId(id));
    const needs = Object.fromEntries(kind.needs.map((id) => [id, add(needed(id))]));
    // Even numbers keep Yandex's steps in one folder.
    const number = 2 * written.resources.length + 2;
    const edits = { protect: false, ...(kind.unseen && { [kind.unseen[0]]: kind.unseen[1] }) };
    const resource = { step: kind.id, name: kind.id + number, number, kind, isShared: false, needs, edits };
    written.resources.push({ ...resource, form: 'plain' });
    return add(kind);
  };
  for (const kind of kinds) add(kind);
  const settings = { stack: 'prod', env: { SIMULATED_SECRET: 'a-password-for-the-cloud' } };
  const text = written.texts()['all.yaml'] ?? '';
  const { playbook, diagnostics } = await loadPlaybook(loadRequest('all.yaml', text, catalogues, settings));
  if (playbook === null) throw new Error(diagnostics.map(detailText).join('\n'));
  return playbook;
}

const OBSTACLE = diagnostic('CONFLICT', 'Something is in the way of the create.');

/**
 * Applies one resource of each kind, and plans its replacement while each create meets `OBSTACLE`. Returns, for each
 * step, its change and the errors about its create: `OBSTACLE`, and those that the provider itself has found.
 */
async function replaceEach(kinds: readonly Kind[], catalogues: Catalogues, provider: LifecycleProvider) {
  const assessed = new Map<string, Assessment>();
  const obstructing = (session: ReadSession): ReadSession => ({
    ...session,
    assess: async (write, target) => {
      const own = await session.assess(write, target);
      if (write.kind !== 'create' || write.replaces === null || 'why' in own) return own;
      assessed.set(target.declaration.address, own);
      return { ...own, obstacles: [...own.obstacles, OBSTACLE] };
    },
  });
  const watched = { ...provider, openSession: () => obstructing(provider.openSession()) };
  const open = async () => ({ kind: 'open', provider: watched }) as const;
  const house = new House({ catalogues, pool: { open, close: async () => undefined } });
  const playbook = await playbookWith(kinds, catalogues);
  const { steps } = await house.applied(playbook, { options: { stack: 'prod', rollback: false } });
  const unmade = steps.filter(({ outcome }) => outcome !== 'changed' && outcome !== 'noop');
  expect(unmade.map(({ address, diagnostics }) => `${address}: ${diagnostics.map(detailText).at(-1)}`)).toEqual([]);

  const outcomes: Record<string, readonly string[]> = {};
  // A blocked step blocks its dependants, so each plan replaces the steps of one depth.
  for (let left = steps; left.length > 0; left = left.filter(({ address }) => !(address in outcomes))) {
    const isReady = (address: string) => address in outcomes;
    const replaces = left.filter(({ depends_on }) => depends_on.every(isReady)).map(({ address }) => address);
    const { plan } = await house.plan(playbook, { options: { stack: 'prod', replaces, targets: replaces } });
    for (const address of replaces) {
      const { change, diagnostics } = at(plan, address);
      const own = assessed.get(address)?.obstacles.filter(isError) ?? [];
      const errors = [...diagnostics.filter(({ detail }) => detail === OBSTACLE.detail), ...own];
      outcomes[address] = [change, ...errors.map(detailText)];
    }
  }
  return outcomes;
}

const allBlocked = (kinds: readonly Kind[]) =>
  Object.fromEntries(kinds.map(({ id }) => [id, ['blocked', OBSTACLE.detail]]));

// test/whole-product/simulation/reach.slow.test.ts holds `KINDS` and `UNDRAWN` to the kinds that are known in depth.
describe('an obstacle to the create blocks the replacement, and the old resource is none', () => {
  test('for each kind of Google', { timeout: 120_000 }, async () => {
    const kinds = KINDS.filter((kind) => !isYandex(kind));
    const catalogues = new Map([['google', googleCatalogue]]);
    expect(await replaceEach(kinds, catalogues, await openGoogle())).toMatchObject(allBlocked(kinds));
  });

  test('for each kind that the simulation leaves out', { timeout: 120_000 }, async () => {
    const catalogues = new Map([['google', googleCatalogue]]);
    expect(await replaceEach([...UNDRAWN, ...COMPANIONS], catalogues, await openGoogle())).toMatchObject(
      allBlocked(UNDRAWN),
    );
  });

  test('for each kind of Yandex', { timeout: 120_000 }, async () => {
    const kinds = KINDS.filter(isYandex);
    const seed = {
      folders: [{ id: FOLDER_ID }, { id: SECOND_FOLDER_ID }],
      knobs: { anyImage: true, operationPolls: 0 },
    };
    const { provider } = await cloudOf(seed, { sleep: async () => undefined });
    expect(await replaceEach(kinds, CATALOGUES, provider)).toMatchObject(allBlocked(kinds));
  });
});

const REGIONAL = `${PROJECT}/regions/europe-west1`;
const UNUSED_TTL = { cdnPolicy: { cacheMode: 'USE_ORIGIN_HEADERS', defaultTtl: 60 } };

/** For each kind whose rules can refuse a create, an input that they refuse. */
const REFUSED: Readonly<Record<string, ValueObject>> = {
  'bigquery.datasets.tables': {
    name: `${PROJECT}/datasets/d/tables/t`,
    view: { query: 'select 1' },
    schema: { fields: [{ name: 'a', type: 'STRING', mode: 'REQUIRED' }] },
  },
  'cloudresourcemanager.tagBindings': {
    parent: '//cloudresourcemanager.googleapis.com/projects/123',
    tagValue: 'acme/env/prod',
  },
  'compute.backendBuckets': { name: `${PROJECT}/global/backendBuckets/b`, ...UNUSED_TTL },
  'compute.backendServices': { name: `${PROJECT}/global/backendServices/b`, ...UNUSED_TTL },
  'compute.firewallPolicies': {
    name: `${PROJECT}/global/firewallPolicies/p`,
    rules: [{ priority: 1, action: 'allow' }],
  },
  'compute.firewallPolicies.rules': { name: `${PROJECT}/global/firewallPolicies/p/rules/1`, action: 'allow' },
  'compute.firewalls': { name: `${PROJECT}/global/firewalls/f`, allowed: [{ IPProtocol: 'tcp' }] },
  'compute.healthChecks': { name: `${PROJECT}/global/healthChecks/h`, grpcHealthCheck: { grpcServiceName: 's' } },
  'compute.routers': { name: `${REGIONAL}/routers/r`, interfaces: [{ name: 'i', linkedVpnTunnel: 't' }] },
  'compute.routers.bgpPeers': { name: `${REGIONAL}/routers/r/bgpPeers/p`, md5AuthenticationKeyName: 'k' },
  'compute.routers.nats': { name: `${REGIONAL}/routers/r/nats/n`, type: 'PRIVATE', rules: [{ ruleNumber: 1 }] },
  'container.clusters': { name: `${PROJECT}/locations/europe-west1-b/clusters/c`, locations: ['europe-west1-c'] },
  'discoveryengine.collections.engines': { name: `${PROJECT}/locations/global/collections/c/engines/e` },
  'memorystore.instances': {
    name: `${LOCATION}/instances/i`,
    crossInstanceReplicationConfig: { secondaryInstances: [{ instance: `${LOCATION}/instances/other` }] },
  },
  'privateca.caPools.certificateAuthorities': {
    name: `${LOCATION}/caPools/p/certificateAuthorities/a`,
    type: 'SUBORDINATE',
    subordinateConfig: { certificateAuthority: `${LOCATION}/caPools/p/certificateAuthorities/root` },
  },
  'redis.clusters': {
    name: `${LOCATION}/clusters/c`,
    crossClusterReplicationConfig: { secondaryClusters: [{ cluster: `${LOCATION}/clusters/other` }] },
  },
  'spanner.instances': { name: `${PROJECT}/instances/i`, instanceType: 'FREE_INSTANCE', nodeCount: 1 },
  'sqladmin.instances': { name: `${PROJECT}/instances/i`, replicationCluster: { failoverDrReplicaName: 'other' } },
  'sqladmin.instances.users': { name: `${PROJECT}/instances/i/users/u` },
  'storage.buckets': {
    project: 'acme-main',
    name: 'acme-b',
    location: 'EU',
    retentionPolicy: { retentionPeriod: '1', isLocked: true },
  },
};

describe("a rule of Google's that refuses a create", () => {
  test('has a case here', () => {
    const refusing = GENERIC_KINDS.refinements.filter(({ create }) => create.refusal ?? create.backLink);
    expect(refusing.map(({ kind }) => kind).sort()).toEqual(Object.keys(REFUSED).sort());
  });

  test.each(Object.entries(REFUSED))('refuses the create of a replacement of %s', async (kind, input) => {
    const session = (await openGoogle()).openSession();
    // A rule without a source links with a warning.
    const target = targetOf(linked([stepOf('it', `${kind}.ensure`, input)]).declarations.get('it') ?? expect.fail());
    const ofNew = await session.assess({ kind: 'create', replaces: null }, target);
    const code = /firewall|users$/.test(kind) ? 'MISSING_KEY' : 'INVALID_VALUE';
    expect(ofNew).toMatchObject({ obstacles: [{ code, severity: 'error' }] });
    const replaces = found(target, {}, { actual: {} });
    expect(await session.assess({ kind: 'create', replaces }, target)).toEqual(ofNew);
  });
});
