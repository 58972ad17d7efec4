// Tells which grants the run's own requests may rely on.
import type { GrantScope } from '../../../core/steps/catalogue.ts';
import { sameMember } from './members.ts';

interface Caller {
  /** The address of the service account, if the run is known to act as one. */
  readonly account?: string | undefined;
  readonly isPerson?: boolean | undefined;
}

/** No request lists the members of a group or a domain, so the caller may belong to any of them. */
export function isCaller(member: string, { account, isPerson }: Caller): 'maybe' | 'unlikely' | 'no' {
  if (member.startsWith('deleted:')) return 'no';
  if (member.startsWith('user:')) {
    if (account !== undefined) return 'no';
    return isPerson ? 'maybe' : 'unlikely';
  }
  if (!member.startsWith('serviceAccount:')) return 'maybe';
  if (account === undefined) return isPerson ? 'no' : 'maybe';
  return sameMember(member, `serviceAccount:${account}`) ? 'maybe' : 'no';
}

/** `containers` are those of a grant in the policy of `resource`, nearest first. */
export function scopeOfPolicy(resource: string, [container = '']: readonly string[]): GrantScope {
  if (/^(organizations|billingAccounts)\//.test(resource)) return { container: null, depth: 0 };
  if (resource.startsWith('folders/')) return { container: null, depth: 1 };
  return { container, depth: resource.startsWith('projects/') ? 2 : 3 };
}
