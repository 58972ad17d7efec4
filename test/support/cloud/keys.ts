import { expect } from 'vitest';
import { type Cloud, stepAt } from './google.ts';
import { google, type Step } from './playbooks.ts';
import { applySteps, openProject, PROJECT } from './resources.ts';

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

export async function withStoredKey(): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, storedKey(1));
  return cloud;
}

export async function beforeRotation(): Promise<{ cloud: Cloud; old: string }> {
  const cloud = await withStoredKey();
  cloud.declare(storedKey(2));
  cloud.resetRequests();
  return { cloud, old: keyInSecret(cloud) };
}

export function refuse(cloud: Cloud, method: string, path: string, status: number, message = 'no'): void {
  const body = { error: { code: status, status: status === 403 ? 'PERMISSION_DENIED' : 'UNAVAILABLE', message } };
  cloud.emulator.addFault({ method, path, action: { kind: 'respond', status, body } });
}

export async function refusalOf(cloud: Cloud, address: string, ...flags: string[]) {
  const step = stepAt((await cloud.plan(...flags)).plan, address);
  expect(step.change).toBe('blocked');
  return step.diagnostics.find(({ severity }) => severity === 'error');
}
