// Recognises strings that give access to whoever reads them although no password is named, such as a webhook's URL or a
// DSN. A playbook may declare them in plain text. But an import does not write them into a playbook, and a plan does
// not print such a live value.

import { type Keys, memberAt } from '../value-paths.ts';
import { namedValueAt } from './env-and-header-values.ts';
import type { Rendered } from './secret.ts';
import { isPublicText, isSecretLeaf } from './secret-keys.ts';
import { secretWords } from './secret-words.ts';

const URL_PARTS = /\b([a-z][a-z\d+.-]{0,30}):\/\/([^\s/?#"']*)([^\s?#"']*)([^\s"']*)/gi;
/** A URL parameter that holds a credential, such as `?token=abc`. Placeholders (`$X`, `{x}`, `<x>`) don't match. */
const QUERY_CREDENTIAL = new RegExp(String.raw`[?&#;][\w.-]*${secretWords('query')}=([^\s&$%{<]|%[\da-f]{2})`, 'i');
const HOOK_HOST = /(^|[.-])(web)?hooks?[.-]/i;
const HOOK_PATH = /\/(incoming-?)?(web)?hooks?\w*\/(.*\/)?(?=[\w-]*\d)(?=[\w-]*[a-z])[\w-]{8}/i;
/** A token in a URL's path: a long run of letters and digits, a UUID, or a Telegram bot's id. */
const TOKEN_IN_PATH = /[/:](?=[\w]{0,40}\d)(?=[\w]{0,40}[a-z])[a-z\d]{24}|\/[\da-f]{8}(-[\da-f]{4}){3}-|\/bot\d+:/i;
/** Cloud hosts whose URL paths contain long resource ids, which must not be mistaken for tokens. */
const GOOGLE_HOST = /(^|\.)(googleapis\.com|google\.com|pkg\.dev|gcr\.io|microsoftonline\.com|windows\.net)$/;
/**
 * The path of an Apps Script web app. It counts as a credential, because anybody who knows the URL can run the script.
 */
const SCRIPT_PATH = /^\/macros\/s\/[\w-]{8}/;
const DSNS: readonly RegExp[] = [
  // A DSN such as `app:password@db:5432/shop`; and, anywhere in a script, `app:password@tcp(db)/shop`.
  // The subject of a GitHub job's token, `repo:acme@123/shop@456`, only looks like one.
  /^(?!repo:[\w-]+@\d+\/[\w.-]+@\d)[\w.-]+:[^\s@$%{</][^\s@]*@(\/|[\w.-]+(:\d+|\/))(?<!@sha\d+:\d+)/,
  /(^|[\s="'])[\w.-]+:[^\s@$%{</][^\s@]{0,200}@(tcp\(|unix\(|cloudsql)/,
  // Oracle's form: `app/password@db:1521`.
  /^jdbc:\S+[:/]\w+\/[^\s@]+@|^\w+\/[^\s@/$%{<]+@(?!sha\d+:)(\/\/)?[\w.-]+:\d+/i,
  // A connection string such as `Server=db;Pwd=x`. ODBC may put the password in braces.
  new RegExp(String.raw`(^|;)\s*${secretWords('connection string')}=([^\s$%{<'"]|\{[^{\s])`, 'i'),
  // The configuration of a Kafka login module, with its `password="..."`.
  /LoginModule required\b[^;]{0,500}\bpassword="[^"$%{<]/,
];
/** A Telegram bot's token: the bot's id, a colon, and a key that starts with `AA`. */
const BOT_TOKEN = /\d{5}:AA[\w-]{30}/;
const CREDENTIAL_NAME = new RegExp(`(^|[_-])${secretWords('address')}([_-]?ur[il])?$`, 'i');

/** Whether the string contains a credential by its form: a URL with a key in it, a DSN, a webhook's URL or a bot's token. */
export function isCredentialText(text: string): boolean {
  if (text.includes(':AA') && BOT_TOKEN.test(text)) return true;
  // A quick exit for most strings: every other form of credential contains `@`, `=` or `:/`.
  if (!/[@=]|:\\?\//.test(text)) return false;
  // A URL inside JSON may have its slashes escaped as `\/`.
  const plain = text.replaceAll('\\/', '/');
  if (DSNS.some((dsn) => dsn.test(plain))) return true;
  // A health check has a URL's path and query alone.
  if (/^\/\S*$/.test(plain) && QUERY_CREDENTIAL.test(plain)) return true;
  return plain.includes('://') && [...plain.matchAll(URL_PARTS)].some(isCredentialUrl);
}

function isCredentialUrl([, scheme = '', host = '', path = '', query = '']: readonly string[]): boolean {
  if ((/^[^$%{<].*@/.test(host) && !host.startsWith('git@')) || QUERY_CREDENTIAL.test(path + query)) return true;
  if (host === 'script.google.com') return SCRIPT_PATH.test(path);
  if (!/^https?$/i.test(scheme) || GOOGLE_HOST.test(host)) return false;
  return (HOOK_HOST.test(host) && path.length > 1) || HOOK_PATH.test(path) || TOKEN_IN_PATH.test(path);
}

/**
 * Whether an import must not write this value into a playbook: it is a secret, has the form of a credential, or has a
 * name like `SENTRY_DSN`. `keys` lead from `root` to the value.
 */
export function isHeldBack(leaf: Rendered, root: Rendered, keys: Keys): boolean {
  if (isSecretLeaf(leaf, root, keys)) return true;
  if (typeof leaf !== 'string' || isPublicText(leaf)) return false;
  const isChannelHook = keys.join('.') === 'labels.url' && String(memberAt(root, ['type'])).startsWith('webhook_');
  return isCredentialText(leaf) || isChannelHook || CREDENTIAL_NAME.test(namedValueAt(root, keys)?.name ?? '');
}
