import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../../support/cloud/realistic.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const RING = `${PROJECT}/locations/europe/keyRings/main`;
const KEY = `${RING}/cryptoKeys/tokens`;
const ring = google('ring', 'cloudkms.keyRings.ensure', { name: RING });
const key = (tool = {}, fields = {}) =>
  google('key', 'cloudkms.keyRings.cryptoKeys.ensure', { name: KEY, purpose: 'ENCRYPT_DECRYPT', ...fields }, tool);
const version = (tool: Record<string, unknown>, input: object = { parent: KEY }, step = 'version') =>
  google(step, 'cloudkms.keyRings.cryptoKeys.cryptoKeyVersions.ensure', { ...input }, tool);

const read = async (cloud: Cloud, name: string) =>
  Object(await cloud.outOfBand('GET', `/v1/${name}`, undefined, 'cloudkms'));
const states = async (cloud: Cloud) =>
  (await read(cloud, `${KEY}/cryptoKeyVersions`)).cryptoKeyVersions.map(({ state }: { state: string }) => state);
const primary = async (cloud: Cloud) => (await read(cloud, KEY)).primary.name.replace(/.*\//, '');
const calls = async (cloud: Cloud, steps: readonly Step[], defaults = {}) =>
  (await applySteps(cloud, [ring, ...steps], defaults)).writes.map(
    ({ method, path }) => `${method} ${path.replace(/.*\//, '')}`,
  );
const UNPRUNED = { prune: false };

describe("a key's schedule", () => {
  const daysLeft = async (cloud: Cloud) =>
    Math.round((Date.parse((await read(cloud, KEY)).nextRotationTime) - Date.now()) / 864e5);

  it('starts one period after the write that sets the period', async () => {
    const cloud = await openProject();
    await calls(cloud, [key({}, { rotationPeriod: '7776000s' })]);
    expect(await daysLeft(cloud)).toBe(90);
    await calls(cloud, [key({}, { rotationPeriod: '172800s' })]);
    expect(await daysLeft(cloud)).toBe(2);
    expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
    cloud.declare([ring, key({}, { rotationPeriod: null })]);
    await cloud.converge();
    expect(await read(cloud, KEY)).not.toHaveProperty('nextRotationTime');
  });

  it('keeps a declared time, and a time that no edit of the period moves', async () => {
    const cloud = await openProject();
    const nextRotationTime = '2099-01-01T00:00:00Z';
    await calls(cloud, [key({}, { rotationPeriod: '7776000s', nextRotationTime })]);
    await calls(cloud, [key({}, { rotationPeriod: '172800s', nextRotationTime })]);
    await calls(cloud, [key({}, { rotationPeriod: '172800s', labels: { team: 'web' } })], UNPRUNED);
    expect(await read(cloud, KEY)).toMatchObject({ nextRotationTime });
  });

  it('goes on, as for a new key, if only the time leaves the step', async () => {
    const cloud = await openProject();
    await calls(cloud, [key({}, { rotationPeriod: '172800s', nextRotationTime: '2099-01-01T00:00:00Z' })]);
    await calls(cloud, [key({}, { rotationPeriod: '172800s' })]);
    expect(await daysLeft(cloud)).toBe(2);
    expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  });
});

describe("the revision of a key's step", () => {
  const ROTATION = ['POST cryptoKeyVersions', 'POST tokens:updatePrimaryVersion'];

  it('makes a primary version if it is new, and none if the log has had it', async () => {
    const cloud = await openProject();
    expect(await calls(cloud, [key({ revision: 1 })])).toEqual(['POST keyRings', 'POST cryptoKeys']);
    expect(await calls(cloud, [key({ revision: 2 })])).toEqual(ROTATION);
    expect(await calls(cloud, [key({ revision: 2 }, { labels: { a: 'b' } })])).toEqual(['PATCH tokens']);
    for (const tool of [{ revision: 1 }, {}, { revision: 2 }])
      expect(await calls(cloud, [key(tool, { labels: { a: 'b' } })])).toEqual([]);
    expect(await calls(cloud, [key({ revision: 3 }, { labels: { a: 'c' } })])).toEqual(['PATCH tokens', ...ROTATION]);
    expect([await states(cloud), await primary(cloud)]).toEqual([['ENABLED', 'ENABLED', 'ENABLED'], '3']);
    expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  });

  it('sets no primary version for a signing key', async () => {
    const cloud = await openProject();
    await calls(cloud, [key({}, { purpose: 'ASYMMETRIC_SIGN' })]);
    expect(await calls(cloud, [key({ revision: 1 }, { purpose: 'ASYMMETRIC_SIGN' })])).toEqual([
      'POST cryptoKeyVersions',
    ]);
  });

  it('makes one version after a lost response, although the apply reads the key again', async () => {
    const cloud = await openProject();
    await calls(cloud, [key({ revision: 1 })]);
    cloud.declare([ring, key({ revision: 2 })]);
    cloud.emulator.addFault({ method: 'POST', path: 'cryptoKeyVersions', action: { kind: 'resetAfter' } });
    expect((await cloud.converge()).code).toBe(7);
    cloud.emulator.clearFaults();
    await cloud.applied();
    expect([(await states(cloud)).length, await primary(cloud)]).toEqual([2, '2']);
  });

  it.each([
    ['cryptoKeyVersions', { kind: 'resetAfter' }],
    ['cryptoKeyVersions', { kind: 'reset' }],
    ['updatePrimaryVersion', { kind: 'respond', status: 403 }],
  ] as const)('makes one version although %s meets %j', async (path, action) => {
    const cloud = await openProject();
    await calls(cloud, [key({ revision: 1 })]);
    cloud.declare([ring, key({ revision: 2 })]);
    cloud.emulator.addFault({ method: 'POST', path, action });
    expect((await cloud.converge()).code).toBe(7);
    cloud.emulator.clearFaults();
    await calls(cloud, [key({ revision: 2 })]);
    expect([(await states(cloud)).length, await primary(cloud)]).toEqual([2, '2']);
    expect(await calls(cloud, [key({ revision: 3 })])).toEqual(ROTATION);
  });

  it('is refused for a key whose material is imported', async () => {
    const cloud = await openProject();
    await calls(cloud, [key({}, { importOnly: true })]);
    cloud.declare([ring, key({ revision: 1 }, { importOnly: true })]);
    expect(stepAt((await cloud.plan()).plan, 'key').change).toBe('blocked');
  });
});

describe("a version's step", () => {
  it('makes a version for each new revision, and leaves the earlier ones', async () => {
    const cloud = await openProject();
    await calls(cloud, [key(), version({ revision: 1 })]);
    expect(await calls(cloud, [key(), version({ revision: 2 })], UNPRUNED)).toEqual(['POST cryptoKeyVersions']);
    await cloud.converge('--prune');
    expect(await calls(cloud, [key(), version({ revision: 1 })], UNPRUNED)).toEqual([]);
    expect(await calls(cloud, [key(), version({ revision: 1 }, { parent: KEY, state: 'DISABLED' })], UNPRUNED)).toEqual(
      ['PATCH 2'],
    );
    expect(await states(cloud)).toEqual(['ENABLED', 'DISABLED', 'ENABLED']);
  });

  it('holds the former version until it is forgotten', async () => {
    const cloud = await openProject();
    await calls(cloud, [key(), version({ revision: 1 })]);
    cloud.declare([ring, key(), version({ revision: 2 })]);
    expectExit(await cloud.converge(), 2);
    const hints = (await cloud.plan()).plan.steps.flatMap(({ diagnostics }) => diagnostics.map(({ hint }) => hint));
    expect(hints.join()).not.toContain('former name');
    const forget = /has a new revision\..*?`infra (forget .*?)`/.exec(hints.join())?.[1]?.split(' ') ?? [];
    const { digest } = JSON.parse((await cloud.run([...forget, '--format', 'json'])).stdout);
    expectExit(await cloud.run([...forget, '--confirm', digest]), 0);
    expect(await calls(cloud, [key(), version({ revision: 2 })])).toEqual([]);
    expect(await states(cloud)).toEqual(['ENABLED', 'ENABLED', 'ENABLED']);
  });

  it('makes no second version after a lost response', async () => {
    const cloud = await openProject();
    cloud.declare([ring, key(), version({ revision: 1 })]);
    cloud.emulator.addFault({ method: 'POST', path: 'cryptoKeyVersions', nth: 1, action: { kind: 'resetAfter' } });
    await cloud.converge();
    expect(stepAt((await cloud.plan()).plan, 'version').change).toBe('blocked');
    expect(await states(cloud)).toHaveLength(2);
  });

  it("makes a named version only if it is the key's next one", async () => {
    const cloud = await openProject();
    const named = (number: number) => version({}, { name: `${KEY}/cryptoKeyVersions/${number}` }, `v${number}`);
    await calls(cloud, [key(), named(3), named(2), named(1)]);
    expect(await states(cloud)).toHaveLength(3);
    cloud.declare([ring, key(), named(5)]);
    expect(stepAt((await cloud.plan()).plan, 'v5').change).toBe('blocked');
  });

  it('keeps the version that it has found by its fields, when the key gets another', async () => {
    const cloud = await openProject();
    const found = version({}, { parent: KEY, state: 'ENABLED' });
    await calls(cloud, [key()]);
    await calls(cloud, [key(), found]);
    await calls(cloud, [key({ revision: 1 }), found]);
    expect(stepAt((await cloud.plan()).plan, 'version').resource_id).toBe(`${KEY}/cryptoKeyVersions/1`);
  });

  it('asks for a revision', async () => {
    const cloud = await openProject();
    cloud.declare([version({})]);
    expect((await cloud.run(['plan', 'playbook.yaml', '--offline'])).stderr).toContain('write revision: 1');
  });
});

describe('the delete of a key', () => {
  const released = [
    ring,
    key({ protect: false }, { rotationPeriod: '172800s' }),
    version({ revision: 1, protect: false }),
  ];

  it('takes its versions along', async () => {
    const cloud = await openProject();
    await applySteps(cloud, released);
    expectExit(await destroyAll(cloud), 0);
    expect(cloud.state.resources).toEqual({});
  });

  it('is not sent if a version was made since the plan', async () => {
    const cloud = await openProject();
    await applySteps(cloud, released);
    const destroy = ['destroy', 'playbook.yaml', '--format', 'json'];
    const { digest } = JSON.parse((await cloud.run(destroy)).stdout);
    await cloud.outOfBand('POST', `/v1/${KEY}/cryptoKeyVersions`, {}, 'cloudkms');
    expect((await cloud.run([...destroy, '--confirm', digest])).code).toBe(5);
    expect(await states(cloud)).toEqual(['ENABLED', 'ENABLED', 'ENABLED']);
  });

  it('schedules their destruction, and ends once Google has destroyed them', async () => {
    const services = ['cloudkms.googleapis.com'];
    const project = {
      projectId: 'acme-logs',
      parent: ORG,
      billingAccountName: 'billingAccounts/0A1B2C-3D4E5F-6A7B8C',
      services,
    };
    const cloud = await openRealisticCloud({ seed: { projects: [project] } });
    await applySteps(cloud, released, { poll: { interval_ms: 1000 } });
    const held = await destroyAll(cloud);
    expectExit(held, 7);
    expect(held.stdout).toContain('It destroys the last one at');
    expect(await states(cloud)).toEqual(['DESTROY_SCHEDULED', 'DESTROY_SCHEDULED']);
    expect(await read(cloud, KEY)).not.toHaveProperty('rotationPeriod');
    cloud.clock.advance(31 * 864e5);
    expectExit(await destroyAll(cloud), 0);
  });
});
