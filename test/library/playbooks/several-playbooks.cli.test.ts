import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { folder, grant, playbookText, project } from '../../support/cloud/playbooks.ts';
import { ONE_EACH, openYcCloudInside } from '../../support/cloud/yandex.ts';

const BOTH = ['org/net.yaml', 'org/web.yaml'] as const;

/** Both have a step `folders`. The project `site` is in the other playbook's folder. */
async function twoPlaybooks(): Promise<Cloud> {
  const cloud = await openCloudInside();
  const folders = folder('folders', { parent: ORG, display_name: '{{ workload.team }}-{{ workload.env }}' });
  const own = '{{ steps.folders.resource.name }}';
  const steps = {
    net: [folders, project('host', { project_id: 'acme-host', parent: own })],
    web: [
      folders,
      project('site', { project_id: 'acme-site', parent: "{{ steps['net/folders'].resource.name }}" }),
      project('shop', { project_id: 'acme-shop', parent: own }, {}, { depends_on: ['host'] }),
    ],
  };
  for (const name of ['net', 'web'] as const)
    cloud.write(
      { name, workload: { team: name, env: 'prod' }, defaults: { stack: name, protect: false }, steps: steps[name] },
      `org/${name}.yaml`,
    );
  return cloud;
}

async function jsonWithExit(cloud: Pick<Cloud, 'run'>, code: number, ...argv: readonly string[]) {
  const ended = await cloud.run([...argv, '--format', 'json']);
  expectExit(ended, code);
  return JSON.parse(ended.stdout);
}

it('several playbooks make one graph, and only steps of the same name get a prefix', async () => {
  const cloud = await twoPlaybooks();
  const { plan } = await cloud.planOf(...BOTH, '--set', 'env=dev');
  expect(plan).toMatchObject({ stack: null, stacks: ['net', 'web'], playbook: { name: 'net' } });
  expect(plan['playbooks']).toEqual([
    plan.playbook,
    { path: BOTH[1], name: 'web', sha256: sha256Hex(cloud.readText(BOTH[1])) },
  ]);
  expect(Object.fromEntries(plan.steps.map(({ address, depends_on }) => [address, depends_on]))).toEqual({
    'net/folders': [],
    'web/folders': [],
    host: ['net/folders'],
    site: ['net/folders'],
    shop: ['host', 'web/folders'],
  });
  expect(stepAt(plan, 'web/folders')).toMatchObject({ stack: 'web', desired: { display_name: 'web-dev' } });
  const alone = await cloud.planOf(BOTH[0], '--set', 'env=dev');
  expect(stepAt(alone.plan, 'folders').urn).toBe(stepAt(plan, 'net/folders').urn);
  expect(alone.plan['playbooks']).toEqual([plan.playbook]);
});

it('the order of the arguments and a repeated file leave the digest alone', async () => {
  const cloud = await twoPlaybooks();
  const { plan } = await cloud.planOf(BOTH[1], ...BOTH, `./${BOTH[0]}`);
  expect(plan['playbooks']).toHaveLength(2);
  expect(plan.digest).toBe((await cloud.planOf(...BOTH)).plan.digest);
});

it('a stored plan names all its playbooks, and is resumed after a partial apply', async () => {
  const cloud = await twoPlaybooks();
  const { digest } = await jsonWithExit(cloud, 0, 'plan', ...BOTH);
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({ method: 'POST', path: '/v3/projects', action: { kind: 'respond', status: 400, body } });
  await jsonWithExit(cloud, 7, 'apply', '--confirm', digest);
  cloud.emulator.clearFaults();
  expect((await jsonWithExit(cloud, 0, 'apply', '--confirm', digest)).summary).toMatchObject({ changed: 3, noop: 2 });
  expect(cloud.projectOf('acme-site').parent).toBe(cloud.folderNamed('net-prod').name);
});

it('each playbook writes the same facts as it would alone', async () => {
  const cloud = await twoPlaybooks();
  const { steps } = await cloud.confirm('apply', ...BOTH);
  expect(steps[1].provider_fact).toMatchObject({ playbook: 'web', step: 'folders', stack: 'web' });
  await jsonWithExit(cloud, 0, 'plan', BOTH[0], '--detailed-exitcode');
});

it.each([
  ['folders', ['net/folders', 'web/folders']],
  ['web/folders', ['web/folders']],
  ['site', ['net/folders', 'site']],
])('--target %s selects %j', async (target, addresses) => {
  const { plan } = await (await twoPlaybooks()).planOf(...BOTH, '--target', target);
  expect(plan.steps.filter(({ change }) => change !== 'skipped').map(({ address }) => address)).toEqual(addresses);
});

it('adopt, drift, orphans, recover and destroy take them too', async () => {
  const cloud = await twoPlaybooks();
  await cloud.confirm('apply', ...BOTH, '--eventlog', 'lost.jsonl');
  expect((await cloud.confirm('adopt', ...BOTH)).summary.adopted).toBe(5);
  expect(await jsonWithExit(cloud, 0, 'drift', ...BOTH)).toMatchObject({ summary: { in_sync: 5 }, undeclared: [] });
  expect((await jsonWithExit(cloud, 0, 'drift', ...BOTH, '--target', 'folders')).resources).toHaveLength(2);
  expect((await jsonWithExit(cloud, 0, 'drift', ...BOTH, '--target', 'net/folders')).resources).toHaveLength(1);
  expect((await jsonWithExit(cloud, 0, 'orphans', ...BOTH, '--stack', 'web')).orphans).toEqual([]);
  await jsonWithExit(cloud, 0, 'recover', ...BOTH);
  expect((await cloud.run(['destroy', ...BOTH])).stdout).toContain('infra destroy org/net.yaml org/web.yaml --confirm');
  expect((await cloud.confirm('destroy', ...BOTH)).summary.deleted).toBe(5);
});

it.each([
  ['does not load', 'third.yaml', 'workflow: [', 'third.yaml:1'],
  [
    'has the name of another',
    'third.yaml',
    playbookText({ name: 'net', steps: [folder('x', { parent: ORG, display_name: 'other' })] }),
    'same metadata.name',
  ],
  [
    'manages a resource of another',
    'third.yaml',
    playbookText({ steps: [project('x', { project_id: 'acme-host', parent: ORG }, { reconcile: 'enforce' })] }),
    'DUPLICATE_URN',
  ],
  ['has another infra.yaml', 'other/third.yaml', playbookText({ steps: [] }), '--config'],
])('a playbook that %s fails them all', async (_, path, text, message) => {
  const cloud = await twoPlaybooks();
  cloud.writeText('other/infra.yaml', 'stack: other\n');
  cloud.writeText(path, text);
  expect(await cloud.run(['plan', ...BOTH, path])).toMatchObject({ code: 3, stderr: expect.stringContaining(message) });
  expect(cloud.requests).toEqual([]);
});

it('a token in one playbook is not in the stored plan, and is read again', async () => {
  const cloud = await twoPlaybooks();
  const token = 'a-token-spelt-in-the-second-playbook';
  cloud.writeText(BOTH[1], cloud.readText(BOTH[1]).replace('token_env: INFRA_TEST_TOKEN', `token: ${token}`));
  const { digest } = await jsonWithExit(cloud, 0, 'plan', ...BOTH);
  expect(cloud.readText(`.infra/plans/${digest}.json`)).not.toContain(token);
  await jsonWithExit(cloud, 0, 'apply', '--confirm', digest);
});

it('each playbook is pruned by its own defaults', async () => {
  const cloud = await openCloudInside();
  const write = (name: string, role: string, defaults = {}) =>
    cloud.write(
      { name, defaults, steps: [grant('admins', { organization: ORG, role, member: `group:${name}@acme.example` })] },
      `org/${name}.yaml`,
    );
  const deletions = async (...flags: readonly string[]) =>
    (await cloud.planOf(...BOTH, ...flags)).plan.steps.flatMap(({ change, desired, held }) =>
      change === 'delete' ? [[desired?.['member'], held]] : [],
    );
  write('net', 'roles/editor');
  write('web', 'roles/editor');
  await cloud.confirm('apply', ...BOTH);
  write('net', 'roles/viewer', { dry_run: true, prune: false });
  write('web', 'roles/viewer');
  expect((await cloud.planOf(...BOTH)).plan.undeclared).toHaveLength(2);
  expect(await deletions()).toEqual([['group:web@acme.example', null]]);
  expect(await deletions('--prune', '--target', 'net/admins')).toEqual([['group:net@acme.example', 'dry_run']]);
});

it('a playbook of infra.yaml may refer to the one that is planned', async () => {
  const cloud = await twoPlaybooks();
  cloud.writeText('infra.yaml', 'playbooks: [org/*.yaml]\n');
  await cloud.confirm('apply', ...BOTH);
  cloud.writeText(BOTH[0], cloud.readText(BOTH[0]).replace('acme-host', 'acme-new-host'));
  expect((await jsonWithExit(cloud, 0, 'plan', BOTH[0], '--prune')).summary).toMatchObject({ create: 1, delete: 1 });
});

it('Yandex steps keep their URNs, their dependencies and their own folder of user data', async () => {
  const cloud = await openYcCloudInside();
  const userData = '#cloud-config\npackages: [htop]\n';
  const gateway = cloud.readText('playbook.yaml');
  cloud.writeText('vm/user-data.yaml', userData);
  cloud.writeText(
    'vm/gateway.yaml',
    `${gateway}        user_data_file: user-data.yaml\n        user_data_sha256: ${sha256Hex(userData)}\n`,
  );
  const { defaults, workflow } = parse(
    gateway.replace('stack: gateway', 'stack: lab').replace('gateway-network', 'lab-network'),
  );
  cloud.writeText('lab.yaml', playbookText({ name: 'lab', defaults, steps: workflow.slice(0, 1) }));
  await cloud.confirm('apply', 'lab.yaml', 'vm/gateway.yaml');
  expect(cloud.counts).toEqual({ ...ONE_EACH, network: 2 });
  await jsonWithExit(cloud, 0, 'plan', 'vm/gateway.yaml', '--detailed-exitcode');
  expect((await cloud.confirm('destroy', 'lab.yaml', 'vm/gateway.yaml')).summary.deleted).toBe(7);
});

it("a confirmation reads each playbook's own data files again", async () => {
  const cloud = await openCloudInside();
  for (const name of ['net', 'web']) {
    const steps = [folder('team', { parent: ORG, display_name: '{{ data.team.name }}' })];
    cloud.writeText(
      `${name}/org.yaml`,
      `${playbookText({ name, defaults: cloud.defaults, steps })}data: { team: team.yaml }\n`,
    );
    cloud.writeText(`${name}/team.yaml`, `name: ${name}-team\n`);
  }
  const { digest } = await jsonWithExit(cloud, 0, 'plan', 'net/org.yaml', 'web/org.yaml');
  cloud.writeText('web/team.yaml', 'name: edited\n');
  await jsonWithExit(cloud, 5, 'apply', '--confirm', digest);
  cloud.writeText('web/team.yaml', 'name: web-team\n');
  await jsonWithExit(cloud, 0, 'apply', '--confirm', digest);
  expect(
    Object.values(cloud.state.folders)
      .map(({ displayName }) => displayName)
      .sort(),
  ).toEqual(['net-team', 'web-team']);
});

it("a loop's heading has the prefix of its addresses", async () => {
  const cloud = await twoPlaybooks();
  const loop = { in: ['one', 'two'], iterator: 'name' };
  cloud.write(
    { name: 'web', steps: [folder('folders', { parent: ORG, display_name: '{{ iter.name }}' }, {}, { loop })] },
    BOTH[1],
  );
  expect((await cloud.run(['plan', ...BOTH])).stdout).toContain('+ web/folders: create 2 folders');
});
