import { isDeletedMember } from '../../../../core/changes/deleted-members.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { distinctBy } from '../../../../core/distinct.ts';
import { byId } from '../../../../core/documents/inventory.ts';
import type { AccessWrite } from '../../../../core/steps/access-review.ts';
import type { ChangeContext, Declaration, Observation } from '../../../../core/steps/action-spec.ts';
import type { Access } from '../../../../core/steps/member-access.ts';
import {
  canonicalJson,
  display,
  displayObject,
  isJsonObject,
  isMap,
  isUnknown,
  type JsonObject,
  listAt,
  listOf,
  objectOf,
  sha256Hex,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { type FormatProblem, type InputField, textField } from '../../../kit/inputs.ts';
import { ReadFailed } from '../../../kit/reader-support.ts';
import type { Target } from '../../../read-records.ts';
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
import type { AccessEffect } from '../../iam/access-effect.ts';
import { holderOfMember } from '../../iam/member-access.ts';
import { normalizeMember, type PolicyLimits, removableMemberProblem, sameMember } from '../../iam/members.ts';
import {
  addGrant,
  bindingsOfRole,
  coversGrant,
  deletedForms,
  type Grant,
  grantKey,
  hasGrant,
  isDowngraded,
  listedGrantsOf,
  type PlacedGrant,
  type PolicyEdit,
  policyDowngraded,
  removeGrant,
} from '../../iam/policy.ts';
import { policyRead, policyResource, policyWrite, readPolicy } from '../../iam/requests.ts';
import { idOf } from '../../names.ts';
import type { Answer, Reads } from '../../read-kit/cached-reads.ts';
import { ABSENT, found, unreadable } from '../../read-kit/observations.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { groupNames } from '../cloudidentity/group.ts';

const URN = 'google:iam:binding:';

/** The differences between grants on organisations, folders, projects and billing accounts. */
interface Holder extends PolicyLimits {
  /** The prefix of the resource's name. */
  readonly start: string;
  /** The prefix of the names of its actions. `permissions` is the same for its permissions. */
  readonly actions: string;
  readonly permissions: string;
  /** The input that names the resource. */
  readonly field: InputField;
  /** The input in `field` has the project's id, without the prefix `start`. */
  readonly isProjectId?: boolean;
  /** The input in `field` may refer to a folder's step, or be a path of display names. */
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

const COLUMNS = { what: '{role}', who: ['{member}'], where: ['{resource}'] };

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
    notes: 'Grants are additive: the other entries of a policy stay, unless the step has `authoritative`.',
    words: { subject: 'of {role} to {member} on {resource}', verbs: ['add', 'remove'], columns: COLUMNS },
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
    traits: {
      isGrant: true,
      accessIn: (fields) => [accessOfGrant(policyResource(resourceOf(fields)), grantOf(fields))],
    },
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
    accessEffect,
    storedMemberOf: (desired, id) => storedGrant(desired, id).member,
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

export function accessOfGrant(resource: string, grant: Grant): Access {
  return { ...holderOfMember(grant.member), role: grant.role, resource, urn: bindingUrn({ resource, ...grant }) };
}

function partsOf(condition: ValueObject): readonly (readonly [key: string, text: string])[] {
  return CONDITION_FIELDS.map(({ key }) => [key, textAt(condition, key)]);
}

/** The condition as a step can declare it: without Google's `location`, and without empty parts. */
export function declarableCondition(condition: JsonObject): JsonObject {
  return Object.fromEntries(partsOf(condition).filter(([, text]) => text !== ''));
}

const FOREIGN_URL =
  /^google:iam:binding:https?:\/\/[^/]+(?:\/[^/]+)*?\/((?:organizations|folders|projects|billingAccounts)\/[^/:]+):getIamPolicy\/(.+)$/;
const PARTS =
  /^((?:organizations|folders|projects|billingAccounts)\/[^/]+|\/\/.+?)\/(roles\/[^/]+|(?:projects|organizations)\/[^/]+\/roles\/[^/]+)\/(.+?)(?:\/condition:[0-9a-f]{32})?$/;

/** Undefined unless the URN is a grant's. */
export function resourceOfBinding(urn: string): string | undefined {
  return urn.startsWith(URN) ? PARTS.exec(urn.slice(URN.length))?.[1] : undefined;
}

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

/**
 * The grant as the policy has it. If Google stores another address than the step's, the grant's cloud `id` is the URN
 * with that address. Any other grant has no id, or its own URN.
 */
function storedGrant(desired: ValueObject, id: string | null): Grant {
  const grant = grantOf(desired);
  const member = id === null ? undefined : PARTS.exec(id.slice(URN.length))?.[3];
  return member === undefined || sameMember(member, grant.member) ? grant : { ...grant, member };
}

/** An authoritative step has a removal of its own for each `deleted:` member. */
function formsToRemove(policy: JsonObject, grant: Grant, { isByAuthority }: Declaration): readonly string[] {
  return isByAuthority ? [] : deletedForms(policy, grant);
}

async function observe(policy: JsonObject, target: Target, reads: Reads): Promise<Observation> {
  const [resource, declared] = [resourceOf(target.desired), grantOf(target.desired)];
  if (isDowngraded(policy)) return unreadable({ why: policyDowngraded(resource) }, target);
  const grant = hasGrant(policy, declared) ? declared : storedGrant(target.desired, target.resourceId);
  const isAlias = grant.member !== declared.member;
  if (isAlias && target.purpose === 'delete' && hasOwnStep(grant, target)) return ABSENT;
  const deleted = target.purpose === 'delete' ? formsToRemove(policy, grant, target.declaration) : [];
  if (!hasGrant(policy, grant) && deleted.length === 0) return missing(policy, declared, target);
  if (resource.startsWith('projects/') && (await reads.isBeingDeleted(idOf(resource)))) return ABSENT;
  const actual = {
    ...resultOf(resource, declared),
    ...(isAlias && { stored_member: grant.member }),
    ...(deleted.length > 0 && { deleted_members: deleted }),
  };
  const id = isAlias ? target.resourceId : idAfterAlias(target);
  const warnings =
    target.purpose === 'delete' ? otherForms(declared, isAlias ? [grant.member, ...deleted] : deleted) : [];
  return found(target, actual, { actual, state: 'bound', id, warnings });
}

/** Whether some step declares or owns the grant under the address that Google stores. */
function hasOwnStep(stored: Grant, { entries, desired }: Target): boolean {
  const isSame = (entry: JsonObject) =>
    entry['resource'] === resourceOf(desired) && grantKey(grantOf(entry)) === grantKey(stored);
  return entries?.().map(displayObject).some(isSame) === true;
}

/**
 * A step that now names the primary address reports the id of the alias's grant, and so replaces that grant in the log.
 */
function idAfterAlias({ declaration, desired, resourceId, urnsOf, peers = [] }: Target): string | null {
  const urn = declaration.urn ?? bindingUrn(desired);
  if (urn === null || resourceId === urn) return urn;
  const aliases = urnsOf?.(urn) ?? [];
  return aliases.some((alias) => !peers.some((peer) => peer.urn === alias)) ? urn : null;
}

function otherForms({ member }: Grant, forms: readonly string[]): readonly Diagnostic[] {
  if (forms.length === 0) return [];
  return [
    diagnostic('MEMBER_FORMS_GO', `The policy lists ${member} as ${forms.join(' and ')}, which this step removes.`),
  ];
}

function missing(policy: JsonObject, grant: Grant, { purpose }: Target): Observation {
  const remaining = purpose === 'delete' ? remainingRole(policy, grant) : null;
  if (remaining !== null) return { kind: 'absent', warnings: [remaining] };
  return coversGrant(policy, grant) ? { kind: 'absent', gainsNothing: true } : ABSENT;
}

function remainingRole(policy: JsonObject, grant: Grant): Diagnostic | null {
  const start = `This grant does not exist, but ${grant.member} has`;
  if (bindingsOfRole(policy, grant).length > 0)
    return diagnostic('ROLE_REMAINS', `${start} ${grant.role} under another condition, or without one.`);
  const meant = listedGrantsOf(policy).find(
    ({ role, member }) => role.toLowerCase() === grant.role.toLowerCase() && sameMember(member, grant.member),
  );
  const hint = "Write that name: the case of a role's name matters.";
  if (meant === undefined) return null;
  // The names of two custom roles may differ in case alone.
  const severity = grant.role.startsWith('roles/') ? 'error' : 'warning';
  return diagnostic('ROLE_REMAINS', `${start} ${meant.role}.`, { hint, severity });
}

function resultOf(resource: string, { role, member, condition }: Grant): JsonObject {
  return { resource, role, member, ...(condition === null ? {} : { condition }) };
}

/** The plan shows only our grant. The writer sends the whole policy. */
function requests({ change, desired, observation }: ChangeContext): readonly ApiRequest[] {
  const { resource = null, role = null, member = null, condition } = displayObject(desired);
  const conditional = condition === undefined ? {} : { condition };
  const normalized = typeof desired['member'] === 'string' ? normalizeMember(desired['member']) : member;
  const grant = { resource, role, member: normalized, ...conditional };
  const removes = change === 'delete';
  const { stored_member: stored, deleted_members: deleted } = observation?.actual ?? {};
  const others = [...(stored === undefined ? [] : [stored]), ...listOf(deleted)];
  const without = `(as read, without ${role} for ${[member, ...others].join(' and ')})`;
  const bindings = removes ? without : [{ role, members: [member], ...conditional }];
  const logical = removes ? { remove: grant, ...(others.length > 0 && { also: others }) } : { add: grant };
  return [{ logical, ...policyWrite(String(resource), { bindings }) }];
}

function policyEdit({ change, desired, declaration, observation }: ChangeContext): PolicyEdit {
  const grant = storedGrant(desired, observation?.id ?? null);
  const shared = { field: 'bindings', result: resultOf(resourceOf(desired), grantOf(desired)), grant };
  if (change !== 'delete')
    return {
      ...shared,
      apply: (policy) => addGrant(policy, grant),
      isDone: (policy) => hasGrant(policy, grant),
      idAs: (member) => bindingUrn({ ...desired, member }),
    };
  // The member may have been deleted since the plan, even by this run.
  const formsIn = (policy: JsonObject) => [grant.member, ...formsToRemove(policy, grant, declaration)];
  return {
    ...shared,
    apply: (policy) => formsIn(policy).reduce((rest, member) => removeGrant(rest, { ...grant, member }), policy),
    isDone: (policy) => formsIn(policy).every((member) => !hasGrant(policy, { ...grant, member })),
  };
}

function accessEffect({ desired, change, live }: AccessWrite): AccessEffect {
  const shown = displayObject(desired);
  const [policy, grants] = [resourceOf(shown), [storedGrant(shown, live?.id ?? null)]];
  return change === 'delete' ? { policy, removes: grants } : { policy, adds: grants };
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
  return distinctBy(grants, grantKey);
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
    if (isDeletedMember(member)) return { why: 'grants to deleted members', what };
    const step = stepOn(resource);
    const why = await survey.whyLeftOut(grant, step.home);
    if (why !== null) return { why, what };
    const input = { ...step.input, role, member, ...(condition && { condition: declarableCondition(condition) }) };
    return { ...step, key: `binding:${id}`, names: survey.names.grant(grant), shown: what, input, droppable: [] };
  });
  return { resources, steps: await Promise.all(steps) };
}
