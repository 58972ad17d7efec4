import { setTimeout as pause } from 'node:timers/promises';
import { expect } from 'vitest';
import type { FieldMemory } from '../../../src/core/log/facts.ts';
import { sha256Hex } from '../../../src/core/values/value.ts';
import type { GoogleEmulatorOptions } from '../../../src/emulator/google/server.ts';
import { type Cloud, ORG, openCloudInside, TOKEN } from '../cloud/google.ts';
import { google, type Step } from '../cloud/playbooks.ts';
import { applySteps } from '../cloud/resources.ts';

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
  google('files', 'storage.buckets.ensure', {
    name: 'acme-files',
    project: 'acme-shop',
    location: 'US',
    labels: { team: 'web' },
  }),
  google('key', 'secretmanager.secrets.ensure', { name: `${SHOP}/secrets/key`, replication: { automatic: {} } }),
];

/** The stack `prod` on a cloud where `ann` and `bob` can act too. */
export async function openShop(steps: readonly Step[] = STEPS): Promise<Cloud> {
  const tokens: GoogleEmulatorOptions['tokens'] = {
    [TOKEN]: { name: 'user:ci@acme.example', permissions: '*' },
    ann: { name: 'user:ann@acme.example', permissions: '*' },
    'someone-else': { name: 'user:someone@acme.example', permissions: '*' },
    terraform: { name: 'user:terraform@acme.example', permissions: '*' },
    bob: { name: 'user:bob@acme.example', permissions: '*' },
  };
  const projects = [{ projectId: 'acme-shop', number: '4200', parent: ORG }];
  const cloud = await openCloudInside({ tokens, seed: { projects } });
  await applySteps(cloud, steps);
  return cloud;
}

/** A call past `infra`, from a browser unless the person is `terraform`: `byHand(cloud, 'ann', 'DELETE storage storage/v1/b/x')`. */
export async function byHand(cloud: Cloud, person: string, call: string, body: object = {}): Promise<void> {
  const [method = '', service, path] = call.split(' ');
  // Times are compared in milliseconds.
  await pause(2);
  const headers = {
    authorization: `Bearer ${person}`,
    'user-agent': person === 'terraform' ? 'Terraform/1.11.4' : BROWSER,
    'x-forwarded-host': `${service}.googleapis.com`,
  };
  const answer = await fetch(`${cloud.emulator.url}/${path}`, { method, headers, body: JSON.stringify(body) });
  const text = await answer.text();
  expect(answer.status, text).toBe(200);
  await cloud.finishOperation(text, person);
}

/** Replaces the project's whole policy. */
export function setOwners(cloud: Cloud, ...members: readonly string[]): Promise<void> {
  const policy = { bindings: [{ role: 'roles/owner', members }] };
  return byHand(cloud, 'ann', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy });
}

export const MACHINE = `${SHOP}/zones/us-east1-b/instances/vm`;

export function machine(more: object = {}): Step {
  return google('vm', 'compute.instances.ensure', {
    name: MACHINE,
    machineType: 'zones/us-east1-b/machineTypes/e2-small',
    disks: [{ boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } }],
    networkInterfaces: [{ network: 'global/networks/default' }],
    ...more,
  });
}

export function setMetadata(cloud: Cloud, values: Record<string, string>, person = 'ann'): Promise<void> {
  const items = Object.entries(values).map(([key, value]) => ({ key, value }));
  return byHand(cloud, person, `PATCH compute compute/v1/${MACHINE}`, { metadata: { items } });
}

/** Writes the log again with only its facts, and each one's memory as an earlier release would have left it. */
export function rewriteMemory(cloud: Cloud, rewrite: (memory: FieldMemory) => FieldMemory): void {
  const rows = cloud
    .readText('.infra/eventlog.jsonl')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const facts = rows
    .filter(({ type }) => type === 'provider.fact')
    .map(({ prev: _prev, hash: _hash, ...row }, at) => ({
      ...row,
      global_sequence: at + 1,
      provider_fact: { ...row.provider_fact, memory: rewrite(row.provider_fact.memory ?? {}) },
    }));
  let prev = rows[0].prev;
  const lines = facts.map((row) => {
    const unsealed = JSON.stringify({ ...row, prev });
    prev = sha256Hex(unsealed);
    return `${unsealed.slice(0, -1)},"hash":"${prev}"}\n`;
  });
  cloud.writeText('.infra/eventlog.jsonl', lines.join(''));
}

export async function adopt(cloud: Cloud, flags = '') {
  const reviewed = await cloud.report(`adopt playbook.yaml ${flags}`.trim());
  expect((await cloud.report(`adopt playbook.yaml --confirm ${reviewed.digest} ${flags}`.trim())).code).toBe(0);
  return reviewed;
}

export function sent(cloud: Cloud, ending: string): number {
  return cloud.emulator.requests.filter(({ path }) => path.endsWith(ending)).length;
}

/** Plans and applies with `--revert`, and returns the plan. */
export async function revert(cloud: Pick<Cloud, 'report'>, flags = '') {
  const planned = await cloud.report(`plan playbook.yaml --revert ${flags}`.trim());
  const applied = await cloud.report(`apply playbook.yaml --revert --confirm ${planned.digest} ${flags}`.trim());
  expect(applied.code, JSON.stringify(applied)).toBe(0);
  return planned;
}

/** The paths of the undeclared fields that `drift` reports, sorted. */
export async function unmanagedPaths(cloud: Pick<Cloud, 'report'>): Promise<readonly string[]> {
  const { resources } = await cloud.report('drift playbook.yaml');
  const fields = resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields);
  return fields.map(({ path }: { path: string }) => path).toSorted();
}
