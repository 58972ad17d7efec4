import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { topic, write } from '../../support/scenes/shop-topics.ts';

test('a printed command repeats a harmless --set beside a written secret, and no secret one', async () => {
  const cloud = await openProject();
  const secret = `${PROJECT}/secrets/key`;
  cloud.write({
    defaults: { stack: 'shop' },
    steps: [
      google('key', 'secretmanager.secrets.ensure', {
        name: secret,
        replication: { automatic: {} },
        labels: { tag: '{{ workload.tag }}' },
      }),
      google('value', 'secretmanager.secrets.versions.ensure', { secret, data: '{{ workload.word }}' }),
    ],
  });
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--set', 'tag=v2', '--set', 'word=open-sesame']);
  expect(stdout).toContain('--set tag=v2 --set word=... ');
  expect(stdout).not.toContain('open-sesame');
});

test.each([
  ['another secret is written out', 'written-out'],
  ['no other secret is written out', '{{ workload.word }}'],
])('a printed command hides a --set that only a skipped step uses as a secret, if %s', async (_, other) => {
  const cloud = await openProject();
  const user = (name: string, password: string) => ({
    ...google(name, 'sqladmin.instances.users.ensure', { name: `${PROJECT}/instances/db/users/${name}`, password }),
    when: '{{ workload.users }}',
  });
  const steps = [topic('orders', [], { tag: '{{ workload.tag }}' }), user('app', '{{ workload.word }}')];
  write(cloud, ...steps, user('admin', other));
  const sets = ['users=false', 'tag=v2', 'word=open-sesame'].flatMap((set) => ['--set', set]);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', ...sets]);
  expect(stdout).toContain('--set users=false --set tag=v2 --set word=... ');
});
