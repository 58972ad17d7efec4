import { expect, test } from 'vitest';
import { CommandResult } from '../../../../src/providers/command-runner.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { LOG } from '../../../support/yandex-services/by-hand.ts';
import { plant } from '../../../support/yandex-services/others.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  edited,
  intercepted,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';
import { ZONE } from '../support/steps.ts';

const WORDS = 'compute snapshot-schedule';
const disks = (...steps: readonly string[]) => steps.map((step) => ({ disk_dependency: step }));
const STEPS: Steps = {
  data: ['compute.disk', { name: 'data', zone_id: ZONE, blank: true, size_gib: 10 }, { protect: false }],
  logs: ['compute.disk', { name: 'logs', zone_id: ZONE, blank: true, size_gib: 10 }, { protect: false }],
  daily: ['compute.snapshot_schedule', { name: 'daily', cron_expression: '@daily', disks: disks('data', 'logs') }],
};
const withInput = (daily: object) => edited(STEPS, { daily });
const byHand = (cloud: YcCloud, verb: string, ...flags: readonly string[]) =>
  cloud.yc(...WORDS.split(' '), verb, '--name', 'daily', ...flags);
const savedDisks = (cloud: YcCloud) =>
  (theOne(cloud, WORDS).parts['disks'] ?? [])
    .map(({ id }) => cloud.fake.state().resources.disk[String(id)]?.name)
    .sort();
const driftText = (cloud: YcCloud) => cloud.run(['drift', 'playbook.yaml']);
const planText = async (cloud: YcCloud, ...flags: readonly string[]) => {
  const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml', ...flags]);
  return (stdout + stderr).replace(/\s+/g, ' ');
};

test.each([false, true])(
  'a schedule is created, loses a pruned disk and is destroyed (other responses: %s)',
  async (other) => {
    const cloud = await openYcWithKnobs({ services: { rewritesCron: other, holdsScheduledDisks: other } });
    declareServices(cloud, withInput({ snapshot_count: 7, snapshot_labels: { team: 'shop' } }));
    expect(await planText(cloud)).not.toContain('Data lost');
    await settled(cloud);
    expect(savedDisks(cloud)).toEqual(['data', 'logs']);

    const edit = {
      cron_expression: '0 2 ? * mon',
      retention_period_hours: 48,
      snapshot_labels: {},
      disks: disks('data'),
    };
    declareServices(cloud, only(withInput(edit), 'data', 'daily'));
    const { plan } = await cloud.plan();
    expect(plan.steps.find(({ address }) => address === 'daily')).toMatchObject({
      dangers: ['data-loss', 'protection-off'],
    });
    await settled(cloud, '--prune');
    expect([savedDisks(cloud), census(cloud)['disk']]).toEqual([['data'], 1]);
    expectExit(await destroy(cloud), 0);
    expect(census(cloud)).toEqual({});
  },
);

test.each([
  [{}, { snapshot_count: 7 }, true],
  [{ snapshot_count: 10 }, { snapshot_count: 9 }, true],
  [{ snapshot_count: 9 }, { snapshot_count: 10 }, false],
  [{ snapshot_count: 7 }, { snapshot_count: 7, description: 'Daily' }, false],
  [{ retention_period_hours: 48 }, { retention_period_hours: 24 }, true],
  [{ retention_period_hours: 48 }, { retention_period_hours: 72 }, false],
  [{ retention_period_hours: 48 }, { snapshot_count: 100 }, true],
])('from %j to %j, data is lost: %s', async (before, after, isLost) => {
  const cloud = await openServices(withInput(before));
  declareServices(cloud, withInput(after));
  const text = await planText(cloud);
  expect([text.includes('Data lost'), text.includes('warning')]).toEqual([isLost, false]);
  await settled(cloud);
});

test.each([false, true])('a dropped retention stays, and the plan says so (0 keeps it: %s)', async (keepsRetention) => {
  const cloud = await openServices(withInput({ snapshot_count: 7 }), { services: { keepsRetention } });
  declareServices(cloud, STEPS);
  expect(await planText(cloud)).toMatch(/EDIT_OPEN.*snapshot_count: The cloud still has 7. That is a danger/);
  expectExit(await cloud.converge(), 2);
  expect(writesOf(cloud)).toEqual([]);
  await byHand(cloud, 'update', '--expression', '@daily', '--snapshot-count', '0');
  declareServices(cloud, withInput({ snapshot_count: 7 }));
  expect((await planText(cloud)).includes('Data lost')).toBe(!keepsRetention);
});

test.each([
  [{ snapshot_count: 7, retention_period_hours: 24 }, 'are both given'],
  [{ snapshot_count: 0 }, 'from 1 to'],
  [{ cron_expression: '0 3 ? * * *' }, "not a schedule's cron expression"],
  [{ cron_expression: '0 3 ? * 0' }, 'whose values are 1 to 7'],
  [{ disks: disks('data', 'data') }, 'stands twice'],
])('%j is refused before any command', async (input, detail) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, withInput(input));
  expect(await planText(cloud)).toContain(detail);
  expect(cloud.commands).toEqual([]);
});

/** The log stays as it was when `add-disks` was about to start. */
async function killedBetweenWrites(): Promise<YcCloud> {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, STEPS);
  let log: string | undefined;
  const killed = intercepted(cloud, (run) => async (command, ...rest) => {
    if (command.includes('add-disks')) log = cloud.readText(LOG);
    if (log === undefined) return await run(command, ...rest);
    return new CommandResult({ end: 'timeout', exitCode: null, stdout: '', stderr: '', elapsedMs: 1 });
  });
  await killed.converge();
  cloud.writeText(LOG, log ?? expect.unreachable());
  cloud.fake.clearCommands();
  return cloud;
}

test.each([false, true])(
  'the next apply finishes one that was killed between the two writes (after recover: %s)',
  async (recovers) => {
    const cloud = await killedBetweenWrites();
    expect(savedDisks(cloud)).toEqual([]);
    if (recovers) expectExit(await cloud.recover('--credential', 'sandbox'), 0);
    for (const line of ['drift playbook.yaml', 'drift --credential sandbox']) {
      const { code, stdout } = await cloud.run(line.split(' '));
      expect(stdout).toContain('2 in sync');
      if (recovers) expect([code, stdout]).toEqual([2, expect.stringContaining('without its disks')]);
    }
    expect(await changes(cloud)).toEqual({ daily: 'update' });
    await settled(cloud);
    expect(writesOf(cloud)).toEqual([`${WORDS} add-disks`]);
    expect(savedDisks(cloud)).toEqual(['data', 'logs']);
  },
);

test('a disk that is taken out by hand, a first retention and a disabled schedule are drift', async () => {
  const cloud = await openServices(STEPS);
  await byHand(cloud, 'remove-disks', '--disk-id', String(theOne(cloud, WORDS).parts['disks']?.[0]?.['id']));
  expectExit(await driftText(cloud), 2);
  await settled(cloud);
  await byHand(cloud, 'disable');
  expect(await planText(cloud)).toContain(`yc ${WORDS} enable --id`);
  expectExit(await driftText(cloud), 2);
  declareServices(cloud, withInput({ description: 'Daily' }));
  await cloud.applied();
  expectExit(await driftText(cloud), 2);
  await byHand(cloud, 'enable');
  expectExit(await driftText(cloud), 0);
  await byHand(cloud, 'update', '--expression', '@daily', '--snapshot-count', '1');
  const { code, stdout } = await driftText(cloud);
  expect([code, stdout]).toEqual([2, expect.stringContaining('dangerous: data-loss')]);
});

test('a schedule whose disks cannot be read is not as declared', async () => {
  const cloud = await openServices(STEPS);
  cloud.fake.addFaults({ match: `${WORDS} list-disks`, action: { kind: 'exit' } });
  expect((await driftText(cloud)).code).not.toBe(0);
  expect(await changes(cloud)).toHaveProperty('daily');
});

test("a disk's successor is saved before the disk is pruned", async () => {
  const cloud = await openServices(STEPS, { services: { holdsScheduledDisks: true } });
  expect(await planText(cloud, '--replace', 'data')).toContain('NOT_REPLACEABLE');
  declareServices(cloud, {
    ...STEPS,
    data: ['compute.disk', { ...STEPS['data']?.[1], name: 'fresh' }, { logical_id: 'fresh' }],
  });
  await settled(cloud, '--prune');
  expect(savedDisks(cloud)).toEqual(['fresh', 'logs']);
});

test('a disk that a schedule still saves is not pruned', async () => {
  const cloud = await openServices(STEPS);
  const ids = theOne(cloud, WORDS).parts['disks']?.map(({ id }) => ({ disk_id: id }));
  declareServices(cloud, only(withInput({ disks: ids }), 'daily'));
  expect(await planText(cloud, '--prune')).toMatch(/IN_USE|needed by/);
});

test("a schedule's snapshots are no orphans, and an import names its disks by their steps", async () => {
  const cloud = await openServices(STEPS);
  const [snapshot, { id }] = [{ id: 'fd8snapshot000000001' }, theOne(cloud, WORDS)];
  plant(cloud, 'compute snapshot', snapshot);
  const orphans = () => cloud.run(['orphans', 'playbook.yaml', '--unmanaged']);
  expectExit(await orphans(), 2);
  cloud.fake.change(({ services }) => Object.assign(services[WORDS]?.[id]?.parts ?? {}, { snapshots: [snapshot] }));
  expectExit(await orphans(), 0);

  const { stdout } = await cloud.run(
    `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox --kind all`.split(' '),
  );
  expect(stdout.match(/disk_dependency/g)).toHaveLength(2);
  cloud.writeText('playbook.yaml', stdout);
  expect(await changes(cloud)).toEqual({});
});

test('a disk that is deleted by hand is made and saved again, and a prune deletes it with its schedule', async () => {
  const cloud = await openServices(STEPS, { deleteOutput: '{}' });
  await cloud.yc('compute', 'disk', 'delete', '--name', 'data');
  await settled(cloud);
  expect(savedDisks(cloud)).toEqual(['data', 'logs']);
  declareServices(cloud, only(STEPS, 'logs'));
  await settled(cloud, '--prune');
  expect(writesOf(cloud).slice(-2)).toEqual([`${WORDS} delete`, 'compute disk delete']);
});

test('a hand-made schedule keeps the disk of a stack with schedules from being destroyed', async () => {
  const cloud = await openServices(STEPS);
  plant(cloud, WORDS, { id: 'fd8schedule000000001', name: 'theirs' }, theOne(cloud, WORDS).parts);
  expect((await destroy(cloud)).stdout).toContain('theirs (fd8schedule000000001) uses it');
  expect(census(cloud)['disk']).toBe(2);
});

test('beside a state, a disabled schedule and a lost disk are drift', async () => {
  const cloud = await openServices(withInput({ retention_period_hours: 168 }));
  const { id, parts } = theOne(cloud, WORDS);
  const disk_ids = parts['disks']?.map((disk) => String(disk['id'])) ?? [];
  const schedule = {
    ...{ id, folder_id: FOLDER, name: 'daily', status: 'active', retention_period: '168h0m0s', snapshot_count: 0 },
    ...{ disk_ids, schedule_policy: [{ expression: '@daily', start_at: '' }], snapshot_spec: [] },
  };
  cloud.writeText('tf.json', stateText({ 'yandex_compute_snapshot_schedule.daily': schedule }));
  const beside = () => cloud.run('drift --from-terraform tf.json --credential yc_profile'.split(' '));
  expectExit(await beside(), 0);
  await byHand(cloud, 'disable');
  expectExit(await beside(), 2);
  await byHand(cloud, 'enable');
  await byHand(cloud, 'remove-disks', '--disk-id', disk_ids[0] ?? '');
  expect((await beside()).stdout).toContain('Protection turned off');
});

test.each([{ snapshot_count: 7 }, { description: 'Daily' }, { name: 'nightly' }, { cron_expression: '@weekly' }])(
  'the update to %j has the expression once',
  async (edit) => {
    const cloud = await openServices(STEPS);
    declareServices(cloud, withInput(edit));
    expect((await planText(cloud, '-v')).match(/--expression/g)).toHaveLength(1);
    await settled(cloud);
  },
);

test.each([false, true])('a snapshot label is removed by its own verb (the flag merges: %s)', async (mergesLabels) => {
  const cloud = await openServices(withInput({ snapshot_labels: { a: '1' } }), { services: { mergesLabels } });
  await byHand(cloud, 'add-snapshot-labels', '--labels', 'b=2');
  for (const [snapshot_labels, verbs] of [
    [{ a: '1' }, ['remove-snapshot-labels']],
    [{ a: '2', b: '2' }, ['update']],
    [{ b: '2', c: '3' }, ['remove-snapshot-labels', 'update']],
    [{}, ['remove-snapshot-labels']],
  ] as const) {
    cloud.fake.clearCommands();
    declareServices(cloud, withInput({ snapshot_labels }));
    await settled(cloud);
    expect(writesOf(cloud)).toEqual(verbs.map((verb) => `${WORDS} ${verb}`));
  }
});
