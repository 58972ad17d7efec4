// The `Resource` of a step's desired value, which is parsed once.

import type { ValueObject } from '../../../../core/values/value.ts';
import type { ApiKind, Collection } from './collections.ts';
import { Resource } from './resource.ts';

const resources = new WeakMap<ValueObject, Resource>();

/** Like `Resource.find`, but reuses the resource that was parsed for the step. */
export function findResource(api: ApiKind, desired: ValueObject): Resource | null {
  const known = resources.get(desired);
  if (known !== undefined) return known;
  const resource = Resource.find(api, desired);
  if (resource !== null) resources.set(desired, resource);
  return resource;
}

/** For a desired value that parsing or `fromForeign` has accepted. */
export function resourceOf(api: ApiKind, desired: ValueObject): Resource {
  const resource = findResource(api, desired);
  if (resource === null) throw new TypeError(`the name fits no collection of ${api.name}`);
  return resource;
}

/** Like `new Resource`, but reuses the step's parsed resource if it is of that collection. */
export function resourceIn(collection: Collection, desired: ValueObject): Resource {
  const known = resources.get(desired);
  return known?.collection === collection ? known : new Resource(collection, desired);
}
