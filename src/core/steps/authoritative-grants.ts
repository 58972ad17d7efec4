// Authoritative grants. With the input `authoritative`, a grant step says "these members and nobody else", so the plan
// removes the other grants of that role or policy. A group's members are treated like the grants of a policy.
import type { Diagnostic } from '../diagnostics.ts';
import type { JsonObject } from '../values/value.ts';
import type { Declaration, Identified, Placed } from './action-spec.ts';
import type { Step } from './step.ts';

export const AUTHORITATIVE = 'authoritative';

export function isAuthoritative({ input }: Pick<Step, 'input'>): boolean {
  return Boolean(input[AUTHORITATIVE]);
}

/**
 * Whether the step is authoritative and lists no member, so that it only removes other grants. Such a step owns no
 * resource, which is why its action has the kind `read`.
 */
export function namesNobody({ authority, action }: Declaration): boolean {
  return authority !== undefined && action.kind === 'read';
}

/**
 * The data from the playbooks and the log that a provider needs to judge the grants of a live IAM policy. All IAM
 * policies of a run share one query.
 */
export interface PolicyQuery {
  /** The current time, in milliseconds since the epoch. */
  readonly now: number;
  /**
   * The resources that the playbook declares, and the resources that other playbooks own. Their own fields may declare
   * grants, as a dataset's `access` does.
   */
  readonly resources: readonly Placed[];
  /** The name of each resource on which a grant is declared or owned. Several names may mean the same IAM policy. */
  readonly granted: readonly string[];
  /** The memberships that any stack owns. A live one takes their URNs. */
  readonly memberships: readonly Identified[];
  /** The URNs that the log has for a cloud id. */
  urnsOf(id: string): readonly string[];
}

/** A live member of a group, in the form in which a step would declare it. */
export interface LiveMembership {
  readonly resourceType: string;
  readonly fields: JsonObject;
  /** The group as a member: `group:admins@acme.example`. Null if the cloud gives no address. */
  readonly group: string | null;
}

/**
 * A grant in a live IAM policy. Grants that the resource's own fields declare, as in a dataset's `access`, are left
 * out.
 */
export interface LiveGrant {
  readonly urn: string;
  /** The URNs that the same grant has under other names, such as its project's number or its member's alias. */
  readonly aliases: readonly string[];
  /** The grant's `resource`, `role`, `member` and `condition`, as a step would declare them. */
  readonly desired: JsonObject;
  readonly isPublic: boolean;
  /** The role lets its member decide who has access, as an owner's does. */
  readonly administers?: boolean | undefined;
  /**
   * If the cloud itself manages this grant, the name of its class, such as "grants of Google's service agents". An
   * authoritative step never removes such a grant. Null for an ordinary grant.
   */
  readonly kept: string | null;
  /** `drift` reports the grant although it is `kept`, because a person gave this access, as with an authorised view. */
  readonly isFinding: boolean;
  /** The member's address looks like that of a service agent of the cloud, but is not on the list of known agents. */
  readonly isLikeAgent: boolean;
  /** Set if `resource` is a group. `role` is then the member's strongest role in it. */
  readonly membership?: LiveMembership;
}

export type PolicySurvey =
  | {
      readonly kind: 'read';
      readonly grants: readonly LiveGrant[];
      /** Set if the survey is of a group's members: the group's cloud id. */
      readonly group?: string;
      /**
       * Whether the IAM policy has this grant. Unlike `grants`, this also covers grants that the resource's fields
       * declare.
       */
      has(grant: JsonObject): boolean;
      /** A warning if no role of this name seems to exist. */
      checkRole?(role: string): Promise<Diagnostic | null>;
      /** The parts of the IAM policy that grant nothing and are left alone, such as audit configurations. */
      readonly settings: readonly { readonly kept: string; readonly text: string }[];
    }
  /** The resource does not exist yet. `grantsCreator`: the cloud will give a role to whoever creates it. */
  | { readonly kind: 'absent'; readonly grantsCreator: boolean }
  | { readonly kind: 'unreadable'; readonly why: Diagnostic };

export function grantText(desired: JsonObject): string {
  const { role, member, resource, condition } = desired;
  return `${role} for ${member} on ${resource}${condition == null ? '' : ', under a condition'}`;
}
