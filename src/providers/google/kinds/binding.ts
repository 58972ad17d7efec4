import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { ChangeContext, Observation } from '../../../core/resource.ts';
import { display, type JsonObject, textAt, type ValueObject } from '../../../core/value.ts';
import type { InputField } from '../../kit/inputs.ts';
import type { Target } from '../../lifecycle-provider.ts';
import { type ApiRequest, type Declared, type ResourceDefinition, resultShape } from '../define-resource.ts';
import {
  BINDING_URN,
  bindingUrn,
  conditionField,
  grantedMemberField,
  grantOf,
  grantOfFact,
  grantProblems,
  grantsIn,
  listedGrants,
  memberField,
  onResource,
  policyPermissions,
  policyProject,
  removalProblems,
  roleField,
} from '../grants.ts';
import {
  addGrant,
  type Grant,
  hasGrant,
  isDowngraded,
  isSettable,
  type PolicyEdit,
  policyDowngraded,
  removeGrant,
} from '../iam-policy.ts';
import { billingAccountField, folderField, organizationField, present, projectIdField, treeField } from '../inputs.ts';
import { type Listed, type Listing, mapSome, type Survey } from '../inventory/listing.ts';
import { GRANT_LISTS } from '../list-inputs.ts';
import { normalizeMember, type PolicyHolder } from '../members.ts';
import { ABSENT, found, isGoing, isInsidePending, knownPlace, placeUnknown, unreadable } from '../observing.ts';
import { policyRead, policyWrite } from '../policy-requests.ts';
import type { Reads } from '../reads.ts';

const GRANT = resultShape(['resource', 'role', 'member'], ['condition']);
const POLICY = resultShape(['version', 'etag'], ['bindings', 'auditConfigs']);

/** What differs between grants on organisations, folders, projects and billing accounts. */
interface BindingPlace {
  readonly holder: PolicyHolder;
  /** How the resource's name begins. */
  readonly start: string;
  /** Below `google.`: `cloudresourcemanager.organizations`. */
  readonly prefix: string;
  /** The inputs that name the resource. */
  readonly input: readonly InputField[];
  readonly resource: (values: ValueObject) => ValueObject[string] | undefined;
  /** The reverse of `resource`. */
  readonly inputOf: (resource: string) => JsonObject;
  /** What `getIamPolicy` and `setIamPolicy` permissions start with. */
  readonly permission: string;
  readonly placeKey?: string;
}

const PLACES: readonly BindingPlace[] = [
  {
    holder: 'organization',
    start: 'organizations/',
    prefix: 'cloudresourcemanager.organizations',
    permission: 'resourcemanager.organizations',
    input: [organizationField],
    resource: (values) => values['organization'],
    inputOf: (resource) => ({ organization: resource }),
  },
  {
    holder: 'folder',
    start: 'folders/',
    prefix: 'cloudresourcemanager.folders',
    permission: 'resourcemanager.folders',
    input: [folderField, treeField],
    resource: (values) => values['folder'],
    inputOf: (resource) => ({ folder: resource }),
    placeKey: 'resource',
  },
  {
    holder: 'project',
    start: 'projects/',
    prefix: 'cloudresourcemanager.projects',
    permission: 'resourcemanager.projects',
    input: [projectIdField],
    resource: (values) => `projects/${textAt(values, 'project_id')}`,
    inputOf: (resource) => ({ project_id: resource.slice('projects/'.length) }),
  },
  {
    holder: 'billing_account',
    start: 'billingAccounts/',
    prefix: 'cloudbilling.billing_accounts',
    permission: 'billing.accounts',
    input: [billingAccountField({ required: true, isStatic: true })],
    resource: (values) => values['billing_account'],
    inputOf: (resource) => ({ billing_account: resource }),
  },
];

const LISTING: Listing = { name: 'binding', list };

export const kind = PLACES.map(defineBinding);

export function placeOf(resource: string): BindingPlace | undefined {
  return PLACES.find(({ start }) => resource.startsWith(start));
}

/** A grant of one role to one member on one resource, with or without a condition; always additive. */
export function defineBinding(place: BindingPlace): ResourceDefinition {
  const named = (values: ValueObject): Declared => ({
    desired: present({
      resource: place.resource(values),
      role: values['role'],
      member: values['member'],
      condition: values['condition'],
    }),
    options: present({ organization: place.placeKey === undefined ? undefined : values['organization'] }),
  });
  return {
    type: 'binding',
    service: 'iam',
    noun: 'grant',
    notes: 'Grants are additive: the other entries of a policy stay.',
    words: { subject: 'of {role} to {member} on {resource}', verbs: ['add', 'remove'] },
    order: {
      stage: 'access',
      project: (desired) => policyProject(textAt(desired, 'resource')),
      policy: (desired) => textAt(desired, 'resource'),
      references: (desired) => [textAt(desired, 'role'), textAt(desired, 'member'), ...poolOf(desired)],
    },
    places: ({ resource }) => ({ resource }),
    policyOf: (desired) => textAt(desired, 'resource'),
    policyEdit,
    traits: {
      protectedByDefault: false,
      takesContents: false,
      isContainer: false,
      endsWithContainer: true,
      isGrant: true,
    },
    fields: { resource: 'identity', role: 'identity', member: 'identity', condition: 'identity' },
    ...(place.placeKey === undefined ? {} : { placeKey: place.placeKey }),
    actions: [
      {
        name: `${place.prefix}.iam.ensure_binding`,
        kind: 'ensure',
        converge: 'ensure_iam_binding',
        result: GRANT,
        input: [...place.input, roleField, grantedMemberField, conditionField],
        expand: GRANT_LISTS,
        check: (values) => grantProblems(values, place.holder),
        declare: named,
      },
      {
        name: `${place.prefix}.iam.remove_binding`,
        kind: 'delete',
        converge: 'destroy',
        result: GRANT,
        input: [...place.input, roleField, memberField, conditionField],
        check: removalProblems,
        declare: named,
      },
      {
        name: `${place.prefix}.iam.get_policy`,
        kind: 'read',
        converge: 'single',
        words: { noun: 'access policy' },
        result: POLICY,
        input: place.input,
        declare: named,
        request: (desired) => policyRead(desired['resource']),
        read: (desired, reads) => reads.policy(textAt(desired, 'resource')),
      },
    ],
    urn: (desired) => bindingUrn(desired),
    ...(place.holder === 'project' ? { beforeProject: `${BINDING_URN}projects/` } : {}),
    batchKey: (desired) => `iam:${display(desired['resource'] ?? null)}`,
    requests,
    fromForeign: (urn, desired) => {
      const ours = grantOfFact(urn, desired);
      return ours !== null && textAt(ours.desired, 'resource').startsWith(place.start) ? ours : null;
    },
    containers: onResource,
    removal: (desired) => ({
      action: `google.${place.prefix}.iam.remove_binding`,
      input: {
        ...place.inputOf(textAt(desired, 'resource')),
        role: textAt(desired, 'role'),
        member: textAt(desired, 'member'),
        ...(desired['condition'] === undefined ? {} : { condition: desired['condition'] }),
      },
    }),
    permissions: policyPermissions(place.permission),
    observe,
    listing: LISTING,
  };
}

/** The plan shows only our grant. The writer sends the whole policy. */
function requests({ change, desired }: ChangeContext): readonly ApiRequest[] {
  const { resource = null, role = null, member = null, condition } = desired;
  const binding = {
    role: display(role),
    members: [display(member)],
    ...(condition === undefined ? {} : { condition: display(condition) }),
  };
  const isRemoval = change === 'delete';
  const bindings = isRemoval ? `(as read, without ${String(display(role))} for ${String(display(member))})` : [binding];
  const grant = {
    resource: display(resource),
    role: display(role),
    member: typeof member === 'string' ? normalizeMember(member) : display(member),
    ...(condition === undefined ? {} : { condition: display(condition) }),
  };
  return [
    {
      ...policyWrite(String(display(resource)), { bindings }),
      logical: isRemoval ? { remove: grant } : { add: grant },
    },
  ];
}

/** A pool's members name its project by number, so only the pool's id can match a step. */
function poolOf({ member = null }: ValueObject): readonly string[] {
  return /work(?:loadIdentity|force)Pools\/[^/]+/.exec(String(display(member))) ?? [];
}

function resultOf(resource: string, { role, member, condition }: Grant): JsonObject {
  return { resource, role, member, ...(condition === null ? {} : { condition }) };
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

async function observe(target: Target, reads: Reads): Promise<Observation> {
  if (isInsidePending(target)) return ABSENT;
  const resource = knownPlace(target, 'resource');
  if (resource === null) return placeUnknown(target, 'resource');
  const policy = await reads.policy(resource);
  if (policy.kind === 'failed') return unreadable(policy, target);
  const { address, urn } = target.declaration;
  if (isDowngraded(policy.value)) return { kind: 'unreadable', why: { ...policyDowngraded(resource), address, urn } };
  const grant = grantOf(target.desired);
  if (!hasGrant(policy.value, grant)) return ABSENT;
  if (resource.startsWith('projects/') && (await isGoing(resource.slice('projects/'.length), reads))) return ABSENT;
  const actual = resultOf(resource, grant);
  return found(actual, {
    actual,
    state: 'bound',
    blockers: target.forDelete ? lockout(policy.value, resource, target) : [],
  });
}

/** The plan only warns. The writer refuses, unless --allow-self-lockout is given. */
function lockout(policy: JsonObject, resource: string, target: Target): readonly Diagnostic[] {
  const grant = grantOf(target.desired);
  const after = (target.declaration.alongside ?? []).map(grantOf).reduce(addGrant, removeGrant(policy, grant));
  if (!isSettable(policy, resource) || isSettable(after, resource)) return [];
  const detail = `${grant.role} for ${grant.member} is the last grant that lets anyone set the policy of ${resource}, so apply refuses to remove it.`;
  return [
    diagnostic('SELF_LOCKOUT', detail, {
      address: target.declaration.address,
      severity: 'warning',
      hint: 'Grant it to someone else first, or pass --allow-self-lockout.',
    }),
  ];
}

async function list(survey: Survey): Promise<Listed> {
  const policies = await mapSome(survey.containers, async (name) => grantsIn(name, await survey.reads.policy(name)));
  return listedGrants(policies.flat(), survey, (resource) => {
    const place = placeOf(resource);
    return {
      home: resource,
      action: `google.${place?.prefix}.iam.ensure_binding`,
      input: place?.inputOf(resource) ?? {},
      within: place?.placeKey === undefined ? {} : { folder: { key: resource, by: 'result' } },
    };
  });
}
