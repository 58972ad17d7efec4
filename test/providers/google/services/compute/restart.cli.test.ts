import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { type Cloud, expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../../support/cloud/realistic.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import {
  ALLOWED,
  boot,
  disk,
  LARGER,
  MACHINE,
  NETWORK,
  open,
  read,
  refuseOnce,
  URL,
  ZONE,
} from '../../support/machine.ts';

const plain = rewinding(() => open());
const onMilan = rewinding(() =>
  open({ machineType: `${ZONE}/machineTypes/n2d-standard-2`, minCpuPlatform: 'AMD Milan' }),
);

describe('a change that needs a stopped machine', () => {
  it.each([
    ['setMachineType', LARGER],
    ['setServiceAccount', { serviceAccounts: [{ email: 'app@acme.example', scopes: ['a'] }] }],
    ['updateShieldedInstanceConfig', { shieldedInstanceConfig: { enableSecureBoot: true } }],
    ['setScheduling', { scheduling: { minNodeCpus: 2 } }],
    ['PUT', { advancedMachineFeatures: { threadsPerCore: 1 } }],
  ])('goes by %s, and only with allow_restart', async (call, edit) => {
    const machine = await plain();
    const { change, diagnostics } = await machine.plan(edit);
    expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringContaining('allow_restart: true')]);
    expect((await machine.apply(edit, ALLOWED)).calls).toEqual(['stop', call, 'start']);
  });

  const TYPE = 'setMachineType';
  const PLATFORM = 'setMinCpuPlatform';

  it.each([
    ['n2-standard-2', 'Intel Ice Lake', [PLATFORM, TYPE, PLATFORM]],
    ['e2-small', null, [PLATFORM, TYPE]],
    ['e2-small', 'Automatic', [PLATFORM, TYPE]],
    ['n2d-standard-4', 'AMD Milan', [TYPE]],
    ['n2d-standard-2', 'AMD Rome', [PLATFORM]],
    ['n2d-standard-2', null, [PLATFORM]],
  ])('moves an N2D machine on AMD Milan to %s on %s in one restart', async (type, minCpuPlatform, calls) => {
    const machine = await onMilan();
    const edit = { machineType: `${ZONE}/machineTypes/${type}`, minCpuPlatform };
    expect((await machine.apply(edit, ALLOWED)).calls).toEqual(['stop', ...calls, 'start']);
    expect((await machine.plan(edit, ALLOWED)).change).toBe('none');
  });

  it('takes the platform Automatic for none, so a cleared one restarts nothing again', async () => {
    const machine = await onMilan();
    // Without `strictWorkloads`, the emulator returns the platform as it was sent.
    await machine.cloud.outOfBand('POST', '/_emulator/knobs', { strictWorkloads: false });
    await machine.apply({ minCpuPlatform: null }, ALLOWED);
    expect(await read(machine.cloud)).toMatchObject({ minCpuPlatform: 'Automatic' });
    expect((await machine.plan({ minCpuPlatform: null }, ALLOWED)).change).toBe('none');
  });

  it.each([
    ['e2-small', 'AMD Milan'],
    ['e2-small', undefined],
    ['n2-standard-2', undefined],
    ['n2d-standard-2', 'Intel Ice Lake'],
  ])('blocks the move from AMD Milan to %s on %s, before the machine is stopped', async (type, minCpuPlatform) => {
    const edit = { machineType: `${ZONE}/machineTypes/${type}`, minCpuPlatform };
    const { change, diagnostics } = await (await onMilan()).plan(edit, ALLOWED, '--no-prune');
    expect(change).toBe('blocked');
    expect(diagnostics.map(({ hint }) => hint).join()).toContain('minCpuPlatform: Automatic');
  });

  it.each([[[]], [['--prune']]])('clears a removed platform that a new type does not have, with %j', async (flags) => {
    const edit = { machineType: `${ZONE}/machineTypes/e2-small`, minCpuPlatform: undefined };
    expect((await (await onMilan()).plan(edit, ALLOWED, ...flags)).change).toBe('update');
  });

  it('sets the type before the first CPU platform, whichever the step names first', async () => {
    const edit = { minCpuPlatform: 'AMD Milan', machineType: `${ZONE}/machineTypes/n2d-standard-2` };
    expect((await (await plain()).apply(edit, ALLOWED)).calls).toEqual(['stop', TYPE, PLATFORM, 'start']);
  });

  it('switches between Spot and standard, with the settings that each needs', async () => {
    const spot = {
      provisioningModel: 'SPOT',
      preemptible: true,
      automaticRestart: false,
      onHostMaintenance: 'TERMINATE',
    };
    const machine = await open({ scheduling: { provisioningModel: 'SPOT' } });
    await machine.cloud.outOfBand('POST', `${URL}/setScheduling`, { ...spot, instanceTerminationAction: 'STOP' });
    await machine.cloud.confirm('adopt playbook.yaml');
    const { calls, bodies } = await machine.apply({ scheduling: { provisioningModel: 'STANDARD' } }, ALLOWED);
    expect(calls).toEqual(['stop', 'setScheduling', 'start']);
    expect(bodies[1]).toEqual({
      provisioningModel: 'STANDARD',
      preemptible: false,
      automaticRestart: true,
      onHostMaintenance: 'MIGRATE',
    });
    expectExit(await machine.cloud.drift('--strict'), 0);
    expect((await machine.apply({}, ALLOWED)).bodies[1]).toEqual(spot);
    const declared = { provisioningModel: 'STANDARD', automaticRestart: false };
    expect((await machine.apply({ scheduling: declared }, ALLOWED)).bodies[1]).toMatchObject(declared);
  });

  it.each([
    [
      'STANDARD',
      { provisioningModel: 'SPOT', preemptible: true, automaticRestart: false, onHostMaintenance: 'TERMINATE' },
    ],
    [
      'SPOT',
      { provisioningModel: 'STANDARD', preemptible: false, automaticRestart: true, onHostMaintenance: 'MIGRATE' },
    ],
  ])("switches to %s while the other model's settings leave the step", async (provisioningModel, scheduling) => {
    const machine = await open({ scheduling });
    const { calls } = await machine.apply(
      { scheduling: { provisioningModel } },
      { ...ALLOWED, dropped_fields: 'clear' },
    );
    expect(calls).toEqual(['stop', 'setScheduling', 'start']);
  });

  it("needs a word on a local SSD's data", async () => {
    const machine = await open({ disks: [boot(), { type: 'SCRATCH' }] });
    const { change, diagnostics } = await machine.plan(LARGER, ALLOWED);
    expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringContaining('discardLocalSsd')]);
    const discarding = { ...ALLOWED, options: { discardLocalSsd: true } };
    const codes = async (edit: JsonObject) =>
      (await machine.plan(edit, discarding)).diagnostics.map(({ code }) => code);
    expect(await codes({})).toContain('EDIT_NOT_SENT');
    expect(await codes(LARGER)).not.toContain('EDIT_NOT_SENT');
    expect(await codes(LARGER)).toContain('DISCARDS_DATA');
    const loses = async (edit: JsonObject, tool: JsonObject) =>
      (await machine.plan(edit, tool)).dangers.includes('data-loss');
    expect(await loses({}, discarding)).toBe(false);
    expect(await loses(LARGER, { ...ALLOWED, options: { discardLocalSsd: false } })).toBe(false);
    expect(await loses({ status: 'TERMINATED' }, discarding)).toBe(true);
    expect(await loses(LARGER, discarding)).toBe(true);
    const { stdout } = await machine.cloud.run(['plan', 'playbook.yaml']);
    expect(stdout).not.toContain('https://www.googleapis.com');
    const { queries } = await machine.apply(LARGER, { ...ALLOWED, options: { discardLocalSsd: false } });
    expect(queries[0]).toMatchObject({ discardLocalSsd: ['false'] });
  });

  it('stops no machine that only the keys of its disks can start', async () => {
    const { cloud, plan } = await open({ disks: [boot(), disk('a')] });
    const live = (await read(cloud)) as { disks: object[] };
    const disks = live.disks.map((one) => ({ ...one, diskEncryptionKey: { sha256: 'aGFzaA==' } }));
    await cloud.outOfBand('PUT', URL, { ...live, disks });
    const { change, diagnostics } = await plan(LARGER, ALLOWED);
    expect([change, diagnostics[0]?.detail]).toEqual(['blocked', expect.stringContaining('customer-supplied key')]);
  });

  it('leaves a stopped machine stopped', async () => {
    const machine = await plain();
    await machine.cloud.outOfBand('POST', `${URL}/stop`);
    expect((await machine.plan(LARGER)).change).toBe('update');
    expect((await machine.apply(LARGER, ALLOWED)).calls).toEqual(['setMachineType']);
  });

  it('starts the machine although Google refuses the change', async () => {
    const { cloud, plan } = await plain();
    refuseOnce(cloud, 'setMachineType');
    const { digest, diagnostics } = await plan(LARGER, ALLOWED);
    expect(diagnostics.map(({ code }) => code)).toContain('RESTARTS');
    const applied = await cloud.apply(digest);
    expect(applied.report.summary.failed).toBe(1);
    expect(await read(cloud)).toMatchObject({ status: 'RUNNING', machineType: expect.stringMatching(/small$/) });
  });

  it.each<[string, (cloud: Cloud) => void]>([
    ['a refused start', (cloud) => refuseOnce(cloud, 'start')],
    [
      'an unanswered stop',
      ({ emulator }) => emulator.addFault({ path: `${URL}/stop`, nth: 1, action: { kind: 'resetAfter' } }),
    ],
  ])('reports %s, and the same digest finishes the restart', async (_, fail) => {
    const { cloud, plan } = await plain();
    const { digest } = await plan(LARGER, ALLOWED);
    fail(cloud);
    expect((await cloud.apply(digest)).stdout).toContain('may still be stopped');
    expect((await plan(LARGER, ALLOWED)).diagnostics.map(({ code }) => code)).toContain('MACHINE_STOPPED');
    const finished = await cloud.apply(digest);
    expectExit(finished, 0);
    expect(finished.stdout).not.toMatch(/MACHINE_STOPPED|OUT_OF_SERVICE/);
    expect(await read(cloud)).toMatchObject({ status: 'RUNNING', machineType: expect.stringMatching(/standard-4$/) });
    await cloud.outOfBand('POST', `${URL}/stop`);
    expect((await plan(LARGER, ALLOWED)).change).toBe('none');
  });

  it('finishes a restart although the apply reads the machine again', async () => {
    const { cloud, plan } = await plain();
    const { digest } = await plan(LARGER, ALLOWED);
    refuseOnce(cloud, 'start');
    await cloud.apply(digest);
    expectExit(await cloud.apply(digest), 0);
    expect(await read(cloud)).toMatchObject({ status: 'RUNNING' });
  });

  it('does not forget a restart while the machine is starting, because that start may fail', async () => {
    const { cloud, plan } = await plain();
    const { digest } = await plan(LARGER, ALLOWED);
    refuseOnce(cloud, 'start');
    await cloud.apply(digest);
    const body = { ...Object(await read(cloud)), status: 'STAGING' };
    cloud.emulator.addFault({ method: 'GET', path: `${URL}$`, action: { kind: 'respond', status: 200, body } });
    await cloud.run(['recover', 'playbook.yaml']);
    cloud.emulator.clearFaults();
    await cloud.applied();
    expect(await read(cloud)).toMatchObject({ status: 'RUNNING' });
  });

  it('can go back to the old type if the new one does not start', async () => {
    const { cloud, plan, apply } = await plain();
    refuseOnce(cloud, 'start');
    await cloud.apply((await plan(LARGER, ALLOWED)).digest);
    expect((await apply({})).calls).toEqual(['setMachineType', 'start']);
  });
});

describe('a machine that somebody is stopping', () => {
  const RESIZED = { machineType: expect.stringMatching(/standard-4$/) };

  async function stopping() {
    const projects = [{ projectId: 'acme-logs', parent: ORG, services: ['compute.googleapis.com'] }];
    const cloud = await openRealisticCloud({ seed: { projects } });
    const convergeSteps = (edit: object, tool = {}) => {
      const input = { name: `${PROJECT}/${ZONE}/instances/app`, ...MACHINE, ...edit };
      cloud.write({ steps: [NETWORK, google('app', 'compute.instances.ensure', input, tool)] });
      return cloud.converge();
    };
    expectExit(await convergeSteps({}), 0);
    await cloud.outOfBand('POST', `${URL}/stop`);
    expect(await read(cloud)).toMatchObject({ status: 'STOPPING' });
    await expect(cloud.outOfBand('POST', `${URL}/setMachineType`, LARGER)).rejects.toThrow('not ready');
    return { cloud, convergeSteps };
  }

  it.each([ALLOWED, {}])('is changed once it has stopped, and stays stopped with %j', async (tool) => {
    const { cloud, convergeSteps } = await stopping();
    const metadata = { items: [{ key: 'startup-script', value: 'serve' }] };
    const applied = await convergeSteps({ ...LARGER, metadata }, tool);
    expectExit(applied, 0);
    expect(await read(cloud)).toMatchObject({ status: 'TERMINATED', ...RESIZED });
    expect(stepAt(applied.report, 'app').diagnostics.map(({ code }) => code)).not.toContain('NOT_IN_EFFECT');
  });

  it('makes a plan of its status stale, and the next plan starts it', async () => {
    const { cloud, convergeSteps } = await stopping();
    const edit = { ...LARGER, status: 'RUNNING' };
    expectExit(await convergeSteps(edit), 5);
    expectExit(await convergeSteps(edit), 0);
    expect(await read(cloud)).toMatchObject({ status: 'RUNNING', ...RESIZED });
  });
});
