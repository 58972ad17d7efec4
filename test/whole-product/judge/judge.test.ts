import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { applySeed } from '../../../src/emulator/google/world/seed.ts';
import { World } from '../../../src/emulator/google/world/world.ts';
import type { JsonObject } from '../../../src/emulator/json.ts';
import { emptyState } from '../../../src/emulator/yc/world/state.ts';
import { Judge, type ShownPlan, snapshotOf } from './judge.ts';

const EMAIL = 'robot@acme-shop.iam.gserviceaccount.com';
const ACCOUNT = `//iam/projects/acme-shop/serviceAccounts/${EMAIL}`;
const SITE = '//run/projects/acme-shop/locations/europe-west1/services/site';
const ADDRESS = '//compute/projects/acme-shop/regions/europe-west1/addresses/front';
const ROUTER = '//compute/projects/acme-shop/regions/europe-west1/routers/edge';
const SECRET = '//secretmanager/projects/acme-shop/secrets/login';
const KEY = '//cloudkms/projects/acme-shop/locations/europe/keyRings/main/cryptoKeys/data';
const RUNS_AS = { template: { serviceAccount: EMAIL } };

/** Both clouds under a judge, with a service that has these fields. */
function watch(site: JsonObject, judge = new Judge()) {
  const world = new World({ knobs: {}, operationPolls: 0, forcedPageSize: undefined });
  applySeed(world, {
    projects: [{ projectId: 'acme-shop', billingAccountName: 'billingAccounts/A', services: ['run.googleapis.com'] }],
  });
  const google = world.state;
  const yandex = emptyState();
  const bindings = [{ role: 'roles/viewer', members: [`serviceAccount:${EMAIL}`] }];
  google.policies[SECRET] = { bindings, auditConfigs: [], micros: 0 };
  google.resources = {
    [ACCOUNT]: { email: EMAIL, uniqueId: '101234567890123456789' },
    [ADDRESS]: { address: '203.0.113.1' },
    [ROUTER]: { network: 'projects/acme-shop/global/networks/main', nats: [{ name: 'out' }] },
    [SECRET]: {},
    [`${SECRET}/versions/1`]: {},
    [KEY]: { lastVersion: 1 },
    [`${KEY}/cryptoKeyVersions/1`]: { state: 'ENABLED' },
    [SITE]: site,
  };
  let seen = snapshotOf(google, yandex);
  const request = (change: () => unknown) => {
    change();
    const after = snapshotOf(google, yandex, seen);
    judge.see(seen, after);
    seen = after;
  };
  return {
    world,
    yandex,
    request,
    put: (key: string, fields: JsonObject) => request(() => world.put('resources', key, fields)),
    remove: (...keys: string[]) => request(() => keys.map((key) => world.remove('resources', key))),
    losses: (plan: ShownPlan | null = null) =>
      judge.unannounced(plan).map(({ user, use, lost }) => `${user.words[0]} ${use} ${lost.words[0]}`),
  };
}

describe('the judge', () => {
  it.each([
    ['an email', RUNS_AS, ACCOUNT, [`site names ${EMAIL}`]],
    ['a unique id', { value: 'sub=101234567890123456789' }, ACCOUNT, [`site names ${EMAIL}`]],
    ['an address in a longer string', { value: 'tcp://203.0.113.1:80' }, ADDRESS, ['site names front']],
    ['a short name in a reference', { secretKeyRef: { secret: 'login' } }, SECRET, ['site names login']],
    ['a NAT', { vpcAccess: { network: 'main' } }, ROUTER, ['site is connected by out']],
    ["another network's NAT", { vpcAccess: { network: 'other' } }, ROUTER, []],
    ['a longer address', { value: '203.0.113.12' }, ADDRESS, []],
    ['a short name elsewhere', { value: 'login' }, SECRET, []],
    ['a description and a label', { description: EMAIL, labels: { by: EMAIL } }, ACCOUNT, []],
  ])('judges %s', (_, site, removed, losses) => {
    const clouds = watch(site);
    clouds.remove(removed, `${SECRET}/versions/1`);
    expect(clouds.losses()).toEqual(losses);
  });

  it('knows a private connection by the name that a plan has for it', () => {
    const { put, remove, losses } = watch({});
    const network = 'projects/acme-shop/global/networks/main';
    const connection = `//servicenetworking/${network}/connections/servicenetworking-googleapis-com`;
    put(connection, { network });
    put('//redis/projects/acme-shop/locations/europe-west1/instances/cache', { authorizedNetwork: network });
    remove(connection);
    expect(losses()).toHaveLength(1);
    const urn = `google:servicenetworking:services.connections:${network}/connections/servicenetworking.googleapis.com`;
    const diagnostics = [{ urn, detail: 'cache uses it.' }];
    expect(losses({ steps: [{ urn, change: 'delete', held: null, diagnostics }], diagnostics: [] })).toEqual([]);
  });

  it('sees the loss of a grant, of billing and of an API', () => {
    const { request, world, losses } = watch(RUNS_AS);
    request(() => world.remove('policies', SECRET));
    request(() => Object.assign(world.findProject('acme-shop') ?? {}, { services: {}, billingAccountName: '' }));
    expect(losses()).toEqual([
      'site runs with roles/viewer',
      'site is paid through cloudbilling',
      'site runs on run.googleapis.com',
    ]);
  });

  it('takes a key for lost once the destruction of its versions is scheduled', () => {
    const { put, losses } = watch({ encryptionKey: KEY.replace('//cloudkms/', '') });
    put(`${KEY}/cryptoKeyVersions/1`, { state: 'DESTROY_SCHEDULED' });
    expect(losses()).toEqual(['site names data']);
  });

  it('counts a user that moves too late, and none that goes too', () => {
    const { put, remove, losses } = watch(RUNS_AS);
    remove(ACCOUNT);
    put(SITE, {});
    expect(losses()).toHaveLength(1);
    remove(SITE);
    expect(losses()).toEqual([]);
  });

  it.each([
    ['one', 1],
    ['two', 0],
  ])('goes by revision %s while that serves', (latestReadyRevision, count) => {
    const { put, remove, losses } = watch({ ...RUNS_AS, latestCreatedRevision: 'one' });
    put(SITE, { template: {}, latestCreatedRevision: 'two', latestReadyRevision });
    remove(ACCOUNT);
    expect(losses()).toHaveLength(count);
  });

  it('counts wanted contents that go with their container', () => {
    const { remove, losses } = watch({}, new Judge(({ kind }) => kind === 'secretmanager.versions'));
    remove(SECRET, `${SECRET}/versions/1`);
    expect(losses()).toEqual(['1 lies inside login']);
  });

  it('reads the active deployment of a Yandex container', () => {
    const { yandex, request, losses } = watch({});
    const stored = (id: string, name: string, parts = {}) => ({ [id]: { id, folderId: 'b1g', row: { name }, parts } });
    const deployments = [{ service_account_id: 'aje1' }, { service_account_id: 'aje2' }];
    request(() => {
      yandex.services['iam service-account'] = { ...stored('aje1', 'former'), ...stored('aje2', 'robot') };
      yandex.services['serverless container'] = stored('bba1', 'api', { deployments });
    });
    request(() => delete yandex.services['iam service-account']);
    expect(losses()).toEqual(['api names robot']);
  });

  const warning = { urn: null, detail: `${SITE} still uses it.` };
  const removal = { urn: ACCOUNT, change: 'delete', held: null, diagnostics: [warning] } as const;
  const silent = { ...removal, diagnostics: [] };
  it.each<[string, number, Partial<ShownPlan>]>([
    ['a warning of the removing step', 0, { steps: [removal] }],
    ["the plan's warning about the removal", 0, { diagnostics: [{ ...warning, urn: ACCOUNT }] }],
    ["the plan's warning about something else", 1, { steps: [silent], diagnostics: [warning] }],
    ["another removal's warning", 1, { steps: [silent, { ...removal, urn: ADDRESS }] }],
    ['the reason of a hold', 1, { steps: [{ ...removal, held: 'needed' }] }],
    ['the user as a step', 1, { steps: [silent, { ...silent, urn: SITE, change: 'update' }] }],
  ])('after %s, leaves %i losses unannounced', (_, count, plan) => {
    const { remove, losses } = watch(RUNS_AS);
    remove(ACCOUNT);
    expect(losses({ steps: [], diagnostics: [], ...plan })).toHaveLength(count);
  });

  it('imports only the emulators from the source', () => {
    const texts = readdirSync(new URL('.', import.meta.url)).map((file) =>
      readFileSync(new URL(file, import.meta.url)),
    );
    const outside = new Set(texts.join('\n').match(/(?<=from ')(\.\.\/)+[^/']+\/[^/']+/g));
    expect([...outside].sort()).toEqual(['../../../src/emulator']);
  });
});
