import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { fixture, project, resource, run } from '../../../support/scenes/terraform.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const SECRETS = { PASSWORD_DATA: 'canary-of-the-database', SQL_USER_PASSWORD: 'canary-of-the-database' };
const CONFIG = JSON.stringify({
  credentials: { reader: { type: 'bearer', token_env: 'INFRA_TEST_TOKEN' } },
  expose_env: Object.keys(SECRETS),
});
const TERRAFORM = ['--from-terraform', 'tf.json'];

/** The cloud as the real Terraform left it. */
async function standing(name: string): Promise<Cloud> {
  const stateFile = join(temporaryFolder(), 'world.json');
  writeFileSync(stateFile, fixture(`${name}/world.json`));
  const cloud = await openCloudInside({ stateFile, knobs: { strictWorkloads: true } });
  cloud.writeText('.config/infra/config.yaml', CONFIG);
  cloud.writeText('tf.json', String(fixture(`${name}/terraform.tfstate`)));
  return cloud;
}

async function imported(cloud: Cloud, flags: readonly string[], env = {}): Promise<string> {
  const reading = ['--credential', 'reader', '--endpoint', cloud.emulator.url, '--stack', 'prod'];
  const ended = await cloud.run(['import', ...flags, ...reading], env);
  expectExit(ended, 0);
  cloud.writeText('playbook.yaml', ended.stdout);
  return ended.stdout;
}

async function planned(cloud: Cloud, flags: readonly string[] = [], env = {}) {
  const ended = await cloud.run(['plan', 'playbook.yaml', '--format', 'json', ...flags], env);
  expectExit(ended, 0);
  const plan: { digest: string; steps: { urn: string; change: string; stack: string }[] } = JSON.parse(ended.stdout);
  return { ...plan, changes: plan.steps.map(({ urn, change }) => `${change} ${urn}`).sort() };
}

describe.each(['landing-zone', 'web-service'])('%s', (name) => {
  test.each([
    ['a state', TERRAFORM],
    ['a state and the cloud', [...TERRAFORM, '--live']],
    ['the organisation', ['--from', ORG]],
  ])('from %s, the short form has the same resources and changes none', async (_, flags) => {
    const cloud = await standing(name);
    await imported(cloud, [...flags, '--no-short'], SECRETS);
    const long = await planned(cloud, [], SECRETS);
    const text = await imported(cloud, flags, SECRETS);
    expect(text.match(/^ {6}name: projects\/.*/gm)).toBeNull();
    const short = await planned(cloud, [], SECRETS);
    // A private connection manages its peering.
    expect(short.changes).toEqual(
      long.changes.filter((change) => !change.endsWith('/servicenetworking-googleapis-com')),
    );
    expect(short.steps.filter(({ change, stack }) => change !== 'none' || stack !== 'prod')).toEqual([]);
    expectExit(await cloud.run(['fmt', '--check', 'playbook.yaml']), 0);
  });
});

test.each([
  ['a state', TERRAFORM],
  ['a state and the cloud', [...TERRAFORM, '--live']],
  ['a project', ['--from', 'projects/acme-shop', '--kind', 'all']],
])('from %s, other values alone build a second environment beside the first', async (_, flags) => {
  const cloud = await standing('web-service');
  const playbook = parse(await imported(cloud, flags, SECRETS));
  expect(playbook.workload).toMatchObject({ project: 'acme-shop', region: 'europe-west1' });
  if (flags.includes('--from')) {
    // Only a state tells that the user has a password, and PostgreSQL makes no user without one.
    playbook.workflow.find(({ step }: { step: string }) => step === 'sql_user_app').input.password =
      '{{ env.SQL_USER_PASSWORD }}';
    cloud.writeText('playbook.yaml', JSON.stringify(playbook));
  }
  const first = await planned(cloud, [], SECRETS);
  const dev = ['--stack', 'dev', '--set', 'project=acme-trial', '--set', 'region=us-west1'];
  const { digest, steps } = await planned(cloud, dev, SECRETS);
  expect(steps.map(({ change, stack }) => `${change} ${stack}`)).toEqual(first.steps.map(() => 'create dev'));
  cloud.resetRequests();
  expectExit(await cloud.run(['apply', 'playbook.yaml', ...dev, '--confirm', digest], SECRETS), 0);
  const sent = JSON.stringify(cloud.emulator.requests);
  const number = cloud.projectOf('acme-shop').name.replace('projects/', '');
  expect(sent.match(new RegExp(`.{0,60}(acme-shop|europe-west1|${number}).{0,20}`, 'gi'))).toBeNull();
  expect((await planned(cloud, dev, SECRETS)).steps.filter(({ change }) => change !== 'none')).toEqual([]);
});

const P = `projects/${project}`;

async function short(resources: readonly object[]) {
  const modules = resources.map((one) => ({ address: 'call' in one ? one.call : undefined, resources: [one] }));
  const ended = await run(JSON.stringify({ values: { root_module: { child_modules: modules } } }), '--short');
  expectExit(ended, 0);
  const { workload, defaults, workflow } = parse(ended.stdout);
  const steps = Object.fromEntries(workflow.map(({ step, ...rest }: { step: string }) => [step, rest]));
  return { text: ended.stdout, workload, defaults, steps };
}

function inModule(call: string, one: ReturnType<typeof resource>) {
  return { ...one, call, address: `${call}.${one.address}` };
}

const topic = (label: string, values = {}) =>
  resource(`pubsub_topic.${label}`, { id: `${P}/topics/${label}`, project, name: label, ...values });

const subnet = (region: string, name: string, values = {}) =>
  inModule(
    'module.vpc.module.subnets',
    resource(
      `compute_subnetwork.subnetwork["${region}/${name}"]`,
      { id: `${P}/regions/${region}/subnetworks/${name}`, project, region, name, purpose: 'PRIVATE', ...values },
      { index: `${region}/${name}` },
    ),
  );

describe('names', () => {
  test('a step is named after what it is, and after its block where that says more', async () => {
    const member = 'group:ops@acme.example';
    const { steps } = await short([
      subnet('us-central1', 'web'),
      topic('default'),
      topic('orders'),
      topic('dead_letter_topic'),
      resource('project_service.this', { project, service: 'run.googleapis.com' }),
      resource('project_iam_member.auditors', { project, role: 'roles/browser', member }),
      inModule('module.app', resource('project_iam_member.x', { project, role: 'roles/storage.objectViewer', member })),
    ]);
    expect(Object.keys(steps).sort().join(' ')).toBe(
      'api_run dead_letter_topic grant_auditors grant_object_viewer subnet topic topic_orders',
    );
  });

  test('a loop goes by the names of its resources, and a region that differs is a column', async () => {
    const { steps, workload } = await short([subnet('us-central1', 'web'), subnet('europe-west1', 'data')]);
    expect(workload).toEqual({ project, region: 'us-central1', region_2: 'europe-west1' });
    expect(steps['subnets']).toEqual({
      loop: {
        in: { web: {}, data: { region: '{{ workload.region_2 }}' } },
        iterator: 'subnet',
      },
      action: 'google.compute.subnetworks.ensure',
      input: { name: '{{ iter.subnet.key }}', region: '{{ iter.subnet.value.region | default(omit) }}' },
    });
  });

  test("a loop's keys have no project's id", async () => {
    const api = (id: string) =>
      resource(`project_service.run["${id}"]`, { project: id, service: 'run.googleapis.com' }, { index: id });
    const { steps, workload } = await short([api('acme-web-prod'), api('acme-data-prod')]);
    expect(workload).toEqual({ project_web: 'acme-web-prod', project_data: 'acme-data-prod' });
    expect(Object.keys(steps['apis_run'].loop.in)).toEqual(['web', 'data']);
  });

  test('a column holds no piece of the text around its value', async () => {
    const grant = (team: string, namespace: string) => {
      const member = `serviceAccount:${project}.svc.id.goog[${namespace}/app]`;
      const values = { project, role: 'roles/browser', member };
      return resource(`project_iam_member.pods["${team}"]`, values, { index: team });
    };
    const { steps } = await short([grant('web', 'shop-front'), grant('data', 'shop-reports')]);
    expect(steps['grants_pods'].loop.in).toEqual({ web: { member: 'shop-front' }, data: { member: 'shop-reports' } });
  });

  test("an authorised view is named as a dataset's reader", async () => {
    const view = [{ project_id: project, dataset_id: 'd', table_id: 'v' }];
    const { steps } = await short([resource('bigquery_dataset_access.sales', { project, dataset_id: 'raw', view })]);
    expect(Object.keys(steps)).toEqual(['reader_sales']);
  });

  test('a column is named after the object whose value it holds', async () => {
    const subscription = (name: string, ttl: string) =>
      resource(
        `pubsub_subscription.all["${name}"]`,
        { id: `${P}/subscriptions/${name}`, project, name, expiration_policy: [{ ttl }] },
        { index: name },
      );
    const nat = (name: string, enabled: boolean) =>
      resource(
        `compute_router_nat.nats["${name}"]`,
        { project, region: 'us-east1', router: 'r', name, log_config: [{ enable: enabled, filter: 'ALL' }] },
        { index: name },
      );
    const { steps } = await short([
      subscription('x', '90000s'),
      subscription('y', '99000s'),
      nat('x', true),
      nat('y', false),
    ]);
    expect(steps['subscriptions_all'].loop.in.x).toEqual({ expirationPolicyTtl: '90000s' });
    expect(steps['nats'].loop.in.x).toEqual({ logConfigEnabled: true });
  });
});

describe('keys', () => {
  const network = (id: string, label: string) =>
    resource(`compute_network.${label}`, { id: `projects/${id}/global/networks/vpc`, project: id, name: 'vpc' });
  const inputsOf = ({ steps }: Awaited<ReturnType<typeof short>>) =>
    Object.values<{ input: object }>(steps).map(({ input }) => input);

  test('the project and region are said once, and a reference is a short name', async () => {
    const api = resource('project_service.run', { project, service: 'run.googleapis.com' });
    const written = await short([subnet('us-east1', 'web', { network: `${P}/global/networks/vpc` }), api]);
    expect(written.defaults).toMatchObject({ project: '{{ workload.project }}', region: '{{ workload.region }}' });
    expect(written.defaults).not.toHaveProperty('zone');
    expect(inputsOf(written)).toEqual(
      expect.arrayContaining([{ name: 'web', network: 'vpc' }, { service_name: 'run.googleapis.com' }]),
    );
  });

  test("a reference stays whole if another project's step has that name", async () => {
    const own = subnet('us-east1', 'web', { network: `${P}/global/networks/vpc` });
    const { steps } = await short([network('acme-host', 'host'), own, topic('a'), topic('b')]);
    expect(steps['subnet'].input.network).toMatch(/^projects\/.*\/global\/networks\/vpc$/);
    expect(steps['network_host'].input).toMatchObject({ project: '{{ workload.project_host }}', name: 'vpc' });
  });

  test('no project is the default unless it has most of the steps', async () => {
    const { defaults } = await short([network('acme-host', 'host'), network('acme-data', 'data')]);
    expect(defaults).not.toHaveProperty('project');
  });

  test.each([
    ['{ project: acme-other }', 'projects/{{ workload.project }}/topics/t'],
    ['{ labels: { team: web } }', 't'],
  ])('if infra.yaml has the default input %s, the name is %s', async (input, name) => {
    const cloud = await openCloudInside();
    cloud.writeText('infra.yaml', `defaults: { input: ${input} }\n`);
    cloud.writeText('tf.json', JSON.stringify({ values: { root_module: { resources: [topic('t')] } } }));
    const { stdout } = await cloud.run(['import', ...TERRAFORM, '--short']);
    expect(parse(stdout).workflow[0].input.name).toBe(name);
  });

  test('an authoritative step keeps its project', async () => {
    const binding = resource('project_iam_binding.team', {
      project,
      role: 'roles/browser',
      members: ['user:a@b.example'],
    });
    const { steps } = await short([binding, topic('a')]);
    expect(steps['grant_team'].input.project_id).toBe('{{ workload.project }}');
  });

  test('the labels that every resource has are said once', async () => {
    const topics = [topic('a', { labels: { team: 'web' } }), topic('b', { labels: { team: 'web', tier: 'gold' } })];
    const written = await short(topics);
    expect(written.defaults.labels).toEqual({ team: 'web' });
    expect(inputsOf(written)).toEqual([{ name: 'a' }, { name: 'b', labels: { tier: 'gold' } }]);
    expect((await short([...topics, topic('c')])).defaults).not.toHaveProperty('labels');
  });
});

describe('variables', () => {
  test("the company's domain, a role and another project keep the characters of the project's id", async () => {
    const members = ['group:ops@acme-logs.com', 'user:acme-logs@example.com'];
    const own = 'serviceAccount:ci@acme-logs.iam.gserviceaccount.com';
    const other = 'serviceAccount:ci@acme-logs-tools.iam.gserviceaccount.com';
    const role = 'organizations/123456789012/roles/acme_logs';
    const { steps } = await short([
      resource('project_iam_binding.team', { project, role, members: [...members, own, other] }),
    ]);
    expect(steps['grant_team'].input.members.toSorted()).toEqual(
      [...members, other, 'serviceAccount:ci@{{ workload.project }}.iam.gserviceaccount.com'].sort(),
    );
  });

  test('an id that is a plain word counts only where it names a project', async () => {
    const values = { id: 'projects/logging/topics/logging', project: 'logging', name: 'logging' };
    const { steps } = await short([resource('pubsub_topic.main', { ...values, labels: { team: 'logging' } })]);
    expect(steps['topic'].input).toEqual({ name: 'logging', labels: { team: 'logging' } });
  });

  test('an id may start with a domain', async () => {
    const id = 'acme.example:legacy';
    const { workload, steps } = await short([topic('main', { id: `projects/${id}/topics/main`, project: id })]);
    expect([workload, steps['topic'].input]).toEqual([{ project: id }, { name: 'main' }]);
  });

  test("a bucket's name is a variable, unless it has the project's id", async () => {
    const bucket = (label: string, name: string) =>
      resource(`storage_bucket.${label}`, { id: name, project, name, location: 'US-EAST1' });
    const destination = 'storage.googleapis.com/audit-3f2a';
    const { steps, workload } = await short([
      bucket('audit', 'audit-3f2a'),
      bucket('files', `${project}-files`),
      resource('logging_project_sink.main', { id: `${P}/sinks/all`, project, name: 'all', destination }),
    ]);
    expect(workload).toEqual({ project, region: 'us-east1', bucket: 'audit-3f2a' });
    expect(steps['bucket_files'].input).toMatchObject({
      name: '{{ workload.project }}-files',
      location: '{{ workload.region | upper }}',
    });
    expect(steps['log_sink'].input.destination).toBe('storage.googleapis.com/{{ workload.bucket }}');
  });

  test("the project's id is also found in a map's key and in Base64", async () => {
    const body = Buffer.from(`{"topic":"${P}/topics/t"}`).toString('base64');
    const { text } = await short([
      resource('bigquery_dataset.main', {
        id: `${P}/datasets/d`,
        project,
        dataset_id: 'd',
        resource_tags: { [`${project}/env`]: 'prod' },
      }),
      resource('cloud_scheduler_job.main', {
        id: `${P}/locations/us-east1/jobs/j`,
        project,
        region: 'us-east1',
        name: 'j',
        http_target: [{ uri: 'https://acme.example/', body }],
      }),
    ]);
    const cloud = await openCloudInside();
    cloud.writeText('p.yaml', text);
    const { stdout } = await cloud.run([
      'plan',
      'p.yaml',
      '--offline',
      '--set',
      'project=acme-trial',
      '--format',
      'json',
    ]);
    const inputs = JSON.parse(stdout).steps.map(({ input }: { input: object }) => input);
    expect(inputs).toMatchObject([
      { resourceTags: { 'acme-trial/env': 'prod' } },
      { httpTarget: { body: Buffer.from('{"topic":"projects/acme-trial/topics/t"}').toString('base64') } },
    ]);
  });

  test('the stack stays fixed if infra.yaml has another one', async () => {
    const cloud = await openCloudInside();
    cloud.writeText('infra.yaml', 'stack: dev\n');
    cloud.writeText('tf.json', JSON.stringify({ values: { root_module: { resources: [topic('t')] } } }));
    const { stdout } = await cloud.run(['import', ...TERRAFORM, '--short', '--stack', 'prod']);
    expect(parse(stdout).defaults.stack).toBe('prod');
  });
});

describe('no address of the first environment is left in a step', () => {
  const HASHED = 'https://api-x3k7fq2wna-ue.a.run.app';
  const PLACE = `${P}/locations/us-east1`;
  const push = (push_endpoint: string, depends_on: string[] = []) =>
    resource(
      'pubsub_subscription.main',
      { id: `${P}/subscriptions/s`, project, name: 's', push_config: [{ push_endpoint }] },
      { depends_on },
    );
  const endpointOf = async (...resources: object[]) => {
    const { steps, workload } = await short(resources);
    return { endpoint: steps['subscription'].input.pushConfig.pushEndpoint, workload };
  };

  test.each([
    ['cloud_run_v2_service', 'services', { uri: HASHED }, 'service_api.resource.uri'],
    [
      'cloudfunctions2_function',
      'functions',
      { service_config: [{ uri: HASHED, available_memory: '512M' }] },
      'function_api.resource.serviceConfig.uri',
    ],
  ])('the URL of a %s is a reference, also with a path after it', async (type, collection, given, result) => {
    const values = { id: `${PLACE}/${collection}/api`, project, location: 'us-east1', name: 'api', ...given };
    const target = resource(`${type}.api`, values);
    const { endpoint } = await endpointOf(target, push(`${HASHED}/events`, [target.address]));
    expect(endpoint).toBe(`{{ steps.${result} }}/events`);
  });

  test('an IP address in a text is a reference, and a longer one that starts alike is not', async () => {
    const values = { id: `${P}/global/addresses/a`, project, name: 'a', address: '203.0.113.7' };
    const target = resource('compute_global_address.main', values);
    const { endpoint } = await endpointOf(target, push('https://203.0.113.7:8443/203.0.113.70', [target.address]));
    expect(endpoint).toBe('https://{{ steps.address.resource.address }}:8443/203.0.113.70');
  });

  test.each([
    [HASHED, { service_url: HASHED }],
    ['https://api-700000000001.us-east1.run.app', { project_number: '700000000001' }],
  ])('%s has a variable if its service has no step', async (url, variables) => {
    expect((await endpointOf(push(`${url}/events`))).workload).toMatchObject(variables);
  });

  test("a machine's address is a variable, unless a step has the range that it is in", async () => {
    const values = { project, zone: 'us-east1-b', name: 'web', network_interface: [{ network_ip: '10.0.0.2' }] };
    const machine = resource('compute_instance.main', values);
    expect((await short([machine])).workload.ip).toBe('10.0.0.2');
    const withRange = [machine, subnet('us-east1', 'web', { ip_cidr_range: '10.0.0.0/24' })];
    expect((await short(withRange)).workload).not.toHaveProperty('ip');
  });

  test("from a project, a service's URL is a reference too", async () => {
    const cloud = await standing('web-service');
    const name = 'projects/acme-shop/locations/europe-west1/services';
    const { services } = Object(await cloud.outOfBand('GET', `/v2/${name}`, undefined, 'run'));
    const pushConfig = { pushEndpoint: `${services[0].uri}/events` };
    await cloud.outOfBand('PUT', '/v1/projects/acme-shop/topics/pushed', {}, 'pubsub');
    const body = { topic: 'projects/acme-shop/topics/pushed', pushConfig };
    await cloud.outOfBand('PUT', '/v1/projects/acme-shop/subscriptions/pushed', body, 'pubsub');
    const text = await imported(cloud, ['--from', 'projects/acme-shop', '--kind', 'all', '--short'], SECRETS);
    expect(text).toMatch(/pushEndpoint: "\{\{ steps\.\w+\.resource\.uri \}\}\/events"/);
  });
});

describe('defaults', () => {
  const inputOf = async (block: string, id: string, values: object) => {
    const { steps } = await short([resource(`${block}.main`, { id: `${P}/${id}`, project, name: 'x', ...values })]);
    const { name: _name, ...input } = Object.values<{ input: Record<string, unknown> }>(steps)[0]?.input ?? {};
    return input;
  };

  test("Google's go, and those of the provider alone stay", async () => {
    const given = { timeout_sec: 30, session_affinity: 'NONE', connection_draining_timeout_sec: 300 };
    const breakers = [{ max_requests: 1024, max_retries: 3 }];
    expect(
      await inputOf('compute_backend_service', 'global/backendServices/x', { ...given, circuit_breakers: breakers }),
    ).toEqual({
      connectionDraining: { drainingTimeoutSec: 300 },
      circuitBreakers: { maxRequests: 1024, maxRetries: 3 },
    });
  });

  test("a security policy's type and its rules' preview go", async () => {
    const rule = [{ priority: 1, action: 'allow', preview: false }];
    expect(
      await inputOf('compute_security_policy', 'global/securityPolicies/x', { type: 'CLOUD_ARMOR', rule }),
    ).toEqual({
      rules: [{ priority: 1, action: 'allow' }],
    });
  });

  test('an object that turns a feature on keeps its defaults', async () => {
    const retry = [{ minimum_backoff: '10s', maximum_backoff: '600s' }];
    const values = { ack_deadline_seconds: 10, expiration_policy: [{ ttl: '' }], retry_policy: retry };
    expect(await inputOf('pubsub_subscription', 'subscriptions/x', values)).toEqual({
      expirationPolicy: {},
      retryPolicy: { minimumBackoff: '10s', maximumBackoff: '600s' },
    });
  });

  test('a zero stays where Google has another default', async () => {
    const values = { location: 'EU', storage_class: 'STANDARD', versioning: [{ enabled: false }] };
    const input = await inputOf('storage_bucket', 'x', {
      ...values,
      id: 'logs',
      name: 'logs',
      soft_delete_policy: [{ retention_duration_seconds: 0 }],
    });
    expect(Object.keys(input)).toEqual(['location', 'softDeletePolicy']);
  });

  test.each([
    ['ENTERPRISE', undefined],
    ['ENTERPRISE_PLUS', { dataCacheEnabled: false }],
  ])('a default may depend on another field, such as the edition %s', async (edition, dataCacheConfig) => {
    const settings = [{ edition, tier: 'db-x', data_cache_config: [{ data_cache_enabled: false }] }];
    const input = await inputOf('sql_database_instance', 'instances/x', { id: 'x', settings });
    expect(input['settings']).toEqual({ edition, tier: 'db-x', dataCacheConfig });
  });
});

test('a query is a block, and a long line is folded', async () => {
  const view = [{ query: `  SELECT a\n  FROM \`${project}.d.t\`\n`, use_legacy_sql: false }];
  const values = { id: `${P}/datasets/d/tables/v`, project, dataset_id: 'd', table_id: 'v', view };
  const { text } = await short([
    resource('bigquery_table.main', { ...values, description: 'word '.repeat(30).trim() }),
  ]);
  expect(text).toMatch(/query: \|2\n {12}SELECT a\n {12}FROM `\{\{ workload\.project \}\}\.d\.t`\n/);
  expect(text).toMatch(/description: >-\n {8}word .*\n {8}word /);
});
