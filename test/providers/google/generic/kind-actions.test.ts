import { expect, test } from 'vitest';
import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import { actionNamed } from '../../../../src/providers/google/actions.ts';
import { ok, refusal, scripted, TOPIC, topicDeclaration } from '../support/scripted.ts';

const action = (name: string) => actionNamed(`google.${name}`)?.action;
const INSTANCE = 'projects/acme-logs/instances/main';

test('a kind has the verbs that its API allows, and a delete for all that a stack can own', () => {
  const kindsOf = (kind: string) =>
    ['ensure', 'delete', 'describe', 'list'].map((verb) => action(`${kind}.${verb}`)?.kind);
  expect(kindsOf('pubsub.topics')).toEqual(['ensure', 'delete', 'read', 'read']);
  expect(kindsOf('cloudkms.keyRings')).toEqual(['ensure', 'delete', 'read', 'read']);
  expect(kindsOf('compute.machineTypes')).toEqual([undefined, undefined, 'read', 'read']);
});

test('defaults may fill in writable fields, and only the place of a list', () => {
  const keysOf = (verb: string) => action(`pubsub.topics.${verb}`)?.input.map(({ key }) => key);
  expect(keysOf('ensure')).toEqual(expect.arrayContaining(['name', 'labels']));
  expect(keysOf('ensure')).not.toContain('state');
  expect(keysOf('list')).toContain('parent');
  expect(keysOf('list')).not.toContain('labels');
});

test('the name is the identity, labels are merged, and other fields can change', () => {
  const { fields } = topicDeclaration({ labels: { a: 'b' }, messageRetentionDuration: '600s' });
  expect(fields).toEqual({ name: 'identity', labels: 'merged', messageRetentionDuration: 'mutable' });
});

test.each([
  ['pubsub.topics', TOPIC, TOPIC],
  ['compute.networks', 'projects/acme-logs/global/networks/main', 'main'],
  ['secretmanager.secrets', 'projects/acme-logs/secrets/key', undefined],
])('the name that Google will return is known only if it has no project number: %s', (kind, name, returned) => {
  const result = action(`${kind}.ensure`)?.declaredResults?.find(({ path }) => path === 'resource.name');
  expect(result).toBeDefined();
  expect(result?.read?.({ name }, () => ({}))).toBe(returned);
});

test('describe and list hide secret fields', async () => {
  const user = (password: string) => ({ name: 'app', password });
  const { reads } = scripted(({ path }) =>
    ok(path.endsWith('/users') ? { items: [user('hunter2')] } : user('hunter2')),
  );
  const read = (verb: string, desired = {}) => action(`sqladmin.instances.users.${verb}`)?.read?.(desired, reads);
  expect(await read('describe', { name: `${INSTANCE}/users/app` })).toEqual({ kind: 'ok', value: user(REDACTED) });
  expect(await read('list', { parent: INSTANCE })).toEqual({ kind: 'ok', value: { items: [user(REDACTED)] } });
});

test('describe fails for a missing resource', async () => {
  const answer = await action('pubsub.topics.describe')?.read?.({ name: TOPIC }, scripted([refusal(404)]).reads);
  expect(answer).toMatchObject({ kind: 'failed', status: 404, why: { code: 'NOT_FOUND' } });
});
