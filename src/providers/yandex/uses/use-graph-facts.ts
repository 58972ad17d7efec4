// The facts from which the engine's graph learns who uses what. used-ids.ts says which ids of a response count.

import type { Change } from '../../../core/changes/change.ts';
import type { Identified, Placed, PresentObservation } from '../../../core/steps/action-spec.ts';
import type { LiveState, ProviderCatalogue } from '../../../core/steps/catalogue.ts';
import { textsIn } from '../../../core/value-paths.ts';
import { type JsonObject, listAt, objectOf, omit, textAt, type ValueObject } from '../../../core/values/value.ts';
import { findKind, kindOf } from '../actions.ts';
import { alternativesTo, changesBy } from '../define-kind.ts';
import { objectsAt } from '../inputs/fields.ts';
import type { KindDefinition } from '../kind-types.ts';
import { AUTO_DELETED, allUses, type Deployment, type Live } from '../live-resource.ts';
import { usedIdsIn } from './used-ids.ts';

type Side = 'before' | 'after';
type User = Placed & LiveState;
type Candidate = Identified & LiveState;

const isVersion = (resourceType: string) => findKind(resourceType)?.results.hasPayload === true;

export const uses: ProviderCatalogue['uses'] = {
  // Each reference is a whole id, so `containersOf` and `namesOf` find them all.
  usesAmong: () => () => [],
  needsAmong: (candidates, all) => ({
    access: grantsAmong(candidates),
    latest: latestVersionsAmong(candidates, all),
    parts: null,
    // A read shows the older versions, so nothing is guessed: see `usageOf`.
    revision: null,
    pinned: null,
    ingress: null,
    // An id is unique, so it is a mention wherever it stands.
    variable: null,
    upkeep: null,
  }),
  namesOf,
  hasLiveNames: (resourceType) => liveNameKeys(resourceType).length > 0,
  addressesOf: () => [],
  liveValues,
  isRollingOut: () => false,
};

function liveValues({ undeclared, change, resource, usage }: PresentObservation, side: Side): JsonObject {
  const definition = findKind(textAt(objectOf(resource), 'kind'));
  // The fields name the attached disks too, and follow an update. A grant that no step declares keeps no account.
  const noUses = [definition?.acl?.field ?? AUTO_DELETED];
  const values = { ...omit(undeclared?.({}).live ?? {}, noUses), ...change[side], ...usage?.(side) };
  return side === 'before' || definition === null ? values : omit(values, outdatedBy(definition, change));
}

/** A read shows the same ids as one field and as a list, so an update of either outdates the other. */
function outdatedBy(definition: KindDefinition, { diff }: Change): readonly string[] {
  return Object.keys(diff).flatMap((field) => alternativesTo(definition, field).filter((other) => !(other in diff)));
}

/** The ids that a resource uses before or after its update. Those that the update brings are in its fields. */
export function usageOf(live: Live, change: Change, desired: ValueObject, side: Side): JsonObject {
  if (side === 'before') return { used_ids: allUses(live) };
  const changed = [...Object.keys(change.diff), ...outdatedBy(kindOf(live.kind), change)];
  const ended = changed.flatMap((field) => textsIn(live.fields[field])).flatMap((text) => text.split(','));
  const ofDeployments = deploymentsAfter(live, change, desired).flatMap((one) => one.uses);
  return {
    used_ids: [...live.uses.filter((id) => !ended.includes(id)), ...ofDeployments],
    is_redeployed: deploys(live, change),
    tagged_ids: ofDeployments,
  };
}

export function deploys({ kind }: Live, { diff }: Change): boolean {
  return changesBy(kindOf(kind), 'deploy', Object.keys(diff));
}

/** The present deployments that get calls after the update too, with the tags that they keep. */
export function deploymentsAfter(live: Live, change: Change, desired: ValueObject): readonly Deployment[] {
  const { deployments = [] } = live;
  if (!deploys(live, change)) return deployments;
  const given = listAt(desired, 'tags');
  return deployments
    .map((one) => ({ ...one, tags: one.tags.filter((tag) => !given.includes(tag)) }))
    .filter(({ tags }) => tags.length > 0);
}

/** The live values that name a resource, and that do not have its id as a word. */
function liveNameKeys(resourceType: string): readonly string[] {
  if (isVersion(resourceType)) return ['version_ids'];
  const { results, links } = findKind(resourceType) ?? {};
  if (links?.isUsedByIp) return ['public_addresses'];
  return (results?.outputs ?? []).filter((key) => ['url', 'host', 'key_id'].includes(key));
}

function namesOf({ resourceType, resourceId, live }: Candidate): readonly string[] {
  if (resourceId === null || findKind(resourceType)?.isGrant) return [];
  const addresses = liveNameKeys(resourceType).flatMap((key) => textsIn(objectOf(live)[key]));
  // A version's id in the log begins with its secret's.
  const version = isVersion(resourceType) ? resourceId.split('/').slice(-1) : [];
  return [resourceId, ...version, ...addresses.map((address) => address.replace(/^https:\/\//, ''))];
}

/** A resource acts with the grants of its service accounts, and names only the accounts. A bucket acts as nobody. */
function grantsAmong(all: readonly Placed[]): (user: User) => readonly string[] {
  const grants = all.filter(({ resourceType }) => findKind(resourceType)?.isGrant);
  const byAccount = Map.groupBy(grants, ({ lastDesired }) => {
    const fields = objectOf(lastDesired);
    return textAt(fields, 'service_account_id') || textAt(fields, 'subject').replace(/^serviceAccount:/, '');
  });
  return ({ resourceType, lastDesired, live = null }) => {
    const definition = findKind(resourceType);
    if (definition === null || definition.isGrant || definition.acl || grants.length === 0) return [];
    const named = usedIdsIn(definition.uses, [lastDesired, live]);
    return named.flatMap((id) => byAccount.get(id) ?? []).map((grant) => grant.urn);
  };
}

/**
 * A variable without a version gets the secret's current one with each deployment. So it needs the step that has written
 * its entry, and the step of the current version if this run deploys it.
 */
function latestVersionsAmong(candidates: readonly Candidate[], all: readonly Identified[]) {
  const bySecret = <One extends Placed>(resources: readonly One[]) =>
    Map.groupBy(
      resources.filter(({ resourceType }) => isVersion(resourceType)),
      ({ lastDesired }) => textAt(objectOf(lastDesired), 'lockbox_id'),
    );
  const [going, versions] = [bySecret(candidates), bySecret(all)];
  return (user: User): readonly string[] => {
    const variables = objectsAt(objectOf(user.lastDesired), 'lockbox_variables').filter((one) => !one['version_id']);
    const isToBeMade = user.live === undefined && !('resourceId' in user);
    const isDeployed = isToBeMade || objectOf(user.live)['is_redeployed'] === true;
    return variables.flatMap((variable) => {
      const [secretId, key] = [textAt(variable, 'id'), textAt(variable, 'key')];
      const writers = (versions.get(secretId) ?? []).filter((one) => entriesOf(one).includes(key));
      const isNeeded = (one: Candidate) => {
        const { current_entries: current, is_current: isCurrent } = objectOf(one.live);
        const isWriter = writers.some(({ urn }) => urn === one.urn);
        const hasValue = Array.isArray(current) ? current.includes(key) : isWriter && writers.length === 1;
        return hasValue || (isDeployed && isCurrent === true);
      };
      return (going.get(secretId) ?? []).filter(isNeeded).map(({ urn }) => urn);
    });
  };
}

function entriesOf({ resourceType, lastDesired }: Placed): readonly string[] {
  return kindOf(resourceType).child?.entryKeys?.(objectOf(lastDesired)) ?? [];
}
