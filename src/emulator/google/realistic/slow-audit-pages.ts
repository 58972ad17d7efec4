// Cloud Logging searches a stretch of time for each page, and allows few calls.
import type { JsonObject } from '../../json.ts';
import { ApiError, errorInfo, invalidArgument } from '../wire/errors.ts';
import type { Answer, HttpRequest } from '../wire/http.ts';
import type { World } from '../world/world.ts';
import { isLagging, LAG, startLag } from './delays.ts';

export const LOG_PATH = '/v2/entries:list';

const DAY_MS = 86_400_000;
const RETAINED_MS = 400 * DAY_MS;
const STRETCH_MS = 10 * DAY_MS;
const PAGE_DELAY_MS = 2000;
const CALLS_A_MINUTE = 60;

export function logDelayMs(world: World, { path }: HttpRequest, { status }: Answer): number {
  return world.knobs.realistic && path === LOG_PATH && status === 200 ? PAGE_DELAY_MS : 0;
}

/** Throws a 429 if the consumer has used up its calls of the last minute. */
export function countLogCall(world: World, consumer: string): void {
  const slots = Array.from({ length: CALLS_A_MINUTE }, (_, slot) => LAG.logCall(consumer, slot));
  const free = slots.find((key) => !isLagging(world, key));
  if (free === undefined) {
    const service = 'logging.googleapis.com';
    const text = `Quota exceeded for quota metric 'Read requests' and limit 'Read requests per minute' of service '${service}'.`;
    const quota = { service, quota_limit: 'ReadRequestsPerMinutePerProject', quota_limit_value: `${CALLS_A_MINUTE}` };
    throw new ApiError('RESOURCE_EXHAUSTED', text, [errorInfo('RATE_LIMIT_EXCEEDED', 'googleapis.com', quota)]);
  }
  startLag(world, free, 60);
}

interface Search {
  /** All that match the filter. */
  readonly entries: readonly JsonObject[];
  readonly filter: string;
  readonly isDescending: boolean;
  readonly pageToken: string;
}

interface Page {
  readonly items: readonly JsonObject[];
  readonly nextPageToken?: string;
}

/** A page of one stretch, which may be empty. A token has the time that is left to search, then that of `pageOf`. */
export function slowPage(
  world: World,
  { entries, filter, isDescending, pageToken }: Search,
  pageOf: (entries: readonly JsonObject[], pageToken: string) => Page,
): Page {
  const token = /^(-?\d+)\.(\d+)\.(.*)$/.exec(pageToken);
  if (token === null && pageToken !== '') throw invalidArgument('The page token is invalid for this request.');
  const [from, to] = token === null ? spanOf(filter, world) : [Number(token[1]), Number(token[2])];
  const [start, end] = isDescending ? [Math.max(from, to - STRETCH_MS), to] : [from, Math.min(to, from + STRETCH_MS)];
  const within = entries.filter(({ timestamp }) => {
    const time = Date.parse(String(timestamp));
    return time >= start && time < end;
  });
  const { items, nextPageToken } = pageOf(within, token?.[3] ?? '');
  if (nextPageToken !== undefined) return { items, nextPageToken: `${from}.${to}.${nextPageToken}` };
  if (to - from <= STRETCH_MS) return { items };
  return { items, nextPageToken: isDescending ? `${from}.${start}.` : `${end}.${to}.` };
}

/** The retained time that the filter's widest limits leave. Its end is exclusive. */
function spanOf(filter: string, { clock }: World): readonly [number, number] {
  const now = Math.floor(clock.now());
  const limits = (pattern: RegExp) => [...filter.matchAll(pattern)].flatMap(([, time = '']) => Date.parse(time) || []);
  const [lower, upper] = [limits(/timestamp *>=? *"([^"]+)"/g), limits(/timestamp *<=? *"([^"]+)"/g)];
  return [
    Math.max(now - RETAINED_MS, lower.length === 0 ? 0 : Math.min(...lower)),
    Math.min(now, upper.length === 0 ? now : Math.max(...upper)) + 1,
  ];
}
