import { describe, expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { copying } from '../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { fillBuckets } from '../../support/scenes/yandex-preview.ts';
import {
  changes,
  declareServices,
  destroy,
  edited,
  only,
  openServices,
  type Steps,
  theOne,
} from '../../support/yandex-services/steps.ts';

const FREE = { protect: false };
const NETWORK: Steps = {
  network: ['vpc.network', { name: 'db' }],
  subnet: [
    'vpc.subnet',
    { name: 'db', zone_id: 'ru-central1-a', ipv4_cidr: '10.1.0.0/24', network_dependency: 'network' },
  ],
};
const CLUSTER = {
  name: 'main',
  network_dependency: 'network',
  hosts: [{ zone_id: 'ru-central1-a', subnet_dependency: 'subnet' }],
  version: '16',
  resource_preset_id: 's3-c2-m8',
  disk_type_id: 'network-ssd',
  disk_size_gib: 20,
};
const STEPS: Steps = {
  ...NETWORK,
  files: ['storage.bucket', { name: 'acme-files' }],
  secret: ['lockbox.secret', { name: 'token' }],
  cluster: ['postgresql.cluster', CLUSTER],
  user: ['postgresql.user', { cluster_dependency: 'cluster', name: 'app' }],
  database: [
    'postgresql.database',
    { cluster_dependency: 'cluster', name: 'orders', owner: 'app' },
    { depends_on: ['user'] },
  ],
  key: ['kms.key', { name: 'data' }],
  folder: ['resourcemanager.folder', { name: 'team' }],
  kept: ['lockbox.secret', { name: 'kept' }, { protect: true }],
  guarded: ['lockbox.secret', { name: 'guarded', deletion_protection: true }],
};
const DATA = ['files', 'secret', 'cluster', 'database'];
const LASTING = ['key', 'folder', 'kept', 'guarded'];

const applied = copying(() => openServices(STEPS));
const withKeys = (keys: object, ...names: readonly string[]): Steps =>
  Object.fromEntries(
    names.map((name) => [name, [STEPS[name]?.[0] ?? '', STEPS[name]?.[1] ?? {}, { ...STEPS[name]?.[2], ...keys }]]),
  );

/** Leaves only the `staying` steps, and lists the resources of the `listed` ones. */
async function declareWithEntries(cloud: YcCloud, staying: Steps, listed: readonly string[]): Promise<void> {
  const { plan } = await cloud.plan();
  declareServices(cloud, staying, { unprotect: listed.map((address) => stepAt(plan, address).urn) });
  cloud.resetRequests();
}

const deletes = ({ writes }: YcCloud) => writes.filter((words) => / delete\b/.test(words)).sort();
const ALL_DATA = expect.arrayContaining(
  ['lockbox secret delete', 'managed-postgresql cluster delete', 'storage bucket delete'].map((words) =>
    expect.stringContaining(words),
  ),
);

describe('unprotect', () => {
  it('frees the listed data in one apply, and its entries are then spent', async () => {
    const cloud = await applied();
    await declareWithEntries(cloud, only(STEPS, 'network', 'subnet', ...LASTING), DATA);
    await cloud.applied('--prune');
    expect(deletes(cloud)).toEqual(ALL_DATA);
    const { plan } = await cloud.plan('--prune');
    expect(await changes(cloud, '--prune')).toEqual({});
    expect(plan.diagnostics.map(({ code }) => code)).toEqual(DATA.map(() => 'UNPROTECT_DONE'));
  });

  it("holds a database that inherits its cluster's own protection, since the cloud would refuse the delete", async () => {
    const cloud = await applied();
    const guarded: Steps = { ...STEPS, cluster: ['postgresql.cluster', { ...CLUSTER, deletion_protection: true }] };
    declareServices(cloud, guarded);
    await cloud.applied();
    const { database: _database, ...rest } = guarded;
    await declareWithEntries(cloud, rest, ['database']);
    expect((await cloud.plan('--prune')).plan.summary).toMatchObject({ delete: 0, blocked: 0, held: 1 });
  });

  it.each(LASTING)('does not help for %s', async (address) => {
    const cloud = await applied();
    await declareWithEntries(cloud, only(STEPS, ...Object.keys(STEPS).filter((one) => one !== address)), [address]);
    expect((await cloud.plan('--prune')).plan.diagnostics).toMatchObject([{ code: 'UNPROTECT_IGNORED' }]);
    await cloud.converge('--prune');
    expect(cloud.writes).toEqual([]);
  });

  it('keeps a cluster whose database is not listed', async () => {
    const cloud = await applied();
    await declareWithEntries(cloud, NETWORK, ['cluster']);
    await cloud.converge('--prune');
    expect(cloud.writes).toEqual([]);
  });

  it('never empties a bucket', async () => {
    const cloud = await applied();
    fillBuckets(cloud);
    await declareWithEntries(cloud, NETWORK, ['files']);
    await cloud.converge('--prune');
    expect(theOne(cloud, 'storage bucket').parts['objects']).toHaveLength(1);
  });
});

describe('protect: false that is not applied', () => {
  it('lets destroy delete data, with the exceptions of unprotect', async () => {
    const cloud = await applied();
    declareServices(cloud, withKeys(FREE, ...Object.keys(STEPS)));
    const { steps } = await cloud.json('destroy playbook.yaml');
    const held = steps.filter((step: { held: unknown }) => step.held !== null);
    expect(held.map((step: { address: string }) => step.address).sort()).toEqual(LASTING.toSorted());
    cloud.resetRequests();
    expect((await destroy(cloud)).code).toBe(2);
    expect(deletes(cloud)).toEqual(ALL_DATA);
  });

  it('lets a replacement go ahead, with the same exceptions', async () => {
    const cloud = await applied();
    const addresses = ['secret', ...LASTING];
    const replacing = () => changes(cloud, ...addresses.flatMap((address) => ['--replace', address]));
    const blocked = Object.fromEntries(addresses.map((address) => [address, 'blocked']));
    expect(await replacing()).toEqual(blocked);
    declareServices(cloud, { ...STEPS, ...withKeys(FREE, ...addresses) });
    expect(await replacing()).toEqual({ ...blocked, secret: 'replace' });
  });
});

describe('one careless edit loses nothing', () => {
  it('if all steps are lost', async () => {
    const cloud = await applied();
    declareServices(cloud, NETWORK);
    await cloud.converge('--prune');
    expect(cloud.writes).toEqual([]);
  });

  it('if a secret is renamed with its step, and its version has replace: true', async () => {
    const withSecret = (step: string, keys = {}): Steps => ({
      [step]: ['lockbox.secret', { name: step }, keys],
      value: ['lockbox.version', { lockbox_dependency: step, key: 'token', generate: {} }, { replace: true }],
    });
    const cloud = await openServices(withSecret('old'));
    declareServices(cloud, withSecret('new'));
    const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'value');
    expect(change).toBe('blocked');
    expect(diagnostics).toContainEqual(
      expect.objectContaining({ code: 'PROTECTED', hint: expect.stringContaining('logical_id: old') }),
    );
    declareServices(cloud, withSecret('new', { logical_id: 'old' }));
    expect(await changes(cloud, '--prune')).toEqual({ new: 'update' });
  });

  it('if a secret gets another logical_id, and its version has replace: true', async () => {
    const withSecret = (name: string): Steps => ({
      secret: ['lockbox.secret', { name }, { logical_id: name }],
      value: ['lockbox.version', { lockbox_dependency: 'secret', key: 'token', generate: {} }, { replace: true }],
    });
    const cloud = await openServices(withSecret('old'));
    declareServices(cloud, withSecret('new'));
    const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'value');
    expect(change).toBe('blocked');
    expect(diagnostics).toContainEqual(
      expect.objectContaining({ code: 'PROTECTED', hint: expect.stringContaining('former folder and logical_id') }),
    );
  });

  it("if the hint for a secret's successor is followed", async () => {
    const cloud = await openServices({
      secret: ['lockbox.secret', { name: 'token' }],
      value: ['lockbox.version', { lockbox_dependency: 'secret', key: 'token', generate: {} }],
    });
    const hints = stepAt((await cloud.plan('--replace', 'secret')).plan, 'secret').diagnostics.map(({ hint }) => hint);
    expect(hints.join()).toContain('another name');
    expect(hints.join()).not.toContain('replace: true');
  });

  it('if names are mistyped under replace: true', async () => {
    const cloud = await applied();
    const replacing = withKeys({ replace: true }, ...Object.keys(STEPS));
    declareServices(cloud, edited(replacing, { files: { name: 'acme-flies' }, database: { name: 'order' } }));
    const { digest } = (await cloud.plan('--prune')).plan;
    await cloud.run(['apply', 'playbook.yaml', '--prune', '--confirm', digest ?? '']);
    expect(deletes(cloud)).toEqual([]);
  });
});
