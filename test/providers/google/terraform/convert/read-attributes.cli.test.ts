import { describe, expect, test } from 'vitest';
import { WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { ORG } from '../../../../support/cloud/google.ts';
import { GRANT, plan, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

test.each([
  ['a name', 'pubsub_topic', { name: 'canary', id: `projects/${project}/topics/canary` }, { name: true }],
  ['a member', 'project_iam_member', { ...GRANT, member: 'user:canary@acme.example' }, { member: true }],
  [
    'a condition',
    'project_iam_member',
    { ...GRANT, condition: [{ title: 't', expression: 'canary' }] },
    { condition: [{ expression: true }] },
  ],
  ['a source range', 'compute_firewall', { name: 'ssh', source_ranges: ['canary'] }, { source_ranges: [true] }],
])('a resource is left out if %s is sensitive', async (_, type, values, mask) => {
  const { inputs, leftOut } = await translate(
    state(resource(`${type}.x`, { project, ...values }, { sensitive_values: mask })),
  );
  expect(Object.keys(inputs)).toEqual(['top']);
  expect(leftOut[WHY.incomplete]).toEqual([expect.stringContaining('sensitive')]);
});

test.each([[[{ value: true }]], [true]])('a container stays if its variables are sensitive as %j', async (mask) => {
  const env = [{ name: 'DSN', value: '{{ env.WEB_DSN_SECRET_VALUE }}' }];
  const templateOf = (container: object) => [{ containers: [container] }];
  const template = templateOf({ image: 'app', env: [{ name: 'DSN', value: 'canary-value' }] });
  const sensitive_values = { template: templateOf({ env: mask }) };
  const values = { project, name: 'web', location: 'europe-west1', template };
  const { inputs } = await translate(state(resource('cloud_run_v2_service.web', values, { sensitive_values })));
  expect(inputs['web']?.['template']).toEqual({ containers: [{ image: 'app', env }] });
});

test('an unmarked copy of a sensitive value is not written', async () => {
  const { inputs } = await translate(
    state(
      resource('sql_user.a', { password: 'canary-password' }, { sensitive_values: { password: true } }),
      resource('pubsub_topic.b', { project, name: 'b', labels: { copy: 'x-canary-password', team: 'web' } }),
    ),
  );
  expect(inputs['b']?.['labels']).toEqual({ copy: '{{ env.B_COPY_SECRET_VALUE }}', team: 'web' });
});

test('nor is its copy in a URL, in JSON or in base64', async () => {
  const password = 'p&"/canary-password';
  const annotations = {
    link: `https://acme.example/?p=${encodeURIComponent(password)}`,
    json: JSON.stringify({ p: password }),
    bytes: Buffer.from(password).toString('base64'),
  };
  const secret = { project, secret_id: 'b', replication: [{ auto: [{}] }], annotations };
  const { inputs } = await translate(
    state(
      resource('sql_user.a', { password }, { sensitive_values: { password: true } }),
      resource('secret_manager_secret.b', secret),
    ),
  );
  expect(inputs['b']?.['annotations']).toEqual({
    link: '{{ env.B_LINK_SECRET_VALUE }}',
    json: '{{ env.B_JSON_SECRET_VALUE }}',
    bytes: '{{ env.B_BYTES_SECRET_VALUE }}',
  });
});

describe('a plan', () => {
  const account = resource('service_account.ci', { project, account_id: 'deployer' });

  test.each([
    ['a local', 'folder', { display_name: 'inner' }, { parent: ['local.parent'] }],
    ['itself', 'folder', { display_name: 'inner' }, { parent: ['google_folder.x.name'] }],
    ['text around an id', 'folder', { parent: ORG }, { display_name: ['google_folder.top.id'] }],
    ['an id in a member', 'project_iam_member', { project, role: GRANT.role }, { member: ['google_folder.top.id'] }],
    ['an id in its own', 'service_account', { project }, { account_id: ['google_service_account.ci.id'] }],
  ])('guesses nothing from %s', async (_, type, values, unknown) => {
    const { leftOut } = await translate(plan(account, resource(`${type}.x`, values, { unknown })));
    expect(leftOut[WHY.incomplete]).toEqual([expect.stringMatching(/\.x: \w+ is known only after/)]);
  });

  test('follows for_each over a resource', async () => {
    const each = {
      unknown: { parent: ['each.value.name', 'each.value'] },
      for_each_expression: { references: ['google_folder.team'] },
    };
    const teams = ['web', 'ops'].map((index) =>
      resource(`folder.team["${index}"]`, { parent: ORG, display_name: index }, { index }),
    );
    const { inputs } = await translate(
      plan(...teams, resource('folder.dev["ops"]', { display_name: 'dev' }, { index: 'ops', ...each })),
    );
    expect(inputs['dev_ops']?.['parent']).toBe("{{ steps.team['ops'].resource.name }}");
  });

  test('lists a set of members that it knows only by references, and objects to destroy', async () => {
    const document = plan(
      account,
      resource(
        'project_iam_binding.x',
        { project, role: GRANT.role },
        { unknown: { members: ['google_service_account.ci.email'] } },
      ),
    );
    document.resource_changes.push({ address: 'google_folder.old', change: { after_unknown: {} } });
    const { inputs, leftOut } = await translate(document);
    expect(inputs['x']?.['members']).toEqual(['serviceAccount:{{ steps.ci.resource.email }}']);
    expect(leftOut).toMatchObject({
      [WHY.inferred]: ['google_project_iam_binding.x: members'],
      [WHY.leaving]: ['google_folder.old'],
    });
  });
});
