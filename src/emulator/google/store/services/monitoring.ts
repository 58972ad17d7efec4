import {
  isList,
  isObject,
  type Json,
  type JsonObject,
  objectAt,
  objectsAt,
  stringAt,
  stringsAt,
} from '../../../json.ts';
import { checkMetrics } from '../../realistic/metrics.ts';
import { precondition } from '../../wire/errors.ts';
import { type Habits, type Host, isStrict, type StoreRequest, storedBelow } from '../request.ts';
import { read, remove, save } from '../resources.ts';

const ALERT_POLICIES: Habits = {
  check: checkMetrics,
  rewrites: (policy, { name, world }) => ({
    enabled: policy['enabled'] ?? true,
    conditions: objectsAt(policy, 'conditions').map((condition) => ({
      ...condition,
      name: condition['name'] ?? `${name}/conditions/${world.nextOperationNumber()}`,
    })),
  }),
};

function obscured(labels: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(labels).map(([key, value]) => [
      key,
      /^(auth_token|password|service_key)$/.test(key) ? `********${String(value).slice(-4)}` : value,
    ]),
  );
}

const CHANNELS: Habits = {
  fixed: ['type'],
  rewrites: (channel) => {
    const labels = objectAt(channel, 'labels');
    return { enabled: channel['enabled'] ?? true, labels: labels && obscured(labels) };
  },
  beforeDelete: (_, request) => {
    if (!isStrict(request) || request.query['force'] === 'true') return;
    const user = storedBelow(request, '').find(([, policy]) =>
      stringsAt(policy, 'notificationChannels').includes(request.name),
    );
    if (user !== undefined) throw precondition([], `The channel is still referenced by ${user[0]}.`);
  },
};

/** By the last two words of the object's path. */
const DASHBOARD_DEFAULTS = new Map<string, JsonObject>([
  ['xyChart.dataSets', { targetAxis: 'Y1' }],
  ['timeSeriesTable.dataSets', { minAlignmentPeriod: '0s' }],
  ['widget.text', { format: 'MARKDOWN', style: {} }],
]);

function withDashboardDefaults(dashboard: JsonObject): JsonObject {
  const filled = (value: Json | undefined, outer: string, key: string): Json => {
    if (isList(value)) return value.map((item) => filled(item, outer, key));
    if (!isObject(value)) return value ?? null;
    const members = Object.entries(value).map(([inner, item]) => [inner, filled(item, key, inner)]);
    return { ...DASHBOARD_DEFAULTS.get(`${outer}.${key}`), ...Object.fromEntries(members) };
  };
  return Object.fromEntries(Object.entries(dashboard).map(([key, value]) => [key, filled(value, '', key)]));
}

/** A descriptor is named by its type, which has slashes. One that is created again is updated. */
function serveDescriptor(request: StoreRequest): Json | undefined {
  const { name, method, body } = request;
  const [, collection, id = stringAt(body, 'type')] = /^(.*?\/metricDescriptors)(?:\/(.+))?$/.exec(name) ?? [];
  if (collection === undefined || id === undefined) return undefined;
  const own = { ...request, id, name: `${collection}/${id}` };
  if (method === 'POST') return save(own, body);
  if (method === 'DELETE') return remove(own);
  return method === 'GET' ? read(own) : undefined;
}

export const MONITORING: Host = {
  intercept: serveDescriptor,
  collections: {
    alertPolicies: ALERT_POLICIES,
    dashboards: { names: 'number', patchReplaces: true, rewrites: withDashboardDefaults },
    groups: { items: 'group' },
    notificationChannels: CHANNELS,
    services: { names: 'number' },
    uptimeCheckConfigs: {
      fixed: ['monitoredResource', 'resourceGroup', 'checkerType', 'httpCheck.requestMethod'],
      defaults: () => ({ checkerType: 'STATIC_IP_CHECKERS', period: '60s' }),
      rewrites: (check) => {
        const http = objectAt(check, 'httpCheck');
        return { httpCheck: http && { ...http, port: http['port'] || (http['useSsl'] === true ? 443 : 80) } };
      },
    },
  },
};
