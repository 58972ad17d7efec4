import type { Unknown } from '../values/value.ts';

/** One member's access to one resource. It is the same whether a grant step, a list or a membership gives it. */
export interface Access {
  /** The member's address or id, spelled alike in all forms. */
  readonly member: string;
  /** See `FieldGrant.otherMembers`. */
  readonly otherMembers?: readonly string[];
  /** An `agent` is an account of the cloud itself. Any member that fits no other sort counts as a `person`. */
  readonly sort: 'person' | 'group' | 'account' | 'agent' | 'public';
  readonly role: string;
  /** For a membership, the group's cloud id. */
  readonly resource: string;
  /** The URN that a grant step for it would have. Null for access that has only one form. */
  readonly urn: string | null;
}

/** The access that a list's entry will give. A part that waits for a result is that unknown value. */
export type LateAccess = Readonly<Record<'member' | 'role' | 'resource', string | Unknown>>;

const MEMBER_TYPES = {
  person: 'user:',
  group: 'group:',
  account: 'serviceAccount:',
  agent: 'serviceAccount:',
  public: '',
};

export function possibleMembers({ member, otherMembers = [] }: Access): readonly string[] {
  return [member, ...otherMembers];
}

/** The member as an IAM policy writes it. */
export function typedMember({ member, sort }: Access): string {
  return MEMBER_TYPES[sort] + member;
}

/** The access as a grant of its resource's policy. Null for access that has only one form. */
export function asGrant(access: Access) {
  const { urn, resource, role } = access;
  return urn === null ? null : { urn, aliases: [], desired: { resource, role, member: typedMember(access) } };
}

export function accessText({ role, member, resource }: Access): string {
  return `${role} for ${member} on ${resource}`;
}

export function accessKey(access: Access): string {
  return access.urn ?? accessText(access);
}

/** The access in `some` that `others` lacks. */
export function accessBeyond(some: readonly Access[], others: readonly Access[]): readonly Access[] {
  const keys = new Set(others.map(accessKey));
  return some.filter((access) => !keys.has(accessKey(access)));
}
