import { diagnostic } from '../../../../core/diagnostics.ts';
import { byId } from '../../../../core/documents/inventory.ts';
import type { ChangeContext, Observation } from '../../../../core/steps/resource.ts';
import {
  canonicalJson,
  display,
  displayObject,
  isJsonObject,
  isMap,
  isUnknown,
  type JsonObject,
  listAt,
  objectOf,
  sha256Hex,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { type FormatProblem, type InputField, textField } from '../../../kit/inputs.ts';
import { ReadFailed } from '../../../kit/reading.ts';
import type { Target } from '../../../lifecycle-provider.ts';
import { type Foreign, type ResourceDefinition, resultShape } from '../../definition/define-resource.ts';
import {
  AUTHORITY_INPUT,
  CONDITION_FIELDS,
  GRANT_INPUT,
  GRANT_LISTS,
  grantProblems,
  removalProblems,
} from '../../definition/grant-inputs.ts';
import {
  BILLING_ACCOUNT,
  displayPath,
  identityField,
  meantParent,
  organizationField,
  parentFormat,
  parentReference,
  projectIdField,
  treeField,
} from '../../definition/inputs.ts';
import { given, type Listed, type ListedStep, type Listing, mapSome, type Survey } from '../../definition/listing.ts';
import { policyEntry, policyProject } from '../../definition/policy-entry.ts';
import { lockoutDoubt, lockoutHint, locksCallerOut, locksEverybodyOut, setsPolicy } from '../../iam/lockout.ts';
import { normalizeMember, type PolicyLimits, removableMemberProblem } from '../../iam/members.ts';
import {
  addGrant,
  bindingsOfRole,
  coversGrant,
  type Grant,
  grantKey,
  hasGrant,
  isDowngraded,
  type PlacedGrant,
  type PolicyEdit,
  policyDowngraded,
  removeGrant,
} from '../../iam/policy.ts';
import { policyRead, policyWrite, readPolicy } from '../../iam/requests.ts';
import { idOf } from '../../names.ts';
import { ABSENT, found, unreadable } from '../../reads/observing.ts';
import type { Answer, Reads } from '../../reads/reads.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { groupNames } from '../cloudidentity/group.ts';

const URN = 'google:iam:binding:';

/** The differences between grants on organisations, folders, projects and billing accounts. */
interface Holder extends PolicyLimits {
  /** The start of the resource's name. */
  readonly start: string;
  /** The start of its actions' names, and of its permissions. */
  readonly actions: string;
  readonly permissions: string;
  /** The input that names the resource. */
  readonly field: InputField;
  /** That input has the project's id, without `start`. */
  readonly isProjectId?: boolean;
  /** That input may refer to a folder's step, or be a path of display names. */
  readonly takesFolder?: boolean;
}

const HOLDERS: readonly Holder[] = [
  {
    start: 'organizations/',
    actions: 'cloudresourcemanager.organizations',
    permissions: 'resourcemanager.organizations',
    field: organizationField,
  },
  {
    start: 'folders/',
    actions: 'cloudresourcemanager.folders',
    permissions: 'resourcemanager.folders',
    field: textField('folder', {
      aliases: ['folder_id'],
      required: true,
      normalize: parentReference,
      format: folderFormat,
    }),
    takesFolder: true,
  },
  {
    start: 'projects/',
    actions: 'cloudresourcemanager.projects',
    permissions: 'resourcemanager.projects',
    field: projectIdField,
    isProjectId: true,
    refusesPublic: true,
  },
  {
    start: 'billingAccounts/',
    actions: 'cloudbilling.billing_accounts',
    permissions: 'billing.accounts',
    field: identityField('billing_account', BILLING_ACCOUNT),
    conditionWarning: 'The Cloud Billing API has a field for conditions, but billing accounts may not support them.',
  },
];

const LISTING: Listing = { name: 'binding', list };

export const kind = HOLDERS.map(defineBinding);

/** A grant of one role to one member on one resource, with or without a condition. */
export function defineBinding(holder: Holder): ResourceDefinition {
  const { start, field, isProjectId, takesFolder } = holder;
  const input = takesFolder ? [field, treeField] : [field];
  const desired = ({ [field.key]: name = '', ...grant }: ValueObject) => ({
    resource: isProjectId ? start + name : name,
    ...grant,
  });
  return {
    ...policyEntry(holder.permissions, observe),
    type: 'binding',
    noun: 'grant',
    notes: 'Grants are additive: the other entries of a policy stay, unless the step is [authoritative](grants.md).',
    words: { subject: 'of {role} to {member} on {resource}', verbs: ['add', 'remove'] },
    fields: { resource: 'identity', role: 'identity', member: 'identity', condition: 'identity' },
    result: resultShape(['resource', 'role', 'member'], ['condition']),
    actions: [
      {
        name: `${holder.actions}.iam.ensure_binding`,
        kind: 'ensure',
        converge: 'ensure_iam_binding',
        input: [...input, ...GRANT_INPUT, AUTHORITY_INPUT],
        expand: GRANT_LISTS,
        check: (values) => grantProblems(values, holder),
        desired,
        request: readOfPolicy,
      },
      {
        name: `${holder.actions}.iam.remove_binding`,
        kind: 'delete',
        input: [...input, ...GRANT_INPUT],
        check: removalProblems,
        desired,
      },
      {
        name: `${holder.actions}.iam.get_policy`,
        kind: 'read',
        words: { noun: 'access policy' },
        result: resultShape(['version', 'etag'], ['bindings', 'auditConfigs']),
        input,
        desired,
        request: readOfPolicy,
        read: (values, reads) => readPolicy(resourceOf(values), reads),
      },
    ],
    lateFormats: { member: removableMemberProblem },
    order: { stage: 'access', project: policyProject, policy: resourceOf, references, uses: groupOfMember },
    traits: { isGrant: true },
    grants: { member: ['member'] },
    urn: bindingUrn,
    ...(takesFolder && { placeKey: 'resource' }),
    ...(isProjectId && { beforeProject: URN + start }),
    foreignUrns: { prefix: URN, translate: (urn) => fromForeign(urn, {})?.urn ?? urn },
    fromForeign: (urn, recorded) => {
      const ours = fromForeign(urn, recorded);
      return ours !== null && resourceOf(ours.desired).startsWith(start) ? ours : null;
    },
    removal: ({ resource, ...grant }) => ({ input: { ...inputOf(holder, String(resource)), ...grant } }),
    policyOf: resourceOf,
    listing: LISTING,
    requests,
    policyEdit,
  };
}

function readOfPolicy({ resource = null }: ValueObject): ApiRequest {
  return policyRead(String(display(resource)));
}

const holderOf = (resource: string) => HOLDERS.find(({ start }) => resource.startsWith(start));

export function limitsOf(resource: string): PolicyLimits {
  return holderOf(resource) ?? { takesConvenience: true };
}

function resourceOf(desired: ValueObject): string {
  return textAt(desired, 'resource');
}

function inputOf({ field, isProjectId }: Holder, resource: string): JsonObject {
  return { [field.key]: isProjectId ? idOf(resource) : resource };
}

function folderFormat(name: string): FormatProblem | null {
  const detail = `"${name}" is not a folder; expected folders/<number>.`;
  const hint = 'For an organisation, use the actions google.cloudresourcemanager.organizations.iam.*.';
  if (meantParent(name)?.startsWith('organizations/')) return { detail, hint, certain: true };
  const asParent = parentFormat(name);
  return asParent && { ...asParent, detail };
}

/** A pool's members name its project by number, so only the pool's id can match a step. */
function references(desired: ValueObject): readonly string[] {
  const pool = /work(?:loadIdentity|force)Pools\/[^/]+/.exec(String(display(desired['member'] ?? null))) ?? [];
  return [textAt(desired, 'role'), textAt(desired, 'member'), ...pool];
}

/** Google refuses a grant to a group that does not exist. */
function groupOfMember(desired: ValueObject): readonly string[] {
  return groupNames(/^group:(.+)/.exec(textAt(desired, 'member'))?.[1] ?? '');
}

export function grantOf(desired: ValueObject): Grant {
  const condition = isMap(desired['condition']) ? displayObject(desired['condition']) : null;
  return { role: textAt(desired, 'role'), member: textAt(desired, 'member'), condition };
}

/** `<resource>/<role>/<member>`, followed by a hash of the condition if there is one. */
export function bindingUrn(desired: ValueObject): string | null {
  const { resource, member, condition } = desired;
  if (typeof resource !== 'string' || displayPath(resource) !== null || isUnknown(member)) return null;
  const urn = `${URN}${resource}/${textAt(desired, 'role')}/${normalizeMember(textAt(desired, 'member'))}`;
  if (!isMap(condition)) return urn;
  return `${urn}/condition:${sha256Hex(canonicalJson(Object.fromEntries(partsOf(condition)))).slice(0, 32)}`;
}

function partsOf(condition: ValueObject): readonly (readonly [key: string, text: string])[] {
  return CONDITION_FIELDS.map(({ key }) => [key, textAt(condition, key)]);
}

/** Without Google's `location`, and without empty parts. */
export function declarableCondition(condition: JsonObject): JsonObject {
  return Object.fromEntries(partsOf(condition).filter(([, text]) => text !== ''));
}

const FOREIGN_URL =
  /^google:iam:binding:https?:\/\/[^/]+(?:\/[^/]+)*?\/((?:organizations|folders|projects|billingAccounts)\/[^/:]+):getIamPolicy\/(.+)$/;
const PARTS =
  /^((?:organizations|folders|projects|billingAccounts)\/[^/]+|\/\/.+?)\/(roles\/[^/]+|(?:projects|organizations)\/[^/]+\/roles\/[^/]+)\/(.+?)(?:\/condition:[0-9a-f]{32})?$/;

/** NoETL puts the whole getIamPolicy URL into the URN of an ensure, and only the resource into that of a delete. */
function fromForeign(urn: string, desired: JsonObject): Foreign {
  if (!urn.startsWith(URN)) return null;
  const [, ofUrl, rest] = FOREIGN_URL.exec(urn) ?? [];
  const [, resource, role, member] = PARTS.exec(ofUrl === undefined ? urn.slice(URN.length) : `${ofUrl}/${rest}`) ?? [];
  if (resource === undefined || role === undefined || member === undefined) return null;
  const { condition } = desired;
  const ours = { resource, role, member: textAt(desired, 'member') || member, ...(condition != null && { condition }) };
  return { urn: /\/condition:[0-9a-f]{32}$/.test(urn) ? urn : (bindingUrn(ours) ?? urn), desired: ours };
}

async function observe(policy: JsonObject, target: Target, reads: Reads): Promise<Observation> {
  const [resource, grant] = [resourceOf(target.desired), grantOf(target.desired)];
  if (isDowngraded(policy)) return unreadable({ why: policyDowngraded(resource) }, target);
  if (!hasGrant(policy, grant)) return missing(policy, grant, target);
  if (resource.startsWith('projects/') && (await reads.isBeingDeleted(idOf(resource)))) return ABSENT;
  const actual = resultOf(resource, grant);
  return found(actual, { actual, state: 'bound', ...(target.forDelete && lockout(policy, target, reads.caller)) });
}

function missing(policy: JsonObject, grant: Grant, { forDelete }: Target): Observation {
  if (forDelete && bindingsOfRole(policy, grant).length > 0) {
    const detail = `This grant does not exist, but ${grant.member} has ${grant.role} under another condition, or without one.`;
    return { kind: 'absent', warnings: [diagnostic('ROLE_REMAINS', detail)] };
  }
  return coversGrant(policy, grant) ? { kind: 'absent', gainsNothing: true } : ABSENT;
}

/** The plan only warns. The writer refuses, unless --allow-self-lockout is given. */
function lockout(before: JsonObject, { desired, declaration }: Target, caller: string | undefined) {
  const [resource, grant] = [resourceOf(desired), grantOf(desired)];
  if (!setsPolicy(grant, resource)) return {};
  const { alongside = [], leavingWith = [], removedWith, address } = declaration;
  const remaining = [desired, ...(removedWith ?? leavingWith)].map(grantOf).reduce(removeGrant, before);
  const edited = { resource, before, after: alongside.map(grantOf).reduce(addGrant, remaining) };
  const isOwnLast = removedWith !== undefined && locksCallerOut(grant, edited, caller);
  if (!isOwnLast && !locksEverybodyOut(grant, edited)) {
    const doubt = removedWith === undefined ? null : lockoutDoubt(grant, edited, caller);
    return { warnings: doubt === null ? [] : [doubt] };
  }
  const detail = `${grant.role} for ${grant.member} is the last grant that lets ${isOwnLast ? 'the caller' : 'anyone'} set the policy of ${resource}, so apply refuses to remove it.`;
  return {
    blockers: [diagnostic('SELF_LOCKOUT', detail, { address, severity: 'warning', hint: lockoutHint(isOwnLast) })],
  };
}

function resultOf(resource: string, { role, member, condition }: Grant): JsonObject {
  return { resource, role, member, ...(condition === null ? {} : { condition }) };
}

/** The plan shows only our grant. The writer sends the whole policy. */
function requests({ change, desired }: ChangeContext): readonly ApiRequest[] {
  const { resource = null, role = null, member = null, condition } = displayObject(desired);
  const conditional = condition === undefined ? {} : { condition };
  const normalized = typeof desired['member'] === 'string' ? normalizeMember(desired['member']) : member;
  const grant = { resource, role, member: normalized, ...conditional };
  const removes = change === 'delete';
  const bindings = removes ? `(as read, without ${role} for ${member})` : [{ role, members: [member], ...conditional }];
  return [{ logical: removes ? { remove: grant } : { add: grant }, ...policyWrite(String(resource), { bindings }) }];
}

function policyEdit({ change, desired }: ChangeContext): PolicyEdit {
  const grant = grantOf(desired);
  const removes = change === 'delete';
  return {
    field: 'bindings',
    apply: (policy) => (removes ? removeGrant(policy, grant) : addGrant(policy, grant)),
    isDone: (policy) => hasGrant(policy, grant) !== removes,
    result: resultOf(textAt(desired, 'resource'), grant),
    grant,
  };
}

async function list(survey: Survey): Promise<Listed> {
  const grants = await mapSome(survey.containers, async (name) => grantsIn(name, await readPolicy(name, survey.reads)));
  return listedGrants(grants.flat(), survey, (resource) => {
    const holder = holderOf(resource);
    return {
      home: resource,
      action: `google.${holder?.actions}.iam.ensure_binding`,
      input: holder === undefined ? {} : inputOf(holder, resource),
      within: holder?.takesFolder ? { folder: { key: resource, by: 'result' } } : {},
    };
  });
}

/** Throws ReadFailed if the policy is unreadable or malformed. */
export function grantsIn(resource: string, answer: Answer<JsonObject>): readonly PlacedGrant[] {
  const policy = given(answer, `The policy of ${resource}`);
  if (isDowngraded(policy)) throw new ReadFailed(policyDowngraded(resource));
  const grants = listAt(policy, 'bindings').flatMap((binding) => {
    const { role, members = [], condition = null } = objectOf(binding);
    const hasMembers = Array.isArray(members) && members.every((member) => typeof member === 'string');
    if (typeof role === 'string' && hasMembers && (condition === null || isJsonObject(condition)))
      return members.map((member) => ({ resource, role, member, condition }));
    const detail = `The policy of ${resource} has a malformed binding, so nothing is listed.`;
    throw new ReadFailed(diagnostic('INVALID_RESPONSE', detail, { retryable: false }));
  });
  return [...new Map(grants.map((grant) => [grantKey(grant), grant])).values()];
}

/** `stepOn` gives the part of a step that names the resource. */
export async function listedGrants(
  grants: readonly PlacedGrant[],
  survey: Survey,
  stepOn: (resource: string) => Pick<ListedStep, 'home' | 'action' | 'input' | 'within'>,
): Promise<Listed> {
  const idFor = (grant: PlacedGrant) => bindingUrn({ ...grant })?.slice(URN.length) ?? '';
  const resources = grants.map((grant) => ({ grant, id: idFor(grant), name: `${grant.role} ${grant.member}` }));
  const steps = resources.sort(byId).map(async ({ id, grant }) => {
    const { resource, role, member, condition } = grant;
    const what = `${role} for ${member} on ${resource}`;
    if (member.startsWith('deleted:')) return { why: 'grants to deleted members', what };
    const step = stepOn(resource);
    const why = await survey.whyLeftOut(grant, step.home);
    if (why !== null) return { why, what };
    const input = { ...step.input, role, member, ...(condition && { condition: declarableCondition(condition) }) };
    return { ...step, key: `binding:${id}`, names: survey.names.grant(grant), shown: what, input, droppable: [] };
  });
  return { resources, steps: await Promise.all(steps) };
}
