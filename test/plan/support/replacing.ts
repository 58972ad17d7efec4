import { expect } from 'vitest';
import { type Cloud, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';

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

export const methodsOf = (cloud: Cloud) => cloud.writes.map((write) => write.split(' ')[0]);

export async function expectBlocked(cloud: Cloud, code: string, words: string): Promise<void> {
  const step = stepAt((await cloud.plan(...REPLACE)).plan, 'it');
  expect(step).toMatchObject({ change: 'blocked', would_call: [] });
  expect(step.diagnostics).toContainEqual(expect.objectContaining({ code, detail: expect.stringContaining(words) }));
}
