import pg from 'pg';
import { messageOf } from '../../core/diagnostics.ts';
import { systemCode } from '../problems.ts';
import { accessDenied, TryAgain, unavailable } from './object-store.ts';

interface RefusalRule {
  readonly code: RegExp;
  /** For a code with several causes. A server may respond in another language, so a row without it follows. */
  readonly message?: RegExp;
  readonly verdict: 'denied' | 'unavailable' | 'passing';
  readonly why: string;
  readonly hint: string;
}

const LOGIN = { verdict: 'denied', why: 'the login failed' } as const;
const NO_DATABASE = {
  verdict: 'unavailable',
  why: 'there is no such database',
  hint: 'create it; infra makes only its table',
} as const;
const NO_CONNECTIONS = {
  verdict: 'passing',
  why: 'the server has no free connection',
  hint: 'raise max_connections or the connection limit of the user; a run takes up to 3',
} as const;

/** By SQLSTATE. The first row that fits counts. PgBouncer gives all its own errors the code 08P01. */
const REFUSALS: readonly RefusalRule[] = [
  {
    code: /^28000/,
    message: /client certificate/,
    ...LOGIN,
    hint: 'the server wants a client certificate, and infra sends none: connect through a local proxy that does',
  },
  {
    code: /^28000/,
    message: /pg_hba\.conf.*(no encryption|SSL off)/,
    ...LOGIN,
    hint: 'pg_hba.conf does not admit this user and host without TLS: add ?sslmode=verify-full, or a line to that file',
  },
  { code: /^28000/, message: /pg_hba\.conf/, ...LOGIN, hint: 'admit this user, host and database in pg_hba.conf' },
  { code: /^28000/, message: /not permitted to log in/, ...LOGIN, hint: 'ALTER ROLE ... LOGIN' },
  { code: /^28P01/, ...LOGIN, hint: 'check the user and PGPASSWORD; the password may have expired' },
  { code: /^28/, ...LOGIN, hint: 'check the user, PGPASSWORD and pg_hba.conf' },
  {
    code: /^(08P01|XX000|)$/,
    message: /SASL|password|authentication failed/,
    ...LOGIN,
    hint: 'check the user and PGPASSWORD',
  },
  { code: /^08P01/, message: /no such database/, ...NO_DATABASE },
  { code: /^08P01/, message: /no more connections/, ...NO_CONNECTIONS },
  { code: /^3D000/, ...NO_DATABASE },
  { code: /^3F000/, verdict: 'unavailable', why: 'there is no such schema', hint: 'create it, or correct ?schema=' },
  {
    code: /^42501/,
    message: /for database/,
    verdict: 'denied',
    why: 'permission denied for the database',
    hint: 'GRANT CONNECT ON DATABASE ... TO the user',
  },
  { code: /^25006/, verdict: 'denied', why: 'the database is read-only', hint: 'name the primary server' },
  {
    code: /^42703/,
    verdict: 'unavailable',
    why: 'its table infra_objects has other columns than a log',
    hint: 'give the log a database of its own, or a schema with ?schema=',
  },
  { code: /^53100/, verdict: 'unavailable', why: "the server's disk or quota is full", hint: 'give it more space' },
  { code: /^53300/, ...NO_CONNECTIONS },
  { code: /^57P03/, verdict: 'passing', why: 'the server is starting or stopping', hint: 'try again when it is up' },
  {
    code: /^(57014|55P03)/,
    verdict: 'passing',
    why: 'the server cancelled the statement',
    hint: 'look for a lock on infra_objects, and at statement_timeout and lock_timeout',
  },
];

/** SQLSTATEs of connections, rollbacks, resources, locks and shutdowns, and of a table that another writer just made. */
const PASSING = /^(08|40|53|55|57|58|23505|42P07|42710)/;

/** `schema` is that of the table, if known. A server's messages are not shown: a pooler's may quote the login. */
export function refusal(url: string, schema: string | null, error: unknown): Error {
  const code = systemCode(error) ?? '';
  const message = messageOf(error);
  const known = REFUSALS.find((row) => row.code.test(code) && row.message?.test(message) !== false);
  if (known?.verdict === 'passing') return new TryAgain(known.why, known.hint);
  if (known !== undefined) return (known.verdict === 'denied' ? accessDenied : unavailable)(url, known.why, known.hint);
  if (code === '42501') {
    const where = schema === null ? 'the schema' : `the schema ${schema}`;
    const hint = `readers need USAGE on ${where} and SELECT on its infra_objects, writers also INSERT (name, body), the first writer CREATE`;
    return accessDenied(url, 'permission denied', hint);
  }
  if (error instanceof pg.DatabaseError)
    return PASSING.test(code) ? new TryAgain(`SQLSTATE ${code}`) : unavailable(url, `SQLSTATE ${code}`);
  if (/CERT|TLS|SSL|UNABLE_TO_VERIFY/.test(code || message))
    return unavailable(url, `TLS failed (${code || 'the server does not offer it'})`, tlsHint(code));
  return new TryAgain(`the connection failed${code && ` (${code})`}`);
}

function tlsHint(code: string): string {
  if (code === '') return 'turn TLS on in the server; on a network that you trust, add ?sslmode=disable';
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return "the certificate does not name this host: use a name that it has, or ?sslmode=verify-ca&sslrootcert=FILE with the server's own authority";
  if (/EXPIRED|NOT_YET_VALID/.test(code)) return "renew the server's certificate, or correct this machine's clock";
  if (code.startsWith('ERR_SSL')) return 'the server must offer TLS 1.2 or later';
  return "?sslrootcert=FILE must name the authority that signed the server's certificate";
}
