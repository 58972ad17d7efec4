import { expect, test } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import { codesOf } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { fakeHost } from '../../support/program/cli-host.ts';

const CI = { CI: 'true' };
const topic = (name: string, keys = {}) =>
  google(name, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${name}` }, keys);

async function openJob(steps = [topic('orders')]) {
  const cloud = await openProject();
  cloud.declare(steps);
  const inJob = async (env: Record<string, string> = CI, line = 'apply playbook.yaml') => {
    const words = [...line.split(' '), '--confirm', await cloud.digestOf(line), '--format', 'json'];
    cloud.resetRequests();
    const { code, stdout } = await cloud.run(words, env);
    const { diagnostics } = JSON.parse(stdout);
    return { code, codes: codesOf(diagnostics), hint: diagnostics[0]?.hint };
  };
  return { cloud, inJob };
}

test.each([CI, { CI: '1' }, { JENKINS_URL: 'https://ci.example' }])(
  'with %j, an apply starts no stack in the default log, until infra.yaml names that',
  async (env) => {
    const { cloud, inJob } = await openJob();
    const refused = await inJob(env);
    expect([refused.code, refused.codes, cloud.writes, cloud.rows]).toEqual([5, ['LOG_NOT_NAMED'], [], []]);
    cloud.writeText('infra.yaml', /eventlog: \S+jsonl/.exec(refused.hint)?.[0] ?? '');
    expect([await inJob(env), cloud.writes.length]).toEqual([{ code: 0, codes: [] }, 1]);
  },
);

test.each([
  [{ CI: 'false' }, ''],
  [{ ...CI, INFRA_EVENTLOG: 'kept.jsonl' }, ''],
  [CI, ' --eventlog .infra/eventlog.jsonl'],
  [CI, ' --emulator'],
])('with %j%s, it applies', async (env, flags) => {
  expect(await (await openJob()).inJob(env, `apply playbook.yaml${flags}`)).toEqual({ code: 0, codes: [] });
});

test('a log that has outlived a job serves its own stacks, and no other', async () => {
  const { cloud, inJob } = await openJob();
  await cloud.applied();
  cloud.declare([topic('orders'), topic('mails')]);
  expect(await inJob()).toEqual({ code: 0, codes: [] });
  cloud.declare([topic('refunds')], { stack: 'dev' });
  expect(await inJob()).toMatchObject({ code: 5, codes: ['LOG_NOT_NAMED'] });
});

test('a log that is only read does not count, and an adoption is refused too', async () => {
  const { cloud, inJob } = await openJob();
  await cloud.applied('--eventlog', 'old.jsonl');
  expect(await inJob(CI, 'adopt playbook.yaml')).toMatchObject({ code: 5, codes: ['LOG_NOT_NAMED'] });
  cloud.declare([topic('orders'), topic('mails')]);
  const refused = await inJob(CI, 'apply playbook.yaml --read-eventlog old.jsonl');
  expect(refused).toMatchObject({ code: 5, codes: ['LOG_NOT_NAMED'] });
});

test("a dry run is not refused, and exec and NoETL's playbooks only warn", async () => {
  const { cloud, inJob } = await openJob([topic('orders', { dry_run: true })]);
  expect(await inJob()).toEqual({ code: 2, codes: [] });
  cloud.declare([topic('mails', { dry_run: false })], { stack: 'dev' });
  const executed = await cloud.run(['exec', 'playbook.yaml'], CI);
  expect([executed.code, executed.stderr]).toEqual([0, expect.stringContaining('LOG_NOT_KEPT')]);
  cloud.declare([topic('orders')]);
  cloud.switchToNoetl();
  expect(await inJob()).toMatchObject({ code: 0, codes: ['LOG_NOT_KEPT'] });
});

test('the library refuses it too', async () => {
  const { cloud } = await openJob();
  const infra = await openInstance(fakeHost({ home: cloud.folder, env: cloud.env(CI) }), { cwd: cloud.folder });
  const { digest } = await infra.plan({ playbooks: ['playbook.yaml'] });
  await expect(infra.apply({ confirm: digest })).rejects.toMatchObject({ exitCode: 5 });
  await infra.close();
  expect(cloud.writes).toEqual([]);
});
