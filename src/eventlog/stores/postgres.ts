import { readFile } from 'node:fs/promises';
import { Socket } from 'node:net';
import { unescape as percentDecode } from 'node:querystring';
import { setTimeout as pause } from 'node:timers/promises';
import pg from 'pg';
import { failure, messageOf } from '../../core/diagnostics.ts';
import { isLoopback } from '../../core/urls.ts';
import { reason, systemCode } from '../problems.ts';
import type { DatabaseLocation } from './location.ts';
import { accessDenied, type Listed, type ObjectStore, TryAgain, unavailable } from './object-store.ts';

// Statements that are sent together run as one transaction. No session state is used, so poolers work.
const CREATE_TABLE = `SELECT pg_advisory_xact_lock(hashtext('infra_objects'));
  CREATE TABLE IF NOT EXISTS infra_objects (
    name text COLLATE "C" PRIMARY KEY,
    body bytea NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    created_by text NOT NULL DEFAULT session_user)`;
const INSERT = 'INSERT INTO infra_objects (name, body) VALUES ($1, $2) ON CONFLICT DO NOTHING';
const GET = 'SELECT body FROM infra_objects WHERE name = $1';
const LIST = `SELECT name, greatest(0, extract(epoch FROM now() - created_at) * 1000)::float8 AS "ageMs"
  FROM infra_objects WHERE name > $1 AND name < $2 ORDER BY name LIMIT $3`;

const NO_TABLE = '42P01';
const CONNECTIONS = 3;
const CONNECT_MS = 10_000;
const GOODBYE_MS = 500;

export async function openPostgres(
  location: DatabaseLocation,
  env: Readonly<Record<string, string | undefined>>,
): Promise<ObjectStore> {
  const url = new URL(location.url);
  const sockets = new Set<Socket>();
  const port = Number(url.port || env['PGPORT'] || 5432);
  const pool = new pg.Pool({
    host: url.hostname.replace(/^\[|\]$/g, ''),
    port,
    database: percentDecode(url.pathname.slice(1)),
    user: percentDecode(url.username) || env['PGUSER'],
    password: () => location.password ?? env['PGPASSWORD'] ?? '',
    ssl: await tlsOf(url),
    application_name: 'infra',
    max: CONNECTIONS,
    connectionTimeoutMillis: CONNECT_MS,
    stream: () => {
      const socket: Socket = new Socket().once('close', () => sockets.delete(socket));
      sockets.add(socket);
      return socket;
    },
  });
  // The pool drops an idle connection that breaks, and the next query opens another.
  pool.on('error', () => undefined);
  const disconnect = () => {
    for (const socket of sockets) socket.destroy();
  };

  /** Null while there is no table. */
  async function query<Row extends pg.QueryResultRow>(signal: AbortSignal, sql: string, ...values: unknown[]) {
    // Silent connections would otherwise fill the pool.
    signal.addEventListener('abort', disconnect);
    try {
      return await pool.query<Row>(sql, values);
    } catch (error) {
      if (systemCode(error) === NO_TABLE) return null;
      throw refusal(location.url, error);
    }
  }

  return {
    url: location.url,
    endpoint: `${url.hostname}:${port}`,
    mayIgnoreConditions: false,
    async create(name, bytes, signal) {
      const inserted = await query(signal, INSERT, name, bytes);
      if (inserted !== null) return inserted.rowCount === 1;
      await query(signal, CREATE_TABLE);
      return (await query(signal, INSERT, name, bytes))?.rowCount === 1;
    },
    get: async (name, signal) => (await query<{ body: Buffer }>(signal, GET, name))?.rows[0]?.body ?? null,
    async list({ prefix, after, token, limit }, signal) {
      const items = (await query<Listed>(signal, LIST, token ?? after ?? prefix, `${prefix}\x7f`, limit))?.rows ?? [];
      return { items, next: items[limit - 1]?.name ?? null };
    },
    async close() {
      await Promise.race([pool.end(), pause(GOODBYE_MS, undefined, { ref: false })]);
      disconnect();
    },
  };
}

/** TLS is either verified in full, or off. */
async function tlsOf({ hostname, searchParams }: URL): Promise<pg.PoolConfig['ssl']> {
  const mode = searchParams.get('sslmode') ?? 'prefer';
  const isOptional = mode === 'prefer' || mode === 'allow';
  if (mode === 'disable' || (isOptional && isLoopback(hostname))) return false;
  const verified = { rejectUnauthorized: true, host: hostname.replace(/^\[|\]$/g, '') };
  const authority = searchParams.get('sslrootcert') ?? 'system';
  if (authority === 'system') return verified;
  const ca = await readFile(authority).catch((error: unknown) => {
    throw failure('FILE_UNREADABLE', `sslrootcert ${authority} can't be read: ${reason(error)}.`);
  });
  return { ...verified, ca };
}

const PERMISSIONS = 'readers need SELECT on infra_objects, writers also INSERT (name, body), the first writer CREATE';
const TLS_HINT =
  "name the server's authority with ?sslrootcert=FILE or NODE_EXTRA_CA_CERTS; sslmode=disable turns TLS off";
/** SQLSTATEs of connections, rollbacks, resources, locks and shutdowns, and of a table that another writer just made. */
const PASSING = /^(08|40|53|55|57|58|23505|42P07|42710)/;

/** A server's messages are not shown: a pooler's may quote the login. */
function refusal(url: string, error: unknown): Error {
  const code = systemCode(error) ?? '';
  const message = messageOf(error);
  if (code.startsWith('28') || /SASL|password|authentication failed/.test(message))
    return accessDenied(url, 'the login failed', 'check the user, PGPASSWORD and pg_hba.conf');
  if (code === '42501') return accessDenied(url, 'permission denied', PERMISSIONS);
  if (code === '25006') return accessDenied(url, 'the database is read-only', 'name the primary server');
  if (code === '3D000') return unavailable(url, 'there is no such database', 'create it; infra makes only its table');
  if (error instanceof pg.DatabaseError)
    return PASSING.test(code) ? new TryAgain(`SQLSTATE ${code}`) : unavailable(url, `SQLSTATE ${code}`);
  if (/CERT|TLS|SSL|UNABLE_TO_VERIFY/.test(code || message))
    return unavailable(url, `TLS failed (${code || 'the server does not offer it'})`, TLS_HINT);
  return new TryAgain(`the connection failed${code && ` (${code})`}`);
}
