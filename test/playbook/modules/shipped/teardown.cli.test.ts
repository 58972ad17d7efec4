import { expect, it } from 'vitest';
import type { EmulatorKnobs } from '../../../../src/emulator/google/options.ts';
import { applySchema } from '../../../support/cloud/contract.ts';
import { ACCOUNT, type Cloud, codesOf, expectExit, ORG, parsed, stepAt } from '../../../support/cloud/google.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { applyInOneRun, SLOW } from '../../../support/scenes/realistic.ts';

const SITE = { project: 'acme-shop', region: 'europe-west1' };
const APIS = ['cloudasset', 'compute', 'iam', 'run', 'secretmanager', 'servicenetworking', 'sqladmin'];
const PROJECT = {
  projectId: SITE.project,
  parent: ORG,
  billingAccountName: ACCOUNT,
  services: APIS.map((api) => `${api}.googleapis.com`),
};
const NETWORK = { step: 'network', use: 'infra/network', with: SITE };
const DB = { step: 'db', use: 'infra/postgres', protect: false, with: { ...SITE, deletion_protection: false } };
const APP = {
  step: 'app',
  use: 'infra/run-service',
  with: { ...SITE, image: 'shop:1', database: '{{ steps.db.outputs.connection }}' },
};
const NO_HOLDS = { subnetHoldSeconds: 0, connectionHoldSeconds: 0 };
const HOUR_MS = 3_600_000;
const CONNECTION = 'network/services_connection[main]';
const DATABASE = 'db/databases[app]';
const refusal = (message: string) =>
  ({ kind: 'respond', status: 400, body: { error: { code: 400, message } } }) as const;

async function openShop(workflow: readonly object[], knobs: EmulatorKnobs = {}, projects = [PROJECT]) {
  const cloud = await openRealisticCloud({ holdsPolls: true, knobs, seed: { projects } });
  const defaults = { stack: 'shop', ...cloud.defaults };
  cloud.writeText(
    'playbook.yaml',
    yamlText({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow }),
  );
  await applyInOneRun(cloud);
  return cloud;
}

async function destroy(cloud: Cloud, ...flags: readonly string[]) {
  const words = ['destroy', 'playbook.yaml', '--format', 'json', ...flags];
  const planned = await cloud.run(words);
  expectExit(planned, 0);
  const ended = await cloud.run([...words, '--confirm', JSON.parse(planned.stdout).digest]);
  const report = parsed(ended, applySchema.omit({ command: true }).loose());
  const undone = report.steps.filter(({ outcome }) => outcome !== 'deleted' && outcome !== 'absent');
  const errorAt = (address: string) => stepAt(report, address).diagnostics.find(({ severity }) => severity === 'error');
  return { ...ended, report, errorAt, left: Object.fromEntries(undone.map((step) => [step.address, step.outcome])) };
}

const servicesLeft = (cloud: Cloud) => [...new Set(Object.keys(cloud.state.resources).map((key) => key.split('/')[2]))];
const owned = async (cloud: Cloud) => (await cloud.json('log', 'owned')).owned;

it('removes all that costs money at once, and the rest as Google lets go of it', SLOW, async () => {
  const cloud = await openShop([NETWORK, DB, APP]);
  const first = await destroy(cloud);
  expectExit(first, 7);
  const behindConnection = {
    [CONNECTION]: 'failed',
    'network/services_range[main]': 'blocked',
    'network/network': 'blocked',
  };
  expect(first.left).toEqual({ ...behindConnection, 'network/subnet': 'failed' });
  expect(servicesLeft(cloud).sort()).toEqual(['compute', 'servicenetworking']);
  expect(first.errorAt('network/subnet')).toMatchObject({
    code: 'IN_USE',
    retryable: true,
    detail: expect.stringContaining('Google still holds it for Cloud Run'),
    hint: expect.stringMatching(/Wait two hours.*gcloud compute addresses list/),
  });
  expect(first.errorAt(CONNECTION)).toMatchObject({
    code: 'IN_USE',
    retryable: true,
    hint: expect.stringContaining(
      'gcloud compute networks peerings delete servicenetworking-googleapis-com --network=main --project=acme-shop',
    ),
  });
  expect(cloud.writes.filter((write) => /removePeering|serverless/.test(write))).toEqual([]);

  cloud.clock.advance(2 * HOUR_MS);
  expect((await destroy(cloud)).left).toEqual(behindConnection);

  const peering = { name: 'servicenetworking-googleapis-com' };
  await cloud.outOfBand('POST', '/compute/v1/projects/acme-shop/global/networks/main/removePeering', peering);
  expectExit(await destroy(cloud), 0);
  expect(await owned(cloud)).toEqual([]);
});

it("destroys the README's service with its own project in one run", SLOW, async () => {
  const values = { project: SITE.project, parent: ORG, billing_account: ACCOUNT, services: APIS };
  const project = { step: 'project', use: 'infra/project', protect: false, with: values };
  const cloud = await openShop([project, NETWORK, DB, APP], {}, []);
  expectExit(await destroy(cloud), 0);
  expect(cloud.projectOf(SITE.project).state).toBe('DELETE_REQUESTED');
});

it('deletes an instance whose database and user stay in use, without waiting for them', SLOW, async () => {
  const cloud = await openShop([NETWORK, DB, APP], { ...NO_HOLDS, sessionSeconds: 86_400 });
  const ownsTables = refusal('Invalid request: role "app" cannot be dropped because some objects depend on it');
  cloud.emulator.addFault({ method: 'DELETE', path: '/users', action: ownsTables });
  const destroyed = await destroy(cloud);
  expectExit(destroyed, 0);
  expect(stepAt(destroyed.report, DATABASE).outcome).toBe('deleted');
  expect(cloud.writes.filter((write) => write.includes('/databases/app'))).toEqual([]);
  expect([servicesLeft(cloud), await owned(cloud)]).toEqual([[], []]);
});

it('keeps the database, the user, its password and the network if the instance stays', SLOW, async () => {
  const cloud = await openShop([NETWORK, DB, APP]);
  cloud.emulator.addFault({ method: 'DELETE', path: '/instances/main$', action: refusal('No.') });
  const { left, errorAt } = await destroy(cloud);
  expect(left).toMatchObject({ [DATABASE]: 'blocked', 'db/user': 'blocked', 'db/instance': 'failed' });
  expect(left).toMatchObject({ 'db/password': 'blocked', 'network/subnet': 'blocked' });
  expect(errorAt('db/user')?.detail).toContain('keeps its access');
});

it('reports the open sessions if only the database goes', SLOW, async () => {
  const cloud = await openShop([NETWORK, DB, APP], { sessionSeconds: 86_400 });
  const { errorAt } = await destroy(cloud, '--target', DATABASE, '--target', 'app');
  expect(errorAt(DATABASE)).toMatchObject({ code: 'IN_USE', hint: expect.stringContaining('sessions') });
});

it("waits for a deleted service's sessions if only the database goes", SLOW, async () => {
  const cloud = await openShop([NETWORK, DB, APP], { sessionSeconds: 120 });
  const destroyed = await destroy(cloud, '--target', DATABASE, '--target', 'app');
  expect(stepAt(destroyed.report, DATABASE).outcome).toBe('deleted');
  expect(cloud.writes.filter((write) => write.includes('/databases/app')).length).toBeGreaterThan(5);
});

it('takes the users of an instance that somebody has deleted for gone', SLOW, async () => {
  const cloud = await openShop([NETWORK, DB], NO_HOLDS);
  await cloud.outOfBand('DELETE', '/v1/projects/acme-shop/instances/main', undefined, 'sqladmin');
  const destroyed = await destroy(cloud);
  expectExit(destroyed, 0);
  expect(stepAt(destroyed.report, 'db/user').outcome).toBe('absent');
});

it('does not take a user for gone that it may not read in a live instance', SLOW, async () => {
  const cloud = await openShop([NETWORK, DB]);
  cloud.deny('/users');
  const { plan } = await cloud.plan();
  expect(codesOf(stepAt(plan, 'db/user').diagnostics)).toContain('PERMISSION_DENIED');
});

it("finds neither the stack's connection, nor automatic backups, nor Cloud Run's address unmanaged", SLOW, async () => {
  const cloud = await openShop([NETWORK, DB, APP], { assetSeconds: 0 });
  const search = async () => {
    const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--unmanaged', '--format', 'json']);
    const { unmanaged, left_out: leftOut } = JSON.parse(stdout);
    return { leftOut, kinds: unmanaged.map(({ kind }: { kind: string }) => kind).sort() };
  };
  const { kinds, leftOut } = await search();
  expect(kinds).toEqual(['project']);
  expect(leftOut).toContainEqual({ reason: 'automatic backups', count: 1 });
  expect(Object.keys(cloud.state.resources).join()).toContain('/addresses/serverless-ipv4-');

  await cloud.outOfBand('POST', '/v1/projects/acme-shop/backups', { name: 'mine', type: 'ON_DEMAND' }, 'sqladmin');
  const { urn } = stepAt((await cloud.plan()).plan, CONNECTION);
  const { digest } = await cloud.json('forget', urn ?? '');
  expectExit(await cloud.run(['forget', urn ?? '', '--confirm', digest]), 0);
  expect((await search()).kinds).toEqual(['project', 'servicenetworking.services.connections', 'sqladmin.backups']);
});
