import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { UncoveredGrant } from '../../../core/documents/reports.ts';
import { type Owned, type OwnershipModel, urnsByResourceId } from '../../../core/log/fold.ts';
import { objectOf, textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reading.ts';
import { definitionOf } from '../actions.ts';
import { memberMatcher, SERVICE_AGENTS } from '../iam/members.ts';
import { grantKey } from '../iam/policy.ts';
import { hasPolicy, readPolicy } from '../iam/requests.ts';
import { projectIdOf } from '../names.ts';
import { Reads } from '../reads/reads.ts';
import { grantOf, grantsIn } from '../services/cloudresourcemanager/binding.ts';
import type { GoogleClient } from '../transport/client.ts';
import { readOnlyClient } from './reader.ts';

export interface GrantsRequest {
  /** The stack whose projects, folders and granted resources are checked. */
  readonly mine: OwnershipModel;
  /** All stacks: a grant that any of them owns is covered. */
  readonly all: OwnershipModel;
  /** Patterns of members that are left out; null: Google's service agents (`SERVICE_AGENTS`). */
  readonly leaveOut: readonly string[] | null;
}

export interface GrantsFound {
  readonly grants: readonly UncoveredGrant[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Finds the live grants that no stack owns. An unreadable policy is reported, and the others are still checked. */
export async function findUncoveredGrants(client: GoogleClient, request: GrantsRequest): Promise<GrantsFound> {
  const reads = new Reads(readOnlyClient(client));
  const urns = urnsByResourceId(request.all);
  const withProjectId = (name: string) =>
    name.replace(/(?<=^projects\/)\d+$/, (number) => projectIdOf(number, (id) => urns.get(id) ?? []));
  const covered = new Set<string>();
  for (const { provider, resourceType, lastDesired } of request.all.owned.values()) {
    if (provider !== 'google' || !definitionOf(resourceType, '')?.traits?.isGrant) continue;
    const desired = objectOf(lastDesired);
    covered.add(`${withProjectId(textAt(desired, 'resource'))} ${grantKey(grantOf(desired))}`);
  }
  const isLeftOut = memberMatcher(request.leaveOut ?? SERVICE_AGENTS);
  const names = new Set([...request.mine.owned.values()].map(policyOf).map(withProjectId));
  const resources = [...names].filter((name) => /^[a-zA-Z]+\/[^/]+$/.test(name) || hasPolicy(name)).sort();
  const results = await Promise.all(resources.map((resource) => liveGrants(resource, reads)));
  const live = results.flatMap(({ grants }) => grants);
  return {
    grants: live.filter((grant) => !isLeftOut(grant.member) && !covered.has(`${grant.resource} ${grantKey(grant)}`)),
    diagnostics: results.flatMap(({ diagnostics }) => diagnostics),
  };
}

/** The resource whose policy concerns the owner of this one, or ''. */
function policyOf({ provider, resourceType, resourceId, urn, lastDesired }: Owned): string {
  const kind = provider === 'google' ? definitionOf(resourceType, urn) : null;
  return kind?.policyOf?.(objectOf(lastDesired), resourceId) ?? '';
}

async function liveGrants(resource: string, reads: Reads) {
  const policy = await readPolicy(resource, reads);
  const read = policy.kind === 'failed' ? policy : await discovery(async () => grantsIn(resource, policy));
  if (read.kind === 'complete') return { grants: read.found, diagnostics: [] };
  const detail = `The grants on ${resource} are unchecked: ${read.why.detail}`;
  return { grants: [], diagnostics: [{ ...read.why, severity: 'error' as const, detail }] };
}
