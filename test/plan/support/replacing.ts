import type { Cloud } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';

export const TOPIC = `${PROJECT}/topics/audit`;
export const ROLE = 'roles/pubsub.publisher';
export const [OURS, THEIRS] = ['group:sec@acme.example', 'user:eve@acme.example'];
export const REFUSE = {
  kind: 'respond',
  status: 400,
  body: { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } },
} as const;
export const REPLACE = ['--replace', 'it'];

export const topic = (tool = {}) => google('it', 'pubsub.topics.ensure', { name: TOPIC }, tool);
export const zone = (dnsName?: string, tool = {}) =>
  google('it', 'dns.managedZones.ensure', { project: 'acme-logs', name: 'acme', ...(dnsName && { dnsName }) }, tool);

export async function given(...steps: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, steps);
  cloud.resetRequests();
  return cloud;
}

export const methodsOf = (cloud: Cloud) => cloud.writes.map((write) => write.split(' ')[0]);
