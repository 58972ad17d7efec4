import { readFile } from 'node:fs/promises';
import { Socket } from 'node:net';
import { unescape as percentDecode } from 'node:querystring';
import { setTimeout as pause } from 'node:timers/promises';
import pg from 'pg';
import { type Diagnostic, failure } from '../../core/diagnostics.ts';
import { isLoopback } from '../../core/text/urls.ts';
import { reason, systemCode } from '../problems.ts';
import type { DatabaseLocation } from './location.ts';
import { type Listed, type ObjectStore, TryAgain } from './object-store.ts';
import { refusal } from './postgres-refusals.ts';
import { chooseTable, createTable, FIND_NEW_SCHEMA, FIND_TABLES, type TableRow, tableIn } from './postgres-table.ts';

const INSERT = (table: string) => `INSERT INTO ${table} (name, body) VALUES ($1, $2) ON CONFLICT DO NOTHING`;
const GET = (table: string) => `SELECT body FROM ${table} WHERE name = $1`;
const LIST = (table: string) =>
  `SELECT name, greatest(0, extract(epoch FROM now() - created_at) * 1000)::float8 AS "ageMs"
  FROM ${table} WHERE name > $1 AND name < $2 ORDER BY name LIMIT $3`;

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

  const namedSchema = url.searchParams.get('schema');
  let schema: string | null = null;
  let warning: Diagnostic | null = null;

  /** Null if a table is missing. */
  async function query<Row extends pg.QueryResultRow>(signal: AbortSignal, sql: string, ...values: unknown[]) {
    // Silent connections would otherwise fill the pool.
    signal.addEventListener('abort', disconnect);
    try {
      return await pool.query<Row>(sql, values);
    } catch (error) {
      if (systemCode(error) === NO_TABLE) return null;
      throw refusal(location.url, schema ?? namedSchema, error);
    }
  }

  /** Null while the log has no table. */
  async function queryLog<Row extends pg.QueryResultRow>(
    signal: AbortSignal,
    sql: (table: string) => string,
    ...values: unknown[]
  ) {
    if (schema === null) {
      const choice = chooseTable(location.url, (await query<TableRow>(signal, FIND_TABLES))?.rows ?? [], namedSchema);
      schema = choice.schema;
      warning ??= choice.warning;
    }
    if (schema === null) return null;
    const result = await query<Row>(signal, sql(tableIn(schema)), ...values);
    if (result !== null) return result;
    schema = null;
    throw new TryAgain('the table infra_objects was moved or dropped');
  }

  async function makeTable(signal: AbortSignal): Promise<void> {
    const home = namedSchema ?? (await query<{ schema: string }>(signal, FIND_NEW_SCHEMA))?.rows[0]?.schema;
    await query(signal, createTable(home ?? 'public', namedSchema !== null));
  }

  return {
    url: location.url,
    endpoint: `${url.hostname}:${port}`,
    mayIgnoreConditions: false,
    async create(name, bytes, signal) {
      const inserted = await queryLog(signal, INSERT, name, bytes);
      if (inserted !== null) return inserted.rowCount === 1;
      await makeTable(signal);
      return (await queryLog(signal, INSERT, name, bytes))?.rowCount === 1;
    },
    get: async (name, signal) => (await queryLog<{ body: Buffer }>(signal, GET, name))?.rows[0]?.body ?? null,
    async list({ prefix, after, token, limit }, signal) {
      const page = await queryLog<Listed>(signal, LIST, token ?? after ?? prefix, `${prefix}\x7f`, limit);
      const items = page?.rows ?? [];
      return { items, next: items[limit - 1]?.name ?? null };
    },
    warnings: () => (warning === null ? [] : [warning]),
    async close() {
      // The timer must keep the process alive: if the pool never ends, Node would exit before the report is printed.
      const ended = new AbortController();
      await Promise.race([pool.end(), pause(GOODBYE_MS, undefined, { signal: ended.signal })]);
      ended.abort();
      disconnect();
    },
  };
}

/**
 * TLS is either verified or off: unlike libpq, no mode gives the password to a server that nobody vouches for. Only the
 * URL sets the mode, and `PGSSLMODE` is not read.
 */
async function tlsOf({ hostname, searchParams }: URL): Promise<pg.PoolConfig['ssl']> {
  const mode = searchParams.get('sslmode') ?? 'prefer';
  const isOptional = mode === 'prefer' || mode === 'allow';
  if (mode === 'disable' || (isOptional && isLoopback(hostname))) return false;
  const verified = { rejectUnauthorized: true, host: hostname.replace(/^\[|\]$/g, '') };
  const authority = searchParams.get('sslrootcert') ?? 'system';
  // A public authority signs for anybody, so its certificates count only with the host's name.
  if (authority === 'system') return verified;
  const ca = await readFile(authority).catch((error: unknown) => {
    throw failure('FILE_UNREADABLE', `sslrootcert ${authority} can't be read: ${reason(error)}.`);
  });
  return { ...verified, ca, ...(mode === 'verify-ca' && { checkServerIdentity: () => undefined }) };
}
