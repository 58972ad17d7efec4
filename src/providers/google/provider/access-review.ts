// Judges each IAM policy as it would be after all the writes of a plan: whether somebody can still set it, and whether
// it stays within Google's limits.

import { sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, detailText, diagnostic, isError } from '../../../core/diagnostics.ts';
import type { AccessFinding, AccessQuery, AccessWrite } from '../../../core/steps/access-review.ts';
import { type JsonObject, objectOf, textAt } from '../../../core/values/value.ts';
import { kindOf } from '../actions.ts';
import { LockoutCheck, possibleLockout } from '../iam/lockout.ts';
import { asListed, type Grant, grantKey, listedGrantsOf } from '../iam/policy.ts';
import { exceededLimit, SMALLER_POLICY } from '../iam/policy-size.ts';
import { isContainer, readPolicy, wasPolicyRead } from '../iam/requests.ts';
import { type Reads, valueOr } from '../read-kit/cached-reads.ts';
import { grantOf } from '../services/cloudresourcemanager/binding.ts';
import { type Effect, withLeavingMembers } from './emptied-groups.ts';

/** The writes that bear on one policy. */
interface Edits {
  readonly resource: string;
  /** The writes that add or remove the policy's grants. */
  readonly direct: readonly Effect[];
  /** The writes that delete a member or change a custom role, and so affect any policy with grants of those. */
  readonly indirect: readonly Effect[];
  /** The address of the step that deletes the resource itself. */
  readonly endedBy: string | undefined;
}

export async function reviewAccess({ writes, granted }: AccessQuery, reads: Reads): Promise<readonly AccessFinding[]> {
  const effects = writes.map(withEffect);
  const findings = await reviewEffects(effects, granted, reads);
  const isJoin = ({ membership, change }: Effect) => membership !== undefined && change === 'create';
  const joins = Map.groupBy(effects.filter(isJoin), ({ membership }) => membership?.group);
  const swapped = effects.filter(({ membership, change }) => change === 'delete' && joins.has(membership?.group));
  if (swapped.length === 0) return findings;

  // The last members of the administrators' group stay until the new ones have joined.
  const withoutJoins = await reviewEffects(
    effects.filter((one) => !isJoin(one)),
    granted,
    reads,
  );
  const untilJoined = swapped.flatMap(({ address, membership }) => {
    const unlessAfter = joins.get(membership?.group)?.map((join) => join.address) ?? [];
    return withoutJoins.filter((one) => one.address === address).map((one) => ({ ...one, unlessAfter }));
  });
  return [...findings, ...untilJoined];
}

async function reviewEffects(planned: readonly Effect[], granted: AccessQuery['granted'], reads: Reads) {
  const effects = await withLeavingMembers(planned, reads);
  const ended = new Map(
    effects.flatMap(({ endsPolicies = [], address }) => endsPolicies.map((name) => [name, address])),
  );
  const indirect = effects.filter(({ endsMember, role }) => endsMember !== undefined || role !== undefined);
  const direct = Map.groupBy(effects, ({ policy }) => policy);
  const logged = Map.groupBy(indirect.length === 0 ? [] : granted(), (grant) => textAt(grant, 'resource'));
  const edited = effects.flatMap(({ isOwn, policy }) => (isOwn && policy !== undefined ? policy : []));
  const reached = (await reachedPolicies(indirect, logged, reads)).filter((resource) => !ended.has(resource));
  const mustRead = new Set([
    ...reached,
    ...effects.flatMap(({ policy = '', removes = [] }) => removes.map(() => policy)),
  ]);

  const reviews = [...new Set([...edited, ...reached])].map(async (resource) => {
    const endedBy = ended.get(resource);
    const edits = { resource, direct: direct.get(resource) ?? [], indirect: endedBy ? [] : indirect, endedBy };
    // The plan has not read the policy of a resource that it creates.
    if (!mustRead.has(resource) && !wasPolicyRead(resource, reads)) return oversize(edits, {});
    const answer = await readPolicy(resource, reads);
    if (answer.kind === 'failed' && answer.status !== 404) return unread(edits, logged.get(resource) ?? [], reads);
    const policy = valueOr(answer, {});
    return [...(await lockouts(edits, policy, reads)), ...oversize(edits, policy)];
  });
  return (await Promise.all(reviews)).flat();
}

function withEffect(write: AccessWrite): Effect {
  return { ...write, ...kindOf(write.declaration).accessEffect?.(write, objectOf(write.live?.resource)) };
}

/** Whether the write deletes the grant's member, or deletes or changes its role. */
function undermines({ endsMember, role, change }: Effect, grant: Grant): boolean {
  return endsMember?.(grant.member) === true || (role?.name === grant.role && change !== 'create');
}

/** No request lists a member's grants. So the log says where to look, besides the policies that were read anyway. */
async function reachedPolicies(
  indirect: readonly Effect[],
  logged: ReadonlyMap<string, readonly JsonObject[]>,
  reads: Reads,
): Promise<readonly string[]> {
  const own = indirect.filter(({ isOwn, change }) => isOwn && change !== 'create');
  if (own.length === 0) return [];
  const isAffected = (grant: JsonObject) => own.some((effect) => undermines(effect, grantOf(grant)));
  const known = [...logged].filter(([resource, grants]) => wasPolicyRead(resource, reads) || grants.some(isAffected));
  const homes = await Promise.all(own.map(({ homes }) => homes?.(reads) ?? []));
  return [...known.map(([resource]) => resource), ...homes.flat()].filter(isContainer);
}

function withoutRemoved(grants: readonly Grant[], { direct }: Edits): readonly Grant[] {
  const removed = new Set(direct.flatMap(({ removes = [] }) => removes.map(grantKey)));
  return removed.size === 0 ? grants : grants.filter((grant) => !removed.has(grantKey(grant)));
}

async function lockouts(edits: Edits, live: JsonObject, reads: Reads): Promise<readonly AccessFinding[]> {
  const { resource, direct, indirect, endedBy } = edits;
  const before = listedGrantsOf(live);
  const undermined = (effect: Effect) => before.filter((grant) => undermines(effect, grant));
  const losses = [
    ...direct.map((effect) => ({ effect, lost: (effect.removes ?? []).map((grant) => asListed(live, grant)) })),
    ...(isContainer(resource) ? indirect : []).map((effect) => ({ effect, lost: undermined(effect) })),
  ].filter(({ effect, lost }) => effect.isOwn && lost.length > 0);
  if (losses.length === 0) return [];

  const survives = ({ member }: Grant) => !indirect.some(({ endsMember }) => endsMember?.(member));
  const gainsOf = ({ adds = [] }: Effect) => adds.filter(survives);
  const staying = withoutRemoved(before, edits).filter(survives);
  const policy = {
    resource,
    lost: losses.flatMap(({ lost }) => lost),
    roles: new Map(indirect.flatMap(({ role }) => (role === undefined ? [] : [[role.name, role.fields] as const]))),
  };
  const atEnd = await LockoutCheck.of({ ...policy, after: [...staying, ...direct.flatMap(gainsOf)] }, reads);
  const withoutGains = await LockoutCheck.of({ ...policy, after: staying }, reads);
  const heirs = direct.filter((effect) => gainsOf(effect).some((grant) => atEnd.isAdministrator(grant)));

  return losses.flatMap(({ effect, lost }): readonly AccessFinding[] => {
    const { address } = effect;
    const why = gravest(atEnd, effect, lost);
    if (why?.code === 'LAST_OWNER' && endedBy !== undefined) return [{ address, why, unlessAfter: [endedBy] }];
    if (why !== null && isError(why)) return [{ address, why }];
    const untilHeirs = heirs.includes(effect) ? null : gravest(withoutGains, effect, lost);
    const warnings = why === null ? [] : [{ address, why }];
    if (untilHeirs === null || !isError(untilHeirs)) return warnings;
    return [...warnings, { address, why: untilHeirs, unlessAfter: heirs.map((heir) => heir.address) }];
  });
}

function gravest(check: LockoutCheck, effect: Effect, lost: readonly Grant[]): Diagnostic | null {
  const removesUnnamedGrant = effect.policy !== undefined && effect.declaration.isByAuthority === true;
  const all = lost.flatMap((grant) => check.judge(grant, removesUnnamedGrant) ?? []);
  const why = all.find(isError) ?? all[0];
  if (why === undefined || effect.policy !== undefined) return why ?? null;
  if (effect.emptiesGroup) return possibleLockout(`${detailText(why)} After this plan, that group has no member.`);
  return { ...why, detail: sentence`${why.detail} This step would take that access away.` };
}

/** Warns of each write that removes an administrator of a policy that can't be read, going by the grants in the log. */
async function unread({ resource, indirect }: Edits, logged: readonly JsonObject[], reads: Reads) {
  const findings = indirect
    .filter(({ isOwn }) => isOwn)
    .map(async (effect): Promise<readonly AccessFinding[]> => {
      const lost = logged.map(grantOf).filter((grant) => undermines(effect, grant));
      if (lost.length === 0) return [];
      const check = await LockoutCheck.of({ resource, lost, after: [] }, reads);
      const last = lost.find((grant) => check.judge(grant, false) !== null);
      if (last === undefined) return [];
      const detail = `This step ends the access of ${last.member} as ${last.role} on ${resource}. That policy can't be read, so it may be the last way to set it.`;
      return [{ address: effect.address, why: possibleLockout(detail) }];
    });
  return (await Promise.all(findings)).flat();
}

/** One warning for the policy, at the first step that adds to it. */
function oversize(edits: Edits, policy: JsonObject): readonly AccessFinding[] {
  const first = edits.direct.find(({ isOwn, adds }) => isOwn && adds !== undefined);
  if (first === undefined) return [];
  const added = edits.direct.flatMap(({ adds = [] }) => adds);
  const limit = exceededLimit(edits.resource, policy, [...withoutRemoved(listedGrantsOf(policy), edits), ...added]);
  if (limit === null) return [];
  const why = diagnostic('POLICY_TOO_LARGE', `${limit} Google will refuse the new grants.`, {
    severity: 'warning',
    hint: SMALLER_POLICY,
  });
  return [{ address: first.address, why }];
}
