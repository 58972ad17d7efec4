import { diagnostic } from '../../core/diagnostics.ts';
import { byId } from '../../core/inventory.ts';
import {
  canonicalJson,
  display,
  isJsonObject,
  isMap,
  isUnknown,
  type Json,
  type JsonObject,
  objectOf,
  sha256Hex,
  textAt,
  type Value,
  type ValueObject,
} from '../../core/value.ts';
import { formatProblem, type LinkProblem, mapField, problem, readMembers, textField } from '../kit/inputs.ts';
import { ReadFailed } from '../kit/reading.ts';
import type { Foreign, Permissions } from './define-resource.ts';
import { projectUrn } from './hierarchy/urns.ts';
import { type Grant, grantKey, isDowngraded, type PlacedGrant, policyDowngraded } from './iam-policy.ts';
import { refuseWildcards } from './inputs.ts';
import { given, type Listed, type ListedStep, type Omission, type Survey } from './inventory/listing.ts';
import {
  hasMemberWildcard,
  isBasicRole,
  memberProblem,
  normalizeMember,
  type PolicyHolder,
  removableMemberProblem,
} from './members.ts';
import { splitFullName } from './policy-requests.ts';
import type { Answer } from './reads.ts';
import { roleFormat } from './validation.ts';

export const BINDING_URN = 'google:iam:binding:';

export const roleField = textField('role', { required: true, isStatic: true, format: roleFormat });
export const memberField = textField('member', {
  required: true,
  isStatic: true,
  normalize: (member) => member.trim(),
});

/** The results that a member may wait for, each with a sample that stands in for it while the member is checked. */
const LATE_IN_MEMBER: ReadonlyMap<string, string> = new Map([
  ['resource.projectNumber', '123456789012'],
  ['resource.name', 'projects/123456789012/locations/global/workloadIdentityPools/example'],
  ['resource.email', 'agent@example.iam.gserviceaccount.com'],
  ['resource.member', 'serviceAccount:agent@example.iam.gserviceaccount.com'],
  ['resource.writerIdentity', 'serviceAccount:agent@example.iam.gserviceaccount.com'],
]);

/** Only a pool's name can be part of a member. */
function mayWaitFor(member: Value, path: string): boolean {
  return LATE_IN_MEMBER.has(path) && (path !== 'resource.name' || String(display(member)).startsWith('principal'));
}

export const grantedMemberField: typeof memberField = {
  ...memberField,
  read: (value, path) =>
    isUnknown(value) && value.refs.every((ref) => mayWaitFor(value, ref.path))
      ? { value, problems: [] }
      : memberField.read(value, path),
};

const CONDITION_FIELDS = [
  textField('title', { required: true, isStatic: true }),
  textField('description', { isStatic: true }),
  textField('expression', { required: true, isStatic: true }),
];
export const conditionField = mapField('condition', (value, path) => readMembers(CONDITION_FIELDS, value, path));

export function grantProblems(values: ValueObject, holder: PolicyHolder): readonly LinkProblem[] {
  const given = values['member'];
  const parts = isUnknown(given) ? (given.parts ?? []) : [textAt(values, 'member')];
  const member = parts.map((part) => (typeof part === 'string' ? part : LATE_IN_MEMBER.get(part.path))).join('');
  const problem = member === '' ? null : memberProblem(member, holder);
  const conditional = isMap(values['condition']) ? conditionProblems(textAt(values, 'role'), member, holder) : [];
  return [...(problem === null ? [] : [formatProblem(['member'], problem)]), ...conditional];
}

function conditionProblems(role: string, member: string, holder: PolicyHolder): readonly LinkProblem[] {
  const refuse = (detail: string): LinkProblem => problem(['condition'], detail);
  if (isBasicRole(role)) return [refuse(`The basic role ${role} can't be granted under a condition.`)];
  if (member === 'allUsers' || member === 'allAuthenticatedUsers')
    return [refuse(`${member} can't be granted a role under a condition.`)];
  const detail = 'The Cloud Billing API has a field for conditions, but billing accounts may not support them.';
  return holder === 'billing_account' ? [{ ...refuse(detail), isFormat: true, isDoubt: true }] : [];
}

export function removalProblems(values: ValueObject): readonly LinkProblem[] {
  const member = textAt(values, 'member');
  const wildcards = refuseWildcards(['role', 'resource', 'organization', 'folder', 'project_id', 'billing_account'])(
    values,
  );
  const ofMember = hasMemberWildcard(member) ? refuseWildcards(['member'])(values) : [];
  const problem = member === '' || ofMember.length > 0 ? null : removableMemberProblem(member);
  return [...wildcards, ...ofMember, ...(problem === null ? [] : [formatProblem(['member'], problem)])];
}

/**
 * `<resource>/<role>/<member>`, followed by a hash of the condition if there is one. Null while the resource is
 * unknown.
 */
export function bindingUrn(desired: ValueObject): string | null {
  const resource = desired['resource'];
  if (typeof resource !== 'string' || resource.startsWith('folders/by-display-name/')) return null;
  if (isUnknown(desired['member'])) return null;
  const condition = isMap(desired['condition']) ? `/condition:${conditionHash(desired['condition'])}` : '';
  return `${BINDING_URN}${resource}/${textAt(desired, 'role')}/${normalizeMember(textAt(desired, 'member'))}${condition}`;
}

function conditionHash(condition: ValueObject): string {
  const parts = {
    title: textAt(condition, 'title'),
    description: textAt(condition, 'description'),
    expression: textAt(condition, 'expression'),
  };
  return sha256Hex(canonicalJson(parts)).slice(0, 32);
}

export function grantOf(desired: ValueObject): Grant {
  const condition = desired['condition'];
  return {
    role: textAt(desired, 'role'),
    member: textAt(desired, 'member'),
    condition: isMap(condition) ? objectOf(display(condition)) : null,
  };
}

const FOREIGN_URL =
  /^google:iam:binding:https?:\/\/[^/]+(?:\/[^/]+)*?\/((?:organizations|folders|projects|billingAccounts)\/[^/:]+):getIamPolicy\/(.+)$/;
const PARTS =
  /^((?:organizations|folders|projects|billingAccounts)\/[^/]+|\/\/.+?)\/(roles\/[^/]+|(?:projects|organizations)\/[^/]+\/roles\/[^/]+)\/(.+?)(?:\/condition:[0-9a-f]{32})?$/;

/** NoETL puts the whole getIamPolicy URL into the URN of an ensure, and only the resource into that of a delete. */
export function grantOfFact(urn: string, desired: JsonObject): Foreign {
  const [, ofUrl, rest] = FOREIGN_URL.exec(urn) ?? [];
  const tail = ofUrl === undefined ? urn.slice(BINDING_URN.length) : `${ofUrl}/${rest}`;
  const [, resource, role, member] = urn.startsWith(BINDING_URN) ? (PARTS.exec(tail) ?? []) : [];
  if (resource === undefined || role === undefined || member === undefined) return null;
  const condition = desired['condition'];
  const ours = {
    resource,
    role,
    member: textAt(desired, 'member') || member,
    ...(condition === undefined || condition === null ? {} : { condition }),
  };
  const isConditional = /\/condition:[0-9a-f]{32}$/.test(urn);
  return { urn: isConditional ? urn : (bindingUrn(ours) ?? urn), desired: ours };
}

export function policyPermissions(prefix: string): Permissions {
  const read = [`${prefix}.getIamPolicy`];
  const write = [...read, `${prefix}.setIamPolicy`];
  return { create: write, update: write, delete: write, read };
}

/** Throws ReadFailed if the policy is unreadable or malformed. */
export function grantsIn(resource: string, answer: Answer<JsonObject>): readonly PlacedGrant[] {
  const what = `The policy of ${resource}`;
  const policy = given(answer, what);
  if (isDowngraded(policy)) throw new ReadFailed(policyDowngraded(resource));
  const grants = new Map<string, PlacedGrant>();
  const bindings = policy['bindings'] ?? [];
  for (const binding of Array.isArray(bindings) ? (bindings as readonly Json[]) : [null]) {
    for (const grant of grantsOf(binding, what)) grants.set(grantKey(grant), { ...grant, resource });
  }
  return [...grants.values()];
}

function grantsOf(binding: Json, what: string): readonly Grant[] {
  if (!isJsonObject(binding)) throw broken(what);
  const { role, members = [], condition = null } = binding;
  if (typeof role !== 'string' || !Array.isArray(members)) throw broken(what);
  if (condition !== null && !isJsonObject(condition)) throw broken(what);
  return members.map((member: Json) => {
    if (typeof member !== 'string') throw broken(what);
    return { role, member, condition };
  });
}

function broken(what: string): ReadFailed {
  return new ReadFailed(
    diagnostic('INVALID_RESPONSE', `${what} has a malformed binding, so nothing is listed.`, { retryable: false }),
  );
}

/** `stepOn` gives the part of a step that names the resource. */
export function listedGrants(
  grants: readonly PlacedGrant[],
  survey: Survey,
  stepOn: (resource: string) => Pick<ListedStep, 'home' | 'action' | 'input' | 'within'>,
): Listed {
  const resources = grants
    .map((grant) => ({
      grant,
      id: bindingUrn({ ...grant })?.slice(BINDING_URN.length) ?? '',
      name: `${grant.role} ${grant.member}`,
    }))
    .sort(byId);
  const steps = resources.map(({ id, grant }): ListedStep | Omission => {
    const { resource, role, member, condition } = grant;
    const what = `${role} for ${member} on ${resource}`;
    if (member.startsWith('deleted:')) return { why: 'grants to deleted members', what };
    if (survey.isLeftOut(member, resource)) return { why: "grants to Google's service agents", what };
    const step = stepOn(resource);
    const parts = CONDITION_FIELDS.map(({ key }) => [key, textAt(condition ?? {}, key)]).filter(
      ([, value]) => value !== '',
    );
    const input = {
      ...step.input,
      role,
      member,
      ...(condition === null ? {} : { condition: Object.fromEntries(parts) }),
    };
    return { ...step, key: `binding:${id}`, names: survey.names.grant(grant), shown: what, input, droppable: [] };
  });
  return { resources, steps };
}

export function onResource(_urn: string, desired: JsonObject): readonly string[] {
  const resource = textAt(desired, 'resource');
  const project = policyProject(resource);
  const holder = resource.startsWith('folders/') ? resource : splitFullName(resource)?.name;
  return [holder, project === '' ? undefined : projectUrn(project)].filter((name) => name !== undefined);
}
/** The id of the project that has the resource with this policy, or ''. */
export function policyProject(resource: string): string {
  return /^(?:\/\/[^/]+\/)?projects\/([a-z0-9][^/]*)/.exec(resource)?.[1] ?? '';
}
