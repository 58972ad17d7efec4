// Whether a step whose values are not all known yet may turn out to declare a given grant.

import type { Owned } from '../../core/log/fold.ts';
import type { LiveGrant } from '../../core/steps/authoritative-grants.ts';
import type { LateAccess } from '../../core/steps/member-access.ts';
import {
  display,
  isUnknown,
  leadingType,
  objectOf,
  textAt,
  type Unknown,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import { type Ownership, soleAccessOf } from './resource-index.ts';
import type { LinkedStep } from './step-resources.ts';

/** A declared grant whose member, role or resource is still unknown. */
export interface LateGrant extends LinkedStep {
  readonly desired: ValueObject;
  readonly isComing: boolean;
  /** Whether its member is a resource's identity. A read step, an output or a copied entry may name anybody. */
  readonly isOfIdentity: boolean;
}

/** Whether the step at an address ensures a resource. */
type IsResource = (address: string) => boolean;

export function lateGrantOf(item: LinkedStep, desired: ValueObject, isResource: IsResource): LateGrant {
  const { member } = desired;
  const isTyped = isUnknown(member) && typeof member.parts?.[0] === 'string';
  return { ...item, desired, isComing: false, isOfIdentity: !isTyped && isIdentity(member, isResource) };
}

function isIdentity(member: Value | undefined, isResource: IsResource): boolean {
  return isUnknown(member) && member.refs.every(({ address }) => isResource(address));
}

/** Whether the member may be a resource's identity, such as a service account or a group. A person never is. */
function mayBeIdentity(member: string): boolean {
  return /^(serviceAccount|group|principal(Set)?):/.test(member);
}

/** The URN of a grant, with the other URNs that mean the same grant. */
export type Named = Pick<LiveGrant, 'urn' | 'aliases'>;

export type Described = Named & Pick<LiveGrant, 'desired' | 'membership'>;

/** An entry of a resource's list that has unknown parts. */
export interface LateEntry extends LateGrant {
  readonly access: LateAccess;
}

/** The entries of a step's access list that have parts which are unknown until apply. */
export function lateEntriesOf(item: LinkedStep, desired: ValueObject, isResource: IsResource): readonly LateEntry[] {
  const late = item.catalogue.traitsOf(item.spec.resourceType).accessList?.lateAccessIn(desired) ?? [];
  return late.map((access) => {
    const isOfIdentity = isIdentity(access.member, isResource) && !isUnknown(access.role);
    return { ...item, desired, isComing: false, access, isOfIdentity };
  });
}

/** Whether an access list's entry with unknown parts may turn out to be this grant. */
export function mayList({ access, isOfIdentity }: LateEntry, { desired }: Pick<Described, 'desired'>): boolean {
  const member = textAt(desired, 'member');
  const type = leadingType(member);
  if (isOfIdentity && !mayBeIdentity(member)) return false;
  return (
    fits(access.resource, textAt(desired, 'resource')) &&
    fits(access.role, textAt(desired, 'role')) &&
    fits(access.member, member.slice(type.length).toLowerCase())
  );
}

/**
 * Whether a part of an entry is `text`, or may turn out so. Of an unknown part only the literal end is compared,
 * because a list and a policy use different prefixes.
 */
function fits(part: string | Unknown, text: string): boolean {
  if (!isUnknown(part)) return part === text;
  const end = part.parts?.at(-1);
  return typeof end !== 'string' || text.toLowerCase().endsWith(end.toLowerCase());
}

export function mayDeclareMember({ catalogue, spec, desired }: LateGrant, { membership }: Described): boolean {
  const [declared, live] = [desired, membership?.fields ?? {}].map((one) =>
    catalogue.traitsOf(spec.resourceType).membership?.(one),
  );
  return (['group', 'member'] as const).every((key) => mayBeWrittenAs(declared?.[key], String(live?.[key])));
}

/**
 * An owned resource as a grant in an IAM policy, to compare with a step. Null if it is no grant, or if its URN does not
 * follow from its resource, role and member: some providers derive it from the step's name.
 */
export function grantOfClaim(ownership: Ownership, claim: Owned): Described | null {
  const access = soleAccessOf(ownership, claim);
  if (access?.urn == null || !ownership.hasTrait(claim, 'isGrant')) return null;
  return {
    urn: access.urn,
    aliases: ownership.urnsOf(ownership.keyOf(claim.urn)),
    desired: objectOf(claim.lastDesired),
  };
}

/**
 * Whether one of the claims that the step has `applied` still fits its values. The step is then taken to mean that one,
 * and keeps nobody else's access.
 */
export function meansApplied(ownership: Ownership, item: LinkedStep, desired: ValueObject, applied: readonly Owned[]) {
  const late = { ...item, desired, isComing: false, isOfIdentity: false };
  return applied.some((claim) => {
    const grant = grantOfClaim(ownership, claim);
    return grant === null ? !namesOtherMember(item, desired, claim) : mayDeclareGrant(late, grant);
  });
}

/** Whether a membership's step can't mean the claim, whichever its group turns out to be. */
export function namesOtherMember({ catalogue, spec }: LinkedStep, desired: ValueObject, claim: Owned): boolean {
  const { membership } = catalogue.traitsOf(spec.resourceType);
  const [declared, recorded] = [desired, objectOf(claim.lastDesired)].map((fields) => membership?.(fields).member);
  return Boolean(declared && recorded) && !mayBeWrittenAs(declared, String(recorded));
}

export function mayDeclareGrant(late: LateGrant, grant: Described): boolean {
  const { catalogue, declaration, desired, awaitedReads } = late;
  const { member = null, resource = null } = grant.desired;
  if (!mayBeOn(late, grant)) return false;
  // This step still waits for a read step, so it has only its raw input and no URN.
  if (awaitedReads !== undefined)
    return ['role', 'member'].every((key) => mayBeWrittenAs(desired[key], textAt(grant.desired, key)));
  if (late.isOfIdentity && !mayBeIdentity(String(member))) return false;
  if (!mayBecome(desired['member'], String(member))) return false;
  const withMember = isUnknown(desired['member']) ? { ...desired, member } : desired;
  // If there is still no URN, the step's resource is a later result or a path of display names. Assume that it is the
  // live grant's resource.
  const urn = catalogue.urnOf(declaration, withMember) ?? catalogue.urnOf(declaration, { ...withMember, resource });
  return urn !== null && isUrnOf(grant, urn);
}

function isUrnOf(grant: Named, urn: string): boolean {
  return urn === grant.urn || grant.aliases.includes(urn);
}

/** Whether the step's resource may be the grant's, even if the provider spells it otherwise, as a `gs://` URL. */
function mayBeOn({ catalogue, spec, desired: { resource } }: LateGrant, grant: Described): boolean {
  const { accessIn } = catalogue.traitsOf(spec.resourceType);
  const accessOn = (name: string) => accessIn?.({ ...grant.desired, resource: name })[0];
  const text = textAt(grant.desired, 'resource');
  if (typeof resource === 'string') {
    const urn = accessOn(resource)?.urn;
    return resource === text || urn == null || isUrnOf(grant, urn);
  }
  if (!isUnknown(resource) || mayBecome(resource, text)) return true;
  const [start, ...rest] = resource.parts ?? [];
  // Only a whole name is respelled, so a letter stands in for the unknown part.
  const respelled = typeof start === 'string' ? accessOn(`${start}x`)?.resource.slice(0, -1) : undefined;
  return respelled !== undefined && fitsEnds([respelled, ...rest], text);
}

function mayBeWrittenAs(written: Value | undefined, text: string): boolean {
  if (isUnknown(written)) return mayBecome(written, text);
  return typeof written === 'string' && written.trim().toLowerCase() === text.toLowerCase();
}

/**
 * Whether a value that waits for a result may turn out to be `text`. Only its literal start and end are compared:
 * `serviceAccount:{{ ... }}` can't become `user:ann@example.com`. For a value that is known already it returns true,
 * without comparing.
 */
export function mayBecome(value: Value | undefined, text: string): boolean {
  if (!isUnknown(value)) return true;
  if (value.parts === null) return text.startsWith(leadingType(String(display(value))));
  return fitsEnds(value.parts, text);
}

function fitsEnds(parts: NonNullable<Unknown['parts']>, text: string): boolean {
  const [start = '', end = ''] = [parts[0], parts.at(-1)].map((part) =>
    typeof part === 'string' ? part.toLowerCase() : '',
  );
  return text.toLowerCase().startsWith(start) && text.toLowerCase().endsWith(end);
}
