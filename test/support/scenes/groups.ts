import { type Cloud, ORG, openCloudInside, type Planned } from '../cloud/google.ts';
import { google, grant, type Step } from '../cloud/playbooks.ts';

const CUSTOMER = 'customers/C01234567';
export const at = (name: string) => `${name}@acme.example`;

export const group = (name: string, input = {}, keys = {}) =>
  google(
    name,
    'cloudidentity.groups.ensure',
    {
      parent: CUSTOMER,
      displayName: name,
      groupKey: { id: at(name) },
      labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
      ...input,
    },
    keys,
  );

export const member = (who: string, groupStep: string, input = {}, keys = {}) =>
  google(
    `${who}_in_${groupStep}`,
    'cloudidentity.groups.memberships.ensure',
    { parent: `{{ steps.${groupStep}.resource.name }}`, preferredMemberKey: { id: at(who) }, ...input },
    keys,
  );

export const browser = (step: string, principal: string) =>
  grant(step, { organization: ORG, role: 'roles/browser', member: principal });

export async function openGroups(steps: readonly Step[], defaults = {}): Promise<Cloud> {
  const cloud = await openCloudInside();
  cloud.declare(steps, defaults);
  await cloud.applied();
  cloud.resetRequests();
  return cloud;
}

/** The steps that would do something, as `<change> <address>`. */
export function changes({ plan }: Pick<Planned, 'plan'>): readonly string[] {
  const busy = plan.steps.filter(({ change }) => !['none', 'read', 'skipped'].includes(change));
  return busy.map(
    ({ change, held, address }) => `${held === null ? change : 'held'} ${address.replace(/^google:.*\//, '')}`,
  );
}

export function dangerTexts({ stdout }: Planned): readonly string[] {
  const steps: { danger_details: { text: string }[] }[] = JSON.parse(stdout).steps;
  return steps.flatMap(({ danger_details }) => danger_details.map(({ text }) => text));
}

type Stored = { name: string; groupKey?: { id: string }; preferredMemberKey?: { id: string } };
const stored = (cloud: Cloud) => Object.values(cloud.state.resources) as Stored[];

export function nameOf(cloud: Cloud, groupName: string): string {
  return stored(cloud).find(({ groupKey }) => groupKey?.id === at(groupName))?.name ?? '';
}

export function membersOf(cloud: Cloud, groupName: string): readonly string[] {
  const own = stored(cloud).filter(({ name }) => String(name).startsWith(`${nameOf(cloud, groupName)}/`));
  return own.map(({ preferredMemberKey }) => preferredMemberKey?.id.replace(/@.*/, '') ?? '').sort();
}

export async function joinByHand(cloud: Cloud, who: string, groupName: string, role = 'MEMBER'): Promise<void> {
  const roles = [...new Set(['MEMBER', role])].map((name) => ({ name }));
  const body = { preferredMemberKey: { id: at(who) }, roles };
  await cloud.outOfBand('POST', `/v1/${nameOf(cloud, groupName)}/memberships`, body, 'cloudidentity');
}
