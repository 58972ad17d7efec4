import { eachLeaf, fieldKeys } from '../../../../core/value-paths.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { GENERIC_KINDS } from '../../actions.ts';
import type { TranslatedStep } from '../../definition/terraform-attributes.ts';
import { Field } from '../../generic/model/field.ts';
import { hasTrait } from '../attribute-traits.ts';
import { TYPES } from '../service-rules.ts';
import { fieldOf } from './attributes-to-fields.ts';

const ACCOUNT = /^(serviceAccount:)?[\w.-]+@[\w.-]+\.gserviceaccount\.com$/;

/** The service accounts that Google has given to a resource, each with the path in its step's result. */
export function givenAccounts(
  { type: full, values }: Instance,
  { action }: TranslatedStep,
): ReadonlyMap<string, string> {
  const type = full.replace(/^google_/, '');
  const accounts = new Map<string, string>();
  eachLeaf(values, (leaf, keys) => {
    if (typeof leaf !== 'string' || !ACCOUNT.test(leaf)) return;
    const path = fieldKeys(keys.map(String));
    const field = hasTrait('computed', type, path) ? fieldAt(type, action, path) : null;
    if (field !== null) accounts.set(leaf, field);
  });
  return accounts;
}

function fieldAt(type: string, action: string, path: readonly string[]): string | null {
  const [collection] =
    GENERIC_KINDS.named(action.replace(/\.ensure$/, ''))?.api.collections(TYPES.get(type)?.version) ?? [];
  if (collection === undefined) return null;
  let field = new Field(collection);
  for (const depth of path.keys()) {
    const keys = fieldOf(type, field, path.slice(0, depth + 1));
    if (keys === null || field.type !== 'object') return null;
    field = keys.reduce((outer, key) => outer.at(key), field);
  }
  return field.path;
}
