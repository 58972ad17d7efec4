import type { Cloud } from '../cloud/google.ts';
import { google, grant, type Step } from '../cloud/playbooks.ts';
import { PROJECT } from '../cloud/resources.ts';

export const ANN = 'user:ann@acme.example';
export const BO = 'user:bo@acme.example';
export const EVE = 'user:eve@elsewhere.example';
export const [BROWSER, EDITOR, OWNER] = ['roles/browser', 'roles/editor', 'roles/owner'] as const;
export const AGENT = 'serviceAccount:service-1001@gcp-sa-pubsub.iam.gserviceaccount.com';
export const LOOKALIKE = 'serviceAccount:service-123456@partner-lab.iam.gserviceaccount.com';

type Keys = Readonly<Record<string, unknown>>;
export type Binding = readonly [role: string, member: string, condition?: Keys];

export const urnOf = (role: string, member: string, resource = PROJECT) =>
  `google:iam:binding:${resource}/${role}/${member}`;

/** An authoritative step on the project. */
export function access(members: Keys, authoritative: string | null = 'roles', tool: Keys = {}, name = 'access'): Step {
  return grant(name, { project_id: 'acme-logs', authoritative, members }, tool);
}

export function one(name: string, role: string, member: string, tool: Keys = {}): Step {
  return grant(name, { project_id: 'acme-logs', role, member }, tool);
}

export function removal(role: string, member: string): Step {
  return google('out', 'cloudresourcemanager.projects.iam.remove_binding', { project_id: 'acme-logs', role, member });
}

const asBinding = ([role, member, condition]: Binding) => ({
  role,
  members: [member],
  ...(condition && { condition }),
});

/** Adds grants in the console. */
export async function byHand(cloud: Cloud, grants: readonly Binding[], resource = PROJECT): Promise<void> {
  const read = { options: { requestedPolicyVersion: 3 } };
  const policy = (await cloud.outOfBand('POST', `/v3/${resource}:getIamPolicy`, read)) as { bindings?: object[] };
  const bindings = [...(policy.bindings ?? []), ...grants.map(asBinding)];
  await cloud.outOfBand('POST', `/v3/${resource}:setIamPolicy`, { policy: { ...policy, bindings, version: 3 } });
}

/** Replaces the policy of a bucket in the console. */
export async function setBucketPolicy(cloud: Cloud, bucket: string, grants: readonly Binding[]): Promise<void> {
  await cloud.outOfBand('PUT', `/storage/v1/b/${bucket}/iam`, { bindings: grants.map(asBinding) }, 'storage');
}

/** Each live grant as `<role> <member>`. */
export function live(cloud: Cloud, resource = PROJECT): readonly string[] {
  return (cloud.policyOf(resource)?.bindings ?? [])
    .flatMap(({ role, members }) => members.map((member) => `${role} ${member}`))
    .sort();
}

interface Shown {
  readonly change: string;
  readonly held: string | null;
  readonly desired: unknown;
}

/** The plan's deletes as `<role> <member>`, with the reason of each that is held. */
export function removals({ plan }: { readonly plan: { readonly steps: readonly Shown[] } }): readonly string[] {
  return plan.steps
    .filter(({ change }) => change === 'delete')
    .map(({ desired, held }) => {
      const { role, member } = desired as Keys;
      return `${role} ${member}${held === null ? '' : ` (${held})`}`;
    })
    .sort();
}
