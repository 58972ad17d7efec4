import { expect, test } from 'vitest';
import { FOLDER, openYcCloudInside, type YcCloud } from '../support/cloud/yandex.ts';
import { newSignal } from '../support/in-memory/signal.ts';
import { infraInside } from '../support/program/cli-host.ts';
import { runnerInside } from '../support/yc-inside.ts';

const network = (name: string, more: object = {}) => ({
  step: name,
  ...more,
  tool: { kind: 'provider', action: 'yandex.vpc.network.ensure', input: { name } },
});
const FIRST = network('first');
const SECOND = network('second', { depends_on: ['first'] });

async function openStacks(): Promise<YcCloud> {
  const cloud = await openYcCloudInside();
  const credentials = { sandbox: { type: 'yc_profile', profile: 'sandbox' } };
  const stacks = { 'pr-1': { credential: 'sandbox' }, prod: { credential: 'sandbox' } };
  cloud.writeText('.config/infra/config.yaml', JSON.stringify({ credentials, stacks }));
  cloud.writeText('infra.yaml', JSON.stringify({ stacks: { 'pr-*': { ephemeral: true }, prod: {} } }));
  declareStack(cloud, 'pr-1', [FIRST, SECOND]);
  return cloud;
}

function declareStack(cloud: YcCloud, stack: string, workflow: readonly object[]): void {
  const defaults = {
    stack,
    reconcile: 'enforce',
    provider: 'yandex',
    settings: { folder_id: FOLDER },
    auth: { type: 'yc_profile', credential: 'sandbox' },
    identity: { project: 'acme', owner: 'platform' },
  };
  cloud.writeText(
    `${stack}.yaml`,
    JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: stack }, defaults, workflow }),
  );
}

/** Reviews a command and confirms it. Each `yc` command of the confirmed run waits for `before`. */
async function confirmIntercepted(cloud: YcCloud, argv: readonly string[], before = async (_command: string) => {}) {
  const [verb = '', ...rest] = argv;
  const review = await cloud.run([verb === 'apply' ? 'plan' : verb, ...rest, '--format', 'json']);
  const { digest } = JSON.parse(review.stdout);
  if (typeof digest !== 'string') throw new Error(review.stdout + review.stderr);
  const { code, stdout } = await infraInside([...argv, '--confirm', digest, '--format', 'json'], {
    cwd: cloud.folder,
    env: cloud.env(),
    runnerOf: (program) => ({
      run: async (command, ...more) => {
        await before(command.join(' '));
        return runnerInside(program).run(command, ...more);
      },
    }),
  });
  return { code, stdout };
}

/** Starts a command, and returns once it is about to send its first `yc` command that matches. */
async function holding(cloud: YcCloud, argv: readonly string[], matches: (command: string) => boolean) {
  const [reached, opened] = [newSignal(), newSignal()];
  const running = confirmIntercepted(cloud, argv, async (command) => {
    if (!matches(command)) return;
    reached.fire();
    await opened.reached;
  });
  await Promise.race([reached.reached, running.then(({ stdout }) => expect.unreachable(stdout))]);
  return () => {
    opened.fire();
    return running;
  };
}

const networks = (cloud: YcCloud) => Object.values(cloud.fake.state().resources.network);

/** Labels keep a stack from claiming another stack's network, so prod claims a route table in it. */
function useInProd(cloud: YcCloud, name: string) {
  const network_id = networks(cloud).find((one) => one.name === name)?.id;
  const input = { name: 'inner', network_id };
  declareStack(cloud, 'prod', [
    { step: 'inner', tool: { kind: 'provider', action: 'yandex.vpc.route_table.ensure', input } },
  ]);
  return confirmIntercepted(cloud, ['apply', 'prod.yaml']);
}

const refused = (words: string) => ({ code: 5, stdout: expect.stringContaining(words) });

test('a clean-up loses to an earlier claim inside its resource, and wins over a later one', async () => {
  const cloud = await openStacks();
  expect(await confirmIntercepted(cloud, ['apply', 'pr-1.yaml'])).toMatchObject({ code: 0 });
  const finish = await holding(cloud, ['destroy', '--stack', 'pr-1'], (command) => command.includes('network delete'));
  expect(await useInProd(cloud, 'second')).toMatchObject(refused('stack pr-1 is deleting'));
  expect(await useInProd(cloud, 'first')).toMatchObject({ code: 0 });
  expect(await finish()).toMatchObject(refused('stack prod has taken ownership'));
  expect(cloud.writes.slice(2)).toEqual(['vpc route-table create', 'vpc network delete']);
});

test('a rollback keeps what another stack has begun to use meanwhile', async () => {
  const cloud = await openStacks();
  const isFirstRecorded = () => cloud.writes.length > 0 && cloud.rows.some(({ type }) => type === 'provider.fact');
  const finish = await holding(cloud, ['apply', 'pr-1.yaml'], isFirstRecorded);
  expect(await useInProd(cloud, 'first')).toMatchObject({ code: 0 });
  cloud.fake.addFaults({ match: 'vpc network list', action: { kind: 'fail', failure: 'permission_denied' } });
  expect((await finish()).stdout).toContain('stack prod has taken ownership');
  expect(cloud.writes).not.toContain('vpc network delete');
});

test('the rollback of an interrupted run keeps a grant that another stack has claimed since', async () => {
  const cloud = await openStacks();
  const input = { folder_id: FOLDER, role: 'viewer', subject: 'userAccount:ajeexampleuser000001' };
  const grant = { step: 'grant', tool: { kind: 'provider', action: 'yandex.iam.grant.ensure', input } };
  declareStack(cloud, 'pr-1', [grant, network('last', { depends_on: ['grant'] })]);
  declareStack(cloud, 'prod', [grant]);
  cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'die', when: 'after' } });
  await confirmIntercepted(cloud, ['apply', 'pr-1.yaml', '--no-rollback']);
  expect(await confirmIntercepted(cloud, ['apply', 'prod.yaml'])).toMatchObject({ code: 0 });
  const { document } = await cloud.recover('--rollback');
  expect(document.rolled_back).toMatchObject([{ address: 'last' }]);
  expect(document.unresolved).toMatchObject([{ address: 'grant', verdict: 'conflict' }]);
});
