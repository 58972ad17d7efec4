// An API gateway's specification comes as a string. It is parsed at once, so that a recording can hide its secrets.
import { parse } from 'yaml';
import { isJsonObject, type Json, orNull } from '../../../core/values/value.ts';
import type { Words } from '../kind-types.ts';

export function isSpecRead(words: Words): boolean {
  return words.includes('get-spec');
}

/**
 * `yc` may print the specification alone, as YAML or JSON, or as a string inside an object. Null if the response has
 * none of these forms.
 */
export function specificationIn(answer: unknown): Json {
  const text = isJsonObject(answer) ? (answer['openapi_spec'] ?? answer['openapiSpec']) : answer;
  if (typeof text !== 'string') return isJsonObject(answer) ? answer : null;
  const spec: unknown = orNull(() => JSON.parse(JSON.stringify(parse(text, { merge: true, logLevel: 'error' }))));
  if (!isJsonObject(spec)) return null;
  if ('openapi_spec' in spec) return specificationIn(spec);
  return 'openapi' in spec || 'paths' in spec ? spec : null;
}
