import { diagnostic } from '../../../../core/diagnostics.ts';
import type { ActionSpec, Observation } from '../../../../core/steps/action-spec.ts';
import { nearest } from '../../../../core/text/did-you-mean.ts';
import { isUnknown, omit, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { inputKeysOf, type LinkProblem, textField } from '../../../kit/inputs.ts';
import type { Target } from '../../../read-records.ts';
import type { ResourceDefinition } from '../../definition/define-resource.ts';
import { grantProblems, removalProblems } from '../../definition/grant-inputs.ts';
import { missingHolder } from '../../definition/missing-parent.ts';
import { linkResource } from '../../definition/policy-entry.ts';
import { policyResource, readPolicy, splitFullName, takesGrants } from '../../iam/requests.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { ABSENT, isInsidePending, knownPlace, placeUnknown, unreadable } from '../../read-kit/observations.ts';
import { isDefaultGroup, memberOn } from '../bigquery/dataset-access.ts';
import { defineBinding, limitsOf } from '../cloudresourcemanager/binding.ts';

export const RESOURCE_GRANTS = 'iam.bindings';

const CONTAINER =
  /^(?:(?:organizations|folders)\/\d+|(?:projects|billingAccounts)\/[\w.:-]+|folders\/by-display-name\/.+)$/;

const RESOURCE_FORMS =
  '"{{ steps.<step>.resource }}", a name like //pubsub.googleapis.com/projects/acme-logs/topics/audit, or projects/<id> for a whole project';

function resourceProblem(resource: string): string | null {
  if (CONTAINER.test(resource) || takesGrants(resource)) return null;
  return splitFullName(resource) === null
    ? `"${resource}" is not a full resource name. Write ${RESOURCE_FORMS}.`
    : `Google's API has no getIamPolicy for "${resource}". Check the name, or grant the role on the project.`;
}

const ACCOUNT_NAME = /^projects\/[^/]+\/serviceAccounts\/[^/]+$/;

/** An account's `name` is known before the plan, so it arrives here as text, and not as a reference to its step. */
function grantedResource(written: string): string {
  return policyResource(ACCOUNT_NAME.test(written) ? `//iam.googleapis.com/${written}` : written);
}

const grant = defineBinding({
  start: '//',
  actions: 'iam',
  permissions: '<service>.<collection>',
  field: {
    ...textField('resource', { required: true, normalize: grantedResource, rule: resourceProblem }),
    ifMissing: `write resource: ${RESOURCE_FORMS}`,
  },
  takesFolder: true,
});

/** A grant on any resource with an IAM policy. On a container it has the same URN as that container's own action. */
export const kind: ResourceDefinition = {
  ...grant,
  notes:
    "`google.iam.bindings` works on any resource that has an IAM policy, and on BigQuery datasets. Its `resource` is a full name, a `gs://` URL, or `{{ steps.<step>.resource }}`. BigQuery's tables and routines take no `condition`. To move a grant from a dataset's `access` or a bucket's `acl` to its own step, make both edits in one apply. Otherwise a later prune may need `--include-found` to revoke the grant.",
  example: {
    resource: '//pubsub.googleapis.com/projects/acme-logs/topics/audit',
    role: 'roles/pubsub.publisher',
    member: 'group:security@acme.example',
  },
  actions: grant.actions.flatMap((action) => {
    if (action.kind === 'read') return [];
    return {
      ...action,
      name: `${RESOURCE_GRANTS}.${action.kind}`,
      check: action.kind === 'ensure' ? check : checkRemoval,
      hintForKey: resourceHint([...inputKeysOf(action.input), ...(action.expand?.keys ?? [])]),
    };
  }),
  order: { ...grant.order, parent: (desired) => splitFullName(textAt(desired, 'resource'))?.name ?? '' },
  places: ({ resource }) => ({
    resource: typeof resource === 'string' ? (splitFullName(resource)?.name ?? resource) : resource,
  }),
  linkSteps: (desired, stepAt) => withOurMember(linkResource(desired, stepAt)),
  // A result that Google takes as it is keeps its spelling, because facts have that in their URNs.
  normalize: ({ resource }) =>
    typeof resource === 'string'
      ? { resource: resourceProblem(resource) === null ? resource : grantedResource(resource) }
      : {},
  observe,
};

const CONTAINER_KEYS = [
  [/^project(?:_id|Id)?$/, 'projects/<id>'],
  [/^folder(?:_id|Id)?$/, 'folders/<number>'],
] as const;

/** Other tools name the resource by keys of its kind. Beside such a key, `project` only says where the resource is. */
function resourceHint(known: readonly string[]): ActionSpec['hintForKey'] {
  return (key, input) => {
    const strays = Object.keys(input).filter((one) => nearest(one, known) === null);
    if ('resource' in input || !strays.includes(key)) return null;
    const [, container] = (strays.length === 1 && CONTAINER_KEYS.find(([form]) => form.test(key))) || [];
    return { hint: `write resource: ${container ?? RESOURCE_FORMS}`, insteadOf: 'resource' };
  };
}

function check(values: ValueObject): readonly LinkProblem[] {
  return grantProblems(checkable(values), limitsOf(textAt(values, 'resource')));
}

function checkRemoval(values: ValueObject): readonly LinkProblem[] {
  return removalProblems(checkable(values));
}

/** Rewrites a dataset's default member to the canonical form that URNs, policies and the log have. */
function withOurMember(values: ValueObject): ValueObject {
  const member = textAt(values, 'member');
  return isDefaultGroup(member) ? { ...values, member: memberOn(textAt(values, 'resource'), member) } : values;
}

/** Only linking tells whether another step's resource is a dataset, so `observe` checks its default members. */
function checkable(values: ValueObject): ValueObject {
  const mustWait = isUnknown(values['resource']) && isDefaultGroup(textAt(values, 'member'));
  return mustWait ? omit(values, ['member']) : withOurMember(values);
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  const member = textAt(target.desired, 'member');
  if (isDefaultGroup(member)) {
    const detail = `"${member}" works only on a BigQuery dataset whose name the plan knows.`;
    const hint = 'Name the project: projectOwner:<project>, projectEditor:<project> or projectViewer:<project>.';
    return unreadable({ why: diagnostic('INVALID_VALUE', detail, { hint }) }, target);
  }
  const resource = knownPlace(target, 'resource');
  if (resource === null) return target.pending.size > 0 ? ABSENT : placeUnknown(target, 'resource');
  // The name may have come from another step.
  const wrong = resourceProblem(resource);
  if (wrong !== null) return unreadable({ why: diagnostic('INVALID_VALUE', wrong) }, target);
  const policy = CONTAINER.test(resource) || isInsidePending(target) ? null : await readPolicy(resource, reads);
  if (policy?.kind !== 'failed' || policy.status !== 404) return grant.observe(target, reads);
  const detail = `${resource} does not exist, so Google will refuse the grant unless the resource is created first.`;
  return { kind: 'absent', warnings: missingHolder(splitFullName(resource)?.name ?? resource, detail, target) };
}
