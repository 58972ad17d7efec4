// Google stores a member's primary address in place of an alias, and says so only by the policy that it returns.
import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import { type Grant, hasGrant, membersLike } from './policy.ts';

/** A write that Google has accepted. */
export interface AcceptedWrite {
  readonly before: JsonObject;
  readonly sent: JsonObject;
  readonly answer: JsonObject;
}

/** The members that may be the primary address of an alias that was sent. */
export interface StandIns {
  readonly members: readonly string[];
  /** The write has added these members. If false, they had the role already. */
  readonly areNew: boolean;
}

const typeOf = (member: string) => member.slice(0, member.indexOf(':'));
const MAY_HAVE_ALIASES = ['user', 'group', 'serviceAccount', 'domain'];

/** Null unless the response lacks the grant, and has a member that may stand for it. */
export function standInsFor(grant: Grant, { before, sent, answer }: AcceptedWrite): StandIns | null {
  const hasAliases = (member: string) => MAY_HAVE_ALIASES.includes(typeOf(member));
  if (!hasAliases(grant.member) || hasGrant(answer, grant) || !hasGrant(sent, grant)) return null;
  const isIn = (policy: JsonObject) => (member: string) => hasGrant(policy, { ...grant, member });
  const stored = membersLike(answer, grant).filter(hasAliases);
  const unsent = stored.filter((member) => !isIn(sent)(member));
  const added = unsent.filter((member) => !isIn(before)(member));
  if (added.length > 0) return { members: added, areNew: true };
  // A member that the write has removed, and that is back, can only be the primary address.
  const members = unsent.length > 0 ? unsent : stored.filter((member) => typeOf(member) === typeOf(grant.member));
  return members.length === 0 ? null : { members, areNew: false };
}

export function storedAsOther({ role, member }: Grant, { members, areNew }: StandIns): Diagnostic {
  const isCertain = members.length === 1;
  const stored = isCertain ? members.join('') : `one of ${shortList(members)}`;
  const origin = areNew ? `This write gave that address ${role}.` : `That address had ${role} already.`;
  const consequence = isCertain ? '' : ' Until the step names it, each plan adds the grant again.';
  const hint = isCertain ? `Write ${stored} in the step.` : "Write the member's primary address in the step.";
  return diagnostic('MEMBER_ALIAS', `Google stores ${member} as ${stored}. ${origin}${consequence}`, { hint });
}
