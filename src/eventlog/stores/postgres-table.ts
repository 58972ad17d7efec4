import pg from 'pg';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { unavailable } from './object-store.ts';

// PostgreSQL's search path starts with the user's own schema, so a bare table name may mean another table for each user.
// The catalogue, which every user may read, shows them all.

/** A schema that has a table `infra_objects`. */
export interface TableRow {
  readonly schema: string;
  /** The bare name means this table to the caller. */
  readonly isOnPath: boolean;
}

export const FIND_TABLES = `SELECT nspname AS schema, pg_table_is_visible(c.oid) AS "isOnPath"
  FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = relnamespace
  WHERE relname = 'infra_objects' AND relpersistence <> 't' AND (relkind IN ('r', 'p') OR pg_table_is_visible(c.oid))
  ORDER BY nspname`;

/** The first schema of the search path. `public` goes before the user's own, which is dropped with the user. */
export const FIND_NEW_SCHEMA = `SELECT coalesce(
  (SELECT nspname FROM pg_catalog.pg_namespace WHERE nspname = 'public' AND current_schema() = current_user
    AND nspname = ANY (current_schemas(false)) AND has_schema_privilege(oid, 'CREATE')),
  current_schema(), 'public') AS schema`;

export const tableIn = (schema: string) => `${pg.escapeIdentifier(schema)}.infra_objects`;

/**
 * Statements that are sent together run as one transaction. No session state is used, so poolers work. Unless the URL
 * named the schema, nothing is made if another process has just made the table in any schema.
 */
export function createTable(schema: string, isNamed: boolean): string {
  const create = `CREATE TABLE IF NOT EXISTS ${tableIn(schema)} (
    name text COLLATE "C" PRIMARY KEY,
    body bytea NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    created_by text NOT NULL DEFAULT session_user)`;
  const unlessFound = `BEGIN IF NOT EXISTS (${FIND_TABLES}) THEN ${create}; END IF; END`;
  return `SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    SELECT pg_advisory_xact_lock(hashtext('infra_objects'));
    ${isNamed ? create : `DO ${pg.escapeLiteral(unlessFound)}`}`;
}

interface TableChoice {
  /** Null while the log has no table. */
  readonly schema: string | null;
  readonly warning: Diagnostic | null;
}

const SPLIT_HINT = 'add ?schema=NAME to the URL, the same for the whole team; see "PostgreSQL" in docs/guides/teams.md';

/** `named` is the URL's `schema`. Throws DiagnosticError if nothing says which of several tables is meant. */
export function chooseTable(url: string, tables: readonly TableRow[], named: string | null): TableChoice {
  const found = (schema: string | null): TableChoice => ({ schema, warning: null });
  const warned = (schema: string | null, detail: string): TableChoice => ({
    schema,
    warning: diagnostic('LOG_SPLIT', detail, { hint: SPLIT_HINT }),
  });
  const schemas = tables.map(({ schema }) => schema);
  const all = schemas.join(', ');
  if (named !== null && schemas.includes(named)) return found(named);
  if (schemas.length === 0) return found(null);
  if (named !== null)
    return warned(null, `${url} is a new log, though the database already has one in these schemas: ${all}.`);
  if (schemas.length === 1) return found(schemas[0] ?? null);
  const own = tables.find(({ isOnPath }) => isOnPath)?.schema;
  if (own === undefined) throw unavailable(url, `the database has a log in each of the schemas ${all}`, SPLIT_HINT);
  const detail = `${url} has a log in each of the schemas ${all}. Your search path leads to ${own}, so this run misses the resources and leases of the rest.`;
  return warned(own, detail);
}
