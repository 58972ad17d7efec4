import { hintOf } from '../../../core/advice.ts';
import { diagnostic } from '../../../core/diagnostics.ts';
import type { FoundGrants, UncoveredGrant } from '../../../core/documents/reports.ts';
import { compareText } from '../../../core/graph.ts';
import { type Owned, type OwnershipModel, urnsByResourceId } from '../../../core/log/fold.ts';
import { objectOf, textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reading.ts';
import { definitionOf, GENERIC_KINDS } from '../actions.ts';
import { mapSome } from '../definition/listing.ts';
import { EVERYBODY } from '../iam/field-grants.ts';
import { memberMatcher, SERVICE_AGENTS } from '../iam/members.ts';
import { grantKey } from '../iam/policy.ts';
import { grantsInField, policyResource, readPolicy, splitFullName, takesGrants } from '../iam/requests.ts';
import { projectIdOf } from '../names.ts';
import { Reads } from '../reads/reads.ts';
import { bindingUrn, grantOf, grantsIn } from '../services/cloudresourcemanager/binding.ts';
import type { GoogleClient } from '../transport/client.ts';
import { isContents, spellingsOf } from '../watching/services.ts';
import { subjectOfFact } from '../watching/subjects.ts';
import { readOnlyClient } from './reader.ts';

export interface GrantsRequest {
  /** The stack whose resources, and the resources of whose grants, are checked. */
  readonly mine: OwnershipModel;
  /** All stacks: a grant that any of them owns is covered. */
  readonly all: OwnershipModel;
  /** Patterns of members that are left out; null: Google's service agents (`SERVICE_AGENTS`). */
  readonly leaveOut: readonly string[] | null;
}

/** Finds the live grants that no stack owns. An unreadable policy is reported, and the others are still checked. */
export async function findUncoveredGrants(client: GoogleClient, request: GrantsRequest): Promise<FoundGrants> {
  const reads = new Reads(readOnlyClient(client));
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
  for (const owned of request.mine.owned.values()) {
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
  return {
    grants: live.filter((grant) => !isLeftOut(grant.member) && !covered.has(`${grant.resource} ${grantKey(grant)}`)),
    diagnostics: results.flatMap(({ diagnostics }) => diagnostics),
  };
}

interface Policy {
  readonly resource: string;
  readonly stack: string;
  /** The resource itself, if the stack owns it. */
  readonly holder: Owned | undefined;
  /** The stack manages access there, so a failed read is an error. Elsewhere the caller may well lack the permission. */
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
  if (read.kind === 'failed') {
    const detail = `The grants on ${resource} are unchecked: ${read.why.detail}`;
    const warning = diagnostic('GRANTS_UNCHECKED', detail, { hint: hintOf(read.why) });
    return { grants: [], diagnostics: [isRequired ? { ...read.why, severity: 'error', detail } : warning] };
  }
  const { coversGrant } = spellingsOf(splitFullName(resource)?.service ?? '');
  const grants = read.found
    .filter((grant) => grant.condition !== null || coversGrant?.(grant, objectOf(holder?.lastDesired)) !== true)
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
