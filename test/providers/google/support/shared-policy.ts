import { ORG } from '../../../support/cloud/google.ts';

export const CONDITION = {
  title: 'office hours',
  description: 'kept as it is',
  expression: 'request.time.getHours("Europe/Berlin") < 18',
};
/** Someone else's part of a policy: no run may touch it. */
export const THEIRS = {
  bindings: [
    { role: 'roles/owner', members: ['user:Founder@Example.com', 'deleted:user:gone@example.com?uid=123456789'] },
    { role: 'roles/browser', members: ['user:night@example.com'], condition: CONDITION },
    { role: 'roles/browser', members: ['user:day@example.com', 'user:Night@example.com'] },
  ],
  auditConfigs: [
    { service: 'allServices', auditLogConfigs: [{ logType: 'ADMIN_READ', exemptedMembers: ['user:a@example.com'] }] },
  ],
};
export const SEED = { policies: [{ resource: ORG, policy: THEIRS }] };

export function sentPolicy(requests: readonly { readonly path: string; readonly body: unknown }[]) {
  const sent = requests.find(({ path }) => path.endsWith(':setIamPolicy'))?.body;
  return sent as { policy: { version: number; etag: string; bindings: unknown[] }; updateMask?: string };
}
