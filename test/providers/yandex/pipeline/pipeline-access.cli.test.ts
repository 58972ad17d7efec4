import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { CommandResult } from '../../../../src/cli/command.ts';
import type { JobRequest } from '../../../../src/cli/commands/ci/job-flags.ts';
import { explainMissingWrites } from '../../../../src/cli/commands/ci/missing-access.ts';
import { findCommand } from '../../../../src/emulator/yc/commands.ts';
import { callerOf } from '../../../../src/emulator/yc/world/access.ts';
import { FakeForge } from '../../../support/ci/forge.ts';
import { edit, succeed } from '../../../support/ci/repository.ts';
import { argumentsOf, jobFor } from '../../../support/ci/runner.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { flat } from '../../../support/cloud/responses.ts';
import { FOLDER, OTHER_FOLDER } from '../../../support/cloud/yandex.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openYcWithKnobs,
  type Steps,
} from '../../../support/yandex-services/steps.ts';

const HOME = 'b1gpipelinefolder001';
const PIPELINE = `--ci github --provider yandex --folder-id ${HOME} --repository-id 4711 --source ./../infra.tgz`;
const VIEWERS = [
  'api-gateway.viewer',
  'dns.viewer',
  'functions.viewer',
  'iam.serviceAccounts.federatedCredentialViewer',
  'managed-postgresql.viewer',
  'serverless-containers.viewer',
];
const WATCHER = ['auditor', 'compute.viewer', ...VIEWERS];
const NETWORK = only(EVERYTHING, 'net');

const grantOn = (folder_id: string): Steps => ({
  grant: ['iam.grant', { role: 'viewer', subject: 'group:ajeteam', folder_id }],
});

/** A repository with the one stack `shop`. */
async function openPipeline(steps: Steps) {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { shop: {} }\n');
  const init = async (flags: string) => {
    const ended = await infraInside(['init', ...flags.split(' ')], { cwd: cloud.folder });
    expectExit(ended, 0);
    return flat(ended.stdout);
  };
  const printed = await init(PIPELINE);
  const text = () => readFileSync(join(cloud.folder, 'pipeline-access.yaml'), 'utf8');
  return { cloud, init, printed, text, grants: () => parse(text()).environments.shop?.grants };
}

test('a network takes an editor and an auditor', async () => {
  const { grants } = await openPipeline(NETWORK);
  expect(grants()).toEqual({ [FOLDER]: { apply: ['editor'], plan: ['auditor'], watch: WATCHER } });
});

test.each([
  [{}, false],
  [{ os_login: true }, true],
  [{ serial_port: false }, true],
  [{ docker_compose_file: 'compose.yml', docker_compose_sha256: 'a'.repeat(64) }, true],
])('the planner of a machine with %j reads its metadata: %s', async (machine, reads) => {
  const { grants } = await openPipeline(edited(MACHINE, { machine }));
  expect(grants()[FOLDER].plan.includes('compute.viewer')).toBe(reads);
});

test("a machine's address takes no further role, and its folder gets the same", async () => {
  const address: Steps = {
    address: ['vpc.address', MACHINE['address']?.[1] ?? {}, { settings: { folder_id: OTHER_FOLDER } }],
  };
  const { grants } = await openPipeline({
    ...edited(MACHINE, { machine: { address_dependency: 'address' } }),
    ...address,
  });
  for (const folder of [FOLDER, OTHER_FOLDER])
    expect(grants()[folder]).toMatchObject({ apply: ['editor'], plan: ['auditor'] });
});

test("with every kind, no reader gets objects or secrets, and the applier's further roles are marked", async () => {
  const { grants, text, printed } = await openPipeline(EVERYTHING);
  expect(Object.keys(grants())).toEqual([FOLDER]);
  const { plan, ...others } = grants()[FOLDER];
  expect(plan.sort()).toEqual(['auditor', ...VIEWERS].sort());
  expect(others).toEqual({ watch: WATCHER, apply: ['editor', 'admin', 'lockbox.payloadViewer'] });
  expect(text()).toMatch(/- admin # can grant roles\s+- lockbox.payloadViewer # can read/);
  expect(printed).toMatch(/No role on the whole cloud is derived[^:]*: shop:auditor, shop:folder\./);
});

test("the fake yc allows each job's commands to its roles, for every kind", { timeout: 120_000 }, async () => {
  const { auditor: _onCloud, folder: _inCloud, ...steps } = EVERYTHING;
  const { cloud, grants } = await openPipeline(steps);
  const deniedTo = (roles: readonly string[]) => {
    const state = {
      ...cloud.fake.state(),
      tokens: { job: { accountId: 'ajejob', expiresAtMs: Number.MAX_SAFE_INTEGER } },
      grants: { [FOLDER]: roles.map((role) => ({ role, subject: 'serviceAccount:ajejob' })) },
    };
    return cloud.commands.filter((line) => {
      const { words, command } = findCommand(line.split(' '));
      return !callerOf(state, 'job', { words, isChange: command?.isChange === true, isFull: false }).mayUse(FOLDER);
    });
  };
  const { apply, plan, watch } = grants()[FOLDER];
  cloud.writeText('infra.yaml', 'stack: shop\n');
  await cloud.applied();
  expect(deniedTo(apply)).toEqual([]);
  expect(deniedTo(['editor'])).not.toEqual([]);
  for (const [line, roles] of [
    ['plan', plan],
    ['drift', watch],
    ['drift --grants', watch],
    ['orphans --unmanaged', watch],
  ]) {
    cloud.resetRequests();
    await cloud.run([...line.split(' '), 'playbook.yaml']);
    expect(deniedTo(roles), line).toEqual([]);
    expect(deniedTo(['auditor']), line).not.toEqual([]);
  }
});

test.each<[string, Steps, string[]]>([
  ['a key, and a secret that no step reads', only(EVERYTHING, 'kms', 'secret', 'password'), ['editor']],
  ["a key's delete step", { key: ['', {}, { action: 'yandex.kms.key.delete' }] }, ['editor', 'admin']],
  ['a private bucket', { files: ['storage.bucket', { name: 'files' }] }, ['editor']],
  ['a public bucket', { files: ['storage.bucket', { name: 'files', public_read: true }] }, ['editor', 'admin']],
  ["a bucket's grants", { files: ['storage.bucket', { name: 'files', grants: [] }] }, ['editor', 'admin']],
  ['versioning', { files: ['storage.bucket', { name: 'files', versioning: 'enabled' }] }, ['editor', 'storage.admin']],
  ['no versioning', { files: ['storage.bucket', { name: 'files', versioning: 'disabled' }] }, ['editor']],
  ['a grant', grantOn(FOLDER), ['editor', 'admin']],
  ['a step that only reports', { net: ['vpc.network', { name: 'net' }, { reconcile: 'report' }] }, ['auditor']],
])("the applier's roles for %s", async (_, steps, roles) => {
  expect((await openPipeline(steps)).grants()[FOLDER].apply).toEqual(roles);
});

test("a step in the pipeline's own folder, or a grant on it, gets no role and is told to move", async () => {
  const { grants, printed } = await openPipeline({
    net: ['vpc.network', { name: 'net' }, { settings: { folder_id: HOME } }],
    ...grantOn(HOME),
  });
  expect(grants()).toBeUndefined();
  expect(printed).toMatch(/no role is derived.* Move these steps to another folder.* Steps: shop:grant, shop:net\./);
  expect(printed).not.toContain('needed, but not derived');
});

test('a role on another folder is only printed, until the additions have it', async () => {
  const { cloud, init, grants, printed } = await openPipeline({ ...NETWORK, ...grantOn(OTHER_FOLDER) });
  expect(grants()).toEqual({ [FOLDER]: expect.objectContaining({ apply: ['editor'] }) });
  expect(printed).toContain(`${OTHER_FOLDER}: apply: - editor - admin # can grant roles plan: - auditor`);
  const added = `{ ${OTHER_FOLDER}: { apply: [editor, admin], plan: [auditor], watch: [auditor] } }`;
  edit(cloud.folder, 'bootstrap.yaml', 'additions: {}', `additions: ${added}`);
  expect(await init('--access')).not.toContain(OTHER_FOLDER);
});

test('the bootstrap takes long roles that differ only at their ends', async () => {
  const cwd = temporaryFolder();
  await succeed(`init ${PIPELINE.replace(HOME, FOLDER)}`, { cwd });
  const roles = ['Viewer', 'Editor'].map((end) => `iam.serviceAccounts.federatedCredential${end}`);
  edit(cwd, 'bootstrap.yaml', 'additions: {}', `additions: { ${OTHER_FOLDER}: { apply-prod: [${roles}] } }`);
  const printed = await succeed('plan bootstrap.yaml --emulator', { cwd });
  for (const role of roles) expect(printed).toContain(role);
});

test('two environments in one folder get a warning', async () => {
  const cwd = temporaryFolder();
  await succeed(`init ${PIPELINE}`, { cwd });
  for (const name of ['dev', 'prod']) edit(cwd, `envs/${name}.yaml`, HOME, FOLDER);
  expect(flat(await succeed('init --access', { cwd }))).toContain(`dev and prod share the folder ${FOLDER}`);
});

test("two environments with one service account's name get a warning", async () => {
  const cwd = temporaryFolder();
  await succeed(`init ${PIPELINE}`, { cwd });
  edit(cwd, 'envs/dev.yaml', HOME, OTHER_FOLDER);
  edit(cwd, 'envs/prod.yaml', HOME, FOLDER);
  expect(await succeed('init --access', { cwd })).not.toContain('unique');
  edit(cwd, 'playbook.yaml', 'worker-{{ infra.stack }}', 'worker');
  expect(flat(await succeed('init --access', { cwd }))).toMatch(
    /service account "worker".*unique in a cloud.*Steps: dev:account, prod:account/,
  );
});

test('a plan job whose read is denied says how to get the access', async () => {
  const { cloud } = await openPipeline(NETWORK);
  cloud.fake.addFaults({ match: 'vpc network list', action: { kind: 'fail', failure: 'permission_denied' } });
  const forge = await new FakeForge('github').start();
  const job = jobFor(cloud.folder, forge, { name: 'pull_request', pull: forge.open() });
  const ofForge = Object.entries(job.env).filter(([name]) => !name.startsWith('INFRA_'));
  const env = { ...Object.fromEntries(ofForge), ...cloud.env() };
  const ended = await infraInside(argumentsOf(job), { cwd: cloud.folder, env });
  expectExit(ended, 4);
  expect(flat(ended.stderr)).toMatch(/lacks access.*infra init --access/);
});

test('a denied apply job asks for a new plan only after a create that stopped halfway', async () => {
  const cwd = temporaryFolder();
  await succeed(`init ${PIPELINE}`, { cwd });
  const adviceAfter = async (change: string, ...partly: readonly object[]) => {
    const said: string[] = [];
    const job = { host: { cwd, env: {} }, runner: { say: (line: string) => said.push(line) } } as unknown as JobRequest;
    const diagnostics = [{ code: 'PERMISSION_DENIED', detail: '' }, ...partly];
    const report = { execution_id: '1', steps: [{ change, outcome: 'failed', diagnostics }] };
    await explainMissingWrites(job, { diagnostics: [], report } as unknown as CommandResult);
    return said.join();
  };
  expect(await adviceAfter('create', { code: 'PARTLY_DONE', cause: 'between_requests' })).toContain(
    'open a new pull request',
  );
  expect(await adviceAfter('create')).toContain('run this job again');
  expect(await adviceAfter('replace', { code: 'PARTLY_DONE' })).toContain('run this job again');
});
