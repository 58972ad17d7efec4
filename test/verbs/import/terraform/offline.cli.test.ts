import { describe, expect, test } from 'vitest';
import { WHY } from '../../../../src/providers/google/definition/terraform-attributes.ts';
import { expectExit, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { FOLDER, fixture, GRANT, project, resource, run, state, translate } from '../../../support/scenes/terraform.ts';

describe('the fixture', () => {
  test('applies in an empty organisation and then plans without a change', async () => {
    const { playbook } = await translate(fixture('state.json'));
    const cloud = await openCloudInside();
    cloud.writeText(
      'playbook.yaml',
      JSON.stringify({ ...playbook, defaults: { ...cloud.defaults, poll: { interval_ms: 1 } } }),
    );
    const { report } = await cloud.converge();
    expect(new Set(report.steps.map(({ outcome }) => outcome))).toEqual(new Set(['changed', 'held']));
    const { steps, undeclared } = (await cloud.plan()).plan;
    expect(undeclared).toEqual([]);
    expect(steps).toHaveLength(79);
    expect(steps.filter(({ change }) => change !== 'none').map(({ held }) => held)).toEqual(['dry_run', 'dry_run']);
  });

  test('keeps names and references, and lists the rest', async () => {
    const { playbook, inputs, leftOut } = await translate(fixture('state.json'));
    expect(JSON.stringify(playbook)).not.toMatch(/8800\d\d|731000/);
    expect(inputs).toMatchObject({
      app: {
        parent: '{{ steps.folder_env[iter.each].resource.name }}',
        labels: { env: '{{ iter.each }}', owner: 'platform' },
      },
      sink: { member: '{{ steps.logging_organization_sink_audit.resource.writerIdentity }}' },
      net_ssh: { priority: 0, allowed: [{ IPProtocol: 'tcp', ports: ['22'] }] },
      keys: { spec: { rules: [{ enforce: false }] } },
      locations: { spec: { rules: [{ values: { allowedValues: ['in:eu-locations'] } }] } },
    });
    expect(inputs['storage_bucket_audit']?.['lifecycle']).toEqual({
      rule: [{ action: { type: 'Delete' }, condition: { age: 400, isLive: false } }],
    });
    expect(playbook.workflow.flatMap((step) => step.depends_on ?? [])).toEqual(['storage_bucket_audit', 'agent']);
    expect(leftOut).toEqual({
      [WHY.foreign]: ['random_password.db'],
      [WHY.data]: ['data.google_organization.this'],
      [WHY.secret]: [expect.stringContaining('account_key.deployer')],
      [WHY.sensitive]: [expect.stringContaining('secret_version.db'), expect.stringContaining('siem: pushConfig')],
    });
  });

  test('gives the same steps from its first plan, except for names that the plan lacks', async () => {
    const {
      office: _,
      access_context_manager_service_perimeter_core: __,
      ...expected
    } = (await translate(fixture('state.json'))).inputs;
    const { inputs, leftOut } = await translate(fixture('plan.json'));
    expect(inputs).toEqual(expected);
    expect(leftOut[WHY.incomplete]).toHaveLength(2);
  });
});

describe('the file', () => {
  test.each(['utf8', 'utf16le'] as const)('may be %s with a BOM', async (encoding) => {
    const { inputs } = await translate(Buffer.from(`\ufeff${JSON.stringify(state())}`, encoding));
    expect(inputs).toEqual({ top: { parent: ORG, display_name: 'top' } });
  });

  test.each([
    ['not of version 4', '{"version":3,"modules":[]}'],
    ['encrypted', '{"lineage":"x","encrypted_data":"canary"}'],
    ['tf.json', Buffer.from('504b0304140008000800ffc3', 'hex')],
    ['not valid JSON', '{"password": canary}'],
    ['log of a Terraform run', '{"@level":"info"}\n{"@level":"info"}'],
    ['neither', '[]'],
    ['format_version', '{"format_version":"2.0"}'],
    ['plan that failed', '{"format_version":"1.2","errored":true}'],
    ['has no resource', '{"format_version":"1.0"}'],
    ['without an address', JSON.stringify(state({}))],
  ])('is refused: %s', async (reason, content) => {
    const ended = await run(content);
    expectExit(ended, 3);
    expect(ended.stderr).toContain(reason);
    expect(ended.stderr).toContain('terraform show -json');
    expect(ended.stdout + ended.stderr).not.toContain('canary');
  });

  test('excludes a scope', async () => {
    expectExit(await run(JSON.stringify(state()), '--from', ORG), 3);
  });
});

test('an unmarked value under a key that is named like a secret is not written', async () => {
  const labels = { db_password: 'canary', team: 'web' };
  const { inputs, leftOut } = await translate(state(resource('pubsub_topic.b', { project, name: 'b', labels })));
  expect(inputs['b']?.['labels']).toEqual({ db_password: '{{ env.B_DB_PASSWORD }}', team: 'web' });
  expect(leftOut[WHY.sensitive]).toEqual([expect.stringContaining('google_pubsub_topic.b: labels.db_password')]);
});

test.each([
  ['startup-script', '#!/bin/sh\nexport DB_PASSWORD=canary\nstart\n'],
  ['startup-script', '#!/bin/sh\ncurl -H "Authorization: Bearer canary" https://shop.example\n'],
  ['ACCESS_TOKEN_SECRET', 'canary'],
])('the secret in %s = %j is not written, and its resource is named', async (key, value) => {
  const item = resource('compute_project_metadata_item.boot', { project, key, value });
  const { playbook, leftOut } = await translate(state(item));
  expect(JSON.stringify([playbook, leftOut])).not.toContain('canary');
  expect(leftOut[WHY.sensitive]).toEqual([expect.stringContaining('google_compute_project_metadata_item.boot')]);
});

test('a script that only reads its secret is written', async () => {
  const value = '#!/bin/sh\nexport DB_PASSWORD="$(gcloud secrets versions access 1 --secret db)"\n';
  const item = resource('compute_project_metadata_item.boot', { project, key: 'startup-script', value });
  expect((await translate(state(item))).inputs['boot']).toMatchObject({ value });
});

test('steps that a plan would refuse are listed, and ids replace references to them', async () => {
  const { inputs, leftOut } = await translate(
    state(
      resource('folder.bad', { parent: ORG, display_name: '!', name: 'folders/7' }),
      resource('folder.steps', { parent: 'folders/7', display_name: 'inner' }),
      resource('folder.twice', FOLDER.values),
      resource('project_iam_member.one', GRANT),
      resource('project_iam_binding.all', {
        project,
        role: GRANT.role,
        members: [GRANT.member, 'user:bo@acme.example', 'deleted:user:x@acme.example?uid=1'],
      }),
    ),
  );
  expect(inputs).toMatchObject({ folder_steps: { parent: 'folders/7' }, all: { members: ['user:bo@acme.example'] } });
  expect([WHY.refused, WHY.repeated, WHY.invalid].map((why) => leftOut[why]?.length)).toEqual([2, 1, 1]);
});

test('other types are translated only where the API tables have them', async () => {
  const name = `projects/${project}/locations/europe-west1/queues/mail`;
  const { inputs, leftOut } = await translate(
    state(
      resource('cloud_tasks_queue.mail', { id: name, location: 'europe-west1', retry_config: [{ max_attempts: 5 }] }),
      resource('cloud_run_service.web', { project, location: 'europe-west1', name: 'web' }),
      resource('compute_network_peering_routes_config.x', { id: `projects/${project}/global/networks/n` }),
    ),
  );
  expect(inputs['mail']).toEqual({ name, retryConfig: { maxAttempts: 5 } });
  expect(leftOut[WHY.noKind]).toHaveLength(1);
  expect(leftOut[WHY.needsLive]).toEqual(['google_cloud_run_service.web']);
});

test('a lifecycle rule keeps an age of 0 that is its only condition', async () => {
  const rule = { action: [{ type: 'Delete' }], condition: [{ age: 0, num_newer_versions: 0, with_state: 'ANY' }] };
  const { inputs } = await translate(
    state(resource('storage_bucket.b', { project, name: 'acme-b', lifecycle_rule: [rule] })),
  );
  expect(inputs['b']?.['lifecycle']).toEqual({ rule: [{ action: { type: 'Delete' }, condition: { age: 0 } }] });
});

test("does not list a subnet's computed id as left out", async () => {
  const subnet = { project, region: 'europe-west1', name: 'a', network: 'main', subnetwork_id: 123 };
  expect((await translate(state(resource('compute_subnetwork.a', subnet)))).leftOut).toEqual({});
});
