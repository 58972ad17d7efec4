import type { Owned } from '../core/log/fold.ts';
import { Containment } from './containment.ts';
import type { Ownership, Placed } from './identity.ts';

/**
 * The owned resources that `inner` is a part of, as a database is of its instance. Unlike `Containment`, it leaves out
 * the resources that `inner` only depends on. `inner` itself need not be owned.
 */
export function enclosing(ownership: Ownership, inner: Placed & Pick<Owned, 'service'>): readonly Owned[] {
  const parentOf = ownership.catalogues.get(inner.provider)?.deletion.parentOf;
  if (parentOf) return ownership.withId(parentOf(inner));
  if (!ownership.hasTrait(inner, 'endsWithContainer')) return [];
  const parents = new Containment(ownership).around(inner).flatMap((key) => ownership.resources.get(key) ?? []);
  // Different services share cloud ids such as `projects/p/instances/main`.
  return parents.filter(({ service }) => service === inner.service || ownership.hasTrait(inner, 'isGrant'));
}
