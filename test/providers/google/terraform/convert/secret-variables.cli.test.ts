import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { resource } from '../../../../support/scenes/terraform.ts';
import { stateOf } from '../../support/live-import.ts';

const [project, region] = ['acme-prod', 'europe-west1'];
const PLACE = `projects/${project}/locations/${region}`;
const TOKEN = 'canary-of-the-first-stack';
const ODD = `it's {{ odd }} \\d \\n "x"\n}}`;
const ARGS = [`--project=${project}`, ODD, `--key=${TOKEN}`];
const SECRETS = {
  APP_PASSWORD: 'second-Passw0rd',
  APP_ARGS_SECRET_VALUE: '--key=second',
  APP_API_TOKEN: 'second-token',
  APP_DATA_SECRET_VALUE: 'second-payload',
};
const container = (args: readonly string[], token: string) => ({
  image: 'docker.io/library/busybox',
  args,
  env: [{ name: 'API_TOKEN', value: token }],
});
const RESOURCES = [
  resource('sql_database_instance.app', { id: 'db', name: 'db', project, region, database_version: 'MYSQL_8_0' }),
  resource('sql_user.app', { id: 'app/%/db', name: 'app', host: '%', instance: 'db', project, password: TOKEN }),
  resource('secret_manager_secret.app', { id: `projects/${project}/secrets/key`, project, secret_id: 'key' }),
  resource('secret_manager_secret_version.app', {
    id: `projects/${project}/secrets/key/versions/1`,
    secret: `projects/${project}/secrets/key`,
    secret_data: TOKEN,
    enabled: true,
  }),
  resource(
    'cloud_run_v2_job.app',
    {
      id: `${PLACE}/jobs/app`,
      project,
      location: region,
      name: 'app',
      template: [{ template: [{ containers: [container(ARGS, TOKEN)] }] }],
    },
    { depends_on: ['google_secret_manager_secret_version.app'] },
  ),
];
const TARGETS = RESOURCES.flatMap(({ address }) => ['--target', address]);
const STAGE = ['--stack', 'stage', '--set', 'project=acme-stage'];

async function standing(): Promise<Cloud> {
  const services = ['sqladmin', 'secretmanager', 'run'].map((name) => `${name}.googleapis.com`);
  const projects = [project, 'acme-stage'].map((projectId) => ({ projectId, parent: ORG, services }));
  const cloud = await openCloudInside({ seed: { projects } });
  const made = async (api: string, path: string, body: object) => cloud.outOfBand('POST', path, body, api);
  const settings = { tier: 'db-custom-1-3840' };
  await made('sqladmin', `/v1/projects/${project}/instances`, {
    name: 'db',
    region,
    databaseVersion: 'MYSQL_8_0',
    settings,
  });
  await made('sqladmin', `/v1/projects/${project}/instances/db/users`, { name: 'app', host: '%', password: TOKEN });
  await made('secretmanager', `/v1/projects/${project}/secrets?secretId=key`, { replication: { automatic: {} } });
  await made('secretmanager', `/v1/projects/${project}/secrets/key:addVersion`, { payload: { data: btoa(TOKEN) } });
  await made('run', `/v2/${PLACE}/jobs?jobId=app`, {
    template: { template: { containers: [container(ARGS, TOKEN)] } },
  });
  cloud.writeText('tf.json', stateOf(...RESOURCES));
  expose(cloud, []);
  return cloud;
}

function expose(cloud: Cloud, names: readonly string[]): void {
  const credentials = { reader: { type: 'bearer', token_env: 'INFRA_TEST_TOKEN' } };
  cloud.writeText('.config/infra/config.yaml', JSON.stringify({ credentials, expose_env: names }));
}

async function imported(cloud: Cloud, ...flags: string[]): Promise<string> {
  const reading = ['--live', '--credential', 'reader', '--endpoint', cloud.emulator.url, '--stack', 'prod'];
  const ended = await cloud.run(['import', '--from-terraform', 'tf.json', ...reading, ...flags]);
  expectExit(ended, 0);
  expect(ended.stdout + ended.stderr).not.toContain('canary');
  cloud.writeText('playbook.yaml', ended.stdout);
  return ended.stdout;
}

async function confirmed(cloud: Cloud, verb: 'adopt' | 'apply', flags: readonly string[] = [], env = {}) {
  const shown = await cloud.run([verb === 'apply' ? 'plan' : verb, 'playbook.yaml', '--format', 'json', ...flags], env);
  expectExit(shown, 0);
  cloud.resetRequests();
  return cloud.run([verb, 'playbook.yaml', ...flags, '--confirm', JSON.parse(shown.stdout).digest], env);
}

const writesOf = (cloud: Cloud) =>
  cloud.emulator.requests.filter(({ method, path }) => method !== 'GET' && !/IamP/.test(path));
const containerIn = async (cloud: Cloud, id: string) =>
  Object(await cloud.outOfBand('GET', `/v2/projects/${id}/locations/${region}/jobs/app`, undefined, 'run')).template
    .template.containers[0];

describe('a secret that a part leaves out', () => {
  test.each([[['--no-short']], [[]]])('stays as it is in the imported stack, with the flags %j', async (flags) => {
    const cloud = await standing();
    await imported(cloud, ...TARGETS, ...flags);
    expectExit(await confirmed(cloud, 'adopt'), 0);
    expectExit(await cloud.run(['plan', 'playbook.yaml', '--prune', '--detailed-exitcode']), 0);
    expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
    expose(cloud, Object.keys(SECRETS));
    expectExit(await confirmed(cloud, 'apply', ['--stack', 'prod'], SECRETS), 0);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('outlives an edit of its step', async () => {
    const cloud = await standing();
    const text = await imported(cloud, ...TARGETS);
    expectExit(await confirmed(cloud, 'adopt'), 0);
    cloud.writeText('playbook.yaml', text.replace('busybox', 'alpine'));
    expectExit(await confirmed(cloud, 'apply'), 0);
    expect(await containerIn(cloud, project)).toMatchObject({
      ...container(ARGS, TOKEN),
      image: 'docker.io/library/alpine',
    });
  });

  test('is required in another stack, whose list has the values of that stack', async () => {
    const cloud = await standing();
    await imported(cloud, ...TARGETS);
    expectExit(await cloud.run(['fmt', '--check', 'playbook.yaml']), 0);
    const refused = await cloud.run(['plan', 'playbook.yaml', ...STAGE]);
    expectExit(refused, 3);
    for (const name of Object.keys(SECRETS).slice(0, 3)) expect(refused.stdout + refused.stderr).toContain(name);
    expose(cloud, Object.keys(SECRETS));
    expectExit(await confirmed(cloud, 'apply', STAGE, { ...SECRETS, APP_DATA_SECRET_VALUE: '' }), 3);
    expect(writesOf(cloud)).toEqual([]);
    expectExit(await confirmed(cloud, 'apply', STAGE, SECRETS), 0);
    const sent = JSON.stringify(writesOf(cloud));
    for (const value of [SECRETS.APP_PASSWORD, btoa(SECRETS.APP_DATA_SECRET_VALUE)]) expect(sent).toContain(value);
    expect(await containerIn(cloud, 'acme-stage')).toMatchObject(
      container(['--project=acme-stage', ODD, '--key=second'], 'second-token'),
    );
  });

  test("is managed in the imported stack after the edit that the step's comment gives", async () => {
    const cloud = await standing();
    const text = await imported(cloud, ...TARGETS);
    expect(text).toContain(
      `# Left as it is in prod: password is secret. Any other stack must set APP_PASSWORD, listed under expose_env. To manage it in prod too, set that there as well, and delete the template's "if … else omit". A new value may need a new revision.`,
    );
    expect(text).toMatch(/# Skipped in prod: data is secret\. .* delete the step's "when"\./);
    expectExit(await confirmed(cloud, 'adopt'), 0);
    const edited = text.replace(/\s+if\s+infra\.stack[^}]*else omit|^ +when: .*\n/gm, '');
    cloud.writeText('playbook.yaml', edited);
    expose(cloud, Object.keys(SECRETS));
    expectExit(await confirmed(cloud, 'apply', [], SECRETS), 0);
    expect(await containerIn(cloud, project)).toMatchObject({ env: [{ value: 'second-token' }] });
    cloud.writeText('playbook.yaml', edited.replace(/^ {4}desc: .*/gm, '    revision: 2'));
    expectExit(await confirmed(cloud, 'apply', [], SECRETS), 0);
    const sent = JSON.stringify(writesOf(cloud));
    for (const value of [SECRETS.APP_PASSWORD, '--key=second', btoa(SECRETS.APP_DATA_SECRET_VALUE)])
      expect(sent).toContain(value);
  });
});

test('a whole import leaves a secret out for every stack, and gives its version no step', async () => {
  const text = await imported(await standing());
  expect(JSON.stringify(parse(text).workflow)).not.toMatch(/env\.|password|args|versions/);
});

test("a value that Google masks is required in a part's other stacks too", async () => {
  const cloud = await standing();
  const values = { id: `projects/${project}/notificationChannels/1`, project, display_name: 'ops', type: 'slack' };
  const labels = { channel_name: '#ops', team: '**********abcd' };
  const channel = resource('monitoring_notification_channel.ops', { ...values, labels });
  cloud.writeText('tf.json', stateOf(channel));
  const { stdout } = await cloud.run([
    'import',
    '--no-short',
    '--from-terraform',
    'tf.json',
    '--stack',
    'prod',
    '--target',
    channel.address,
  ]);
  const [step] = parse(stdout).workflow;
  expect(step).not.toHaveProperty('dry_run');
  expect(step.input.labels.team).toMatch(/^\{\{ env\.OPS_TEAM_SECRET_VALUE if .* else omit \}\}$/);
});

test("a list with a secret keeps its references to other steps' results", async () => {
  const cloud = await standing();
  const number = cloud.projectOf(project).name.replace('projects/', '');
  const args = [`--agent=service-${number}@gcp-sa-pubsub.iam.gserviceaccount.com`, `--key=${TOKEN}`];
  const template = { template: { containers: [{ image: 'docker.io/library/busybox', args }] } };
  await cloud.outOfBand('PATCH', `/v2/${PLACE}/jobs/app`, { template }, 'run');
  const source = resource('project.this', { project_id: project, number });
  cloud.writeText('tf.json', stateOf(...RESOURCES, source));
  await imported(cloud, '--target', 'google_cloud_run_v2_job.app');
  expectExit(await confirmed(cloud, 'adopt'), 0);
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']), 0);
  expose(cloud, Object.keys(SECRETS));
  expectExit(await confirmed(cloud, 'apply', STAGE, SECRETS), 0);
  const ofStage = cloud.projectOf('acme-stage').name.replace('projects/', '');
  expect((await containerIn(cloud, 'acme-stage')).args).toEqual([args[0]?.replace(number, ofStage), '--key=second']);
});

test("each module's secrets have variables of their own", async () => {
  const cloud = await standing();
  const [module, instances] = ['module.shop["eu"].module.db', [{ attributes: RESOURCES[1]?.values }]];
  const user = { module, mode: 'managed', type: 'google_sql_user', name: 'app', instances };
  cloud.writeText('tf.json', JSON.stringify({ version: 4, resources: [user] }));
  expect(await imported(cloud, '--target', 'module.shop', '--no-short')).toContain('env.SHOP_DB_APP_PASSWORD if ');
  expect(await imported(cloud, '--no-short')).toContain('set APP_PASSWORD,');
});

test("a variable that has another stack's value does not take over a part's secret", async () => {
  const cloud = await standing();
  expose(cloud, ['APP_API_TOKEN']);
  const reading = ['--live', '--credential', 'reader', '--endpoint', cloud.emulator.url, '--stack', 'prod'];
  const importWith = async (APP_API_TOKEN: string) =>
    (
      await cloud.run(['import', '--no-short', '--from-terraform', 'tf.json', ...reading, ...TARGETS], {
        APP_API_TOKEN,
      })
    ).stdout;
  expect(await importWith('second-token')).toContain('env.APP_API_TOKEN if ');
  expect(await importWith(TOKEN)).toContain('{{ env.APP_API_TOKEN }}');
});

test("a write-only password is required in a part's other stacks", async () => {
  const cloud = await standing();
  const values = { ...RESOURCES[1]?.values, password: null, password_wo: null, password_wo_version: 1 };
  cloud.writeText('tf.json', stateOf(resource('sql_user.app', values)));
  const text = await imported(cloud, '--target', 'google_sql_user.app', '--no-short');
  expect(parse(text).workflow[0].input.password).toMatch(/^\{\{ env\.APP_PASSWORD if .* else omit \}\}$/);
  expect(text).not.toContain('password_wo');
});

test("a version that the imported stack skips is no difference in the import's report", async () => {
  const cloud = await standing();
  const reading = ['--live', '--credential', 'reader', '--endpoint', cloud.emulator.url, '--stack', 'prod'];
  const { stderr } = await cloud.run(['import', '--no-short', '--from-terraform', 'tf.json', ...reading, ...TARGETS]);
  expect(stderr).toContain('5 of 5 steps are as declared');
});
