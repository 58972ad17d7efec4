// The SSH keys in a state. `drift` compares them with the live ones as a baseline's.

import { SSH_ITEMS } from '../../../../core/secrets/ssh-keys.ts';
import { valueAt, withValue } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { TranslatedStep } from '../../definition/terraform-attributes.ts';
import { LOGIN_ITEMS } from '../../generic/merge/settings.ts';
import { METADATA_ITEMS, markOfKeys } from './login-keys.ts';

export const METADATA_ACTION = 'compute.projects.metadata.ensure';

export function hasProjectKeys({ action, input }: TranslatedStep): boolean {
  return action === METADATA_ACTION && SSH_ITEMS.includes(textAt(input, 'key'));
}

/** The lasting keys of such a step, from its resource's attributes. The step's own value may be hidden. */
export function projectKeysIn(values: JsonObject, { input }: TranslatedStep): Json {
  return markOfKeys(textAt(values, 'value') || textAt(objectOf(values['metadata']), textAt(input, 'key')));
}

/**
 * Each login from the console adds a key that expires. So only a machine's lasting keys are compared, as a set. Null for
 * another kind, or a state without metadata.
 */
export function withoutLogins(action: string, input: JsonObject, { metadata }: JsonObject) {
  if (action !== 'compute.instances.ensure' || metadata === undefined) return null;
  const items = valueAt(input, METADATA_ITEMS);
  const kept = listOf(items).filter((item) => !LOGIN_ITEMS.includes(textAt(objectOf(item), 'key')));
  const rings = LOGIN_ITEMS.map((name) => [`${METADATA_ITEMS}[${name}]`, markOfKeys(textAt(objectOf(metadata), name))]);
  return {
    input: items ? withValue(input, METADATA_ITEMS.split('.'), kept) : input,
    keyRings: Object.fromEntries(rings),
  };
}
