// The values that only a read can judge: for each catalogue its fields, its GET, and what Google's "no" looks like.
// `services/<service>/value-catalogues.ts` exports one or several as `catalogue`. Only a plan with a write loads it.

import type { JsonObject, ValueObject } from '../../../core/values/value.ts';
import { nameSegments } from '../names.ts';
import type { ReadRequest } from '../read-kit/cached-reads.ts';
import { projectOf } from '../tables/names.ts';

/** A value that a step writes anew. */
export interface AskedValue {
  readonly value: string;
  /** The object that has the value. */
  readonly holder: ValueObject;
  readonly resource: ValueObject;
  /** The resource's name, or its parent's. */
  readonly own: string;
  /** The resources of a kind that the run's steps declare. */
  declared(kind: string): readonly ValueObject[];
}

export interface ValueCatalogue {
  /** By kind, the dotted paths without list positions. */
  readonly fields: Readonly<Record<string, readonly string[]>>;
  /** Null if the value needs no read. */
  get(asked: AskedValue): Pick<ReadRequest, 'service' | 'path'> | null;
  /** Completes "Google has no …". */
  lacking(asked: AskedValue): string;
  /** Google's own words in the 404 for a value that it lacks. */
  readonly notFound?: RegExp;
  /** The values of a list. It proves nothing if it is empty. */
  offered?(response: JsonObject, asked: AskedValue): readonly string[];
  /** Default: only if they are equal. */
  fits?(value: string, offered: string): boolean;
  /** The names that a hint may offer, where no list has them. */
  known?(asked: AskedValue): readonly string[];
  /** Another field of the holder, if the response shows that Google will refuse it. */
  misfit?(response: JsonObject, asked: AskedValue): { readonly key: string; readonly reason: string } | null;
  /** People make such an entry, and Google does not. So an emulator can't know of it. */
  isCustom?(asked: AskedValue): boolean;
}

export const placeOf = (name: string) => /\/(?:zones|locations)\/([^/]+)/.exec(name)?.[1] ?? '';

/** A path below the resource's own project and location. Null while either is unknown. */
export function inLocation(own: string, version: string, last: string): string | null {
  const [project, place] = [projectOf(own), placeOf(own)];
  return project && place ? `${version}/${nameSegments(`projects/${project}/locations/${place}`)}/${last}` : null;
}

export const at = (service: string, path: string | null) =>
  path === null ? null : { service: `${service}.googleapis.com`, path };
