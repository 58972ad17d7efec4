import { describe, expect, test } from 'vitest';
import { stepAt } from '../support/cloud/google.ts';
import { openStacks, type Stacks } from '../support/cloud/stacks.ts';
import { outcomes } from '../support/cloud/yandex.ts';
import { LOG, NEEDS, published, topicNamed, writeBase } from '../support/scenes/needs.ts';
import { DISK, MACHINE } from '../support/scenes/yandex.ts';
import { heldClock, until } from '../support/time-limits.ts';
import { NETWORK } from '../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  intercepted,
  only,
  openServices,
  settled,
  theOne,
} from '../support/yandex-services/steps.ts';

const TOPICS = '/v1/projects/acme-dev/topics';
/** No step declares the retention, so an edit of a label is taken to leave it alone. */
const RETENTION = 'resource.messageRetentionDuration';
const source = (team: string) => topicNamed('events', 'events', { labels: { team } });
const user = (name: string, value: string, labels = {}) => topicNamed(name, name, { labels: { value, ...labels } });

interface Report {
  readonly steps: readonly { readonly address: string; readonly outcome: string }[];
}
const outcomesOf = ({ steps }: Report) => Object.fromEntries(steps.map(({ address, outcome }) => [address, outcome]));

/** A cloud on which the topic `events` of the stack base has a retention. */
async function open() {
  const clock = heldClock();
  const stacks = await openStacks({ clock });
  const { cloud } = stacks;
  const retain = (messageRetentionDuration: string) =>
    cloud.outOfBand(
      'PATCH',
      `${TOPICS}/events`,
      { topic: { messageRetentionDuration }, updateMask: 'messageRetentionDuration' },
      'pubsub',
    );
  cloud.writeText('infra.yaml', NEEDS);
  writeBase(stacks, {}, [source('blue')]);
  stacks.writeWorkflow([]);
  await stacks.confirmFlat('apply --stack base');
  await retain('600s');

  /** Applies the plan, while the retention moves with the topic's update. */
  const applyMoving = async (line: string, confirmed?: string) => {
    const digest = confirmed ?? (await cloud.digestOf(line));
    cloud.emulator.addFault({
      method: 'PATCH',
      path: `${TOPICS}/events`,
      nth: 1,
      action: { kind: 'delay', delayMs: 1 },
    });
    const applying = cloud.report(line, '--confirm', digest);
    await until(() => cloud.writes.includes(`PATCH ${TOPICS}/events`), 'the update is sent');
    await retain('900s');
    clock.release();
    return { digest, report: await applying };
  };
  return { stacks, cloud, applyMoving };
}

const writesOfUsers = ({ cloud }: Stacks) => cloud.writes.filter((one) => !one.endsWith('/events'));
const liveValue = async ({ cloud }: Stacks, name: string) =>
  ((await cloud.outOfBand('GET', `${TOPICS}/${name}`, undefined, 'pubsub')) as { labels: { value: string } }).labels
    .value;

describe('the cloud moves a value that the plan took for known', () => {
  test.each(['events', 'found'])(
    'no step is written with the old value of %s, and the next apply is right',
    async (from) => {
      const { stacks, cloud, applyMoving } = await open();
      const value = `{{ steps.${from}.${RETENTION} }}`;
      const found = {
        step: 'found',
        action: 'google.pubsub.topics.describe',
        input: { name: 'projects/acme-dev/topics/events' },
      };
      const steps = (team: string) => [
        source(team),
        found,
        user('idle', value),
        user('edited', `{{ steps.${from}.${RETENTION} | lower }}`, { team }),
        user('other', `{{ steps.${from}.resource.name | basename }}`, { team }),
      ];
      writeBase(stacks, {}, steps('blue'));
      await stacks.confirmFlat('apply --stack base');
      writeBase(stacks, {}, [...steps('red'), user('new', value), { ...user('later', 'x'), depends_on: ['new'] }]);

      const { digest, report } = await applyMoving('apply --stack base');
      expect(outcomesOf(report)).toEqual({
        events: 'changed',
        found: 'read',
        idle: 'refused',
        edited: 'refused',
        new: 'refused',
        later: 'blocked',
        other: 'changed',
      });
      expect(report.code).toBe(5);
      expect(stepAt(report, 'idle')).toMatchObject({
        diagnostics: [{ code: 'STALE', detail: expect.stringContaining(`${RETENTION} of ${from}`) }],
      });
      expect(writesOfUsers(stacks)).toEqual([`PATCH ${TOPICS}/other`]);

      const resumed = await cloud.report('apply --stack base --confirm', digest);
      expect(resumed.diagnostics[0].code).toBe('DIGEST_STALE');
      expect(cloud.writes).toEqual([]);

      expect(stepAt(await cloud.json('plan --stack base'), 'events')).toMatchObject({ change: 'none', record: null });
      await stacks.confirmFlat('apply --stack base');
      for (const name of ['idle', 'edited', 'new']) expect(await liveValue(stacks, name)).toBe('900s');
    },
  );

  test('the run fails although no user had anything to write', async () => {
    const { stacks, applyMoving } = await open();
    const idle = user('idle', `{{ steps.events.${RETENTION} }}`);
    writeBase(stacks, {}, [source('blue'), idle]);
    await stacks.confirmFlat('apply --stack base');
    writeBase(stacks, {}, [source('red'), idle]);
    expect((await applyMoving('apply --stack base')).report.code).toBe(5);
  });

  test('no key is made if the step that stores it was given the value', async () => {
    const { stacks, cloud, applyMoving } = await open();
    const step = (name: string, kind: string, input: object) => ({
      step: name,
      action: `google.${kind}.ensure`,
      input,
    });
    const secret = `projects/acme-dev/secrets/for-{{ steps.events.${RETENTION} }}`;
    const account = 'projects/acme-dev/serviceAccounts/worker@acme-dev.iam.gserviceaccount.com';
    writeBase(stacks, {}, [
      source('red'),
      step('account', 'iam.serviceAccounts', { name: account }),
      step('key', 'iam.serviceAccounts.keys', { parent: '{{ steps.account.resource.name }}' }),
      step('secret', 'secretmanager.secrets', {
        name: 'projects/acme-dev/secrets/for-600s',
        replication: { automatic: {} },
      }),
      step('stored', 'secretmanager.secrets.versions', { secret, data: '{{ steps.key.resource.privateKeyData }}' }),
    ]);
    const { report } = await applyMoving('apply --stack base');
    expect(outcomesOf(report)).toMatchObject({ account: 'changed', key: 'refused', stored: 'blocked' });
    expect(cloud.writes.filter((one) => /\/keys|addVersion/.test(one))).toEqual([]);
  });

  test('a value that nobody was given may move', async () => {
    const { stacks, applyMoving } = await open();
    writeBase(stacks, { name: '{{ steps.events.resource.name }}' }, [
      source('red'),
      user('new', '{{ steps.events.resource.name | basename }}'),
    ]);
    expect((await applyMoving('apply --stack base')).report.code).toBe(0);
  });

  test('a resumed apply checks it too', async () => {
    const { stacks, cloud, applyMoving } = await open();
    writeBase(stacks, {}, [source('red'), user('first', 'x'), user('new', `{{ steps.events.${RETENTION} }}`)]);
    const digest = await cloud.digestOf('apply --stack base');
    const refusal = { kind: 'respond', status: 400, body: { error: { code: 400, message: 'No.' } } } as const;
    cloud.emulator.addFault({ method: 'PATCH', path: `${TOPICS}/events`, action: refusal });
    expect(outcomesOf(await cloud.report('apply --stack base --confirm', digest))).toEqual({
      events: 'failed',
      first: 'changed',
      new: 'blocked',
    });
    cloud.emulator.clearFaults();
    const { report } = await applyMoving('apply --stack base', digest);
    expect(outcomesOf(report)).toEqual({ events: 'changed', first: 'noop', new: 'refused' });
  });

  test('an apply that was killed after the update does not resume with the old value', async () => {
    const { stacks, cloud, applyMoving } = await open();
    writeBase(stacks, {}, [source('red'), user('new', `{{ steps.events.${RETENTION} }}`)]);
    const { digest } = await applyMoving('apply --stack base');
    const rows = cloud.readText(LOG).split('\n');
    const intent = rows.findLastIndex((row) => row.includes('"operation":"update"'));
    cloud.writeText(LOG, `${rows.slice(0, intent + 1).join('\n')}\n`);
    expect((await cloud.report('apply --stack base --confirm', digest)).diagnostics[0].code).toBe('DIGEST_STALE');
    expect(cloud.writes).toEqual([]);
    await stacks.confirmFlat('apply --stack base');
    expect(await liveValue(stacks, 'new')).toBe('900s');
  });
});

describe('the same through an output', () => {
  const OUTPUTS = { kept: `{{ steps.events.${RETENTION} }}` };

  test('neither another stack nor a stack behind that one is written with the old value', async () => {
    const { stacks, cloud, applyMoving } = await open();
    cloud.writeText('infra.yaml', `${NEEDS}  last: { playbooks: [last.yaml], needs: { app: app } }\n`);
    writeBase(stacks, OUTPUTS, [source('red')]);
    const workload = { kept: '{{ needs.shared.outputs.kept }}' };
    stacks.writeWorkflow([user('reader', '{{ workload.kept }}'), user('apart', 'x')], {
      workload,
      outputs: { passed: '{{ workload.kept | lower }}' },
    });
    stacks.writeWorkflow([user('far', '{{ needs.app.outputs.passed }}')], {}, 'last.yaml');

    const { report } = await applyMoving('apply --all');
    expect(outcomesOf(report)).toEqual({
      'base:events': 'changed',
      'app:reader': 'refused',
      'app:apart': 'changed',
      'last:far': 'refused',
    });
    expect(report.output_changes).toMatchObject([{ outcome: 'kept' }, { outcome: 'kept' }]);
    expect(cloud.readText(LOG)).not.toMatch(/"stack.outputs".*600s/);

    await stacks.confirmFlat('apply --all');
    for (const name of ['reader', 'far']) expect(await liveValue(stacks, name)).toBe('900s');
  });

  test('a stack that is applied alone fails if its published output is out of date', async () => {
    const { stacks, applyMoving } = await open();
    writeBase(stacks, OUTPUTS, [source('blue')]);
    await stacks.confirmFlat('apply --stack base');
    writeBase(stacks, OUTPUTS, [source('red')]);
    const { report } = await applyMoving('apply --stack base');
    expect(report).toMatchObject({ code: 5, steps: [{ outcome: 'changed' }] });
    expect(report.diagnostics).toContainEqual(
      expect.objectContaining({ code: 'STALE', detail: expect.stringContaining('The output kept of stack base') }),
    );
    await stacks.confirmFlat('apply --stack base');
    expect(published(stacks)).toEqual({ kept: '900s' });
  });
});

test("on Yandex Cloud, a record is not written with the address that its machine had before a label's edit", async () => {
  const site = (team: string, ...records: string[]) =>
    ({
      ...NETWORK,
      boot: ['compute.disk', { name: 'boot', ...DISK }],
      vm: ['compute.instance', { name: 'vm', ...MACHINE, boot_disk_dependency: 'boot', nat: true, labels: { team } }],
      ...edited(only(EVERYTHING, 'zone', ...records), {
        web: { data: ['{{ steps.vm.resource.public_addresses[0] }}'] },
      }),
    }) as const;
  const cloud = await openServices(site('blue'));
  declareServices(cloud, site('red', 'web'));
  const moving = intercepted(cloud, (run) => async (argv, ...rest) => {
    if (argv.includes('add-labels'))
      for (const verb of ['remove-one-to-one-nat', 'add-one-to-one-nat'])
        await cloud.yc('compute', 'instance', verb, '--name', 'vm', '--network-interface-index', '0');
    return await run(argv, ...rest);
  });
  const applied = await moving.converge();
  expect(outcomes(applied)).toMatchObject({ vm: 'changed', web: 'refused' });
  expect(applied.code).toBe(5);
  expect(cloud.writes).not.toContain('dns zone add-records');

  expect(await changes(cloud)).toEqual({ web: 'create' });
  await settled(cloud);
  const [machine] = Object.values(cloud.fake.state().resources.instance);
  const data = [machine?.networkInterfaces[0]?.natAddress];
  expect(theOne(cloud, 'dns zone').parts['records']).toContainEqual(expect.objectContaining({ type: 'A', data }));
});
