// Compute tests permissions only for a caller who may list the whole collection. One who has a grant on a single
// resource, or none, gets no answer.
import { textAt } from '../../../../core/values/value.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { afterProject, encodeName, ownerOf } from '../../tables/names.ts';
import { deniedPermission } from '../../transport/failure-details.ts';

const readOf = (name: string) =>
  ({ service: 'compute.googleapis.com', method: 'GET', path: `compute/v1/${encodeName(name)}` }) as const;

/** Undefined if no read tells. */
export async function isUsable(name: string, permission: string, reads: Reads): Promise<boolean | undefined> {
  if (permission === 'compute.subnetworks.use') return isUsableSubnet(name, reads);
  // A vendor's image may be usable and yet not readable, and no grant could end a wrong refusal.
  if (!/\.use(ReadOnly)?$/.test(permission) || name.includes('/images/')) return undefined;
  // Each of Compute's roles for sharing a resource can also read it.
  const read = await reads.get(readOf(name));
  const denied = read.kind === 'failed' && read.refusal ? deniedPermission(read.refusal) : undefined;
  return denied?.endsWith('.get') ? false : undefined;
}

async function isUsableSubnet(name: string, reads: Reads): Promise<boolean | undefined> {
  const usable = await reads.list(readOf(`${ownerOf(name)}/aggregated/subnetworks/listUsable`), 'items');
  if (usable.kind === 'failed' || usable.unreachable !== undefined) return undefined;
  return usable.value.some((one) => textAt(one, 'subnetwork').endsWith(afterProject(name)));
}
