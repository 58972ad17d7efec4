import { hidingTexts } from '../../core/secrets/logged-secrets.ts';
import { hideSourceValues } from '../../core/secrets/logged-sources.ts';
import type { Json, JsonObject } from '../../core/values/value.ts';
import { ExposedEnv } from '../../playbook/render/environment-variables.ts';

export function secretTextsOf(env: JsonObject): readonly string[] {
  return new ExposedEnv(env, false).secretTexts;
}

/**
 * An older row or a live resource may have a secret variable's value in a place whose name does not tell. An older row
 * may also have a secret result.
 */
export function hidingVariables(env: JsonObject, further: readonly string[] = []): (value: Json) => Json {
  const hide = hidingTexts([...secretTextsOf(env), ...further]);
  return (value) => hide(hideSourceValues(value));
}
