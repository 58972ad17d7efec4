import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';

const NO_TOKEN = { INFRA_TEST_TOKEN: '' };
const topic = (name: string, verb = 'ensure') =>
  google(name, `pubsub.topics.${verb}`, { name: `${PROJECT}/topics/${name}` });

test('a plan that lacks its credential shows the offline plan, has one error, and exits 4', async () => {
  const cloud = await openProject();
  cloud.declare([topic('orders'), topic('mails')]);
  const { code, stdout, stderr } = await cloud.run(['plan', 'playbook.yaml'], NO_TOKEN);
  expect([code, (stdout + stderr).match(/error\[\w+\]/g)]).toEqual([4, ['error[AUTHENTICATION]']]);
  expect(stdout + stderr).toContain('INFRA_TEST_TOKEN');
  expect(stdout).toMatch(/mails.*orders|orders.*mails/s);
  expect(stdout).toContain('No digest');
});

test.each([
  ['a delete', 4, [topic('orders', 'delete')], {}, []],
  ['an adoption', 4, [topic('orders')], { reconcile: 'adopt' }, []],
  ['--detailed-exitcode', 4, [topic('orders')], {}, ['--detailed-exitcode']],
  ['--offline', 0, [topic('orders'), topic('old', 'delete')], {}, ['--offline']],
  ['--untrusted', 0, [topic('orders')], {}, ['--untrusted']],
  ['a dry run', 0, [topic('orders'), topic('old', 'delete')], { dry_run: true }, []],
  ['a report', 0, [topic('orders')], {}, ['--reconcile', 'report']],
  ['a read', 0, [topic('orders', 'describe')], {}, []],
  ['a step that declares no auth', 0, [topic('orders')], { auth: undefined }, []],
])('without the token, a plan with %s exits %i', async (_, code, steps, defaults, flags) => {
  const cloud = await openProject();
  cloud.declare(steps, defaults);
  const ended = await cloud.run(['plan', 'playbook.yaml', ...flags], NO_TOKEN);
  expect(ended.code, ended.stdout + ended.stderr).toBe(code);
});

test("a playbook in NoETL's syntax is planned without its credential", async () => {
  const cloud = await openProject();
  cloud.declare([topic('orders')]);
  cloud.switchToNoetl();
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml'], NO_TOKEN);
  expect([code, stdout]).toEqual([0, expect.stringContaining('No digest')]);
});

test('on Yandex Cloud, a missing yc is a missing credential', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway((text) => text.replace('noetl.io/v2', 'infra/v1'));
  const plan = (...flags: string[]) =>
    cloud.run(['plan', 'playbook.yaml', ...flags], { INFRA_YC: '', PATH: '/nonexistent' });
  expect(await plan()).toMatchObject({ code: 4, stdout: expect.stringContaining('There is no yc in PATH') });
  expect((await plan('--offline')).code).toBe(0);
});
