import { append } from '../../../core/graph.ts';
import { canonicalJson, type JsonObject } from '../../../core/value.ts';
import { grantProblems } from '../grant-inputs.ts';
import { limitsOf } from '../kinds/binding.ts';
import { normalizeMember } from '../members.ts';
import { policyResource } from '../policy-requests.ts';
import {
  type Attribute,
  Attributes,
  type Block,
  blocksOf,
  isBlock,
  itemsOf,
  LATE,
  type TranslatedStep,
  Untranslatable,
  WHY,
  Withheld,
  whole,
} from './attributes.ts';
import { parsed } from './fields.ts';
import { grantedName, kindsOf } from './locate.ts';
import { CONTAINERS } from './types.ts';

export const IAM_TYPE = /^(\w+)_iam_(member|binding|policy|audit_config)$/;

const CONTAINER_GRANTS = new Map([
  [
    'organization',
    { action: 'cloudresourcemanager.organizations', key: 'organization', name: CONTAINERS.organization },
  ],
  ['folder', { action: 'cloudresourcemanager.folders', key: 'folder', name: CONTAINERS.folder }],
  ['project', { action: 'cloudresourcemanager.projects', key: 'project_id', name: CONTAINERS.project }],
  [
    'billing_account',
    { action: 'cloudbilling.billing_accounts', key: 'billing_account', name: CONTAINERS.billing_account },
  ],
]);

/** Translates the four IAM types of any resource. `declared` collects grants, because each may have only one step. */
export function iamSteps(type: string, attributes: Attributes, declared: Set<string>): TranslatedStep[] {
  const [, holder = '', form] = IAM_TYPE.exec(type) ?? [];
  const container = CONTAINER_GRANTS.get(holder);
  const resource = container === undefined ? fullName(holder, attributes) : attributes.fill(container.name);
  if (form === 'audit_config') return [auditStep(resource, attributes)];
  const policy = form === 'policy' ? policyOf(attributes.take('policy_data')) : { bindings: [bindingOf(attributes)] };
  if (form !== 'member') attributes.omit(WHY.authoritative);
  const audits = blocksOf(whole(policy['auditConfigs'] ?? policy['audit_config'] ?? null, 'policy_data')).map(
    (audit) => ({
      ...auditStep(resource, new Attributes(audit)),
      suffix: `audit ${audit['service']}`,
    }),
  );
  const byCondition = new Map<string, { extra: JsonObject; roles: Map<string, string[]> }>();
  for (const { role, member, ...extra } of itemsOf(policy['bindings'] ?? policy['binding']).flatMap((one) =>
    grantsIn(one, attributes),
  )) {
    const key = canonicalJson([resource, role, normalizeMember(member), extra]);
    const problems = member.includes(LATE) ? [] : grantProblems({ role, member, ...extra }, limitsOf(resource));
    const problem = problems.find(({ isDoubt }) => isDoubt !== true);
    if (problem !== undefined) attributes.omit(WHY.invalid, `${role}: ${problem.detail}`);
    else if (declared.has(key)) attributes.omit(WHY.repeated, `${role} for ${member}`);
    else {
      declared.add(key);
      const group = byCondition.get(canonicalJson(extra)) ?? { extra, roles: new Map() };
      byCondition.set(canonicalJson(extra), group);
      append(group.roles, role, member);
    }
  }
  const place = { [container?.key ?? 'resource']: resource.replace(/^(projects|billingAccounts)\//, '') };
  const grants = [...byCondition.values()].map(({ extra, roles }, index) => {
    const [role = '', members = []] = [...roles][0] ?? [];
    const granted =
      form === 'policy'
        ? { members: Object.fromEntries(roles) }
        : form === 'binding'
          ? { role, members }
          : { role, member: members[0] ?? '' };
    return {
      action: container === undefined ? 'iam.bindings.ensure' : `${container.action}.iam.ensure_binding`,
      input: { ...place, ...granted, ...extra },
      ...(index === 0 ? {} : { suffix: String(index + 1) }),
    };
  });
  return [...grants, ...audits];
}

function fullName(holder: string, attributes: Attributes): string {
  const name = grantedName(holder, attributes);
  return policyResource(`//${kindsOf(holder)[0]?.service}.googleapis.com/${name}`);
}

function bindingOf(attributes: Attributes): Block {
  const members = whole(attributes.take('member'), 'member') ?? attributes.take('members');
  if (members === null) throw new Untranslatable(WHY.incomplete, 'it has no member');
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
  const texts = ['title', 'description', 'expression'].flatMap((key) =>
    block?.[key] ? [[key, String(block[key])] as const] : [],
  );
  const extra = block === undefined ? {} : { condition: Object.fromEntries(texts) };
  const members = itemsOf(own.take('members')).flatMap(
    (member) => attributes.optional(member, `members of ${role}`) || [],
  );
  return members.map((member) => ({ role, member, ...extra }));
}

function auditStep(resource: string, audit: Attributes): TranslatedStep {
  const logs = audit.take('audit_log_config') ?? audit.take('audit_log_configs') ?? audit.take('auditLogConfigs');
  const auditLogConfigs = blocksOf(whole(logs, 'audit_log_config')).map((log) => {
    const exemptedMembers = itemsOf(log['exempted_members'] ?? log['exemptedMembers']).map(String);
    return {
      logType: String(log['log_type'] ?? log['logType']),
      ...(exemptedMembers.length === 0 ? {} : { exemptedMembers }),
    };
  });
  return { action: 'iam.auditConfigs.ensure', input: { resource, service: audit.need('service'), auditLogConfigs } };
}
