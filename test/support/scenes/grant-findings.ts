import type { Cloud } from '../cloud/google.ts';
import { driftDocument } from '../cloud/ownership.ts';

export async function findings(cloud: Cloud, ...flags: readonly string[]) {
  const { code, document } = await driftDocument(cloud, 'playbook.yaml', ...flags);
  const grants = (document['grants'] ?? []) as readonly { role: string; member: string }[];
  return { code, leftOut: document['left_out'], grants: grants.map(({ role, member }) => `${role} ${member}`).sort() };
}
