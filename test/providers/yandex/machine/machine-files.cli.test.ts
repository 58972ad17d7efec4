import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { flat } from '../../../support/cloud/responses.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { declareWorkflow, ensure, openConverged } from '../../../support/scenes/yandex.ts';
import { destroyAll, machine, machineOf } from '../support/basic-kinds.ts';

const CANARY = 'canary-of-a-file';
const COMPOSE = `# ${CANARY} é 1\nservices:\n  app: { image: "app:\${TAG}", hostname: \${SECRET_ID}, command: v\${TAG} }\n`;
const INIT = `runcmd:\n  - echo ${CANARY} \${ROLE} \${SECRET_ID} $\${ROLE}\n`;
const VARIABLES = { TAG: 1, ROLE: 'web', SECRET_ID: '{{ steps.net.resource.id }}' };

function withFiles(
  cloud: YcCloud,
  variables: object = {},
  { compose = COMPOSE, init = INIT, beside = {}, more = [] as object[] } = {},
) {
  cloud.writeText('compose.yml', compose, 0o644);
  cloud.writeText('init.yml', init, 0o644);
  const own = machine({
    docker_compose_file: 'compose.yml',
    docker_compose_sha256: sha256Hex(compose),
    user_data_file: 'init.yml',
    user_data_sha256: sha256Hex(init),
    file_variables: { ...VARIABLES, ...variables },
  });
  const steps = [
    ...more,
    ...own.map((one) => (one['step'] === 'vm' ? { ...one, tool: { ...Object(one['tool']), ...beside } } : one)),
  ];
  declareWorkflow(cloud, steps);
  return steps;
}

async function running(expandsCompose = false) {
  const cloud = await openYcCloudInside({ knobs: { expandsCompose } });
  return await openConverged(withFiles(cloud), cloud);
}

const planOf = async (cloud: YcCloud) => (await cloud.plan()).plan.steps.find(({ address }) => address === 'vm');
const composeOf = (cloud: YcCloud) => machineOf(cloud)?.metadata['docker-compose'];

test.each([false, true])(
  'both files are filled, and only private copies carry them (yc expands Compose: %s)',
  async (expands) => {
    const cloud = await running(expands);
    const [net] = Object.keys(cloud.fake.state().resources.network);
    expect(composeOf(cloud)).toContain(`{ image: "app:1", hostname: ${net}, command: v1 }`);
    expect(machineOf(cloud)?.metadata['user-data']).toContain(`web ${net} \${ROLE}`);
    const steps = withFiles(cloud, { TAG: '2.10' });
    const { stdout, plan } = await cloud.plan();
    expect(stdout).toContain("TAG='2.10'");
    expect(await planOf(cloud)).toMatchObject({ change: 'update', diagnostics: [{ code: 'INTERRUPTS' }] });
    cloud.resetRequests();
    expectExit(await cloud.apply(plan.digest), 0);
    expect(cloud.writes).toEqual(['compute instance update-container']);
    expect(cloud.fake.commands().flatMap(({ files }) => files)).toMatchObject([{ mode: '0600' }]);
    expect(JSON.stringify([stdout, plan, cloud.fake.commands(), cloud.rows])).not.toContain(CANARY);
    expect(composeOf(cloud)).toContain('app:2.10');
    await destroyAll(await openConverged(steps, cloud));
  },
);

test('a Compose file that somebody changed is drift, also without the files, and an apply restores it', async () => {
  const cloud = await running();
  const sent = composeOf(cloud) ?? '';
  cloud.fake.change(({ resources }) => {
    for (const { metadata } of Object.values(resources.instance)) metadata['docker-compose'] = sent.replace('v1', 'v7');
  });
  cloud.writeText('compose.yml', '');
  const drift = await cloud.run(['drift']);
  expectExit(drift, 2);
  expect(drift.stdout).not.toContain(CANARY);
  await openConverged(withFiles(cloud), cloud);
  expect(composeOf(cloud)).toBe(sent);
});

test('a lost log changes nothing', async () => {
  const cloud = await running();
  cloud.writeText('.infra/eventlog.jsonl', '');
  expect(await planOf(cloud)).toMatchObject({ change: 'none' });
});

test('a variable changes only the files that use it', async () => {
  const cloud = await running();
  withFiles(cloud, { UNUSED: 'x' });
  expect(await planOf(cloud)).toMatchObject({ change: 'none', diagnostics: [] });
  withFiles(cloud, { ROLE: 'db' });
  expect((await cloud.plan()).stdout).toContain('ACTION_NEEDED');
  for (const beside of [{ replace_on: ['user_data_file'] }, { replace: true }]) {
    withFiles(cloud, { TAG: 2 }, { beside });
    expect((await planOf(cloud))?.change).toBe('update');
    withFiles(cloud, { ROLE: 'db' }, { beside });
    expect((await planOf(cloud))?.change).toBe('replace');
  }
  await cloud.applied();
  expect(machineOf(cloud)?.metadata['user-data']).toContain(' db ');
});

test("an update takes a new step's result", async () => {
  const cloud = await running();
  const more = [ensure('other', 'vpc.network', {})];
  await openConverged(withFiles(cloud, { TAG: '{{ steps.other.resource.id | upper }}' }, { more }), cloud);
  expect(composeOf(cloud)).toMatch(/app:ENP/);
});

test.each([
  ['has a quote', `{{ steps.other.resource.id }}{{ steps.other.resource.id | replace("enp", "'") }}`],
  ['breaks the YAML', '{{ steps.other.resource.id | replace("enp", "}") }}'],
])('a late result that %s stops a replacement before its delete', async (_, TAG) => {
  const cloud = await running();
  withFiles(cloud, { TAG }, { more: [ensure('other', 'vpc.network', {})] });
  const { plan } = await cloud.plan('--replace', 'vm');
  cloud.resetRequests();
  const { stdout, stderr } = await cloud.apply(plan.digest, '--replace', 'vm');
  expect(stdout + stderr).toContain('INVALID_VALUE');
  expect(cloud.writes).toEqual(['vpc network create']);
});

test('an apply that ended before the machine goes on with the same digest', async () => {
  const cloud = await openYcCloudInside();
  withFiles(cloud);
  const { plan } = await cloud.plan();
  cloud.fake.addFaults({ match: 'compute disk create', nth: 1, action: { kind: 'exit', when: 'after' } });
  expect((await cloud.apply(plan.digest)).code).not.toBe(0);
  expectExit(await cloud.apply(plan.digest), 0);
});

test.each([
  [{ TAG: 'a\nb' }, 'INVALID_VALUE'],
  [{ TAG: 'a"b' }, 'INVALID_VALUE'],
  [{ TAG: '$HOME' }, 'INVALID_VALUE'],
  [{ TAG: [1] }, 'INVALID_VALUE'],
  [{ TAG: undefined }, 'INVALID_VALUE'],
  [{ ROLE: undefined }, 'INVALID_VALUE'],
  [{ 'a-b': 'x' }, 'INVALID_VALUE'],
  [{ DB_PASSWORD: CANARY }, 'SECRET_MISPLACED'],
  [{ TAG: `postgres://app:${CANARY}@db/shop` }, 'SECRET_MISPLACED'],
  [{ TAG: '{{ env.DB_PASSWORD }}' }, 'SECRET_MISPLACED'],
])('the variables %j get one error', async (variables, code) => {
  const cloud = await openYcCloudInside();
  withFiles(cloud, variables);
  cloud.writeText(
    '.config/infra/config.yaml',
    `${cloud.readText('.config/infra/config.yaml')}expose_env: [DB_PASSWORD]\n`,
  );
  const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml'], {
    DB_PASSWORD: CANARY,
  });
  expect((stdout + stderr).match(/error\[\w+/g), stderr).toEqual([`error[${code}`]);
  expect(stdout + stderr).not.toContain(CANARY);
});

const noise = (length: number) => 'Zq9'.repeat(length).slice(0, length);

test.each([
  ['PASS', noise(8)],
  ['pgpass', noise(8)],
  ['stripe_key', noise(8)],
  ['IAM', `t1.${noise(90)}.${noise(86)}`],
  ['YANDEX', `y0_${noise(55)}`],
  ['SPEECH', `AQVN${noise(36)}`],
  ['SECRET_ID', `YC${noise(38)}`],
  ['GITHUB', `ghp_${noise(36)}`],
  ['RUNNER', `glrt-${noise(20)}`],
  ['JWT', `eyJ${noise(20)}.eyJ${noise(20)}.${noise(43)}`],
  ['ARGS', `--password=${noise(8)}`],
  ['HEADER', `Bearer ${noise(20)}`],
])('the secret in the variable %s is refused, and the quoted line hides it', async (name, value) => {
  const cloud = await openYcCloudInside();
  withFiles(cloud, { [name]: value });
  cloud.writeText('playbook.yaml', stringify(parse(cloud.readText('playbook.yaml')), { aliasDuplicateObjects: false }));
  const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stderr.match(/error\[\w+/g)).toEqual(['error[SECRET_MISPLACED']);
  expect(stderr).toContain(`${name}: …`);
  expect(stdout + stderr).not.toContain(noise(6));
});

test('values that only resemble a secret are filled, and change in place', async () => {
  const cloud = await openYcCloudInside();
  const others = { BYPASS: 'cdn', ssh_key: 'ssh-ed25519 AAAA', ARGS: '--password-file /run/db --token /run/ci' };
  for (const TAG of ['postgres://app@10.0.0.3:6432/shop', 'postgres://app@10.0.0.4:6432/shop']) {
    await openConverged(withFiles(cloud, { ...others, TAG }), cloud);
    expect(composeOf(cloud)).toContain(TAG);
  }
});

test('one run tells all problems of both files', async () => {
  const cloud = await openYcCloudInside();
  const init = `pakages: []\npassword: ${CANARY}\nruncmd: [echo $HOME]\n`;
  withFiles(cloud, {}, { init, compose: 'services: { app: { command: echo $$HOME } }' });
  cloud.writeText('init.yml', init.replaceAll('\n', '\r\n'));
  chmodSync(join(cloud.folder, 'init.yml'), 0o666);
  const said = flat((await cloud.run(['plan', 'playbook.yaml'])).stderr);
  for (const words of ['chmod o-w', 'eol=lf', '"packages"', 'key in line 2', '"$" in line 3', '"$" in line 1'])
    expect(said).toContain(words);
  expect(said).not.toContain(CANARY);
});

test("a step's template in a file gets a warning, and other braces get none", async () => {
  const cloud = await openYcCloudInside();
  withFiles(cloud, {}, { init: 'runcmd: ["{{ .Names }}"]', compose: 'name: "{{steps.net.resource.id}}"' });
  expect((await cloud.plan()).plan.diagnostics.filter(({ severity }) => severity === 'warning')).toMatchObject([
    { code: 'TEMPLATE_NOT_FILLED', detail: expect.stringContaining('compose.yml') },
  ]);
});

test('adopt --write leaves the digest of a hotfixed Compose file, and its advice keeps the hotfix', async () => {
  const cloud = await running();
  cloud.fake.change(({ resources }) => {
    for (const { metadata } of Object.values(resources.instance)) metadata['docker-compose'] += '# hotfix\n';
  });
  const [before, adopt] = [cloud.readText('playbook.yaml'), ['adopt', 'playbook.yaml', '--write'] as const];
  const { stdout } = await cloud.run([...adopt, '--confirm', (await cloud.json(...adopt)).digest]);
  expect(cloud.readText('playbook.yaml')).toBe(before);
  expect(stdout).toContain('Copy the live change into the file');
  withFiles(cloud, {}, { compose: `${COMPOSE}# hotfix\n` });
  cloud.resetRequests();
  await cloud.applied();
  expect(cloud.writes).toEqual([]);
});

test.each([
  [{ image_family: 'ubuntu-2404-lts' }, true],
  [{ image_family: 'debian-12', image_folder_id: 'standard-images' }, true],
  [{ image_family: 'container-optimized-image' }, false],
  [{ image_family: 'container-optimized-image-gpu' }, false],
  [{ image_family: 'ours', image_folder_id: 'b1gexamplefolder0002' }, false],
  [{ snapshot_id: 'fd8examplesnapshot01' }, false],
])('a Compose file on a boot disk with %j gets a warning: %s', async (source, warns) => {
  const cloud = await openYcCloudInside();
  const text = 'services: {}\n';
  cloud.writeText('compose.yml', text, 0o644);
  const isWarned = async (input: object) => {
    declareWorkflow(cloud, machine(input, { image_id: undefined, ...source }));
    const { stdout, stderr, code } = await cloud.run(['validate', 'playbook.yaml']);
    expect(code, stderr).toBe(0);
    return (stdout + stderr).includes('warning[COMPOSE_IGNORED]');
  };
  expect(await isWarned({ docker_compose_file: 'compose.yml', docker_compose_sha256: sha256Hex(text) })).toBe(warns);
  expect(await isWarned({})).toBe(false);
});
