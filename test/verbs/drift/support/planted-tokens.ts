// Google's resources with a token in each field of free text. The fields come from the API tables, so none is forgotten.

import { snakeCase } from '../../../../src/core/text/characters.ts';
import { isJsonObject, type Json, type JsonObject, listOf, objectOf } from '../../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { Field } from '../../../../src/providers/google/generic/model/field.ts';
import { stored } from '../../../support/scenes/terraform-states.ts';
import { SHOP } from '../../../support/scenes/watching.ts';

export const CANARY = 'Canary7Zq2Lm9Xc';
export const base64 = (text: string) => Buffer.from(text).toString('base64');

export function textsOf(token: string, nearby: string) {
  const term = `${nearby}.${CANARY}${token}`;
  return {
    term,
    script: `#!/bin/sh\ninstall ${nearby}\nlogin ${CANARY}${token}\n`,
    path: `/in/${term}`,
    url: `https://acme.example/in?v=${term}`,
  };
}
export type Texts = ReturnType<typeof textsOf>;

/** Makes each resource of the state an instance of a `for_each` over URLs, paths or queries. */
export function withKeys(state: string, { url, path, term }: Texts): string {
  const keys = [url, `partner:${path}`, `partner.acme.example/in?verify=${term}`, `partner.acme.example${path}`];
  let count = 0;
  return withInstances(state, (instance) => ({ ...instance, index_key: keys[count++ % keys.length] ?? url }));
}

/** Marks each set or map of variables as a whole, as Terraform does if one of them is sensitive. */
export function withMarkedVariables(state: string): string {
  const marksIn = (value: Json, path: readonly Json[]): readonly Json[] =>
    Object.entries(typeof value === 'object' ? (value ?? {}) : {}).flatMap(([key, item]) => {
      const step = Array.isArray(value)
        ? { type: 'index', value: { value: Number(key) } }
        : { type: 'get_attr', value: key };
      return /^env$|(environment|variables)$/.test(key) ? [[...path, step]] : marksIn(item, [...path, step]);
    });
  return withInstances(state, (one) => ({ ...one, sensitive_attributes: marksIn(one['attributes'] ?? null, []) }));
}

function withInstances(text: string, change: (instance: JsonObject) => JsonObject): string {
  const state = JSON.parse(text);
  for (const resource of state.resources) resource.instances = resource.instances.map(change);
  return JSON.stringify(state);
}

/** The name of each entry of a map, and of each element of a list. */
const NAME = 'mailer';
const NAMING_KEYS = ['name', 'key', 'headerName'];
const NO_FREE_TEXT = /(labels|tags)\.mailer$|(fingerprint|etag)$/i;

/** By a field's path. A single term is the hardest case: only its field tells it from a setting. */
const PLANTED: readonly (readonly [RegExp, (texts: Texts) => string])[] = [
  [/\.mailer$|(env|variables|header|items)\w*\.\w*value$/i, ({ term }) => term],
  [/(header|Parameter)Matches\.\w+Match$/, ({ term }) => term],
  [/custom\w+Headers$/, ({ term }) => `X-Shop:${term}`],
  [/args$/i, ({ term }) => `--upstream=${term}`],
  [/(command|body|script|contents?|payload|query|request|response|statements?|(\.|inline)code)$/i, ({ term }) => term],
  [/(path|relativeUri|(path|prefix)Redirect)$/i, ({ path }) => path],
  [/(ur[il]s?|endpoint|audiences?|redirectOptions\.target)$/i, ({ url }) => url],
];

/** Undefined if the field has no free text. */
function planted(field: Field, texts: Texts, outerTypes: readonly string[] = []): Json | undefined {
  const { type, path, typeName } = field;
  if (NO_FREE_TEXT.test(path)) return undefined;
  if (type === 'bytes') return base64(texts.script);
  if (type === 'text' || type === 'any') return PLANTED.find(([pattern]) => pattern.test(path))?.[1](texts);
  if (type === 'list') {
    const item = planted(field.item, texts, outerTypes);
    const key = isJsonObject(item) && NAMING_KEYS.find((one) => field.item.has(one));
    return item && [key ? { [key]: NAME, ...item } : item];
  }
  if (type !== 'map' && (type !== 'object' || outerTypes.includes(typeName))) return undefined;
  const members = (type === 'map' ? [NAME] : field.writableKeys)
    .map((key) => [key, planted(field.at(key), texts, [...outerTypes, typeName])])
    .filter(([, value]) => value !== undefined);
  return members.length === 0 ? undefined : Object.fromEntries(members);
}

/** Terraform's usual form of the API's fields. */
function attributesOf(fields: Json | undefined): JsonObject {
  const converted = (value: Json, key = ''): Json => {
    if (Array.isArray(value)) return value.flatMap((item) => converted(item));
    if (!isJsonObject(value) || NAME in value) return value;
    return key === 'metadata'
      ? { [NAME]: objectOf(listOf(value['items'])[0])['value'] ?? null }
      : [attributesOf(value)];
  };
  return Object.fromEntries(
    Object.entries(objectOf(fields)).map(([key, value]) => [snakeCase(key), converted(value, key)]),
  );
}

/** `reshape` is for a Terraform type that departs from the usual form. */
type Row = readonly [type: string, name: string, reshape?: (usual: JsonObject) => object];

const REGION = `${SHOP}/locations/europe-west1`;
const ZONE = `${SHOP}/zones/us-east1-b`;
const GLOBAL = `${SHOP}/global`;
const POOL = `${SHOP}/locations/global/workloadIdentityPools/jobs`;
const PLACE = { project: 'acme-shop', location: 'europe-west1' };
const block = (value: Json | undefined) => objectOf(listOf(value)[0]);
const having = (more: object) => (usual: JsonObject) => ({ ...usual, project: 'acme-shop', ...more });

// biome-ignore format: a table
const ROWS: Readonly<Record<string, Row>> = {
  'accesscontextmanager.accessPolicies.servicePerimeters': ['access_context_manager_service_perimeter', 'accessPolicies/1/servicePerimeters/main', having({ parent: 'accessPolicies/1', name: 'main' })],
  'alloydb.clusters': ['alloydb_cluster', `${REGION}/clusters/db`],
  'alloydb.clusters.instances': ['alloydb_instance', `${REGION}/clusters/db/instances/main`],
  'artifactregistry.repositories': ['artifact_registry_repository', `${REGION}/repositories/mirror`],
  'bigquery.datasets': ['bigquery_dataset', `${SHOP}/datasets/sales`, having({ dataset_id: 'sales' })],
  'bigquery.datasets.tables': ['bigquery_table', `${SHOP}/datasets/sales/tables/top`],
  'cloudfunctions.functions': ['cloudfunctions2_function', `${REGION}/functions/mail`],
  'cloudidentity.groups': ['cloud_identity_group', 'groups/staff'],
  'cloudresourcemanager.tagKeys': ['tags_tag_key', 'tagKeys/1', having({ parent: SHOP, name: '1', short_name: 'env' })],
  'cloudscheduler.jobs': ['cloud_scheduler_job', `${REGION}/jobs/call`],
  'composer.environments': ['composer_environment', `${REGION}/environments/etl`],
  'compute.backendBuckets': ['compute_backend_bucket', `${GLOBAL}/backendBuckets/web`],
  'compute.backendServices': ['compute_backend_service', `${GLOBAL}/backendServices/web`],
  'compute.healthChecks': ['compute_health_check', `${GLOBAL}/healthChecks/web`],
  'compute.instanceGroupManagers': ['compute_instance_group_manager', `${ZONE}/instanceGroupManagers/web`,
    (all) => ({ all_instances_config: block(all['all_instances_config'])['properties'] })],
  'compute.instances': ['compute_instance', `${ZONE}/instances/vm`],
  'compute.instanceTemplates': ['compute_instance_template', `${GLOBAL}/instanceTemplates/web`, (all) => block(all['properties'])],
  'compute.networkEndpointGroups': ['compute_network_endpoint_group', `${ZONE}/networkEndpointGroups/web`],
  'compute.securityPolicies': ['compute_security_policy', `${GLOBAL}/securityPolicies/web`, ({ rules }) => ({ rule: rules })],
  'compute.urlMaps': ['compute_url_map', `${GLOBAL}/urlMaps/web`],
  'container.clusters': ['container_cluster', `${REGION}/clusters/main`,
    ({ node_pools, ...rest }) => ({ ...rest, ...PLACE, name: 'main', node_pool: node_pools })],
  'container.clusters.nodePools': ['container_node_pool', `${REGION}/clusters/main/nodePools/web`,
    ({ config }) => ({ ...PLACE, cluster: 'main', name: 'web', node_config: config })],
  'dns.managedZones': ['dns_managed_zone', `${SHOP}/managedZones/shop`, having({ name: 'shop' })],
  'eventarc.triggers': ['eventarc_trigger', `${REGION}/triggers/mail`],
  'firestore.databases.collectionGroups.indexes': ['firestore_index', `${SHOP}/databases/main/collectionGroups/orders/indexes/1`],
  'iam.workloadIdentityPools': ['iam_workload_identity_pool', POOL, having({ name: POOL, workload_identity_pool_id: 'jobs' })],
  'iam.workloadIdentityPools.providers': ['iam_workload_identity_pool_provider', `${POOL}/providers/forge`,
    having({ workload_identity_pool_id: 'jobs', workload_identity_pool_provider_id: 'forge' })],
  'logging.buckets': ['logging_project_bucket_config', `${REGION}/buckets/audit`, having({ ...PLACE, bucket_id: 'audit' })],
  'monitoring.alertPolicies': ['monitoring_alert_policy', `${SHOP}/alertPolicies/1`],
  'monitoring.uptimeCheckConfigs': ['monitoring_uptime_check_config', `${SHOP}/uptimeCheckConfigs/up`],
  'orgpolicy.policies': ['org_policy_policy', `${SHOP}/policies/custom.mail`, having({ parent: SHOP, name: 'custom.mail' })],
  'pubsub.subscriptions': ['pubsub_subscription', `${SHOP}/subscriptions/mail`],
  'pubsub.topics': ['pubsub_topic', `${SHOP}/topics/orders`],
  'redis.instances': ['redis_instance', `${REGION}/instances/cache`],
  'run.jobs': ['cloud_run_v2_job', `${REGION}/jobs/batch`],
  'run.services': ['cloud_run_v2_service', `${REGION}/services/web`],
  'secretmanager.secrets': ['secret_manager_secret', `${SHOP}/secrets/key`, having({ secret_id: 'key' })],
  'spanner.instances': ['spanner_instance', `${SHOP}/instances/main`],
  'spanner.instances.databases': ['spanner_database', `${SHOP}/instances/main/databases/shop`,
    ({ extra_statements }) => ({ project: 'acme-shop', instance: 'main', name: 'shop', ddl: extra_statements })],
  'sqladmin.instances': ['sql_database_instance', `${SHOP}/instances/db`, having({ name: 'db' })],
  'workflows.workflows': ['workflows_workflow', `${REGION}/workflows/sync`],
};

/** The live fields that a kind needs besides. */
const SETTINGS: Readonly<Record<string, JsonObject>> = {
  'cloudresourcemanager.tagKeys': { parent: SHOP, shortName: 'env' },
  'compute.healthChecks': { type: 'HTTP2' },
};

/** Throws if a kind known in depth has free text and no row. */
export function googleResources(texts: Texts) {
  const inDepth = GENERIC_KINDS.refinements.filter(({ changes }) => changes.knownInDepth).map(({ kind }) => kind);
  return [...new Set([...Object.keys(ROWS), ...inDepth])].flatMap((kind) => {
    const [collection] = GENERIC_KINDS.named(kind)?.api.collections() ?? [];
    const fields = collection && planted(Field.of(collection), texts);
    if (!isJsonObject(fields)) return [];
    const row = ROWS[kind];
    if (row === undefined) throw new Error(`${kind} needs a row, to plant ${JSON.stringify(fields)}`);
    const [type, name, reshape = (usual: JsonObject) => usual] = row;
    const inState = stored(`${type}.it`, { id: name, ...reshape(attributesOf(fields)) });
    return { kind, name, fields, inState };
  });
}

/** The emulator takes a seed as it is, so one resource can have fields that exclude each other. */
export function seedOf(texts: Texts): Record<string, JsonObject> {
  const entries = googleResources(texts).flatMap(({ kind, name, fields: { nodePools, ...fields } }) => {
    const key = `//${kind.replace(/\..*/, '')}/${name}`;
    const ownName = /^(compute|container|dns|sqladmin)\./.test(kind) ? name.replace(/.*\//, '') : name;
    const pools = listOf(nodePools).map((pool) => [`${key}/nodePools/${NAME}`, pool]);
    return [[key, { name: ownName, ...SETTINGS[kind], ...fields }], ...pools];
  });
  return Object.fromEntries(entries);
}
