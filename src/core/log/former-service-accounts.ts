// Until an update is ready, its resource may still act as the account that it had before.
import { eachLeaf } from '../value-paths.ts';
import { type Json, type JsonObject, objectOf } from '../values/value.ts';

const ACCOUNT_FIELD = /service_?account/i;
/** An email, a full name or an id. A key file in a variable of such a name must not be copied. */
const ACCOUNT = /^[\w.@/-]{1,200}$/;
/** Stands for the account that the cloud gives to a resource which names none. */
const DEFAULT_ACCOUNT = 'default';

/** The sorted accounts that the `older` values name, or that were left `earlier`, and that the `newer` values lack. */
export function formerAccountsOf(newer: Json, older: Json, earlier: readonly string[] = []): readonly string[] {
  const current = accountsIn(newer);
  return [...new Set([...earlier, ...accountsIn(older)])].filter((account) => !current.includes(account)).sort();
}

/** The values, with a field that both clouds' providers read as an account of the resource. */
export function runningAs(account: string, values: Json): JsonObject {
  return { ...objectOf(values), service_account_id: account };
}

function accountsIn(values: Json): readonly string[] {
  const accounts: string[] = [];
  eachLeaf(values, (leaf, keys) => {
    if (typeof leaf === 'string' && ACCOUNT.test(leaf) && ACCOUNT_FIELD.test(keys.join('.'))) accounts.push(leaf);
  });
  return accounts.length === 0 ? [DEFAULT_ACCOUNT] : accounts;
}
