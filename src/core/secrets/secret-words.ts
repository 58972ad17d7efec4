// Recognises a secret by the words of its name. `dbPassword` and `DB_PASSWORD` both have the words `db password`.

const KEY_KINDS = 'api|private|secret|access|signing|encryption|license|service|account|master|auth';
/** These count also as the end of a word: `dbpassword`. */
const ENDINGS = 'password|passwd|passphrase|secret|token|apikey';
const SECRET_WORD = String.raw`\b([a-z]*(${ENDINGS})|credentials?|authorization|(${KEY_KINDS}) ?key)`;
const LAST_WORD = ' (pass|pwd?)';
const HAS_SECRET_WORD = new RegExp(String.raw`${SECRET_WORD}\b|${LAST_WORD}$|^cookie$`);
const ENDS_WITH_SECRET_WORD = new RegExp(`(${SECRET_WORD}|${LAST_WORD})( string| value| data)?$`);
/** A quick first test that rules out most names, so that they need not be split into words. */
export const MAY_BE_SECRET = /key|pass|pw|secret|token|credential|authorization|cookie/i;

/** A variable named like `STRIPE_KEY` is a credential, unless `OPEN_KEY` knows it as a public key or an identifier. */
const KEY_VARIABLE = /^[A-Z][A-Z\d_]*_KEY$/;
const OPEN_KEY =
  /\b(pub|public|publishable|ssh|site|crypto|cmek|partition|sort|primary|routing|ordering|cache|object|tag|label|project|env|stage|team|issue) key$/;
/** Names whose value only names or locates a secret: `TOKEN_URL`, `DB_PASSWORD_SECRET`. */
const LOCATES_SECRET =
  /\b(names?|ids?|file|path|dir|ur[il]|endpoint|version|ref|env|project|header|prefix)$|\b(password|passphrase|credentials?) secret$|\b(kms|secret manager|application credentials)\b/;
/** Names whose value is a setting: `password_encryption`, `TOKEN_TTL`, `pageToken`. */
const CONFIGURES_SECRET =
  /\b(ttl|length|size|count|limit|type|mode|policy|encryption|algorithm|issuer|audience|lifetime|expiry|timeout|interval|history|seconds|minutes|days|enabled|revision)$|\b(page|sync|execution) token$/;
const MOSTLY_A_NAME = /\b(secret|credentials?)$/;
const NEVER_A_NAME = /\b(client|consumer|shared|site|jwt|signing) secret$/;
/** `ACCESS_TOKEN_SECRET` is a secret, but `GITHUB_TOKEN_SECRET=github-token` names one. So does a Lockbox secret's id. */
const NAMES_ITS_SECRET = /(token|key)[_-]?secret=(e6q[a-z\d]{17}|([a-z]+[_-])*(token|key)([_-][a-z]+)*)$/i;

const SWITCH = /^(true|false|on|off|yes|no|none|enabled|disabled|)$/i;
const NAME_OF_SECRET_OR_KEY = /^(\S*\/)?projects\/[^/\s]+\/(locations\/[^/\s]+\/)?(secrets|keyRings)\/\S+$/;

/** The keys under which a name-value pair has its value. */
export const PAIR_VALUE = /^(values?|stringValue|headerValue)$/;

function spacedLowerCase(name: string): string {
  const spaced = name.replace(/([a-z\d])([A-Z])/g, '$1 $2').toLowerCase();
  return spaced.replace(/[^a-z]+/g, ' ').trim();
}

/** Whether the name of a variable, header or pair suggests a secret value: `DB_PASSWORD`, `X-Api-Key`, `db-password`. */
export function isNamedLikeSecret(name: string): boolean {
  if (!MAY_BE_SECRET.test(name)) return false;
  const words = spacedLowerCase(name);
  const isCredential = HAS_SECRET_WORD.test(words) || (KEY_VARIABLE.test(name) && !OPEN_KEY.test(words));
  return isCredential && !LOCATES_SECRET.test(words) && !CONFIGURES_SECRET.test(words);
}

/** Like `isNamedLikeSecret`, for a name whose value may be at hand. */
export function isSecretPair(name: string, value: unknown): boolean {
  return (
    isNamedLikeSecret(name) && !(typeof value === 'string' && NAMES_ITS_SECRET.test(`${name}=${value.slice(0, 80)}`))
  );
}

/**
 * Whether a field of an API, or a key under `workload`, holds a secret. This is narrower than `isNamedLikeSecret`,
 * because there `secret`, `db_secret` and `credential` usually hold a secret's name.
 */
export function isSecretField(key: string): boolean {
  if (!isNamedLikeSecret(key)) return false;
  const words = spacedLowerCase(key);
  return (MOSTLY_A_NAME.test(words) ? NEVER_A_NAME : ENDS_WITH_SECRET_WORD).test(words);
}

/** Whether the string is public even under a secret's name: a switch such as `true`, or the name of a secret or key. */
export function isPublicText(text: string): boolean {
  return SWITCH.test(text) || (text.length < 1000 && NAME_OF_SECRET_OR_KEY.test(text));
}
