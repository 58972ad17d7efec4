import { ofField } from '../../../../core/changes/field-dangers.ts';
import { type Json, objectOf, type ValueObject } from '../../../../core/values/value.ts';
import { type DangerRule, turnsOff } from '../../../kit/dangers.ts';
import { given, pinned } from '../../definition/field-facts.ts';
import type { CallsFor } from '../../generic/model/calls.ts';
import { withFields, within } from '../../generic/model/common-rules.ts';
import { refine, usualPermissions } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import { metricAliases, namedInQueries } from './queries.ts';

export const service = describeService('monitoring', {
  product: 'Cloud Monitoring',
  fields: {
    enabled: { absent: true },
    'conditions.name verificationStatus validity internalCheckers.state': { outputOnly: true },
    'gridLayout.columns': { zeroIsDefault: true },
  },
});

/** A policy or channel without `enabled` is on. */
const SWITCHED_OFF: DangerRule = {
  kind: 'protection-off',
  needsBothSides: true,
  find: (path, [before], [after]) =>
    after?.value === false && before?.value !== false ? [ofField(path, 'is turned off')] : [],
};

const alertPolicy = refine('monitoring.alertPolicies', {
  order: { uses: namedInQueries },
  changes: { knownInDepth: true },
  lists: { ordered: ['conditions.conditionThreshold.denominatorAggregations'], sets: ['notificationChannels'] },
  health: {
    failure: ({ validity }) => {
      const { code, message = `code ${code}` } = objectOf(validity);
      return code ? `the policy is invalid: ${message}` : null;
    },
  },
  lock: { per: 'projects' },
  dangers: { enabled: SWITCHED_OFF },
  fields: { enabled: { omitsDefault: true }, '**.evaluationMissingData': { neverSent: true } },
});

const CREDENTIALS = within('labels', ['auth_token', 'password', 'service_key']);

/** The labels that each type of notification channel has. They are its address and credentials. */
const CHANNEL_LABELS: Readonly<Record<string, readonly string[]>> = {
  campfire: ['auth_token', 'room', 'subdomain'],
  email: ['email_address'],
  google_chat: ['space'],
  hipchat: ['auth_token', 'room'],
  pagerduty: ['service_key'],
  pubsub: ['topic'],
  slack: ['auth_token', 'channel_name', 'team'],
  sms: ['number'],
  webhook_basicauth: ['password', 'url', 'username'],
  webhook_tokenauth: ['url'],
};

/** Of a type that we don't know, any label may have a meaning. */
const channelLabelTest = ({ type }: ValueObject) => {
  const keys = Object.hasOwn(CHANNEL_LABELS, String(type)) ? CHANNEL_LABELS[String(type)] : undefined;
  return (key: string) => keys?.includes(key) ?? true;
};

const channel = refine('monitoring.notificationChannels', {
  summary: '{type}',
  shortForm: { labelTest: channelLabelTest },
  changes: { knownInDepth: true, uncertain: ['type'] },
  compare: {
    // Google returns these credentials truncated, or not at all.
    serverRewritten: CREDENTIALS,
  },
  secrets: { mayBeLiteral: CREDENTIALS },
  deletion: { refused: { users: { kinds: ['monitoring.alertPolicies'] }, option: 'force' } },
  lock: { per: 'projects', with: 'alertPolicies' },
  dangers: { enabled: SWITCHED_OFF },
  fields: { enabled: { omitsDefault: true } },
});

const PORTS = new Map<Json, number>([
  [false, 80],
  [true, 443],
]);

const uptimeCheck = refine('monitoring.uptimeCheckConfigs', {
  changes: {
    knownInDepth: true,
    fixed: ['monitoredResource', 'resourceGroup', 'syntheticMonitor', 'checkerType', 'httpCheck.requestMethod'],
  },
  compare: { same: { 'httpCheck.path': (declared, live) => live === `/${declared}` } },
  update: { derived: { 'httpCheck.port': { from: 'httpCheck.useSsl', value: (ssl = false) => PORTS.get(ssl) } } },
  lock: { per: 'projects', with: 'alertPolicies' },
  dangers: { disabled: turnsOff },
  fields: {
    'httpCheck.port': { ...pinned(given(({ holder }) => PORTS.get(holder['useSsl'] ?? false))), needsHolder: true },
    checkerType: { absent: 'STATIC_IP_CHECKERS' },
    'httpCheck.requestMethod': { absent: 'GET' },
    'contentMatchers.matcher': { absent: 'CONTAINS_STRING' },
  },
});

const LAYOUTS = ['gridLayout', 'mosaicLayout', 'rowLayout', 'columnLayout'];
const WIDGETS = ['gridLayout.widgets', 'rowLayout.rows.widgets', 'columnLayout.columns.widgets'];

const dashboard = refine('monitoring.dashboards', {
  // An update replaces the whole dashboard.
  changes: { changeable: ['displayName', 'dashboardFilters', 'annotations', 'labels', ...LAYOUTS] },
  // A tile without `xPos` or `yPos` is at the edge.
  compare: { exact: ['mosaicLayout.tiles'] },
  lists: {
    ordered: [...WIDGETS, 'rowLayout.rows', 'columnLayout.columns'],
    knownBy: {
      'mosaicLayout.tiles': ['widget.id', 'widget', 'widget.title'],
      'rowLayout.rows': ['widgets'],
      'columnLayout.columns': ['widgets'],
      ...Object.fromEntries(WIDGETS.map((path) => [path, ['id', 'title']])),
    },
  },
});

/** Google updates a descriptor that is created again. */
const createAgain: CallsFor = () => [
  { method: { path: 'projects/*/metricDescriptors' }, content: (after) => ({ body: after }) },
];

// Google accepts a second create. So if the response to a create is lost, an older descriptor can be taken for ours.
const metricDescriptor = refine('monitoring.metricDescriptors', {
  shortForm: { labelTest: () => () => false },
  loses: 'its time series',
  order: { aliases: metricAliases },
  naming: { createOverwrites: true },
  update: { calls: { unit: createAgain, description: createAgain, displayName: createAgain, metadata: createAgain } },
  permissions: {
    ...usualPermissions('monitoring.metricDescriptors'),
    update: ['monitoring.metricDescriptors.create'],
  },
});

/** Every other field of a service says what kind of service it is. */
const COMMON_FIELDS = ['name', 'displayName', 'telemetry', 'userLabels'];

const monitoredService = refine('monitoring.services', {
  requests: {
    complete: {
      create: withFields((body) => Object.keys(body).every((key) => COMMON_FIELDS.includes(key)) && { custom: {} }),
    },
  },
});

export const refinement = [
  monitoredService,
  dashboard,
  alertPolicy,
  channel,
  uptimeCheck,
  refine('monitoring.groups', { lock: { per: 'projects', with: 'alertPolicies' } }),
  refine('monitoring.services.serviceLevelObjectives', { order: { uses: namedInQueries } }),
  metricDescriptor,
];
