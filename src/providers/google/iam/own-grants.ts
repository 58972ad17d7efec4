// Tells which grants the run's own requests may rely on.
import type { GrantScope } from '../../../core/steps/catalogue.ts';
import { sameMember } from './members.ts';

interface Caller {
  /** The address of the service account, if the run is known to act as one. */
  readonly account?: string | undefined;
  readonly isPerson?: boolean | undefined;
}

/** No request lists the members of a group or a domain, so the caller may belong to any of them. */
export function mayBeCaller(member: string, { account, isPerson }: Caller): boolean {
  if (member.startsWith('deleted:')) return false;
  if (member.startsWith('user:')) return account === undefined;
  if (!member.startsWith('serviceAccount:')) return true;
  return account === undefined ? !isPerson : sameMember(member, `serviceAccount:${account}`);
}

/** `containers` are those of a grant in the policy of `resource`, nearest first. */
export function scopeOfPolicy(resource: string, [container = '']: readonly string[]): GrantScope {
  if (/^(organizations|billingAccounts)\//.test(resource)) return { container: null, depth: 0 };
  if (resource.startsWith('folders/')) return { container: null, depth: 1 };
  return { container, depth: resource.startsWith('projects/') ? 2 : 3 };
}
