import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { type Answer, mapAnswer, type Reads } from '../../read-kit/cached-reads.ts';

export const LOG_READER_ROLE = 'roles/logging.viewer';

const LONGEST_FILTER = 20_000;

/** The entries of one service that a query asks for. */
export interface Wanted {
  readonly serviceName: string;
  /** `resourceName` must contain one of `nameHas`, or lack `nameLacks`. With neither, any name matches. */
  readonly nameHas: readonly string[];
  readonly nameLacks?: string | undefined;
  readonly exceptMethods: readonly string[];
}

export interface ActivityQuery {
  /** A project, folder, organisation or billing account. */
  readonly scope: string;
  /** Milliseconds since the epoch. Null: as far back as the log goes. */
  readonly since: number | null;
  /** The last millisecond to search. Null: now. */
  readonly until: number | null;
  readonly wanted: readonly Wanted[];
}

export interface ActivityPage {
  readonly entries: readonly JsonObject[];
  /** '' on the last page. An empty page with a token means that the search is unfinished. */
  readonly nextPageToken: string;
}

/** One page of a scope's Admin Activity entries, newest first. */
export async function readActivity(
  query: ActivityQuery,
  pageToken: string,
  reads: Reads,
): Promise<Answer<ActivityPage>> {
  const exact = filterOf(query);
  const anyName = (one: Wanted) => (one.nameHas.length === 0 ? one : { ...one, nameHas: [], nameLacks: undefined });
  const filter = exact.length <= LONGEST_FILTER ? exact : filterOf({ ...query, wanted: query.wanted.map(anyName) });
  const asked = { resourceNames: [query.scope], filter, orderBy: 'timestamp desc', pageSize: 1000 };
  const body = pageToken === '' ? asked : { ...asked, pageToken };
  const request = { service: 'logging.googleapis.com', method: 'POST', path: 'v2/entries:list', body } as const;
  return mapAnswer(await reads.get(request, { entries: 'list', nextPageToken: 'string' }), (page) => ({
    entries: listOf(page['entries']).map(objectOf),
    nextPageToken: textAt(page, 'nextPageToken'),
  }));
}

const quoted = (text: string) => JSON.stringify(text);

function nameConditions({ nameHas, nameLacks }: Pick<Wanted, 'nameHas' | 'nameLacks'>): readonly string[] {
  const choices = [
    ...(nameHas.length === 0 ? [] : [`protoPayload.resourceName:(${nameHas.map(quoted).join(' OR ')})`]),
    ...(nameLacks === undefined ? [] : [`NOT protoPayload.resourceName:${quoted(nameLacks)}`]),
  ];
  return choices.length > 1 ? [`(${choices.join(' OR ')})`] : choices;
}

function filterOf({ scope, since, until, wanted }: ActivityQuery): string {
  const ofService = ({ serviceName, exceptMethods, ...names }: Wanted) => [
    `protoPayload.serviceName=${quoted(serviceName)}`,
    ...nameConditions(names),
    ...exceptMethods.map((method) => `NOT protoPayload.methodName=${quoted(method)}`),
  ];
  const log = 'cloudaudit.googleapis.com%2Factivity';
  return [
    // A log's name has the project's id, never its number.
    /^projects\/\d+$/.test(scope) ? `logName:${quoted(log)}` : `logName=${quoted(`${scope}/logs/${log}`)}`,
    ...(since === null ? [] : [`timestamp>=${quoted(new Date(since).toISOString())}`]),
    ...(until === null ? [] : [`timestamp<${quoted(new Date(until + 1).toISOString())}`]),
    `(${wanted.map((one) => `(${ofService(one).join(' AND ')})`).join(' OR ')})`,
  ].join(' AND ');
}
