// A refusal is told in our own words, with the input that it concerns or a command that shows the reason.
import { expect, test } from 'vitest';
import { CommandResult } from '../../../../src/providers/command-runner.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { everythingIn, FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  intercepted,
  MACHINE,
  only,
  openServices,
  type Steps,
  SUBNET,
  specFor,
} from '../../../support/yandex-services/steps.ts';

const CANARY = 'canary-7f3a';
const BASE: Steps = { ...only(MACHINE, 'net', 'account', 'boot'), sub: ['vpc.subnet', SUBNET] };
const copy = copying(() => openServices(BASE, { operationPolls: 0 }));

/** For each command, the steps that send it. */
const SENDING: Readonly<Record<string, Steps>> = {
  'compute instance create': edited(only(MACHINE, 'machine'), { machine: { secondary_disks: [] } }),
  'compute disk update': edited(only(BASE, 'boot'), { boot: { size_gib: 30 } }),
  'vpc subnet create': { more: ['vpc.subnet', { ...SUBNET, name: 'more', ipv4_cidr: '10.1.0.0/24' }] },
  'storage bucket create': { files: ['storage.bucket', { name: 'files' }] },
  'managed-postgresql cluster create': only(EVERYTHING, 'pg'),
  'serverless api-gateway add-domain': {
    ...only(EVERYTHING, 'tls'),
    api: [
      'serverless.api_gateway',
      {
        name: 'api',
        spec: specFor('/', 'd4e1'),
        domains: [{ domain: 'shop.example.com', certificate_dependency: 'tls' }],
      },
    ],
  },
  'serverless container revision deploy': edited(only(EVERYTHING, 'container'), {
    container: { environment: {}, lockbox_variables: [] },
  }),
};

async function reportOf(cloud: YcCloud, match: string): Promise<string> {
  declareServices(cloud, { ...BASE, ...SENDING[match] });
  const ended = await cloud.converge();
  expectExit(ended, 7);
  expect(ended.stdout + everythingIn(cloud.folder)).not.toContain(CANARY);
  return ended.stdout.replaceAll('\\"', '"');
}

test.each([
  ['compute instance create', 'ResourceExhausted', 'Not enough resources', 'no room for this now; see "zone_id"'],
  [
    'compute instance create',
    'ResourceExhausted',
    'The limit on maximum number of cores has exceeded.',
    'the quota of cores is used up; see "cores"',
  ],
  [
    'compute instance create',
    'InvalidArgument',
    'the specified core fraction is not available on platform "standard-v3"; allowed core fractions: 20, 50, 100',
    'lacks this core fraction; see "core_fraction"',
  ],
  [
    'compute instance create',
    'InvalidArgument',
    'Request validation error: ResourcesSpec: Memory: invalid value',
    'refused a value as invalid; see "memory_gib"',
  ],
  ['compute instance create', 'NotFound', 'Subnet SUBNET not found', 'see "subnet_dependency".*yc vpc subnet get --id'],
  [
    'compute disk update',
    'ResourceExhausted',
    'The limit on total size of network-hdd disks has exceeded.',
    '"size_gib"',
  ],
  ['compute disk update', 'Internal', 'Internal error', 'has its error: yc compute disk list-operations \\w{20} --f'],
  [
    'vpc subnet create',
    'FailedPrecondition',
    'Subnet CIDRs can not overlap',
    '"ipv4_cidr".*yc vpc network list-subnets',
  ],
  ['vpc subnet create', 'InvalidArgument', 'Illegal argument zone_id', '"zone_id".*yc compute zone list'],
  ['vpc subnet create', 'PermissionDenied', 'Permission denied', `folder list-access-bindings ${FOLDER}`],
  ['vpc subnet create', 'FailedPrecondition', 'Something new', 'See the log of yc in'],
  ['storage bucket create', 'AlreadyExists', 'Bucket already exists', 'taken in all clouds; see "name"'],
  [
    'serverless api-gateway add-domain',
    'AlreadyExists',
    'Domain shop.example.com is already attached',
    'another gateway has the domain; see "domains"',
  ],
  [
    'managed-postgresql cluster create',
    'InvalidArgument',
    'Validation error:\nhost_specs[0].subnet_id: Field is required',
    'see "hosts"',
  ],
  [
    'serverless container revision deploy',
    'PermissionDenied',
    'Not enough permissions to use image',
    'see "image", "service_account_dependency".*artifacts.puller',
  ],
])('%s: %s, %j', async (match, code, text, told) => {
  const cloud = await copy();
  const [subnetId = ''] = Object.keys(cloud.fake.state().resources.subnet);
  const message = `${text.replace('SUBNET', subnetId)} ${CANARY}`;
  cloud.fake.addFaults({ match, action: { kind: 'fail', failure: { code, message } } });
  expect(await reportOf(cloud, match)).toMatch(new RegExp(told, 's'));
});

test("a failed operation's text chooses the words too, and the printed command shows that text", async () => {
  const cloud = await copy();
  const match = 'managed-postgresql cluster create';
  cloud.fake.change((state) => Object.assign(state.knobs, { services: { failingOperation: match } }));
  const reworded = intercepted(cloud, (run) => async (...call) => {
    const result = await run(...call);
    const stdout = result.stdout.replace('Internal error', `resource preset ${CANARY} is not available`);
    return Object.create(result, { stdout: { value: stdout } });
  });
  const report = await reportOf(reworded, match);
  expect(report).toContain('see "resource_preset_id"');
  const [, command = ''] = /own words: yc (operation get \w+)/.exec(report) ?? [];
  expect(await cloud.yc(...command.split(' '))).toMatchObject({ error: { message: 'Internal error' } });
});

test('a read that is denied after a create says so, and names the remedy', async () => {
  const cloud = await copy();
  const match = 'managed-postgresql cluster get';
  cloud.fake.addFaults({ match, action: { kind: 'fail', failure: 'permission_denied' } });
  const report = await reportOf(cloud, 'managed-postgresql cluster create');
  expect(report).toMatch(/The read failed with PERMISSION_DENIED.*a role that may read the PostgreSQL cluster/s);
});

test('a refusal by yc itself, which has no code, names its input too', async () => {
  const cloud = await copy();
  const input = { name: 'new', zone_id: SUBNET.zone_id, size_gib: 20, image_family: 'no-such-family' };
  declareServices(cloud, { disk: ['compute.disk', input] });
  expect((await cloud.converge('--no-prune')).stdout).toContain('the image does not exist; see \\"image_family\\"');
});

test.each([
  ['serverless container revision deploy', true],
  ['vpc subnet create', false],
  ['compute instance create', false],
])('a denied %s names a new grant as a possible cause: %s', async (match, isNamed) => {
  const cloud = await copy();
  const stderr = 'ERROR: rpc error: code = PermissionDenied desc = Permission denied';
  const denial = new CommandResult({ end: 'exited', exitCode: 1, stdout: '', stderr, elapsedMs: 1 });
  const denying = intercepted(
    cloud,
    (run) =>
      async (words, ...rest) =>
        words.join(' ').includes(match) ? denial : await run(words, ...rest),
  );
  expect((await reportOf(denying, match)).includes('A new grant')).toBe(isNamed);
});

test('a cluster that is refused just after its grant is created by following the hint', async () => {
  const services = { grantsAreLate: true };
  const cloud = await openServices(BASE, { services });
  declareServices(cloud, { ...BASE, ...only(EVERYTHING, 'editor', 'k8s') });
  const { stdout } = await cloud.converge();
  expect(stdout).toContain('A new grant');
  cloud.fake.change((state) => Object.assign(state.knobs, { services: {} }));
  const [, words = ''] = /infra (recover [^"]*--abandon [^" ]+)/.exec(stdout) ?? [];
  expectExit(await cloud.run(words.split(' ')), 0);
  await cloud.applied();
});
