// The mistakes in a resource's own values that people have most often seen Google refuse.

import ipaddr from 'ipaddr.js';
import { isObject, type JsonObject, objectAt, objectsAt, ownEntry } from '../../json.ts';
import { refusal, valueAt } from '../store/fields.ts';
import { kindOf, type StoreRequest, stored } from '../store/request.ts';

/** Gives Google's message if the resource has the mistake. */
type Rule = (resource: JsonObject, request: StoreRequest) => string | false | undefined;

const listAt = (resource: JsonObject, path: string) => [valueAt(resource, path)].flat().filter(isObject);

const LABEL_KEY = /^[\p{Ll}\p{Lo}][\p{Ll}\p{Lo}\p{N}_-]{0,62}$/u;
const LABEL_VALUE = /^[\p{Ll}\p{Lo}\p{N}_-]{0,63}$/u;

const labelsAt =
  (path: string): Rule =>
  (resource) => {
    const labels = listAt(resource, path).flatMap((map) => Object.entries(map));
    const own = labels.filter(([key, value]) => !key.includes('.googleapis.com/') && value !== null);
    const [key] = own.find(([key, value]) => !LABEL_KEY.test(key) || !LABEL_VALUE.test(String(value))) ?? [];
    return key && `Invalid label '${key}': it can contain only lowercase letters, numbers, underscores and dashes.`;
  };
const LABELS = labelsAt('labels');

const regionOnly: Rule = (_, { name }) => {
  const zone = /\/locations\/([\w-]+\d-[a-z])\//.exec(name)?.[1];
  return zone && `Location '${zone}' is not a valid region.`;
};

const oneOf =
  (...fields: readonly string[]): Rule =>
  (resource) =>
    fields.filter((field) => Object.keys(resource[field] ?? {}).length > 0).length > 1 &&
    `Only one of ${fields.join(', ')} can be specified.`;

const subnetRanges: Rule = (subnet) => {
  const ranges = [subnet, ...objectsAt(subnet, 'secondaryIpRanges')].flatMap((one) => one['ipCidrRange'] ?? []);
  const isBlock = (range: string) =>
    ipaddr.IPv4.isValidCIDR(range) && range.startsWith(`${ipaddr.IPv4.networkAddressFromCIDR(range)}/`);
  const wrong = ranges.map(String).find((range) => !isBlock(range));
  return wrong && `Invalid value for field 'resource.ipCidrRange': '${wrong}'. Must be a CIDR address range.`;
};

const gpuMigrates: Rule = (machine) => {
  const { onHostMaintenance, preemptible, provisioningModel } = objectAt(machine, 'scheduling') ?? {};
  const stops = /^terminate$/i.test(String(onHostMaintenance)) || preemptible === true || provisioningModel === 'SPOT';
  const hasGpu = objectsAt(machine, 'guestAccelerators').some((one) => Number(one['acceleratorCount']) > 0);
  return hasGpu && !stops && 'Instances with guest accelerators do not support live migration.';
};

const groupSize: Rule = ({ targetSize }) =>
  targetSize === undefined && "Required field 'resource.targetSize' not specified";

const ackDeadline: Rule = ({ ackDeadlineSeconds }) => {
  const seconds = Number(ackDeadlineSeconds ?? 0);
  const isOutside = seconds !== 0 && (seconds < 10 || seconds > 600);
  return isOutside && `The value for ack_deadline_seconds is out of bounds: ${seconds}. It must be from 10 to 600.`;
};

const CLASSES = /^(STANDARD|NEARLINE|COLDLINE|ARCHIVE|RAPID|(MULTI_)?REGIONAL|DURABLE_REDUCED_AVAILABILITY)$/i;

const storageClass: Rule = ({ storageClass = 'STANDARD' }) =>
  !CLASSES.test(String(storageClass)) && `Invalid storage class "${storageClass}".`;

/** The stored edition follows the tier, so a create is judged by what it sent. */
const tierOfEdition: Rule = (instance, request) => {
  const sent = stored(request) === undefined ? request.body : instance;
  const isNewEngine = /^(POSTGRES_(1[6-9]|[2-9]\d)|MYSQL_(8_4|9))/.test(String(sent['databaseVersion']));
  const edition =
    valueAt(sent, 'settings.edition') ?? (isNewEngine && !sent['masterInstanceName'] && 'ENTERPRISE_PLUS');
  const tier = String(valueAt(sent, 'settings.tier'));
  return (
    edition === 'ENTERPRISE_PLUS' &&
    /^db-(f1|g1|custom)-/.test(tier) &&
    `Invalid request: Invalid Tier (${tier}) for (ENTERPRISE_PLUS) Edition. Use a predefined Tier like db-perf-optimized-N-* instead.`
  );
};

const reservedVariable: Rule = (service) => {
  const containers = listAt(service, 'template.containers');
  const serving = containers.filter((one) => containers.length === 1 || objectsAt(one, 'ports').length > 0);
  const names = serving.flatMap((one) => objectsAt(one, 'env')).map(({ name }) => String(name));
  const name = names.find((one) => /^(PORT|K_SERVICE|K_REVISION|K_CONFIGURATION)$/.test(one));
  return (
    name && `The following reserved env names were provided: ${name}. These values are automatically set by the system.`
  );
};

const probes: Rule = (service) => {
  const containers = listAt(service, 'template.containers');
  const all = ['startupProbe', 'livenessProbe'].flatMap((key) => containers.flatMap((one) => listAt(one, key)));
  if (all.some((probe) => ['httpGet', 'tcpSocket', 'grpc'].filter((action) => action in probe).length !== 1))
    return 'A probe must have exactly one of http_get, tcp_socket and grpc.';
  const isTooSlow = ({ timeoutSeconds = 1, periodSeconds = 10 }: JsonObject) =>
    Number(timeoutSeconds) > Number(periodSeconds);
  return all.some(isTooSlow) && "A probe's timeout_seconds must not be greater than its period_seconds.";
};

/** A replica has no backups of its own, and may still have a binary log. */
const recoveryNeedsBackups: Rule = (instance) => {
  const [backups = {}] = listAt(instance, 'settings.backupConfiguration');
  if (backups['enabled'] === true || instance['masterInstanceName']) return false;
  if (backups['binaryLogEnabled']) return 'Invalid request: Binary log must be disabled when backup is disabled.';
  return (
    backups['pointInTimeRecoveryEnabled'] === true &&
    'Invalid request: Point-in-time recovery must be disabled when backup is disabled.'
  );
};

const keepsSharedCa: Rule = (instance, request) => {
  const isShared = (one?: JsonObject) => /_CAS_CA$/.test(String(valueAt(one, 'settings.ipConfiguration.serverCaMode')));
  const goesBack = isShared(stored(request)) && !isShared(instance);
  return goesBack && 'Invalid request: The server CA mode cannot be changed to GOOGLE_MANAGED_INTERNAL_CA.';
};

const legacySyntax: Rule = (table) => {
  const query = String(valueAt(table, 'view.query'));
  const isLegacy = valueAt(table, 'view.useLegacySql') !== false && !/^\s*#standardSQL/i.test(query);
  return isLegacy && /^\s*WITH\s|\sFROM\s+`/i.test(query) && 'Invalid query. [Try using standard SQL]';
};

const alertConditions: Rule = (policy) => {
  const conditions = objectsAt(policy, 'conditions');
  if (conditions.some((one) => 'conditionMatchedLog' in one))
    return conditions.length > 1 && 'Alert policies with a log matching condition can only have a single condition.';
  if (valueAt(policy, 'alertStrategy.notificationRateLimit') !== undefined)
    return 'Only log-based alert policies may specify a notification rate limit.';
  const thresholds = conditions.flatMap((one) => listAt(one, 'conditionThreshold'));
  const lacksDuration = ({ evaluationMissingData, duration = '0s' }: JsonObject) =>
    /ACTIVE$|NO_OP$/.test(String(evaluationMissingData)) && Number.parseFloat(String(duration)) < 60;
  return thresholds.some(lacksDuration) && 'Conditions setting evaluation_missing_data must have a non-zero duration.';
};

const gitHubCondition: Rule = (provider) =>
  valueAt(provider, 'oidc.issuerUri') === 'https://token.actions.githubusercontent.com' &&
  !provider['attributeCondition'] &&
  "The attribute condition must reference one of the provider's claims.";

/** By service and collection. */
const RULES: Readonly<Record<string, readonly Rule[]>> = {
  'bigquery.datasets': [LABELS],
  'bigquery.tables': [legacySyntax],
  'cloudfunctions.functions': [LABELS, regionOnly],
  'cloudscheduler.jobs': [regionOnly],
  'compute.addresses': [LABELS],
  'compute.disks': [LABELS],
  'compute.firewalls': [oneOf('allowed', 'denied')],
  'compute.instanceGroupManagers': [groupSize],
  'compute.instances': [LABELS, gpuMigrates],
  'compute.subnetworks': [subnetRanges],
  'container.clusters': [labelsAt('resourceLabels')],
  'iam.providers': [gitHubCondition],
  'monitoring.alertPolicies': [labelsAt('userLabels'), alertConditions],
  'pubsub.subscriptions': [LABELS, ackDeadline, oneOf('pushConfig', 'bigqueryConfig', 'cloudStorageConfig')],
  'pubsub.topics': [LABELS],
  'run.jobs': [LABELS, regionOnly],
  'run.services': [LABELS, regionOnly, reservedVariable, probes],
  'secretmanager.secrets': [LABELS],
  'sqladmin.instances': [labelsAt('settings.userLabels'), tierOfEdition, recoveryNeedsBackups, keepsSharedCa],
  'storage.b': [LABELS, storageClass],
};

/** A resource that the plain mode has stored keeps its mistakes. */
export function checkValues(resource: JsonObject, request: StoreRequest): void {
  const live = stored(request);
  for (const rule of ownEntry(RULES, kindOf(request)) ?? []) {
    const message = rule(resource, request);
    if (message && !(live && rule(live, request) === message)) throw refusal(message);
  }
}
