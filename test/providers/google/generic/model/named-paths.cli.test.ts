import { describe, expect, test } from 'vitest';
import { type Cloud, codesOf } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openStrictProject } from '../../../../support/cloud/workloads.ts';
import {
  containersOf,
  deploy,
  driftedPaths,
  editContainers,
  imageOf,
  variablesOf,
} from '../../../../support/scenes/deploys.ts';

const NAME = `${PROJECT}/locations/europe-west1/services/app`;
const [IMAGE, SHA] = ['template.containers[app].image', 'template.containers.env[GIT_SHA]'];
const LEVEL = { name: 'LOG_LEVEL', value: 'info' };
const FIRST = { name: 'GIT_SHA', value: 'none' };
const MEMORY = { resources: { limits: { memory: '1Gi' } } };
const PROXY = { name: 'proxy', image: 'gcr.io/acme/proxy:1' };
const app = (fields = {}) => ({ name: 'app', image: imageOf('first'), ports: [{ containerPort: 8080 }], ...fields });

function declareApp(cloud: Cloud, containers: object[], paths = [IMAGE, SHA], keys = {}): void {
  const step = google(
    'app',
    'run.services.ensure',
    { name: NAME, template: { containers } },
    { create_only: paths, ...keys },
  );
  cloud.declare([step]);
}

async function open(containers: object[], paths?: string[]): Promise<Cloud> {
  const cloud = await openStrictProject();
  declareApp(cloud, containers, paths);
  await cloud.applied();
  return cloud;
}

const stepOf = async (cloud: Cloud, line = 'plan playbook.yaml') => (await cloud.json(line)).steps[0];

describe.each([
  ['no list', undefined, {}],
  ['an empty list', [], {}],
  ['null', null, {}],
  ['another variable', [LEVEL], { LOG_LEVEL: 'info' }],
  ['a first value', [FIRST, LEVEL], { LOG_LEVEL: 'info' }],
])('a variable under create_only, in a step that declares %s', (_, env, others) => {
  test('is no drift, and outlasts an update, a prune and the undo of a stranger', async () => {
    const cloud = await open([app({ env })]);
    await deploy(cloud, NAME, '3f9a1c7');
    expect(await driftedPaths(cloud)).toEqual([]);
    expect(await stepOf(cloud, 'plan playbook.yaml --prune --revert')).toMatchObject({
      change: 'none',
      diagnostics: [],
    });
    declareApp(cloud, [app({ env, ...MEMORY })]);
    await cloud.applied('--prune');
    expect(await containersOf(cloud, NAME)).toMatchObject([{ image: imageOf('3f9a1c7'), ...MEMORY }]);
    expect(await variablesOf(cloud, NAME)).toEqual({ ...others, GIT_SHA: '3f9a1c7' });

    await deploy(cloud, NAME, '77ab01e', { NODE_OPTIONS: '--require /tmp/x.js' });
    expect(await driftedPaths(cloud)).toEqual(['template.containers[app].env[NODE_OPTIONS]']);
    await cloud.applied('--revert');
    expect(await variablesOf(cloud, NAME)).toEqual({ ...others, GIT_SHA: '77ab01e' });
    expect(await driftedPaths(cloud)).toEqual([]);
  });

  test('is adopted without a warning or an edit, and its value stays out of the log', async () => {
    const cloud = await open([app({ env })]);
    const playbook = cloud.readText('playbook.yaml');
    cloud.writeText('.infra/eventlog.jsonl', '');
    await deploy(cloud, NAME, '3f9a1c7', { GIT_SHA: 'Hidden-Value-1' });
    const { steps } = await cloud.confirm('adopt playbook.yaml --write');
    expect(codesOf(steps[0].diagnostics)).toEqual([]);
    expect(cloud.readText('playbook.yaml')).toBe(playbook);
    await deploy(cloud, NAME, '77ab01e', { GIT_SHA: 'Hidden-Value-2' });
    expect(await driftedPaths(cloud)).toEqual([]);
    declareApp(cloud, [app({ env, ...MEMORY })]);
    expect(JSON.stringify([await cloud.plan(), await cloud.applied(), cloud.rows])).not.toContain('Hidden-Value');
  });
});

test("a sidecar's image and variable stay enforced", async () => {
  const paths = [IMAGE, 'template.containers[app].env[GIT_SHA]'];
  const cloud = await open([app(), { ...PROXY, env: [] }], paths);
  await editContainers(cloud, NAME, (live) => live.map((one) => ({ ...one, image: imageOf('2'), env: [FIRST] })));
  expect(await driftedPaths(cloud)).toEqual([
    'template.containers[proxy].image',
    'template.containers[proxy].env[GIT_SHA]',
  ]);
  await cloud.applied();
  expect((await containersOf(cloud, NAME)).map(({ image, env = [] }) => [image, env])).toEqual([
    [imageOf('2'), [FIRST]],
    [PROXY.image, []],
  ]);
});

test('a whole undeclared container stays, beside one that only the live resource names', async () => {
  const unnamed = (fields = {}) => app({ name: undefined, ...fields });
  const paths = [IMAGE, 'template.containers[proxy]'];
  const cloud = await open([unnamed()], paths);
  await editContainers(cloud, NAME, ([first]) => [PROXY, { ...first, name: 'app', image: imageOf('2') }]);
  expect(await stepOf(cloud)).toMatchObject({ change: 'none', diagnostics: [] });
  declareApp(cloud, [unnamed(MEMORY)], paths);
  await cloud.applied();
  expect(await containersOf(cloud, NAME)).toMatchObject([{ name: 'app', image: imageOf('2'), ...MEMORY }, PROXY]);
});

test('a prune of the dropped list keeps the variable', async () => {
  const cloud = await open([app({ env: [LEVEL] })]);
  await deploy(cloud, NAME, '3f9a1c7');
  declareApp(cloud, [app()]);
  await cloud.applied('--no-prune');
  expect(await variablesOf(cloud, NAME)).toEqual({ LOG_LEVEL: 'info', GIT_SHA: '3f9a1c7' });
  await cloud.applied('--prune');
  expect(await variablesOf(cloud, NAME)).toEqual({ GIT_SHA: '3f9a1c7' });
  expect(await stepOf(cloud, 'plan playbook.yaml --prune')).toMatchObject({ change: 'none', diagnostics: [] });
  expect(await driftedPaths(cloud)).toEqual([]);
});

test('a declared variable is sent by the create alone, and the plan says so', async () => {
  const cloud = await open([app({ env: [FIRST, LEVEL] })]);
  expect(await variablesOf(cloud, NAME)).toEqual({ GIT_SHA: 'none', LOG_LEVEL: 'info' });
  const unsent = {
    change: 'none',
    diagnostics: [{ detail: expect.stringContaining('only when the resource is created') }],
  };
  declareApp(cloud, [app({ env: [{ ...FIRST, value: 'other' }, LEVEL] })]);
  expect(await stepOf(cloud)).toMatchObject(unsent);

  await editContainers(cloud, NAME, (live) => live.map((one) => ({ ...one, env: [LEVEL] })));
  expect(await driftedPaths(cloud)).toEqual([]);
  declareApp(cloud, [app({ env: [FIRST, { ...LEVEL, value: 'debug' }] })]);
  await cloud.applied();
  expect(await variablesOf(cloud, NAME)).toEqual({ LOG_LEVEL: 'debug' });

  declareApp(cloud, [app({ env: [LEVEL] })]);
  await cloud.applied();
  declareApp(cloud, [app({ env: [FIRST, LEVEL] })]);
  expect(await stepOf(cloud)).toMatchObject(unsent);
});

test('without the entry, the next apply removes the variable', async () => {
  const cloud = await open([app({ env: [LEVEL] })]);
  await deploy(cloud, NAME, '3f9a1c7');
  declareApp(cloud, [app({ env: [LEVEL] })], [IMAGE]);
  await cloud.applied();
  expect(await variablesOf(cloud, NAME)).toEqual({ LOG_LEVEL: 'info' });
});

test('an element of an undeclared list is left out of the baseline, and of a revert', async () => {
  const cloud = await open([app()], ['template.volumes[cache]']);
  const volume = (name: string) => ({ name, emptyDir: { medium: 'MEMORY' } });
  const mount = async (...names: string[]) => {
    const template = { containers: await containersOf(cloud, NAME), volumes: names.map(volume) };
    await cloud.outOfBand('PATCH', `/v2/${NAME}?updateMask=template`, { template }, 'run');
  };
  await mount('cache');
  expect(await driftedPaths(cloud)).toEqual([]);
  await mount('cache', 'other');
  expect(await driftedPaths(cloud)).toEqual(['template.volumes']);
  await cloud.applied('--revert');
  expect(await cloud.outOfBand('GET', `/v2/${NAME}`, undefined, 'run')).toMatchObject({
    template: { volumes: [volume('cache')] },
  });
});

test.each([[undefined], [[LEVEL]]])('a replacement shows that it loses the deploy, beside %j', async (env) => {
  const cloud = await open([app({ env })]);
  await deploy(cloud, NAME, '3f9a1c7');
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--replace', 'app']);
  expect(stdout).toMatch(/containers\[app\]\.image.*3f9a1c7.*set only by a create/s);
  expect(stdout.match(/env\[GIT_SHA\]/g)).toHaveLength(1);
  await cloud.applied('--replace', 'app');
  expect(await containersOf(cloud, NAME)).toMatchObject([{ image: imageOf('first') }]);
});

test('a name that leads nowhere gets a warning, in a create too', async () => {
  const cloud = await openStrictProject();
  declareApp(cloud, [app()], ['template.containers[ap].image', 'template.containers[web].env[GIT_SHA]', SHA]);
  const warned = [
    { severity: 'warning', hint: 'did you mean "app"?' },
    { severity: 'warning', hint: 'use one of app' },
  ];
  expect((await stepOf(cloud)).diagnostics).toMatchObject(warned);
  await cloud.applied();
  expect((await stepOf(cloud)).diagnostics).toMatchObject(warned);
});

test.each([
  ['template.containers[0].image', "take an element's name"],
  ['template.containers[*].image', "take an element's name"],
  ['template.containers.env[]', "take an element's name"],
  ['template.containers.args[--port]', 'have no names'],
  ['template.containers[app].imag', 'did you mean "image"'],
  ['template.containers[app', 'is not a field'],
  ['template.labels[team]', 'write template.labels.team'],
  ['template[app].timeout', 'is not a list'],
])('validate refuses %s', async (path, words) => {
  const cloud = await openStrictProject();
  declareApp(cloud, [app()], [path]);
  const { code, stdout, stderr } = await cloud.run(['validate', 'playbook.yaml']);
  expect([code === 0, (stdout + stderr).replace(/\s+/g, ' ')]).toEqual([false, expect.stringContaining(words)]);
});

test('validate takes brackets in a name or a key, and an ordered element only if the step has it', async () => {
  const cloud = await openStrictProject();
  const validated = async () => (await cloud.run(['validate', 'playbook.yaml'])).code;
  declareApp(cloud, [app()], ['template.containers.env[HOSTS[0].name]', 'annotations.hosts[0]']);
  expect(await validated()).toBe(0);
  const machine = (networkInterfaces: object[]) => {
    const input = {
      name: `${PROJECT}/zones/us-east1-b/instances/vm`,
      machineType: 'e2-small',
      networkInterfaces,
      disks: [{ boot: true, source: 'boot' }],
    };
    cloud.declare([google('vm', 'compute.instances.ensure', input, { create_only: ['disks[data]'] })]);
  };
  machine([{ network: 'default' }]);
  expect(JSON.stringify(await cloud.json('validate playbook.yaml'))).toContain('the order of disks matters');
});

test('validate says that brackets need quotes', async () => {
  const cloud = await openStrictProject();
  cloud.writeText('playbook.yaml', `apiVersion: infra/v1\nworkflow:\n  - create_only: [${SHA}]\n`);
  expect((await cloud.run(['validate', 'playbook.yaml'])).stderr).toContain('put a value with brackets in quotes');
});

test('a deploy between the plan and the apply is not rolled back', async () => {
  const cloud = await open([app({ env: [LEVEL] })]);
  declareApp(cloud, [app({ env: [{ ...LEVEL, value: 'debug' }] })]);
  const { plan } = await cloud.plan();
  const variables = [LEVEL, { name: 'GIT_SHA', value: '77ab01e' }];
  await editContainers(cloud, NAME, (live) => live.map((one) => ({ ...one, env: variables })));
  expect((await cloud.apply(plan.digest)).code).toBe(0);
  expect(await variablesOf(cloud, NAME)).toEqual({ LOG_LEVEL: 'debug', GIT_SHA: '77ab01e' });
});

test('a rotation does not update a variable under create_only', async () => {
  const cloud = await openStrictProject();
  const secret = `${PROJECT}/secrets/db`;
  const containers = [app({ env: [{ name: 'GIT_SHA', value: '{{ steps.password.value }}' }] })];
  const steps = (revision: number) => [
    google('app', 'run.services.ensure', { name: NAME, template: { containers } }, { create_only: [SHA] }),
    google('db', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
    google('password', 'secretmanager.secrets.versions.ensure', { secret, generate: { length: 20 } }, { revision }),
  ];
  cloud.declare(steps(1));
  await cloud.applied();
  const first = await variablesOf(cloud, NAME);
  cloud.declare(steps(2));
  cloud.resetRequests();
  await cloud.applied();
  expect(cloud.writes.filter((one) => one.includes(NAME))).toEqual([]);
  expect(await variablesOf(cloud, NAME)).toEqual(first);
});

test('a number is a name in a list of rules, whose other rules stay watched', async () => {
  const cloud = await openStrictProject();
  const name = `${PROJECT}/global/securityPolicies/edge`;
  const rule = (priority: number) => ({
    priority,
    action: 'allow',
    match: { versionedExpr: 'SRC_IPS_V1', config: { srcIpRanges: [`203.0.113.${priority / 100}/32`] } },
  });
  cloud.declare([
    google('edge', 'compute.securityPolicies.ensure', { name, rules: [rule(100)] }, { create_only: ['rules[200]'] }),
  ]);
  await cloud.applied();
  for (const priority of [200, 300])
    await cloud.outOfBand('POST', `/compute/v1/${name}/addRule`, rule(priority), 'compute');
  expect(await driftedPaths(cloud)).toEqual(['rules[300]']);
  await cloud.applied('--prune', '--revert');
  const live = Object(await cloud.outOfBand('GET', `/compute/v1/${name}`, undefined, 'compute'));
  expect(live.rules.map(({ priority }: { priority: number }) => priority).filter((one: number) => one < 1000)).toEqual([
    100, 200,
  ]);
});

test("warns of an entry that has an element's name where the list has another key, and the advised entry keeps it", async () => {
  const cloud = await openProject();
  const [office, ci] = [
    { name: 'office', value: '203.0.113.0/24' },
    { name: 'ci', value: '198.51.100.7/32' },
  ];
  const settings = (...authorizedNetworks: object[]) => ({
    tier: 'db-f1-micro',
    edition: 'ENTERPRISE',
    ipConfiguration: { authorizedNetworks },
  });
  const input = {
    name: `${PROJECT}/instances/main`,
    region: 'europe-west1',
    databaseVersion: 'POSTGRES_16',
    settings: settings(office),
  };
  const leaveAlone = (name: string) =>
    cloud.declare([
      google('db', 'sqladmin.instances.ensure', input, {
        create_only: [`settings.ipConfiguration.authorizedNetworks[${name}]`],
      }),
    ]);
  leaveAlone('ci');
  await cloud.applied();
  await cloud.outOfBand('PATCH', `/v1/${PROJECT}/instances/main`, { settings: settings(office, ci) });
  expect((await stepOf(cloud)).diagnostics).toContainEqual(
    expect.objectContaining({ code: 'UNKNOWN_KEY', hint: 'write [198.51.100.7/32] in place of [ci]' }),
  );
  leaveAlone(ci.value);
  expect(await stepOf(cloud)).toMatchObject({ change: 'none', diagnostics: [] });
});
