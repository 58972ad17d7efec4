import { expect, test } from 'vitest';
import { isPublicSet, spelledSecret } from '../../../src/playbook/files/written-out-secrets.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { loadOnGoogle } from '../../support/load-on-google.ts';

const TOKENS = new Set(['made-up-token-of-a-run']);

async function playbookWith(labels: object, beside = {}) {
  const step = google('it', 'pubsub.topics.ensure', { name: 'projects/acme-shop/topics/orders', labels }, {}, beside);
  const { playbook } = await loadOnGoogle([step]);
  return playbook ?? expect.unreachable();
}

test.each([
  ['a: 1\ndb_password: made-up-word', 2],
  ['a: 1\nb: 2\n# made-up-token-of-a-run', 3],
  ['password: "{{ env.WORD }}"', undefined],
  ['password: { type: string }', undefined],
  ['password_file: word.txt', undefined],
  ['secret: projects/acme-shop/secrets/db', undefined],
])('%j may spell out a secret in line %s', async (text, line) => {
  const source = { files: [{ path: 'p.yaml', text }], sets: [] };
  expect(spelledSecret(source, await playbookWith({}), TOKENS)?.line).toBe(line);
});

test('a --set is named by its key alone', async () => {
  const source = { files: [], sets: ['db.password=made-up-word'] };
  expect(spelledSecret(source, await playbookWith({}), TOKENS)).toEqual({ path: '--set db.password' });
});

test('a --set that a password reads is a secret if a step is skipped', async () => {
  const source = { files: [{ path: 'p.yaml', text: 'password: "{{ workload.word }}"' }], sets: ['word=made-up'] };
  expect(spelledSecret(source, await playbookWith({}, { when: false }), TOKENS)).toEqual({ path: '--set word' });
});

test.each([
  ['note=any', {}, true],
  ['password=any', {}, false],
  ['note=made-up-token-of-a-run', {}, false],
  ['team=shop', { team: 'shop', word: "{{ 'made-up-word' | secret }}" }, true],
  ['note=any', { team: 'shop', word: "{{ 'made-up-word' | secret }}" }, false],
  ['team=shop', { team: 'shop', word: "{{ 'made-up-shop' | secret }}" }, false],
])('a command may repeat --set %s beside the labels %j: %s', async (set, labels, isPublic) => {
  expect(isPublicSet(set, await playbookWith(labels), TOKENS)).toBe(isPublic);
});
