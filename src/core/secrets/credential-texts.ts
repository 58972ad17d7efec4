// Texts that open a door to whoever reads them, although no password is named. A playbook may declare them in plain
// text; an import does not write them, and a plan does not print a live one.

import { type Keys, memberAt } from '../paths.ts';
import { namedValueAt } from './named-values.ts';
import type { Rendered } from './secret.ts';
import { isPublicText, isSecretLeaf } from './secret-places.ts';
import { secretWords } from './secret-words.ts';

const URL_PARTS = /\b([a-z][a-z\d+.-]{0,30}):\/\/([^\s/?#"']*)([^\s?#"']*)([^\s"']*)/gi;
/** `$X`, `{x}` and `<x>` only stand for a value. */
const QUERY_CREDENTIAL = new RegExp(String.raw`[?&#;][\w.-]*${secretWords('query')}=([^\s&$%{<]|%[\da-f]{2})`, 'i');
const HOOK_HOST = /(^|[.-])(web)?hooks?[.-]/i;
const HOOK_PATH = /\/(incoming-?)?(web)?hooks?\w*\/(.*\/)?(?=[\w-]*\d)(?=[\w-]*[a-z])[\w-]{8}/i;
/** A long run of letters and digits, or a UUID. */
const TOKEN_IN_PATH = /[/:](?=[\w]{0,40}\d)(?=[\w]{0,40}[a-z])[a-z\d]{24}|\/[\da-f]{8}(-[\da-f]{4}){3}-|\/bot\d+:/i;
/** Their paths have the ids of resources. */
const GOOGLE_HOST = /(^|\.)(googleapis\.com|google\.com|pkg\.dev|gcr\.io|microsoftonline\.com|windows\.net)$/;
/** An Apps Script runs for whoever knows its address. */
const SCRIPT_PATH = /^\/macros\/s\/[\w-]{8}/;
const DSNS: readonly RegExp[] = [
  // `app:x@db:5432/shop`, and anywhere in a script `app:x@tcp(db)/shop`.
  /^[\w.-]+:[^\s@$%{</][^\s@]*@(\/|[\w.-]+(:\d+|\/))(?<!@sha\d+:\d+)/,
  /(^|[\s="'])[\w.-]+:[^\s@$%{</][^\s@]{0,200}@(tcp\(|unix\(|cloudsql)/,
  // Oracle: `app/x@db:1521`.
  /^jdbc:\S+[:/]\w+\/[^\s@]+@|^\w+\/[^\s@/$%{<]+@(?!sha\d+:)(\/\/)?[\w.-]+:\d+/i,
  // `Server=db;Pwd=x`. ODBC may put the password in braces.
  new RegExp(String.raw`(^|;)\s*${secretWords('connection string')}=([^\s$%{<'"]|\{[^{\s])`, 'i'),
  // Kafka's login modules.
  /LoginModule required\b[^;]{0,500}\bpassword="[^"$%{<]/,
];
const CREDENTIAL_NAME = new RegExp(`(^|[_-])${secretWords('address')}([_-]?ur[il])?$`, 'i');

/** A URL with a key in it, a DSN or a webhook. */
export function isCredentialText(text: string): boolean {
  // Each form has one of these, and most words of a playbook have none.
  if (!/[@=]|:\\?\//.test(text)) return false;
  // JSON may escape a slash.
  const plain = text.replaceAll('\\/', '/');
  if (DSNS.some((dsn) => dsn.test(plain))) return true;
  return plain.includes('://') && [...plain.matchAll(URL_PARTS)].some(isCredentialUrl);
}

function isCredentialUrl([, scheme = '', host = '', path = '', query = '']: readonly string[]): boolean {
  if ((/^[^$%{<].*@/.test(host) && !host.startsWith('git@')) || QUERY_CREDENTIAL.test(path + query)) return true;
  if (host === 'script.google.com') return SCRIPT_PATH.test(path);
  if (!/^https?$/i.test(scheme) || GOOGLE_HOST.test(host)) return false;
  return (HOOK_HOST.test(host) && path.length > 1) || HOOK_PATH.test(path) || TOKEN_IN_PATH.test(path);
}

/** Whether an import holds the leaf back: a secret, a credential by its form, or a value named like `SENTRY_DSN`. */
export function isHeldBack(leaf: Rendered, root: Rendered, keys: Keys): boolean {
  if (isSecretLeaf(leaf, root, keys)) return true;
  if (typeof leaf !== 'string' || isPublicText(leaf)) return false;
  const isChannelHook = keys.join('.') === 'labels.url' && String(memberAt(root, ['type'])).startsWith('webhook_');
  return isCredentialText(leaf) || isChannelHook || CREDENTIAL_NAME.test(namedValueAt(root, keys)?.name ?? '');
}
