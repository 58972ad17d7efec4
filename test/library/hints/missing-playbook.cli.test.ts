import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject } from '../../support/cloud/resources.ts';

test('a bare plan names the only playbook of its folder', async () => {
  const cloud = await openProject();
  const steps = [google('topic', 'pubsub.topics.ensure', { name: 'projects/acme-logs/topics/orders' })];
  cloud.declare(steps);
  cloud.writeText('values.yaml', '');
  expect(await cloud.run(['plan', '--no-prune', '--emulator'])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('infra plan playbook.yaml --no-prune --emulator'),
  });
  expect((await cloud.run(['plan', '--set', 'a=1'])).stderr).toContain('add playbook.yaml to the command');
  cloud.declare(steps, {}, 'other.yaml');
  expect((await cloud.run(['plan'])).stderr).not.toContain('playbook.yaml');
});
