import { expect, test } from 'vitest';
import { openNightsOf } from '../../../support/ci/nights.ts';
import type { Cloud } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { cleanUp, ORDERS } from '../../../support/scenes/old-project.ts';
import {
  addDefaults,
  changing,
  LOG_BUCKET,
  PROJECT,
  ruleName,
  SINK,
  tcp,
} from '../../../support/scenes/project-defaults.ts';
import { reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { openShop, SHOP } from '../../../support/scenes/watching.ts';

const shop = rewinding(async () => {
  const cloud = await openShop([PROJECT, ORDERS]);
  await addDefaults(cloud);
  return { cloud, edit: changing(cloud) };
});

type Edit = ReturnType<typeof changing>;
const ORPHANS = 'orphans playbook.yaml --unmanaged';
const QUIET = { code: 0, told: [] };
const NOISE = { name: 'noise', filter: 'severity<ERROR' };

async function dangersIn(cloud: Cloud) {
  const { unmanaged } = await cloud.report(ORPHANS);
  return Object.fromEntries(
    unmanaged.map((one: { name: string; danger_details: { text: string }[] }) => [
      one.name,
      one.danger_details.map(({ text }) => text).join('; '),
    ]),
  );
}

const HARMFUL: readonly (readonly [name: string, danger: string, change: (edit: Edit) => Promise<void>])[] = [
  [SINK, 'turned off', (edit) => edit.sink({ disabled: true })],
  [SINK, 'the exclusion noise drops "severity<ERROR"', (edit) => edit.sink({ exclusions: [NOISE] })],
  [SINK, 'keeps only "severity>=ERROR"', (edit) => edit.sink({ filter: 'severity>=ERROR' })],
  [LOG_BUCKET, 'retentionDays is 29', (edit) => edit.logBucket({ retentionDays: 29 })],
  [ruleName('ssh'), 'admits all of tcp', (edit) => edit.rule('ssh', { allowed: [tcp()] })],
  [ruleName('rdp'), 'admits tcp:5432', (edit) => edit.rule('rdp', { allowed: [tcp('3389', '5432')] })],
  [ruleName('icmp'), 'admits ::/0', (edit) => edit.rule('icmp', { sourceRanges: ['::/0'] })],
  [ruleName('internal'), 'admits 10.0.0.0/8', (edit) => edit.rule('internal', { sourceRanges: ['10.0.0.0/8'] })],
];

test.each(HARMFUL)('%s is a finding once %s, with and without the asset search', async (name, danger, change) => {
  const { cloud, edit } = await shop();
  await change(edit);
  const expected = { [name]: expect.stringContaining(danger) };
  expect(await dangersIn(cloud)).toEqual(expected);
  cloud.deny('searchAllResources');
  expect(await dangersIn(cloud)).toEqual(expected);
});

test('defaults that are as Google made them, or stricter, are left out', async () => {
  const { cloud, edit } = await shop();
  expect(await cloud.report(ORPHANS)).toMatchObject({ code: 0, unmanaged: [] });
  await edit.sink({ exclusions: [{ ...NOISE, disabled: true }], description: 'Ours' });
  await edit.logBucket({ retentionDays: 400 });
  await edit.rule('ssh', { sourceRanges: ['35.235.240.0/20', '203.0.113.7'], targetTags: ['bastion'] });
  await edit.rule('rdp', { allowed: [tcp()], disabled: true });
  await edit.rule('internal', { sourceRanges: ['10.132.0.0/20'], allowed: [tcp('443')] });
  expect(await cloud.report(ORPHANS)).toMatchObject({ code: 0, unmanaged: [] });
});

test('a default that a step or a state has is no finding, and neither is their exclusion', async () => {
  const { cloud, edit } = await shop();
  cloud.declare([
    PROJECT,
    ORDERS,
    google('noise', 'logging.exclusions.ensure', { parent: SHOP, ...NOISE }),
    google('logs', 'logging.buckets.ensure', { name: LOG_BUCKET, retentionDays: 7 }),
  ]);
  await cloud.applied();
  await edit.sink({ exclusions: [NOISE] });
  expect(await dangersIn(cloud)).toEqual({});

  const project = 'acme-shop';
  const resources = [
    stored('logging_project_exclusion.noise', { id: `${SHOP}/exclusions/noise`, project, ...NOISE }),
    stored('logging_project_bucket_config.logs', {
      id: LOG_BUCKET,
      project,
      bucket_id: '_Default',
      location: 'global',
    }),
    stored('project.shop', { id: SHOP, project_id: project }),
    stored('pubsub_topic.orders', { id: `${SHOP}/topics/orders` }),
  ];
  cloud.writeText('tf.json', stateOf(resources));
  cloud.writeText('none.jsonl', '');
  const besideState = () => reportBeside(cloud, 'orphans --unmanaged --from-terraform tf.json --eventlog none.jsonl');
  expect(await besideState()).toMatchObject({ unmanaged: [] });
  await edit.sink({ disabled: true });
  expect(await besideState()).toMatchObject({ unmanaged: [{ name: SINK }] });
});

test('no clean-up deletes the default sink or bucket, and an import gives them steps', async () => {
  const { cloud, edit } = await shop();
  await edit.sink({ disabled: true });
  await edit.logBucket({ retentionDays: 1 });
  const urns = (await cloud.report(ORPHANS)).unmanaged.map(({ urn }: { urn: string }) => urn);
  expect(urns).toHaveLength(2);
  const { reasons, file } = await cleanUp(cloud, urns);
  expect([file, reasons.match(/no way to delete it/g)?.length]).toEqual([null, 2]);
  const { playbook } = await reportBeside(cloud, `import --no-short --unmanaged --from ${SHOP}`);
  expect(playbook).toMatch(/retentionDays: 1\b.*disabled: true/s);
});

test('the report advises a clean-up only if that can delete some finding', async () => {
  const { cloud, edit } = await shop();
  const printed = async () => (await cloud.run(ORPHANS.split(' '))).stdout;
  await edit.sink({ disabled: true });
  await edit.logBucket({ retentionDays: 1 });
  expect((await printed()).match(/To (delete|see only)/g)).toEqual(['To see only']);
  await edit.metadata({ 'enable-oslogin': 'FALSE' });
  expect(await printed()).toContain('To delete one, rerun');
});

test('a further change is news, a failed list ends nothing, and an undo ends in silence', async () => {
  const { cloud, edit } = await shop();
  const { night, forge } = await openNightsOf('github', cloud);
  await edit.sink({ disabled: true });
  await edit.rule('ssh', { allowed: [tcp()] });
  expect((await night('orphans')).told).toEqual([
    expect.stringMatching(/default-allow-ssh.*by bob@.*_Default.*by bob@/s),
  ]);
  await edit.sink({ exclusions: [NOISE] });
  expect((await night('orphans')).told).toEqual([expect.stringContaining('the exclusion noise')]);

  cloud.deny('firewalls|/sinks');
  const { not_searched } = await cloud.report(ORPHANS);
  expect(not_searched).toEqual(expect.arrayContaining(['compute.firewalls', 'logging.sinks']));
  expect([await night('orphans'), forge.issues[0]?.isOpen]).toEqual([QUIET, true]);
  cloud.emulator.clearFaults();
  expect(await night('orphans')).toEqual(QUIET);

  await edit.sink({ disabled: false, exclusions: [] });
  await edit.rule('ssh', { allowed: [tcp('22')] });
  expect([await night('orphans'), forge.issues[0]?.isOpen]).toEqual([QUIET, false]);
});
