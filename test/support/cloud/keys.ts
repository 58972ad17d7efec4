import { expect } from 'vitest';
import type { Cloud } from './google.ts';
import { google, type Step } from './playbooks.ts';
import { PROJECT } from './resources.ts';

export const EMAIL = 'partner@acme-logs.iam.gserviceaccount.com';
export const KEYS = `${PROJECT}/serviceAccounts/${EMAIL}/keys`;
const SECRET = `${PROJECT}/secrets/partner`;

export const account = google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'partner' });
export const secret = google('secret', 'secretmanager.secrets.ensure', {
  name: SECRET,
  replication: { automatic: {} },
});

export function key(revision: number, fields: object = { keyAlgorithm: 'KEY_ALG_RSA_2048' }): Step {
  const parent = `${PROJECT}/serviceAccounts/${EMAIL}`;
  return google('key', 'iam.serviceAccounts.keys.ensure', { parent, ...fields }, { revision });
}

export function version(data = '{{ steps.key.resource.privateKeyData }}', tool = {}): Step {
  return google('version', 'secretmanager.secrets.versions.ensure', { secret: SECRET, data }, tool);
}

export const storedKey = (revision: number) => [account, secret, key(revision), version()];

/** The ids of the account's keys, without Google's own. */
export function liveKeys({ state }: Cloud): readonly string[] {
  return Object.keys(state.resources).flatMap((name) => /\/keys\/(\w+)$/.exec(name)?.[1] ?? []);
}

/** The payloads of the secret's versions, oldest first. */
export function payloads({ state }: Cloud): readonly string[] {
  return Object.entries(state.resources)
    .filter(([name]) => name.endsWith('/payload'))
    .map(([, { data }]) => Buffer.from(String(data), 'base64').toString());
}

/** The id of the key whose file the newest version has. */
export function keyInSecret(cloud: Cloud): string {
  return JSON.parse(Buffer.from(payloads(cloud).at(-1) ?? '', 'base64').toString()).private_key_id;
}

/** The account has only the stored key and `others`, and nothing is left to do. */
export async function expectSettled(cloud: Cloud, others: readonly string[] = []): Promise<void> {
  expect([...liveKeys(cloud)].sort()).toEqual([keyInSecret(cloud), ...others].sort());
  const { plan } = await cloud.plan();
  expect(
    plan.steps.filter(
      ({ change, diagnostics }) => change !== 'none' || diagnostics.some(({ code }) => code === 'OPEN_INTENT'),
    ),
  ).toEqual([]);
}

export async function strangersKey(cloud: Cloud): Promise<string> {
  const made = await cloud.outOfBand('POST', `/v1/${KEYS}`, {}, 'iam');
  return String(Object(made).name).replace(/.*\//, '');
}
