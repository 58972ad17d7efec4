import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject } from '../../support/cloud/resources.ts';

const topic = (id: string) => [google(id, 'pubsub.topics.ensure', { name: `projects/acme-logs/topics/${id}` })];
const USING = 'using playbook.yaml of the current folder';

test('a bare plan names the only playbook of its folder', async () => {
  const cloud = await openProject();
  cloud.declare(topic('orders'), {}, 'shop.yaml');
  cloud.writeText('values.yaml', '');
  expect(await cloud.run(['plan', '--no-prune', '--emulator'])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('infra plan shop.yaml --no-prune --emulator'),
  });
  expect((await cloud.run(['plan', '--set', 'a=1'])).stderr).toContain('add shop.yaml to the command');
  cloud.declare(topic('orders'), {}, 'other.yaml');
  expect((await cloud.run(['plan'])).stderr).not.toContain('shop.yaml');
});

test('plan, validate and apply take playbook.yaml and say so, unless there is an infra.yaml', async () => {
  const cloud = await openProject();
  cloud.declare(topic('orders'));
  for (const verb of ['plan', 'validate'])
    expect(await cloud.run([verb])).toMatchObject({ code: 0, stderr: expect.stringContaining(USING) });
  expect((await cloud.run(['apply'])).stderr).toMatch(/using playbook.yaml.*run infra plan playbook.yaml/s);
  expect((await cloud.run(['destroy'])).code).toBe(3);
  cloud.writeText('infra.yaml', 'stack: dev');
  expect(await cloud.run(['plan'])).toMatchObject({ code: 3, stderr: expect.not.stringContaining(USING) });
});

test('a digest alone still means its stored plan', async () => {
  const cloud = await openProject();
  cloud.declare(topic('orders'));
  cloud.declare(topic('mail'), {}, 'other.yaml');
  const applied = await cloud.run(['apply', '--confirm', await cloud.digestOf('plan other.yaml')]);
  expect(applied).toMatchObject({ code: 0, stdout: expect.stringContaining('topics/mail') });
  expect(applied.stderr).not.toContain(USING);
});

test("apply answers a plan's file with the way to confirm it", async () => {
  const cloud = await openProject();
  cloud.declare(topic('orders'));
  await cloud.run(['plan', '--out', 'json=plan.json']);
  const { code, stderr } = await cloud.run(['apply', 'plan.json']);
  expect(code).toBe(5);
  expect(stderr).toMatch(/plan.json is a report.*infra apply --confirm <digest>/s);
});
