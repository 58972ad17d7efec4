// An applied `protect: false` lasts as long as the step has it.
import { describe, expect, it } from 'vitest';
import { boot, MACHINE, NETWORK, ZONE } from '../../providers/google/support/machine.ts';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { bucket as bucketOfStack, openStacks, topic } from '../../support/cloud/stacks.ts';
import { database, FREE, instance } from '../../support/scenes/locked-database.ts';
import { confirmRemoval, remove } from '../../support/scenes/removing.ts';
import { declareServices, openServices } from '../../support/yandex-services/steps.ts';

const bucket = (keys = {}, input = {}, step = 'files') =>
  google(step, 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-logs', location: 'EU', ...input }, keys);
const freed = rewinding(() => openProjectWith([bucket(FREE)]));
const pruned = async (cloud: Cloud) => (await remove(cloud, 'prune')).sent;
const logOf = (cloud: Cloud) => cloud.readText('.infra/eventlog.jsonl');

describe('a step that is applied without its protect: false', () => {
  it('shows one record, which is pending until an apply', async () => {
    const cloud = await freed();
    cloud.declare([bucket()]);
    const before = await cloud.plan('--detailed-exitcode');
    expectExit(before, 2);
    expect(stepAt(before.plan, 'files')).toMatchObject({ change: 'none', record: 'protect', diagnostics: [] });
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toMatch(/the default applies again.*--confirm/s);
    await cloud.applied();
    const after = await cloud.plan('--detailed-exitcode');
    expect([after.code, stepAt(after.plan, 'files').record]).toEqual([0, null]);
  });

  it.each([
    ['alone', bucket()],
    ['with an update', bucket({}, { labels: { team: 'web' } })],
    ['under reconcile: adopt', bucket({ reconcile: 'adopt' })],
  ])('protects its resource again, %s', async (_case, step) => {
    const cloud = await freed();
    cloud.declare([step]);
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('changed protection');
    await cloud.applied();
    expect(await pruned(cloud)).toEqual([]);
  });

  it("puts a database back under its instance's own protection", async () => {
    const cloud = await openProjectWith([instance(), database(FREE)]);
    await applySteps(cloud, [instance(), database()]);
    expect((await remove(cloud, 'prune', [instance()])).sent).toEqual([]);
  });

  it('does so on Yandex', async () => {
    const network = ['vpc.network', { name: 'main' }] as const;
    const cloud = await openServices({ network, secret: ['lockbox.secret', { name: 'token' }, FREE] });
    declareServices(cloud, { network, secret: ['lockbox.secret', { name: 'token' }] });
    await cloud.applied();
    declareServices(cloud, { network });
    expect((await cloud.plan('--prune')).plan.summary).toMatchObject({ delete: 0, held: 1 });
  });

  it("leaves another stack's protect: true on a shared resource", async () => {
    const stacks = await openStacks();
    stacks.cloud.letStacksShare();
    const shared = (keys: object) => [topic('shared', keys), bucketOfStack()];
    for (const [stack, keys] of [
      ['prod', { protect: true }],
      ['dev', FREE],
      ['dev', {}],
    ] as const) {
      stacks.writeWorkflow(shared(keys));
      await stacks.cloud.confirm(`apply --stack ${stack}`);
    }
    stacks.writeWorkflow([bucketOfStack()]);
    expect((await stacks.cloud.json('plan --stack dev')).undeclared).toMatchObject([{ protected: true }]);
  });
});

describe('protect: false lasts', () => {
  it('once its step is removed', async () => {
    expect(await pruned(await freed())).toEqual(['acme-files']);
  });

  it('through a teardown by when', async () => {
    const when = (action: string) => ({ when: `{{ workload.action == '${action}' }}` });
    const cloud = await openProjectWith([instance(), database(FREE)]);
    const drop = { ...database({}, 'delete'), step: 'drop', ...when('down') };
    cloud.declare([instance(), { ...database(), ...when('up') }, drop]);
    expect((await confirmRemoval(cloud, 'apply', 'playbook.yaml', '--set', 'action=down')).sent).toEqual(['orders']);
  });

  it('through a second new image, if the words are left in', async () => {
    const machine = (debian: number, keys = {}) => {
      const sourceImage = `projects/debian-cloud/global/images/family/debian-${debian}`;
      const disks = [{ ...boot(), autoDelete: true, initializeParams: { sourceImage } }];
      const input = { name: `${PROJECT}/${ZONE}/instances/web`, ...MACHINE, disks };
      return google('web', 'compute.instances.ensure', input, keys);
    };
    const cloud = await openProjectWith([NETWORK, machine(11)]);
    for (const debian of [12, 13]) {
      cloud.declare([NETWORK, machine(debian, { replace: true, ...FREE })]);
      expect((await confirmRemoval(cloud, 'apply', 'playbook.yaml')).sent).toEqual(['web', 'instances']);
    }
  });
});

it("records a renamed step's name once, with the digest and exit code of a clean plan", async () => {
  const cloud = await freed();
  cloud.declare([bucket(FREE, {}, 'uploads')]);
  const before = await cloud.plan('--detailed-exitcode');
  expectExit(before, 0);
  await cloud.applied();
  await cloud.applied();
  expect(logOf(cloud).match(/"provider_fact":.*"step":"uploads"/g)).toHaveLength(1);
  expect((await cloud.plan()).plan.digest).toBe(before.plan.digest);
});
