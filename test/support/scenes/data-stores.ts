import { expect } from 'vitest';
import type { Cloud } from '../cloud/google.ts';
import { google, type Step } from '../cloud/playbooks.ts';
import { PROJECT } from '../cloud/resources.ts';

export const SQL = `${PROJECT}/instances/main`;
export const FREE = { protect: false };
export const GUARDED = { settings: { deletionProtectionEnabled: true } };
export const instance = (tool = {}, fields = {}) =>
  google('main', 'sqladmin.instances.ensure', { name: SQL, ...fields }, tool);
export const database = (tool = {}) =>
  google('orders', 'sqladmin.instances.databases.ensure', { name: `${SQL}/databases/orders` }, tool);
export const user = (tool = {}) =>
  google(
    'app',
    'sqladmin.instances.users.ensure',
    { name: `${SQL}/users/app`, password: "{{ 'correct-horse-9' | secret }}" },
    tool,
  );
export const topic = (id: string, ...depends_on: string[]) =>
  google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` }, {}, { depends_on });
export const grant = (resource: string, step = 'ann') =>
  google(step, 'iam.bindings.ensure', { resource, role: 'roles/viewer', member: `user:${step}@acme.example` });

/** Plans and confirms. `deleted` has the last word of each DELETE's path, in order. */
export async function remove(cloud: Cloud, how: 'destroy' | 'prune', ...staying: Step[]) {
  if (how === 'prune') cloud.declare([topic('other'), ...staying]);
  const flags = ['playbook.yaml', ...(how === 'prune' ? ['--prune'] : []), '--format', 'json'];
  const { stdout } = await cloud.run([how === 'prune' ? 'plan' : how, ...flags]);
  cloud.resetRequests();
  const { code } = await cloud.run([how === 'prune' ? 'apply' : how, ...flags, '--confirm', JSON.parse(stdout).digest]);
  const deleted = cloud.writes.filter((one) => one.startsWith('DELETE')).map((one) => one.split('/').at(-1));
  return { code, deleted, stdout };
}

export async function byHand(cloud: Cloud, method: string, name: string, body: object): Promise<void> {
  const headers = {
    authorization: 'Bearer other',
    'content-type': 'application/json',
    'x-forwarded-host': 'sqladmin.googleapis.com',
  };
  const answer = await fetch(`${cloud.emulator.url}/v1/${name}`, { method, headers, body: JSON.stringify(body) });
  expect(answer.status).toBe(200);
  await cloud.finishOperation(await answer.text(), 'other');
}

export const BOTH = ['destroy', 'prune'] as const;
