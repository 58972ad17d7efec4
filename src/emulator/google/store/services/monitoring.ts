import { type JsonObject, objectAt, objectsAt, stringsAt } from '../../../json.ts';
import { precondition } from '../../wire/errors.ts';
import { type Habits, type Host, isStrict, storedBelow } from '../request.ts';

const ALERT_POLICIES: Habits = {
  defaults: () => ({ enabled: true }),
  rewrites: (policy, { name, world }) => ({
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
  defaults: () => ({ enabled: true }),
  rewrites: (channel) => {
    const labels = objectAt(channel, 'labels');
    return { labels: labels && obscured(labels) };
  },
  beforeDelete: (_, request) => {
    if (!isStrict(request) || request.query['force'] === 'true') return;
    const user = storedBelow(request, '').find(([, policy]) =>
      stringsAt(policy, 'notificationChannels').includes(request.name),
    );
    if (user !== undefined) throw precondition([], `The channel is still referenced by ${user[0]}.`);
  },
};

export const MONITORING: Host = {
  collections: {
    alertPolicies: ALERT_POLICIES,
    dashboards: { names: 'number' },
    notificationChannels: CHANNELS,
    services: { names: 'number' },
    uptimeCheckConfigs: {
      fixed: ['monitoredResource', 'resourceGroup', 'checkerType', 'httpCheck.requestMethod'],
      defaults: () => ({ checkerType: 'STATIC_IP_CHECKERS', period: '60s' }),
    },
  },
};
