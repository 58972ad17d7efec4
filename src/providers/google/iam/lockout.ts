// Finds the losses of access that would leave nobody, or not the caller, able to set a policy. The plan and the writer
// both use this file.

import { isDeletedMember } from '../../../core/changes/deleted-members.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { sameMember } from './members.ts';
import type { Grant } from './policy.ts';
import { grantsInField, isContainer } from './requests.ts';
import type { SetsPolicy } from './roles.ts';
import { isGooglesAccount } from './service-agents.ts';

/** One policy with all the changes of a plan or a write. */
export interface EditedPolicy {
  readonly resource: string;
  readonly after: readonly Grant[];
  /** The grants that are removed, or whose member or role is deleted or changed. */
  readonly lost: readonly Grant[];
  /** The fields of the custom roles that the changes write, as they will be. */
  readonly roles?: ReadonlyMap<string, JsonObject>;
}

/** A condition may end a grant or never hold, and a deleted member can't sign in. */
const isLasting = ({ member, condition }: Grant) => condition === null && !isDeletedMember(member);

export class LockoutCheck {
  readonly #policy: EditedPolicy;
  readonly #setBefore: SetsPolicy;
  readonly #setsAfter: SetsPolicy;
  readonly #caller: string | undefined;
  readonly #keepsAdministrator: boolean;
  readonly #keepsCaller: boolean;

  /** Reads the custom roles of the remaining grants only if a lost grant may have mattered. */
  static async of(policy: EditedPolicy, reads: Reads): Promise<LockoutCheck> {
    const { resource, lost, after, roles } = policy;
    const { policySetters } = await import('./roles.ts');
    const rolesOf = (grants: readonly Grant[]) => grants.map(({ role }) => role);
    const setBefore = await policySetters(resource, rolesOf(lost), reads);
    const matters = lost.some(({ role }) => setBefore(role) !== false);
    const setsAfter = await policySetters(resource, matters ? rolesOf(after.filter(isLasting)) : [], reads, roles);
    return new LockoutCheck(policy, setBefore, setsAfter, reads.caller);
  }

  private constructor(policy: EditedPolicy, setBefore: SetsPolicy, setsAfter: SetsPolicy, caller: string | undefined) {
    this.#policy = policy;
    this.#setBefore = setBefore;
    this.#setsAfter = setsAfter;
    this.#caller = caller;
    const administrators = policy.after.filter((grant) => this.isAdministrator(grant));
    this.#keepsAdministrator = administrators.length > 0;
    this.#keepsCaller = administrators.some((grant) => this.#isCallers(grant));
  }

  /** Whether the grant still lets somebody set the policy after the changes. */
  isAdministrator(grant: Grant): boolean {
    const ownerRole = grantsInField(this.#policy.resource)?.ownerRole;
    if (grant.role === ownerRole && isLasting(grant)) return true;
    return isLasting(grant) && this.#setsAfter(grant.role) === true && !isGooglesAccount(grant.member);
  }

  /**
   * An error if the grant must stay, a warning if that can't be ruled out, or null. Nobody has named the removals of an
   * authoritative step, so for those (`isByAuthority`) the caller's own access counts too.
   */
  judge(lost: Grant, isByAuthority: boolean): Diagnostic | null {
    const setsPolicy = this.#setBefore(lost.role);
    if (this.#isLastOwner(lost)) return this.#lastOwner(lost);
    if (setsPolicy === false || isDeletedMember(lost.member)) return null;
    const isOwnLast = isByAuthority && this.#isCallers(lost) && !this.#keepsCaller;
    if (isOwnLast || this.#isLastAdministrator(lost))
      return setsPolicy ? this.#lockout(lost, isOwnLast) : this.#unreadRole(lost);
    return isByAuthority && setsPolicy ? this.#unknownCaller(lost) : null;
  }

  #isCallers({ member }: Grant): boolean {
    return this.#caller !== undefined && sameMember(member, `serviceAccount:${this.#caller}`);
  }

  /** Nobody can act as one of Google's own accounts, so these never count. */
  #isLastAdministrator(lost: Grant): boolean {
    const counted = isLasting(lost) && !isGooglesAccount(lost.member);
    return counted && isContainer(this.#policy.resource) && !this.#keepsAdministrator;
  }

  #isLastOwner({ role, condition }: Grant): boolean {
    const { resource, after } = this.#policy;
    if (role !== grantsInField(resource)?.ownerRole || condition !== null) return false;
    return !after.some((grant) => grant.role === role && isLasting(grant));
  }

  #lastOwner({ role, member }: Grant): Diagnostic {
    const detail = `${member} is the last owner of ${this.#policy.resource}, and Google refuses to leave it without one.`;
    const hint = `Give ${role} to another member, without a condition. --allow-self-lockout does not help here.`;
    return diagnostic('LAST_OWNER', detail, { hint });
  }

  #lockout({ role, member }: Grant, isOwnLast: boolean): Diagnostic {
    const detail = `${role} for ${member} is the last grant that lets ${isOwnLast ? 'the caller' : 'anyone'} set the policy of ${this.#policy.resource}.`;
    const remedy = isOwnLast ? 'Declare that grant' : 'Grant it to someone else, without a condition';
    return diagnostic('SELF_LOCKOUT', detail, { hint: `${remedy}, or pass --allow-self-lockout.` });
  }

  #unreadRole({ role, member }: Grant): Diagnostic {
    return possibleLockout(
      `The custom role ${role} can't be read. Its grant to ${member} may be the last way to set the policy of ${this.#policy.resource}.`,
    );
  }

  /** The removal may be the caller's last way to set the policy, although no address shows that. */
  #unknownCaller({ role, member }: Grant): Diagnostic | null {
    const caller = this.#caller;
    const isSet = /^(?:group|principalSet|project[A-Z]\w+):/.test(member);
    if (caller !== undefined && (!isSet || this.#keepsCaller)) return null;
    const doubt = caller === undefined ? 'The caller is not known' : `The caller ${caller} may belong to that member`;
    return possibleLockout(
      `${role} lets ${member} set the policy of ${this.#policy.resource}. ${doubt}, so this removal may lock the caller out.`,
    );
  }
}

export function possibleLockout(detail: string): Diagnostic {
  const hint = 'Before you apply, check that you keep a role that can set this policy.';
  return {
    ...diagnostic('SELF_LOCKOUT', detail, { severity: 'warning', hint }),
    summary: 'The change may lock the caller out',
  };
}
