import { expect, test } from 'vitest';
import { liveSteps, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const region = 'europe-west1';
const FUNCTION = `${P}/locations/${region}/functions/x`;
const TOPIC = `${P}/topics/events`;
const trigger = (retry: boolean) => [{ event_type: 'publish', resource: TOPIC, failure_policy: [{ retry }] }];

test.each([
  [
    { trigger_http: true, https_trigger_security_level: 'SECURE_ALWAYS', https_trigger_url: 'https://x.example' },
    { httpsTrigger: { securityLevel: 'SECURE_ALWAYS' } },
  ],
  [{ trigger_http: true }, { httpsTrigger: {} }],
  [
    { event_trigger: trigger(true) },
    { eventTrigger: { eventType: 'publish', resource: TOPIC, failurePolicy: { retry: {} } } },
  ],
  [{ event_trigger: trigger(false) }, { eventTrigger: { eventType: 'publish', resource: TOPIC } }],
])('a function of the first generation with %j is whole', async (values, own) => {
  const source = { source_archive_bucket: 'code', source_archive_object: 'a/b.zip' };
  const one = resource('cloudfunctions_function.x', { id: FUNCTION, timeout: 90, ...source, ...values });
  const input = { name: FUNCTION, timeout: '90s', sourceArchiveUrl: 'gs://code/a/b.zip', ...own };
  const { inputs, partial, held } = await translate(state(one));
  expect([inputs['x'], partial, held]).toEqual([input, [], []]);
  expect(await liveSteps([one], input)).toMatchObject([{ tool: { input, version: 'v1' }, lacks: [] }]);
});

test("the generation of a function's source is not enforced", async () => {
  const source = [{ storage_source: [{ bucket: 'acme-code', object: 'x.zip', generation: 7 }] }];
  const values = { project, location: region, name: 'x', build_config: [{ source }] };
  const { playbook } = await translate(state(resource('cloudfunctions2_function.x', values)));
  expect(playbook.workflow[1]).toMatchObject({ create_only: ['buildConfig.source.storageSource.generation'] });
});
