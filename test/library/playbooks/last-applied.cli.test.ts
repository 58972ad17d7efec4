import { renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TOKEN } from '../../support/cloud/google.ts';
import { topic } from '../../support/cloud/stacks.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { openPlainFolder, queue, remove } from '../../support/scenes/everyday.ts';
import { machine, startCloud } from '../../support/scenes/team.ts';
import { BUCKET, topic as teamTopic } from '../../support/scenes/team-project.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ending = (code: number, text: string) => ({ code, output: expect.stringContaining(text) });
const USING = 'using app.yaml, which stack prod last applied';

async function openOrders() {
  const folder = await openPlainFolder();
  folder.writeWorkflow([queue('orders')], { outputs: { topic: '{{ steps.orders.resource.name }}' } });
  await folder.confirmFlat('apply app.yaml --stack prod');
  return folder;
}

test('a command that only reads takes the last applied playbook, and one that leads to a write does not', async () => {
  const folder = await openOrders();
  for (const line of [
    'drift',
    'drift --stack prod',
    'orphans',
    'output topic',
    'graph',
    'show orders',
    'why user:bo@acme.example --grants',
    'inventory --from projects/acme-dev --kind pubsub.topics',
    'import projects/acme-dev/topics/orders --stack prod',
  ])
    expect(await folder.runFlat(line), line).toEqual(ending(0, USING));
  for (const line of [
    'plan',
    'adopt',
    'destroy',
    'destroy --stack prod',
    'orphans --plan-destroy gone.yaml',
    'validate',
  ])
    expect(await folder.runFlat(line), line).toEqual(ending(3, 'No playbook is given'));
});

test.each(['playbooks: [app.yaml]', 'stacks: { prod: { playbooks: [app.yaml] } }'])(
  'every command reads %s',
  async (config) => {
    const folder = await openOrders();
    remove(folder, '.infra/plans');
    folder.cloud.writeText('infra.yaml', config);
    for (const verb of ['validate', 'plan', 'drift', 'orphans', 'output', 'graph', 'show orders', 'destroy'])
      expect(await folder.runFlat(`${verb} --stack prod`), verb).toEqual({
        code: 0,
        output: expect.not.stringContaining(USING),
      });
  },
);

test("the log's only stack stands in for a default stack, and several ask for --stack", async () => {
  const folder = await openOrders();
  folder.cloud.writeText('infra.yaml', 'stacks: { prod: { playbooks: [app.yaml] }, dev: { playbooks: [dev.yaml] } }');
  folder.writeWorkflow([queue('trial')], {}, 'dev.yaml');
  expect(await folder.runFlat('orphans')).toEqual(ending(0, USING));
  await folder.confirmFlat('apply --stack dev');
  expect(await folder.runFlat('orphans')).toEqual(ending(3, '--stack with one of dev, prod'));
});

test('playbooks that were applied one by one are all taken, or none', async () => {
  const folder = await openOrders();
  folder.writeWorkflow([queue('mails')], {}, 'more.yaml');
  await folder.confirmFlat('apply more.yaml --stack prod');
  expect(await folder.runFlat('orphans')).toEqual(ending(0, 'using more.yaml, app.yaml'));
  remove(folder, 'app.yaml');
  expect(await folder.runFlat('orphans')).toEqual(ending(3, 'app.yaml, which is no file'));
});

test('the values are those of the apply, not of a later plan, and a lost one is asked for', async () => {
  const folder = await openPlainFolder();
  folder.writeWorkflow([topic('{{ workload.project }}-{{ workload.name }}')], {
    workload: { project: 'none', name: 'none' },
  });
  await folder.confirmFlat('apply app.yaml --stack prod --set name=orders --workload envs/dev.yaml');
  await folder.runFlat('plan app.yaml --stack prod --set name=other');
  expect(await folder.runFlat('orphans')).toEqual(ending(0, 'with --set name, --workload envs/dev.yaml'));
  expect((await folder.runFlat('orphans --set name=other')).code).toBe(2);
  remove(folder, 'envs/dev.yaml');
  expect(await folder.runFlat('orphans')).toEqual(ending(3, '--workload envs/dev.yaml'));
});

test.each(['from the project', 'as typed'])('a plan with paths %s serves in a subfolder', async (paths) => {
  const folder = await openPlainFolder();
  const { cloud } = folder;
  const workload = { name: 'none', tag: 'v1' };
  folder.writeWorkflow([topic('{{ workload.name }}-{{ workload.tag }}')], { workload });
  for (const path of ['infra.yaml', '.git/HEAD', 'deep/empty.txt']) cloud.writeText(path, '');
  cloud.writeText('envs/dev.yaml', 'name: orders');
  const line = 'apply app.yaml --stack prod --workload envs/dev.yaml --set tag=v2';
  const file = `.infra/plans/${await cloud.digestOf(line)}.json`;
  await folder.confirmFlat(line);
  if (paths === 'as typed') {
    const workloads = [{ path: 'envs/dev.yaml', text: '' }];
    const source = {
      path: 'app.yaml',
      full_path: join(cloud.folder, 'app.yaml'),
      text: '',
      sets: ['tag=v2'],
      workloads,
    };
    cloud.writeText(file, JSON.stringify({ ...JSON.parse(cloud.readText(file)), source }));
  }
  const env = { INFRA_TEST_TOKEN: TOKEN, INFRA_ALLOW_ENDPOINT: cloud.emulator.url };
  const using = 'using ../app.yaml, which stack prod last applied, with --set tag, --workload ../envs/dev.yaml';
  for (const words of [['drift', '--stack', 'prod'], ['orphans']])
    expect(await runInfra(words, { cwd: join(cloud.folder, 'deep'), env })).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(using),
    });
});

test('a secret value was not stored, so its flag is named', async () => {
  const folder = await openPlainFolder();
  const secret = '--set db_password=Zq81kkPwvT55aa';
  folder.writeWorkflow([queue('orders')], { workload: { db_password: '' } });
  await folder.confirmFlat(`apply app.yaml --stack prod ${secret}`);
  expect(await folder.runFlat('orphans')).toEqual(ending(3, '--set db_password=<value>'));
  expect(await folder.runFlat('drift')).toEqual(ending(2, '--set db_password=<value>'));
  expect(await folder.runFlat(`drift ${secret}`)).toEqual({
    code: 0,
    output: expect.not.stringMatching(/Zq81|FLAG_UNUSED/),
  });
});

test('nothing is guessed for another playbook under the old path, a link that leads out, or a lost plan', async () => {
  const folder = await openOrders();
  folder.writeWorkflow([queue('mails')], { metadata: { name: 'other' } });
  expect(await folder.runFlat('orphans')).toEqual(ending(3, 'no stored plan leads to the file'));
  const [inside, outside] = [join(folder.cloud.folder, 'app.yaml'), join(temporaryFolder(), 'app.yaml')];
  renameSync(inside, outside);
  symlinkSync(outside, inside);
  expect(await folder.runFlat('orphans')).toEqual(ending(3, 'no file of the project'));
  remove(folder, '.infra/plans');
  expect(await folder.runFlat('orphans')).toEqual(ending(3, 'repeat any --set and --workload'));
});

test("the playbook's endpoint still needs the caller's leave", async () => {
  const { cloud } = await openOrders();
  cloud.resetRequests();
  for (const line of ['drift --stack prod', 'doctor', 'inventory --from projects/acme-dev']) {
    const { stdout, stderr } = await cloud.run(line.split(' '), { INFRA_ALLOW_ENDPOINT: '' });
    expect(stdout + stderr, line).toMatch(/allow/);
    expect(cloud.requests).toEqual([]);
  }
});

test('a playbook without a stack is found too', async () => {
  const folder = await openPlainFolder();
  folder.writeWorkflow([queue('orders')]);
  await folder.confirmFlat('apply app.yaml');
  for (const line of ['drift', 'orphans', 'show orders'])
    expect(await folder.runFlat(line), line).toEqual(ending(0, 'using app.yaml'));
});

test('an apply that only prunes counts as the last one', async () => {
  const folder = await openPlainFolder();
  const loop = { in: '{{ workload.names }}', iterator: 'name' };
  folder.writeWorkflow([topic('{{ iter.name }}', { loop })], { workload: { names: ['orders', 'mails'] } });
  await folder.confirmFlat('apply app.yaml --stack prod');
  expect(await folder.confirmFlat('apply app.yaml --stack prod --set names=[orders] --prune')).toContain('1 deleted');
  expect(await folder.runFlat('drift')).toEqual(ending(0, 'with --set names'));
});

test('an apply that records nothing counts as the last one, until another follows', async () => {
  const folder = await openPlainFolder();
  const steps = (team: string) => [queue('orders', team), { ...queue('tap'), when: '{{ workload.debug }}' }];
  folder.writeWorkflow(steps('web'), { workload: { debug: false } });
  await folder.confirmFlat('apply app.yaml --stack prod --set debug=true');
  await folder.confirmFlat('apply app.yaml --stack prod');
  expect(await folder.runFlat('orphans')).toEqual(ending(2, 'tap'));
  expect((await folder.runFlat('graph')).output).not.toContain('--set');
  folder.writeWorkflow(steps('shop'), { workload: { debug: false } });
  await folder.confirmFlat('apply app.yaml --stack prod --set debug=true');
  expect(await folder.runFlat('orphans')).toEqual(ending(0, 'with --set debug'));
  const [cwd, env] = [folder.cloud.folder, folder.cloud.env()];
  expect((await runInfra(['apply', 'app.yaml', '--stack', 'prod'], { cwd, env, tty: true })).code).toBe(0);
  expect(await folder.runFlat('orphans')).toEqual(ending(2, 'tap'));
});

test('a shared log leads another machine to its own copy of the playbook, and has the history', async () => {
  const cloud = await startCloud();
  const log = { INFRA_EVENTLOG: `gs://${BUCKET}/team`, STORAGE_EMULATOR_HOST: cloud.url };
  await machine(cloud, log, [teamTopic('orders'), teamTopic('mails')]).apply();
  const other = machine(cloud, log, [teamTopic('orders')]);
  expect(await other.run('orphans')).toMatchObject({
    code: 2,
    json: { orphans: [{ urn: expect.stringContaining('mails') }] },
  });
  expect((await other.run('history')).json.runs).toMatchObject([{ outcome: 'done', changes: { length: 2 } }]);
});

test('a mistyped stack is named as the cause, with the stacks that exist', async () => {
  const folder = await openOrders();
  expect(await folder.runFlat('orphans --stack prdo')).toEqual(ending(3, 'These stacks own something: prod'));
});

test('doctor signs in as the last applied playbook does, and says so once', async () => {
  const { code, output } = await (await openOrders()).runFlat('doctor');
  expect([code, output]).toEqual([0, expect.stringMatching(/ok +google identity/)]);
  expect(output.split(USING)).toHaveLength(2);
});

test('without that playbook, doctor goes on and inventory asks for a credential', async () => {
  const folder = await openOrders();
  remove(folder, 'app.yaml');
  expect(await folder.runFlat('doctor')).toEqual(ending(0, 'app.yaml, which is no file'));
  expect((await folder.runFlat('inventory --from projects/acme-dev')).output).toContain('error[AUTH_REQUIRED]');
});

test('why follows a step that the last applied playbook has renamed', async () => {
  const folder = await openOrders();
  folder.writeWorkflow([{ ...queue('orders'), step: 'sales' }]);
  expect(await folder.runFlat('why sales')).toEqual(ending(0, 'topics/orders'));
  expect((await folder.runFlat('why orders')).output).not.toContain(USING);
});
