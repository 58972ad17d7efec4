import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { resource } from '../../../support/scenes/terraform.ts';
import { stateOf } from '../support/live-import.ts';

const project = 'acme-prod';
const P = `projects/${project}`;
const NUMBER = '700000000042';
const PART = ['--target', 'module.app'];
const STAGE = ['--stack', 'stage', '--set', 'project=acme-stage'];

type Resource = ReturnType<typeof resource>;
const moving = (one: Resource) => ({ ...one, address: `module.app.${one.address}` });
const data = (block: string, values: object) => {
  const one = resource(block, values);
  return { ...one, mode: 'data', address: `data.${one.address}` };
};
const topic = (name: string, values = {}, id = project) =>
  resource(`pubsub_topic.${name.replace(/[^a-z]+/g, '_')}`, {
    id: `projects/${id}/topics/${name}`,
    project: id,
    name,
    ...values,
  });
const bucket = (name: string) => resource('storage_bucket.assets', { id: name, project, name, location: 'EU' });
const grant = (values: object) =>
  resource('project_iam_member.main', { project, role: 'roles/browser', member: 'user:ann@acme.example', ...values });
const job = (...values: string[]) => {
  const env = values.map((value, index) => ({ name: `V${index}`, value }));
  return resource('cloud_run_v2_job.main', {
    id: `${P}/locations/europe-west1/jobs/main`,
    project,
    location: 'europe-west1',
    name: 'main',
    template: [{ template: [{ containers: [{ image: 'busybox', env }] }] }],
  });
};

async function open(...resources: object[]): Promise<Cloud> {
  const projects = [project, 'acme-stage'].map((projectId) => ({ projectId, parent: ORG }));
  const cloud = await openCloudInside({ seed: { projects } });
  const credentials = { reader: { type: 'bearer', token_env: 'INFRA_TEST_TOKEN' } };
  cloud.writeText('.config/infra/config.yaml', JSON.stringify({ credentials }));
  cloud.writeText('tf.json', stateOf(...resources));
  return cloud;
}

const reading = (cloud: Cloud) => ['--credential', 'reader', '--endpoint', cloud.emulator.url, '--stack', 'prod'];
const runImport = (cloud: Cloud, ...flags: string[]) =>
  cloud.run(['import', '--from-terraform', 'tf.json', ...reading(cloud), ...flags]);

async function imported(cloud: Cloud, ...flags: string[]) {
  const ended = await runImport(cloud, ...flags);
  expectExit(ended, 0);
  cloud.writeText('playbook.yaml', ended.stdout);
  return { ...parse(ended.stdout), text: ended.stdout, report: ended.stderr.replace(/\s+/g, ' ') };
}

/** The steps' values, as one text. */
async function declared(cloud: Cloud, ...flags: string[]): Promise<string> {
  const ended = await cloud.run(['plan', 'playbook.yaml', '--offline', '--format', 'json', ...flags]);
  expectExit(ended, 0);
  return JSON.stringify(
    JSON.parse(ended.stdout).steps.map(({ urn, desired }: Record<string, unknown>) => [urn, desired]),
  );
}

describe('the name of a resource that stays', () => {
  const address = resource('compute_global_address.edge', {
    id: `${P}/global/addresses/a`,
    project,
    address: '203.0.113.7',
  });
  const channel = `${P}/notificationChannels/1234567890`;
  const account = 'ci@acme-tools.iam.gserviceaccount.com';
  const service = {
    id: `${P}/locations/europe-west1/services/api`,
    project,
    uri: 'https://api-x3k7fq2wna-ew.a.run.app',
  };
  const onBucket = resource('storage_bucket_iam_member.main', {
    bucket: 'b/assets-3f2a',
    role: 'roles/storage.objectViewer',
    member: 'user:ann@acme.example',
  });
  const onTopic = resource('pubsub_topic_iam_member.main', {
    project: 'acme-data',
    topic: 'projects/acme-data/topics/events',
    role: 'roles/pubsub.publisher',
    member: 'user:ann@acme.example',
  });

  test.each([
    ['bucket_assets', 'assets-3f2a', 'assets-77aa', bucket('assets-3f2a'), onBucket],
    ['bucket_assets', 'assets-3f2a', 'assets-77aa', bucket('assets-3f2a'), job('gs://assets-3f2a/in', 'assets-3f2a')],
    ['address_edge', '203.0.113.7', '203.0.113.9', address, job('http://203.0.113.7:80')],
    [
      'channel_ops',
      channel,
      'other',
      resource('monitoring_notification_channel.ops', { id: channel, project }),
      job(channel),
    ],
    ['service_url', service.uri, 'https://b.example', resource('cloud_run_v2_service.api', service), job(service.uri)],
    ['folder', '123456', '654321', resource('folder.top', { id: 'folders/123456' }), job('folders/123456')],
    ['project_data', 'acme-data', 'acme-data-2', topic('events', {}, 'acme-data'), onTopic],
    [
      'project_tools',
      'acme-tools',
      'acme-tools-2',
      resource('service_account.ci', { id: `projects/acme-tools/serviceAccounts/${account}`, project: 'acme-tools' }),
      grant({ member: `serviceAccount:${account}` }),
    ],
  ])('is the variable %s, which only the imported stack has as %s', async (name, first, second, staying, user) => {
    const cloud = await open(staying, moving(user), moving(topic('own')), moving(topic('other')));
    const { text, report } = await imported(cloud, ...PART);
    const line = new RegExp(
      `Any other stack must set the variable ${name}, for (the project of )?${staying.address}\\.`,
    );
    for (const shown of [text, report]) expect(shown).toMatch(line);
    expect(await declared(cloud)).toContain(first);
    expect(await declared(cloud, '--stack', 'prod')).toContain(first);
    const own = text.includes('project_prod') ? 'project_prod' : 'project';
    const stage = ['--stack', 'stage', '--set', `${own}=acme-stage`];
    const refused = await cloud.run(['plan', 'playbook.yaml', '--offline', ...stage]);
    expectExit(refused, 3);
    expect(refused.stderr).toContain(`workload has no "${name}"`);
    expect(refused.stderr).toContain(`--set ${name}=`);
    const inStage = await declared(cloud, ...stage, '--set', `${name}=${second}`);
    expect(inStage).toContain(second);
    expect(inStage.replaceAll(second, '')).not.toContain(first);
  });

  test.each([
    ['the project', bucket(`${project}-assets`), `gs://${project}-assets`, 'gs://acme-stage-assets'],
    ['a word of --set', bucket('assets-prod'), 'gs://assets-prod', 'gs://assets-stage'],
    ['its project', topic('dead'), `${P}/topics/dead`, 'projects/acme-stage/topics/dead'],
    ['nothing, and no step names it', bucket('assets'), 'static assets', 'static assets'],
  ])('needs no variable if it follows %s', async (_, staying, first, second) => {
    const cloud = await open(staying, moving(job(first)));
    const { text, report } = await imported(cloud, ...PART, '--set', 'env=prod');
    expect(text + report).not.toContain('must set');
    expect(await declared(cloud, ...STAGE, '--set', 'env=stage')).toContain(second);
  });
});

describe("a project's number", () => {
  const member = `serviceAccount:service-${NUMBER}@gcp-sa-pubsub.iam.gserviceaccount.com`;
  const source = data('project.this', { id: P, project_id: project, number: NUMBER });
  const agent = `service-${NUMBER}@gs-project-accounts.iam.gserviceaccount.com`;
  const condition = [{ title: 'own', expression: `resource.name.startsWith("projects/${NUMBER}/secrets/")` }];
  const users = [grant({ member, condition }), topic(`t-${NUMBER}`, { labels: { number: NUMBER } })].map(moving);

  test.each([
    ["the module's data source", moving(source), PART],
    ["the root module's data source", source, PART],
    ['a data source of a whole import', source, []],
    [
      "a service agent's data source",
      data('storage_project_service_account.a', { project, email_address: agent }),
      PART,
    ],
    ['a project that stays', resource('project.this', source.values), PART],
    [
      'the URL of a service that stays',
      resource('cloud_run_v2_service.api', { project, uri: `https://api-${NUMBER}.europe-west1.run.app` }),
      PART,
    ],
  ])('from %s comes from a describe step', async (_, from, flags) => {
    const cloud = await open(from, ...users);
    const { text, workflow, report } = await imported(cloud, ...flags);
    expect(JSON.stringify(parse(text))).not.toContain(NUMBER);
    expect(workflow[0]).toEqual({
      step: 'project_info',
      action: 'google.cloudresourcemanager.projects.describe',
      input: { project_id: '{{ workload.project }}' },
    });
    expect(report).toContain('3 steps');
    await cloud.applied(...STAGE);
    const number = cloud.projectOf('acme-stage').name.replace('projects/', '');
    const sent = JSON.stringify(cloud.emulator.requests.filter(({ method }) => method !== 'GET'));
    for (const piece of [`service-${number}@`, `projects/${number}/secrets`, `topics/t-${number}`])
      expect(sent).toContain(piece);
    expect(sent).not.toContain(NUMBER);
    expectExit(await cloud.run(['plan', 'playbook.yaml', ...STAGE, '--prune', '--detailed-exitcode']), 0);
    expectExit(await cloud.run(['drift', 'playbook.yaml', ...STAGE]), 0);
  });

  test('is required where no result can stand', async () => {
    const labels = { number: NUMBER };
    const cloud = await open(source, moving(topic('a', { labels })), moving(topic('b', { labels })));
    const { report, workflow } = await imported(cloud, ...PART);
    expect(report).toContain("Any other stack must set the variable project_number, for a project's number.");
    expect(workflow).toHaveLength(2);
    expect(await declared(cloud)).toContain(NUMBER);
    expectExit(await cloud.run(['plan', 'playbook.yaml', '--offline', ...STAGE]), 3);
  });

  test('is required if the state does not tell its project', async () => {
    const cloud = await open(moving(job(`https://api-${NUMBER}.europe-west1.run.app/push`)));
    expect((await imported(cloud, ...PART)).report).toContain('must set the variable project_number');
    expectExit(await cloud.run(['plan', 'playbook.yaml', '--offline', ...STAGE]), 3);
  });

  test('needs no step if no step has it, or in the long form', async () => {
    expect((await imported(await open(source, moving(topic('a'))), ...PART)).workflow).toHaveLength(1);
    expect((await runImport(await open(source, ...users), ...PART, '--no-short')).stdout).not.toContain('describe');
  });

  test('counts as declared under --live', async () => {
    const cloud = await open();
    const number = cloud.projectOf(project).name.replace('projects/', '');
    await cloud.outOfBand('PUT', `/v1/${P}/topics/t-${number}`, {}, 'pubsub');
    cloud.writeText(
      'tf.json',
      stateOf(data('project.this', { ...source.values, number }), moving(topic(`t-${number}`))),
    );
    const { report } = await imported(cloud, ...PART, '--live');
    expect(report).toContain('2 of 2 steps are as declared');
    const { digest } = JSON.parse((await cloud.run(['adopt', 'playbook.yaml', '--format', 'json'])).stdout);
    expectExit(await cloud.run(['adopt', 'playbook.yaml', '--confirm', digest]), 0);
    expect((await cloud.run(['log', 'owned', '--stack', 'prod'])).stdout).toContain(`t-${number}`);
  });
});

describe('--set NAME=WORD', () => {
  const stage = async (...resources: object[]) => {
    const cloud = await open(...resources);
    await imported(cloud, '--set', 'env=prod');
    return declared(cloud, '--stack', 'stage', '--set', 'env=stage');
  };

  test("changes the whole word in names, texts, a label's key, a bucket and the own project", async () => {
    const labels = { env: 'prod', prod: 'yes', team: 'product' };
    const inStage = await stage(
      topic('prod-orders', { labels }),
      bucket('assets-prod'),
      job('https://prod.acme.example'),
    );
    for (const piece of ['projects/acme-stage/topics/stage-orders', 'assets-stage', '//stage.acme', '"stage":"yes"'])
      expect(inStage).toContain(piece);
    expect(inStage.match(/\w*prod\w*/g)).toEqual(['product']);
  });

  test.each([
    'projects/data-prod/topics/t',
    'ci@data-prod.iam.gserviceaccount.com',
    'data-prod@appspot.gserviceaccount.com',
    'data-prod.svc.id.goog[web/app]',
    'europe-docker.pkg.dev/data-prod/images/app',
    'data-prod:europe-west1:db',
    'SELECT 1 FROM `data-prod.sales.orders`',
    'projectViewer:prod-data',
    '--project=data-prod',
    'roles/prod.viewer',
  ])('leaves %s alone', async (text) => {
    expect(await stage(job(text, 'prod'))).toContain(text);
  });

  test("leaves a project of the state's other resources alone, wherever its id stands", async () => {
    const cloud = await open(topic('t', {}, 'data-prod'), moving(job('data-prod', 'prod')));
    await imported(cloud, ...PART, '--set', 'env=prod');
    expect(await declared(cloud, '--set', 'env=stage')).toMatch(/"data-prod".*"stage"/);
  });

  test("leaves a custom role's id alone, in its own step as in its grant", async () => {
    const name = `${P}/roles/prod_deployer`;
    const values = { id: name, name, project, role_id: 'prod_deployer', title: 'x', permissions: ['run.jobs.run'] };
    const inStage = await stage(resource('project_iam_custom_role.main', values), grant({ role: name }));
    expect(inStage).toContain('projects/acme-stage/roles/prod_deployer');
    expect(inStage).not.toContain('stage_deployer');
  });

  test("leaves a field's name alone", async () => {
    const cloud = await open(topic('t', { labels: { a: 'labels' } }));
    const { workflow } = await imported(cloud, '--set', 'word=labels');
    expect(workflow[0].input).toEqual({ name: 't', labels: { a: '{{ workload.word }}' } });
  });

  test('works in an import of a project too, and stays out of the printed command', async () => {
    const cloud = await open();
    await cloud.outOfBand('PUT', `/v1/${P}/topics/prod-orders`, {}, 'pubsub');
    const flags = ['--kind', 'pubsub.topics', '--set', 'env=prod', '--out', 'playbook.yaml'];
    const ended = await cloud.run(['import', '--from', P, ...reading(cloud), ...flags]);
    expectExit(ended, 0);
    expect(ended.stderr).not.toContain('--set');
    expect(await declared(cloud, '--set', 'env=stage')).toContain('projects/acme-stage/topics/stage-orders');
  });

  test("is advised in one line, which says where the stack's name remains", async () => {
    const labels = { env: 'prod' };
    const cloud = await open(topic('prod-orders', { labels }), topic('product', { labels }));
    expect((await imported(cloud)).report).toContain(
      'The word prod remains in defaults, google_pubsub_topic.prod_orders. To make it a variable, add --set env=prod.',
    );
    expect((await imported(cloud, '--set', 'stage=prod')).report).not.toContain('remains');
    expect((await imported(await open(topic('product')))).report).not.toContain('remains');
  });

  test.each([
    [['env'], 'needs a name and a word'],
    [['a.b=prod'], 'starts with a letter'],
    [['=prod'], 'starts with a letter'],
    [['env='], '--set env needs a word'],
    [['env=prod orders'], '--set env needs a word'],
    [['db_password=prod'], 'would make the word a secret'],
    [['env=prod', 'env=orders'], 'gives env two words'],
    [['env=prod', 'stage=prod'], 'gives prod two names'],
    [['env=pro'], 'no step on Google has pro as a whole word'],
    [['env=browser'], 'no step on Google has browser as a whole word'],
    [['project=prod'], 'the import has a variable project of its own'],
    [[`id=${project}`], `writes ${project} as the variable project itself`],
    [['tier=prod'], "the stack's files give tier another value"],
  ])('%j is refused', async (sets, why) => {
    const cloud = await open(topic('prod-orders'), grant({}));
    cloud.writeText('infra.yaml', 'stacks: { prod: { playbooks: [p.yaml], workload: [prod.yaml] } }\n');
    cloud.writeText('prod.yaml', 'tier: gold\n');
    const ended = await runImport(cloud, ...sets.flatMap((one) => ['--set', one]));
    expectExit(ended, 3);
    expect([ended.stdout, ended.stderr.replace(/\s+/g, ' ')]).toEqual(['', expect.stringContaining(why)]);
  });

  test.each([[['--from-terraform', 'tf.json']], [['--from', P]]])('needs the short form, with %j', async (from) => {
    const cloud = await open(topic('prod-orders'));
    const ended = await cloud.run(['import', ...from, ...reading(cloud), '--no-short', '--set', 'env=prod']);
    expectExit(ended, 3);
    expect([ended.stderr, cloud.emulator.requests]).toEqual([expect.stringContaining('leave --no-short out'), []]);
  });
});

test("a service account's name as a database user follows its project, and no other", async () => {
  const cloud = await open(moving(job('prod-api@acme-prod.iam', 'user=etl@data-prod.iam dbname=shop')));
  await imported(cloud, ...PART, '--set', 'env=prod');
  const stage = await declared(cloud, '--stack', 'stage', '--set', 'env=stage');
  expect(stage).toContain('"stage-api@acme-stage.iam"');
  expect(stage).toContain('etl@data-prod.iam');
});
