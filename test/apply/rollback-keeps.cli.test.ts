import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../support/cloud/google.ts';
import { EMPTY, FOLDER, openYcCloudInside, outcomes } from '../support/cloud/yandex.ts';
import { declareWorkflow, ensure, NET, openConverged } from '../support/scenes/yandex.ts';

const PROTECTED = (kind: string) => (text: string) =>
  text.replace(`action: yandex.vpc.${kind}.ensure`, (action) => `${action}\n      protect: true`);

it('an automatic rollback keeps protected resources, with the reason', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(PROTECTED('network'));
  cloud.fake.addFaults({ match: 'compute instance create', action: { kind: 'fail', failure: 'unknown_flag' } });
  const applied = await cloud.converge();
  expectExit(applied, 7);
  expect(outcomes(applied)).toMatchObject({ network: 'changed', subnet: 'rolled_back', instance: 'failed' });
  expect(codesOf(stepAt(applied.report, 'network').diagnostics)).toContain('PROTECTED');
  expect(codesOf(applied.report.diagnostics)).toContain('ROLLBACK_INCOMPLETE');
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1 });
}, 60_000);

it("an automatic rollback keeps a protected resource's dependencies", async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(PROTECTED('subnet'));
  cloud.fake.addFaults({ match: 'compute instance create', action: { kind: 'fail', failure: 'unknown_flag' } });
  const applied = await cloud.converge();
  expectExit(applied, 7);
  expect(outcomes(applied)).toMatchObject({ network: 'changed', subnet: 'changed', firewall: 'rolled_back' });
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1, subnet: 1 });
}, 60_000);

it('recover --rollback keeps protected resources and their dependencies', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(PROTECTED('subnet'));
  cloud.fake.addFaults({ match: 'compute instance create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  const { code, document } = await cloud.recover('--rollback');
  expect(code).toBe(7);
  expect(document.unresolved).toMatchObject([
    { address: 'subnet', verdict: 'conflict', hint: expect.stringContaining('protect: false') },
    { address: 'network', verdict: 'conflict', hint: expect.stringContaining('infra destroy') },
  ]);
  expect(codesOf(document.diagnostics)).toEqual(expect.arrayContaining(['PROTECTED', 'CONFLICT']));
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1, subnet: 1 });
}, 60_000);

it('an automatic rollback keeps the dependencies of an uncertain create', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'exit', when: 'before' } });
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'unknown_flag' } });
  const applied = await cloud.converge();
  expectExit(applied, 7);
  expect(outcomes(applied)).toMatchObject({ network: 'changed', subnet: 'uncertain', firewall: 'failed' });
  const [why] = stepAt(applied.report, 'network').diagnostics;
  expect(why?.detail).toContain('needed by subnet, whose outcome is uncertain');
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1 });
  const [incomplete] = applied.report.diagnostics.filter(({ code }) => code === 'ROLLBACK_INCOMPLETE');
  expect(incomplete?.hint).toMatch(
    /^infra recover --rollback playbook.yaml --stack gateway continues the rollback\. To keep the resources instead, run infra recover/,
  );
}, 60_000);

it('a failed removal rolls nothing back once an old resource is gone', async () => {
  const cloud = await openYcCloudInside();
  const write = (...names: readonly string[]) => {
    const lines = names.map(
      (name) =>
        `  - { step: ${name}, tool: { kind: provider, action: yandex.vpc.network.ensure, input: { name: ${name} } } }\n`,
    );
    cloud.gateway((text) => `${text.slice(0, text.indexOf('\nworkflow:'))}\nworkflow:\n${lines.join('')}`);
  };
  write('blue', 'grey');
  await cloud.applied();
  write('green');
  cloud.fake.addFaults({ match: 'vpc network delete', nth: 2, action: { kind: 'fail', failure: 'unknown_flag' } });
  const applied = await cloud.apply((await cloud.plan('--prune')).plan.digest, '--prune');
  expectExit(applied, 7);
  expect(Object.values(outcomes(applied)).toSorted()).toEqual(['changed', 'deleted', 'failed']);
  expect(cloud.counts).toEqual({ ...EMPTY, network: 2 });
}, 60_000);

const robot = ensure('robot', 'iam.service_account', {});
const role = { name: undefined, role: 'editor', folder_id: FOLDER, service_account_dependency: 'robot' };
const app = ensure('app', 'serverless.container', {
  image: 'cr.yandex/crp00000000000000000/app:1',
  service_account_dependency: 'robot',
});

it.each([
  ['keeps a role for a workload that a later run has made', true],
  ['revokes a role that an older workload did without', false],
])('recover --rollback %s', async (_, isLater) => {
  const older = isLater ? [robot] : [robot, app];
  const interrupted = [ensure('role', 'iam.grant', role), { ...NET, depends_on: ['role'] }];
  const cloud = await openConverged(older);
  declareWorkflow(cloud, [...older, ...interrupted]);
  cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'exit', when: 'before' } });
  expect(outcomes(await cloud.converge())).toMatchObject({ role: 'changed', net: 'uncertain' });
  cloud.fake.clearFaults();
  declareWorkflow(cloud, [robot, app, ...interrupted]);
  if (isLater) expect(outcomes(await cloud.converge())).toMatchObject({ app: 'changed' });

  const { document } = await cloud.recover('--rollback', '--abandon', 'net');
  expect(document.rolled_back.map(({ address }) => address)).toEqual(isLater ? [] : ['role']);
});

it.each([
  ['whose delete fails', 'vpc network create'],
  ['that may still appear', 'serverless container create'],
])("recover --rollback keeps an older account's new role for a workload %s", async (_, match) => {
  const cloud = await openConverged([robot]);
  const steps = [ensure('role', 'iam.grant', role), { ...app, depends_on: ['role'] }, { ...NET, depends_on: ['app'] }];
  declareWorkflow(cloud, [robot, ...steps]);
  cloud.fake.addFaults({ match, action: { kind: 'exit', when: 'before' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.addFaults({ match: 'serverless container delete', action: { kind: 'fail', failure: 'unknown_flag' } });
  const { document } = await cloud.recover('--rollback');
  expect(document.rolled_back).toEqual([]);
  expect(document.unresolved.map(({ address }) => address)).toContain('role');
});

it('recover --rollback keeps the dependencies of a protected resource that it records as found', async () => {
  const cloud = await openYcCloudInside();
  const issuer = { issuer: 'https://ci.example.com', jwks_url: 'https://ci.example.com/jwks' };
  const input = { service_account_dependency: 'robot', federation_dependency: 'forge', external_subject_id: 'main' };
  declareWorkflow(cloud, [
    ensure('robot', 'iam.service_account', {}),
    ensure('forge', 'iam.federation', { ...issuer, audiences: ['shop'] }),
    {
      step: 'signin',
      tool: { kind: 'provider', action: 'yandex.iam.federated_credential.ensure', input, protect: true },
    },
  ]);
  await cloud.applied();
  const rows = cloud.readText('.infra/eventlog.jsonl').split('\n');
  const lastIntent = rows.findLastIndex((row) => row.includes('"provider.intent"'));
  cloud.writeText('.infra/eventlog.jsonl', `${rows.slice(0, lastIntent + 1).join('\n')}\n`);
  const { code, document } = await cloud.recover('--rollback');
  expect(document.resolved).toMatchObject([{ address: 'signin', hint: expect.stringContaining('recorded as found') }]);
  expect([code, document.rolled_back]).toEqual([7, []]);
  expect(document.unresolved.map(({ address }) => address).sort()).toEqual(['forge', 'robot']);
}, 60_000);
