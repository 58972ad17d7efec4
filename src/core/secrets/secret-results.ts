// A result that is itself secret is never shown or stored. Under `@sources`, a fact has its origin in place of its value.

import { fieldKeys, type Keys, mapLeaves, pathKeys } from '../value-paths.ts';
import { REDACTED } from '../values/redaction-marks.ts';
import { isJsonObject, type Json, jsonEquals, type Reference, type Value } from '../values/value.ts';
import { isInArguments, isInNamedValue, withoutFreeValues } from './env-and-header-values.ts';
import type { Secrets } from './secret.ts';
import { isSecretPlace } from './secret-keys.ts';

export type Origin = {
  /** The result's path, such as `resource.labels.seed`. */
  readonly '@result': string;
  /** The cloud id of the resource that has the result. */
  readonly id: string;
  readonly creation_mark?: string;
  /** How many writes have changed the result since a secret first took it. Missing for none. */
  readonly changes?: number;
};

export function isOrigin(source: Value | undefined): source is Origin {
  return isJsonObject(source) && typeof source['@result'] === 'string' && typeof source['id'] === 'string';
}

/**
 * Whether a result inside a secret is secret itself, unlike the host in a URL with a password. It is if the playbook
 * marks it, if its path is named like a secret, or if it is or contains a variable, a header or an argument.
 */
export function isSecretResult({ path, isSecret, isPayload }: Reference, value: Json): boolean {
  if (isPayload) return false;
  if (isSecret) return true;
  const keys = pathKeys(path).slice(1);
  const resource = placedAt(keys, value);
  if (isSecretPlace(resource, keys) || isInNamedValue(fieldKeys(keys)) || isInArguments(keys)) return true;
  return typeof value === 'object' && !jsonEquals(withoutFreeValues(resource), resource);
}

/** The results that the steps mark as secret. */
export function markedResults(steps: readonly { readonly secrets?: Secrets | undefined }[]): readonly Reference[] {
  const secrets = steps.flatMap((step) => (step.secrets === undefined ? [] : [...step.secrets.values()]));
  return secrets.flatMap(({ refs }) => refs.filter(({ isSecret }) => isSecret));
}

/** A step's `resource` without these results of it. */
export function withoutResults(resource: Json, results: readonly Reference[] = []): Json {
  const paths = results.map(({ path }) => pathKeys(path).slice(1));
  const isMarked = (keys: Keys) => paths.some((path) => path.every((key, at) => keys[at] === key));
  return paths.length === 0
    ? resource
    : (mapLeaves(resource, (leaf, keys) => (isMarked(keys) ? REDACTED : leaf)) as Json);
}

function placedAt(keys: Keys, value: Json): Json {
  return keys.reduceRight<Json>((inner, key) => (/^\d+$/.test(key) ? [inner] : { [key]: inner }), value);
}
