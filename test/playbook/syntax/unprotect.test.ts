import { expect, it } from 'vitest';
import { error, load, playbook, projectStep } from '../support.ts';

const BUCKET = 'google:storage:buckets:b/acme-uploads';
const withKey = (value: string) => playbook(projectStep('{ project_id: p }'), '{}', `unprotect: ${value}\n`);

it('reads each entry with its place', async () => {
  const loaded = await load(withKey(`\n  - ${BUCKET}\n  - "yandex:storage:bucket:b1g/acme/shop/files"`));
  expect(loaded.diagnostics).toEqual([]);
  expect(loaded.playbook?.unprotect).toMatchObject([
    { urn: BUCKET, source: { line: 5, column: 5 } },
    { urn: 'yandex:storage:bucket:b1g/acme/shop/files', source: { line: 6 } },
  ]);
});

it.each(['', '[]'])('takes "%s", which is left when the last entry goes', async (value) => {
  const loaded = await load(withKey(value));
  expect(loaded.diagnostics).toEqual([]);
  expect(loaded.playbook).not.toHaveProperty('unprotect');
});

it.each([
  ['true', 'unprotect must be a list of URNs'],
  [BUCKET, 'unprotect must be a list of URNs'],
  ['"{{ workload.urns }}"', 'unprotect must be a list of URNs'],
  [`[{ urn: "${BUCKET}" }]`, 'An entry of unprotect must be a URN'],
  ['[uploads]', 'must be a URN: <cloud>:<service>:<type>:<name>'],
  ['[projects/acme/secrets/key]', 'must be a URN'],
  [`["${BUCKET} "]`, 'must be a URN'],
  ['["google:storage:buckets:b/acme-*"]', "can't be a pattern"],
  ['["*"]', "can't be a pattern"],
  ['["google:storage:buckets:b/acme-{{ infra.stack }}"]', "can't be a template"],
])('refuses %s', async (value, text) => {
  expect(await error(withKey(value))).toContain(text);
});
