import { type Diagnostic, failure } from '../core/diagnostics.ts';
import { type EhdbAddress, eachPage, type PageSource } from './ehdb-pages.ts';
import { EHDB_LIMITS, type EhdbLimits, type EhdbTiming, EhdbTransport, SYSTEM_TIMING } from './ehdb-transport.ts';
import type { LogState } from './event-log.ts';
import { startCutoff, startLogFold } from './fold-log.ts';
import { type HistoryRow, historyRow, type InspectableLog, type WantsUrn, type Warn } from './history.ts';
import type { LosslessJson } from './lossless.ts';
import { type Entry, type ForeignMap, parseRecord } from './parse-row.ts';
import { refuseWriting } from './problems.ts';
import { foldNotes, RowWarnings, SKIP_INVALID, whyBroken } from './read-log.ts';

export interface EhdbLogOptions {
  /** `http(s)://server`, with the optional query parameters `execution`, `tenant` and `namespace`. */
  readonly url: string;
  /** Sent as bearer to this server only; never printed. */
  readonly token: string | null;
  /** `infra/<version>`. */
  readonly userAgent: string;
  readonly mapForeign?: ForeignMap;
  readonly skipInvalid?: boolean;
  readonly timing?: EhdbTiming;
  readonly limits?: Partial<EhdbLimits>;
  readonly signal?: AbortSignal | undefined;
}

/**
 * A NoETL server's event log: read-only, and fetched again for every read. Opening sends nothing. Throws
 * DiagnosticError (USAGE, AUTHENTICATION, CREDENTIAL_MISDIRECTED) for an unusable URL or token.
 */
export function openEhdbLog(options: EhdbLogOptions): InspectableLog {
  return new EhdbLog(options);
}

type OnEntry = (entry: Entry, record: LosslessJson, number: number) => void;

class EhdbLog implements InspectableLog {
  readonly url: string;
  readonly writable = false;
  readonly #options: EhdbLogOptions;
  readonly #address: EhdbAddress;

  constructor(options: EhdbLogOptions) {
    this.#options = options;
    this.#address = ehdbAddress(options.url, options.token);
    this.url = this.#address.shown;
  }

  read(target: string): Promise<LogState> {
    return this.#fold(target, undefined);
  }

  readAt(target: string, at: Date): Promise<LogState> {
    return this.#fold(target, at.getTime());
  }

  async history(onRow: (row: HistoryRow) => void, _wants?: WantsUrn, warn?: Warn): Promise<void> {
    const warnings = await this.#eachEntry((entry, json, number) => onRow(historyRow(number, { json, entry })));
    for (const item of warnings) warn?.(item);
  }

  /** Always refuses: the server has no chain, and success would suggest that one was checked. */
  verify(): Promise<never> {
    const detail = `The event log ${this.url} is on a server, so it has no hash chain to check.`;
    return Promise.reject(failure('NOT_AVAILABLE', detail));
  }

  /** Null: without a chain there is no head. */
  head(): Promise<null> {
    return Promise.resolve(null);
  }

  lock(): Promise<never> {
    return refuseWriting(`The event log ${this.url}`);
  }

  append(): Promise<never> {
    return refuseWriting(`The event log ${this.url}`);
  }

  async #fold(target: string, until: number | undefined): Promise<LogState> {
    const fold = startLogFold(target, () => {
      throw new TypeError('no row of a server is deferred');
    });
    const cutoff = startCutoff(until);
    const warnings = await this.#eachEntry((entry) => {
      if (cutoff.isWithin(entry.recordedAt)) fold.add(entry);
    });
    const folded = fold.finish();
    const { model, marks, openIntents, targets } = folded;
    const diagnostics = [...warnings, ...foldNotes(cutoff, folded, this.url)];
    return { model, marks, openIntents, targets, factsOf: () => [], head: null, diagnostics };
  }

  async #eachEntry(onEntry: OnEntry): Promise<readonly Diagnostic[]> {
    const { token, userAgent, timing = SYSTEM_TIMING, signal } = this.#options;
    const limits = { ...EHDB_LIMITS, ...this.#options.limits };
    const transport = new EhdbTransport({ token, userAgent, limits, timing, signal });
    const incomplete: Diagnostic[] = [];
    const source: PageSource = {
      address: this.#address,
      token,
      transport,
      limits,
      warn: (item) => incomplete.push(item),
    };
    let number = 0;
    const warnings = new RowWarnings('Row');
    try {
      for await (const records of eachPage(source)) {
        for (const record of records) {
          number += 1;
          const entry = this.#parse(record, number);
          if (entry === null) warnings.skipped += 1;
          else {
            warnings.add(entry, number);
            onEntry(entry, record, number);
          }
        }
      }
    } finally {
      await transport.close();
    }
    return [...warnings.list(this.url), ...incomplete];
  }

  /** Null for a broken row under --skip-invalid. */
  #parse(record: LosslessJson, number: number): Entry | null {
    const { mapForeign = (fact) => fact, skipInvalid = false } = this.#options;
    try {
      return parseRecord(record, mapForeign);
    } catch (error) {
      if (skipInvalid) return null;
      throw failure('LOG_INVALID', `Row ${number} of ${this.url} is broken: ${whyBroken(error)}.`, SKIP_INVALID);
    }
  }
}

const TIER_PATH = '/api/ehdb/tiers/eventlog';
/** The filters that a user may put in the URL. */
const QUERY_KEYS = ['execution', 'tenant', 'namespace'];
const LOOPBACK = /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])$/;
/** The characters that are safe in a header. */
const TOKEN = /^[\x21-\x7e]+$/;

/** Reads `http(s)://server[/prefix][?filters]`, with or without the tier's path. */
function ehdbAddress(text: string, token: string | null): EhdbAddress {
  const endpoint = URL.canParse(text) ? new URL(text) : null;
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
  return { endpoint, shown: endpoint.href };
}

function checkKey(key: string, { host, searchParams }: URL): void {
  const known = QUERY_KEYS.includes(key);
  if (known && searchParams.getAll(key).length === 1) return;
  const why = known ? 'stands twice in' : 'has no meaning in';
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
  if (protocol === 'http:' && !LOOPBACK.test(hostname))
    throw failure(
      'CREDENTIAL_MISDIRECTED',
      `The token for the event log would go to ${origin} unencrypted; nothing was sent.`,
      'use https, or unset INFRA_EVENTLOG_TOKEN',
    );
}
