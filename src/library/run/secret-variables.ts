import { hideSourceValues } from '../../core/secrets/logged-sources.ts';
import { hideCopies } from '../../core/secrets/secret-keys.ts';
import type { Json, JsonObject } from '../../core/values/value.ts';
import { ExposedEnv } from '../../playbook/render/environment-variables.ts';

/** Nothing is compared with the result, so hiding too much does little harm. */
const SHORTEST_SECRET = 6;

/**
 * An older row or a live resource may have a secret variable's value in a place whose name does not tell. An older row
 * may also have a secret result.
 */
export function hidingVariables(env: JsonObject): (value: Json) => Json {
  const secrets = new ExposedEnv(env, false).secretTexts;
  return (value) => hideCopies(hideSourceValues(value), secrets, SHORTEST_SECRET);
}
