// The names of a PostgreSQL cluster's users and databases, and those that it keeps for itself.
import type { Rule } from '../../kit/inputs.ts';
import { matches, postgresNameRule, quoted } from './formats.ts';

/** The user and the database that come with each cluster that infra creates. No step owns them. */
export const INITIAL = 'infra_initial';

const loginRule = matches(
  /^\w[\w.@-]{0,62}$/,
  '%s must have 1 to 63 letters, digits and "_.@-", and start with a letter, a digit or "_".',
  /[\w.@-]/,
);

export const roleNameRule = matches(/^\w{1,63}$/, 'The role %s must have 1 to 63 letters, digits and "_".', /\w/);

function unreserved(rule: Rule, reserved: RegExp): Rule {
  return (name) => rule(name) ?? (reserved.test(name) ? `The name ${quoted(name)} is reserved.` : null);
}

export const userNameRule = unreserved(
  loginRule,
  /^(admin|repl|monitor|postgres|mdb_(admin|monitor|replication)|pg_.*)$/,
);
export const databaseNameRule = unreserved(postgresNameRule, /^(postgres|template[01])$/);

export const SEE_RESTORE = 'See "Switch to a restored cluster" in docs/reference/yandex-services.md of infra.';
