import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { FakeForge, FORGE_TOKEN } from '../../../support/ci/forge.ts';
import { planAndApply, succeed } from '../../../support/ci/repository.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { runInfra } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { writesOf } from '../../../support/yandex-services/steps.ts';

let cwd = '';
beforeEach(() => {
  cwd = temporaryFolder();
});
const read = (path: string) => readFileSync(join(cwd, path), 'utf8');

test('a Yandex playbook has the same layout, is formatted, and applies on the emulator', async () => {
  const { written, placeholders } = JSON.parse(await succeed('init --provider yandex --format json', { cwd }));
  expect(written).toEqual(JSON.parse(await succeed('init --format json', { cwd: temporaryFolder() })).written);
  expect(placeholders).toEqual(['--folder-id']);
  for (const path of written.filter((one: string) => one.endsWith('.yaml')))
    expect(read(path)).not.toMatch(/__[a-zA-Z]+__|google|gs:\/\//);
  await succeed('fmt --check playbook.yaml infra.yaml', { cwd });
  await planAndApply('--all --emulator', { cwd });
  await succeed('plan --all --emulator --detailed-exitcode', { cwd });
});

test('a terminal is asked only for the folder, the stack and the pipeline', async () => {
  const answers = ['gitlab', 'none', 'acme-shop', FOLDER, 'Prod', 'live'];
  const { code, host } = await runInfra(['init', '--provider', 'yandex'], { cwd, tty: true, answers });
  expect([code, host.questions.length]).toEqual([0, answers.length]);
  expect(host.questions[2]).toMatch(/^Yandex Cloud folder id/);
  expect(read('envs/live.yaml')).toContain(`folder_id: ${FOLDER}`);
});

test.each([
  [`--project ${FOLDER}`, `infra init --provider yandex --folder-id ${FOLDER}`],
  [`--folder-id ${FOLDER} --ci gitlab`, "a merge request's subject has the name of its branch"],
  [`--folder-id ${FOLDER} --project acme-shop`, '--project is for Google Cloud'],
  [`--folder-id ${FOLDER} --provider google`, '--folder-id is for Yandex Cloud'],
  ['--provider yandex --branch trunk', '--branch is for a pipeline'],
  ['--provider yandex --ci github --location EU', '--location is for Google Cloud'],
  ['--ci github --subject repo:acme/shop', '--subject is for Yandex Cloud'],
  ['--provider yandex --subject repo:acme/shop', '--subject is for a pipeline'],
  ['--provider yandex --ci github --subject repo:acme/shop:pull_request', 'expected repo:OWNER@OWNER_ID/NAME@ID'],
  ['--provider yandex --ci github --subject repo:acme/*', 'expected repo:OWNER@OWNER_ID/NAME@ID'],
  ['--access --subject repo:acme/shop', 'not from --subject'],
  ['--provider yandex --ci github --previews', 'needs a folder and a log of its own'],
  ['--folder-id default', "expected a folder's id"],
  ['--provider yandex --stack Prod', 'lower-case'],
])('init %s is refused, and writes nothing', async (flags, words) => {
  const { code, stderr } = await runInfra(['init', ...flags.split(' ')], { cwd });
  expect([code, stderr.replace(/\s+/g, ' '), readdirSync(cwd)]).toEqual([3, expect.stringContaining(words), []]);
});

test.each([
  ['yandex', '--project acme-ci', 'Yandex'],
  ['google', '--provider yandex', 'Google'],
])(
  "beside a playbook for %s, with or without an infra.yaml, another cloud's pipeline is refused",
  async (cloud, flags, title) => {
    await succeed(`init --provider ${cloud}`, { cwd });
    for (const hasConfig of [true, false]) {
      if (!hasConfig) rmSync(join(cwd, 'infra.yaml'));
      const before = readdirSync(cwd);
      const { code, stderr } = await runInfra(`init --ci github ${flags}`.split(' '), { cwd });
      expect([code, readdirSync(cwd)]).toEqual([3, before]);
      expect(stderr.replace(/\s+/g, ' ')).toContain(`playbook.yaml is a playbook for ${title}`);
    }
  },
);

test('a comment about Yandex does not make a playbook one for Yandex', async () => {
  writeFileSync(join(cwd, 'app.yaml'), '# provider: yandex\nworkflow: []\n');
  await succeed('init', { cwd });
  expect(read('playbook.yaml')).toContain('google.pubsub');
});

test("init's next steps work, and a team's own jobs post a plan and find a stray, without a write", async () => {
  const cloud = await openYcCloudInside();
  for (const path of ['playbook.yaml', '.config']) rmSync(join(cloud.folder, path), { recursive: true });
  const { next_steps: nextSteps } = await cloud.json(`init --provider yandex --folder-id ${FOLDER}`);
  expectExit(await cloud.run(nextSteps[1].replace(/.*infra /, '').split(' ')), 0);
  const { digest } = await cloud.json('plan --stack prod');
  expectExit(await cloud.run(['apply', '--stack', 'prod', '--confirm', digest]), 0);
  await cloud.yc('vpc', 'network', 'create', '--name', 'stray');
  await cloud.yc('iam', 'service-account', 'update', '--name', 'worker-prod', '--labels', 'team=other');
  cloud.resetRequests();

  const forge = await new FakeForge('github').start();
  const pull = forge.open();
  for (const [line, event] of [
    ['ci plan --stack prod -- --prune', { name: 'pull_request', pull }],
    ['ci drift --stack prod -- --who', { name: 'schedule' }],
    ['ci orphans --all -- --unmanaged --who', { name: 'schedule' }],
  ] as const)
    expectExit(await cloud.run(line.split(' '), { ...forge.variables(event), GITHUB_TOKEN: FORGE_TOKEN }), 0);
  const about = (text: string) => ({ body: expect.stringContaining(text) });
  expect([pull.comments, forge.issues]).toMatchObject([[about('worker-prod')], [about('worker-prod'), about('stray')]]);
  expect(writesOf(cloud)).toEqual([]);
});
