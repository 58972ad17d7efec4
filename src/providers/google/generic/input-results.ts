// The results of a generic kind that follow from a step's input. core/values/declared-results.ts says what each grade is for.

import type { CommonKeys } from '../../../core/steps/common-keys.ts';
import type { DeclaredResult, LikelyResult } from '../../../core/steps/result-shape.ts';
import { memberAt, pathKeys } from '../../../core/value-paths.ts';
import {
  isUnknown,
  type JsonObject,
  joined,
  omit,
  type Unknown,
  unknownOf,
  type ValueObject,
} from '../../../core/values/value.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { parseStep } from './input/parse.ts';
import { type ApiKind, type Collection, hasIdAsName } from './model/collections.ts';
import { Field } from './model/field.ts';
import { namingOf } from './model/name-templates.ts';
import { Resource } from './model/resource.ts';

type Text = string | Unknown;

export function declaredResults(api: ApiKind): DeclaredResult[] {
  const inputs = ['name', ...namingOf(api).inputs];
  const result = (field: string, derive: (name: string) => string | undefined): DeclaredResult => ({
    path: `resource.${field}`,
    inputs,
    read: (input, commonKeys) => {
      const { name } = parseStep(api, 'describe', { input, commonKeys: commonKeys() }).desired;
      return typeof name === 'string' ? derive(name) : undefined;
    },
  });
  const ofRules = Object.entries(api.rules.naming.fromName ?? {}).map(([field, derive]) => result(field, derive));
  return [...ofRules, { ...result('name', (name) => returnedName(api, name)), onlyIfNeeded: true }];
}

/** The `name` that Google returns. Undefined if that can't be told: many APIs put the project's number into it. */
function returnedName(api: ApiKind, name: string): string | undefined {
  const resource = Resource.find(api, { name });
  if (resource === null) return undefined;
  if (hasIdAsName(resource.collection)) return resource.idsOf(name).at(-1);
  const isKept = CONVENTIONS.some(({ service, keepsNames }) => keepsNames && service === api.service);
  return isKept && !/^\d+$/.test(resource.project) ? name : undefined;
}

export function hasFullName(collection: Collection): boolean {
  return collection.create !== undefined && !answersId(collection);
}

/** The older APIs, whose resources say their `kind`, have short names. So has an element of a list, such as a NAT. */
function answersId(collection: Collection): boolean {
  return (
    hasIdAsName(collection) ||
    collection.rules.naming.part?.key === 'name' ||
    Field.of(collection).keys.includes('kind')
  );
}

/**
 * The result at `path` of an ensure or describe step. It is a form of the resource's name, a piece of that name such as
 * an object's `bucket`, or the field that the step declares.
 */
export function likelyResult(api: ApiKind, path: string): LikelyResult | undefined {
  const [top, ...keys] = pathKeys(path);
  const [field] = keys;
  if (top !== 'resource' || field === undefined) return undefined;
  const locators = ['name', 'parent', ...namingOf(api).inputs, ...(api.rules.input.extraKeys ?? [])];
  const read = (input: ValueObject, commonKeys: () => CommonKeys | undefined) => {
    const declared = memberAt(input as JsonObject, keys);
    const ofField = typeof declared === 'string' || isUnknown(declared) ? declared : undefined;
    const located = locators.includes(field) ? input : omit(input, [field]);
    const { desired } = parseStep(api, 'describe', { input: located, commonKeys: commonKeys() });
    const { name } = desired;
    const resource = typeof name === 'string' || isUnknown(name) ? Resource.find(api, desired) : null;
    return resource === null ? ofField : (formOfName(resource, name as Text, keys) ?? ofField);
  };
  return { inputs: [...locators, field], read };
}

/** The collections whose word is not the plural of the field that has their id. */
const COLLECTION_WORDS: Readonly<Record<string, string>> = { bucket: 'b' };

function formOfName({ collection, rules }: Resource, name: Text, keys: readonly string[]): Text | undefined {
  const path = keys.join('.');
  const derive = rules.naming.fromName?.[path];
  if (derive !== undefined) return typeof name === 'string' ? derive(name) : undefined;
  const segments = segmentsOf(name);
  if (path === 'name' && !answersId(collection)) return name;
  if (path === 'name') {
    // An object's name may have slashes.
    const start = collection.slashes === undefined ? -1 : collection.pattern.split('/').length - 1;
    return joined(segments.slice(start).flatMap((segment, at) => (at === 0 ? [segment] : ['/', segment])));
  }
  if (path === 'selfLink') return joined([`https://${collection.service}.googleapis.com/v1/`, name]);
  // `datasetReference.datasetId` is the segment after `datasets`. A bucket's `id` is its name.
  const holder = path === 'id' && collection.word === 'b' ? 'bucket' : (keys.at(-1) ?? '').replace(/Id$/, '');
  const isOfIdentity = keys.length === 1 || (keys.length === 2 && keys[0]?.endsWith('Reference') === true);
  const at = isOfIdentity ? segments.indexOf(COLLECTION_WORDS[holder] ?? `${holder}s`) : -1;
  return at === -1 ? undefined : segments[at + 1];
}

/** Splits a name at the slashes of its known text. */
function segmentsOf(name: Text): readonly Text[] {
  if (typeof name === 'string') return name.split('/');
  if (name.parts === null) return [name];
  const segments: Text[][] = [[]];
  for (const part of name.parts) {
    const [first = '', ...others] = typeof part === 'string' ? part.split('/') : [unknownOf([part])];
    segments.at(-1)?.push(first);
    segments.push(...others.map((text) => [text]));
  }
  return segments.map((pieces) => joined(pieces.filter((piece) => piece !== '')));
}
