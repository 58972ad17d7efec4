// The report of `infra why MEMBER`: all that one member may do, and where each role comes from.
import type { Diagnostic } from '../diagnostics.ts';
import type { Json } from '../values/value.ts';
import type { Gap } from './gaps.ts';

/** A role on a resource, or a role in a group. It has the keys of the JSON output. */
export interface Access {
  readonly role: string;
  readonly resource: string;
  readonly condition: Json;
  /** For a membership: `resource` as a member, such as `group:admins@acme.example`. Null if the address is not known. */
  readonly group?: string | null;
  /** The groups that lead from the member to this role, the member's own group first. Empty for a direct one. */
  readonly through: readonly string[];
  /** These four are null if no stack owns it. */
  readonly stack: string | null;
  readonly playbook: string | null;
  readonly step: string | null;
  readonly urn: string | null;
}

export interface AccessReport {
  readonly member: string;
  readonly target: string;
  readonly stack: string | null;
  readonly roles: readonly Access[];
  readonly memberships: readonly Access[];
  /** The resources whose live grants were read, and the groups whose live members were. Null without `--grants`. */
  readonly searched: readonly string[] | null;
  /** The groups that have a role, and in which the member may be without the report showing it. */
  readonly unsearchedGroups: readonly string[];
  readonly gaps: readonly Gap[];
  readonly diagnostics: readonly Diagnostic[];
}
