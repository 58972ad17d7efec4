import { unescape as percentDecode } from 'node:querystring';
import { failure } from '../../core/diagnostics.ts';

export interface BucketLocation {
  readonly store: 'gs' | 's3';
  readonly url: string;
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
}

export interface DatabaseLocation {
  readonly store: 'postgres';
  /** Without the password. */
  readonly url: string;
  readonly password: string | null;
}

export type StoreLocation = BucketLocation | DatabaseLocation;

/** Null if the URL names no shared log. Throws DiagnosticError (USAGE), which never quotes the URL. */
export function storeLocation(url: string): StoreLocation | null {
  const scheme = /^(gs|s3|postgres(?:ql)?):/i.exec(url)?.[1]?.toLowerCase();
  if (scheme === undefined) return null;
  return scheme === 'gs' || scheme === 's3' ? bucketLocation(scheme, url) : databaseLocation(url);
}

function bucketLocation(store: BucketLocation['store'], url: string): BucketLocation {
  if (url !== url.trimEnd()) throw failure('USAGE', "The event log's URL ends with white space.", 'remove it');
  const [, bucket, path = ''] = /^\w+:\/\/([a-z0-9][a-z0-9._-]*)(\/[^?#\\\p{Cc}]*)?$/u.exec(url) ?? [];
  const folders = path.split('/').filter((name) => name !== '');
  if (bucket === undefined || folders.includes('.') || folders.includes('..')) {
    const detail = `An event log in a bucket is written ${store}://bucket/prefix, without user, port, query or "..".`;
    throw failure('USAGE', detail, 'credentials and endpoints come from the environment: see docs/guides/teams.md');
  }
  const prefix = folders.map((name) => `${name}/`).join('');
  return { store, url: [`${store}://${bucket}`, ...folders].join('/'), bucket, prefix };
}

const PARAMETERS = ['sslmode', 'sslrootcert', 'schema', 'password'];
const SSL_MODES = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'];

function databaseLocation(text: string): DatabaseLocation {
  const url = URL.parse(text);
  if (url === null || url.hostname === '' || url.hash !== '' || !/^\/[^/@]+$/.test(url.pathname)) {
    const detail = 'An event log in PostgreSQL is written postgres://user@host:port/database.';
    throw failure('USAGE', detail, 'put the password in PGPASSWORD, or percent-encode it');
  }
  const { searchParams } = url;
  if ([...searchParams.keys()].some((key) => !PARAMETERS.includes(key)))
    throw failure('USAGE', `A PostgreSQL URL takes only these parameters: ${PARAMETERS.join(', ')}.`);
  if (searchParams.getAll('sslmode').some((mode) => !SSL_MODES.includes(mode)))
    throw failure('USAGE', `sslmode must be one of ${SSL_MODES.join(', ')}.`);
  if (searchParams.getAll('schema').length > 1 || !/^\P{Cc}{1,63}$/u.test(searchParams.get('schema') ?? 'public'))
    throw failure('USAGE', 'schema must be the name of one schema.');
  const password = percentDecode(url.password) || searchParams.get('password');
  url.password = '';
  searchParams.delete('password');
  return { store: 'postgres', url: url.href, password };
}
