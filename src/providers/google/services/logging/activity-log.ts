import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Reads } from '../../reads/reads.ts';

export const LOG_READER_ROLE = 'roles/logging.viewer';

const LONGEST_FILTER = 20_000;
/** Google allows 60 calls a minute. */
const MOST_PAGES = 30;

/** The entries of one service that a query asks for. */
export interface Wanted {
  readonly serviceName: string;
  /** `resourceName` must contain one of these strings. Empty: any name. */
  readonly nameHas: readonly string[];
  readonly exceptMethods: readonly string[];
}

export interface ActivityQuery {
  /** A project, folder, organisation or billing account. */
  readonly scope: string;
  /** Milliseconds since the epoch. Null: as far back as the log goes. */
  readonly since: number | null;
  readonly wanted: readonly Wanted[];
}

/** Passes a scope's Admin Activity entries to the callback, newest first. Returns why it stopped early, or null. */
export async function readActivity(
  query: ActivityQuery,
  open: () => Reads,
  take: (entry: JsonObject) => void,
): Promise<Diagnostic | null> {
  const exact = filterOf(query);
  const broad = () => filterOf({ ...query, wanted: query.wanted.map((one) => ({ ...one, nameHas: [] })) });
  const filter = exact.length <= LONGEST_FILTER ? exact : broad();
  const asked = { resourceNames: [query.scope], filter, orderBy: 'timestamp desc', pageSize: 1000 };
  let pageToken = '';
  for (let page = 0; page < MOST_PAGES; page++) {
    const body = pageToken === '' ? asked : { ...asked, pageToken };
    const request = { service: 'logging.googleapis.com', method: 'POST', path: 'v2/entries:list', body } as const;
    // Each page has reads of its own, so that no cache keeps the entries.
    const answer = await open().get(request, { entries: 'list', nextPageToken: 'string' });
    if (answer.kind === 'failed') return answer.why;
    for (const entry of listOf(answer.value['entries'])) take(objectOf(entry));
    // An empty page with a token means that the search is unfinished.
    pageToken = textAt(answer.value, 'nextPageToken');
    if (pageToken === '') return null;
  }
  return diagnostic('INCOMPLETE_INVENTORY', `The search was unfinished after ${MOST_PAGES} pages.`);
}

function filterOf({ scope, since, wanted }: ActivityQuery): string {
  const quoted = (text: string) => JSON.stringify(text);
  const ofService = ({ serviceName, nameHas, exceptMethods }: Wanted) => [
    `protoPayload.serviceName=${quoted(serviceName)}`,
    ...(nameHas.length === 0 ? [] : [`protoPayload.resourceName:(${nameHas.map(quoted).join(' OR ')})`]),
    ...exceptMethods.map((method) => `NOT protoPayload.methodName=${quoted(method)}`),
  ];
  const log = 'cloudaudit.googleapis.com%2Factivity';
  return [
    // A log's name has the project's id, never its number.
    /^projects\/\d+$/.test(scope) ? `logName:${quoted(log)}` : `logName=${quoted(`${scope}/logs/${log}`)}`,
    ...(since === null ? [] : [`timestamp>=${quoted(new Date(since).toISOString())}`]),
    `(${wanted.map((one) => `(${ofService(one).join(' AND ')})`).join(' OR ')})`,
  ].join(' AND ');
}
