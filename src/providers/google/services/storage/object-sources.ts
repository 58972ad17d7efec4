import { isKnown, isMap, type Value, type ValueObject } from '../../../../core/values/value.ts';
import type { ObjectStore, Rules } from '../../generic/model/kind-rules.ts';
import { segment } from '../../names.ts';

const LINK = /^(?:gs:\/|https:\/\/storage\.(?:googleapis|cloud\.google)\.com)\/([^/]+\/[^#?]+)$/;

/** An object is known by its link, `gs://bucket/name`. */
const BUCKETS: ObjectStore = {
  objectIn,
  stepName: (object) => object.replace(/^gs:\/\/([^/]+)\//, 'b/$1/o/'),
  read: (object) => {
    const [bucket = '', ...name] = object.slice('gs://'.length).split('/');
    const path = `storage/v1/b/${segment(bucket)}/o/${segment(name.join('/'))}`;
    return { service: 'storage.googleapis.com', method: 'GET', path };
  },
};

/** A field names an object by a link, or by `bucket` and `object`. */
function objectIn(value: Value | undefined): string | null {
  const { bucket, object, generation = null } = isMap(value) ? value : ({} as ValueObject);
  const isPinned = !isKnown(generation) || Number(generation) > 0;
  if (isPinned) return null;
  if (typeof bucket === 'string' && typeof object === 'string')
    return bucket && object ? `gs://${bucket}/${object}` : null;
  const name = typeof value === 'string' ? LINK.exec(value)?.[1] : undefined;
  return name === undefined ? null : `gs://${name}`;
}

/** The rule of a kind that copies the bucket objects in these fields when it is deployed. */
export function copiesObjects(...from: readonly string[]): Rules['copies'] {
  return { from, store: BUCKETS };
}

/** The same for a kind that copies them only in its create. */
export function copiesObjectsOnce(...from: readonly string[]): Rules['copies'] {
  return { ...copiesObjects(...from), isFinal: true };
}
