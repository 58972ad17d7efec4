export const PROJECT = 'acme-team';
export const BUCKET = 'acme-log';
const ORGANIZATION = '123456789012';
export const SEED = {
  organizations: [{ id: ORGANIZATION, displayName: 'example.com' }],
  projects: [{ projectId: PROJECT, parent: `organizations/${ORGANIZATION}` }],
};

export async function createBucket(origin: string): Promise<void> {
  const request = { method: 'POST', headers: { authorization: 'Bearer test' }, body: JSON.stringify({ name: BUCKET }) };
  const answer = await fetch(`${origin}/storage/v1/b?project=${PROJECT}`, request);
  if (!answer.ok) throw new Error(await answer.text());
}

export function topic(name: string) {
  const input = { name: `projects/${PROJECT}/topics/${name}` };
  return { step: name, tool: { kind: 'provider', action: 'google.pubsub.topics.ensure', input } };
}

export function playbookOf(endpoint: string, stack: string, workflow: readonly object[]): string {
  const defaults = { stack, endpoint, reconcile: 'enforce', auth: { type: 'bearer', token_env: 'INFRA_TEAM_TOKEN' } };
  return JSON.stringify({ apiVersion: 'infra/v1', kind: 'Playbook', metadata: { name: stack }, defaults, workflow });
}
