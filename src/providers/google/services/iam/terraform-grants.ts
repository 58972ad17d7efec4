import { append } from '../../../../core/graph.ts';
import { AUTHORITATIVE } from '../../../../core/steps/authoritative-grants.ts';
import { canonicalJson, type Json, objectOf } from '../../../../core/values/value.ts';
import type { StoredGrant } from '../../../kit/terraform/grant-overlaps.ts';
import { grantProblems } from '../../definition/grant-inputs.ts';
import {
  type Attribute,
  Attributes,
  type Block,
  blocksOf,
  isBlock,
  itemsOf,
  LATE,
  parsed,
  type TranslatedStep,
  Untranslatable,
  WHY,
  Withheld,
  whole,
} from '../../definition/terraform-attributes.ts';
import { CONTAINERS } from '../../definition/terraform-rules.ts';
import { normalizeMember } from '../../iam/members.ts';
import { iamRole, memberOn } from '../bigquery/dataset-access.ts';
import { limitsOf } from '../cloudresourcemanager/binding.ts';

export const IAM_TYPE = /^(\w+)_iam_(member|binding|policy|audit_config)$/;

const AUDIT_ACTION = 'iam.auditConfigs.ensure';

/** Whether an IAM type may become the action. */
export function takesGrantTypes(action: string): boolean {
  return takesGrantsOfAnyKind(action) || action.endsWith('_binding');
}

export function takesGrantsOfAnyKind(action: string): boolean {
  return /^google\.iam\.(bindings|auditConfigs)\./.test(action);
}

export function isGrantAction(action: string): boolean {
  return /^iam\.bindings\.|ensure_binding$/.test(action);
}

const CONTAINER_GRANTS: Readonly<Record<string, { action: string; key: string; name: string }>> = {
  organization: { action: 'cloudresourcemanager.organizations', key: 'organization', name: CONTAINERS.organization },
  folder: { action: 'cloudresourcemanager.folders', key: 'folder', name: CONTAINERS.folder },
  project: { action: 'cloudresourcemanager.projects', key: 'project_id', name: CONTAINERS.project },
  billing_account: {
    action: 'cloudbilling.billing_accounts',
    key: 'billing_account',
    name: CONTAINERS.billing_account,
  },
};

/** `holder` is the part of a type before `_iam_`. Undefined unless its grants have an action of their own. */
export function containerOfGrants(holder: string) {
  return Object.hasOwn(CONTAINER_GRANTS, holder) ? CONTAINER_GRANTS[holder] : undefined;
}

/** The action, without `google.`, that the type `<holder>_iam_<form>` becomes. */
export function grantActionOf(holder: string, form: string): string {
  if (form === 'audit_config') return AUDIT_ACTION;
  const container = containerOfGrants(holder);
  return container === undefined ? 'iam.bindings.ensure' : `${container.action}.iam.ensure_binding`;
}

/** Takes a grant for a resource's step. False if a step has it already: a grant may have only one. */
export type TakeGrant = (grant: string) => boolean;

/** Translates the four IAM types of any resource. `resource` has the policy. */
export function iamSteps(type: string, resource: string, attributes: Attributes, claim: TakeGrant): TranslatedStep[] {
  const [, holder = '', form = ''] = IAM_TYPE.exec(type) ?? [];
  if (form === 'audit_config') return [auditStep(resource, attributes)];
  const policy = form === 'policy' ? policyOf(attributes.take('policy_data')) : { bindings: [bindingOf(attributes)] };
  const audits = blocksOf(whole(policy['auditConfigs'] ?? policy['audit_config'] ?? null, 'policy_data')).map(
    (audit) => ({ ...auditStep(resource, new Attributes(audit)), suffix: `audit ${audit['service']}` }),
  );
  const grants = itemsOf(policy['bindings'] ?? policy['binding']).flatMap((one) => grantsIn(one, attributes));
  const accepted: typeof grants = [];
  for (const { role, member: written, extra } of grants) {
    const member = memberOn(resource, written);
    const key = canonicalJson([resource, role, normalizeMember(member), extra]);
    const problems = member.includes(LATE) ? [] : grantProblems({ role, member, ...extra }, limitsOf(resource));
    const problem = problems.find(({ isDoubt }) => isDoubt !== true);
    if (problem !== undefined) attributes.omit(WHY.invalid, role, `${role}: ${problem.detail}`);
    else if (claim(key)) accepted.push({ role, member, extra });
    else attributes.omit(WHY.repeated, '', `${role} for ${member}`);
  }
  const place = {
    [containerOfGrants(holder)?.key ?? 'resource']: resource.replace(/^(projects|billingAccounts)\//, ''),
  };
  const action = grantActionOf(holder, form);
  const authority = form === 'member' ? {} : { [AUTHORITATIVE]: form === 'policy' ? 'policy' : 'roles' };
  const steps = [...Map.groupBy(accepted, ({ extra }) => canonicalJson(extra)).values()].map((group, index) => {
    const roles = new Map<string, string[]>();
    for (const { role, member } of group) append(roles, role, member);
    const [role = '', members = []] = [...roles][0] ?? [];
    const ofOneRole = form === 'binding' ? { role, members } : { role, member: members[0] ?? '' };
    const granted = form === 'policy' ? { members: Object.fromEntries(roles) } : ofOneRole;
    const input = { ...place, ...authority, ...granted, ...group[0]?.extra };
    return index === 0 ? { action, input } : { action, input, suffix: String(index + 1) };
  });
  if (steps.length > 0 || form === 'member') return [...steps, ...audits];
  // Without members of its own, a binding or a policy still keeps everybody else out.
  const nobody = form === 'policy' ? { members: {} } : { role: attributes.need('role'), members: [] };
  return [{ action, input: { ...place, ...authority, ...nobody } }, ...audits];
}

function bindingOf(attributes: Attributes): Block {
  const members = whole(attributes.take('member'), 'member') ?? attributes.take('members');
  // A state may have null for an empty set.
  const isEmptySet = attributes.isStored && attributes.values['members'] === null;
  if (members === null && !isEmptySet) throw new Untranslatable(WHY.incomplete, 'it has no member');
  return { role: attributes.take('role'), members, condition: attributes.take('condition') };
}

/** The policy as JSON text, or the blocks of a `google_iam_policy` that the plan has not read yet. */
function policyOf(data: Attribute): Block {
  if (data instanceof Withheld) whole(data, 'policy_data');
  const policy = typeof data === 'string' ? parsed(data) : data;
  if (!isBlock(policy)) throw new Untranslatable(WHY.invalid, 'policy_data is not a policy');
  return policy;
}

/** A grant never loses its condition: without all of it, the resource is left out. */
function grantsIn(binding: Attribute, attributes: Attributes) {
  const own = new Attributes(isBlock(binding) ? binding : { role: binding });
  const role = own.need('role');
  const [block] = blocksOf(whole(own.take('condition'), 'condition'));
  const keys = ['title', 'description', 'expression'].filter((key) => block?.[key]);
  const extra = block ? { condition: Object.fromEntries(keys.map((key) => [key, String(block[key])])) } : {};
  const members = itemsOf(own.take('members')).map((member) => attributes.optional(member, `members of ${role}`));
  return members.filter((member) => member !== '').map((member) => ({ role, member, extra }));
}

function auditStep(resource: string, audit: Attributes): TranslatedStep {
  const logs = audit.take('audit_log_config') ?? audit.take('audit_log_configs') ?? audit.take('auditLogConfigs');
  const auditLogConfigs = blocksOf(whole(logs, 'audit_log_config')).map((log) => {
    const exemptedMembers = itemsOf(log['exempted_members'] ?? log['exemptedMembers']).map(String);
    const logType = String(log['log_type'] ?? log['logType']);
    return exemptedMembers.length === 0 ? { logType } : { logType, exemptedMembers };
  });
  return { action: AUDIT_ACTION, input: { resource, service: audit.need('service'), auditLogConfigs } };
}

/** A state has a condition as a list of one block. */
export function storedGrant(resource: string, binding: Json, member: string): StoredGrant {
  const { role, condition } = objectOf(binding);
  const { title = '', expression } = objectOf([condition].flat()[0]);
  return {
    role: iamRole(String(role ?? '')),
    member: normalizeMember(memberOn(resource, member)),
    condition: expression ? `${title}: ${expression}` : '',
  };
}
