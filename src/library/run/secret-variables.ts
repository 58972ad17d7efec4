import { hidingTexts } from '../../core/secrets/logged-secrets.ts';
import { hideSourceValues } from '../../core/secrets/logged-sources.ts';
import { type Json, type JsonObject, mapMembers } from '../../core/values/value.ts';
import { ExposedEnv } from '../../playbook/render/environment-variables.ts';
import type { Configuration } from '../workspace/configuration.ts';

export type ListedEnv = Pick<Configuration, 'env' | 'envListing'>;

/** The variables, with null for each secret one. */
export function publicValuesOf({ env, envListing }: ListedEnv): JsonObject {
  const values = new ExposedEnv(env, false, envListing).values(false);
  return mapMembers(values, (value) => (typeof value === 'string' ? value : null));
}

export function secretTextsOf({ env, envListing }: ListedEnv): readonly string[] {
  return new ExposedEnv(env, false, envListing).secretTexts;
}

/**
 * An older row or a live resource may have a secret variable's value in a place whose name does not tell. An older row
 * may also have a secret result.
 */
export function hidingVariables(config: ListedEnv, further: readonly string[] = []): (value: Json) => Json {
  const hide = hidingTexts([...secretTextsOf(config), ...further]);
  return (value) => hide(hideSourceValues(value));
}
