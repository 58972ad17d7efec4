import { expect, test } from 'vitest';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { loadOnGoogle } from '../../support/load-on-google.ts';

const user = (password: string) =>
  google('it', 'sqladmin.instances.users.ensure', { name: 'projects/acme-shop/instances/db/users/app', password });
const topic = (labels: object) =>
  google('topic', 'pubsub.topics.ensure', { name: 'projects/acme-shop/topics/orders', labels });
const secret = (text: string) => `{{ '${text}' | secret }}`;

test('a secret leaves the input, and travels beside it', async () => {
  const step = (await loadOnGoogle([user(secret('made-up-word'))])).playbook?.steps[0];
  expect(step?.input['password']).toBe(REDACTED);
  expect(step?.secrets?.get('password')?.reveal()).toBe('made-up-word');
});

test("the secrets' order does not follow the playbook's keys", async () => {
  const { playbook } = await loadOnGoogle([topic({ b: secret('made-up-one'), a: secret('made-up-two') })]);
  expect([...(playbook?.steps[0]?.secrets?.keys() ?? [])]).toEqual(['labels.a', 'labels.b']);
});

test("a result in a secret's place is a secret", async () => {
  const reader = { ...topic({ password: '{{ steps.topic.resource.labels.word }}' }), step: 'reader' };
  const { playbook } = await loadOnGoogle([topic({}), reader]);
  expect(playbook?.steps[1]?.secrets?.get('labels.password')?.sources).toEqual(['steps.topic.resource.labels.word']);
});

test("the mark is never sent in a secret's place, and is an ordinary string elsewhere", async () => {
  const { playbook } = await loadOnGoogle([user(REDACTED), topic({ note: REDACTED })]);
  expect(playbook?.steps[0]).not.toHaveProperty('secrets');
  expect(playbook?.steps[1]?.secrets?.get('labels.note')?.isLookAlike).toBe(true);
});

test('an input that takes no secret refuses one', async () => {
  const input = { parent: 'organizations/1', display_name: secret('made-up-word') };
  const { diagnostics } = await loadOnGoogle([google('it', 'cloudresourcemanager.folders.ensure', input)]);
  expect(diagnostics).toMatchObject([{ code: 'SECRET_MISPLACED' }]);
});
