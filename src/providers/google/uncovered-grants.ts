import type { Diagnostic } from '../../core/diagnostics.ts';
import { type OwnershipModel, urnsByResourceId } from '../../core/fold.ts';
import type { UncoveredGrant } from '../../core/reports.ts';
import { isJsonObject, type JsonObject, textAt } from '../../core/value.ts';
import { ReadFailed } from '../kit/reading.ts';
import { definitionOf } from './actions.ts';
import { openReads } from './cached-reads.ts';
import { grantsIn } from './grants.ts';
import { byProjectId, type UrnsOf } from './hierarchy/urns.ts';
import { grantKey } from './iam-policy.ts';
import { memberMatcher, SERVICE_AGENTS } from './members.ts';
import { hasPolicy } from './policy-requests.ts';
import { readOnlyClient } from './reader.ts';
import type { GoogleClient } from './transport/client.ts';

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
  const reads = openReads(readOnlyClient(client));
  const urns = urnsByResourceId(request.all);
  const urnsOf: UrnsOf = (id) => urns.get(id) ?? [];
  const covered = coveredGrants(request.all, urnsOf);
  const isLeftOut = memberMatcher(request.leaveOut ?? SERVICE_AGENTS);
  const found = await Promise.all(
    scopesOf(request.mine, urnsOf).map(async (resource) => {
      try {
        const policy = await reads.policy(resource);
        if (policy.kind === 'failed') return { grants: [], diagnostics: [unchecked(resource, policy.why)] };
        const grants = grantsIn(resource, policy);
        const open = grants.filter(
          (grant) => !isLeftOut(grant.member) && !covered.has(`${resource} ${grantKey(grant)}`),
        );
        const shown = open.map(({ role, member, condition }) => ({ resource, role, member, condition }));
        return { grants: shown, diagnostics: [] };
      } catch (error) {
        if (!(error instanceof ReadFailed)) throw error;
        return { grants: [], diagnostics: [unchecked(resource, error.why)] };
      }
    }),
  );
  return {
    grants: found.flatMap(({ grants }) => grants),
    diagnostics: found.flatMap(({ diagnostics }) => diagnostics),
  };
}

function unchecked(resource: string, why: Diagnostic): Diagnostic {
  return { ...why, severity: 'error', detail: `The grants on ${resource} are unchecked: ${why.detail}` };
}

/** Resources whose policy is partly this stack's business, sorted. */
function scopesOf({ owned }: OwnershipModel, urnsOf: UrnsOf): readonly string[] {
  const scopes = [...owned.values()].flatMap(({ provider, resourceType, resourceId, urn, lastDesired }) => {
    if (provider !== 'google') return [];
    const desired: JsonObject = isJsonObject(lastDesired) ? lastDesired : {};
    return definitionOf(resourceType, urn)?.policyOf?.(desired, resourceId) ?? [];
  });
  return [...new Set(scopes.map((scope) => byProjectId(scope, urnsOf)))]
    .filter((scope) => /^[a-zA-Z]+\/[^/]+$/.test(scope) || hasPolicy(scope))
    .sort();
}

function coveredGrants({ owned }: OwnershipModel, urnsOf: UrnsOf): ReadonlySet<string> {
  const keys = [...owned.values()].flatMap(({ provider, resourceType, lastDesired }) => {
    if (provider !== 'google' || !definitionOf(resourceType, '')?.traits?.isGrant || !isJsonObject(lastDesired))
      return [];
    const condition = lastDesired['condition'];
    const grant = {
      role: textAt(lastDesired, 'role'),
      member: textAt(lastDesired, 'member'),
      condition: isJsonObject(condition) ? condition : null,
    };
    return [`${byProjectId(textAt(lastDesired, 'resource'), urnsOf)} ${grantKey(grant)}`];
  });
  return new Set(keys);
}
