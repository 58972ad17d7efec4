import { expect } from 'vitest';
import type { Principal } from '../../../../../src/emulator/google/options.ts';
import type { GoogleEmulatorOptions } from '../../../../../src/emulator/google/server.ts';
import { ACCOUNT, type Cloud, expectExit, ORG, openCloudInside, TOKEN } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';

export const ME = 'user:me@acme.example';
export const PROJECT = 'projects/acme-web';
export const ADMIN = { INFRA_TEST_TOKEN: 'someone-else' };

const SERVICES = ['pubsub', 'run', 'compute', 'secretmanager', 'bigquery', 'monitoring'];

const UNPAID_APIS = ['compute', 'dns', 'run'].map((name) => `${name}.googleapis.com`);

/** For `openAs`: a project without a billing account, directly in the organisation. */
export const UNPAID = { projects: [{ projectId: 'acme-web', parent: ORG, services: UNPAID_APIS }] };

export const topic = (step: string, input = {}, tool = {}) =>
  google(step, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${step}`, ...input }, tool);

/** A folder with a paid project, and a caller who may do everything unless `me` says otherwise. */
export function openAs(me: Partial<Principal> = {}, seed: GoogleEmulatorOptions['seed'] = {}): Promise<Cloud> {
  const services = SERVICES.map((name) => `${name}.googleapis.com`);
  return openCloudInside({
    // A validation's operation is never polled.
    operationPolls: 0,
    knobs: { strictResources: true },
    tokens: {
      [TOKEN]: { name: ME, permissions: '*', ...me },
      'someone-else': { name: 'user:admin@acme.example', permissions: '*' },
    },
    seed: {
      folders: [{ id: '10', displayName: 'media', parent: ORG }],
      projects: [{ projectId: 'acme-web', parent: 'folders/10', billingAccountName: ACCOUNT, services }],
      ...seed,
    },
  });
}

/** Applies the steps as an administrator. */
export async function applyAsAdmin(cloud: Cloud, steps: readonly Step[], defaults = {}): Promise<void> {
  cloud.declare(steps, defaults);
  const { digest } = JSON.parse((await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], ADMIN)).stdout);
  expectExit(await cloud.run(['apply', '--confirm', digest], ADMIN), 0);
}

/** Plans with `--preflight`, and checks that the cloud is as before. */
export async function preflight(cloud: Cloud, steps: readonly Step[], ...flags: readonly string[]) {
  cloud.declare(steps);
  const before = cloud.state;
  cloud.resetRequests();
  const planned = await cloud.plan('--preflight', ...flags);
  expect(cloud.state).toEqual(before);
  const { steps: shown } = planned.plan;
  const reasons = shown.flatMap(({ diagnostics }) => diagnostics.filter(({ code }) => code.startsWith('PREFLIGHT')));
  return {
    ...planned,
    answers: Object.fromEntries(shown.map((step) => [step.address, step.preflight?.answer ?? null])),
    first: shown[0]?.preflight,
    reasons: reasons.map(({ detail }) => detail),
    hints: reasons.map(({ hint }) => hint),
  };
}

export function refuse(cloud: Cloud, path: string, status: number, message: string): void {
  cloud.emulator.addFault({ path, action: { kind: 'respond', status, body: { error: { code: status, message } } } });
}

export function questionsOf(cloud: Cloud): readonly string[] {
  return cloud.requests.filter((request) => /test(Iam)?Permissions$/.test(request)).sort();
}
