import { type Diagnostic, failure } from '../../core/diagnostics.ts';
import { isLoopback } from '../../core/text/urls.ts';
import type { LogState } from '../event-log.ts';
import { LogFold } from '../fold/fold-log.ts';
import { historyRow, type InspectableLog } from '../history.ts';
import { refuseWriting } from '../problems.ts';
import { NewerRow } from '../rows/format.ts';
import { type ParsedRow, parseRow, type ReadOptions, RowWarnings, SKIP_INVALID, whyBroken } from '../rows/read-log.ts';
import { eachPage } from './ehdb-pages.ts';
import { EHDB_LIMITS, type EhdbServer } from './ehdb-transport.ts';

export interface EhdbLogOptions extends ReadOptions, Omit<EhdbServer, 'endpoint' | 'limits'> {
  /** `http(s)://server`, with the optional query parameters `execution`, `tenant` and `namespace`. */
  readonly url: string;
  readonly limits?: Partial<EhdbServer['limits']>;
}

/**
 * A NoETL server's event log: read-only, and fetched again for every read. Opening sends nothing. Throws
 * DiagnosticError (USAGE, AUTHENTICATION, CREDENTIAL_MISDIRECTED) for an unusable URL or token.
 */
export function openEhdbLog(options: EhdbLogOptions): InspectableLog {
  const server = { ...options, endpoint: endpointOf(options), limits: { ...EHDB_LIMITS, ...options.limits } };
  const url = server.endpoint.href;
  const read = async (target: string, until?: Date): Promise<LogState> => {
    const fold = new LogFold({ target, until });
    const warnings = await eachRow(server, ({ entry }) => fold.add(entry));
    return fold.finish(url, warnings);
  };
  return {
    url,
    writable: false,
    read: (target) => read(target),
    readAt: read,
    async history(onRow, _wants, warn) {
      const warnings = await eachRow(server, (row, number) => onRow(historyRow(number, row)));
      for (const item of warnings) warn?.(item);
    },
    // Success would suggest that a chain was checked.
    async verify() {
      throw failure('USAGE', `The event log ${url} is on a server, so it has no hash chain to check.`);
    },
    head: async () => null,
    lock: () => refuseWriting(`The event log ${url}`),
    append: () => refuseWriting(`The event log ${url}`),
  };
}

/** Returns the warnings of the pass. */
async function eachRow(
  server: EhdbServer & ReadOptions,
  onRow: (row: ParsedRow, number: number) => void,
): Promise<readonly Diagnostic[]> {
  const { endpoint, skipInvalid } = server;
  const incomplete: Diagnostic[] = [];
  const warnings = new RowWarnings();
  let number = 0;
  for await (const page of eachPage(server, (item) => incomplete.push(item))) {
    for (const { record } of page) {
      number += 1;
      let row: ParsedRow;
      try {
        row = parseRow(record, server);
      } catch (error) {
        if (error instanceof NewerRow) throw error.refusal(endpoint.href);
        warnings.skipped += 1;
        if (skipInvalid) continue;
        throw failure('LOG_INVALID', `Row ${number} of ${endpoint} is broken: ${whyBroken(error)}.`, SKIP_INVALID);
      }
      warnings.add(row.entry, number);
      onRow(row, number);
    }
  }
  return [...warnings.list('Row', endpoint.href), ...incomplete];
}

const TIER_PATH = '/api/ehdb/tiers/eventlog';
/** The filters that a user may put in the URL. */
const QUERY_KEYS = ['execution', 'tenant', 'namespace'];

/** The characters that are safe in a header. */
const TOKEN = /^[\x21-\x7e]+$/;

/** Reads `http(s)://server[/prefix][?filters]`, with or without the tier's path. */
function endpointOf({ url, token }: EhdbLogOptions): URL {
  const endpoint = URL.parse(url);
  if (endpoint === null || !/^https?:$/.test(endpoint.protocol))
    throw failure('USAGE', 'The URL of the event log must be a valid http or https URL, without a user or a password.');
  if (endpoint.username !== '' || endpoint.password !== '')
    throw failure(
      'USAGE',
      `The URL of the event log on ${endpoint.host} carries a user or a password; it is refused, because URLs get printed.`,
      'put the token into INFRA_EVENTLOG_TOKEN',
    );
  if (endpoint.hash !== '') throw failure('USAGE', `The URL of the event log on ${endpoint.host} has a fragment (#).`);
  for (const key of endpoint.searchParams.keys()) checkKey(key, endpoint);
  checkToken(token, endpoint);
  const path = endpoint.pathname.replace(/\/+$/, '');
  endpoint.pathname = path.endsWith(TIER_PATH) ? path : `${path}${TIER_PATH}`;
  return endpoint;
}

function checkKey(key: string, { host, searchParams }: URL): void {
  const known = QUERY_KEYS.includes(key);
  if (known && searchParams.getAll(key).length === 1) return;
  const why = known ? 'appears twice in' : 'has no meaning in';
  // Show only the key: its value may be a secret.
  throw failure('USAGE', `${JSON.stringify(key)} ${why} the URL of the event log on ${host}.`, QUERY_KEYS.join(', '));
}

function checkToken(token: string | null, { protocol, hostname, origin }: URL): void {
  if (token === null) return;
  if (!TOKEN.test(token))
    throw failure(
      'AUTHENTICATION',
      'The token for the event log contains spaces, control or non-ASCII characters; it was not sent.',
    );
  if (protocol === 'http:' && !isLoopback(hostname))
    throw failure(
      'CREDENTIAL_MISDIRECTED',
      `The token for the event log would go to ${origin} unencrypted; nothing was sent.`,
      'use https, or unset INFRA_EVENTLOG_TOKEN',
    );
}
