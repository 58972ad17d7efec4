import {
  display,
  isKnown,
  isMap,
  isUnknown,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../../core/values/value.ts';
import type { ObjectStore, Rules } from '../../generic/model/kind-rules.ts';
import { segment } from '../../names.ts';

const LINK_START = /^(?:gs:\/|https:\/\/storage\.(?:googleapis|cloud\.google)\.com)\//;
const LINK = new RegExp(`${LINK_START.source}([^/]+/[^#?]+)$`);

/** An object is known by its link, `gs://bucket/name`. */
const BUCKETS: ObjectStore = {
  objectIn,
  stepName: (object) => object.replace(/^gs:\/\/([^/]+)\//, 'b/$1/o/'),
  objectOfStep: (name) => name.replace(/^b\/([^/]+)\/o\//, 'gs://$1/'),
  awaitedStepName,
  read: (object) => {
    const [bucket = '', ...name] = object.slice('gs://'.length).split('/');
    const path = `storage/v1/b/${segment(bucket)}/o/${segment(name.join('/'))}`;
    return { service: 'storage.googleapis.com', method: 'GET', path };
  },
};

/** A field names an object by a link, or by `bucket` and `object`. */
function objectIn(value: Value | undefined): string | null {
  const { bucket, object, generation = null } = isMap(value) ? value : ({} as ValueObject);
  if (isPinned(generation)) return null;
  if (typeof bucket === 'string' && typeof object === 'string')
    return bucket && object ? `gs://${bucket}/${object}` : null;
  const name = typeof value === 'string' ? LINK.exec(value)?.[1] : undefined;
  return name === undefined ? null : `gs://${name}`;
}

const isPinned = (generation: Value) => !isKnown(generation) || Number(generation) > 0;

function awaitedStepName(value: Value): string | null {
  if (isKnown(value)) return null;
  if (isMap(value)) {
    const { bucket = '', object = '', generation = null } = value;
    return isPinned(generation) ? null : `b/${display(bucket)}/o/${display(object)}`;
  }
  // A placeholder may have a slash itself, so the bucket ends at the first one in the known text.
  const [start, ...rest] = (isUnknown(value) && value.parts) || [];
  if (typeof start !== 'string' || !LINK_START.test(start)) return null;
  const parts = [start.replace(LINK_START, ''), ...rest];
  const end = parts.findIndex((part) => typeof part === 'string' && part.includes('/'));
  const named = parts.map((part, at) => (at === end ? String(part).replace('/', '/o/') : part));
  return end === -1 ? null : `b/${display(unknownOf(named))}`;
}

/** The rule of a kind that copies the bucket objects in these fields when it is deployed. */
export function copiesObjects(...from: readonly string[]): Rules['copies'] {
  return { from, store: BUCKETS };
}

/** The same for a kind that copies them only in its create. */
export function copiesObjectsOnce(...from: readonly string[]): Rules['copies'] {
  return { ...copiesObjects(...from), isFinal: true };
}
