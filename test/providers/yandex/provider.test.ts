import { describe, expect, it } from 'vitest';
import { detailText } from '../../../src/core/diagnostics.ts';
import type { FakeYcFault } from '../../../src/emulator/yc/options.ts';
import { changes, cloudOf, idOf, mutations, OTHER_FOLDER, results, run } from './support/cloud.ts';
import { ADDRESSES, forAll } from './support/gateway.ts';
import { answering, CANARY, NET, SETTINGS } from './support/reader.ts';
import { FOLDER, gateway, network, stepOf } from './support/steps.ts';

describe('the gateway', () => {
  it('is made by six commands, then nothing is left to do', async () => {
    const cloud = await cloudOf();
    const made = await run(cloud, gateway());
    expect(results(made)).toEqual(forAll('done'));
    expect(mutations(cloud)).toEqual([
      'vpc network create',
      'vpc subnet create',
      'vpc security-group create',
      'vpc address create',
      'compute disk create',
      'compute instance create',
    ]);
    const again = await run(cloud, gateway());
    expect(changes(again)).toEqual(forAll('none'));
    expect(again.map(({ seen }) => (seen.kind === 'present' ? seen.warnings : seen))).toEqual(ADDRESSES.map(() => []));
  });

  it('is deleted machine first, each deletion confirmed by a read', async () => {
    const cloud = await cloudOf();
    await run(cloud, gateway());
    const deletes = [
      ['instance', 'compute'],
      ['disk', 'compute'],
      ['address', 'vpc'],
      ['security_group', 'vpc'],
      ['subnet', 'vpc'],
      ['network', 'vpc'],
    ].map(([kind, service]) => {
      const logicalId = { disk: 'boot-disk', security_group: 'firewall' }[kind ?? ''] ?? kind ?? '';
      return stepOf(`drop_${kind}`, `${service}.${kind}.delete`, {}, { logicalId });
    });
    const gone = await run(cloud, deletes);
    expect(Object.values(results(gone))).toEqual(ADDRESSES.map(() => 'done'));
    expect(Object.values(changes(await run(cloud, deletes)))).toEqual(ADDRESSES.map(() => 'none'));
  });
});

const listing = (...rows: readonly object[]) => ({ 'vpc network list': JSON.stringify(rows) });

describe('a reader', () => {
  it('runs nothing until it is asked something', () => {
    const { asked, reader } = answering({});
    expect(reader.identity).toEqual({
      providerId: 'yandex-cloud',
      scopeId: FOLDER,
      authenticationSource: 'cli-profile',
    });
    expect(reader.capabilities).toEqual(['inventory', 'resource_lookup']);
    expect('write' in reader).toBe(false);
    expect(asked).toEqual([]);
  });

  it('asks for the version alone to know whether yc is there', async () => {
    const { asked, reader } = answering({ '--version': 'Yandex Cloud CLI 1.15.0 linux/amd64\n' });
    expect(await reader.checkAvailability()).toMatchObject({ available: true, authenticated: null, errorCode: null });
    expect(asked).toEqual([['--version']]);
    expect(await answering({ '--version': 'something else' }).reader.checkAvailability()).toMatchObject({
      available: false,
      errorCode: 'INVALID_RESPONSE',
    });
  });

  it('gives normalised resources, sorted by id', async () => {
    const other = { ...NET, id: 'enp00000000000000000', status: 'SOMETHING', secret: CANARY, labels: { a: 'b' } };
    const found = await answering(listing(NET, other)).reader.listResources('network');
    expect(found).toEqual({
      kind: 'complete',
      found: [
        {
          provider_id: 'yandex-cloud',
          scope_id: FOLDER,
          kind: 'network',
          id: 'enp00000000000000000',
          name: 'net',
          status: 'UNKNOWN',
          zone_id: null,
          labels: { a: 'b' },
          public_addresses: [],
        },
        expect.objectContaining({ id: NET.id }),
      ],
    });
  });
});

describe('an inventory', () => {
  it('has all kinds in their order', async () => {
    const cloud = await cloudOf();
    await run(cloud, gateway());
    const found = await cloud.provider.discoverInventory();
    if (found.kind === 'failed') throw new Error(detailText(found.why));
    const kinds = found.found.map(({ kind }) => kind);
    expect([...new Set(kinds)]).toEqual(['instance', 'disk', 'network', 'subnet', 'address', 'security_group']);
    expect(cloud.provider.kinds).toEqual([...new Set(kinds)]);
    const machine = found.found.find(({ kind }) => kind === 'instance');
    expect(machine).toMatchObject({
      status: 'RUNNING',
      zone_id: 'ru-central1-a',
      public_addresses: [expect.any(String)],
    });
    expect(JSON.stringify(found)).not.toContain('ssh-keys');
  });

  it('that may be truncated is an error', async () => {
    const cloud = await cloudOf();
    await run(cloud, [network(), network({ name: 'second' }, { address: 'second' })]);
    const small = cloud.open({ settings: { ...SETTINGS, inventoryLimit: 2 } });
    expect(await small.listResources('network')).toMatchObject({
      kind: 'failed',
      why: { code: 'INCOMPLETE_INVENTORY', operation: 'yc vpc network list' },
    });
    expect(await small.listResources('subnet')).toEqual({ kind: 'complete', found: [] });
  });

  it('of which one kind fails fails as a whole', async () => {
    const cloud = await cloudOf();
    await run(cloud, [network()]);
    cloud.fake.addFaults({ match: 'vpc address list', action: { kind: 'fail', failure: 'permission_denied' } });
    expect(await cloud.provider.discoverInventory()).toMatchObject({
      kind: 'failed',
      why: { code: 'PERMISSION_DENIED' },
    });
  });
});

describe('a reference', () => {
  const reference = { provider_id: 'yandex-cloud', scope_id: FOLDER, kind: 'network', id: NET.id };

  it('to another scope or provider is refused before anything is looked up', async () => {
    const { asked, reader } = answering({});
    for (const foreign of [
      { ...reference, scope_id: OTHER_FOLDER },
      { ...reference, provider_id: 'google' },
    ])
      expect(await reader.getResource(foreign)).toMatchObject({ kind: 'failed', why: { code: 'SCOPE_MISMATCH' } });
    expect(asked).toEqual([]);
  });

  it('is answered by exactly that resource, of exactly that folder', async () => {
    const cloud = await cloudOf();
    const id = idOf(await run(cloud, [network()]), 'network');
    expect(await cloud.provider.getResource({ ...reference, id })).toMatchObject({ kind: 'complete', found: { id } });
    expect(await cloud.provider.getResource(reference)).toMatchObject({ kind: 'failed', why: { code: 'NOT_FOUND' } });
    const elsewhere = cloud.open({ settings: { ...SETTINGS, folderId: OTHER_FOLDER } });
    expect(await elsewhere.getResource({ ...reference, scope_id: OTHER_FOLDER, id })).toMatchObject({
      kind: 'failed',
      why: { code: 'SCOPE_MISMATCH', operation: 'yc vpc network get' },
    });
  });
});

describe('authentication', () => {
  it('succeeds when the folder is readable and active', async () => {
    const cloud = await cloudOf();
    expect(await cloud.provider.checkAvailability()).toMatchObject({ available: true, authenticated: null });
    expect(await cloud.provider.checkAuthentication()).toMatchObject({
      available: true,
      authenticated: true,
      errorCode: null,
    });
  });

  const STATES: readonly [what: string, fault: FakeYcFault['action'], authenticated: boolean | null, code: string][] = [
    ['a token that has expired', { kind: 'fail', failure: 'token_invalid' }, false, 'AUTHENTICATION'],
    ['of a kind that is over', { kind: 'fail', failure: 'oauth_end_of_life' }, false, 'AUTHENTICATION'],
    ['without permission', { kind: 'fail', failure: 'permission_denied' }, false, 'PERMISSION_DENIED'],
    ['for a folder that is deleted', { kind: 'patch', set: { status: 'DELETING' } }, false, 'CONFLICT'],
    ['for another folder', { kind: 'patch', set: { id: OTHER_FOLDER } }, null, 'SCOPE_MISMATCH'],
    ['an unavailable service', { kind: 'fail', failure: 'unavailable' }, null, 'COMMAND_FAILED'],
  ];
  it.each(STATES)('is not confirmed: %s', async (_what, action, authenticated, errorCode) => {
    const cloud = await cloudOf();
    cloud.fake.addFaults({ match: 'resource-manager folder get', action });
    expect(await cloud.provider.checkAuthentication()).toMatchObject({ authenticated, errorCode });
  });
});
