import { expect, test } from 'vitest';
import { project, run } from '../../../support/scenes/terraform.ts';

const ACCOUNT = { project, account_id: 'builder' };
const GRANT = { project, role: 'roles/viewer', member: 'user:ann@acme.example' };

function block(module: string, address: string, ...instances: object[]) {
  const [name, type, mode = 'managed'] = address.split('.').toReversed();
  return {
    module,
    mode,
    type,
    name,
    instances: instances.map((attributes, index) => ({
      attributes,
      ...(instances.length > 1 && { index_key: index }),
    })),
  };
}

const stateOf = (resources: object[]) => JSON.stringify({ version: 4, resources });

async function handOver(...resources: object[]) {
  const { stdout } = await run(stateOf(resources), '--format', 'json');
  const { removed, unmanaged, held } = JSON.parse(stdout);
  return { from: removed.match(/(?<=from = ).*/g), unmanaged, held };
}

const WITH_KEY = [
  block('module.accounts', 'google_service_account.main', ACCOUNT),
  block('module.accounts', 'google_service_account_key.main', { private_key: 'canary-key' }),
  block('module.accounts.module.inner', 'random_password.main', { result: 'canary-password' }),
  block('module.accounts', 'data.google_project.this', { project_id: project }),
];

test('a module call leaves whole, and what has no step is named', async () => {
  expect(await handOver(...WITH_KEY)).toMatchObject({
    from: ['module.accounts'],
    unmanaged: [
      { address: 'module.accounts.google_service_account_key.main', standing: 'left_out' },
      { address: 'module.accounts.module.inner.random_password.main', standing: 'left_out' },
    ],
  });
});

test('the playbook and the notes name it too', async () => {
  const { stdout, stderr } = await run(stateOf(WITH_KEY));
  expect(stdout).toMatch(
    /nobody manages these resources.*\n.*\n# {3}module.accounts.google_service_account_key.main\n/,
  );
  expect(stderr).toContain('After the hand-over, nobody manages module.accounts.google_service_account_key.main.');
});

test('a module without a step that acts stays in Terraform, as do the other blocks of the root module', async () => {
  const result = await handOver(
    block('', 'google_service_account.main', ACCOUNT),
    block('', 'random_id.suffix', {}),
    block('module.keys', 'google_service_account_key.main', {}),
  );
  expect(result).toMatchObject({ from: ['google_service_account.main'], unmanaged: [] });
});

test('all instances of a call leave by one block', async () => {
  const result = await handOver(
    block('module.team["a.b"].module.iam', 'google_project_iam_member.one', GRANT),
    block('module.team["c"]', 'time_sleep.wait', {}),
  );
  expect(result).toMatchObject({ from: ['module.team'], unmanaged: [{ address: 'module.team["c"].time_sleep.wait' }] });
});

test('in a module, a held instance holds no other one, and is named', async () => {
  const topic = (name: string, more = {}) => ({ project, name, ...more });
  const address = 'module.bus.google_pubsub_topic.all[1]';
  expect(
    await handOver(block('module.bus', 'google_pubsub_topic.all', topic('orders'), topic('mail', { novel: 1 }))),
  ).toMatchObject({
    from: ['module.bus'],
    held: [{ address }],
    unmanaged: [{ address, standing: 'held' }],
  });
});
