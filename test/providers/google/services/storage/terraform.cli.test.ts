import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { liveSteps, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';
import { importLive, openUnderOtherLog, stateOf } from '../../support/live-import.ts';

const P = `projects/${project}`;
const TOPIC = `${P}/topics/events`;

test.each([
  ['storage_bucket_object', { id: 'site-index.html', name: 'index.html' }, { name: 'index.html' }],
  ['storage_notification', { id: 'site/notificationConfigs/7', topic: TOPIC }, { id: '7', topic: TOPIC }],
])("--live finds the bucket of a %s in the step's name or parent", async (type, values, shown) => {
  const one = resource(`${type}.x`, { bucket: 'site', ...values });
  expect(await liveSteps([one], shown)).toMatchObject([{ lacks: [] }]);
});

test('a lifecycle rule whose only condition is the age 0 is whole', async () => {
  const rule = { action: [{ type: 'Delete' }], condition: [{ age: 0, send_age_if_zero: true }] };
  const bucket = resource('storage_bucket.x', { project, name: 'files', location: 'EU', lifecycle_rule: [rule] });
  const input = { location: 'EU', lifecycle: { rule: [{ action: { type: 'Delete' }, condition: { age: 0 } }] } };
  expect(await translate(state(bucket))).toMatchObject({ inputs: { x: input }, partial: [], held: [] });
  expect(await liveSteps([bucket], input)).toMatchObject([{ tool: { input }, losses: [], lacks: [] }]);
});

test("a bucket's notification and reader come over, and an object without its content is held", async () => {
  const [bucket, topic] = ['acme-site', `${P}/topics/t`];
  const cloud = await openUnderOtherLog({
    'storage.buckets': { name: `b/${bucket}`, project, location: 'EU' },
    'pubsub.topics': { name: topic },
    'storage.buckets.notificationConfigs': { parent: `b/${bucket}`, topic, payload_format: 'NONE' },
    'storage.buckets.acl': { name: `b/${bucket}/acl/allUsers`, role: 'READER' },
    'storage.buckets.objects': { bucket, name: 'code.zip', content: 'zip' },
  });
  const notification = Object.keys(cloud.state.resources).find((key) => key.includes('notificationConfigs'));
  const {
    playbook,
    held,
    left_out: leftOut,
  } = await importLive(
    cloud,
    stateOf(
      resource('storage_notification.n', { id: notification?.replace(/.*\/b\//, ''), bucket, topic }),
      resource('storage_bucket_access_control.all', { id: `${bucket}/allUsers`, bucket, entity: 'allUsers' }),
      resource('storage_bucket_object.code', { bucket, name: 'code.zip', source: 'code.zip' }),
    ),
  );
  expect(parse(playbook).workflow.map(({ step }: { step: string }) => step)).toEqual(['n', 'all', 'code']);
  expect([held, leftOut]).toMatchObject([[{ address: 'google_storage_bucket_object.code' }], [{ why: WHY.noContent }]]);

  cloud.writeText('playbook.yaml', playbook.replace(/ *dry_run: true\n/, '').replace('o/code.zip', 'o/other.zip'));
  const code = (await cloud.plan()).plan.steps.find(({ address }) => address === 'code');
  expect(code).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'MISSING_KEY' }] });
});
