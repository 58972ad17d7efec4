import { isObject, type JsonObject, objectsAt, stringAt } from '../../json.ts';
import { escapeId, type StoreRequest } from '../store/request.ts';
import { ApiError } from '../wire/errors.ts';
import { isLagging, LAG, startLag } from './delays.ts';

const LOG_METRIC = /metric\.type\s*=\s*"(logging\.googleapis\.com\/user\/([^"]+))"/;

export function startMetricLag(_metric: JsonObject, { world, name }: StoreRequest): void {
  startLag(world, LAG.metric(name), world.knobs.metricSeconds);
}

/** Monitoring responds alike for a log-based metric that is too new and for one that nobody made. */
export function checkMetrics(policy: JsonObject, _live: JsonObject | undefined, { world, name }: StoreRequest): void {
  if (!world.knobs.realistic) return;
  const tests = objectsAt(policy, 'conditions').flatMap((condition) => Object.values(condition).filter(isObject));
  for (const test of tests) {
    const [, type, id] = LOG_METRIC.exec(stringAt(test, 'filter') ?? '') ?? [];
    if (id === undefined) continue;
    const metric = `projects/${name.split('/')[1]}/metrics/${escapeId(id)}`;
    if (`//logging/${metric}` in world.state.resources && !isLagging(world, LAG.metric(metric))) continue;
    const advice = 'If a metric was created recently, it could take up to 10 minutes to become available.';
    throw new ApiError(
      'NOT_FOUND',
      `Cannot find metric(s) that match type = "${type}". ${advice} Please try again soon.`,
    );
  }
}
