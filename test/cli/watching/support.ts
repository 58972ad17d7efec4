import { setTimeout as pause } from 'node:timers/promises';
import { expect } from 'vitest';
import type { GoogleEmulatorOptions } from '../../../src/emulator/google/server.ts';
import { type Cloud, ORG, openCloudInside, TOKEN } from '../../support/e2e/cloud.ts';
import { google, type Step } from '../../support/e2e/playbooks.ts';
import { applySteps } from '../../support/e2e/resources.ts';

export const SHOP = 'projects/acme-shop';
export const FIREWALL = `${SHOP}/global/firewalls/ssh`;
export const BROWSER = 'Mozilla/5.0 (X11; Linux x86_64)';

export const STEPS = [
  google('project', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-shop', parent: ORG }),
  google('ssh', 'compute.firewalls.ensure', {
    name: FIREWALL,
    allowed: [{ IPProtocol: 'tcp' }],
    sourceRanges: ['10.0.0.0/8'],
  }),
  google('files', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop', labels: { team: 'web' } }),
  google('key', 'secretmanager.secrets.ensure', { name: `${SHOP}/secrets/key`, replication: { automatic: {} } }),
];

/** The stack `prod` on a cloud where `ann` and `bob` can act too. */
export async function openShop(steps: readonly Step[] = STEPS): Promise<Cloud> {
  const tokens: GoogleEmulatorOptions['tokens'] = {
    [TOKEN]: { name: 'user:ci@acme.example', permissions: '*' },
    ann: { name: 'user:ann@acme.example', permissions: '*' },
    bob: { name: 'user:bob@acme.example', permissions: '*' },
  };
  const projects = [{ projectId: 'acme-shop', number: '4200', parent: ORG }];
  const cloud = await openCloudInside({ tokens, seed: { projects } });
  await applySteps(cloud, steps);
  return cloud;
}

/** A call past `infra`, from a browser: `byHand(cloud, 'ann', 'DELETE storage storage/v1/b/x')`. */
export async function byHand(cloud: Cloud, person: string, call: string, body: object = {}): Promise<void> {
  const [method = '', service, path] = call.split(' ');
  // Times are compared in milliseconds.
  await pause(2);
  const headers = {
    authorization: `Bearer ${person}`,
    'user-agent': BROWSER,
    'x-forwarded-host': `${service}.googleapis.com`,
  };
  const answer = await fetch(`${cloud.emulator.url}/${path}`, { method, headers, body: JSON.stringify(body) });
  expect(answer.status, await answer.text()).toBe(200);
}

export async function report(cloud: Cloud, line: string) {
  cloud.resetRequests();
  const { code, stdout } = await cloud.run([...line.split(' '), '--format', 'json']);
  return { code, ...JSON.parse(stdout) };
}

export function sent(cloud: Cloud, ending: string): number {
  return cloud.emulator.requests.filter(({ path }) => path.endsWith(ending)).length;
}
