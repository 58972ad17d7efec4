import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../../support/cloud/realistic.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const RING = `${PROJECT}/locations/europe/keyRings/main`;
const KEY = `${RING}/cryptoKeys/tokens`;
const FIRST = `${KEY}/cryptoKeyVersions/1`;
const ring = google('ring', 'cloudkms.keyRings.ensure', { name: RING });
/** A signing key has no primary version, so its own JSON shows no destruction. */
const key = google(
  'key',
  'cloudkms.keyRings.cryptoKeys.ensure',
  { name: KEY, purpose: 'ASYMMETRIC_SIGN' },
  { protect: false },
);
const version = google('version', 'cloudkms.keyRings.cryptoKeys.cryptoKeyVersions.ensure', { name: FIRST });

const read = async (cloud: Cloud, name: string) =>
  Object(await cloud.outOfBand('GET', `/v1/${name}`, undefined, 'cloudkms'));
const post = (cloud: Cloud, path: string, body = {}) => cloud.outOfBand('POST', `/v1/${path}`, body, 'cloudkms');

async function printed(cloud: Cloud, code: number, verb: string, ...flags: string[]): Promise<string> {
  const ended = await cloud.run([verb, 'playbook.yaml', ...flags]);
  expectExit(ended, code);
  return (ended.stdout + ended.stderr).replace(/\s+/g, ' ');
}

async function withUndeclaredKey() {
  const billingAccountName = 'billingAccounts/0A1B2C-3D4E5F-6A7B8C';
  const project = { projectId: 'acme-logs', parent: ORG, billingAccountName, services: ['cloudkms.googleapis.com'] };
  const cloud = await openRealisticCloud({ seed: { projects: [project] } });
  await applySteps(cloud, [ring, key]);
  cloud.declare([ring]);
  return cloud;
}

const datedWords = async (cloud: Cloud) => `destroys version 1 at ${(await read(cloud, FIRST)).destroyTime}`;

describe('the prune of a key', () => {
  it('says in the plan that the versions go first, and when', async () => {
    expect(await printed(await withUndeclaredKey(), 0, 'plan', '--prune')).toMatch(/only after its versions.*30 days/);
  });

  it('reports the scheduled destruction as data loss, with the exit code of a partial run', async () => {
    const cloud = await withUndeclaredKey();
    const { digest } = (await cloud.plan('--prune')).plan;
    const report = await printed(cloud, 7, 'apply', '--prune', '--confirm', String(digest), '--format', 'markdown');
    expect(report).toMatch(/Data lost.*destruction scheduled/i);
    expect(report).toContain(await datedWords(cloud));
  });

  it('reports no data loss if Google refuses the destruction', async () => {
    const cloud = await withUndeclaredKey();
    const { digest } = (await cloud.plan('--prune')).plan;
    const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'Disable the version first.' } };
    cloud.emulator.addFault({ method: 'POST', path: ':destroy', action: { kind: 'respond', status: 400, body } });
    const report = await printed(cloud, 6, 'apply', '--prune', '--confirm', String(digest), '--format', 'markdown');
    expect(report).not.toMatch(/Data lost|destruction scheduled/i);
  });
});

describe('a scheduled destruction', () => {
  it.each([
    ['is back', [ring, key]],
    ['stays away', [ring]],
  ])('is named with its date until it ends, if the step %s', async (_, steps) => {
    const cloud = await withUndeclaredKey();
    cloud.declare(steps);
    const ofDrift = (await cloud.run(['drift', 'playbook.yaml'])).code ?? -1;
    cloud.declare([ring]);
    expectExit(await cloud.converge('--prune'), 7);
    cloud.declare(steps);
    const reports = async () => [
      await printed(cloud, 0, 'plan'),
      await printed(cloud, 0, 'plan', '--prune'),
      await printed(cloud, ofDrift, 'drift'),
    ];
    for (const report of await reports()) expect(report).toContain(await datedWords(cloud));
    cloud.clock.advance(31 * 864e5);
    for (const report of await reports()) expect(report).not.toContain('DESTRUCTION_SCHEDULED');
  });

  it('is named whoever scheduled it, changes no digest, and ends with a restore', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [ring, key, version]);
    const before = (await cloud.plan()).plan;
    await post(cloud, `${FIRST}:destroy`);
    const { plan } = await cloud.plan();
    expect(plan.digest).toBe(before.digest);
    for (const address of ['key', 'version'])
      expect(stepAt(plan, address).diagnostics[0]?.code).toBe('DESTRUCTION_SCHEDULED');
    expect(stepAt(plan, 'key').diagnostics[0]?.hint).toContain(
      'versions restore 1 --key tokens --keyring main --location europe --project acme-logs',
    );
    await post(cloud, `${FIRST}:restore`);
    expect(await printed(cloud, 0, 'plan')).not.toContain('DESTRUCTION_SCHEDULED');
  });

  it('is not ruled out if the versions may not be listed', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [ring, key]);
    cloud.emulator.addFault({ method: 'GET', path: 'cryptoKeyVersions', action: { kind: 'respond', status: 403 } });
    for (const verb of ['plan', 'drift']) expect(await printed(cloud, 0, verb)).toContain('could not be listed');
  });
});

it('a key with an imported version is refused before any version is destroyed', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [ring, key]);
  await post(cloud, `${KEY}/cryptoKeyVersions:import`, { importJob: `${RING}/importJobs/once` });
  cloud.declare([ring]);
  const plan = await printed(cloud, 0, 'plan', '--prune');
  expect(plan).toContain('never deletes an imported version');
  expect(plan).toContain('infra forget key ');
  expectExit(await cloud.converge('--prune'), 5);
  expect(await read(cloud, FIRST)).toMatchObject({ state: 'ENABLED' });
});
