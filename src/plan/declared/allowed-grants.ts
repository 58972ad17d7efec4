// The grants that an authoritative step allows: those that a step declares, and those that the log gives to another
// stack or playbook.

import { claimsOn, stackName } from '../../core/log/fold.ts';
import type { PolicyQuery } from '../../core/steps/authoritative-grants.ts';
import { displayObject, objectOf, textAt } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import type { Described } from '../../ownership/identity/grants-with-unknowns.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { type AccessRequest, type DeclaredAccess, declaredAccess, type Reach } from './access.ts';
import { recordedBy } from './undeclared-resources.ts';

export interface GrantsRequest extends AccessRequest {
  readonly openIntents: readonly OpenIntent[];
  readonly now: number;
}

export interface DeclaredGrants extends DeclaredAccess {
  readonly query: PolicyQuery;
  isAllowed(grant: Described, authority: PreparedStep): boolean;
}

export async function declaredGrants(request: GrantsRequest, reach: Reach): Promise<DeclaredGrants> {
  const { ownership } = request;
  const declared = await declaredAccess(request, reach);
  const creating = Map.groupBy(
    request.openIntents.filter(({ intent }) => intent.operation === 'create'),
    ({ intent: { urn, provider_fact: fact } }) =>
      ownership.keyOf(
        ownership.catalogueOf(urn)?.traitsOf(fact.resource_type).uniqueUrn?.(objectOf(fact.desired)) ?? urn,
      ),
  );
  return {
    ...declared,
    query: policyQuery(request, declared),
    isAllowed: (grant, { stack, playbook: name }) => {
      if (declared.whoDeclares(grant).certain.length > 0) return true;
      const isOthers = (claim: { readonly stack: string; readonly playbook?: string | null }) =>
        claim.stack !== stackName(stack) || (claim.playbook ?? name) !== name;
      const keys = [grant.urn, ...grant.aliases].map((urn) => ownership.keyOf(urn));
      const claims = keys.flatMap((key) => ownership.resources.get(key) ?? []).flatMap(claimsOn);
      const creates = keys.flatMap((key) => creating.get(key) ?? []).map(({ intent }) => intent.provider_fact);
      return [...claims, ...creates].some(isOthers) || claims.some(declared.isOfStep);
    },
  };
}

/** All that the provider must know of the playbooks and the log to survey a policy. */
function policyQuery({ prepared, ownership, now }: GrantsRequest, { steps, holders }: DeclaredAccess): PolicyQuery {
  const { playbook, options } = prepared;
  const owned = [...ownership.model.owned.values()];
  const ownedGrants = owned.filter((one) => ownership.hasTrait(one, 'isGrant'));
  const memberships = owned.filter((one) => ownership.hasTrait(one, 'membership'));
  const granted = [...ownedGrants.map(({ lastDesired }) => textAt(objectOf(lastDesired), 'resource')), ...holders];
  const isOurs = recordedBy([playbook], options);
  const ensured = steps.filter(({ spec }) => spec.kind === 'ensure' && !spec.isGrant);
  const resources = [
    ...ensured.map(({ spec, declaration: { urn, desired } }) => ({
      ...spec,
      urn: urn ?? '',
      lastDesired: displayObject(desired),
    })),
    ...owned.flatMap(claimsOn).filter((claim) => !isOurs(claim) && !ownership.hasTrait(claim, 'isGrant')),
  ];
  const urnsOf = (id: string) => ownership.withBareId(id).map(({ urn }) => urn);
  return { now, resources, granted, memberships, urnsOf };
}
