// `yc` answers a write with an error. The report says so, and its command lets the step be planned again.
import { describe, expect, test } from 'vitest';
import type { FakeYcFaultAction } from '../../../../src/emulator/yc/options.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { everythingIn, FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  SUBNET,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const CANARY = 'canary-7f3a';
const NETWORK: Steps = { net: ['vpc.network', { name: 'net' }], sub: ['vpc.subnet', SUBNET] };

function refusal(code: string): FakeYcFaultAction {
  return { kind: 'fail', failure: { code, message: CANARY } };
}

/** Runs a verb and confirms it while `yc` fails. Nothing but the playbook or infra.yaml gives an auth. */
async function failing(cloud: YcCloud, match: string, action: FakeYcFaultAction, argv = ['apply', 'playbook.yaml']) {
  cloud.writeText('.config/infra/config.yaml', '');
  const [verb = '', ...rest] = argv;
  const planned = await cloud.run([verb === 'apply' ? 'plan' : verb, ...rest, '--format', 'json']);
  cloud.fake.addFaults({ match, action });
  const ended = await cloud.run([...argv, '--confirm', JSON.parse(planned.stdout).digest]);
  expectExit(ended, 7);
  cloud.fake.clearFaults();
  cloud.fake.clearCommands();
  return ended.stdout;
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ');
}

/** The arguments of the first `infra recover` in a report. */
function printedRecover(report: string): readonly string[] {
  return /infra (recover[^,`\n]*?)\.?(?:[,`]|$)/m.exec(report)?.[1]?.split(' ') ?? [];
}

test.each([
  ['NotFound', 'NOT_FOUND (the folder, or something else that it needs, does not exist)'],
  ['NOT_FOUND', 'NOT_FOUND (the folder'],
  ['InvalidArgument', 'INVALID_ARGUMENT (Yandex Cloud refused the request as invalid)'],
  ['DeadlineExceeded', 'DEADLINE_EXCEEDED (Yandex Cloud did not finish in time)'],
  ['Canceled', 'CANCELLED (the request or its operation was cancelled)'],
  ['Internal', 'INTERNAL (Yandex Cloud had a fault of its own)'],
])('the report, the next plan and recover name the error %s and its usual cause', async (code, told) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, NETWORK);
  const report = await failing(cloud, 'vpc subnet create', refusal(code));
  const later = [await cloud.run(['plan', 'playbook.yaml']), await cloud.run(['recover', 'playbook.yaml'])];
  expect(report).toContain('uncertain: returned an error');
  for (const text of [report, ...later.map(({ stdout }) => stdout)]) {
    expect(oneLine(text)).toContain(told);
    expect(oneLine(text)).not.toMatch(/no response|not respond|interrupted/);
    expect(text + everythingIn(cloud.folder)).not.toContain(CANARY);
  }
  expect(await changes(cloud)).toEqual({ sub: 'blocked' });
  expect(writesOf(cloud)).toEqual([]);
});

test('a code that gRPC does not have is not shown', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, NETWORK);
  const report = await failing(cloud, 'vpc subnet create', refusal('Hunter'));
  expect(report).toContain('uncertain: sent, but not confirmed');
  expect(report).not.toMatch(/hunter/i);
});

test('a failed operation is told by the name of its code', async () => {
  const cloud = await openYcWithKnobs({ services: { failingOperation: 'managed-postgresql cluster create' } });
  declareServices(cloud, { ...NETWORK, ...only(EVERYTHING, 'pg') });
  const report = await failing(cloud, 'no command', refusal('Internal'));
  expect(oneLine(report)).toMatch(/yc returned [A-Z_]+ \(.+?\) for the create of the/);
  expectExit(await cloud.run(printedRecover(report)), 0);
  expect(await changes(cloud)).toEqual({ pg: 'create' });
});

describe('after the printed command, one apply finishes', () => {
  const STEPS: Steps = {
    ...NETWORK,
    ...only(EVERYTHING, 'account', 'pg', 'password', 'owner', 'zone', 'web'),
    secret: ['lockbox.secret', { name: 'app' }],
  };
  const copy = copying(() => openServices(STEPS, { operationPolls: 0 }));
  const { web, owner, ...fewer } = STEPS;
  const APP: Steps = { app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }] };

  test.each<[string, Steps]>([
    ['vpc gateway create', { ...STEPS, ...only(EVERYTHING, 'gateway') }],
    ['resource-manager folder add-access-binding', { ...STEPS, ...only(EVERYTHING, 'editor') }],
    ['managed-postgresql database create', { ...STEPS, ...only(EVERYTHING, 'db') }],
    ['serverless container revision deploy', { ...STEPS, ...APP }],
    ['iam service-account update', edited(STEPS, { account: { description: 'New' } })],
    ['managed-postgresql cluster update', edited(STEPS, { pg: { disk_size_gib: 20 } })],
    ['lockbox secret add-version', edited(STEPS, { password: { revision: 2 } })],
    ['dns zone delete-records', { ...fewer, ...only(STEPS, 'owner') }],
    ['managed-postgresql user delete', { ...fewer, ...only(STEPS, 'web') }],
  ])('a refused %s', async (match, steps) => {
    const cloud = await copy();
    declareServices(cloud, steps);
    const report = await failing(cloud, match, refusal('FailedPrecondition'), ['apply', 'playbook.yaml', '--prune']);
    expectExit(await cloud.run(printedRecover(report)), 0);
    expect(writesOf(cloud)).toEqual([]);
    await cloud.applied('--prune');
    expect(await changes(cloud, '--prune')).toEqual({});
  });
});

describe('the printed recover works as it is', () => {
  const STACKS =
    'playbooks: [playbook.yaml]\nstacks: { prod: { workload: [prod.yaml] }, dev: { workload: [dev.yaml] }, "pr-*": { workload: [dev.yaml], ephemeral: true } }\n';
  const defaults = {
    provider: 'yandex',
    reconcile: 'enforce',
    auth: { type: 'yc_profile' },
    settings: { folder_id: '{{ workload.folder }}' },
    identity: { project: 'acme', owner: 'platform' },
  };

  async function withStacks(): Promise<YcCloud> {
    const cloud = await openYcWithKnobs();
    cloud.writeText('infra.yaml', STACKS);
    for (const name of ['prod', 'dev']) cloud.writeText(`${name}.yaml`, `folder: ${FOLDER}\nname: ${name}\n`);
    declareServices(cloud, { net: ['vpc.network', { name: 'net-{{ workload.name }}' }] }, { defaults });
    return cloud;
  }

  test('with the stack, log, yc and values of the run', async () => {
    const cloud = await openYcWithKnobs();
    declareServices(cloud, NETWORK, { defaults });
    const flags = ['--stack', 'shop', '--set', `folder=${FOLDER}`, '--eventlog', 'own.jsonl', '--yc', cloud.executable];
    const report = await failing(cloud, 'vpc subnet create', refusal('NotFound'), ['apply', 'playbook.yaml', ...flags]);
    const abandoned = await cloud.run(printedRecover(report), { INFRA_YC: '' });
    expectExit(abandoned, 0);
    expect(abandoned.stdout).toContain('the resource was not found');
    expect(await changes(cloud, ...flags)).toEqual({ sub: 'create' });
  });

  test('only once', async () => {
    const cloud = await withStacks();
    const lost = { kind: 'exit', when: 'after' } as const;
    const report = await failing(cloud, 'vpc network create', lost, ['apply', '--stack', 'prod']);
    expect(report.match(/infra recover(?! --rollback)/g)).toHaveLength(1);
  });

  test('and rolls back no other stack', async () => {
    const cloud = await withStacks();
    const lost = { kind: 'exit', when: 'after' } as const;
    await failing(cloud, 'vpc network create', lost, ['apply', '--stack', 'prod']);
    const report = await failing(cloud, 'vpc network create', lost, ['apply', '--stack', 'dev']);
    expectExit(await cloud.run(printedRecover(report.slice(report.indexOf('infra recover --rollback')))), 0);
    expect(await cloud.yc('vpc', 'network', 'list')).toMatchObject([{ name: 'net-prod' }]);
  });

  test("in a plan that notes another stack's open request", async () => {
    const cloud = await withStacks();
    await failing(cloud, 'vpc network create', { kind: 'exit', when: 'after' }, ['apply', '--stack', 'prod']);
    const argv = printedRecover((await cloud.run(['plan', '--stack', 'dev'])).stdout);
    expect(argv).toEqual(['recover', '--stack', 'prod']);
    expect((await cloud.run(argv)).stdout).toContain('1 settled.');
  });

  test('after a destroy from the log', async () => {
    const cloud = await withStacks();
    await cloud.applied('--stack', 'pr-1');
    const report = await failing(cloud, 'vpc network delete', refusal('Aborted'), ['destroy', '--stack', 'pr-1']);
    expect((await cloud.run(printedRecover(report))).stdout).toContain('1 settled.');
  });
});

test("a new container stays in its open intent if yc's parser refuses its first revision", async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }] });
  await failing(cloud, 'serverless container revision deploy', { kind: 'fail', failure: 'unknown_flag' });
  const { stdout } = await cloud.run(['recover', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).resolved).toMatchObject([{ address: 'app', verdict: 'found' }]);
});
