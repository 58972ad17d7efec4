// The losses of a delete that only a read shows. A pipeline's planner may make these reads, so the digest covers them.
import { type Diagnostic, diagnostic, withLead } from '../../core/diagnostics.ts';
import { type Assessment, obstructed } from '../../core/steps/write-assessment.ts';

interface Grant {
  readonly role: string;
  readonly member: string;
  readonly condition?: object | null;
}

export function grantName({ role, member, condition }: Grant): string {
  return `${role} for ${member}${condition ? ' (with a condition)' : ''}`;
}

/** Warns of the grants that end with a replaced resource, and that no step makes again. */
export function grantsLost(grants: readonly Grant[]): readonly Diagnostic[] {
  if (grants.length === 0) return [];
  const detail = `This plan does not make these grants again: ${grants.map(grantName).sort().join(', ')}.`;
  return [diagnostic('GRANTS_LOST', detail, { hint: 'To keep a grant, declare it in a step of this plan.' })];
}

/** Blocks the delete, because no review could show `what` goes with its resource. */
export function lossesUnread(what: string, why: Diagnostic): Assessment {
  const explained = withLead(`infra can't tell which ${what} would go with it.`, why);
  const hint =
    why.hint ?? (why.code === 'PERMISSION_DENIED' ? 'Ask for the right to read that, and plan again.' : null);
  return obstructed({ ...explained, hint, severity: 'error', cause: 'losses_unread' });
}
