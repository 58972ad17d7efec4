// The report of `infra why MEMBER`: all that one member may do, and where each role comes from.

import type { Diagnostic } from '../diagnostics.ts';
import type { Printed } from './schemas/parts.ts';
import type { access } from './schemas/reports.ts';
import type { Gap } from './unchecked-reasons.ts';

/** A role on a resource, or a role in a group. */
export type Access = Printed<typeof access>;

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
