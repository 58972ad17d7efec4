// The rest of a reviewed plan on both clouds and both forges, with a shared log, and through a kill and its resume.
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { playbook } from '../../../support/ci/company.ts';
import { FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { succeed } from '../../../support/ci/repository.ts';
import { add, type Branch, drop, openTeam, put, swap } from '../../../support/ci/team.ts';
import { FOLDER, openYcCloud } from '../../../support/cloud/yandex.ts';
import { ensureBuilt, startInfra } from '../../../support/program/cli-process.ts';

vi.setConfig({ testTimeout: 180_000 });
beforeAll(ensureBuilt);

const HOTFIX = swap('pay.yaml', 'release: v1', 'release: v2');
const REST = 'the review showed all that is left to do';

type Team = Awaited<ReturnType<typeof openTeam>>;

async function killWhen({ applyJob }: Team, branch: Branch, hasCome: () => boolean): Promise<void> {
  const [argv, { cwd, env }] = applyJob(branch);
  const { child, ended, output } = startInfra(argv, { cwd, env: { ...env, INFRA_LEASE_TTL: '3s' } });
  await expect.poll(hasCome, { timeout: 60_000 }).toBe(true);
  child.kill('SIGKILL');
  await ended;
  expect(output.stdout + output.stderr).toContain(REST);
}

const worker = (filter: string) =>
  `  - { step: worker, replace: true, action: google.pubsub.subscriptions.ensure, input: { name: worker, topic: cart, filter: 'attributes.kind = "${filter}"' } }\n`;
const topic = (name: string, keys = '') =>
  `  - { step: ${name}, ${keys}action: google.pubsub.topics.ensure, input: { name: ${name} } }\n`;

describe.each(FORGES)('on Google Cloud and %s', (forge) => {
  const openGoogle = () =>
    openTeam({ 'cart.yaml': playbook('cart', worker('a')), 'pay.yaml': playbook('pay') }, { forge });
  const REPLACING = swap('cart.yaml', worker('a'), worker('b') + topic('last', 'depends_on: [worker], '));
  const created = (name: string) => expect.stringMatching(new RegExp(`^PUT .*/${name}$`));

  async function killedAtCreate(team: Team, branch: Branch, name: string) {
    const { cloud } = team;
    cloud.addFault({ method: 'PUT', path: name, times: 1, action: { kind: 'hang' } });
    await killWhen(team, branch, () =>
      cloud.requests.some(({ method, path }) => method === 'PUT' && path.endsWith(name)),
    );
  }

  test('a rest is killed in the middle of a replacement, and resumed on another machine', async () => {
    const team = await openGoogle();
    const [first, second] = [await team.merging(HOTFIX), await team.merging(REPLACING)];
    await team.passing(first);
    await killedAtCreate(team, second, 'worker');
    expect(await team.passing(second)).toEqual([created('worker'), created('last')]);
    expect(await team.passing(second)).toEqual([]);
    await succeed('plan --all --detailed-exitcode', team.machine());
    await succeed('drift --stack cart', team.machine());
  });

  test("a killed rest resumes after another older merge's job", async () => {
    const team = await openGoogle();
    const first = await team.merging(HOTFIX);
    const second = await team.merging(add('pay.yaml', topic('more')));
    const third = await team.merging(add('cart.yaml', topic('last')));
    await team.passing(first);
    team.cloud.addFault({ method: 'PUT', path: 'more', times: 1, action: { kind: 'respond', status: 400 } });
    await killedAtCreate(team, third, 'last');
    await team.passing(second);
    expect(await team.passing(third)).toEqual([created('last')]);
  });
});

const network = (name: string, release = 'v1', keys = '') =>
  `  - { step: ${name}, ${keys}action: yandex.vpc.network.ensure, input: { name: ${name}, labels: { release: ${release} } } }\n`;
const FUNCTION =
  '  - { step: hello, action: yandex.serverless.function.ensure, input: { name: hello, runtime: nodejs22, entrypoint: index.handler, archive: "{{ filesets.code }}" } }\n';
const inFolder = (name: string, steps: string) => `apiVersion: infra/v1
metadata: { name: ${name} }
defaults: { reconcile: enforce, auth: { type: yc_profile }, settings: { folder_id: ${FOLDER} }, identity: { project: acme, owner: ops } }
filesets: { code: { folder: hello } }
workflow:
${steps}`;

async function openYandex(forge: ForgeKind) {
  const yandex = await openYcCloud();
  const start = {
    'cart.yaml': inFolder('cart', network('cart') + FUNCTION),
    'pay.yaml': inFolder('pay', network('pay')),
    'hello/index.js': 'v1',
  };
  return { ...(await openTeam(start, { forge, yandex })), yandex };
}

const account = (name: string, keys = '') =>
  `  - { step: ${name}, ${keys}action: yandex.iam.service_account.ensure, input: { name: ${name} } }\n`;
const ACCOUNTS = add(
  'cart.yaml',
  account('first') + account('second', 'depends_on: [first], ') + account('third', 'depends_on: [second], '),
);
const CREATE = 'iam service-account create';

describe.each(FORGES)('on Yandex Cloud and %s', (forge) => {
  test.each([
    ['', [CREATE]],
    [', also after recover has rolled it back', [CREATE, CREATE, CREATE]],
  ])('a killed rest is resumed on another machine%s', async (rolledBack, writes) => {
    const team = await openYandex(forge);
    const [first, second] = [await team.merging(HOTFIX), await team.merging(ACCOUNTS)];
    await team.passing(first);
    team.yandex.fake.addFaults({ match: CREATE, argv: 'second', times: 1, action: { kind: 'hang', when: 'after' } });
    await killWhen(team, second, () => JSON.stringify(team.yandex.fake.state()).includes('"name":"second"'));
    if (rolledBack) await succeed('recover --stack cart --rollback --lock-timeout 1m', team.machine());
    expect(await team.passing(second)).toEqual(writes);
  });
});

test('on Yandex Cloud, a job that has rolled itself back applies the same digest again', async () => {
  const { merging, apply, passing, yandex } = await openYandex('github');
  const branch = await merging(ACCOUNTS);
  yandex.fake.addFaults({
    match: CREATE,
    argv: 'second',
    times: 1,
    action: { kind: 'fail', failure: 'unknown_flag' },
  });
  const { output, writes } = await apply(branch);
  expect(writes, output).toEqual([CREATE, CREATE, 'iam service-account delete']);
  expect(await passing(branch)).toEqual([CREATE, CREATE, CREATE]);
});

test("on Yandex Cloud, a prune is not applied without the function's code that its review had", async () => {
  const { merging, open, merge, passing, apply } = await openYandex('github');
  await passing(await merging(add('cart.yaml', account('old'))));
  await merging(put('hello/index.js', 'v2'));
  const branch = await open(drop('cart.yaml', account('old')));
  await merging(put('hello/index.js', 'v1'));
  expect(await apply(merge(branch))).toMatchObject({ code: 5, writes: [] });
});
