import { lastKey } from '../../../../core/text/last-part.ts';
import { mainName } from '../../tables/name-forms.ts';
import type { Resource } from '../model/resource.ts';

/** Steps with the same lock are written one after the other. The parts of one resource always share a lock. */
export function lockOf(resource: Resource): string | null {
  const { service, kind } = resource.collection;
  const lock = resource.rules.lock;
  if (lock === undefined) return resource.rules.naming.part === undefined ? null : `${service}:${resource.parent}`;
  const name = `${service}:${lock.with ?? lastKey(kind)}`;
  return lock.per === 'run' ? name : `${name}:${scopeOf(resource, lock.per)}`;
}

function scopeOf({ name, collectionName, owner, parent, collection }: Resource, per: string): string {
  if (per === 'parent') return owner || parent;
  const path = mainName(collection.service, name || collectionName);
  return new RegExp(`^(?:[^/]+/[^/]+/)*?${per}/[^/]+`).exec(path)?.[0] ?? parent;
}
