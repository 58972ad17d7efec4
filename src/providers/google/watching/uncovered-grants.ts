import type { FoundGrants, UncoveredGrant } from '../../../core/documents/reports.ts';
import { compareText } from '../../../core/graph.ts';
import { type Owned, urnsByResourceId } from '../../../core/log/fold.ts';
import { objectOf, textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reading.ts';
import { type GrantsQuery, LEFT_OUT_MEMBERS, leftOutGrants, uncheckedGrants } from '../../watcher.ts';
import { definitionOf, GENERIC_KINDS } from '../actions.ts';
import { mapSome } from '../definition/listing.ts';
import { EVERYBODY } from '../iam/field-grants.ts';
import { memberMatcher, SERVICE_AGENTS } from '../iam/members.ts';
import { grantKey } from '../iam/policy.ts';
import { grantsInField, policyResource, readPolicy, splitFullName, takesGrants } from '../iam/requests.ts';
import { projectIdOf } from '../names.ts';
import type { Reads } from '../reads/reads.ts';
import { bindingUrn, grantOf, grantsIn } from '../services/cloudresourcemanager/binding.ts';
import { isContents, spellingsOf } from './services.ts';
import { subjectOfFact } from './subjects.ts';

const DEFAULT_GRANTS = 'default grants of buckets and datasets';
const AGENTS = "grants of Google's service agents";

/** Finds the live grants that no stack owns. */
export async function findUncoveredGrants(request: GrantsQuery, reads: Reads): Promise<FoundGrants> {
  const urns = urnsByResourceId(request.all);
  const withProjectId = (name: string) =>
    name.replace(/(?<=(?:^|\/)projects\/)\d+(?=\/|$)/, (number) => projectIdOf(number, (id) => urns.get(id) ?? []));
  const covered = new Set<string>();
  for (const { provider, resourceType, lastDesired } of request.all.owned.values()) {
    if (provider !== 'google' || !definitionOf(resourceType, '')?.traits?.isGrant) continue;
    const desired = objectOf(lastDesired);
    covered.add(`${withProjectId(textAt(desired, 'resource'))} ${grantKey(grantOf(desired))}`);
  }
  const isLeftOut = memberMatcher(request.leaveOut ?? SERVICE_AGENTS);
  const policies = new Map<string, Policy>();
  for (const owned of request.mine) {
    const { name, isOwn, isRequired } = policyOf(owned);
    const resource = withProjectId(name);
    if (!(/^[a-zA-Z]+\/[^/]+$/.test(resource) || takesGrants(resource))) continue;
    const known = policies.get(resource);
    const holder = isOwn ? owned : known?.holder;
    policies.set(resource, {
      resource,
      holder,
      isRequired: isRequired || known?.isRequired === true,
      stack: owned.stack,
    });
  }
  const sorted = [...policies.values()].sort((a, b) => compareText(a.resource, b.resource));
  const results = await mapSome(sorted, (policy) => liveGrants(policy, reads));
  const live = results.flatMap(({ grants }) => grants);
  const unrecorded = live.filter((grant) => !covered.has(`${grant.resource} ${grantKey(grant)}`));
  const whyLeftOut = (grant: UncoveredGrant) => {
    if (isDefault(grant, policies.get(grant.resource)?.holder)) return DEFAULT_GRANTS;
    if (!isLeftOut(grant.member)) return null;
    return request.leaveOut === null ? AGENTS : LEFT_OUT_MEMBERS;
  };
  return {
    ...leftOutGrants(unrecorded, whyLeftOut),
    diagnostics: results.flatMap(({ diagnostics }) => diagnostics),
  };
}

function isDefault(grant: UncoveredGrant, holder: Owned | undefined): boolean {
  const { isDefaultGrant } = spellingsOf(splitFullName(grant.resource)?.service ?? '');
  return grant.condition === null && isDefaultGrant?.(grant, objectOf(holder?.lastDesired)) === true;
}

interface Policy {
  readonly resource: string;
  readonly stack: string;
  /** The resource itself, if the stack owns it. */
  readonly holder: Owned | undefined;
  /** The stack manages access there. */
  readonly isRequired: boolean;
}

/** The resource whose policy concerns the owner of this one; '' if there is none. */
function policyOf(owned: Owned) {
  const { provider, resourceType, resourceId, urn, lastDesired } = owned;
  const kind = provider === 'google' ? definitionOf(resourceType, urn) : null;
  if (kind === null || GENERIC_KINDS.named(resourceType) === null) {
    const name = kind?.policyOf?.(objectOf(lastDesired), resourceId) ?? '';
    return { name, isOwn: kind?.traits?.isGrant !== true, isRequired: grantsInField(name) === undefined };
  }
  const { service, names: [own] = [] } = subjectOfFact(owned) ?? {};
  const name =
    own === undefined || isContents(resourceType) ? '' : policyResource(`//${service}.googleapis.com/${own}`);
  return { name, isOwn: true, isRequired: false };
}

async function liveGrants({ resource, stack, holder, isRequired }: Policy, reads: Reads): Promise<FoundGrants> {
  const policy = await readPolicy(resource, reads);
  // `drift` reports a resource that is gone.
  if (policy.kind === 'failed' && policy.status === 404 && !isRequired) return { grants: [], diagnostics: [] };
  const read = policy.kind === 'failed' ? policy : await discovery(async () => grantsIn(resource, policy));
  if (read.kind === 'failed') return uncheckedGrants(resource, read.why, isRequired);
  const { declaresGrant } = spellingsOf(splitFullName(resource)?.service ?? '');
  const grants = read.found
    .filter((grant) => grant.condition !== null || declaresGrant?.(grant, objectOf(holder?.lastDesired)) !== true)
    .map(
      (grant): UncoveredGrant => ({
        ...grant,
        urn: bindingUrn({ ...grant }) ?? '',
        stack,
        isPublic: EVERYBODY.includes(grant.member),
        holder: holder?.urn ?? null,
      }),
    );
  return { grants, diagnostics: [] };
}
