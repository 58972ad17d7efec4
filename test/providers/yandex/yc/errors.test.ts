import { inspect } from 'node:util';
import { describe, expect, test } from 'vitest';
import { CommandResult } from '../../../../src/providers/command-runner.ts';
import { failureOf, saysGone } from '../../../../src/providers/yandex/yc/errors.ts';
import {
  type Cloud,
  changes,
  cloudOf,
  idOf,
  mutations,
  NONCE,
  results,
  run,
  targetOf,
  whyOf,
} from '../support/cloud.ts';
import { answering, CANARY } from '../support/reader.ts';
import { declared, FOLDER, network, stepOf } from '../support/steps.ts';

const ID = 'enp00000000000000001';
const TRACE = '\n\n\nserver-request-id: 31834484\nclient-trace-id: 1de63d12\n';
const rpc = (text: string) => `ERROR: rpc error: code = NotFound desc = ${text}${TRACE}`;

function answer(stderr: string, stdout = ''): CommandResult {
  return new CommandResult({ end: 'exited', exitCode: 1, stdout, stderr, elapsedMs: 1 });
}

test('a profile without an endpoint is told how to get one', () => {
  const { detail } = failureOf(answer('ERROR: endpoint should be set\n'), ['serverless', 'function', 'list']);
  expect(detail).toContain('yc config set endpoint api.cloud.yandex.net:443');
});

describe("a resource's absence", () => {
  const SAID: readonly (readonly [kind: Parameters<typeof saysGone>[1]['kind'], stderr: string])[] = [
    ['network', rpc(`Network ${ID} not found`)],
    ['subnet', rpc(`Subnet ${ID} not found`)],
    ['address', rpc(`Address ${ID} not found`)],
    ['disk', rpc(`Disk ${ID} not found.`)],
    ['instance', rpc(`Instance ${ID} not found`)],
    ['security_group', rpc(`Security group SecurityGroup.Id(value=${ID}) not found`)],
    ['security_group', rpc(`Security group ${ID} not found`)],
    ['folder', rpc(`Folder with id ${ID} not found`)],
    ['network', `ERROR: execute command: run command: rpc error: code = NOT_FOUND desc = Network ${ID} not found\n`],
    ['network', `There is a newer version: yc components update\n${rpc(`Network ${ID} not found`)}`],
    ['network', `ERROR: network with id or name "${ID}" not found\n\nclient-trace-id: x\n`],
    ['disk', `ERROR: execute command: run command: disk with id "${ID}" not found\n`],
  ];
  test.each(SAID)('%s: is proved by %j', (kind, stderr) => {
    expect(saysGone(answer(stderr), { kind, by: 'id', value: ID })).toBe(true);
  });

  test.each(elsewhere(ID))('is not proved by %j', (stderr) => {
    expect(saysGone(answer(stderr), { kind: 'network', by: 'id', value: ID })).toBe(false);
  });

  test('is not accepted when yc also prints a result', () => {
    const stderr = rpc(`Network ${ID} not found`);
    expect(saysGone(answer(stderr, '{}'), { kind: 'network', by: 'id', value: ID })).toBe(false);
  });
});

/** Not-found messages about something other than the network with this id. */
function elsewhere(id: string): readonly string[] {
  return [
    `ERROR: folder with id or name "${FOLDER}" not found\n`,
    `ERROR: execute command: run command: folder with id or name "${FOLDER}" not found\n`,
    'ERROR: profile with name "sandbox" not found\n',
    'ERROR: profile "sandbox" not found\n',
    'ERROR: network with name "gateway-network" not found\n',
    `ERROR: network with name "${id}" not found\n`,
    rpc(`Folder with id ${FOLDER} not found`),
    rpc('Subnet e9bzzzzzzzzzzzzzzzzz not found'),
    rpc('Network enpzzzzzzzzzzzzzzzzz not found'),
    rpc(`Network ${id}0 not found`),
    rpc(`Folder ${FOLDER} of network ${id} not found`),
    rpc(`Route table of network ${id} not found`),
    rpc(`Subnet ${id} not found`),
    rpc('Network not found'),
    rpc('not found'),
    rpc(`Network ${id} not found: folder ${FOLDER} not found`),
    `ERROR: rpc error: code = Internal desc = rpc error: code = NotFound desc = Network ${id} not found${TRACE}`,
    `ERROR: rpc error: code = Unavailable desc = Network ${id} not found${TRACE}`,
    `ERROR: profile "sandbox" not found\nERROR: Network ${id} not found\n`,
    `Network ${id} not found\n`,
  ];
}

const drop = () => stepOf('drop', 'vpc.network.delete', {}, { logicalId: 'network' });

/** An existing network whose reads fail with an unrelated not-found error. */
async function hidden(
  stderr: (id: string) => string,
  nth = 1,
): Promise<{ readonly cloud: Cloud; readonly id: string }> {
  const cloud = await cloudOf();
  const id = idOf(await run(cloud, [network()]), 'network');
  cloud.fake.addFaults({ match: 'vpc network get', nth, times: 99, action: { kind: 'exit', stderr: stderr(id) } });
  return { cloud, id };
}

const TEXTS = elsewhere(ID).map((_text, index) => [(id: string) => String(elsewhere(id)[index])] as const);

describe.each(TEXTS)('where a get says that something else is missing (%#)', (stderr) => {
  test('the resource is not assumed gone before a delete', async () => {
    const { cloud } = await hidden(stderr);
    const turns = await run(cloud, [drop()]);
    expect(results(turns)).toEqual({ drop: 'failed' });
    expect(whyOf(turns, 'drop')).not.toContain('NOT_FOUND');
    expect(mutations(cloud)).toEqual(['vpc network create']);
  });

  test('the resource is not assumed gone after a delete', async () => {
    const { cloud } = await hidden(stderr, 2);
    cloud.fake.addFaults({ argv: ' delete ', action: { kind: 'exit', code: 0 } });
    expect(results(await run(cloud, [drop()]))).toEqual({ drop: 'uncertain' });
  });

  test('the resource is not assumed gone in a rollback', async () => {
    const { cloud, id } = await hidden(stderr);
    const made = { id, nonce: NONCE };
    const result = await cloud.provider.recovery?.rollBack(targetOf(declared(network())), made, null);
    expect(result).toMatchObject({ kind: 'failed' });
  });

  test('nothing is created', async () => {
    const { cloud, id } = await hidden(stderr);
    cloud.fake.addFaults({ match: 'vpc network list', action: { kind: 'exit', code: 0, stdout: '[]\n\n' } });
    const turns = await run(cloud, [network()], { recorded: { network: id } });
    expect(changes(turns)).toEqual({ network: 'blocked' });
    expect(mutations(cloud)).toEqual(['vpc network create']);
  });
});

test('a missing profile is not mistaken for a missing folder', async () => {
  const cloud = await cloudOf();
  const status = async (stderr: string) => {
    cloud.fake.clearFaults();
    cloud.fake.addFaults({ match: 'resource-manager', action: { kind: 'exit', stderr } });
    return await cloud.provider.checkAuthentication();
  };
  const gone = { authenticated: false, errorCode: 'NOT_FOUND' };
  expect(await status(rpc(`Folder with id ${FOLDER} not found`))).toMatchObject(gone);
  expect(await status('ERROR: profile with name "x" not found')).toMatchObject({
    authenticated: null,
    errorCode: 'COMMAND_FAILED',
  });
});

/** Each case: yc's stderr, the expected code, and whether a retry may help. */
const PRINTED: readonly [stderr: string, code: string, retryable: boolean][] = [
  ['ERROR: rpc error: code = Unauthenticated desc = The token is invalid', 'AUTHENTICATION', false],
  [
    'ERROR: rpc error: code = Internal desc = iam token create failed: rpc error: code = NotFound desc = x',
    'AUTHENTICATION',
    false,
  ],
  ['ERROR: rpc error: code = PermissionDenied desc = Permission denied', 'PERMISSION_DENIED', false],
  ['ERROR: execute command: run command: rpc error: code = NOT_FOUND desc = Network x not found', 'NOT_FOUND', false],
  ['ERROR: rpc error: code = Internal desc = rpc error: code = NotFound desc = nested', 'COMMAND_FAILED', false],
  ['ERROR: network with name "x" not found', 'NOT_FOUND', false],
  ['ERROR: execute command: run command: folder with id or name "x" not found', 'NOT_FOUND', false],
  [
    'ERROR: rpc error: code = ResourceExhausted desc = Quota limit vpc.networks.count exceeded',
    'COMMAND_FAILED',
    false,
  ],
  [
    'ERROR: rpc error: code = ResourceExhausted desc = The limit on maximum number of instances has exceeded.',
    'COMMAND_FAILED',
    false,
  ],
  ['ERROR: rpc error: code = ResourceExhausted desc = slow down', 'THROTTLED', true],
  ['ERROR: rpc error: code = AlreadyExists desc = Network with name x already exists', 'CONFLICT', false],
  ['ERROR: rpc error: code = FailedPrecondition desc = Address in use', 'CONFLICT', false],
  ['ERROR: rpc error: code = DeadlineExceeded desc = context deadline exceeded', 'TIMEOUT', true],
  ['ERROR: rpc error: code = InvalidArgument desc = x', 'COMMAND_FAILED', false],
  ['Unknown error', 'COMMAND_FAILED', false],
  ['', 'COMMAND_FAILED', false],
];

test.each(PRINTED)('%j is %s', async (stderr, code, retryable) => {
  const { reader } = answering({}, 1, `${stderr}\n\nserver-request-id: ${CANARY}\n`);
  const answer = await reader.listResources('network');
  expect(answer).toMatchObject({ kind: 'failed', why: { code, retryable, operation: 'yc vpc network list' } });
  expect(inspect(answer, { depth: 9, showHidden: true })).not.toContain(CANARY);
});

test('the name of a quota is shown, and nothing else of the text', async () => {
  const stderr = `rpc error: code = ResourceExhausted desc = Quota limit vpc.networks.count exceeded ${CANARY}`;
  const answer = await answering({}, 1, stderr).reader.listResources('network');
  expect(JSON.stringify(answer)).toContain('vpc.networks.count');
  expect(JSON.stringify(answer)).not.toContain(CANARY);
});
